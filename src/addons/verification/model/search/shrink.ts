// Minimizes a failing run by removing inputs and simplifying settings while the same invariant still fails. Removal shifts later events, so
// the remaining inputs are replayed on a best-effort basis. The result has its own journal, which replays exactly.
import { AssertionFailure, sameJson, type EventNumber } from '../../../../base/index.ts';
import {
  makeInvariantChecks,
  DEFAULT_CONFIG,
  CONFIG_FIELD_NAMES,
  makeAnyWorld,
  type InvariantChecks,
  type WorldConfig,
  type AnyEventRecord,
  type Violation,
  type InputJournalEntry,
  type RunHeader,
  type SimulationInput,
  type AnyWorld,
} from '../../../../core/sim/index.ts';
import { RuleCodeError } from '../../../../consensus/rule-code.ts';
import { ClientHistory } from '../../../../core/checks/linearizability/client-history.ts';
import { findHistoryViolation } from './checked-run.ts';
import { protocolUsesSetting } from '../../../../core/sim/protocol/protocol-catalog.ts';
import type { ConfigFieldName } from '../../../../core/sim/config/fields.ts';
import { addRoutes, listRemovableNodes, removeNodes, resolveRoute, type RoutedEntry } from './remove-nodes.ts';

/** A run that ends in an invariant violation. Immutable. */
export interface FailingRun {
  readonly header: RunHeader;
  readonly journal: readonly InputJournalEntry[];
  readonly violation: Violation;
  /** IDs of the invariants that the fuzzer was restricted to. If set, only violations of these invariants end the run. */
  readonly only?: readonly string[];
  /** If set, the run continues from this state, whose past and settings stay as they are. `journal` then has only the later inputs. */
  readonly start?: RunStart;
}

/** Decides at which event a run fails. */
export interface RunChecks extends Pick<InvariantChecks, 'observe' | 'allFound'> {
  clone(): RunChecks;
}

export type RunStart = Pick<Replay, 'world' | 'checks'>;

type RunBase = Omit<FailingRun, 'journal' | 'violation'>;

/**
 * Decides when a reduced run applies an input: at the input's original time, or after its original number of other events. Times are
 * stable in a quiet cluster, and event counts in a busy one.
 */
type Alignment = 'time' | 'events';
const ALIGNMENTS: readonly Alignment[] = ['time', 'events'];

export const MAX_ATTEMPTS = 1_500;
/** Maximum number of rounds of simplifying settings and removing inputs. */
const MAX_ROUNDS = 4;
/** Removing a node changes the random delays of all later messages. Another seed can restore their order. */
const RETRY_SEEDS = [1, 2, 3, 4];

export interface ShrinkProgress {
  readonly attempts: number;
  readonly maxAttempts: number;
  /** The smallest failing run so far. */
  readonly best: FailingRun;
}

