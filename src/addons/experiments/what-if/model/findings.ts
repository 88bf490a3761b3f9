// Compares the results of the same actions in two runs. Produces verifiable findings, most significant first. A pure function of the data
// collected from the runs' events.
import {
  formatDuration,
  pluralize,
  formatAddress,
  formatInteger,
  formatTime,
  phrase,
  type Micros,
  type Slot,
  formatInSlot,
} from '../../../../base/index.ts';
import { nameLimits } from '../../../../core/claims/load-causes.ts';
import type { LoadLimit } from '../../../../core/metrics/load/load-report.ts';
import { formatNodeNames } from '../../../../core/narration/narration-helpers.ts';
import type { WorldConfig, Violation } from '../../../../core/sim/types.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { formatOperation, formatEntry, NOOP } from '../../../../consensus/index.ts';
import { formatOneDecimal, type SeedRepetitions } from './seed-repetitions.ts';
import type { ActionReplayResult } from './replay-actions.ts';
import { runMetricsOf, type ChosenSlotRecord, type ElectionRecord, type RunMetricName, type RunOutcomeTracker } from './run-outcome.ts';
import type { Rescue, WriteOutcome } from './write-outcomes.ts';
import { describeWhatIfAction, type WhatIfActions } from './what-if-actions.ts';
import { invariantNameOf } from '../../../../core/view/labels.ts';

export interface CompletedRunResult {
  readonly config: WorldConfig;
  readonly outcomes: RunOutcomeTracker;
  readonly writes: readonly WriteOutcome[];
  readonly violation: Violation | null;
  /** True if the run halted before the end of the comparison. */
  readonly stopped: boolean;
  /** What limits the throughput at the end of the run, if that is established. */
  readonly limits: readonly LoadLimit[];
}

/** One finding of a what-if comparison. In each pair, the first value belongs to the original run. */
export type WhatIfFinding = { readonly text: string } &
  /** The action at this index cannot be performed in the alternative run. */
  (
    | { readonly kind: 'ends'; readonly step: number }
    /** The number of actions skipped because their target does not exist in the other protocol's run. */
    | { readonly kind: 'skipped'; readonly count: number }
    /** Reported when the runs use different protocols: a summary of each run, even if the summaries are equal. */
    | { readonly kind: 'protocols' }
    /** An invariant is violated in only one run, or the two runs violate different invariants. */
    | { readonly kind: 'violation'; readonly found: RunPair<Violation | null> }
    | { readonly kind: 'fate'; readonly found: RunPair<WriteOutcome> }
    | { readonly kind: RunMetricName; readonly found: RunPair<number> }
  );

export type RunPair<T> = readonly [T, T];

/** Minimum number of replies needed to compare throughput. */
const MIN_REPLIES = 10;
/** Without results from other seeds, a metric is mentioned only if its values in the two runs differ by at least this factor. */
const NOTABLE_RATIO = 1.15;

/** The texts call the original run "this run". They mention the alternative run first, because the user asked about it. */
export function compareRunResults(
  [a, b]: RunPair<CompletedRunResult>,
  actions: WhatIfActions,
  { ends, skipped }: ActionReplayResult,
  repetitions: SeedRepetitions | null,
): readonly WhatIfFinding[] {
  const findings: WhatIfFinding[] = [];
  const changesProtocol = a.config.protocol !== b.config.protocol;
  if (ends !== null) {
    const text = `The other run cannot perform the action “${describeWhatIfAction(actions[ends.step]!)}”. ${ends.why}`;
    findings.push({ kind: 'ends', step: ends.step, text });
  }
  if (changesProtocol && skipped.length > 0) {
    const text = `The other run skipped ${pluralize(skipped.length, 'action')}, so the runs differ in more than the protocol. The list of actions gives the reasons.`;
    findings.push({ kind: 'skipped', count: skipped.length, text });
  }
  if (a.violation?.invariant !== b.violation?.invariant)
    findings.push({ kind: 'violation', found: [a.violation, b.violation], text: describeViolations(a.violation, b.violation) });
  const fates = mostSignificantWrite(a.writes, b.writes);
  const fate: WhatIfFinding[] = fates === null ? [] : [{ kind: 'fate', found: fates, text: describeWriteOutcomes(fates) }];
  if (changesProtocol) return [{ kind: 'protocols', text: [a, b].map(summarizeRun).join('\n') }, ...findings, ...fate];
  const rest = a.stopped || b.stopped ? [] : [...metricFindings(a, b, repetitions)];
  const faster = rest.filter((c) => c.kind === 'pace' && Math.max(...c.found) >= 2 * Math.min(...c.found));
  // Report a twofold throughput difference before a client write whose outcome is the same in both runs.
  const leading = fates !== null && haveSameOutcome(fates) ? [...faster, ...fate] : [...fate, ...faster];
  return [...findings, ...leading, ...rest.filter((c) => !faster.includes(c))];
}

