// Decides under which key each submission's mark is stored: `mark/SHEET-ANSWER`. The sheet is the item of the assignment.
import { indexBy, jsonChecksum } from '../../../../base/index.ts';
import { isValidContentItem, type ContentItem, type ContentItemMap } from '../../../../ui/state/content/content-items.ts';
import type { ClassSubmission } from './class-submissions.ts';

export type StoredMark = ContentItem<'mark'>;

export const markKeyOf = (sheetId: string, answerId: string): string => `mark/${sheetId}-${answerId}`;

export const findMark = (items: ContentItemMap, key: string): StoredMark | null =>
  items.has(key) && isValidContentItem(key, items.get(key)) ? (items.get(key) as StoredMark) : null;

/** The IDs under which the mark for a submission's written answer can be stored. */
export interface AnswerIds {
  /** Equal for the submissions of one student. */
  readonly owner: string;
  /** Identify the student and the answer, so they survive a new upload. The strongest comes first. */
  readonly studentIds: readonly string[];
  /** Would be among `studentIds` if the login in a Blackboard file name were certain. */
  readonly possibleIds: readonly string[];
  /** Identifies the uploader and the file. It separates students who have the same `studentIds`. */
  readonly fileId: string;
}

export function answerIdsOf(submission: ClassSubmission): AnswerIds {
  const { student, studentId, studentKey, possibleLogins, author, variantId, contentKey, graded, owner } = submission;
  const idOf = (kind: 'platform' | 'variant' | 'name', value: string): string =>
    jsonChecksum({ [kind]: value, variantId, answer: graded?.answer });
  // Whether the login in a Blackboard file name is certain depends on the other files that are graded with it.
  const isBlackboard = possibleLogins !== undefined;
  const platformIds = [studentId, isBlackboard ? studentKey : ''].filter(Boolean).map((id) => idOf('platform', id));
  const uploader = isBlackboard ? studentKey : [student, studentId];
  return {
    // One student may be in several downloads.
    owner: studentId === '' ? owner : JSON.stringify([student, studentId]),
    studentIds: platformIds.length > 0 ? platformIds : [variantId === '' ? idOf('name', student || author) : idOf('variant', '')],
    possibleIds: isBlackboard && studentId === '' ? possibleLogins.map((login) => idOf('platform', login)) : [],
    fileId: jsonChecksum({ uploader, contentKey }),
  };
}

export const listAnswerIds = ({ fileId, studentIds, possibleIds }: AnswerIds): readonly string[] => [fileId, ...studentIds, ...possibleIds];

/** Returns a function that tells whose file a mark was given for. It returns undefined if that file is not among `answers`. */
export function indexMarkOwners(answers: readonly AnswerIds[]): (mark: StoredMark) => string | undefined {
  const owners = new Map<string | undefined, string>(answers.map(({ fileId, owner }) => [fileId, owner]));
  return ({ file }) => owners.get(file);
}

/** Returns the key of each answer's mark. A student's runs with the same answer share a mark, but two students never do. */
export function listMarkKeys(sheetId: string, answers: readonly AnswerIds[], items: ContentItemMap): readonly string[] {
  const byStudentId = indexBy(answers, ({ studentIds }) => studentIds);
  const findOwner = indexMarkOwners(answers);
  return answers.map((answer) => {
    const { owner, studentIds, fileId } = answer;
    const exclusiveIds = [fileId, ...studentIds.filter((id) => byStudentId.get(id)!.every((other) => other.owner === owner))];
    const hasOwnMark = (id: string): boolean => {
      const mark = findMark(items, markKeyOf(sheetId, id));
      return mark !== null && (exclusiveIds.includes(id) || findOwner(mark) === owner);
    };
    return markKeyOf(sheetId, listAnswerIds(answer).find(hasOwnMark) ?? (exclusiveIds.includes(studentIds[0]!) ? studentIds[0]! : fileId));
  });
}
