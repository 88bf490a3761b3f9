// Cumulative run statistics, updated per event and stored in each state snapshot. Throughput and latency come from a sample of the latest
// replies, so that they react quickly to setting changes. The sample is small enough to process on every UI update.
import { groupBy, type EventNumber, type Micros, type NodeId } from '../../base/index.ts';
import type { ReadMode } from '../../consensus/index.ts';
import type { NodeEvent, NormalizedEventRecord } from '../sim/types.ts';
import {
  addCatchUpStats,
  addNodeEventStats,
  addReadStats,
  addVoteReportStats,
  EMPTY_COMPARISON_STATS,
  type ComparisonStats,
} from './protocol-stats.ts';
import { addEventToTotals, type ClientReplyNote, type EventTotals, type EventTotalsObserver } from './totals.ts';
import { isSettingInput } from '../sim/input-kinds.ts';

export const MAX_REPLY_SAMPLES = 256;
const MIN_REPLY_SAMPLES = 8;

/** Messages and round trips per Paxos phase, and the commands applied. */
type PhaseTotals = Readonly<Pick<EventTotals, 'phase1' | 'phase2' | 'phase1Rounds' | 'phase2Rounds' | 'commands'>>;

/** A client reply, with the counter values at the time it arrived. Immutable. */
interface ReplySample extends PhaseTotals {
  readonly at: Micros;
  readonly afterMicros: Micros;
  /** True if the request was sent before `RunCounters.warmUpEnd`. Latency percentiles exclude such replies. */
  readonly isWarmUp: boolean;
  /** The read mode, or null for a write. */
  readonly read: ReadMode | null;
  /** Number of slots that the node knew it was missing when it replied (rule Q5). */
  readonly behind: number;
}

/** Cumulative statistics of a run. Mutable; copy with `cloneCounters`. */
export interface RunCounters extends EventTotals {
  /** The latest pause in which a leader held back commands for a membership change (rule M2). `end` is the event that resumed them. */
  pause: { readonly node: NodeId; readonly since: Micros; readonly end: EventNumber | null } | null;
  /** The length of the last such pause that has ended. */
  pauseMicros: Micros | null;
  /** The most recent replies since the last setting change. */
  answers: ReplySample[];
  /** Client reply samples from before the last setting change, for comparison. `changedAt` is the time of that change. */
  before: readonly ReplySample[];
  changedAt: Micros;
  /** Time of the first election or of the last setting change, whichever is later. */
  warmUpEnd: Micros;
  /** Statistics for comparing Multi-Paxos with Raft: the last leader change, log gaps and log repairs. */
  beside: ComparisonStats;
}

// One object literal makes `updateRunCounters` about 20% faster in V8 than spreading the result of `makeEventTotals()`.
export const makeRunCounters = (): RunCounters => ({
  messages: 0,
  phase1: 0,
  phase2: 0,
  acknowledged: 0,
  phase1Rounds: 0,
  phase2Rounds: 0,
  commands: 0,
  appliedUpTo: 0,
  elections: 0,
  noops: 0,
  pause: null,
  pauseMicros: null,
  answers: [],
  before: [],
  changedAt: 0,
  warmUpEnd: 0,
  beside: EMPTY_COMPARISON_STATS,
});
export const cloneCounters = (c: RunCounters): RunCounters => ({ ...c, answers: c.answers.slice() });

const COUNTER_DETAILS: EventTotalsObserver<RunCounters> = {
  onMessage(c, name, message) {
    if (name === 'learning') c.beside = addCatchUpStats(c.beside, message);
  },
  onNodeEvent(c, n, record) {
    if (n.kind === 'membership') countPause(c, record, n.stage);
    else if (n.kind === 'elected') {
      c.pause = null;
      if (c.elections === 1) c.warmUpEnd = record.at;
    }
    c.beside = addNodeEventStats(c.beside, n, record, c.phase1);
  },
};

/** Updates the counters for one event. This is a hot path, so the event's contents are traversed only once. */
export function updateRunCounters(c: RunCounters, record: NormalizedEventRecord): void {
  const { happening: h } = record;
  if (c.beside.candidacies.length > 0) c.beside = addVoteReportStats(c.beside, record);
  const reply = addEventToTotals(c, record, COUNTER_DETAILS);
  if (reply !== null) sampleReply(c, record.at, reply);
  // Test `cause` first: it is null only for external inputs, so most events skip the other tests.
  if (record.cause === null && h.kind === 'input' && isSettingInput(h.input)) resetSamples(c, record.at);
}