const haveSameOutcome = ([x, y]: RunPair<WriteOutcome>): boolean =>
  x.fate.kind === y.fate.kind && (x.answeredAt === null) === (y.answeredAt === null);

function* metricFindings(a: CompletedRunResult, b: CompletedRunResult, repetitions: SeedRepetitions | null): Generator<WhatIfFinding> {
  const hasEnough = (total: 'acknowledged' | 'commands'): boolean => [a, b].every((run) => run.outcomes.meter.totals[total] >= MIN_REPLIES);
  const bothDurations = (x: Micros, y: Micros): string => `${formatDuration(y)} in the other run and ${formatDuration(x)} in this run`;
  /** Describes each metric's values, in order of significance, or returns false if they are not worth reporting. */
  const descriptions: Readonly<Record<RunMetricName, (x: number, y: number) => string | false>> = {
    elections: (x, y) => `In the other run ${describeElections(y)}, in this run ${x === 0 ? 'none' : x}.`,
    pace: (x, y) => hasEnough('acknowledged') && `${describeThroughput(x, y)}${describeLimits(a, b)}.`,
    latency: (x, y) => !hasEnough('acknowledged') && `Median latency is ${bothDurations(x, y)}.`,
    silence: (x, y) => Math.max(x, y) > a.config.electionTimeoutMicros && `The longest pause between replies is ${bothDurations(x, y)}.`,
    messages: (x, y) =>
      hasEnough('commands') &&
      `A command costs ${formatOneDecimal(y)} messages between nodes in the other run and ${formatOneDecimal(x)} in this run.`,
  };
  const [original, alternative] = [runMetricsOf(a.outcomes), runMetricsOf(b.outcomes)];
  for (const kind of Object.keys(descriptions) as RunMetricName[]) {
    const [x, y] = [original[kind], alternative[kind]];
    if (x === null || y === null || x === y) continue;
    const isNotable =
      repetitions?.kind === 'measured'
        ? repetitions.metrics.some((m) => m.name === kind && m.order === (y > x ? 'higher' : 'lower'))
        : ratioOf(x, y) > NOTABLE_RATIO;
    const text = isNotable && descriptions[kind](x, y);
    if (text !== false) yield { kind, found: [x, y], text };
  }
}

const ratioOf = (a: number, b: number): number => Math.max(a, b) / Math.min(a, b);

/**
 * Picks the client write to report: a write whose outcomes differ (the user's own first), or that outlived its leader. Null if
 * there is none.
 */
function mostSignificantWrite(a: readonly WriteOutcome[], b: readonly WriteOutcome[]): RunPair<WriteOutcome> | null {
  const others = new Map(b.map((write) => [write.name, write]));
  let best: { readonly fates: RunPair<WriteOutcome>; readonly weight: number } | null = null;
  for (const x of a) {
    const y = others.get(x.name);
    if (y === undefined || formatOperation(x.operation) !== formatOperation(y.operation)) continue;
    const weight = significanceOf(x, y);
    if (weight > (best?.weight ?? 0)) best = { fates: [x, y], weight };
  }
  return best?.fates ?? null;
}

const breaksPromise = ({ answeredAt, fate }: WriteOutcome): boolean =>
  answeredAt !== null && (fate.kind === 'lost' || fate.kind === 'diverged');

/** Ranks a write for the report, or returns 0 to omit it. A simulated client's write that is merely open in one run is omitted. */
function significanceOf(x: WriteOutcome, y: WriteOutcome): number {
  const rank = (weight: number): number => weight + (x.own ? 1 : 0);
  const isDecided = x.fate.kind !== 'open' && y.fate.kind !== 'open';
  if (breaksPromise(x) !== breaksPromise(y)) return rank(10);
  if (breaksPromise(x)) return rank(8);
  if (isDecided && x.fate.kind !== y.fate.kind) return rank(6);
  if (isDecided && [x, y].some(({ rescue, fate }) => rescue !== null || fate.kind === 'retried')) return rank(2);
  return x.own && (x.answeredAt === null) !== (y.answeredAt === null) ? rank(4) : 0;
}

