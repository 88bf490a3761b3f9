// Stores the teacher's marks with the other user content, under `mark/ASSIGNMENT-SUBMISSION`. A mark reappears when the same files are
// graded again, also after a correction. It never applies to a changed answer, and to another maximum mark only if the teacher copies it.
import { jsonChecksum, sameJson } from '../../../../base/index.ts';
import {
  contentItemsOfKind,
  isValidContentItem,
  type ContentItem,
  type ContentItemMap,
} from '../../../../ui/state/content/content-items.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { NO_MARK, type Mark } from '../gradebook/scores.ts';
import type { GradedSubmission, GradingCriteria } from '../job/grading.ts';
import type { SubmissionOwner } from '../submissions/submission-owners.ts';
import { EMPTY_SCOPE, gradingScopeOf, sharesSubmissions, sharesTask, mergeScopes } from './grading-scope.ts';
import { useGrading, type GradingState } from './grading.ts';

type StoredMark = ContentItem<'mark'>;

const summarize = ({ title, question, answerPoints = 0 }: GradingCriteria): StoredMark['assignment'] => ({ title, question, answerPoints });

type GradedClass = Pick<GradingState, 'submissionFiles' | 'graded'> & { readonly assignment: GradingCriteria };

/** Returns the key of the assignment's item, which may not be stored yet. */
export function assignmentKeyOf(grading: GradedClass, items: ContentItemMap): string {
  const { answerPoints = 0 } = grading.assignment;
  const scope = gradingScopeOf(grading);
  // A mark of 4 out of 5 says nothing about a mark out of 10.
  const withSameMax = contentItemsOfKind(items, 'mark').filter(
    ([, item]) => item.scope !== undefined && [item.points, item.assignment?.answerPoints].includes(answerPoints),
  );
  const findId = (matches: typeof sharesTask): string | undefined => withSameMax.find(([, item]) => matches(item.scope!, scope))?.[0];
  const id = findId(sharesTask) ?? findUnscopedId(grading.assignment, items) ?? findId(sharesSubmissions);
  return `mark/${id ?? jsonChecksum([scope.tasks, answerPoints])}`;
}

/** Releases up to 0.5.0 derived the ID from the assignment's texts. Such an ID stays in use, and its next edit records the scope. */
function findUnscopedId(assignment: GradingCriteria, items: ContentItemMap): string | undefined {
  const { title, goals, by } = assignment;
  const summary = summarize(assignment);
  // The IDs of release 1549b79 omit the question and the maximum mark.
  return [jsonChecksum([summary, goals, by]), jsonChecksum([title, goals, by])].find((id) => {
    const { scope, assignment: recorded = summary } = readMark(items, `mark/${id}`);
    return scope === undefined && sameJson(recorded, summary) && [...items.keys()].some((key) => key.startsWith(`mark/${id}`));
  });
}

export function markKeyOf(
  assignmentKey: string,
  { student, studentId }: Pick<SubmissionOwner, 'student' | 'studentId'>,
  graded: GradedSubmission | null,
  items: ContentItemMap,
): string {
  const keyOf = (owner: string): string =>
    `${assignmentKey}-${jsonChecksum([owner, graded?.grade.author, graded?.variantId, graded?.answer])}`;
  // Releases up to 0.5.0 could take the last word of a Blackboard user name as the ID.
  const owners = studentId === '' ? [student] : [...new Set([studentId, studentId.split('_').at(-1)!])];
  const keys = owners.map(keyOf);
  return keys.find((key) => items.has(key)) ?? keys[0]!;
}

export const readMark = (items: ContentItemMap, key: string): StoredMark =>
  items.has(key) && isValidContentItem(key, items.get(key)) ? (items.get(key) as StoredMark) : NO_MARK;

function updateItem(key: string, change: Partial<StoredMark>): void {
  const { items } = contentStore;
  const after = { ...readMark(items, key), ...change };
  if (!sameJson(after, readMark(items, key))) contentStore.edit(key, items.get(key) ?? null, sameJson(after, NO_MARK) ? null : after);
}

/** Records what the marks are given for. `points` overrides the assignment's maximum mark for the written answer. */
export function recordAssignment(change: { readonly points?: number } = {}): void {
  const { assignment, ...grading } = useGrading.getState();
  if (assignment === null) return;
  const key = assignmentKeyOf({ ...grading, assignment }, contentStore.items);
  const scope = mergeScopes(readMark(contentStore.items, key).scope ?? EMPTY_SCOPE, gradingScopeOf({ ...grading, assignment }));
  updateItem(key, { ...change, assignment: summarize(assignment), scope });
}

export function updateMark(key: string, change: Partial<Mark>): void {
  recordAssignment();
  updateItem(key, change);
}

export const withStoredAnswerPoints = (grading: GradedClass, items: ContentItemMap): GradingCriteria => ({
  ...grading.assignment,
  answerPoints: readMark(items, assignmentKeyOf(grading, items)).points ?? grading.assignment.answerPoints ?? 0,
});

/** Marks that the same students got for the same answers in another assignment, or in another version of this one. */
export interface EarlierMarks {
  /** The ID and the item of that assignment. */
  readonly id: string;
  readonly source: StoredMark;
  /** The marks under the keys that they would have in this assignment. */
  readonly marks: [key: string, mark: StoredMark][];
}

export const hasPointsOrComment = ({ points, comment }: StoredMark): boolean => points !== null || comment !== '';

/** Groups the marks by assignment. Skips the submissions whose mark the teacher has already entered or deleted. */
export function findEarlierMarks(markKeys: readonly string[], items: ContentItemMap): readonly EarlierMarks[] {
  const unmarked = markKeys.filter((key) => items.get(key) !== null && !hasPointsOrComment(readMark(items, key)));
  const keysBySubmission = new Map(unmarked.map((key) => [key.slice(key.indexOf('-') + 1), key]));
  const groups = new Map<string, EarlierMarks>();
  for (const [id, mark] of contentItemsOfKind(items, 'mark')) {
    const [assignmentId = '', submissionId = ''] = id.split('-');
    const key = keysBySubmission.get(submissionId);
    if (key === undefined) continue;
    if (!groups.has(assignmentId))
      groups.set(assignmentId, { id: assignmentId, source: readMark(items, `mark/${assignmentId}`), marks: [] });
    groups.get(assignmentId)!.marks.push([key, mark]);
  }
  return [...groups.values()].filter(({ marks }) => marks.some(([, mark]) => hasPointsOrComment(mark)));
}

/**
 * Also copies the teacher's maximum mark, unless this assignment has one. Returns a function that undoes the copy, except for the marks that
 * were edited since.
 */
export function copyEarlierMarks(grading: GradedClass, { source, marks }: EarlierMarks): () => Promise<void> {
  const before = contentStore.items;
  const item = { ...source, assignment: summarize(grading.assignment), scope: gradingScopeOf(grading) };
  const copies = [[assignmentKeyOf(grading, before), item] as const, ...marks];
  const copied = contentStore.import(copies).then(() => contentStore.items);
  return async () => {
    const after = await copied;
    // An empty mark, unlike a deleted one, lets `findEarlierMarks` offer the marks again.
    for (const [key] of copies)
      if (sameJson(readMark(contentStore.items, key), readMark(after, key)))
        contentStore.edit(key, after.get(key) ?? null, readMark(before, key));
  };
}
