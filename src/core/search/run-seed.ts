// Runs one seed of the random search: a random world, a fault phase, then a recovery phase in which every request must be answered and the
// replicas must converge (liveness). The outcome includes the journal, so any failure replays exactly.
import { AssertionFailure } from '../../base/assert.ts';
import { makeStream, below } from '../../base/prng.ts';
import { ms, YOU } from '../../base/units.ts';
import { makeChecks, type AnyChecks } from '../checks/any-checks.ts';
import type { Config, ProtocolName } from '../sim/config.ts';
import type { EventRecord as RecordOf, Violation } from '../sim/events.ts';
import type { Input, JournalEntry, RunHeader } from '../sim/inputs.ts';
import { ClientHistory } from '../checks/linearizability/operations.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import { isWitnessIn } from '../sim/quorums.ts';
import type { AnySwitch } from '../sim/switches.ts';
import { makeAnyWorld, type AnyWorld } from '../sim/world.ts';
import { Chaos, membersOf } from './chaos.ts';
import { drawConfig } from './draw-config.ts';
import { judgeWhole } from './judge-whole.ts';
import { searchProgress } from './progress.ts';
import { calmingInputs } from './settings.ts';
import { SUBJECTS, type MarkCounter } from './subjects.ts';
import { hasVariants, Variants } from '../../protocols/paxos/search/variants.ts';

export interface SearchOptions {
  /** Defaults to Multi-Paxos. */
  readonly protocol?: ProtocolName;
  readonly switches: readonly AnySwitch[];
  /** Maximum number of events in the fault phase. The recovery phase is not counted. */
  readonly maxEvents: number;
  /** If set, only these invariants end the run. Used to test whether a specific check detects a bug by itself. */
  readonly only?: readonly string[];
  /** Runs the liveness check under partial link failure instead of the normal search. */
  readonly progress?: boolean;
}

export interface Outcome {
  readonly seed: number;
  /**
   * `held`: nothing found. `violation`: an invariant failed. `stuck`: the cluster did not recover. `failed`: an engine assertion failed.
   */
  readonly kind: 'held' | 'violation' | 'stuck' | 'failed';
  readonly violation: Violation | null;
  /** Description of the failure, or empty if there is none. */
  readonly why: string;
  readonly header: RunHeader;
  readonly journal: readonly JournalEntry[];
  readonly events: number;
  readonly digest: number;
  readonly chosen: number;
  readonly tried: Readonly<Record<string, number>>;
  /** Hit count for each coverage point reached. */
  readonly coverage: Readonly<Record<string, number>>;
}

type EventRecord = RecordOf<AnyProtocol>;

export const SEARCH_DEFAULTS: SearchOptions = { switches: [], maxEvents: 1500 };

/** Limits for the recovery phase, far above the needs of a correct cluster. */
const CALM_MICROS = ms(120_000);
const CALM_EVENTS = 60_000;
const PROBES = 3;

/** Runs a seed to completion or to its first failure. */
export function runSeed(seed: number, options: SearchOptions = SEARCH_DEFAULTS): Outcome {
  if (options.progress === true) return searchProgress(seed);
  const { protocol = 'multi-paxos', switches, maxEvents, only } = options;
  const own = SUBJECTS[protocol].drawPlots?.(seed, switches);
  const config = { ...drawConfig(seed, switches), protocol, ...own?.config };
  const variants = hasVariants(config) ? new Variants(config) : null;
  const run = new Search({ ...config, ...variants?.config }, only);
  return run.finish(() => run.underFire(variants ?? new Chaos(seed, switches, [], own?.plots), maxEvents));
}

/**
 * Runs both protocols with the same settings and the same timed inputs. Faults target Multi-Paxos for odd seeds and Raft for even seeds.
 * Inputs that name a specific message or record are omitted, because the other run does not have it.
 */
export function runSeedOnBoth(seed: number, maxEvents = SEARCH_DEFAULTS.maxEvents): readonly [Outcome, Outcome] {
  const config = drawConfig(seed, []);
  const [paxos, raft] = [new Search(config), new Search({ ...config, protocol: 'raft' })];
  const [first, second] = seed % 2 === 1 ? [paxos, raft] : [raft, paxos];
  let story: readonly JournalEntry[] = [];
  const told = first.finish(() => {
    first.underFire(new Chaos(seed), maxEvents, (input) => !('flight' in input) && !('lsn' in input));
    story = first.journal.slice();
  });
  return [told, second.finish(() => second.follow(story))];
}

class Search {
  readonly journal: JournalEntry[] = [];
  private readonly world: AnyWorld;
  private readonly checks: AnyChecks;
  private readonly coverage: MarkCounter;
  private readonly history = new ClientHistory();
  private violation: Violation | null = null;
  private failure = '';
  private stuck = '';
  private readonly only: readonly string[] | undefined;

  constructor(config: Config, only?: readonly string[]) {
    this.only = only;
    this.world = makeAnyWorld({ config });
    this.checks = makeChecks(this.world);
    this.coverage = SUBJECTS[config.protocol].countMarks();
  }

  /** Runs the fault phase, the recovery phase and the final history check. */
  finish(trouble: () => void): Outcome {
    try {
      trouble();
      if (this.violation === null) this.calm();
      this.judgeHistory();
    } catch (error) {
      if (!(error instanceof AssertionFailure)) throw error;
      this.failure = error.message;
    }
    return this.outcome();
  }