/** Returns a smaller run that violates the same invariant, or the original run. Deterministic. Yields after each attempt. */
export function* shrinkIncrementally(
  found: FailingRun,
  maxAttempts = MAX_ATTEMPTS,
  alignments = ALIGNMENTS,
): Generator<ShrinkProgress, FailingRun> {
  const canRemoveNodes = found.header.config.oneValue && found.start === undefined;
  const journalOf = (run: FailingRun): readonly RoutedEntry[] => (canRemoveNodes ? addRoutes(run) : run.journal);
  let best = found;
  let journal = journalOf(best);
  let attempts = 0;
  for (const alignment of alignments) yield* removeChunks(alignment);
  for (let round = 0; round < MAX_ROUNDS && attempts < maxAttempts; round++) {
    const before = best;
    if (found.start === undefined) for (const change of SIMPLIFICATIONS) yield* simplifyConfig(change(best.header.config));
    if (canRemoveNodes) yield* shrinkCluster();
    for (const alignment of alignments) yield* removeChunks(alignment);
    if (best === before) break;
  }
  return best;

  /** Keeps the candidate if it still fails, no later than event `latest`. Returns whether it did. */
  function* attempt(candidate: Replay, latest: EventNumber): Generator<ShrinkProgress, boolean> {
    if (attempts === maxAttempts) return false;
    const failing = replayToViolation(candidate, best, latest);
    if (failing !== null) [best, journal] = [failing, journalOf(failing)];
    yield { attempts: ++attempts, maxAttempts, best };
    return failing !== null;
  }

  // Removes progressively smaller chunks of the journal (Zeller's ddmin, without complements).
  function* removeChunks(alignment: Alignment): Generator<ShrinkProgress, void> {
    for (let size = Math.max(1, journal.length >> 1); size > 0; size >>= 1)
      for (let from = 0; from < journal.length && attempts < maxAttempts;) {
        const later = journal.slice(from + size).map((entry) => ({ ...entry, event: entry.event - size }));
        const candidate = new Replay(best, [...journal.slice(0, from), ...later], alignment);
        if (!(yield* attempt(candidate, best.violation.event))) from += size;
      }
  }

  function* shrinkCluster(): Generator<ShrinkProgress, void> {
    for (const nodes of listRemovableNodes(best.header.config)) {
      const smaller = removeNodes({ header: best.header, journal }, nodes);
      const { config } = smaller.header;
      const otherSeeds = config.jitterMicros > 0 || config.duplicatePpm > 0 ? RETRY_SEEDS : [];
      for (const seed of new Set([config.seed, ...otherSeeds])) {
        const header = { ...smaller.header, config: { ...config, seed } };
        for (const alignment of alignments)
          if (yield* attempt(new Replay({ ...best, header }, smaller.journal, alignment), found.violation.event))
            return yield* shrinkCluster();
      }
    }
  }

  // The violation may move to a later event, but not past its event in the original run.
  function* simplifyConfig(patch: Partial<WorldConfig>): Generator<ShrinkProgress, void> {
    const { config: before } = best.header;
    const header = { ...best.header, config: { ...before, ...patch } };
    const isSame = Object.entries(patch).every(([name, value]) => sameJson(before[name as keyof WorldConfig], value));
    if (before.oneValue && Object.keys(patch).some((name) => !protocolUsesSetting(before, name as ConfigFieldName))) return;
    if (isSame || header.config.nodes < 1 || wouldReenable(before, patch)) return;
    for (const alignment of alignments)
      if (yield* attempt(new Replay({ ...best, header }, journal, alignment), found.violation.event)) return;
  }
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
  ...CONFIG_FIELD_NAMES.filter((f) => f !== 'protocol' && f !== 'oneValue' && f !== 'seed' && f !== 'nodes' && f !== 'clients').map(
    (f): Change =>
      () => ({
        [f]: DEFAULT_CONFIG[f],
      }),
  ),
];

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
function replayToViolation(replay: Replay, best: FailingRun, latest: EventNumber): FailingRun | null {
  try {
    while (replay.world.events <= latest) {
      if (replay.step() === null) break;
      const { violation } = replay;
      if (violation !== null) return violation.invariant === best.violation.invariant ? replay.found(violation) : null;
    }
  } catch (error) {
    if (!(error instanceof AssertionFailure || error instanceof RuleCodeError)) throw error;
    return null;
  }
  const hasHistory = best.violation.invariant === 'I10' && best.start === undefined;
  const historyViolation = hasHistory ? findHistoryViolation(replay.history, replay.world) : null;
  return historyViolation === null ? null : replay.found(historyViolation);
}

/** Best-effort replay of a journal, with invariant checks. Further inputs can be applied between its events. */
export class Replay {
  readonly world: AnyWorld;
  readonly history = new ClientHistory();
  violation: Violation | null = null;
  readonly checks: RunChecks;
  private readonly done: InputJournalEntry[] = [];
  private readonly journal: readonly RoutedEntry[];
  private readonly alignment: Alignment;
  private next = 0;
  private readonly base: RunBase;

  constructor(base: RunBase, journal: readonly RoutedEntry[], alignment: Alignment) {
    this.base = base;
    this.alignment = alignment;
    this.world = base.start?.world.clone() ?? makeAnyWorld(base.header);
    this.checks = base.start?.checks.clone() ?? makeInvariantChecks(this.world);
    this.journal = journal;
  }

  found(violation: Violation): FailingRun {
    return { ...this.base, journal: this.done.filter((e) => e.event <= violation.event), violation };
  }

  step(): AnyEventRecord | null {
    const { world } = this;
    const entry = this.journal[this.next];
    const nextAt = world.nextAt() ?? Infinity;
    if (entry !== undefined && (this.alignment === 'time' ? entry.at < nextAt : entry.event <= world.events)) {
      this.next++;
      return this.apply(resolveRoute(entry, world), entry.at < nextAt ? Math.max(entry.at, world.now) : world.now);
    }
    const record = world.step();
    return record === null ? null : this.observe(record);
  }

  apply(input: SimulationInput, at = this.world.now): AnyEventRecord {
    this.done.push({ event: this.world.events, at, input });
    return this.observe(this.world.apply(input, at));
  }

  private observe(record: AnyEventRecord): AnyEventRecord {
    const { only, start } = this.base;
    if (start === undefined) this.history.observe(record);
    const first = this.checks.observe(record, this.world);
    this.violation = only === undefined ? first : (this.checks.allFound(record.number).find((v) => only.includes(v.invariant)) ?? null);
    return record;
  }
}
