// Repeats a what-if comparison with other seeds, to tell the effect of the change from chance. For each seed, the actions are replayed with
// and without the change, and both runs are measured up to the same virtual time.
import { capitalize, formatDuration, formatWordList, type EventNumber, type Micros } from '../../../../base/index.ts';
import type { Operation } from '../../../../consensus/index.ts';
import { nameKey, nameOperation } from '../../../../core/claims/entry-names.ts';
import { mapPair, type Pair } from '../../../../core/compare/comparison.ts';
import { Moment } from '../../../../core/history/moment.ts';
import {
  compareSamples,
  MIN_SEEDS,
  formatSampleRange,
  sampleMean,
  SEED_RULE_TEXT,
  type SeedSample,
} from '../../../../core/metrics/seed-statistics.ts';
import { applyConfigChange, configChangeToInputs, type ConfigChange } from '../../../../core/scenario/config-change.ts';
import type { RunHeader } from '../../../../core/sim/types.ts';
import { adaptActionToOtherProtocol, type WhatIfActions, type WhatIfAction } from './what-if-actions.ts';
import { replayWhatIfActions, type ReplayForkPoint, type ActionReplayResult } from './replay-actions.ts';
import { EVENTS_PER_YIELD } from './run-builder.ts';
import { isNotable, measureMetric, type ComparedMetric } from './compared-metrics.ts';
import { RunOutcomeTracker, type RunMetricName } from './run-outcome.ts';

type ForkEvent = Pick<WhatIfAction, 'event' | 'at'>;

export interface RepetitionPlan {
  readonly header: RunHeader;
  readonly actions: WhatIfActions;
  readonly change: ConfigChange;
  /** Indexes of the actions that the changed run omits. */
  readonly omittedActionIndexes: readonly number[];
  /** The point of the original run from which the change applies, or null for the start. */
  readonly fork: ForkEvent | null;
  /** Both runs are measured up to `until`, and for at least `settleMicros` after their last action. */
  readonly until: Micros;
  readonly settleMicros: Micros;
  /** Total number of events in the original pair of runs. */
  readonly events: number;
  readonly metrics: readonly ComparedMetric[];
}

export interface MetricOverSeeds {
  readonly metric: ComparedMetric;
  /** The values without and with the change. */
  readonly samples: Pair<SeedSample>;
  /**
   * The order of the values with the change, relative to the values without it. If the test establishes no order, the result is
   * `inconclusive` when the means or the runs shown differ notably, and `no-difference` otherwise.
   */
  readonly order: 'higher' | 'lower' | 'inconclusive' | 'no-difference';
}

export type SeedRepetitions =
  /** `seeds` of the `tried` seeds could be measured. `metrics` omits a metric for which too few seeds have data. */
  | { readonly kind: 'measured'; readonly seeds: number; readonly tried: number; readonly metrics: readonly MetricOverSeeds[] }
  /** `not-repeatable`: with too many seeds, an action could not be performed or an invariant failed. */
  | { readonly kind: 'too-long' | 'not-repeatable' };

const MAX_SEEDS = 10;
/** Limit on the events of all repeated runs together, which keeps the comparison within a few seconds. */
const EVENT_BUDGET = 400_000;

type MeasuredPair = Pair<RunOutcomeTracker>;

/** Yields event counts, for progress reporting. */
export function* repeatWithOtherSeeds(plan: RepetitionPlan): Generator<EventNumber, SeedRepetitions> {
  const tried = Math.min(MAX_SEEDS, Math.floor(EVENT_BUDGET / plan.events));
  if (tried < MIN_SEEDS) return { kind: 'too-long' };
  const pairs: MeasuredPair[] = [];
  for (let seed = 1, failed = 0; seed <= tried; seed++) {
    const pair = yield* measurePair(plan, seed);
    if (pair !== null) pairs.push(pair);
    else if (tried - ++failed < MIN_SEEDS) return { kind: 'not-repeatable' };
  }
  return { kind: 'measured', seeds: pairs.length, tried, metrics: plan.metrics.flatMap((metric) => compareMetric(pairs, metric)) };
}