  underFire(chaos: Pick<Chaos, 'after'>, maxEvents: number, allows: (input: Input) => boolean = () => true): void {
    const length = (maxEvents >> 2) + below(makeStream(this.world.config.seed, 'search length'), maxEvents - (maxEvents >> 2) + 1);
    while (this.world.events < length && this.violation === null) {
      const record = this.step();
      if (record === null || this.violation !== null) return;
      for (const input of chaos.after(record, this.world)) {
        if (allows(input)) this.apply(input);
        if (this.violation !== null) return;
      }
    }
  }

  /** Applies the inputs of another run at their recorded times. */
  follow(story: readonly JournalEntry[]): void {
    for (const { at, input } of story) {
      while (this.violation === null && (this.world.nextAt() ?? at) < at) this.step();
      if (this.violation === null) this.apply(input, at);
    }
  }

  /**
   * Liveness check. Repairs all faults and waits for every client to progress. Then stops the load, waits for pending and probe requests,
   * and waits for the replicas to converge.
   */
  calm(): void {
    for (const input of calmingInputs(this.world)) if (this.violation === null) this.apply(input);
    const before = new Map(this.world.sessions.map((s) => [s.id, s.acknowledged]));
    const loaded = this.world.sessions.filter((s) => s.client !== YOU && s.client - YOU <= this.world.config.clients);
    this.until(() => loaded.every((s) => s.acknowledged > before.get(s.id)!), 'clients do not get on, though the world is calm');
    if (this.goesOn()) this.apply({ kind: 'set', field: 'clients', value: 0 });
    this.until(() => this.allAnswered(), 'a request stays unanswered');
    for (let i = 0; i < PROBES && this.goesOn(); i++) {
      const members = membersOf(this.world);
      const up = this.world.nodes.filter((n) => n.status === 'up' && members.includes(n.id));
      this.apply({ kind: 'command', operation: { op: 'put', key: 'z', value: String(i) }, to: up[i % up.length]!.id });
      this.until(() => this.allAnswered(), 'a request sent in the calm stays unanswered');
    }
    if (this.goesOn()) this.until(() => this.converged(), 'the replicas do not become one');
  }

  /** Checks the complete client history for linearizability (I10). */
  judgeHistory(): void {
    if (this.violation !== null || (this.only !== undefined && !this.only.includes('I10'))) return;
    this.violation = judgeWhole(this.history, this.world);
  }

  outcome(): Outcome {
    const { world, violation, failure, stuck } = this;
    const kind = violation !== null ? 'violation' : failure !== '' ? 'failed' : stuck !== '' ? 'stuck' : 'held';
    const why = violation?.says ?? (failure || stuck);
    const { config } = world.header;
    return {
      seed: config.seed,
      kind,
      violation,
      why,
      header: { config },
      journal: this.journal,
      events: world.events,
      digest: world.digest(),
      chosen: this.checks.lastChosen(),
      tried: this.checks.tried,
      coverage: this.coverage.counts,
    };
  }

  private goesOn(): boolean {
    return this.violation === null && this.stuck === '';
  }

  private until(holds: () => boolean, otherwise: string): void {
    const { world } = this;
    const lastAt = world.now + CALM_MICROS;
    const lastEvent = world.events + CALM_EVENTS;
    while (this.goesOn() && !holds()) {
      if (world.now > lastAt || world.events > lastEvent || this.step() === null) this.stuck = otherwise;
    }
  }

  private allAnswered(): boolean {
    return this.world.sessions.every((s) => s.state === 'idle');
  }

  private converged(): boolean {
    const last = this.checks.lastChosen();
    const members = membersOf(this.world).filter((m) => !isWitnessIn(this.world.config, m));
    return this.world.nodes.every((n) => n.status !== 'up' || !members.includes(n.id) || this.checks.appliedBy(n.id) === last);
  }

  private step(): EventRecord | null {
    const record = this.world.step();
    if (record !== null) this.observe(record);
    return record;
  }

  private apply(input: Input, at = this.world.now): void {
    const { events } = this.world;
    this.journal.push({ event: events, at, input });
    this.observe(this.world.apply(input, at));
  }

  private observe(record: EventRecord): void {
    this.history.observe(record);
    this.coverage.observe(record, this.world);
    const violation = this.checks.observe(record, this.world);
    if (violation === null || this.only === undefined) this.violation = violation;
    else this.violation = this.checks.allFound(record.number).find((v) => this.only!.includes(v.invariant)) ?? null;
  }
}

/** Replays a journal with invariant checks, up to `events` events or the first violation. */
export function replayRun(
  header: RunHeader,
  journal: readonly JournalEntry[],
  events: number,
): { readonly violation: Violation | null; readonly digest: number } {
  const world = makeAnyWorld(header);
  const checks = makeChecks(world);
  let next = 0;
  while (world.events < events) {
    const entry = journal[next];
    const record = entry !== undefined && entry.event === world.events ? world.apply(entry.input, entry.at) : world.step();
    if (entry !== undefined && record !== null && record.number === entry.event) next++;
    if (record === null) break;
    const violation = checks.observe(record, world);
    if (violation !== null) return { violation, digest: world.digest() };
  }
  return { violation: null, digest: world.digest() };
}
