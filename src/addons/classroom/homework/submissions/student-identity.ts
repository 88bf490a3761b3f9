// Decides which submissions are from one student, and gives each student a distinct name, for the page and the CLI.
// Only an ID joins two files. Names are for display, because two students can have the same name.
import { groupBy, indexBy } from '../../../../base/index.ts';
import { nameLettersKey, studentIdKey } from '../model/student-id.ts';
import type { SubmissionOwner } from './submission-owners.ts';
import { fileNameOf, listUniqueNames } from './submission-roster.ts';

export type Uploader = Omit<SubmissionOwner, 'late'>;

interface SubmittedFile extends Uploader {
  /** `student`, with the suffix that distinguishes uploaders of the same name. */
  readonly uniqueStudent: string;
  readonly path: string;
  /** The name that the student entered. */
  readonly author: string;
  /** The student ID in the run, or '' if the run is not a variant. */
  readonly variantId: string;
  /** Equal only for files with the same content. */
  readonly contentKey: string;
}

export interface StudentIdentity {
  /** Equal for the submissions of one student. */
  readonly owner: string;
  /** The name to show. No other owner has it. */
  readonly name: string;
  /** The names by which the teacher may refer to the student. They include `name`, which depends on the rest of the class. */
  readonly aliases: readonly string[];
}

export const hasPlatformId = ({ studentId, possibleLogins }: Uploader): boolean => studentId !== '' || possibleLogins !== undefined;

function ownerKeyOf(file: SubmittedFile): string {
  const { studentKey, variantId, author, contentKey } = file;
  if (hasPlatformId(file)) return JSON.stringify([studentKey]);
  if (studentKey !== '') return JSON.stringify([studentKey, studentIdKey(variantId)]);
  // A run with the same ID and another name may be a copy.
  return JSON.stringify(variantId === '' ? ['', contentKey] : ['', studentIdKey(variantId), nameLettersKey(author)]);
}

/** Returns one identity for each file, in order. */
export function identifyStudents(files: readonly SubmittedFile[]): readonly StudentIdentity[] {
  const people = files.map((file) => {
    const { uniqueStudent, author, path, studentId, variantId } = file;
    const name = uniqueStudent || author;
    return {
      owner: ownerKeyOf(file),
      name: name || fileNameOf(path).replace(/\.synod(\.json)?$/, ''),
      detail: studentId || variantId || (name === '' ? '' : fileNameOf(path)),
    };
  });
  return listUniqueNames(people).map((uniqueName, i) => {
    const { owner, name, detail } = people[i]!;
    const plainName = files[i]!.student || name;
    return { owner, name: uniqueName, aliases: [uniqueName, name, plainName, `${plainName} (${detail})`] };
  });
}

/** Returns the name of each student among `submissions`. */
export const listStudentNames = (submissions: readonly StudentIdentity[]): readonly string[] =>
  [...groupBy(submissions, ({ owner }) => owner).values()].map(([first]) => first!.name);

interface LoginReading {
  /** The uploader's possible logins that are known IDs. */
  readonly known: readonly string[];
  /** The uploader's login, or '' if choosing one would be a guess. */
  readonly login: string;
}

/** Tries every split of each Blackboard file name against the known IDs. Returns one result for each uploader, in order. */
export function findBlackboardLogins(uploaders: readonly Uploader[], isKnown: (id: string) => boolean): readonly LoginReading[] {
  const readings = uploaders.map(({ studentKey, studentId, possibleLogins = [] }) => {
    const known = possibleLogins.filter((login) => (studentId === '' || login === studentId) && isKnown(login));
    const title = known.length === 1 ? studentKey.slice(0, -known[0]!.length) : '';
    return { studentKey, known, title, isWhole: known[0] === (studentId || possibleLogins[0]) };
  });
  const byTitle = indexBy(readings, ({ title }) => [title]);
  return readings.map(({ studentKey, known, title, isWhole }) => {
    // `smith` may be the end of an unknown login such as `jane_smith`, unless another student's file confirms the title before it.
    const isCertain = known.length === 1 && (isWhole || byTitle.get(title)!.some((other) => other.studentKey !== studentKey));
    return { known, login: isCertain ? known[0]! : '' };
  });
}
