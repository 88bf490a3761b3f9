// Recognizes Synod's exams and teacher's handouts by their content. The patterns describe stored files, including those of earlier releases,
// so they must outlive a change of wording.
import { ANSWERS_KEYWORD, EXAM_KEYWORD, readPdfInfo } from '../runtime/pdf/pdf-info.ts';

export const TEACHER_FILE_LABELS = {
  exam: 'an exam',
  key: 'an exam’s answer key',
  'moodle-exam': 'an exam for Moodle, with its answers',
  notes: 'a handout for the teacher, with the answers',
  'answer-slides': 'a set of slides with answers',
} as const;

export type TeacherFileKind = keyof typeof TEACHER_FILE_LABELS;

/** The first match applies. */
const TEXT_PATTERNS: readonly (readonly [TeacherFileKind, RegExp])[] = [
  ['key', /^\\fancyfoot\[C\]\{\\small Exam code \S+, overview/m],
  ['exam', /^\\fancyfoot\[C\]\{\\small Exam code \S+, variant/m],
  ['moodle-exam', /^<category><text>\$course\$\/top\/Synod\/.*\(seed \d+[,)]/m],
  ['notes', /<title>[^<]*: notes for the teacher<\/title>/],
];

/** The patterns match near the start of a file. */
export const TEACHER_FILE_HEAD_BYTES = 65_536;

export const isPdf = (content: Buffer): boolean => content.toString('latin1', 0, 5) === '%PDF-';

/** Needs all of a PDF file, and the head of any other file. */
export function identifyTeacherFile(content: Buffer): TeacherFileKind | null {
  if (!isPdf(content)) {
    const head = content.toString('latin1', 0, TEACHER_FILE_HEAD_BYTES);
    return TEXT_PATTERNS.find(([, pattern]) => pattern.test(head))?.[0] ?? null;
  }
  const info = readPdfInfo(content.toString('latin1'));
  if (info?.keywords === EXAM_KEYWORD) return 'exam';
  if (info?.keywords === ANSWERS_KEYWORD) return 'answer-slides';
  return info?.title.endsWith(': answer key') === true ? 'key' : null;
}
