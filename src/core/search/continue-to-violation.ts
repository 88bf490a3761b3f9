// Searches for a short continuation of a given run that violates an invariant. It tries the run's own future first, and then
// alternates between the steps of the guided search and the faults of the random search.
import { AssertionFailure, makeRandomStream, randomBelow } from '../../base/index.ts';
import { bugSearchAdapterOf } from './protocol-search.ts';
import type { InputJournalEntry } from '../sim/types.ts';
import { randomStepMix, runRandomStep } from './guided/random-step.ts';
import { Replay, type FailingRun, type RunStart } from './shrink.ts';

const MAX_EVENTS = 2_000;
const MAX_RANDOM_STEPS = 8;
/** An input takes about as long to explain as this many other events. */
const EVENTS_PER_INPUT = 15;

const lengthOf = ({ violation, journal }: FailingRun): number => violation.event + EVENTS_PER_INPUT * journal.length;

/** Yields the shortest failing continuation so far after each attempt, and never ends. `future` has the run's remaining inputs. */
export function* continueToViolation(start: RunStart, future: readonly InputJournalEntry[]): Generator<FailingRun | null, never> {
  const base = { header: start.world.header, start };
  const first = start.world.events;
  let best: FailingRun | null = null;
  for (let attempt = 0; ; attempt++) {
    const lastEvent = Math.min(first + MAX_EVENTS, best === null ? Infinity : lengthOf(best));
    // Every attempt begins with the run's own next event.
    const run =
      attempt === 0 ? new Replay(base, future, 'time') : new Replay(base, future.slice(0, future[0]?.event === first ? 1 : 0), 'events');
    try {
      run.step();
      if (attempt % 2 === 1) runSteps(run, attempt, lastEvent);
      else runWithFaults(run, attempt, lastEvent);
    } catch (error) {
      if (!(error instanceof AssertionFailure)) throw error;
    }
    const found: FailingRun | null = run.violation === null ? null : run.found(run.violation);
    if (found !== null && (best === null || lengthOf(found) < lengthOf(best))) best = found;
    yield best;
  }
}

function runSteps(run: Replay, seed: number, lastEvent: number): void {
  const { delayMicros, jitterMicros, syncMicros } = run.world.config;
  const stream = makeRandomStream(seed, 'continuation');
  const mix = { ...randomStepMix(stream), roundTripMicros: 3 * (delayMicros + jitterMicros) + 2 * syncMicros };
  for (let left = 1 + randomBelow(stream, MAX_RANDOM_STEPS); left > 0 && run.violation === null && run.world.events < lastEvent; left--)
    runRandomStep(run, mix, stream, () => {});
}

/** Seed 0 injects no faults. */
function runWithFaults(run: Replay, seed: number, lastEvent: number): void {
  const { world } = run;
  const injector = seed === 0 ? null : bugSearchAdapterOf(world.config).planSeed({ ...world.config, seed }).faults;
  while (run.violation === null && world.events < lastEvent) {
    const record = run.step();
    if (record === null) return;
    for (const input of injector?.after(record, world) ?? []) if (run.violation === null) run.apply(input);
  }
}
