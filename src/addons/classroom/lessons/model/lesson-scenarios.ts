// Parses a lesson's scenario blocks. A block with a `cluster` line starts a new run; any other block continues from the previous lesson
// step. Inputs with at most one final `run until` line become `actions` and `until`; other blocks are kept verbatim in `script`.
import { toDefaultCondition } from '../../../../core/scenario/condition.ts';
import { capitalize, type Notation } from '../../../../base/index.ts';
import { normalizeImportedText } from '../../../../core/scenario/clean-text.ts';
import { parseDirective, type ScenarioDirective } from '../../../../core/scenario/directive.ts';
import { declaredEngineVersion } from '../../../../core/scenario/engine-line.ts';
import {
  listDirectiveLines,
  parseScenario,
  isPlainCommandLine,
  parseScenarioWithoutDisks,
} from '../../../../core/scenario/parse-scenario.ts';
import { tryParse, TokenReader, MAX_NODE_ID } from '../../../../core/syntax/token-reader.ts';
import type { LessonDiagnostic } from './diagnostics.ts';
import type { Lesson, LessonAction, LessonStop } from './lesson.ts';
import { findGoalWarnings, findScenarioWarnings } from '../../../../core/scenario/warnings.ts';
import type { SourceLine } from './lesson-lines.ts';

export type LessonStopTransition = Pick<LessonStop, 'actions' | 'until' | 'scenario' | 'script'>;

const beginsRun = (lines: readonly SourceLine[]): boolean => lines.some((l) => /^\s*cluster\b/.test(l.text));

export function parseLessonStopTransition(lines: readonly SourceLine[], first: boolean, notation: Notation): LessonStopTransition {
  const text = lines
    .map((l) => l.text.trimEnd())
    .join('\n')
    .trim();
  if (first || beginsRun(lines)) return { actions: [], until: null, scenario: text };
  const directiveLines = listDirectiveLines(text).flat();
  const directives = directiveLines.flatMap((line) => directiveOf(line, notation));
  const last = directives.at(-1);
  const endsWithWait = last?.kind === 'run-until' && last.within === null;
  const before = endsWithWait ? directives.slice(0, -1) : directives;
  if (before.some((d) => d.kind !== 'input')) return { actions: [], until: null, script: text };
  const wait = endsWithWait ? toDefaultCondition(directiveLines.at(-1)!.replace(/^\s*run\s+until\s+/, ''), notation) : null;
  return { actions: before.flatMap(toLessonActions), until: wait?.ok === true ? wait.value : null };
}

/** Returns the notation that the scenario lines of a run declare. */
export function declaredNotation(lines: readonly string[]): Notation {
  const declaring = lines.filter((text) => /^\s*(notation|cluster)\s/.test(text) || isPlainCommandLine(text));
  const read = parseScenarioWithoutDisks(declaring.map((text) => text.replace(/\s+to\s.*/, '')).join('\n'));
  if (read.ok) return read.value.notation;
  // An error in another line does not undo a `notation` line.
  const explicit = declaring.filter((text) => /^\s*notation\s/.test(text));
  return explicit.length < declaring.length ? declaredNotation(explicit) : {};
}

// Parse errors are reported later, when the complete scenario is parsed.
function directiveOf(line: string, notation?: Notation): ScenarioDirective[] {
  const read = tryParse('', () => parseDirective(new TokenReader(line, undefined, notation), MAX_NODE_ID));
  return read.ok ? [read.value] : [];
}

const SAMPLE_LINES = 20;

/**
 * Whether a code block looks like a scenario: one of its first lines is a directive, or it has only comments. Lines that take free
 * text count only if the block has nothing else, because `try {` and `title Paxos` also occur in program code and diagrams.
 */
export function isScenarioCode(lines: readonly string[]): boolean {
  const sample = lines.filter((line) => /^\s*[^\s#]/.test(line)).slice(0, SAMPLE_LINES);
  const directives = sample.flatMap((line) => directiveOf(normalizeImportedText(line)));
  return directives.length === sample.length || directives.some(({ kind }) => kind !== 'head');
}

const toLessonActions = (d: ScenarioDirective): LessonAction[] =>
  d.kind === 'input' && !('flight' in d.input) ? Array.from({ length: d.times ?? 1 }, () => d.input as LessonAction) : [];

/** For each lesson stop, returns all scenario lines from the start of its simulation run up to that step. */
export const scenarioLinesByLessonStop = (stops: readonly (readonly SourceLine[])[]): readonly (readonly SourceLine[])[] =>
  stops.map((_, stop) => {
    const first = stops.findLastIndex((s, i) => i <= stop && beginsRun(s));
    return stops.slice(Math.max(0, first), stop + 1).flat();
  });

/** Builds a scenario whose lines have the same numbers as in the lesson's file, so that its errors name the right line. */
export function buildLineAlignedScenario(
  lines: readonly SourceLine[],
  { title, about, engine }: Lesson,
  titleLine: number,
  engineLine: number,
): string {
  const text = new Array<string>(lines.at(-1)?.line ?? 0).fill('');
  for (const { line, text: content } of lines) text[line - 1] = content;
  const putAtOrAfter = (line: number, content: string): void => {
    let index = line - 1;
    while (text[index]) index++;
    text[index] = content;
  };
  if (engine !== undefined && declaredEngineVersion(lines.map((l) => l.text).join('\n')) === null)
    putAtOrAfter(engineLine, `engine ${engine}`);
  putAtOrAfter(titleLine, `title ${title}`);
  putAtOrAfter(titleLine, `about ${about}`);
  return text.join('\n');
}

/** Collects a scenario's parse errors: at most one per line and `maxCount` in total. */
export function findScenarioErrors(text: string, maxCount: number): LessonDiagnostic[] {
  const lines = text.split('\n');
  const found: LessonDiagnostic[] = [];
  while (found.length < maxCount) {
    const read = parseScenario(lines.join('\n'));
    if (read.ok) break;
    const error = errorToDiagnostic(read.error);
    found.push(error);
    // Stop collecting at an error that applies to the whole scenario or was already reported.
    if (error.line === 1 || lines[error.line - 1] === '') break;
    lines[error.line - 1] = '';
  }
  return found;
}

/** Returns a diagnostic for each line of a valid scenario that has no effect. */
export function findLinesWithoutEffect(text: string): readonly LessonDiagnostic[] {
  const read = parseScenario(text);
  return read.ok ? findScenarioWarnings(read.value).map(errorToDiagnostic) : [];
}

/** Returns the warnings about a task's goal. `scenario` leads to the task's stop. */
export function findLessonGoalWarnings(goal: string, scenario: string): readonly string[] {
  const read = parseScenario(scenario);
  return read.ok ? findGoalWarnings([goal], read.value.config) : [];
}

/** Converts an error such as `Line 12: found …` to a diagnostic. An error without a line number is assigned to line 1. */
export function errorToDiagnostic(error: string): LessonDiagnostic {
  const [, line, reason] = /^Line (\d+): (.*)$/s.exec(error) ?? [];
  return { line: Number(line ?? 1), message: capitalize(reason ?? error) };
}
