// The open lecture with several parts as a shared item. Loaded on demand.
import { pluralize, titleToFileName } from '../../../base/index.ts';
import { listLectureStops } from '../../../core/scenario/student-copy.ts';
import { revealsCode } from '../../../core/syntax/has-rule-code.ts';
import { LECTURE_FILE_EXTENSION, writeLectureFile, type LectureFile } from '../../../core/trace/lecture-file.ts';
import { countQuestions, describeLectureCounts } from '../../../core/view/board/shared-steps.ts';
import { collectLecture, listPrivateLectureContent } from '../lecture/lecture-parts.ts';
import { useOpenLecture } from '../lecture/open-lecture.ts';
import { findStoredLecture, storeLecture } from '../lecture/stored-lectures.ts';
import { showNotice } from '../page/notices.ts';
import { buildLectureLink } from './lecture-link.ts';
import type { LinkedItem } from './share.ts';
import { downloadCopy } from './shared-copy.ts';

export const countLectureQuestions = ({ parts }: LectureFile): number => countQuestions(parts.flatMap(listLectureStops));

export const describeLecture = (lecture: LectureFile): string =>
  `${pluralize(lecture.parts.length, 'part')}. ${describeLectureCounts({ stepCount: null, questionCount: countLectureQuestions(lecture) })}`.trim();

export const SHARED_LECTURE: LinkedItem = {
  subject: 'lecture',
  description: '',
  listPrivateContent: async () => listPrivateLectureContent(await collectLecture('teacher', { isForLink: true })),
  async build({ audience }) {
    const lecture = await collectLecture(audience, { isForLink: true });
    return { ...(await buildLectureLink(lecture)), description: describeLecture(lecture) };
  },
  async buildPage({ audience }) {
    const lecture = await collectLecture(audience);
    const page = { trace: writeLectureFile(lecture), event: null, fragment: '' };
    return { title: lecture.title, description: describeLecture(lecture), includesCode: lecture.parts.some(revealsCode), page };
  },
  async saveFile(copy) {
    const lecture = await collectLecture(copy.audience);
    const name = `${titleToFileName(lecture.title, 'lecture')}${LECTURE_FILE_EXTENSION}`;
    downloadCopy(name, writeLectureFile(lecture), copy);
    if (copy.privateContent.length === 0) showNotice({ id: 'saved', title: `Saved as ${name}`, text: describeLecture(lecture) });
  },
};

export function renameOpenLecture(title: string): void {
  const lecture = useOpenLecture.getState().lecture!;
  const stored = findStoredLecture(lecture.storedId);
  if (stored === undefined) useOpenLecture.setState({ lecture: { ...lecture, title } });
  else storeLecture(stored.id, { ...stored, title });
}
