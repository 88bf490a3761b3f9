// The metrics by which a what-if comparison compares two runs.
import type { RunOutcomeTracker } from './run-outcome.ts';

export const RUN_METRIC_NAMES = ['pace', 'latency', 'silence', 'elections', 'messages'] as const;
export type RunMetricName = (typeof RUN_METRIC_NAMES)[number];

/**
 * `pace`: number of client replies. `latency`: median latency. `silence`: longest period without a reply. `elections`: number of leaders
 * elected. `messages`: Phase 1 and Phase 2 messages per command. A metric is null if the run has no data for it.
 */
export type RunMetrics = Readonly<Record<RunMetricName, number | null>>;

export const runMetricsOf = ({ meter, silence, elected }: RunOutcomeTracker): RunMetrics => ({
  pace: meter.totals.acknowledged,
  latency: meter.latency().p50Micros,
  silence: silence === 0 ? null : silence,
  elections: elected.length,
  messages: meter.totals.commands === 0 ? null : meter.perCommand('phase1') + meter.perCommand('phase2'),
});
