// Splits a class's files into the rows of the grade table and the other files, for the page and the CLI. Each file is in exactly one list.
import type { HandIn } from './hand-ins.ts';

export interface RosterEntry extends HandIn {
  /** The file's index in the class. */
  readonly id: number;
}

export interface Roster {
  /** Runs to grade, and the files of students who submitted no run. */
  readonly submissions: readonly RosterEntry[];
  /** Files that do not affect a grade. `refusal` gives the reason. */
  readonly otherFiles: readonly RosterEntry[];
}

export const fileNameOf = (path: string): string => path.split(/[/\\]/).at(-1)!;

/** Only a student's files of the best (lowest) rank get rows. */
const RANK: Readonly<Record<HandIn['kind'], number>> = {
  trace: 0,
  embedded: 1,
  scenario: 1,
  answers: 2,
  challenge: 3,
  unusable: 3,
  system: 4,
};

/** `assignmentIds` are the files that define the assignment. */
export function buildRoster(handIns: readonly HandIn[], assignmentIds: readonly number[] = []): Roster {
  const bestRank = new Map<string, number>();
  for (const { studentKey, kind } of handIns) bestRank.set(studentKey, Math.min(RANK[kind], bestRank.get(studentKey) ?? Infinity));
  const hasRuns = handIns.some(({ refusal }) => refusal === '');
  const getsRow = ({ studentKey, kind }: HandIn): boolean =>
    studentKey === ''
      ? kind !== 'system' && kind !== 'answers'
      : RANK[kind] === bestRank.get(studentKey) && (kind !== 'answers' || hasRuns);

  const submissions: RosterEntry[] = [];
  const otherFiles: RosterEntry[] = [];
  for (const [id, file] of withDistinctNames(handIns).entries()) {
    const name = fileNameOf(file.path);
    if (assignmentIds.includes(id)) otherFiles.push({ ...file, id, refusal: `${name} is part of the assignment.` });
    else if (getsRow(file)) submissions.push({ ...file, id });
    else
      otherFiles.push({ ...file, id, refusal: file.refusal || `${name} is not graded, because the student also submitted a saved run.` });
  }
  return { submissions, otherFiles };
}

/** Adds the platform's ID to a name that several students share, and a number if that is not enough. */
export function withDistinctNames(handIns: readonly HandIn[]): readonly HandIn[] {
  const withIds = renameNamesakes(handIns, ({ student, studentId }) => (studentId === '' ? student : `${student} (${studentId})`));
  return renameNamesakes(withIds, ({ student }, number) => `${student} #${number}`);
}

function renameNamesakes(handIns: readonly HandIn[], rename: (file: HandIn, number: number) => string): readonly HandIn[] {
  const namesakes = new Map<string, Map<string, number>>();
  for (const { student, studentKey } of handIns) {
    const numbers = namesakes.get(student) ?? new Map<string, number>();
    if (!numbers.has(studentKey)) numbers.set(studentKey, numbers.size + 1);
    namesakes.set(student, numbers);
  }
  return handIns.map((file) => {
    const numbers = namesakes.get(file.student)!;
    return numbers.size === 1 ? file : { ...file, student: rename(file, numbers.get(file.studentKey)!) };
  });
}

/** Adds files to a class. The same path alone does not replace a file, because two students may choose the same file name. */
export function mergeHandIns(existing: readonly HandIn[], added: readonly HandIn[]): readonly HandIn[] {
  const addedByPath = new Map(added.map((file) => [file.path, file]));
  const isReplaced = (old: HandIn): boolean => {
    const next = addedByPath.get(old.path);
    return next !== undefined && (old.studentId !== '' || (next.size === old.size && next.text === old.text));
  };
  return [...existing.filter((file) => !isReplaced(file)), ...added];
}
