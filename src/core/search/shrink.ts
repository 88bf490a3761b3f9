// Minimizes a failing run by removing inputs and simplifying settings while the same invariant still fails. Removal shifts later events, so
// the remaining inputs are replayed on a best-effort basis. The result has its own journal, which replays exactly.
import { AssertionFailure } from '../../base/assert.ts';
import { makeInvariantChecks, type InvariantChecks } from '../sim/invariant-checks.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../sim/config.ts';
import type { AnyEventRecord, Violation } from '../sim/events.ts';
import { CONFIG_FIELD_NAMES } from '../sim/fields.ts';
import type { InputJournalEntry, RunHeader } from '../sim/inputs.ts';
import { ClientHistory } from '../checks/linearizability/client-history.ts';
import { makeAnyWorld, type AnyWorld } from '../sim/world.ts';
import { drainGenerator } from '../history/searching.ts';
import { findHistoryViolation } from './history-violation.ts';

/** A run that ends in an invariant violation. Immutable. */
export interface FailingRun {
  readonly header: RunHeader;
  readonly journal: readonly InputJournalEntry[];
  readonly violation: Violation;
  /** IDs of the invariants that the fuzzer was restricted to. If set, only violations of these invariants end the run. */
  readonly only?: readonly string[];
}

/**
 * Decides when a reduced run applies an input: at the input's original time, or after its original number of other events. Times are
 * stable in a quiet cluster, and event counts in a busy one.
 */
type Alignment = 'time' | 'events';
const ALIGNMENTS: readonly Alignment[] = ['time', 'events'];

const MAX_ATTEMPTS = 1_500;
/** Maximum number of rounds of simplifying settings and removing inputs. */
const MAX_ROUNDS = 4;

/** Returns a smaller run that violates the same invariant, or the original run. Deterministic. */
export const shrinkFailingRun = (found: FailingRun, maxAttempts = MAX_ATTEMPTS): FailingRun =>
  drainGenerator(shrinkIncrementally(found, maxAttempts));

export interface ShrinkProgress {
  /** Number of attempts to minimize the run so far. `most` is the maximum number of attempts. */
  readonly attempts: number;
  readonly most: number;
  /** The smallest failing run so far. */
  readonly best: FailingRun;
}

/** Incremental version of `shrinkFailingRun`. Yields after each attempt, so that callers can show progress or cancel. */
export function* shrinkIncrementally(found: FailingRun, most = MAX_ATTEMPTS): Generator<ShrinkProgress, FailingRun> {
  const budget: Budget = { left: most, most };
  let best = yield* removeInputs(found, budget);
  for (let round = 0; round < MAX_ROUNDS && budget.left > 0; round++) {
    const smaller = yield* removeInputs(yield* simplifyConfig(best, budget, found.violation.event), budget);
    if (smaller === best) break;
    best = smaller;
  }
  return best;
}

interface Budget {
  left: number;
  readonly most: number;
}

const progress = ({ left, most }: Budget, best: FailingRun): ShrinkProgress => ({ attempts: most - Math.max(0, left), most, best });

function* removeInputs(found: FailingRun, budget: Budget): Generator<ShrinkProgress, FailingRun> {
  let best = found;
  for (const alignment of ALIGNMENTS) best = yield* removeChunks(best, alignment, budget);
  return best;
}

// Removes progressively smaller chunks of the journal (Zeller's ddmin, without complements).
function* removeChunks(found: FailingRun, alignment: Alignment, budget: Budget): Generator<ShrinkProgress, FailingRun> {
  let best = found;
  for (let size = Math.max(1, best.journal.length >> 1); budget.left > 0; size >>= 1) {
    for (let from = 0; from < best.journal.length && budget.left > 0;) {
      const later = best.journal.slice(from + size).map((entry) => ({ ...entry, event: entry.event - size }));
      const smaller = tryCandidate(new Replay(best.header, [...best.journal.slice(0, from), ...later], alignment, best.only), best, budget);
      if (smaller === null) from += size;
      else best = smaller;
      yield progress(budget, best);
    }
    if (size <= 1) break;
  }
  return best;
}

type Change = (c: WorldConfig) => Partial<WorldConfig>;

/** Configuration simplifications, in order; disabling whole features comes first. A no-op does not count as a shrink attempt. */
const SIMPLIFICATIONS: readonly Change[] = [
  () => ({ lossPpm: 0, duplicatePpm: 0, jitterMicros: 0, syncJitterPercent: 0 }),
  () => ({ lossPpm: 0 }),
  () => ({ duplicatePpm: 0 }),
  () => ({ jitterMicros: 0 }),
  () => ({ syncJitterPercent: 0 }),
  () => ({ nodeSyncMicros: [] }),
  () => ({ groupSize: 1, groupMicros: DEFAULT_CONFIG.groupMicros }),
  () => ({ checkpointEvery: 0 }),
  () => ({ checkpointPolicy: 'own', checkpointMode: 'background', serialiseMicrosPerKib: DEFAULT_CONFIG.serialiseMicrosPerKib }),
  () => ({ batchSize: 1, batchMicros: 0 }),
  (c) => (c.clients > 0 ? { readPercent: 0 } : {}),
  () => ({ readMode: 'log' }),
  () => ({ leaseMicros: 0, followerLeaseMicros: 0, driftPpm: 0, clockOffsetMicros: 0 }),
  () => ({ followerLeaseMicros: 0 }),
  () => ({ driftPpm: 0 }),
  () => ({ receiveMicros: 0, sendMicros: 0 }),
  () => ({ bandwidthKibPerSecond: 0, cardKibPerSecond: 0, delayShape: 'uniform' }),
  () => ({ diskKibPerSecond: DEFAULT_CONFIG.diskKibPerSecond, replayMicros: DEFAULT_CONFIG.replayMicros }),
  () => ({ stallPpm: 0 }),
  () => ({ battery: false, syncPolicy: 'group' }),
  () => ({ load: 'closed' }),
  (c) => (c.clients > 0 ? { keys: 1, hotPercent: 0 } : {}),
  () => ({ clients: 0 }),
  () => ({ clients: 1 }),
  (c) => ({ clients: c.clients >> 1 }),
  (c) => ({ nodes: Math.min(3, c.nodes) }),
  (c) => ({ nodes: c.nodes - 2 }),
  (c) => ({ nodes: c.nodes - 1 }),
  ...CONFIG_FIELD_NAMES.filter((f) => f !== 'protocol' && f !== 'seed' && f !== 'nodes' && f !== 'clients').map((f): Change => () => ({
    [f]: DEFAULT_CONFIG[f],
  })),
];

