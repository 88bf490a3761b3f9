// Finds each submission's row in the gradebook, and checks that the student ID in a run belongs to the student who uploaded the run.
import { groupBy, indexBy } from '../../../../base/index.ts';
import { nameLettersKey, studentIdKey, nameWordsOf } from '../model/student-id.ts';
import { findBlackboardLogins, hasPlatformId, type StudentIdentity, type Uploader } from '../submissions/student-identity.ts';
import type { Gradebook, GradebookStudent } from './read-gradebook.ts';

export interface SubmissionIdentity extends Uploader, Pick<StudentIdentity, 'owner' | 'name'> {
  /** The name that the student entered. */
  readonly author: string;
  /** The student ID in the run, or '' if the run is not a variant. */
  readonly variantId: string;
}

interface GradebookMatch {
  readonly student: GradebookStudent | null;
  /** `variant-id`: only the ID in the run leads to this row, so the match cannot confirm that ID. */
  readonly by: 'teacher' | 'id' | 'name' | 'variant-id' | 'nothing';
  /** The students whom an unmatched submission may belong to. The teacher has to choose or confirm one. */
  readonly suggestions: readonly GradebookStudent[];
}

const matchTo = (student: GradebookStudent | null, by: GradebookMatch['by']): GradebookMatch => ({ student, by, suggestions: [] });
const suggest = (suggestions: readonly GradebookStudent[]): GradebookMatch => ({ student: null, by: 'nothing', suggestions });

const onlyItem = <T>(items: readonly T[] | undefined): T | undefined => (items?.length === 1 ? items[0] : undefined);

