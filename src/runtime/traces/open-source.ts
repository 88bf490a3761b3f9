// Reads trace or scenario text as a run or as its settings, and executes one of its branches.
import type { Run } from '../../core/history/run.ts';
import { notationOf, type Notation } from '../../base/index.ts';
import { loadAndSetUpScenario, type LinePrinter } from '../../core/scenario/open-scenario.ts';
import { readScenario } from '../../core/scenario/scenario-json.ts';
import { findGoalWarnings } from '../../core/scenario/warnings.ts';
import type { WorldConfig } from '../../core/sim/config/config.ts';
import type { AnyProtocol, AnyWorld } from '../../core/sim/types.ts';
import { replayFlattenedRun, toFlattenedRun, type ExecutedEvent, type FlattenedRun } from '../../core/trace/exports/replay-events.ts';
import { sanitizeForTerminal } from '../../core/trace/sanitize-terminal.ts';
import { readTrace, type TraceFile } from '../../core/trace/trace-file.ts';
import type { TraceOperationInput } from './trace-operations.ts';
import { isTraceText } from '../engines/trace-engine.ts';
import { unwrapOrReject, UserFacingError } from '../host/rejected-error.ts';

export interface OpenedTraceOrScenario {
  readonly title: string;
  readonly course: FlattenedRun;
  /** The parsed trace file, or null if a scenario was opened. */
  readonly file: TraceFile | null;
  /** The file's digests for this branch, by event number. */
  readonly digests: ReadonlyMap<number, number>;
}

/** Opens a trace or scenario. `print` receives a scenario's output. Throws if the text is invalid. */
export function openTraceOrScenario({ name, text, branch = null }: TraceOperationInput, print?: LinePrinter): OpenedTraceOrScenario {
  if (isTraceText(text)) return openedBranch(name, readTraceOrThrow({ name, text }), branch);
  if (branch !== null) throw new UserFacingError(`${name} is a scenario and has no branches; expected a trace for --branch.`);
  const { title, header, journal, startEvent } = unwrapOrReject(loadAndSetUpScenario(text, undefined, print), `${name}: `);
  return { title, course: { header, journal, events: startEvent }, file: null, digests: new Map() };
}

export const readTraceOrThrow = ({ name, text }: TraceOperationInput): TraceFile => unwrapOrReject(readTrace(text), `${name}: `);

/** Reads the settings of a trace or scenario without executing it. Returns null for an invalid text. */
export function readRunSettings(text: string): { readonly config: WorldConfig; readonly notation: Notation } | null {
  if (isTraceText(text)) {
    const trace = readTrace(text);
    return trace.ok ? { config: trace.value.run.header.config, notation: notationOf(trace.value.run.notation) } : null;
  }
  const scenario = readScenario(text);
  return scenario.ok ? scenario.value : null;
}

export function findBranchIdOrThrow(run: Run, { name, branch = null }: Omit<TraceOperationInput, 'text'>): number {
  const found =
    branch === null ? run.current : run.branches.find((b) => b.id === branch || b.name === branch || String(b.id) === branch)?.id;
  if (found === undefined) {
    const names = run.branches.map((b) => `${b.id} “${b.name}”`).join(', ');
    throw new UserFacingError(`${name} has no branch ${branch}; expected one of ${sanitizeForTerminal(names)}.`);
  }
  return found;
}

function openedBranch(name: string, file: TraceFile, branch: string | number | null): OpenedTraceOrScenario {
  const { run } = file;
  const found = findBranchIdOrThrow(run, { name, branch });
  return { title: run.title, course: toFlattenedRun(run, found), file, digests: digestsOf(file, found) };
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

/** Returns whether the trace file has a state digest for the current event that differs from the simulation's digest. */
export function hasDigestMismatch(digests: ReadonlyMap<number, number>, world: AnyWorld): boolean {
  const digest = digests.get(world.events);
  return digest !== undefined && digest !== world.digest();
}

/** Executes a branch event by event. Throws if its recorded inputs cannot be replayed. */
export const executeBranchOrThrow = (course: FlattenedRun): Generator<ExecutedEvent<AnyProtocol>> =>
  wrapAssertionFailures(replayFlattenedRun(course));

/** Yields `items`, converting an engine assertion failure (such as from invalid recorded inputs) to a user-facing error. */
export function* wrapAssertionFailures<T>(items: Iterable<T>): Generator<T> {
  try {
    yield* items;
  } catch (error) {
    if (error instanceof Error && error.name === 'AssertionFailure') throw new UserFacingError(`The run stops: ${error.message}.`);
    throw error;
  }
}

/** Returns the warnings about a challenge's goals. `start` is the scenario or trace that the challenge starts from. */
export function findChallengeWarnings(goals: readonly string[], start: string): readonly string[] {
  const config = readRunSettings(start)?.config;
  return config === undefined ? [] : findGoalWarnings(goals, config).map((warning) => `Goal: ${warning}`);
}
