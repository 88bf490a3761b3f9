// The open lecture with several parts as a shared item. Loaded on demand.
import { pluralize, titleToFileName } from '../../../base/index.ts';
import { listLectureStops } from '../../../core/documents/student-copy.ts';
import { revealsCode } from '../../../core/syntax/has-rule-code.ts';
import { LECTURE_FILE_EXTENSION, writeLectureFile, type LectureFile } from '../../../core/trace/lecture-file.ts';
import { countQuestions, describeLectureCounts } from '../../../core/view/board/shared-steps.ts';
import { useRunState } from '../engine/run-state.ts';
import { renameLecture } from '../lecture/edit-lecture.ts';
import { collectLecture, listPrivateLectureContent } from '../lecture/lecture-parts.ts';
import { useOpenLecture } from '../lecture/open-lecture.ts';
import { showNotice } from '../page/notices.ts';
import { buildLectureLink } from './lecture-link.ts';
import type { LinkedItem } from './share.ts';
import { downloadCopy, traceForAudience, type SharedCopy } from './shared-copy.ts';
import { stampLecture } from '../documents/stamps.ts';

export const countLectureQuestions = ({ parts }: LectureFile): number => countQuestions(parts.flatMap(listLectureStops));

const describeLecture = (lecture: LectureFile): string =>
  `${pluralize(lecture.parts.length, 'part')}. ${describeLectureCounts({ stepCount: null, questionCount: countLectureQuestions(lecture) })}`.trim();

export interface SharedLecture extends LinkedItem {
  /** Counts the parts and the questions. */
  readonly describeContent: () => Promise<string>;
}

/** Reading a part replays it, so the item keeps what it has read. Use it for one dialog, in which only titles can change. */
export function makeSharedLecture(): SharedLecture {
  const files = new Map<string, Promise<LectureFile>>();
  const readTeacherCopy = (isForLink: boolean): Promise<LectureFile> => {
    const key = `${isForLink} ${useRunState.getState().run?.title}`;
    if (!files.has(key)) files.set(key, collectLecture('teacher', { isForLink }));
    return files.get(key)!;
  };
  const readCopy = async (copy: SharedCopy, isForLink = false): Promise<LectureFile> => {
    const { parts } = await readTeacherCopy(isForLink);
    const { title, storedId, stamp } = useOpenLecture.getState().lecture!;
    const document = storedId === undefined ? stamp : stampLecture(storedId, title, parts);
    return { title, document, parts: await Promise.all(parts.map((trace) => traceForAudience(copy, trace, 'part'))) };
  };
  return {
    subject: 'lecture',
    description: '',
    describeContent: async () => describeLecture(await readTeacherCopy(true)),
    listPrivateContent: async () => listPrivateLectureContent(await readTeacherCopy(true)),
    async build(copy) {
      const lecture = await readCopy(copy, true);
      return { ...(await buildLectureLink(lecture)), description: describeLecture(lecture) };
    },
    async buildPage(copy) {
      const lecture = await readCopy(copy);
      const page = { trace: writeLectureFile(lecture), event: null, fragment: '' };
      return { title: lecture.title, description: describeLecture(lecture), includesCode: lecture.parts.some(revealsCode), page };
    },
    async saveFile(copy) {
      const lecture = await readCopy(copy);
      const name = `${titleToFileName(lecture.title, 'lecture')}${LECTURE_FILE_EXTENSION}`;
      downloadCopy(name, writeLectureFile(lecture), copy);
      if (copy.privateContent.length === 0) showNotice({ id: 'saved', title: `Saved as ${name}`, text: describeLecture(lecture) });
    },
  };
}

export function renameOpenLecture(title: string): void {
  const lecture = useOpenLecture.getState().lecture!;
  if (lecture.storedId === undefined) useOpenLecture.setState({ lecture: { ...lecture, title } });
  else renameLecture(lecture.storedId, title);
}