// Resets the reply samples after a setting change. If only a few replies arrived since the previous change, they are discarded.
function resetSamples(c: RunCounters, at: Micros): void {
  if (c.answers.length >= MIN_REPLY_SAMPLES) {
    c.before = c.answers;
    c.changedAt = at;
  }
  c.answers = [];
  c.warmUpEnd = at;
}

// Measures how long a stop-the-world reconfiguration blocks requests. An alpha-window change has no pause.
function countPause(
  c: RunCounters,
  { actor, at, number }: NormalizedEventRecord,
  stage: Extract<NodeEvent, { kind: 'membership' }>['stage'],
): void {
  const open = c.pause?.end === null ? c.pause : null;
  if (stage === 'holding') c.pause = { node: actor, since: at, end: null };
  else if (stage === 'proposed' && open === null) c.pauseMicros = 0;
  // A deposed leader can resume during its successor's pause.
  else if (stage === 'resumed' && open?.node === actor) {
    c.pauseMicros = at - open.since;
    c.pause = { ...open, end: number };
  }
}

function sampleReply(c: RunCounters, at: Micros, n: ClientReplyNote): void {
  const { afterMicros, behind } = n;
  const { phase1, phase2, phase1Rounds, phase2Rounds, commands } = c;
  const read = n.operation.op === 'get' ? n.mode : null;
  if (read !== null) c.beside = addReadStats(c.beside, read);
  const isWarmUp = at - afterMicros < c.warmUpEnd;
  c.answers.push({ at, afterMicros, isWarmUp, read, behind, phase1, phase2, phase1Rounds, phase2Rounds, commands });
  if (c.answers.length > MAX_REPLY_SAMPLES) c.answers.shift();
}

interface ReadMetrics {
  readonly mode: ReadMode;
  readonly answers: number;
  readonly p50Micros: Micros;
  /** Largest number of log slots by which a read is known to have been stale. */
  readonly behind: number;
}

/** The phase totals are counted between the first and last sampled client reply. */
export interface RecentMetrics extends PhaseTotals {
  /** Number of replies in the sample. `spanMicros` is the time that they cover. */
  readonly answers: number;
  readonly spanMicros: Micros;
  readonly perSecond: number;
  /** The latencies and `reads` exclude the warm-up. */
  readonly p50Micros: Micros;
  readonly p99Micros: Micros;
  readonly reads: readonly ReadMetrics[];
}

/** Returns null if too few replies have arrived since the last setting change. The span ends at `now`, so idle time lowers the rate. */
export function computeRecentMetrics(counters: { readonly answers: readonly ReplySample[] }, now: Micros): RecentMetrics | null {
  const { answers } = counters;
  const [first, last] = [answers[0], answers.at(-1)];
  if (first === undefined || last === undefined || answers.length < MIN_REPLY_SAMPLES || now <= first.at) return null;
  const steady = answers.filter((a) => !a.isWarmUp);
  if (steady.length === 0) return null;
  const spanMicros = now - first.at;
  const { p50Micros, p99Micros } = percentilesOf(steady);
  return {
    answers: answers.length,
    spanMicros,
    perSecond: ((answers.length - 1) * 1_000_000) / spanMicros,
    p50Micros: p50Micros!,
    p99Micros: p99Micros!,
    phase1: last.phase1 - first.phase1,
    phase2: last.phase2 - first.phase2,
    phase1Rounds: last.phase1Rounds - first.phase1Rounds,
    phase2Rounds: last.phase2Rounds - first.phase2Rounds,
    commands: last.commands - first.commands,
    reads: computeReadMetrics(steady),
  };
}

function computeReadMetrics(answers: readonly ReplySample[]): ReadMetrics[] {
  const reads = answers.filter((a) => a.read !== null);
  return [...groupBy(reads, (a) => a.read!)].map(([mode, samples]) => ({
    mode,
    answers: samples.length,
    p50Micros: percentilesOf(samples).p50Micros!,
    behind: Math.max(...samples.map((a) => a.behind)),
  }));
}

const percentilesOf = (answers: readonly ReplySample[]): LatencyPercentiles => latencyPercentiles(answers.map((a) => a.afterMicros));

/** p50 and p99 are null if there are no latency samples. */
export interface LatencyPercentiles {
  readonly p50Micros: Micros | null;
  readonly p99Micros: Micros | null;
}

/** Percentile p of n latencies is the value at zero-based rank floor(n × p / 100), without interpolation. */
export function latencyPercentiles(latencies: readonly Micros[]): LatencyPercentiles {
  const sorted = [...latencies].sort((a, b) => a - b);
  const percentile = (p: number): Micros | null => sorted[Math.floor((sorted.length * p) / 100)] ?? null;
  return { p50Micros: percentile(50), p99Micros: percentile(99) };
}