// Tries each configuration simplification. The violation may move to a later event, but not past event number `latest`.
function* simplifyConfig(found: FailingRun, budget: Budget, latest: number): Generator<ShrinkProgress, FailingRun> {
  let best = found;
  for (const change of SIMPLIFICATIONS) {
    const { config: before } = best.header;
    const patch = change(before);
    const config = { ...before, ...patch };
    const same = Object.entries(patch).every(([name, value]) => sameValue(before[name as keyof WorldConfig], value));
    if (same || config.nodes < 1 || wouldReenable(before, patch)) continue;
    for (const alignment of ALIGNMENTS) {
      const simpler = tryCandidate(new Replay({ ...best.header, config }, best.journal, alignment, best.only), best, budget, latest);
      best = simpler ?? best;
      yield progress(budget, best);
      if (simpler !== null) break;
    }
  }
  return best;
}

const sameValue = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

// True if resetting a setting to its default would re-enable a feature that is currently turned off.
// Without clients, the load settings have no effect, so they return to their defaults and stay out of the scenario.
function wouldReenable(c: WorldConfig, patch: Partial<WorldConfig>): boolean {
  const names = Object.keys(patch) as (keyof WorldConfig)[];
  const off = c.clients === 0 ? OFF_VALUES : { ...OFF_VALUES, ...OFF_LOAD_VALUES };
  return names.length === 1 && names.every((name) => name in off && c[name] === off[name]);
}
const OFF_VALUES: Partial<WorldConfig> = { jitterMicros: 0, syncJitterPercent: 0, checkpointEvery: 0 };
const OFF_LOAD_VALUES: Partial<WorldConfig> = { readPercent: 0, keys: 1 };

// Replays a reduced run. Returns that run only if it violates the same invariant no later than event `latest`.
function tryCandidate(replay: Replay, best: FailingRun, budget: Budget, latest = best.violation.event): FailingRun | null {
  if (budget.left-- <= 0) return null;
  try {
    while (replay.world.events <= latest) {
      if (!replay.step()) break;
      const { violation } = replay;
      if (violation !== null) return violation.invariant === best.violation.invariant ? replay.found(violation) : null;
    }
  } catch (error) {
    if (!(error instanceof AssertionFailure)) throw error;
    return null;
  }
  const historyViolation = best.violation.invariant === 'I10' ? findHistoryViolation(replay.history, replay.world) : null;
  return historyViolation === null ? null : replay.found(historyViolation);
}

/** Best-effort replay of a reduced version of the failing run. */
class Replay {
  readonly world: AnyWorld;
  readonly history = new ClientHistory();
  violation: Violation | null = null;
  private readonly checks: InvariantChecks;
  private readonly done: InputJournalEntry[] = [];
  private readonly journal: readonly InputJournalEntry[];
  private readonly alignment: Alignment;
  private next = 0;
  private readonly only: readonly string[] | undefined;

  constructor(header: RunHeader, journal: readonly InputJournalEntry[], alignment: Alignment, only: readonly string[] | undefined) {
    this.alignment = alignment;
    this.only = only;
    this.world = makeAnyWorld(header);
    this.checks = makeInvariantChecks(this.world);
    this.journal = journal;
  }

  found(violation: Violation): FailingRun {
    const { only } = this;
    const journal = this.done.filter((e) => e.event <= violation.event);
    return { header: this.world.header, journal, violation, ...(only === undefined ? {} : { only }) };
  }

  step(): boolean {
    const { world } = this;
    const entry = this.journal[this.next];
    let record: AnyEventRecord | null;
    const nextAt = world.nextAt() ?? Infinity;
    if (entry !== undefined && (this.alignment === 'time' ? entry.at < nextAt : entry.event <= world.events)) {
      const at = entry.at < nextAt ? Math.max(entry.at, world.now) : world.now;
      this.next++;
      this.done.push({ event: world.events, at, input: entry.input });
      record = world.apply(entry.input, at);
    } else record = world.step();
    if (record === null) return false;
    this.history.observe(record);
    const first = this.checks.observe(record, world);
    const { only } = this;
    this.violation = only === undefined ? first : (this.checks.allFound(record.number).find((v) => only.includes(v.invariant)) ?? null);
    return true;
  }
}
