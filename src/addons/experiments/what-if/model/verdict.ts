// Chooses the claims of a what-if verdict from the results of both runs. The effects of the change come before what the runs share.
import type { Micros } from '../../../../base/index.ts';
import { formatOperation } from '../../../../consensus/index.ts';
import { mapPair, type Pair } from '../../../../core/compare/comparison.ts';
import type { Harm } from '../../../../core/harm/harm.ts';
import type { LoadLimit } from '../../../../core/metrics/load/load-report.ts';
import type { Violation, WorldConfig } from '../../../../core/sim/types.ts';
import { isNotable, MIN_COMMANDS, ratioOf, type ComparedMetric } from './compared-metrics.ts';
import type { RunOutcomeTracker } from './run-outcome.ts';
import type { MetricOverSeeds, SeedRepetitions } from './seed-repetitions.ts';
import type { VerdictClaim } from './verdict-claims.ts';
import type { WriteOutcome } from './write-outcomes.ts';

export interface CompletedRunResult {
  readonly config: WorldConfig;
  readonly outcomes: RunOutcomeTracker;
  readonly writes: readonly WriteOutcome[];
  readonly violation: Violation | null;
  readonly harms: readonly Harm[];
  /** The error that has ended the run before the end of the comparison. */
  readonly halt: string | null;
  /** What limits the throughput at the end of the run, if that is established. */
  readonly limits: readonly LoadLimit[];
}

type Results = Pair<CompletedRunResult>;

/** The first claim always says what effect the change has, or that it has little. */
export function judgeRuns(
  results: Results,
  metrics: readonly ComparedMetric[],
  until: Micros,
  repetitions: SeedRepetitions | null,
): readonly VerdictClaim[] {
  const safety = listSafetyClaims(results);
  const write = findWriteClaim(results);
  const halts = mapPair(results, ({ halt }) => halt);
  const isHalted = halts.some((halt) => halt !== null);
  const changesSafety = safety.some(({ isEffect }) => isEffect);
  // Other seeds are measured only while all invariants hold, so they say nothing about a change that decides whether they do.
  const seeds: VerdictClaim[] = repetitions === null || changesSafety || isHalted ? [] : [{ kind: 'seeds', repetitions }];
  const findings = [...safety, ...(write === null ? [] : [write])];
  const overSeeds = seeds.length > 0 && repetitions?.kind === 'measured' ? repetitions.metrics : [];
  const outcomes = findings.filter(({ isEffect }) => isEffect).map(({ claim }) => claim);
  const rest = findings.filter(({ isEffect }) => !isEffect).map(({ claim }) => claim);
  const span: VerdictClaim = { kind: 'span', until };
  if (isHalted) return [{ kind: 'halt', sides: halts }, ...outcomes, ...rest, span];
  const differences = metrics.flatMap((metric) => findDifference(metric, results, overSeeds) ?? []);
  // Whether a write needs a retry often depends on timing alone, so that follows the latencies.
  const late = changesSafety ? [] : outcomes.filter(isRetryOnly);
  const forClients = [...outcomes.filter((claim) => !late.includes(claim)), ...orderClientClaims(differences), ...late];
  const forCluster = differences.filter(({ kind }) => kind === 'elections' || kind === 'messages').toSorted(byFactor);
  if (forClients.length > 0) return [...forClients, ...forCluster, ...rest, ...seeds, span];
  const [latency = null] = withTypicalFirst(metrics.flatMap((metric) => toMetricClaim(metric, results) ?? []).filter(isLatencyClaim));
  const similar: VerdictClaim = { kind: 'similar', sides: countReplies(results), latency };
  const [confirmed, ...unconfirmed] = groupBySeedAgreement(forCluster);
  return [...confirmed!, similar, ...unconfirmed.flat(), ...rest, ...seeds, span];
}

interface Finding {
  readonly claim: VerdictClaim;
  /** True if the runs differ in the kind of their outcome. */
  readonly isEffect: boolean;
}

