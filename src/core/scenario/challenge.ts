// Parses a challenge file: a starting point, a question and goals. Built-in assignments and teachers' files share this format. If the
// starting point is another file, the caller loads it.
import {
  MAX_SCENARIO_CHARACTERS,
  ok,
  errorResult,
  formatInteger,
  notationOf,
  parseNotation,
  printNotation,
  type Result,
} from '../../base/index.ts';
import { ACTION_GROUPS, ALLOW_WORDS, DEFAULT_ALLOWED, DEFAULT_ALLOWS_SOLVERS } from './allowed-actions.ts';
import { applyAssignmentOption, withDefaultNodeNames, type AssignmentOptions, type HomeworkAssignment } from './assignment.ts';
import { toDefaultCondition } from './condition.ts';
import { parseEngineVersion } from './engine-line.ts';
import { readMicros } from '../syntax/token-reader.ts';
import { hasLevelGoals, LEVEL_ASSIGNMENT_SCENARIO, levelIdOf, levelIdsOf, toLevelGoal } from './level-goal.ts';

export interface ParsedChallenge extends HomeworkAssignment {
  readonly title: string;
  /** The simulation engine version in the file's `engine` directive, or null if absent. */
  readonly engine: number | null;
  /** In the syntax of `parseNotation`. The lines below the `notation` line may use it. */
  readonly notation?: string;
  readonly from: ChallengeStartingPoint;
  readonly fromLine: number;
}

export type ChallengeStartingPoint =
  | { readonly kind: 'world'; readonly id: string }
  | { readonly kind: 'file'; readonly name: string }
  /** The assignment's starting state is embedded in the rest of the challenge file, as a scenario or a saved run. */
  | { readonly kind: 'below'; readonly text: string; readonly firstLine: number };

/** Rewrites a message about the text after `from below`, so that its line numbers are those of the challenge file. */
export const withChallengeLineNumbers = (message: string, from: ChallengeStartingPoint): string =>
  from.kind === 'below' ? message.replaceAll(/(?<=\b[Ll]ine )\d+/g, (line) => String(Number(line) + from.firstLine - 1)) : message;

