// Compares measured metrics with the analytical model's predictions, in the same units. The model uses the configured cluster, network and
// disks.
import { formatInteger, formatDuration, type Terms } from '../../../base/index.ts';
import type { RecentMetrics } from '../../../core/metrics/counters.ts';
import type { ReadMode } from '../../../consensus/index.ts';
import type { WorldConfig } from '../../../core/sim/types.ts';
import { predictSteadyLoad, predictCapacity, findUnmodeledFeature } from '../../../core/metrics/performance-model.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { protocolUsesSetting, termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';

export interface MetricComparison {
  readonly name: string;
  readonly measured: string;
  /** Value measured before the last setting change, or '' if there is none. */
  readonly before: string;
  /** The analytical model's prediction, or '–' if there is none. */
  readonly model: string;
}

type MetricsFrame = Pick<Frame, 'config' | 'counters' | 'members' | 'leader'>;

const NONE = '–';

/** Formats a rate with about three significant digits: `8`, `12.4`, `0.25`. */
export const formatRate = (n: number): string => (n >= 1000 ? formatInteger(Math.round(n)) : String(Number(n.toPrecision(n < 1 ? 2 : 3))));

/** Returns null if too few commands have been answered since the last setting change. */
export function compareWithPredictedMetrics(
  frame: MetricsFrame,
): { readonly cost: readonly MetricComparison[]; readonly speed: readonly MetricComparison[] } | null {
  const recent = frame.counters.recent ?? null;
  if (recent === null) return null;
  const { config } = frame;
  const { before = null } = frame.counters;
  const model = modelOf(frame);
  const t = termsOf(config);
  const figure = (name: string, of: (f: RecentMetrics) => string, predicted: string): MetricComparison => ({
    name,
    measured: of(recent),
    before: before === null ? '' : of(before),
    model: predicted,
  });
  return {
    cost: [
      figure(`${t.phase1} messages`, (f) => perCommand(f, f.phase1), model.phase1),
      figure(`${t.phase2} messages`, (f) => perCommand(f, f.phase2), model.phase2),
      figure(
        `${t.phase1} round trips`,
        (f) => perCommand(f, f.phase1Rounds),
        config.election === 'basic' && protocolUsesSetting(config, 'election') ? '1' : '0',
      ),
      figure(`${t.phase2} round trips`, (f) => perCommand(f, f.phase2Rounds), config.batchSize > 1 ? model.rounds : '1'),
    ],
    speed: [
      figure('Throughput (per second)', (f) => formatRate(f.perSecond), model.perSecond),
      figure('Median latency', (f) => formatDuration(f.p50Micros), model.latency),
      figure('99th percentile latency', (f) => formatDuration(f.p99Micros), NONE),
    ],
  };
}

const perCommand = ({ commands }: RecentMetrics, n: number): string => (commands === 0 ? NONE : formatRate(n / commands));

/** Builds the config for the analytical performance model: only the current members, with the leader's disk listed first. */
export function toPredictionConfig({ config, members, leader }: MetricsFrame): WorldConfig {
  const order = leader === null ? members : [leader.node, ...members.filter((n) => n !== leader.node)];
  return { ...config, nodes: Math.max(1, members.length), nodeSyncMicros: order.map((n) => config.nodeSyncMicros[n - 1] ?? null) };
}

interface ModelPredictions {
  readonly phase1: string;
  readonly phase2: string;
  readonly rounds: string;
  readonly perSecond: string;
  readonly latency: string;
}

function modelOf(frame: MetricsFrame): ModelPredictions {
  const c = toPredictionConfig(frame);
  const { phase1, phase2, perSecond, latencyMicros } = predictSteadyLoad(c);
  const others = 2 * (c.nodes - 1);
  return {
    phase1: phase1 === null ? NONE : String(phase1),
    phase2: phase2 !== null ? String(phase2) : phase1 === null ? NONE : `${formatRate(others / c.batchSize)} to ${others}`,
    rounds: `${formatRate(1 / c.batchSize)} to 1`,
    perSecond: perSecond === null ? NONE : formatRate(perSecond),
    latency: latencyMicros === null ? NONE : formatDuration(latencyMicros),
  };
}

/**
 * Describes the predicted throughput for one command at a time and for a full pipelining window. Exceeding the former requires pipelining
 * or batching.
 */
export function describeThroughputLimits(frame: MetricsFrame): string {
  const unknown = findUnmodeledFeature(frame.config);
  if (unknown !== null) return `The model does not cover ${unknown}, so it predicts no throughput or latency for this run.`;
  const { serialCommandsPerSecond, pipelinedCommandsPerSecond, leaderMessages } = predictCapacity(toPredictionConfig(frame));
  const upperLimit =
    frame.config.election === 'basic'
      ? 'which is the limit in Basic mode'
      : `and ${formatRate(pipelinedCommandsPerSecond)} with a full window`;
  return (
    `The model predicts ${formatRate(serialCommandsPerSecond)} commands per second when they run one at a time, ${upperLimit}. ` +
    `The leader sends or receives ${leaderMessages} messages per command.`
  );
}

/** Rules Q1–Q5: describes the messages that a read in this mode needs between nodes. */
export function describeReadCost(mode: ReadMode, members: number, t: Terms): string {
  const round = `${2 * (members - 1)} messages`;
  switch (mode) {
    case 'log':
      return `uses ${t.entry.withArticle} and ${round}`;
    case 'quorum':
      return `uses ${round}, shared by concurrent reads`;
    case 'leader-lease':
    case 'follower-lease':
      return 'uses no messages while the lease is valid';
    case 'stale':
      return 'uses no messages';
  }
}