function compareMetric(pairs: readonly MeasuredPair[], metric: ComparedMetric): readonly MetricOverSeeds[] {
  const complete = pairs.map((pair) => mapPair(pair, (run) => measureMetric(metric, run))).filter((values) => !values.includes(null));
  if (complete.length < MIN_SEEDS) return [];
  const samples = [complete.map(([a]) => a!), complete.map(([, b]) => b!)] as const;
  const order = compareSamples(samples[1], samples[0]);
  if (order === 'higher' || order === 'lower') return [{ metric, samples, order }];
  return [{ metric, samples, order: [metric.shown, mapPair(samples, sampleMean)].some(isNotable) ? 'inconclusive' : 'no-difference' }];
}

/** Returns null if the actions cannot be completed with this seed, or if an invariant fails. */
function* measurePair(plan: RepetitionPlan, seed: number): Generator<EventNumber, MeasuredPair | null> {
  const { actions, change, omittedActionIndexes, fork } = plan;
  const header = { ...plan.header, config: { ...plan.header.config, seed } };
  const start = fork === null ? undefined : yield* replayUpToFork(header, actions, fork);
  if (start === null) return null;
  const steps = actions.map((step) => (step.event < (fork?.event ?? 0) ? null : step));
  const original = yield* replayWhatIfActions(header, steps, start);
  if (original.ends !== null) return null;
  const changedHeader = start === undefined ? { ...header, config: { ...applyConfigChange(header.config, change), seed } } : header;
  const changesProtocol = changedHeader.config.protocol !== header.config.protocol;
  const changedSteps = steps.map((step, i): WhatIfAction | null => {
    if (step === null || omittedActionIndexes.includes(i)) return null;
    if (!changesProtocol || step.hasEditedTrigger === true) return step;
    const at = original.done.find((action) => action.step === i)?.at;
    return at === undefined ? null : adaptActionToOtherProtocol({ ...step, at });
  });
  const changedStart = start && { ...start, inputs: configChangeToInputs(start.moment.world.config, change) };
  const changed = yield* replayWhatIfActions(changedHeader, changedSteps, changedStart);
  if (changed.ends !== null) return null;
  if (changesProtocol && changed.skipped.length > 0) {
    // Both protocols must face the same faults, so neither run performs an action that one of them has to skip.
    const kept = actions.filter((_, i) => !changed.skipped.some(({ step }) => step === i));
    return yield* measurePair(
      { ...plan, actions: kept, omittedActionIndexes: omittedActionIndexes.map((i) => kept.indexOf(actions[i]!)) },
      seed,
    );
  }
  const until = Math.max(plan.until, ...[original, changed].map(({ done }) => (done.at(-1)?.at ?? 0) + plan.settleMicros));
  const a = yield* measureRun(original, start?.at ?? 0, until);
  const b = a && (yield* measureRun(changed, start?.at ?? 0, until));
  return a && b && [a, b];
}

function* replayUpToFork(header: RunHeader, actions: WhatIfActions, fork: ForkEvent): Generator<EventNumber, ReplayForkPoint | null> {
  const earlierSteps = actions.filter((step) => step.event < fork.event);
  const { journal, ends } = yield* replayWhatIfActions(header, earlierSteps);
  if (ends !== null) return null;
  const at = Math.max(fork.at, journal.at(-1)?.at ?? 0);
  const moment = Moment.first(header);
  while ((moment.nextAt(journal) ?? Infinity) <= at) {
    moment.step(journal);
    if (moment.event % EVENTS_PER_YIELD === 0) yield moment.event;
  }
  return { moment, journal, at, inputs: [] };
}

function* measureRun(
  { header, journal }: ActionReplayResult,
  changedAt: Micros,
  until: Micros,
): Generator<EventNumber, RunOutcomeTracker | null> {
  const moment = Moment.first(header);
  const tracker = new RunOutcomeTracker();
  tracker.meter.extendWarmUp(changedAt);
  while ((moment.nextAt(journal) ?? Infinity) <= until) {
    tracker.observe(moment.step(journal)!, moment);
    if (moment.violation !== null || moment.event > EVENT_BUDGET) return null;
    if (moment.event % EVENTS_PER_YIELD === 0) yield moment.event;
  }
  tracker.closeSilentPeriod(until, moment.world);
  return tracker;
}

// Describes the results of repeating a what-if comparison with other seeds.

export const formatOneDecimal = (n: number): string => String(Math.round(n * 10) / 10);

