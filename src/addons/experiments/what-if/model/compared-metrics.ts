// Chooses the metrics by which two runs are compared. The verdict and the repetitions with other seeds use the same ones.
import { isNotableDifference } from '../../../../core/metrics/seed-statistics.ts';
import type { CommandId, Operation } from '../../../../consensus/index.ts';
import { mapPair, type Pair } from '../../../../core/compare/comparison.ts';
import { RUN_METRIC_NAMES, runMetricsOf, type RunMetricName, type RunOutcomeTracker } from './run-outcome.ts';

/** Among fewer commands, one retry or failover can decide a median or a mean. */
export const MIN_COMMANDS = 10;
/** Among many commands, at most this many of the user's are compared one by one. */
const MAX_SINGLE_COMMANDS = 3;

export const ratioOf = (values: Pair<number>): number => (values[0] === values[1] ? 1 : Math.max(...values) / Math.min(...values));

/** Null stands for a metric that one of the runs has no data for. */
export const isNotable = (values: Pair<number> | null): boolean => values !== null && isNotableDifference(values);

/** The latency of one of the user's commands. */
interface CommandMetric {
  readonly name: 'command';
  /** Identifies the command in runs with other seeds, as the nth one with its operation. */
  readonly key: string;
  readonly ids: Pair<CommandId>;
  readonly operation: Operation;
  /** The latencies in the two displayed runs, in microseconds. */
  readonly shown: Pair<number>;
}

/** `shown` has the values in the two runs that the user sees, or is null if one of them has no data. */
export type ComparedMetric = { readonly name: RunMetricName; readonly shown: Pair<number> | null } | CommandMetric;

export function measureMetric(metric: ComparedMetric, run: RunOutcomeTracker): number | null {
  if (metric.name !== 'command') return runMetricsOf(run)[metric.name];
  return run.userCommands.find(({ key }) => key === metric.key)?.micros ?? null;
}

/** With few replies, the user's commands replace the median latency. With many, they add a difference that the median lacks. */
export function listComparedMetrics(runs: Pair<RunOutcomeTracker>): readonly ComparedMetric[] {
  const [original, changed] = mapPair(runs, runMetricsOf);
  const commands = listCommandMetrics(runs);
  const hasFewReplies = runs.some(({ meter }) => meter.totals.acknowledged < MIN_COMMANDS);
  return RUN_METRIC_NAMES.flatMap((name): readonly ComparedMetric[] => {
    const [x, y] = [original[name], changed[name]];
    const metric = { name, shown: x === null || y === null ? null : ([x, y] as const) };
    if (name !== 'latency') return [metric];
    if (hasFewReplies && commands.length > 0) return commands;
    if (isNotable(metric.shown)) return [metric];
    const notable = commands.filter(({ shown }) => isNotable(shown)).toSorted((a, b) => ratioOf(b.shown) - ratioOf(a.shown));
    return [metric, ...notable.slice(0, MAX_SINGLE_COMMANDS)];
  });
}

/** Lists the user's commands that have a reply in both runs. */
function listCommandMetrics([original, changed]: Pair<RunOutcomeTracker>): readonly CommandMetric[] {
  const others = new Map(changed.userCommands.map((command) => [command.key, command]));
  return original.userCommands.flatMap(({ key, id, operation, micros }): CommandMetric[] => {
    const other = others.get(key);
    if (micros === null || other === undefined || other.micros === null) return [];
    return [{ name: 'command', key, ids: [id, other.id], operation, shown: [micros, other.micros] }];
  });
}
