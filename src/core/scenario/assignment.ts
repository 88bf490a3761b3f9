// An assignment is a question and goals attached to a point in a run. It is stored as bookmark text (the question, then `goal` lines and
// options), so it travels with the run in files, links and browser storage.
import { currentNotation, parseNodeName, spellNode, type Micros } from '../../base/index.ts';
import { printMicros, readMicros } from '../syntax/token-reader.ts';
import { ALLOW_WORDS } from './allowed-actions.ts';
import { parseCondition } from './condition.ts';
import { levelIdOf } from './level-goal.ts';
import { parsePoints } from './points.ts';

/** The tools that can find a solution for the student, with their names in a sentence. */
export const SOLVER_NAMES = {
  'model-checker': 'the model checker',
  'random-testing': 'random testing',
  'break-line': 'the search for a broken line',
  'table-solver': 'the table solver',
} as const;
export type SolverId = keyof typeof SOLVER_NAMES;

/** The IDs that an assignment can ask a student for. */
export const STUDENT_ID_NAMES = { email: 'email address', number: 'student number', login: 'login' } as const;
export type StudentIdKind = keyof typeof STUDENT_ID_NAMES;

export interface AssignmentOptions {
  /** Points by goal index. A goal without an entry is worth one point. */
  readonly points?: readonly number[];
  /** The maximum mark for the written answer. */
  readonly answerPoints?: number;
  readonly hints?: readonly string[];
  /** The actions and settings that a student may use, in the order of `ALLOW_WORDS`. `listAllowedWords` supplies the default. */
  readonly allowed?: readonly string[];
  readonly solversOff?: true;
  /** If absent, a student may enter any ID. */
  readonly studentIdKind?: StudentIdKind;
  /**
   * Set if each student gets a variant. `on` renames only values. `nodes:123,231` also selects one of the listed node orders, and
   * `built-in:ID` selects one of the orders of that built-in assignment.
   */
  readonly variants?: string;
  /** A warm-up may be solvable by a blind strategy. */
  readonly warmUp?: true;
}

export interface HomeworkAssignment extends AssignmentOptions {
  readonly question: string;
  /** Conditions that must each hold at some point after the assignment starts, or levels (`level-goal.ts`). */
  readonly goals: readonly string[];
  /** Deadline for the goals in virtual time, or null for none. */
  readonly by: Micros | null;
  /** The solvers that the student has started in this run. */
  readonly solversUsed?: readonly SolverId[];
}

export const pointsOfGoal = ({ points }: AssignmentOptions, index: number): number => points?.[index] ?? 1;

/**
 * Rewrites node names such as `S3` or `Alice` in a teacher's text as `n3`, which variants rename and every notation displays. A single
 * letter or a lowercase word stays, because it may be an ordinary word.
 */
export const withDefaultNodeNames = (text: string, notation = currentNotation()): string =>
  text.replace(/(?<![\p{L}\d_=])(?:\p{Lu}[\p{L}\d]+|\p{L}+\d+)(?![\p{L}\d_=])/gu, (word) => {
    const node = parseNodeName(word, notation);
    return node === null ? word : spellNode(node);
  });

/** Returns `options` with the option line `word rest` applied, or null if the line is invalid. `points` refers to the last goal so far. */
export function applyAssignmentOption(options: AssignmentOptions, goalCount: number, word: string, rest: string): AssignmentOptions | null {
  const value = parsePoints(rest);
  if (word === 'points' && value !== null && goalCount > 0)
    return { ...options, points: Array.from({ length: goalCount }, (_, i) => (i === goalCount - 1 ? value : pointsOfGoal(options, i))) };
  if (word === 'answer-points' && value !== null) return { ...options, answerPoints: value };
  if (word === 'hint' && rest !== '') return { ...options, hints: [...(options.hints ?? []), rest] };
  if (word === 'allow') return withAllowedWords(options, rest === 'nothing' ? [] : rest.split(/\s+/));
  if (word === 'student-id' && Object.hasOwn(STUDENT_ID_NAMES, rest)) return { ...options, studentIdKind: rest as StudentIdKind };
  if (word === 'solvers' && rest === 'off') return { ...options, solversOff: true };
  if (word === 'variants' && /^(on|built-in:[a-z-]+|nodes:[1-9]+(,[1-9]+)*)$/.test(rest)) return { ...options, variants: rest };
  if (word === 'warm-up' && rest === '') return { ...options, warmUp: true };
  return (word === 'solvers' && rest === 'on') || (word === 'variants' && rest === 'off') ? options : null;
}

function withAllowedWords(options: AssignmentOptions, words: readonly string[]): AssignmentOptions | null {
  if (!words.every((word) => ALLOW_WORDS.includes(word))) return null;
  return { ...options, allowed: ALLOW_WORDS.filter((word) => words.includes(word) || options.allowed?.includes(word)) };
}

/** Parses a homework assignment that is stored as a bookmark's text. Returns null if the text has no goals. */
export function parseAssignment(text: string): HomeworkAssignment | null {
  const question: string[] = [];
  const goals: string[] = [];
  const solversUsed = new Set<SolverId>();
  let options: AssignmentOptions = {};
  let by: Micros | null = null;
  for (const line of text.split('\n')) {
    const [, word = '', rest = ''] = /^([a-z-]+)(?: +(.*))?$/s.exec(line.trimEnd()) ?? [];
    // Options count only after the first goal, so that a line of the question may start with any word.
    const hasGoal = goals.length > 0;
    const time = hasGoal && word === 'by' ? readMicros(rest) : null;
    const withOption = hasGoal ? applyAssignmentOption(options, goals.length, word, rest) : null;
    if (word === 'goal' && (levelIdOf(rest) !== null || parseCondition(rest).ok)) goals.push(rest);
    else if (time !== null) by = time;
    else if (withOption !== null) options = withOption;
    else if (hasGoal && word === 'used' && Object.hasOwn(SOLVER_NAMES, rest)) solversUsed.add(rest as SolverId);
    else question.push(line);
  }
  if (goals.length === 0) return null;
  return { question: question.join('\n').trim(), goals, by, ...options, ...(solversUsed.size > 0 && { solversUsed: [...solversUsed] }) };
}

export function printAssignment(assignment: HomeworkAssignment): string {
  const { question, goals, by, answerPoints = 0, hints = [], allowed, variants, studentIdKind, solversUsed = [] } = assignment;
  const lines = [
    ...goals.flatMap((goal, i) => [`goal ${goal}`, pointsOfGoal(assignment, i) !== 1 && `points ${pointsOfGoal(assignment, i)}`]),
    by !== null && `by ${printMicros(by)}`,
    answerPoints > 0 && `answer-points ${answerPoints}`,
    ...hints.map((hint) => `hint ${hint}`),
    allowed !== undefined && `allow ${allowed.join(' ') || 'nothing'}`,
    assignment.solversOff === true && 'solvers off',
    variants !== undefined && `variants ${variants}`,
    studentIdKind !== undefined && `student-id ${studentIdKind}`,
    assignment.warmUp === true && 'warm-up',
    ...solversUsed.map((solver) => `used ${solver}`),
  ];
  return `${question.trim()}\n\n${lines.filter((line) => line !== false).join('\n')}`.trim();
}
