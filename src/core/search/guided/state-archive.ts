import { randomChance, type RandomStream } from '../../../base/prng.ts';
import type { CheckedRun } from '../checked-run.ts';
import { countHazards, type AbstractState } from './abstract-state.ts';

interface ArchivedState {
  /** A run that ends in the abstract state. Never modified. */
  run: CheckedRun;
  readonly weight: number;
  /** The fewest events with which a run has reached the state. */
  shortest: number;
  /** Number of times that a run entered the state. */
  arrivals: number;
  continuations: number;
}

/** An archived run has at most this many more events than the shortest run to the same state. */
const MAX_EXTRA_EVENTS = 60;
const REPLACE_PPM = 300_000;

/** Keeps one run for each abstract state that a guided search has reached, and decides which run to continue. */
export class StateArchive {
  private readonly states = new Map<AbstractState, ArchivedState>();
  private readonly stream: RandomStream;

  constructor(stream: RandomStream) {
    this.stream = stream;
  }

  get size(): number {
    return this.states.size;
  }

  /** Records that `run` has entered `state`. The archived run is replaced now and then, because some runs are dead ends. */
  add(state: AbstractState, run: CheckedRun): void {
    const { events } = run.world;
    const known = this.states.get(state);
    if (known === undefined) {
      this.states.set(state, { run: run.clone(), weight: 1 << countHazards(state), shortest: events, arrivals: 1, continuations: 0 });
      return;
    }
    known.arrivals++;
    known.shortest = Math.min(known.shortest, events);
    const isShort = (length: number): boolean => length <= known.shortest + MAX_EXTRA_EVENTS;
    if (isShort(events) && (!isShort(known.run.world.events) || randomChance(this.stream, REPLACE_PPM))) known.run = run.clone();
  }

  /** Returns the state with the highest priority, and its run. Each hazard doubles the priority, and visits lower it. */
  takeRarest(): readonly [AbstractState, CheckedRun] {
    const priority = (s: ArchivedState): number => s.weight / (Math.sqrt(s.arrivals) + s.continuations);
    let best: readonly [AbstractState, ArchivedState] | undefined;
    for (const entry of this.states) if (best === undefined || priority(entry[1]) > priority(best[1])) best = entry;
    const [state, archived] = best!;
    archived.continuations++;
    return [state, archived.run];
  }
}
