// Decides which stored marks and gradebook decisions belong to the submissions that are being graded. A title plays no part in this.
import { jsonChecksum } from '../../../../base/index.ts';
import type { GradingScope } from '../../../../ui/state/content/content-items.ts';
import type { SubmissionFile } from '../submissions/read-submissions.ts';
import type { GradingState } from './grading.ts';

const checksumsByFile = new WeakMap<SubmissionFile, string>();

/** Identifies a file and its uploader, wherever the teacher has saved it. */
export function submissionChecksumOf(file: SubmissionFile): string {
  const { student, studentId, text, path, size } = file;
  if (!checksumsByFile.has(file)) checksumsByFile.set(file, jsonChecksum([student, studentId, text ?? [path.split('/').at(-1), size]]));
  return checksumsByFile.get(file)!;
}

/** Omits the submissions that cannot be graded, because they may belong to another assignment. */
export function gradingScopeOf({
  assignment,
  submissionFiles,
  graded,
}: Pick<GradingState, 'assignment' | 'submissionFiles' | 'graded'>): GradingScope {
  const accepted = [...graded.values()].filter(({ grade }) => grade.verdict !== 'refused');
  return {
    tasks: assignment === null ? [] : [jsonChecksum([assignment.startChecksum, assignment.question, assignment.goals, assignment.by])],
    submissions: accepted.map(({ id }) => submissionChecksumOf(submissionFiles[id]!)),
  };
}

/** Whether more than half of the shorter list is in the other one. Lists may grow, and one stray element decides nothing. */
export function overlapsMostly(a: readonly string[], b: readonly string[]): boolean {
  const [first, second] = [new Set(a), new Set(b)];
  return 2 * [...first].filter((element) => second.has(element)).length > Math.min(first.size, second.size);
}

export const sharesTask = (stored: GradingScope, current: GradingScope): boolean => overlapsMostly(stored.tasks, current.tasks);

/** An assignment that accepts the same files as an earlier one is a correction of it. */
export const sharesSubmissions = (stored: GradingScope, current: GradingScope): boolean =>
  overlapsMostly(stored.submissions, current.submissions);

export const EMPTY_SCOPE: GradingScope = { tasks: [], submissions: [] };

export const mergeScopes = (a: GradingScope, b: GradingScope): GradingScope => ({
  tasks: [...new Set([...a.tasks, ...b.tasks])],
  submissions: [...new Set([...a.submissions, ...b.submissions])],
});