function listSafetyClaims(results: Results): readonly Finding[] {
  const findings: Finding[] = [];
  const harms = mapPair(results, (result) => result.harms[0] ?? null);
  if (harms.some((harm) => harm !== null))
    findings.push({ claim: { kind: 'harm', sides: harms }, isEffect: harms[0]?.kind !== harms[1]?.kind });
  const lost = mapPair(
    results,
    ({ writes }) => writes.filter(({ answeredAt, fate }) => answeredAt !== null && fate.kind === 'lost').length,
  );
  if (Math.max(...lost) > 0) findings.push({ claim: { kind: 'lost-writes', sides: lost }, isEffect: lost.includes(0) });
  const violations = mapPair(results, ({ violation }) => violation);
  if (violations.some((violation) => violation !== null))
    findings.push({ claim: { kind: 'violation', sides: violations }, isEffect: violations.includes(null) });
  return findings;
}

const breaksPromise = ({ answeredAt, fate }: WriteOutcome): boolean =>
  answeredAt !== null && (fate.kind === 'lost' || fate.kind === 'diverged');

/** Whether the write takes effect in both runs, and its client has a reply in both or in neither. */
const isRetryOnly = (claim: VerdictClaim): boolean =>
  claim.kind === 'write' &&
  claim.sides.every(({ fate }) => fate.kind === 'kept' || fate.kind === 'retried') &&
  (claim.sides[0].answeredAt === null) === (claim.sides[1].answeredAt === null);

/** The rank from which a write's outcomes are an effect of the change. Which write of a simulated client meets a fault is chance. */
const EFFECT_RANK = 6;

/** Ranks a write for the verdict, or returns 0 to omit it. */
function rankWrite([x, y]: Pair<WriteOutcome>): number {
  const own = x.own ? 1 : 0;
  const isDecided = x.fate.kind !== 'open' && y.fate.kind !== 'open';
  if (breaksPromise(x) !== breaksPromise(y)) return 8 + own;
  if (x.own && (x.answeredAt === null) !== (y.answeredAt === null)) return 7;
  if (isDecided && x.fate.kind !== y.fate.kind) return x.own ? EFFECT_RANK : 3;
  if (breaksPromise(x)) return 4 + own;
  return isDecided && [x, y].some(({ rescue, fate }) => rescue !== null || fate.kind === 'retried') ? 1 + own : 0;
}

/** A diverged replica can have a write from a checkpoint that no application records, so a retry may not be why it takes effect. */
const listEstablishedWrites = ({ writes, harms }: CompletedRunResult): readonly WriteOutcome[] =>
  harms.some(({ kind }) => kind === 'diverged') ? writes.filter(({ fate }) => fate.kind !== 'retried') : writes;

/** Picks the write whose outcomes differ most, or else one that outlives its leader. */
function findWriteClaim([a, b]: Results): Finding | null {
  const others = new Map(listEstablishedWrites(b).map((write) => [write.name, write]));
  let best: { readonly sides: Pair<WriteOutcome>; readonly rank: number } | null = null;
  for (const x of listEstablishedWrites(a)) {
    const y = others.get(x.name);
    if (y === undefined || formatOperation(x.operation) !== formatOperation(y.operation)) continue;
    const rank = rankWrite([x, y]);
    if (rank > (best?.rank ?? 0)) best = { sides: [x, y], rank };
  }
  return best && { claim: { kind: 'write', sides: best.sides }, isEffect: best.rank >= EFFECT_RANK };
}

type MetricClaim = VerdictClaim<'replies' | 'latency' | 'command' | 'silence' | 'elections' | 'messages'>;

const countReplies = (results: Results): Pair<number> => mapPair(results, ({ outcomes }) => outcomes.meter.totals.acknowledged);