/** A name as Moodle writes it in a folder name (`clean_filename`). Case, spacing and the comma in `Lovelace, Ada` do not matter. */
const folderNameKey = (name: string): string =>
  name
    .normalize()
    .toLowerCase()
    .replace(/[&<>"`|':\\/]/g, '')
    .replace(/[\s_,]+/g, ' ')
    .trim();

/** Only the letters of a name, with their accents and in their order. */
const joinedNameKey = (name: string): string => folderNameKey(name).replace(/[^\p{L}\p{M}\p{N}]/gu, '');

/** Returns a function that lists the students who have exactly a submission's name. */
function indexExactNames(
  students: readonly GradebookStudent[],
  submissions: readonly SubmissionIdentity[],
): (submission: SubmissionIdentity) => readonly GradebookStudent[] {
  const inOrder = ({ nameParts }: GradebookStudent): string => nameParts.join(' ');
  const reversed = ({ nameParts }: GradebookStudent): string => nameParts.toReversed().join(' ');
  const byTypedName = indexBy(students, (student) => [inOrder(student), reversed(student)].map(joinedNameKey));
  // Canvas, and Moodle in Chinese, join the family name and the given name.
  const orders = [
    indexBy(students, (student) => [folderNameKey(inOrder(student))]),
    indexBy(students, (student) => [folderNameKey(reversed(student)), joinedNameKey(reversed(student))]),
  ];
  // A platform uses one order for the whole class, which tells Thomas Martin from Martin Thomas.
  const isFromPlatform = ({ studentId }: SubmissionIdentity): boolean => studentId !== '';
  const uploaders = [...new Set(submissions.filter(isFromPlatform).map(({ student }) => folderNameKey(student)))];
  const counts = orders.map((order) => uploaders.filter((uploader) => order.has(uploader)).length);
  const usedOrders = orders.filter((_, i) => counts[i] === Math.max(...counts));
  return (submission) =>
    isFromPlatform(submission)
      ? [...new Set(usedOrders.flatMap((order) => order.get(folderNameKey(submission.student)) ?? []))]
      : (byTypedName.get(joinedNameKey(submission.student || submission.author)) ?? []);
}

/** The word for “participant” may be inflected differently in a folder name and in an identifier. */
const WORD_STEM_LENGTH = 4;

/** Returns the student who has the number in each submission's file name. */
function findNumberedStudents(
  submissions: readonly SubmissionIdentity[],
  { students, format }: Gradebook,
): readonly (GradebookStudent | undefined)[] {
  const byPlatformId = indexBy(students, ({ platformId }) => [platformId]);
  const byUploader = indexBy(submissions, ({ student }) => [student]);
  // Moodle numbers groups and participants independently, so a group's folder can have the number of an unrelated participant.
  // Under anonymous marking, all folders have the same name, which groups never have.
  const isOwnNumber = ({ name, identifier }: GradebookStudent, { student: uploader, studentId }: SubmissionIdentity): boolean =>
    format === 'canvas' ||
    nameWordsOf(uploader).some((word) => nameWordsOf(name).includes(word)) ||
    joinedNameKey(identifier).startsWith(joinedNameKey(uploader).slice(0, WORD_STEM_LENGTH)) ||
    byUploader.get(uploader)?.some((other) => other.studentId !== studentId) === true;
  return submissions.map((submission) => {
    const student = onlyItem(byPlatformId.get(submission.studentId));
    return student !== undefined && isOwnNumber(student, submission) ? student : undefined;
  });
}

/** Matches by the ID in the file name, then by a name that exactly one student has, then by the ID in the run. */
function inferMatches(submissions: readonly SubmissionIdentity[], gradebook: Gradebook): readonly GradebookMatch[] {
  const { students } = gradebook;
  const byPlatformId = indexBy(students, ({ platformId }) => [platformId]);
  const byId = indexBy(students, ({ ids }) => ids);
  const findById = (id: string): readonly GradebookStudent[] => byId.get(studentIdKey(id)) ?? [];
  const bySimilarName = indexBy(students, ({ name }) => [nameLettersKey(name)]);
  const findNamesakes = indexExactNames(students, submissions);
  const logins = findBlackboardLogins(submissions, (id) => findById(id).length > 0);
  const numbered = findNumberedStudents(submissions, gradebook);
  // If the files and the gradebook use the same numbers, a file with another number comes from a namesake, perhaps in another section.
  const sharesNumbers = numbered.some((student) => student !== undefined);
  return submissions.map((submission, i): GradebookMatch => {
    const { student: uploader, studentId, author, variantId } = submission;
    const { login, known } = logins[i]!;
    if (known.length > 0) {
      const student = onlyItem(findById(login));
      return student === undefined ? suggest([...new Set(known.flatMap(findById))]) : matchTo(student, 'id');
    }
    const identified = numbered[i] ?? (/\D/.test(studentId) ? onlyItem(findById(studentId)) : undefined);
    if (identified !== undefined) return matchTo(identified, 'id');
    const mayUseName = !sharesNumbers || !/^\d+$/.test(studentId);
    const namesakes = findNamesakes(submission);
    const candidates = namesakes.length > 0 ? namesakes : (bySimilarName.get(nameLettersKey(uploader || author)) ?? []);
    const named = mayUseName ? onlyItem(candidates) : undefined;
    const claimed = onlyItem(findById(variantId));
    // A platform's ID that the gradebook lacks may be that of a namesake who has copied the run.
    if (named !== undefined && named === claimed) return matchTo(named, hasPlatformId(submission) ? 'name' : 'id');
    if (named !== undefined && namesakes.length > 0) return matchTo(named, 'name');
    if (claimed !== undefined && (candidates.includes(claimed) || (uploader === '' && candidates.length !== 1)))
      return matchTo(claimed, 'variant-id');
    return suggest(byPlatformId.get(studentId) ?? (mayUseName ? candidates : []));
  });
}

/** A file that has neither an uploader nor an ID may be from any student. */
const isUnidentified = ({ studentKey, variantId }: SubmissionIdentity): boolean => studentKey === '' && variantId === '';

/** Returns one match for each submission, in order. The teacher's decisions come first, and only an ID can add to a row that has one. */
export function matchStudents(submissions: readonly SubmissionIdentity[], gradebook: Gradebook | null): readonly GradebookMatch[] {
  if (gradebook === null) return submissions.map(() => suggest([]));
  const { students, assignedRows } = gradebook;
  const assigned = new Set([...assignedRows.values()].map((index) => students[index]));
  const matches = inferMatches(submissions, gradebook).map((match, i) => {
    const index = assignedRows.get(submissions[i]!.owner);
    if (index !== undefined)
      return match.by === 'id' && match.student === students[index] ? match : matchTo(students[index] ?? null, 'teacher');
    return match.student !== null && match.by !== 'id' && assigned.has(match.student) ? suggest([match.student]) : match;
  });
  const taken = new Set<GradebookStudent | null | undefined>(matches.map(({ student }) => student));
  return matches.map((match, i) => (taken.has(onlyItem(match.suggestions)) && !isUnidentified(submissions[i]!) ? suggest([]) : match));
}

/**
 * Returns the rows whose submissions may be from several students. The teacher can confirm that files without an ID are one student's,
 * but not that two IDs are, because a slip between namesakes would give one the other's grade.
 */
export function findContestedRows(
  matched: readonly (readonly [SubmissionIdentity, GradebookMatch])[],
): ReadonlySet<GradebookStudent | null> {
  const contested = [...groupBy(matched, ([, { student }]) => student)].filter(([student, group]) => {
    if (student === null || new Set(group.map(([{ owner }]) => owner)).size === 1) return false;
    const unproven = group.filter(([, { by }]) => by !== 'id');
    const identified = unproven.filter(([submission]) => !isUnidentified(submission));
    return unproven.some(([, { by }]) => by !== 'teacher') || new Set(identified.map(([{ owner }]) => owner)).size > 1;
  });
  return new Set(contested.map(([student]) => student));
}

export interface IdCheck {
  /** `unverified`: nothing confirms or contradicts the ID. */
  readonly status: 'verified' | 'unverified' | 'rejected';
  /** The reason for a rejection, or ''. */
  readonly problem: string;
}

/** Returns null for a run without a student ID. `matches` is parallel to `submissions`. */
export function checkStudentIds(
  submissions: readonly SubmissionIdentity[],
  matches: readonly GradebookMatch[],
  gradebook: Gradebook | null,
): readonly (IdCheck | null)[] {
  const claims = submissions.map((submission, i) => {
    const key = studentIdKey(submission.variantId);
    const match = matches[i]!;
    const known = match.by === 'variant-id' ? null : match.student;
    const isVerified = key !== '' && (key === studentIdKey(submission.studentId) || known?.ids.includes(key) === true);
    return { ...submission, key, known, isVerified, match };
  });
  const claimsById = indexBy(claims, ({ key }) => [key]);
  const studentsById = indexBy(gradebook?.students ?? [], ({ ids }) => ids);
  const checkable = claims.filter(({ key, known }) => key !== '' && known !== null);
  // If most IDs are missing from the gradebook, the students have used a kind of ID that the gradebook does not list.
  const listsIds = 2 * checkable.filter(({ isVerified }) => isVerified).length >= checkable.length;
  const signsOwnName = ({ student, author }: SubmissionIdentity): boolean =>
    student !== '' && nameLettersKey(student) === nameLettersKey(author);
  return claims.map((claim): IdCheck | null => {
    const { key, known, match, variantId, owner } = claim;
    if (key === '') return null;
    if (claim.isVerified) return { status: 'verified', problem: '' };
    const reject = (reason: string): IdCheck => ({
      status: 'rejected',
      problem: `The run has the student ID ${variantId}, which ${reason}.`,
    });
    const rivals = claimsById.get(key)!.filter((other) => other.owner !== owner);
    const listed = onlyItem(studentsById.get(key));
    const holder = listed !== undefined && listed !== match.student ? listed : rivals.find(({ isVerified }) => isVerified);
    if (holder !== undefined) return reject(`belongs to ${holder.name}`);
    if (known !== null && known.ids.length > 0 && listsIds) return reject(`the gradebook does not list for ${claim.name}`);
    const [rival] = rivals;
    if (rival === undefined || (signsOwnName(claim) && !rivals.some(signsOwnName))) return { status: 'unverified', problem: '' };
    return reject(`${rival.name} has also submitted. A gradebook that lists the student IDs can tell whose ID it is`);
  });
}
