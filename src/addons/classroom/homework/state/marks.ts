// Stores the teacher's marks with the other user content. A *sheet* is the item of one task and maximum mark, to which the marks belong.
// The marks of another sheet apply only if the teacher copies them.
import { indexBy, jsonChecksum, sameJson } from '../../../../base/index.ts';
import { contentItemsOfKind, type ContentItemMap } from '../../../../ui/state/content/content-items.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { NO_MARK, type Mark } from '../gradebook/scores.ts';
import type { GradingCriteria } from '../job/grading.ts';
import { taskKeyOf } from './grading-scope.ts';
import { useGrading } from './grading.ts';
import { findMark, indexMarkOwners, listAnswerIds, type AnswerIds, type StoredMark } from './mark-keys.ts';

export const readMark = (items: ContentItemMap, key: string): StoredMark => findMark(items, key) ?? NO_MARK;

/** Returns the ID of the assignment's sheet, or undefined if none is stored. */
export function findSheetId(assignment: GradingCriteria, items: ContentItemMap): string | undefined {
  const { answerPoints = 0 } = assignment;
  const task = taskKeyOf(assignment);
  // A backup can add a second sheet, and the order of the items differs between tabs.
  const sheets = contentItemsOfKind(items, 'mark')
    .filter(([, { scope }]) => scope?.tasks.includes(task) === true)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  // A mark of 4 out of 5 says nothing about a mark out of 10.
  const found =
    sheets.find(([, sheet]) => sheet.assignment?.answerPoints === answerPoints) ?? sheets.find(([, { points }]) => points === answerPoints);
  return found?.[0];
}

/** Returns the ID of the assignment's sheet, which may not be stored yet. */
export const sheetIdOf = (assignment: GradingCriteria, items: ContentItemMap): string =>
  findSheetId(assignment, items) ?? findUnusedId(jsonChecksum([[taskKeyOf(assignment)], assignment.answerPoints ?? 0]), items);

/** A sheet keeps its ID when a correction adopts the teacher's maximum mark, so the ID for the earlier points may be taken. */
const findUnusedId = (id: string, items: ContentItemMap): string =>
  findMark(items, `mark/${id}`) === null ? id : findUnusedId(jsonChecksum(id), items);

export function makeSheet(assignment: GradingCriteria): StoredMark {
  const { title, question, answerPoints = 0 } = assignment;
  return { ...NO_MARK, assignment: { title, question, answerPoints }, scope: { tasks: [taskKeyOf(assignment)] } };
}

function editMark(key: string, change: (before: StoredMark | null) => StoredMark): void {
  const before = findMark(contentStore.items, key);
  const after = change(before);
  if (!sameJson(after, before)) contentStore.edit(key, before, after);
}

/** Stores the sheet of the assignment that is being graded. `points` overrides the assignment's maximum mark for the written answer. */
export function recordSheet(change: { readonly points?: number } = {}): void {
  const { assignment } = useGrading.getState();
  if (assignment === null) return;
  const sheet = makeSheet(assignment);
  editMark(`mark/${sheetIdOf(assignment, contentStore.items)}`, (before) => ({
    ...(before ?? sheet),
    ...change,
    assignment: sheet.assignment,
  }));
}

export interface MarkedAnswer {
  readonly markKey: string;
  readonly answerIds: AnswerIds;
}

/** A mark that the teacher has cleared stays stored, so that no earlier mark is offered in its place. */
export function updateMark({ markKey, answerIds }: MarkedAnswer, change: Partial<Mark>): void {
  const before = readMark(contentStore.items, markKey);
  if (sameJson({ ...before, ...change }, before)) return;
  recordSheet();
  editMark(markKey, () => ({ ...before, ...change, file: answerIds.fileId }));
}

export const withStoredAnswerPoints = (assignment: GradingCriteria, items: ContentItemMap): GradingCriteria => ({
  ...assignment,
  answerPoints: readMark(items, `mark/${sheetIdOf(assignment, items)}`).points ?? assignment.answerPoints ?? 0,
});

/** Marks that the same students got for the same answers on another sheet, or that may be a classmate's. */
export interface EarlierMarks {
  readonly sheetId: string;
  readonly sheet: StoredMark;
  /** The marks under the keys that they would have in this assignment. */
  readonly marks: [key: string, mark: StoredMark][];
}

export const hasPointsOrComment = ({ points, comment }: Mark): boolean => points !== null || comment !== '';

/** Groups the marks by sheet. Skips the answers whose mark the teacher has already entered or cleared. */
export function findEarlierMarks(answers: readonly MarkedAnswer[], items: ContentItemMap): readonly EarlierMarks[] {
  const unmarked = answers.filter(({ markKey }) => {
    const mark = findMark(items, markKey);
    return mark === null || (mark.idAccepted && !hasPointsOrComment(mark));
  });
  const byAnswerId = indexBy(unmarked, ({ answerIds }) => listAnswerIds(answerIds));
  const findOwner = indexMarkOwners(answers.map(({ answerIds }) => answerIds));
  const groups = new Map<string, Map<string, StoredMark>>();
  for (const [id, mark] of contentItemsOfKind(items, 'mark')) {
    const [sheetId = '', answerId = ''] = id.split('-');
    if (!hasPointsOrComment(mark) && !mark.idAccepted) continue;
    for (const { markKey, answerIds } of byAnswerId.get(answerId) ?? []) {
      if ((findOwner(mark) ?? answerIds.owner) !== answerIds.owner) continue;
      const marks = groups.get(sheetId) ?? new Map<string, StoredMark>();
      if (!hasPointsOrComment(marks.get(markKey) ?? NO_MARK)) groups.set(sheetId, marks.set(markKey, { ...mark, file: answerIds.fileId }));
    }
  }
  return [...groups]
    .map(([sheetId, marks]) => ({ sheetId, sheet: readMark(items, `mark/${sheetId}`), marks: [...marks] }))
    .filter(({ marks }) => marks.some(([, mark]) => hasPointsOrComment(mark)));
}
