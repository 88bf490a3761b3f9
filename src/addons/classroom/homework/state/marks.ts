// Stores the teacher's marks with the other user content, under `mark/ASSIGNMENT-SUBMISSION`. A mark reappears when the same files are
// graded again, also after a correction. It never applies to a changed answer, and to another maximum mark only if the teacher copies it.
import { indexBy, jsonChecksum, sameJson } from '../../../../base/index.ts';
import {
  contentItemsOfKind,
  isValidContentItem,
  type ContentItem,
  type ContentItemMap,
} from '../../../../ui/state/content/content-items.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { NO_MARK, type Mark } from '../gradebook/scores.ts';
import type { GradedSubmission, GradingCriteria } from '../job/grading.ts';
import type { StudentIdentity, Uploader } from '../submissions/student-identity.ts';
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
  return `mark/${id ?? findUnusedId(jsonChecksum([scope.tasks, answerPoints]), items)}`;
}

/** An item keeps its ID when a correction changes its points, so the ID for the earlier points may be taken. */
const findUnusedId = (id: string, items: ContentItemMap): string =>
  readMark(items, `mark/${id}`).scope === undefined ? id : findUnusedId(jsonChecksum(id), items);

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

interface MarkableSubmission extends Uploader, Pick<StudentIdentity, 'owner'> {
  readonly graded: GradedSubmission | null;
}

export interface MarkKeys {
  readonly markKey: string;
  /** The keys that the mark may have had when the submission was graded together with other files. */
  readonly earlierMarkKeys: readonly string[];
}

/** Returns the keys of each submission's mark. A student's runs with the same answer share a mark, but two students never do. */
export function listMarkKeys(
  assignmentKey: string,
  submissions: readonly MarkableSubmission[],
  items: ContentItemMap,
): readonly MarkKeys[] {
  const candidates = submissions.map(({ student, studentId, possibleLogins = [], owner, graded }) => {
    const keyOf = (uploader: string): string =>
      `${assignmentKey}-${jsonChecksum([uploader, graded?.grade.author, graded?.variantId, graded?.answer])}`;
    // Which end of a Blackboard file name is known to be the login depends on the other files that were graded with it.
    const uploaders = new Set([studentId || (possibleLogins.at(-1) ?? student), ...possibleLogins]);
    // One student may be in several downloads.
    return { owner: studentId || owner, keys: [...uploaders].map(keyOf), fileKey: keyOf(`${student} ${graded?.contentKey}`) };
  });
  const byKey = indexBy(candidates, ({ keys }) => keys);
  return candidates.map(({ owner, keys, fileKey }) => {
    const ownKeys = keys.filter((key) => byKey.get(key)!.every((other) => other.owner === owner));
    const markKey = [fileKey, ...ownKeys].find((key) => items.has(key)) ?? (ownKeys.includes(keys[0]!) ? keys[0]! : fileKey);
    return { markKey, earlierMarkKeys: [fileKey, ...keys] };
  });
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

/** Marks that the same students got for the same answers in another assignment or version, or under a name that is now ambiguous. */
export interface EarlierMarks {
  /** The ID and the item of that assignment. */
  readonly id: string;
  readonly source: StoredMark;
  /** The marks under the keys that they would have in this assignment. */
  readonly marks: [key: string, mark: StoredMark][];
}

export const hasPointsOrComment = ({ points, comment }: StoredMark): boolean => points !== null || comment !== '';

/** Groups the marks by assignment. Skips the submissions whose mark the teacher has already entered or deleted. */
export function findEarlierMarks(submissions: readonly MarkKeys[], items: ContentItemMap): readonly EarlierMarks[] {
  const unmarked = submissions.filter(({ markKey }) => items.get(markKey) !== null && !hasPointsOrComment(readMark(items, markKey)));
  const bySubmissionId = indexBy(unmarked, ({ earlierMarkKeys }) => earlierMarkKeys.map((key) => key.slice(key.indexOf('-') + 1)));
  const groups = new Map<string, Map<string, StoredMark>>();
  for (const [id, mark] of contentItemsOfKind(items, 'mark')) {
    const [assignmentId = '', submissionId = ''] = id.split('-');
    for (const { markKey } of bySubmissionId.get(submissionId) ?? []) {
      const marks = groups.get(assignmentId) ?? new Map<string, StoredMark>();
      if (!hasPointsOrComment(marks.get(markKey) ?? NO_MARK)) groups.set(assignmentId, marks.set(markKey, mark));
    }
  }
  return [...groups]
    .map(([id, marks]) => ({ id, source: readMark(items, `mark/${id}`), marks: [...marks] }))
    .filter(({ marks }) => marks.some(([, mark]) => hasPointsOrComment(mark)));
}

/** Leaves the maximum mark as it is. Returns a function that undoes the copy, except for the marks that were edited since. */
export function copyEarlierMarks(grading: GradedClass, { marks }: EarlierMarks): () => Promise<void> {
  const before = contentStore.items;
  const item = { ...NO_MARK, assignment: summarize(grading.assignment), scope: gradingScopeOf(grading) };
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