/** Returns null if the values of the two runs are not comparable, or say nothing that another metric does not. */
function toMetricClaim(metric: ComparedMetric, results: Results): MetricClaim | null {
  const { shown: sides } = metric;
  if (sides === null) return null;
  switch (metric.name) {
    case 'pace':
      return { kind: 'replies', sides, limits: mapPair(results, ({ limits }) => limits) };
    case 'command':
      return { kind: 'command', sides, ids: metric.ids, operation: metric.operation };
    case 'latency':
      return { kind: 'latency', sides };
    case 'silence':
      return Math.max(...sides) > results[0].config.electionTimeoutMicros ? { kind: 'silence', sides } : null;
    case 'elections':
      return { kind: 'elections', sides };
    case 'messages':
      return results.every(({ outcomes }) => outcomes.meter.totals.commands >= MIN_COMMANDS) ? { kind: 'messages', sides } : null;
  }
}

/** A notable difference between the runs shown is always reported. Other seeds can add a smaller one, or cast doubt on it. */
function findDifference(metric: ComparedMetric, results: Results, overSeeds: readonly MetricOverSeeds[]): MetricClaim | null {
  const claim = toMetricClaim(metric, results);
  const direction = claim === null ? 0 : directionOf(claim.sides);
  if (claim === null || direction === 0) return null;
  const tested = overSeeds.find((m) => m.metric === metric);
  if (tested?.order === (direction > 0 ? 'higher' : 'lower')) return claim;
  if (!isNotable(claim.sides)) return null;
  if (tested === undefined) return claim;
  const [without, withChange] = tested.samples;
  const agreeing = without.filter((value, i) => directionOf([value, withChange[i]!]) === direction).length;
  return { ...claim, unconfirmed: { agreeing, seeds: without.length } };
}

const directionOf = ([original, changed]: Pair<number>): number => Math.sign(changed - original);

const byFactor = (a: MetricClaim, b: MetricClaim): number => ratioOf(b.sides) - ratioOf(a.sides);

const isLatencyClaim = (claim: MetricClaim): claim is VerdictClaim<'command' | 'latency'> =>
  claim.kind === 'command' || claim.kind === 'latency';

/**
 * Divides the differences into three groups: those that the t-test confirms or that were not tested, those that fail the test but have
 * the same direction with most seeds, and the rest.
 */
function groupBySeedAgreement(claims: readonly MetricClaim[]): readonly (readonly MetricClaim[])[] {
  const groupOf = ({ unconfirmed: u }: MetricClaim): number => (u === undefined ? 0 : 2 * u.agreeing > u.seeds ? 1 : 2);
  return [0, 1, 2].map((group) => claims.filter((claim) => groupOf(claim) === group));
}

/** Puts the median latency first, or else the command whose change is the median one. The largest change is often caused by a retry. */
function withTypicalFirst<C extends MetricClaim>(claims: readonly C[]): readonly C[] {
  const notable = claims.filter(({ sides }) => isNotable(sides));
  const candidates = (notable.length > 0 ? notable : claims).toSorted(byFactor);
  const typical = candidates.find(({ kind }) => kind === 'latency') ?? candidates[candidates.length >> 1];
  return typical === undefined ? [] : [typical, ...claims.filter((claim) => claim !== typical)];
}

/** The replies or the longest pause are more serious than latency if their factor is this many times larger. */
const SERIOUS_RATIO = 2;

function isMoreSerious({ kind, sides }: MetricClaim, latency: MetricClaim | undefined): boolean {
  if (latency === undefined || ratioOf(sides) > SERIOUS_RATIO * ratioOf(latency.sides)) return true;
  // A lower median misleads if its run has fewer replies, because the slowest commands may be the unanswered ones.
  return kind === 'replies' && latency.kind === 'latency' && isNotable(sides) && directionOf(sides) === directionOf(latency.sides);
}

/** Latency comes first, unless something more serious differs. What other seeds do not confirm comes last. */
function orderClientClaims(claims: readonly MetricClaim[]): readonly MetricClaim[] {
  return groupBySeedAgreement(claims).flatMap((group) => {
    const latencies = withTypicalFirst(group.filter(isLatencyClaim));
    const others = group.filter(({ kind }) => kind === 'replies' || kind === 'silence').toSorted(byFactor);
    const serious = others.filter((claim) => isMoreSerious(claim, latencies[0]));
    return [...serious, ...latencies, ...others.filter((claim) => !serious.includes(claim))];
  });
}
