// The scenario blocks of a lesson: what leads to each stop. A block with a `cluster` line begins a run of its own; every other one goes on from the stop
// before. Acts and one condition are played as the lesson’s own; a block with more in it is kept as it stands.
import { cleanText } from '../../../core/scenario/clean-text.ts';
import { takeDirective, type Directive } from '../../../core/scenario/directive.ts';
import { namedEngine } from '../../../core/scenario/engine-line.ts';
import { parseScenario } from '../../../core/scenario/parse-scenario.ts';
import { attempt, Words } from '../../../core/scenario/words.ts';
import type { SourceLine } from './lesson-lines.ts';
import type { Lesson, LessonAct, LessonStop } from './lesson.ts';

export type Way = Pick<LessonStop, 'acts' | 'until' | 'scenario' | 'script'>;

const beginsRun = (lines: readonly SourceLine[]): boolean => lines.some((l) => /^\s*cluster\b/.test(l.text));

/** What leads to a stop. */
export function readWay(lines: readonly SourceLine[], first: boolean): Way {
  const text = lines
    .map((l) => l.text.trimEnd())
    .join('\n')
    .trim();
  if (first || beginsRun(lines)) return { acts: [], until: null, scenario: text };
  const told = text.split('\n').filter((l) => l.trim() !== '' && !l.trim().startsWith('#'));
  const directives = told.flatMap(directiveOf);
  const last = directives.at(-1);
  const waits = last?.kind === 'run-until' && last.within === null;
  const before = waits ? directives.slice(0, -1) : directives;
  if (before.some((d) => d.kind !== 'input')) return { acts: [], until: null, script: text };
  return {
    acts: before.flatMap(actsOf),
    until: waits
      ? told
          .at(-1)!
          .trim()
          .replace(/^run\s+until\s+/, '')
      : null,
  };
}

// What does not fit is told by the scenario as a whole.
function directiveOf(line: string): Directive[] {
  const read = attempt('', () => takeDirective(new Words(line), ANY_NODES));
  return read.ok ? [read.value] : [];
}

const ANY_NODES = 99;
const SAMPLE_LINES = 20;

/**
 * Whether a code block looks like a scenario: one of its first lines is a directive, or it has only comments. Lines that take free
 * text count only if the block has nothing else, because `try {` and `title Paxos` also occur in program code and diagrams.
 */
export function isScenarioCode(lines: readonly string[]): boolean {
  const sample = lines.filter((line) => /^\s*[^\s#]/.test(line)).slice(0, SAMPLE_LINES);
  const directives = sample.flatMap((line) => directiveOf(cleanText(line)));
  return directives.length === sample.length || directives.some(({ kind }) => kind !== 'head');
}

const actsOf = (d: Directive): LessonAct[] =>
  d.kind === 'input' && !('flight' in d.input) ? Array.from({ length: d.times ?? 1 }, () => d.input as LessonAct) : [];

/** For each stop, the lines that lead to it from where its run begins. */
export const runLines = (stops: readonly (readonly SourceLine[])[]): readonly (readonly SourceLine[])[] =>
  stops.map((_, stop) => {
    const first = Math.max(
      0,
      stops.findLastIndex((s, i) => i <= stop && beginsRun(s)),
    );
    return stops.slice(first, stop + 1).flat();
  });

/** Builds a scenario whose lines have the same numbers as in the lesson's file, so that its errors name the right line. */
export function inPlace(lines: readonly SourceLine[], { title, about, engine }: Lesson, titleLine: number, engineLine: number): string {
  const text = new Array<string>(lines.at(-1)?.line ?? 0).fill('');
  for (const { line, text: words } of lines) text[line - 1] = words;
  const putAtOrAfter = (line: number, words: string): void => {
    let index = line - 1;
    while (text[index]) index++;
    text[index] = words;
  };
  if (engine !== undefined && namedEngine(lines.map((l) => l.text).join('\n')) === null) putAtOrAfter(engineLine, `engine ${engine}`);
  putAtOrAfter(titleLine, `title ${title}`);
  putAtOrAfter(titleLine, `about ${about}`);
  return text.join('\n');
}

/** What does not fit in a scenario: one mistake a line, at most `most`. */
export function scenarioMistakes(text: string, most: number): { readonly line: number; readonly says: string }[] {
  const lines = text.split('\n');
  const found: { readonly line: number; readonly says: string }[] = [];
  while (found.length < most) {
    const read = parseScenario(lines.join('\n'));
    if (read.ok) break;
    const mistake = mistakeOf(read.error);
    found.push(mistake);
    // Of the whole, or told before: the rest cannot be judged.
    if (mistake.line === 1 || lines[mistake.line - 1] === '') break;
    lines[mistake.line - 1] = '';
  }
  return found;
}

/** `Line 12: found “x”; expected …` as a mistake in that line; without a line, in the first. */
export function mistakeOf(error: string): { readonly line: number; readonly says: string } {
  const [, line, says] = /^Line (\d+): (.*)$/s.exec(error) ?? [];
  const sentence = says ?? error;
  return { line: Number(line ?? 1), says: sentence.charAt(0).toUpperCase() + sentence.slice(1) };
}
