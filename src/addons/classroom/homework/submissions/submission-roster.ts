// Splits a class's files into the rows of the grade table and the other files, for the page and the CLI. Each file is in exactly one list.
import type { SubmissionFile } from './read-submissions.ts';

export interface RosterEntry extends SubmissionFile {
  /** The file's index among all uploaded files. */
  readonly id: number;
}

export interface SubmissionRoster {
  /** Runs to grade, and the files of students who submitted no run. */
  readonly submissions: readonly RosterEntry[];
  /** Files that do not affect a grade. `refusal` gives the reason. */
  readonly otherFiles: readonly RosterEntry[];
}

export const fileNameOf = (path: string): string => path.split(/[/\\]/).at(-1)!;

/** Rank of each file kind; lower is better. Only a student's best-ranked files get rows in the grade table. */
const RANK: Readonly<Record<SubmissionFile['kind'], number>> = {
  trace: 0,
  embedded: 1,
  scenario: 1,
  answers: 2,
  challenge: 3,
  unusable: 3,
  system: 4,
};

/** `assignmentIds` lists the uploaded files that define the assignment. */
export function buildRoster(files: readonly SubmissionFile[], assignmentIds: readonly number[] = []): SubmissionRoster {
  const bestRank = new Map<string, number>();
  for (const { studentKey, kind } of files) bestRank.set(studentKey, Math.min(RANK[kind], bestRank.get(studentKey) ?? Infinity));
  const hasRuns = files.some(({ refusal }) => refusal === '');
  const getsRow = ({ studentKey, kind }: SubmissionFile): boolean =>
    studentKey === ''
      ? kind !== 'system' && kind !== 'answers'
      : RANK[kind] === bestRank.get(studentKey) && (kind !== 'answers' || hasRuns);

  const submissions: RosterEntry[] = [];
  const otherFiles: RosterEntry[] = [];
  for (const [id, file] of withUniqueStudentNames(files).entries()) {
    const name = fileNameOf(file.path);
    if (assignmentIds.includes(id)) otherFiles.push({ ...file, id, refusal: `${name} is part of the assignment.` });
    else if (getsRow(file)) submissions.push({ ...file, id });
    else
      otherFiles.push({ ...file, id, refusal: file.refusal || `${name} is not graded, because the student also submitted a saved run.` });
  }
  return { submissions, otherFiles };
}

export function withUniqueStudentNames(files: readonly SubmissionFile[]): readonly SubmissionFile[] {
  const names = listUniqueNames(
    files.map(({ student, studentKey, studentId }) => ({ name: student, owner: studentKey, detail: studentId })),
  );
  return files.map((file, i) => (names[i] === file.student ? file : { ...file, student: names[i]! }));
}

interface NamedOwner {
  readonly name: string;
  readonly owner: string;
  /** An ID or a file name that may tell the owner from a namesake, or ''. */
  readonly detail: string;
}

/** Adds the detail to a name that several owners share, and a number if that is not enough. */
export function listUniqueNames(people: readonly NamedOwner[]): readonly string[] {
  const details = new Map(people.toReversed().map(({ owner, detail }) => [owner, detail]));
  const detailed = renameNamesakes(people, ({ name, owner }) => (details.get(owner) === '' ? name : `${name} (${details.get(owner)})`));
  return renameNamesakes(detailed, ({ name }, number) => `${name} #${number}`).map(({ name }) => name);
}

function renameNamesakes(people: readonly NamedOwner[], rename: (person: NamedOwner, number: number) => string): readonly NamedOwner[] {
  const numbersByName = new Map<string, Map<string, number>>();
  for (const { name, owner } of people) {
    const numbers = numbersByName.get(name) ?? new Map<string, number>();
    if (!numbers.has(owner)) numbers.set(owner, numbers.size + 1);
    numbersByName.set(name, numbers);
  }
  return people.map((person) => {
    const numbers = numbersByName.get(person.name)!;
    return numbers.size === 1 ? person : { ...person, name: rename(person, numbers.get(person.owner)!) };
  });
}

/** Merges new submission files into the list. An equal path alone does not replace a file: two students may use one file name. */
export function mergeSubmissions(existing: readonly SubmissionFile[], added: readonly SubmissionFile[]): readonly SubmissionFile[] {
  const addedByPath = new Map(added.map((file) => [file.path, file]));
  const isReplaced = (old: SubmissionFile): boolean => {
    const next = addedByPath.get(old.path);
    return next !== undefined && (old.studentId !== '' || (next.size === old.size && next.text === old.text));
  };
  return [...existing.filter((file) => !isReplaced(file)), ...added];
}
