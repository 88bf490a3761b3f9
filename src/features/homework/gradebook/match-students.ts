// Finds each submission's row in the gradebook, and checks that the student ID in a run belongs to the student who uploaded the run.
import { indexBy } from '../model/index-by.ts';
import { nameLettersKey, studentIdKey } from '../model/student-id.ts';
import type { SubmissionOwner } from '../submissions/submission-owners.ts';
import type { Gradebook, GradebookStudent } from './read-gradebook.ts';

export interface SubmissionIdentity extends Omit<SubmissionOwner, 'late'> {
  /** The name to show in messages. */
  readonly name: string;
  /** The name that the student entered. */
  readonly author: string;
  /** The student ID in the run, or '' if the run is not a variant. */
  readonly variantId: string;
}

interface GradebookMatch {
  readonly student: GradebookStudent;
  /** True if only the ID in the run leads to this row, so that the match cannot confirm the ID. */
  readonly isByVariantId: boolean;
}

/** Returns a key that is equal for the submissions of one student. */
export const ownerKeyOf = ({ studentKey, author, name }: SubmissionIdentity): string =>
  studentKey || `author ${nameLettersKey(author || name)}`;

const onlyItem = <T>(items: readonly T[] | undefined): T | undefined => (items?.length === 1 ? items[0] : undefined);
const nameWords = (name: string): readonly string[] =>
  name
    .toLowerCase()
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .match(/[\p{L}\p{N}]+/gu) ?? [];
/** Returns two keys: the words of the name in any order, and the words joined as in the file names of Canvas. */
const nameKeys = (name: string): readonly string[] => [[...nameWords(name)].sort().join(' '), nameWords(name).join('')];

/** A name matches only if exactly one student has it. */
export function matchStudents(submissions: readonly SubmissionIdentity[], gradebook: Gradebook | null): readonly (GradebookMatch | null)[] {
  const students = gradebook?.students ?? [];
  const byPlatformId = indexBy(students, ({ platformId }) => [platformId]);
  const byId = indexBy(students, ({ ids }) => ids);
  const byName = indexBy(students, ({ name }) => nameKeys(name));
  // Moodle numbers groups and participants independently, so a group's folder can have the number of an unrelated participant.
  // Under anonymous marking, the uploader's name is the word in the row's identifier.
  const isPlausible = ({ name, row }: GradebookStudent, uploader: string): boolean =>
    gradebook?.format === 'canvas' ||
    nameWords(uploader).some((word) => nameWords(`${name} ${row.cells[0]!.replace(/\d+$/, '')}`).includes(word));
  const numbered = submissions.map(({ student: uploader, studentId }) => {
    const student = onlyItem(byPlatformId.get(studentId));
    return student !== undefined && isPlausible(student, uploader) ? student : undefined;
  });
  // If the files and the gradebook use the same numbers, a file with another number comes from a namesake, perhaps in another section.
  const sharesNumbers = numbered.some((student) => student !== undefined);
  return submissions.map(({ student: uploader, studentId, author, variantId }, i) => {
    const login = /\D/.test(studentId) ? onlyItem(byId.get(studentIdKey(studentId))) : undefined;
    const namesakes = byName.get(nameKeys(uploader || author)[0]!);
    const student = numbered[i] ?? login ?? (sharesNumbers && /^\d+$/.test(studentId) ? undefined : onlyItem(namesakes));
    if (student !== undefined) return { student, isByVariantId: false };
    const claimed = onlyItem(byId.get(studentIdKey(variantId)));
    return claimed !== undefined && (uploader === '' || namesakes?.includes(claimed) === true)
      ? { student: claimed, isByVariantId: true }
      : null;
  });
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
  matches: readonly (GradebookMatch | null)[],
  gradebook: Gradebook | null,
): readonly (IdCheck | null)[] {
  const claims = submissions.map((submission, i) => {
    const key = studentIdKey(submission.variantId);
    const known = matches[i]?.isByVariantId === false ? matches[i].student : null;
    const isVerified = key !== '' && (key === studentIdKey(submission.studentId) || known?.ids.includes(key) === true);
    return { ...submission, key, known, isVerified, match: matches[i] ?? null, owner: ownerKeyOf(submission) };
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
    const holder = listed !== undefined && listed !== match?.student ? listed : rivals.find(({ isVerified }) => isVerified);
    if (holder !== undefined) return reject(`belongs to ${holder.name}`);
    if (known !== null && known.ids.length > 0 && listsIds) return reject(`the gradebook does not list for ${claim.name}`);
    const [rival] = rivals;
    if (rival === undefined || (signsOwnName(claim) && !rivals.some(signsOwnName))) return { status: 'unverified', problem: '' };
    return reject(`${rival.name} has also submitted. A gradebook that lists the student IDs can tell whose ID it is`);
  });
}
