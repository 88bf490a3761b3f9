import { pickRandom, randomBelow, randomChance, type RandomStream } from '../../../base/prng.ts';
import type { CheckedRun } from '../checked-run.ts';
import { countHazards, type AbstractState } from './abstract-state.ts';

interface ArchivedState {
  /** Runs that end in the abstract state. They are cloned before they continue. Several are kept, because some are dead ends. */
  runs: CheckedRun[];
  readonly weight: number;
  /** The fewest events with which a run has reached the state. */
  shortest: number;
  /** Number of times that a run was seen in the state. */
  visits: number;
  continuations: number;
}

const MAX_RUNS_PER_STATE = 6;
/** An archived run has at most this many more events than the shortest run to the same state. */
const MAX_EXTRA_EVENTS = 80;
/** Probability that a new run replaces an archived run of a full state. */
const REPLACE_PPM = 100_000;

/** Keeps a few runs for each abstract state that a guided search has reached, and decides which run to continue. */
export class StateArchive {
  private readonly states = new Map<AbstractState, ArchivedState>();
  private readonly stream: RandomStream;

  constructor(stream: RandomStream) {
    this.stream = stream;
  }

  get size(): number {
    return this.states.size;
  }

  /** Records that `run` is in `state`. */
  add(state: AbstractState, run: CheckedRun): void {
    const { events } = run.world;
    const archived = this.states.get(state) ?? { runs: [], weight: 1 + countHazards(state), shortest: events, visits: 0, continuations: 0 };
    this.states.set(state, archived);
    archived.visits++;
    if (events > archived.shortest + MAX_EXTRA_EVENTS) return;
    if (events < archived.shortest) {
      archived.shortest = events;
      archived.runs = archived.runs.filter(({ world }) => world.events <= events + MAX_EXTRA_EVENTS);
    }
    const { runs } = archived;
    if (runs.length < MAX_RUNS_PER_STATE) runs.push(run.clone());
    // The first run is never replaced, because its descendants may all be dead ends.
    else if (randomChance(this.stream, REPLACE_PPM)) runs[1 + randomBelow(this.stream, runs.length - 1)] = run.clone();
  }

  /** Returns the state with the highest priority, and one of its runs. Hazards raise the priority, and visits lower it. */
  takeRarest(): readonly [AbstractState, CheckedRun] {
    const priority = (s: ArchivedState): number => s.weight / (Math.sqrt(s.visits) + s.continuations);
    const [state, archived] = [...this.states].reduce((best, entry) => (priority(entry[1]) > priority(best[1]) ? entry : best));
    archived.continuations++;
    return [state, pickRandom(this.stream, archived.runs)];
  }
}
