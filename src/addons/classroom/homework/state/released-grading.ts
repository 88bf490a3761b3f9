// Converts the marks and gradebook matches of releases up to 0.6.0. Their keys are checksums of the assignment and the submissions, which
// are not stored, so this happens when the teacher adds those files again. The former items stay.
import { groupBy, indexBy, jsonChecksum, sameJson } from '../../../../base/index.ts';
import { contentItemsOfKind, type ContentItem, type ContentItemMap } from '../../../../ui/state/content/content-items.ts';
import type { GradingCriteria } from '../job/grading.ts';
import type { SubmissionFile } from '../submissions/read-submissions.ts';
import type { ClassSubmission } from './class-submissions.ts';
import type { ContentEntries } from './copy-items.ts';
import { matchKeyOf } from './gradebook-decisions.ts';
import { submissionChecksumOf } from './grading-scope.ts';
import { answerIdsOf, findMark, listMarkKeys, markKeyOf, type StoredMark } from './mark-keys.ts';
import { findSheetId, hasPointsOrComment, makeSheet, readMark } from './marks.ts';

/** Returns the items to import. After that import, it returns none. `submissions` must be the whole class, or empty. */
export const convertReleasedGrading = (
  assignment: GradingCriteria,
  submissions: readonly ClassSubmission[],
  items: ContentItemMap,
): ContentEntries => [...convertSheet(assignment, items), ...convertMarks(submissions, items), ...convertMatches(submissions, items)];

/** Releases up to 0.5.0 derived a sheet's ID from the assignment's texts, and recorded no task. None of their files has a document ID. */
function convertSheet(assignment: GradingCriteria, items: ContentItemMap): ContentEntries {
  if (assignment.documentId !== undefined || findSheetId(assignment, items) !== undefined) return [];
  const { title, goals, by } = assignment;
  const sheet = makeSheet(assignment);
  const storedIds = new Set(contentItemsOfKind(items, 'mark').map(([id]) => id.split('-')[0]));
  // The IDs of release 1549b79 omit the question and the maximum mark.
  const id = [jsonChecksum([sheet.assignment, goals, by]), jsonChecksum([title, goals, by])].find((each) => {
    const { scope, assignment: recorded = sheet.assignment } = readMark(items, `mark/${each}`);
    return storedIds.has(each) && scope === undefined && sameJson(recorded, sheet.assignment);
  });
  return id === undefined ? [] : [[`mark/${id}`, sheet]];
}

/** The IDs contained the name that the student had entered. Each release guessed a Blackboard login in its own way. */
function listFormerAnswerIds({ student, studentId, possibleLogins = [], graded }: ClassSubmission): readonly string[] {
  const uploaders = [studentId || student, ...possibleLogins];
  return graded === null ? [] : uploaders.map((uploader) => jsonChecksum([uploader, graded.grade.author, graded.variantId, graded.answer]));
}

/** Converts the marks of every sheet, so that those of an earlier version can be offered. */
function convertMarks(submissions: readonly ClassSubmission[], items: ContentItemMap): ContentEntries {
  const formerMarks = contentItemsOfKind(items, 'mark').filter(
    ([id, mark]) => id.includes('-') && mark.file === undefined && (hasPointsOrComment(mark) || mark.idAccepted),
  );
  if (formerMarks.length === 0) return [];
  const answers = submissions.map((submission, index) => ({ ...answerIdsOf(submission), index }));
  const byFormerId = indexBy(answers, ({ index }) => listFormerAnswerIds(submissions[index]!));
  const found = formerMarks.flatMap(([id, mark]) => {
    const [sheetId = '', formerId = ''] = id.split('-');
    return byFormerId.has(formerId) ? [{ sheetId, mark, claimants: byFormerId.get(formerId)! }] : [];
  });
  const converted = [...groupBy(found, ({ sheetId }) => sheetId)].flatMap(([sheetId, marks]) => {
    const keys = listMarkKeys(sheetId, answers, items);
    return marks.flatMap(({ mark, claimants }) => {
      const isOneStudent = claimants.every(({ owner }) => owner === claimants[0]!.owner);
      // Namesakes with the same answer had one mark. Under their common ID and without a file, it is offered to each of them.
      return claimants.map(({ index, fileId, studentIds }): [string, StoredMark] =>
        isOneStudent ? [keys[index]!, { ...mark, file: fileId }] : [markKeyOf(sheetId, studentIds[0]!), mark],
      );
    });
  });
  return converted.filter(([key]) => findMark(items, key) === null);
}

function listFormerMatchKeys(file: SubmissionFile, { matches, scope }: ContentItem<'gradebook'>): readonly string[] {
  const { student, studentId, possibleLogins } = file;
  if (possibleLogins === undefined) return [studentId === '' ? submissionChecksumOf(file) : jsonChecksum([student, studentId])];
  // The login was a guess, so another student's file may have had the same key.
  const wasGraded = (login: string): boolean =>
    scope.submissions.includes(submissionChecksumOf({ ...file, student: login, studentId: login }));
  return possibleLogins.flatMap((login) => {
    const key = jsonChecksum([login, login]);
    return Object.hasOwn(matches, key) && wasGraded(login) ? [key] : [];
  });
}

function convertMatches(submissions: readonly ClassSubmission[], items: ContentItemMap): ContentEntries {
  const filesOfStudents = [...groupBy(submissions, ({ owner }) => owner).values()];
  return contentItemsOfKind(items, 'gradebook').flatMap(([id, decisions]) => {
    const { matches } = decisions;
    const formerKeysByRow = groupBy(
      Object.keys(matches).filter((key) => !key.includes('-')),
      (key) => matches[key],
    );
    if (formerKeysByRow.size === 0) return [];
    const converted = filesOfStudents.flatMap((files) => {
      const formerKeys = files.flatMap(({ file }) => listFormerMatchKeys(file, decisions));
      // All files with one name were matched at once. Such a match holds only if all these files are one student's.
      const formerKey = formerKeys.find(
        (key) => matches[key] === null || formerKeysByRow.get(matches[key])?.every((other) => formerKeys.includes(other)) === true,
      );
      const keys = formerKey === undefined ? [] : files.map(matchKeyOf);
      return keys.some((key) => Object.hasOwn(matches, key)) ? [] : keys.map((key) => [key, matches[formerKey!]] as const);
    });
    return converted.length === 0 ? [] : [[`gradebook/${id}`, { ...decisions, matches: Object.fromEntries(converted) }] as const];
  });
}