const METRIC_TEXTS: Readonly<Record<RunMetricName, { readonly label: string; readonly format: (value: number) => string }>> = {
  pace: { label: 'Replies', format: formatOneDecimal },
  latency: { label: 'Median latency', format: formatDuration },
  silence: { label: 'Longest pause', format: formatDuration },
  elections: { label: 'Leaders elected', format: formatOneDecimal },
  messages: { label: 'Messages per command', format: formatOneDecimal },
};

const nameCommand = (operation: Operation): string =>
  operation.op === 'get' ? `the read of ${nameKey(operation)}` : nameOperation(operation);

const textsOf = (metric: ComparedMetric): (typeof METRIC_TEXTS)[RunMetricName] =>
  metric.name === 'command' ? { label: `Latency of ${nameCommand(metric.operation)}`, format: formatDuration } : METRIC_TEXTS[metric.name];

const ORDER_LABELS: Readonly<Record<MetricOverSeeds['order'], string>> = {
  higher: 'Higher',
  lower: 'Lower',
  inconclusive: 'Inconclusive',
  'no-difference': 'No measurable difference',
};

const FAILURE_TEXTS = {
  'too-long': 'The run is too long to repeat with other seeds.',
  'not-repeatable': 'Too many other seeds lead to an impossible action or an invariant violation.',
};

export function describeSeedRepetitions(repetitions: SeedRepetitions): string {
  if (repetitions.kind !== 'measured')
    return `${FAILURE_TEXTS[repetitions.kind]} The results come from one pair of runs, so the differences may be due to chance.`;
  const { seeds, metrics } = repetitions;
  const withOrder = (order: MetricOverSeeds['order']): readonly MetricOverSeeds[] => metrics.filter((m) => m.order === order);
  const [raised, lowered] = mapPair(['higher', 'lower'] as const, (order) => nameMetrics(withOrder(order), true));
  const [unchanged, open] = mapPair(['no-difference', 'inconclusive'] as const, (order) => nameMetrics(withOrder(order), false));
  const [first, ...others] = [
    raised && `the change raises ${raised}`,
    lowered && `the change lowers ${lowered}`,
    open && `the test is inconclusive for ${open}`,
    unchanged && `there is no measurable difference in ${unchanged}`,
  ].filter((clause) => clause !== '');
  return [`Over ${seeds} seeds, ${first!}.`, ...others.map((clause) => `${capitalize(clause)}.`)].join(' ');
}

/** Only the table has the means of the user's commands. Returns '' for no metrics. */
function nameMetrics(metrics: readonly MetricOverSeeds[], hasMeans: boolean): string {
  const commands = metrics.flatMap(({ metric }) => (metric.name === 'command' ? nameCommand(metric.operation) : []));
  const others = metrics.flatMap(({ metric, samples }) => {
    if (metric.name === 'command') return [];
    const { label, format } = METRIC_TEXTS[metric.name];
    const [before, after] = mapPair(samples, (sample) => format(sampleMean(sample)));
    return `${label.toLowerCase()}${hasMeans ? ` from ${before} to ${after}` : ''}`;
  });
  if (commands.length === 0) return formatWordList(others);
  const latencies = `the latency of ${formatWordList(commands)}`;
  return hasMeans && others.length > 0 ? `${latencies}, and ${formatWordList(others)}` : formatWordList([...others, latencies]);
}

/** Each row has the metric, its values without and with the change, and the result. */
export function buildSeedTable(repetitions: SeedRepetitions | null): { title: string; rows: string[][]; method: string } | null {
  if (repetitions?.kind !== 'measured') return null;
  const { seeds, tried, metrics } = repetitions;
  const rows = metrics.map(({ metric, samples, order }) => {
    const { label, format } = textsOf(metric);
    const cell = (sample: SeedSample): string => `${format(sampleMean(sample))} (${formatSampleRange(sample, format)})`;
    return [label, ...samples.map(cell), ORDER_LABELS[order]];
  });
  const omitted =
    seeds === tried ? '' : `, except ${tried - seeds} with which an action could not be performed or an invariant was violated`;
  return {
    title: `Mean and range over ${seeds} seeds`,
    rows,
    method: `The actions are replayed with seeds 1 to ${tried}${omitted}. If the protocols differ, both runs omit any action that one protocol cannot perform. The median latency excludes requests sent before the first election or before the change. ${SEED_RULE_TEXT} An inconclusive test does not show that the change has no effect.`,
  };
}