const describeElections = (n: number): string =>
  n === 0 ? 'no leader was elected' : n === 1 ? '1 leader was elected' : `${n} leaders were elected`;

function summarizeRun({ config, outcomes: { meter, silence } }: CompletedRunResult): string {
  const { acknowledged, elections } = meter.totals;
  const latency = meter.latency().p50Micros;
  const times = latency === null ? '' : `, median latency ${formatDuration(latency)}, longest pause ${formatDuration(silence)}`;
  return `${termsOf(config).title}: ${pluralize(acknowledged, 'reply', 'replies')}${times}, ${pluralize(elections, 'leader')}.`;
}

function describeViolations(original: Violation | null, alternative: Violation | null): string {
  if (alternative === null)
    return `In the other run all invariants hold. In this run ${invariantNameOf(original!.invariant)} is violated: ${original!.says}`;
  const also = original === null ? 'In this run all invariants hold.' : `In this run ${invariantNameOf(original.invariant)} is violated.`;
  return `In the other run ${invariantNameOf(alternative.invariant)} is violated: ${alternative.says} ${also}`;
}

function describeWriteOutcomes([original, alternative]: RunPair<WriteOutcome>): string {
  const operationText = formatOperation(alternative.operation);
  const [a, b] = [describeWriteOutcome(original), describeWriteOutcome(alternative)];
  return a === b ? `In both runs ${operationText} ${b}.` : `In the other run ${operationText} ${b}. In this run it ${a}.`;
}

// Example: "was acknowledged and survived, because n3 reported its vote".
function describeWriteOutcome(write: WriteOutcome): string {
  const { answeredAt, fate, protocol } = write;
  const isAnswered = answeredAt !== null;
  const t = termsOf({ protocol });
  switch (fate.kind) {
    case 'kept':
      return describeKeptWrite(write);
    case 'retried':
      return `took effect only because its client retried: its first entry, ${formatInSlot(fate.firstSlot, t)}, ${fate.isFirstLost ? 'was lost' : 'is not applied'}`;
    case 'diverged':
      return `${isAnswered ? 'was acknowledged, but took effect' : 'was not answered, and took effect'} only on some nodes: another entry took its place in the log of ${formatNodeNames(fate.replacedOn)}`;
    case 'lost':
      return `${isAnswered ? 'was acknowledged and lost' : 'was lost, and its client is still waiting'}: ${fate.isReplaced ? 'another entry took its place in the log' : 'no node has a copy of it'}`;
    case 'open':
      return isAnswered ? 'was acknowledged, but no running node has executed it' : 'was never answered';
  }
}

function describeKeptWrite({ answeredAt, rescue }: WriteOutcome): string {
  if (rescue === null) return answeredAt === null ? 'took effect, and its client was not answered' : 'was acknowledged and kept';
  const reason = describeRescue(rescue);
  if (answeredAt === null) return `took effect, ${reason}, and its client was not answered`;
  return answeredAt < rescue.at ? `was acknowledged and survived, ${reason}` : `survived, ${reason}; then it was acknowledged`;
}

function describeRescue({ leader, reporters }: Rescue): string {
  const others = reporters.filter((n) => n !== leader);
  if (others.length === 0) return `because ${formatAddress(leader)}, the new leader, had it in its log`;
  const reported =
    others.length === 1
      ? `${formatAddress(others[0]!)} reported its ${phrase('vote')}`
      : `${formatNodeNames(others)} reported their ${phrase('votes')}`;
  return `because ${reported} to ${formatAddress(leader)}, the new leader`;
}

function describeThroughput(original: number, alternative: number): string {
  const ratio = ratioOf(original, alternative);
  const counts = `${pluralize(alternative, 'reply', 'replies')}, against ${formatInteger(original)} in this run`;
  if (ratio < 2) return `The other run has ${counts}`;
  return `The other run is ${formatOneDecimal(ratio)} times ${alternative > original ? 'faster' : 'slower'}: ${counts}`;
}

/** Names the other run's limit at its end, as the steps would. */
function describeLimits({ limits: original }: CompletedRunResult, { limits, config }: CompletedRunResult): string {
  if (limits.length === 0) return '';
  return `. At its end, ${nameLimits(limits, termsOf(config), original.length === 0 ? undefined : original[0] === limits[0] ? 'still' : 'now')}`;
}

