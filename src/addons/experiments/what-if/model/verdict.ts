// Chooses the claims of a what-if verdict from the results of both runs. The effects of the change come before what the runs share.
import type { Micros } from '../../../../base/index.ts';
import { formatCommandId, formatOperation } from '../../../../consensus/index.ts';
import { mapPair, type Pair } from '../../../../core/compare/comparison.ts';
import type { Harm } from '../../../../core/harm/harm.ts';
import type { LoadLimit } from '../../../../core/metrics/load/load-report.ts';
import type { Violation, WorldConfig } from '../../../../core/sim/types.ts';
import { runMetricsOf, type RunMetricName, type RunOutcomeTracker } from './run-outcome.ts';
import type { SeedRepetitions } from './seed-repetitions.ts';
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

/** An average over fewer commands says little about a typical one. */
const MIN_COMMANDS = 10;
/** Without results from other seeds, a metric is mentioned only if its values in the two runs differ by more than this factor. */
export const NOTABLE_RATIO = 1.15;

const ratioOf = (values: Pair<number>): number => (values[0] === values[1] ? 1 : Math.max(...values) / Math.min(...values));

/** The first claim always says what effect the change has, or that it has little. */
export function judgeRuns(results: Results, until: Micros, repetitions: SeedRepetitions | null): readonly VerdictClaim[] {
  const safety = listSafetyClaims(results);
  const write = findWriteClaim(results);
  const halts = mapPair(results, ({ halt }) => halt);
  const isHalted = halts.some((halt) => halt !== null);
  const changesSafety = safety.some(({ isEffect }) => isEffect);
  // Other seeds are measured only while all invariants hold, so they say nothing about a change that decides whether they do.
  const seeds: VerdictClaim[] = repetitions === null || changesSafety || isHalted ? [] : [{ kind: 'seeds', repetitions }];
  const findings = [...safety, ...(write === null ? [] : [write])];
  const effects: VerdictClaim[] = [
    ...(isHalted ? [{ kind: 'halt', sides: halts } as const] : []),
    ...findings.filter(({ isEffect }) => isEffect).map(({ claim }) => claim),
    ...(isHalted ? [] : listMetricClaims(results, seeds.length === 0 ? null : repetitions)),
  ];
  const rest: VerdictClaim[] = findings.filter(({ isEffect }) => !isEffect).map(({ claim }) => claim);
  const span: VerdictClaim = { kind: 'span', until };
  if (effects.length > 0) return [...effects, ...rest, ...seeds, span];
  if (repetitions?.kind === 'measured') return [...seeds, describeReplies(results), ...rest, span];
  return [{ kind: 'similar', sides: describeReplies(results).sides }, ...rest, ...seeds, span];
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

const describeReplies = (results: Results): VerdictClaim<'replies'> => ({
  kind: 'replies',
  sides: mapPair(results, ({ outcomes }) => outcomes.meter.totals.acknowledged),
  limits: mapPair(results, ({ limits }) => limits),
});

/** Returns the metrics that differ notably, the largest factor first. */
function listMetricClaims(results: Results, repetitions: SeedRepetitions | null): readonly VerdictClaim[] {
  const [original, changed] = mapPair(results, ({ outcomes }) => runMetricsOf(outcomes));
  const valuesOf = (name: RunMetricName): Pair<number> | null => {
    const [x, y] = [original[name], changed[name]];
    if (x === null || y === null || x === y) return null;
    const isNotable =
      repetitions?.kind === 'measured'
        ? repetitions.metrics.some((metric) => metric.name === name && metric.order === (y > x ? 'higher' : 'lower'))
        : ratioOf([x, y]) > NOTABLE_RATIO;
    return isNotable ? [x, y] : null;
  };
  const [silence, elections, messages] = (['silence', 'elections', 'messages'] as const).map(valuesOf);
  const replies = describeReplies(results);
  // Among a few commands, the median is lower in the run whose slowest commands have no reply.
  const isComparable = Math.min(...replies.sides) >= MIN_COMMANDS || ratioOf(replies.sides) <= NOTABLE_RATIO;
  const hasMedians = isComparable && original.latency !== null && changed.latency !== null;
  const latency = hasMedians ? valuesOf('latency') : null;
  const command = hasMedians ? null : findCommandClaim(results);
  const isOutage = (waits: Pair<Micros>): boolean => Math.max(...waits) > results[0].config.electionTimeoutMicros;
  const hasManyCommands = results.every(({ outcomes }) => outcomes.meter.totals.commands >= MIN_COMMANDS);
  const forClients = [
    valuesOf('pace') && replies,
    latency && ({ kind: 'latency', sides: latency } as const),
    command,
    silence && isOutage(silence) ? ({ kind: 'silence', sides: silence } as const) : null,
  ];
  const forCluster = [
    elections && ({ kind: 'elections', sides: elections } as const),
    messages && hasManyCommands ? ({ kind: 'messages', sides: messages } as const) : null,
  ];
  return [forClients, forCluster].flatMap((claims) =>
    claims.flatMap((claim) => claim ?? []).toSorted((a, b) => ratioOf(b.sides) - ratioOf(a.sides)),
  );
}

/** The median omits the commands that wait for the first election, so a short run can have none. */
function findCommandClaim([a, b]: Results): VerdictClaim<'command'> | null {
  const others = new Map(b.outcomes.userReplies.map((reply) => [formatCommandId(reply.id.session, reply.id.sequence), reply]));
  const claims = a.outcomes.userReplies.flatMap(({ id, operation, micros }): VerdictClaim<'command'>[] => {
    const other = others.get(formatCommandId(id.session, id.sequence));
    const isSame = other !== undefined && formatOperation(other.operation) === formatOperation(operation);
    return isSame && ratioOf([micros, other.micros]) > NOTABLE_RATIO
      ? [{ kind: 'command', id, operation, sides: [micros, other.micros] }]
      : [];
  });
  return claims.toSorted((x, y) => ratioOf(y.sides) - ratioOf(x.sides))[0] ?? null;
}