/** Distinguishes a challenge (homework) file from a scenario, since both may start with a `title` line. */
export const isChallengeFileText = (text: string): boolean =>
  /^[^\S\r\n]*(from|goal +level) +\S/m.test(text) && /^[^\S\r\n]*goal +\S/m.test(text) && !/^\s*\{/.test(text);

const EXPECTED_LINES =
  'title, about, engine, notation, question, from, goal, by with a time, points with a number after a goal, answer-points with a number, hint, allow with actions and settings, solvers on or off, variants on or off, student-id with email, number or login, or warm-up';
const EXPECTED_ALLOW_WORDS = `nothing, most, everything, or any of ${Object.keys(ACTION_GROUPS).join(', ')} and the settings that can change during a run, such as loss`;

/** Parses a challenge (homework) file. `name` identifies the file in error messages. */
export function parseChallenge(text: string, name: string): Result<ParsedChallenge> {
  if (text.length > MAX_SCENARIO_CHARACTERS && !/^[^\S\n]*from\s+below\s*$/m.test(text.slice(0, MAX_SCENARIO_CHARACTERS)))
    return errorResult(`${name} is too long; expected at most ${formatInteger(MAX_SCENARIO_CHARACTERS)} characters before “from below”.`);
  const lines = text.split('\n');
  const question: string[] = [];
  const goals: string[] = [];
  let options: AssignmentOptions = {};
  let title = '';
  let by: number | null = null;
  let from: ChallengeStartingPoint | null = null;
  let fromLine = 0;
  let notation: string | undefined;
  let engine: number | null = null;
  const given: { from?: string; by?: string } = {};
  const unlocked = { allowsMost: false, allowsSolvers: DEFAULT_ALLOWS_SOLVERS };
  for (const [i, line] of lines.entries()) {
    const [, word = '', rest = ''] = /^\s*(\S+)\s*(.*?)\s*$/s.exec(line) ?? [];
    const location = `${name}, line ${i + 1}`;
    if (word === '' || word.startsWith('#')) continue;
    if (word === 'from' || word === 'by') {
      if ((given[word] ?? rest) !== rest) return errorResult(`${location}: found a second ${word} line; expected only one.`);
      given[word] = rest;
    }
    if (word === 'title') title = `${title} ${rest}`.trim();
    else if (word === 'about') continue;
    else if (word === 'question') question.push(withDefaultNodeNames(rest, notationOf(notation)));
    else if (word === 'engine') {
      if (engine !== null) return errorResult(`${location}: found a second engine line; expected only one.`);
      engine = parseEngineVersion(rest);
      if (engine === null) return errorResult(`${location}: found engine ${rest}; expected a version number, such as engine 4.`);
    } else if (word === 'notation') {
      const parsed = parseNotation(rest);
      if (!parsed.ok) return errorResult(`${location}: ${parsed.error}`);
      notation = printNotation({ ...notationOf(notation), ...parsed.value });
    } else if (word === 'from' && rest !== '') {
      fromLine = i + 1;
      from = parseStart(rest, lines, fromLine);
      if (from.kind === 'below') break;
    } else if (word === 'goal' && /^level\b/.test(rest)) {
      const id = levelIdOf(rest);
      if (id === null) return errorResult(`${location}: found goal ${rest}; expected goal level and the ID of one level.`);
      goals.push(toLevelGoal(id));
    } else if (word === 'goal') {
      const goal = toDefaultCondition(rest, notationOf(notation));
      if (!goal.ok) return errorResult(`${location}: ${goal.error}`);
      goals.push(goal.value);
    } else if (word === 'by' && readMicros(rest) !== null) by = readMicros(rest);
    else if (word === 'allow' && rest === 'most') unlocked.allowsMost = true;
    else if (word === 'allow' && rest === 'everything') options = { ...options, allowed: ALLOW_WORDS };
    else if (word === 'solvers' && rest === 'on') unlocked.allowsSolvers = true;
    else {
      const value = word === 'hint' ? withDefaultNodeNames(rest, notationOf(notation)) : rest;
      const withOption = applyAssignmentOption(options, goals.length, word, value);
      if (withOption === null)
        return errorResult(`${location}: found ${word} ${rest}; expected ${word === 'allow' ? EXPECTED_ALLOW_WORDS : EXPECTED_LINES}.`);
      options = withOption;
    }
  }
  if (hasLevelGoals({ goals })) from ??= { kind: 'below', text: LEVEL_ASSIGNMENT_SCENARIO, firstLine: 1 };
  if (from === null || goals.length === 0) return errorResult(`${name} has no ${from === null ? 'from' : 'goal'} line; expected one.`);
  if (unlocked.allowsMost && options.allowed !== undefined)
    return errorResult(`${name} has “allow most” and another allow line; expected only one of them.`);
  // The run of an assignment of levels is not graded, so it needs no locks.
  const defaults = hasLevelGoals({ goals }) ? {} : defaultLocksOf(unlocked);
  const assignment: HomeworkAssignment = { question: question.join('\n'), goals, by, ...defaults, ...options };
  const conflict = findLevelConflict(assignment, fromLine > 0 || engine !== null);
  if (conflict !== null) return errorResult(`${name} has level goals, so it cannot have ${conflict}.`);
  return ok({ ...assignment, title, engine, from, fromLine, ...(notation !== undefined && { notation }) });
}

/** `allow most` and `solvers on` each stand for a line that is absent from the stored assignment. */
const defaultLocksOf = ({ allowsMost, allowsSolvers }: Readonly<Record<'allowsMost' | 'allowsSolvers', boolean>>): AssignmentOptions => ({
  ...(!allowsMost && { allowed: DEFAULT_ALLOWED }),
  ...(!allowsSolvers && { solversOff: true }),
});

function findLevelConflict({ goals, by, variants }: HomeworkAssignment, namesStart: boolean): string | null {
  const ids = levelIdsOf(goals);
  if (ids.length === 0) return null;
  if (ids.length < goals.length) return 'a goal with a condition';
  if (new Set(ids).size < ids.length) return 'two goals for the same level';
  return namesStart || by !== null || variants !== undefined ? 'a from, engine, by or variants line' : null;
}

function parseStart(reference: string, lines: readonly string[], fromLine: number): ChallengeStartingPoint {
  if (reference.startsWith('world:')) return { kind: 'world', id: reference.slice('world:'.length) };
  if (reference !== 'below') return { kind: 'file', name: reference };
  const after = lines.slice(fromLine);
  return { kind: 'below', text: after.join('\n').trim(), firstLine: fromLine + 1 + after.findIndex((line) => line.trim() !== '') };
}
