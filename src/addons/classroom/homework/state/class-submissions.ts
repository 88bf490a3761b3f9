// Joins each submitted file with its grade and its student.
import type { GradedSubmission } from '../job/grading.ts';
import type { SubmissionFile } from '../submissions/read-submissions.ts';
import { identifyStudents, type StudentIdentity } from '../submissions/student-identity.ts';
import type { RosterEntry } from '../submissions/submission-roster.ts';
import type { GradingState } from './grading.ts';

export interface ClassSubmission extends RosterEntry, StudentIdentity {
  readonly file: SubmissionFile;
  /** Null if the submission is not graded yet, or is unreadable. */
  readonly graded: GradedSubmission | null;
  /** The name that the student entered. */
  readonly author: string;
  /** The student ID in the run, or '' if the run is not a variant. */
  readonly variantId: string;
  /** Equal only for files with the same content. */
  readonly contentKey: string;
}

export function identifySubmissions(
  entries: readonly RosterEntry[],
  { submissionFiles, graded }: Pick<GradingState, 'submissionFiles' | 'graded'>,
): readonly ClassSubmission[] {
  const uploads = entries.map((entry) => {
    const file = submissionFiles[entry.id]!;
    const result = graded.get(entry.id) ?? null;
    const { variantId = '', contentKey = String(entry.id) } = result ?? {};
    const author = result?.grade.author ?? '';
    return { ...entry, file, student: file.student, uniqueStudent: entry.student, graded: result, author, variantId, contentKey };
  });
  return identifyStudents(uploads).map((identity, i) => ({ ...uploads[i]!, ...identity }));
}
