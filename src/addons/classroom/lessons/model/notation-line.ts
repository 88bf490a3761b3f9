// Declares a notation in a lesson's scenarios, so that they accept its names and look the same on every computer.
import { DEFAULT_NOTATION, isDefaultNotation, printNotation, type Notation } from '../../../../base/index.ts';
import { DiagnosticCollector } from './diagnostics.ts';
import { readLessonBlocks, splitLessonLines } from './lesson-blocks.ts';
import { declaredNotation } from './lesson-scenarios.ts';
import { parseLesson } from './parse-lesson.ts';
import { lastLessonStopPerRun } from './stop-scenario.ts';

/** Starts each run with a `notation` line for the fields that the run does not declare. Never adds an error to the lesson. */
export function withNotationLines(text: string, notation: Notation, skipsRun: (scenario: string) => boolean = () => false): string {
  if (isDefaultNotation(notation)) return text;
  const { lesson, scenarios, stopLines, errors } = parseLesson(text);
  if (lesson === null) return text;
  const blocks = readLessonBlocks(text, new DiagnosticCollector()).filter(({ kind }) => kind === 'scenario');
  const lines = splitLessonLines(text);
  const lastStops = lastLessonStopPerRun(lesson);
  const added = new Map<number, string>();
  for (const [run, last] of lastStops.entries()) {
    const first = (lastStops[run - 1] ?? -1) + 1;
    const block = blocks.find(({ line }) => line > stopLines[first]! && line < (stopLines[first + 1] ?? Infinity));
    const missing = printMissingFields(notation, scenarios[last]!);
    if (block === undefined || missing === '' || skipsRun(scenarios[last]!)) continue;
    const indent = /^[\s>]*/.exec(lines[block.line - 1] ?? '')![0];
    added.set(block.line, `${indent}notation ${missing}`);
  }
  if (added.size === 0) return text;
  const declared = lines.flatMap((line, i) => [added.get(i + 1) ?? [], line].flat()).join(/\r\n?|\n/.exec(text)?.[0] ?? '\n');
  const parsed = parseLesson(declared);
  return parsed.lesson === null || parsed.errors.length > errors.length ? text : declared;
}

/** Declares the notation only if that corrects an error, which means that the author has used it. */
export function withNeededNotationLines(text: string, notation: Notation): string {
  const errorCount = isDefaultNotation(notation) ? 0 : parseLesson(text).errors.length;
  if (errorCount === 0) return text;
  // A run's own `notation` line may be incomplete only because the author is editing it.
  const declared = withNotationLines(text, notation, (scenario) => /^[ \t]*notation\b/m.test(scenario));
  return declared !== text && parseLesson(declared).errors.length < errorCount ? declared : text;
}

function printMissingFields(notation: Notation, scenario: string): string {
  const declared = declaredNotation(scenario.split('\n'));
  const isMissing = ([field, value]: [string, string]): boolean =>
    !(field in declared) && value !== DEFAULT_NOTATION[field as keyof typeof DEFAULT_NOTATION];
  return printNotation(Object.fromEntries(Object.entries(notation).filter(isMissing)));
}
