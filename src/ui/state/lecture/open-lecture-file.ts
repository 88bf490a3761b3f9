// Opens a lecture that the user has received as a file, a link or a web page. Loaded on demand.
import { formatRunTitle } from '../../../core/history/run-annotations.ts';
import type { LectureFile } from '../../../core/trace/lecture-file.ts';
import { engine } from '../engine/engine-client.ts';
import { showNotice } from '../page/notices.ts';
import { openTraceFile } from '../runs/open-file.ts';
import type { OpenRunResult } from '../runs/open-run.ts';
import { errorMessageOf } from '../../../base/index.ts';
import { useOpenLecture } from './open-lecture.ts';

/** Makes the file the open lecture, without opening a part. A notice names a damaged part. */
export async function loadLectureFile(file: LectureFile, name: string): Promise<OpenRunResult> {
  const titles: string[] = [];
  try {
    for (const [index, text] of file.parts.entries())
      titles.push(formatRunTitle((await engine.request('identify-file', { name: `Part ${index + 1}`, text })).title));
  } catch (thrown) {
    const error = `Part ${titles.length + 1} cannot be read. ${errorMessageOf(thrown)}`;
    showNotice({ id: 'open', tone: 'error', title: `${name} was not opened`, text: error });
    return { ok: false, error };
  }
  useOpenLecture.setState({
    lecture: {
      title: file.title,
      parts: titles.map((title) => ({ title, run: null })),
      openRun: (index) => openTraceFile({ name: `Part ${index + 1}`, text: file.parts[index]! }),
      readTrace: (index) => Promise.resolve(file.parts[index]!),
    },
  });
  return { ok: true };
}
