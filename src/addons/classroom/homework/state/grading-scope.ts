// Identifies the assignment and the files that stored marks and gradebook decisions belong to. A title plays no part in this.
import { jsonChecksum } from '../../../../base/index.ts';
import type { GradingCriteria } from '../job/grading.ts';
import type { SubmissionFile } from '../submissions/read-submissions.ts';

/**
 * Returns a key that is equal for the versions of one document that set the same task. The document ID alone is not enough, because a
 * teacher can turn last week's assignment into this week's. Without an ID, nothing shows that another time limit is a correction.
 */
export const taskKeyOf = ({ documentId, startKey, question, goals, by }: GradingCriteria): string =>
  jsonChecksum([startKey, question, goals, documentId ?? by]);

const checksumsByFile = new WeakMap<SubmissionFile, string>();

/** Identifies a file and its uploader, wherever the teacher has saved it. */
export function submissionChecksumOf(file: SubmissionFile): string {
  const { student, studentId, text, path, size } = file;
  if (!checksumsByFile.has(file)) checksumsByFile.set(file, jsonChecksum([student, studentId, text ?? [path.split('/').at(-1), size]]));
  return checksumsByFile.get(file)!;
}
