import { formatDuration, formatWordList } from '../../../base/format.ts';
import { initialMembers, type WorldConfig } from '../../../core/sim/config.ts';
import { hasRegions, regionLabel, regionOfAddress } from '../../../core/sim/regions.ts';

export const BLE_FOOTNOTE_TEXT = 'BLE is ballot leader election, the election of Omni-Paxos.';

export const describeSeeds = (seeds: number): string =>
  seeds === 1 ? 'Figures are from seed 1, in virtual time.' : `Figures are means over seeds 1 to ${seeds}, in virtual time.`;

export function describeComparisonCluster(c: WorldConfig): string {
  const delay = `${formatDuration(c.delayMicros)} one way`;
  const where = hasRegions(c)
    ? `${formatWordList(initialMembers(c.nodes).map((n) => `n${n} in ${regionLabel(regionOfAddress(c, n))}`))}; ${delay} within a region`
    : `${c.nodes} nodes, ${delay}`;
  return `The cluster: ${where}, jitter ${formatDuration(c.jitterMicros)}, sync ${formatDuration(c.syncMicros)}, election time-out ${formatDuration(c.electionTimeoutMicros)}.`;
}

export const latencyColumnHeader = (region: string): string => (region === '' ? 'Client latency' : `Client in ${regionLabel(region)}`);
