// Opens trace or scenario text as a run, and executes one of its branches.
import type { Source } from '../engines/engine.ts';
import { isTrace } from '../engines/engine-of.ts';
import { openScenario, type Print } from '../../core/scenario/open-scenario.ts';
import type { AnyWorld } from '../../core/sim/world.ts';
import { courseOf, execute, type Course, type Executed } from '../../core/trace/exports/executed.ts';
import { legible } from '../../core/trace/legible.ts';
import { readTrace, type TraceFile } from '../../core/trace/trace-file.ts';
import { looksLikeOtherLog } from '../../core/trace/other-log.ts';
import { Refused } from '../host/refused.ts';

export interface Opened {
  readonly title: string;
  readonly course: Course;
  /** Null if the source is a scenario. */
  readonly file: TraceFile | null;
  /** The file's digests for this branch, by event number. */
  readonly digests: ReadonlyMap<number, number>;
}

/** Opens a trace or scenario. `print` receives a scenario's output. Throws if the text is invalid. */
export function openSource({ name, text, branch = null }: Source, print?: Print): Opened {
  if (isTrace(text)) return openedBranch(name, openTrace({ name, text }), branch);
  if (looksLikeOtherLog(text))
    throw new Refused(`${name} is the log of another program; expected a run. "export ${name} --format svg" draws it.`);
  if (branch !== null) throw new Refused(`${name} is a scenario and has no branches; expected a trace for --branch.`);
  const opened = openScenario(text, undefined, print);
  if (!opened.ok) throw new Refused(`${name}: ${opened.error}`);
  const { title, header, journal, startEvent } = opened.value;
  return { title, course: { header, journal, events: startEvent }, file: null, digests: new Map() };
}

/** Parses a trace, throwing an error that names the file. */
export function openTrace({ name, text }: Source): TraceFile {
  const read = readTrace(text);
  if (!read.ok) throw new Refused(`${name}: ${read.error}`);
  return read.value;
}

function openedBranch(name: string, file: TraceFile, branch: string | number | null): Opened {
  const { run } = file;
  const found =
    branch === null ? run.current : run.branches.find((b) => b.id === branch || b.name === branch || String(b.id) === branch)?.id;
  if (found === undefined) {
    const names = run.branches.map((b) => `${b.id} “${b.name}”`).join(', ');
    throw new Refused(`${name} has no branch ${branch}; expected one of ${legible(names)}.`);
  }
  return { title: run.title, course: courseOf(run, found), file, digests: digestsOf(file, found) };
}

/** Returns the digests of a branch, including its ancestors' digests up to each fork. */
function digestsOf({ run, digests }: TraceFile, branch: number): ReadonlyMap<number, number> {
  const all = new Map<number, number>();
  let below = Infinity;
  for (let b = run.branches.find((x) => x.id === branch); b !== undefined; b = run.branches.find((x) => x.id === b!.parent)) {
    for (const { event, digest } of digests.get(b.id) ?? []) if (event <= below) all.set(event, digest);
    below = Math.min(below, b.forkEvent);
  }
  return all;
}

/** Returns whether the file has a digest for this event that differs from the world's. */
export function differs(digests: ReadonlyMap<number, number>, world: AnyWorld): boolean {
  const digest = digests.get(world.events);
  return digest !== undefined && digest !== world.digest();
}

/** Executes a branch event by event. Throws if its journal is impossible. */
export const executing = (course: Course): Generator<Executed> => possible(execute(course));

/** Yields `items`, converting an engine assertion failure, as caused by an impossible journal, to a user-facing error. */
export function* possible<T>(items: Iterable<T>): Generator<T> {
  try {
    yield* items;
  } catch (error) {
    if (error instanceof Error && error.name === 'AssertionFailure') throw new Refused(`The run stops: ${error.message}.`);
    throw error;
  }
}
