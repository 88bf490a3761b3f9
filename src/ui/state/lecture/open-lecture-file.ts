// Opens a lecture that the user has received as a file, a link or a web page. Loaded on demand.
import { formatRunTitle } from '../../../core/history/run-annotations.ts';
import { readLectureFile, type LectureFile } from '../../../core/trace/lecture-file.ts';
import { contentStore } from '../content/content.ts';
import { openReceivedLecture } from '../documents/lecture-opener.ts';
import { identifyLecture, refuseLecture, type ReceivedLecture } from '../documents/received-parts.ts';
import { getPermissions } from '../page/permissions.ts';
import { openTraceFile } from '../runs/open-file.ts';
import { openStoredRun, type OpenRunResult } from '../runs/open-run.ts';
import { useOpenLecture } from './open-lecture.ts';
import { showPart } from './show-part.ts';
import { watchOpenPart } from './store-lecture-end.ts';
import { formatLectureTitle } from './stored-lectures.ts';

/** Opens the text of a lecture file at its start, or where an earlier visit has left it. A notice names a damaged part. */
export async function openLectureText(name: string, text: string, route: 'file' | 'link'): Promise<OpenRunResult> {
  const file = readLectureFile(text, name);
  if (!file.ok) return refuseLecture(name, file.error);
  try {
    const lecture = await identifyLecture(file.value, name);
    const { keepsCopies, mayReopenRun } = getPermissions();
    if (keepsCopies && mayReopenRun && (await contentStore.sync())) return await openReceivedLecture(lecture, route);
    keepInMemory(lecture);
  } catch (error) {
    return refuseLecture(name, error);
  }
  return (await showPart(0)) ? { ok: true } : { ok: false, error: 'The part was not opened.' };
}

/** Makes the file the open lecture, without storing it or opening a part. */
export const loadLectureFile = (file: LectureFile, name: string): Promise<OpenRunResult> =>
  identifyLecture(file, name).then(
    (lecture) => (keepInMemory(lecture), { ok: true }),
    (error: unknown) => refuseLecture(name, error),
  );

function keepInMemory({ title, document, parts, identities }: ReceivedLecture): void {
  const openRun = (index: number): Promise<OpenRunResult> => {
    const part = useOpenLecture.getState().lecture!.parts[index]!;
    return part.run !== null && getPermissions().mayReopenRun
      ? openStoredRun(part.run, part.title)
      : openTraceFile({ name: `Part ${index + 1}`, text: parts[index]! });
  };
  watchOpenPart();
  useOpenLecture.setState({
    lecture: {
      title: formatLectureTitle({ title }),
      stamp: document,
      parts: identities.map((part) => ({ title: formatRunTitle(part.document.title), run: null })),
      openRun,
      readTrace: (index) => Promise.resolve(parts[index]!),
    },
  });
}
