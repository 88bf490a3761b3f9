// The cells and notes that the reports share.
import { formatDuration, formatWordList, capitalize, nodeName } from '../../../../base/index.ts';
import { DEFAULT_CONFIG, initialMembers, type WorldConfig } from '../../../../core/sim/config/config.ts';
import { CONFIG_FIELDS } from '../../../../core/sim/config/fields.ts';
import { hasRegions, regionLabel, regionOfAddress } from '../../../../core/sim/cluster/regions.ts';
import {
  SEED_RULE_TEXT,
  describeSampleDifferences,
  formatSampleRange,
  sampleMean,
  type NamedSample,
  type SeedSample,
} from '../../../../core/metrics/seed-statistics.ts';
import { describeImplementationDifferences } from '../../../../protocols/differences.ts';
import { COMPARED_PROTOCOLS, type ReportCell } from './comparison.ts';

/** Shows the mean, with the labeled range below it unless every seed gives the same value. */
export function sampleCell(sample: SeedSample, format: (value: number) => string): ReportCell {
  const text = format(sampleMean(sample));
  if (sample.length <= 1) return { text, details: [] };
  const varies = new Set(sample.map(format)).size > 1;
  return { text, details: [varies ? `range ${formatSampleRange(sample, format)}` : 'same for all seeds'] };
}

export const resultCell = (samples: readonly NamedSample[]): ReportCell => ({
  text: capitalize(describeSampleDifferences(samples)),
  isProse: true,
});

export const BLE_FOOTNOTE_TEXT = 'BLE is ballot leader election, the election algorithm of Omni-Paxos.';

export const describeSeeds = (seeds: number): string =>
  seeds === 1
    ? `Results are from seed 1. Times are simulated. ${SEED_RULE_TEXT}`
    : `Each cell shows the mean and the range (lowest to highest) over seeds 1 to ${seeds}. Times are simulated. ${SEED_RULE_TEXT}`;

export function describeComparisonCluster(c: WorldConfig): string {
  const delay = `${formatDuration(c.delayMicros)} one way`;
  const where = hasRegions(c)
    ? `${formatWordList(initialMembers(c.nodes).map((n) => `${nodeName(n)} in ${regionLabel(regionOfAddress(c, n))}`))}; ${delay} within a region`
    : `${c.nodes} nodes, ${delay}`;
  const timers = (['heartbeatMicros', 'resendMicros', 'clientTimeoutMicros'] as const)
    .filter((field) => c[field] !== DEFAULT_CONFIG[field])
    .map((field) => `, ${CONFIG_FIELDS[field].label.toLowerCase()} ${formatDuration(c[field])}`);
  return `The cluster: ${where}, jitter ${formatDuration(c.jitterMicros)}, fsync ${formatDuration(c.syncMicros)}, election timeout ${formatDuration(c.electionTimeoutMicros)}${timers.join('')}.`;
}

export const describeCaveats = (cluster: WorldConfig): readonly string[] =>
  describeImplementationDifferences(COMPARED_PROTOCOLS.map(({ settings }) => ({ ...cluster, ...settings })));

export const latencyColumnHeader = (region: string): string => (region === '' ? 'Client latency' : `Client in ${regionLabel(region)}`);