// Finds where two runs first differ. A difference in outcome takes priority over a difference in timing. Leaders are compared in election
// order, and chosen entries slot by slot.
const NOOP_TEXT = formatEntry(NOOP);

export interface RunDifference {
  /** The time of the difference in each run, or null if the event does not occur in that run. `at` is the earlier time. */
  readonly times: RunPair<Micros | null>;
  readonly at: Micros;
  readonly description: string;
}

/** What happened in one run at a point where the runs are compared, and when. `outcome` is equal if only the timing differs. */
interface Milestone {
  readonly at: Micros | null;
  readonly outcome: string;
  readonly text: string;
}

/** Returns null if the runs do not differ. Times have microsecond precision, because they may be close. */
export function firstRunDifference(a: RunOutcomeTracker, b: RunOutcomeTracker): RunDifference | null {
  const timeOf = ([x, y]: RunPair<Milestone>): Micros => Math.min(x.at ?? Infinity, y.at ?? Infinity);
  const pairs = [...correspondingMilestones(a, b)].sort((p, q) => timeOf(p) - timeOf(q));
  const pair = pairs.find(([x, y]) => x.outcome !== y.outcome) ?? pairs.find(([x, y]) => x.at !== y.at);
  if (pair === undefined) return null;
  const [x, y] = pair;
  const withTime = ({ text, at }: Milestone): string => (at === null ? text : `${text}, at ${formatTime(at)} ms`);
  const description =
    x.outcome === y.outcome
      ? `In both runs ${x.text}: in this run at ${formatTime(x.at!)} ms, in the other at ${formatTime(y.at!)} ms.`
      : `In this run ${withTime(x)}; in the other ${withTime(y)}.`;
  return { times: [x.at, y.at], at: timeOf(pair), description };
}

function* correspondingMilestones(a: RunOutcomeTracker, b: RunOutcomeTracker): Generator<RunPair<Milestone>> {
  const milestone = (at: Micros | null, text: string): Milestone => ({ at, text, outcome: text });
  const checks = ({ violatedAt }: RunOutcomeTracker): Milestone =>
    milestone(violatedAt, violatedAt === null ? 'all invariants hold' : 'an invariant is violated');
  if ((a.violatedAt === null) !== (b.violatedAt === null)) yield [checks(a), checks(b)];
  const election = (e: ElectionRecord | undefined): Milestone =>
    e === undefined ? milestone(null, 'no further leader is elected') : milestone(e.at, `${formatAddress(e.node)} becomes leader`);
  for (let i = 0; i < Math.max(a.elected.length, b.elected.length); i++) {
    yield [election(a.elected[i]), election(b.elected[i])];
    if (a.elected[i]?.node !== b.elected[i]?.node) break;
  }
  // A slot that is chosen in only one run so far is not a difference.
  for (const [x, y] of correspondingChoices(a, b)) yield [choiceMilestone(x), choiceMilestone(y)];
}

type Choice = readonly [Slot, ChosenSlotRecord];

// Protocols insert no-ops at different points, so runs of different protocols are matched by the order of their other entries.
function correspondingChoices(a: RunOutcomeTracker, b: RunOutcomeTracker): readonly (readonly [Choice, Choice])[] {
  const protocolOf = ({ choices }: RunOutcomeTracker) => choices.values().next().value?.protocol;
  if (protocolOf(a) === protocolOf(b))
    return [...a.choices].flatMap((x) => (b.choices.has(x[0]) ? [[x, [x[0], b.choices.get(x[0])!]] as const] : []));
  const withoutNoOps = ({ choices }: RunOutcomeTracker): Choice[] =>
    [...choices].filter(([, c]) => c.entry !== NOOP_TEXT).sort(([s], [t]) => s - t);
  const [xs, ys] = [withoutNoOps(a), withoutNoOps(b)];
  return xs.slice(0, ys.length).map((x, i) => [x, ys[i]!]);
}

function choiceMilestone([slot, { at, entry, protocol }]: Choice): Milestone {
  const t = termsOf({ protocol });
  return { at, outcome: entry, text: `${entry === NOOP_TEXT ? 'a no-op' : entry} is ${t.choose.participle} ${formatInSlot(slot, t)}` };
}
