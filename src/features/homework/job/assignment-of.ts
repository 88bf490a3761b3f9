// Loads the assignment that submissions are graded against, from a challenge file or from a run that contains it (the handout or a
// submission).
import { chooseEngine, unknownEngineError } from '../../../runtime/engines/choose-engine.ts';
import { isTrace } from '../../../runtime/engines/engine-of.ts';
import type { Challenge } from '../../../runtime/engines/engine.ts';
import { assignmentIn, type Assignment } from '../../../core/scenario/assignment.ts';
import { readChallenge, type Origin } from '../../../core/scenario/challenge.ts';
import { appendEngine, namedEngine } from '../../../core/scenario/engine-line.ts';
import { worldText } from '../../../core/scenario/worlds.ts';
import { cutRun } from '../../../core/trace/cut.ts';
import { FILE_VERSION, readTrace, writeTrace, type TraceFile } from '../../../core/trace/trace-file.ts';
import { Refused } from '../../../runtime/host/refused.ts';

export interface Judged extends Challenge, Assignment {
  readonly title: string;
  /** The engine that a challenge or its scenario names, or null. */
  readonly engine: number | null;
  /** A message for the user if the scenario only finishes on a legacy engine. */
  readonly notice?: string | null;
}

/** Like `readGradingAssignment`, but also checks that an engine can run the challenge's scenario. */
export async function loadAssignment(name: string, text: string, other: (file: string) => string): Promise<Judged> {
  const assignment = assignmentOf(name, text, other);
  const { scenario, world, engine } = assignment;
  if (isTrace(scenario) || world !== null) return assignment;
  const { fromLine } = must(readChallenge(text, name));
  const { notice } = must(await chooseEngine([engine === null ? scenario : appendEngine(scenario, engine)]), `${name}, line ${fromLine}: `);
  return { ...assignment, notice };
}

/**
 * Reads an assignment from a trace or challenge. `readOtherFile` returns a file that the challenge refers to. Throws an error naming the
 * invalid line.
 */
export function assignmentOf(name: string, text: string, other: (file: string) => string): Judged {
  if (!isTrace(text)) return challengeOf(name, text, other);
  const found = assignmentInFile(must(readTrace(text), `${name}: `));
  if (found === null) throw new Refused(`${name} is a run without an assignment; expected one with a question and goals, or a challenge.`);
  return found;
}

/** Returns the assignment stored in a trace, or null if no bookmark has goals. */
export function assignmentInFile({ run, engine }: TraceFile): Judged | null {
  for (const { branch, event, title, text } of run.bookmarks) {
    const found = assignmentIn(text);
    if (found === null) continue;
    // Reading upgraded the run to the current file version, whichever engine made it.
    return {
      title,
      ...found,
      scenario: writeTrace(cutRun(run, branch, event), new Map(), engine, FILE_VERSION),
      world: null,
      engine: null,
    };
  }
  return null;
}

function challengeOf(name: string, text: string, other: (file: string) => string): Judged {
  const { title, question, goals, by, from, fromLine, engine: named } = must(readChallenge(text, name));
  const scenario = startOf(from, other);
  const inScenario = isTrace(scenario) || from.kind === 'world' ? null : namedEngine(scenario);
  const engine = named ?? inScenario;
  if (inScenario !== null && inScenario !== engine)
    throw new Refused(`${name}, line ${fromLine}: the scenario names engine ${inScenario}; expected the challenge’s engine ${engine}.`);
  const unknown = engine === null ? null : unknownEngineError(engine);
  if (unknown !== null) throw new Refused(`${name}: ${unknown}`);
  return { title: title === '' ? name : title, question, goals, by, engine, scenario, world: from.kind === 'world' ? from.id : null };
}

function startOf(from: Origin, other: (file: string) => string): string {
  if (from.kind === 'below') return from.text;
  if (from.kind === 'file') return other(from.name);
  return must(worldText(from.id));
}

function must<T>(read: { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: string }, where = ''): T {
  if (!read.ok) throw new Refused(`${where}${read.error}`);
  return read.value;
}
