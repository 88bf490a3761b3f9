// Measures commit latency with the leader in each region, to show whether a central leader is faster.
import type { Micros } from '../../../base/units.ts';
import { formatDuration, formatWordList } from '../../../base/format.ts';
import { CLOUD_LATENCY_SOURCE, isCloudRegion } from '../../../core/sim/cloud-regions.ts';
import { initialMembers } from '../../../core/sim/config.ts';
import {
  hasRegions,
  regionPlacementOf,
  regionLabel,
  regionOfAddress,
  distinctRegionsOf,
  roundTripBetween,
} from '../../../core/sim/regions.ts';
import { COMPARED_PROTOCOLS, type ReportCell, type ProtocolComparison, type MeasuredRun, type ComparisonReport } from './comparison.ts';
import { BLE_FOOTNOTE_TEXT, latencyColumnHeader, describeComparisonCluster, describeSeeds } from './setup-notes.ts';
import { clientRegionsOf, measureSteadyState } from './steady-state.ts';
import { measureEachSeed, meanOf, MeasurementSetupError, type MeasurementTask } from './trial.ts';

interface LeaderPlacement {
  readonly name: string;
  readonly isMiddle: boolean;
  readonly commit: Micros;
  readonly latencies: readonly Micros[];
  readonly meanLatency: Micros;
  readonly run: MeasuredRun;
}

/** Times that differ by less than this percentage count as equal. */
const TIE_PERCENT = 3;
const isFaster = (a: Micros, b: Micros): boolean => a * (100 + TIE_PERCENT) < b * 100;

export function* leaderPlacementReport({ cluster, seeds }: ProtocolComparison): MeasurementTask<ComparisonReport> {
  const nodeRegions = hasRegions(cluster) ? initialMembers(cluster.nodes).map((n) => regionOfAddress(cluster, n)) : [];
  const regions = [...new Set(nodeRegions)];
  if (regions.length < 2) throw new MeasurementSetupError('All nodes are in one place. Move a node to another region.');
  const distances = regions.map((a) => meanOf(regions, (b) => roundTripBetween(cluster, a, b)));
  const middles = regions.filter((_, i) => distances[i] === Math.min(...distances));
  const measured: LeaderPlacement[][] = [];
  for (const contender of COMPARED_PROTOCOLS) {
    const placements: LeaderPlacement[] = [];
    for (const region of regions) {
      const name = regionLabel(region);
      const runs = yield* measureEachSeed({ ...cluster, ...contender.settings }, seeds, (c) =>
        measureSteadyState(c, nodeRegions.indexOf(region) + 1, `Leader in ${name}: ${contender.name}`),
      );
      const latencies = clientRegionsOf(cluster).map((_, i) => meanOf(runs, (r) => r.latencyMicros[i]!));
      const commit = meanOf(runs, (r) => r.commitMicros);
      const isMiddle = middles.length === 1 && middles[0] === region;
      placements.push({ name, isMiddle, commit, latencies, meanLatency: meanOf(latencies, Number), run: runs[0]!.run });
    }
    measured.push(placements);
  }
  const head = ['Leader in', 'Commit', ...clientRegionsOf(cluster).map(latencyColumnHeader), 'Mean of the clients'];
  const except = regionPlacementOf(cluster).roundTrips.length > 0 ? ', except your own' : '';
  return {
    question: 'Does the cluster commit faster with the leader in the middle?',
    answer: `${describeCommitLatency(measured[0]!)} ${describeClientLatency(measured[0]!)}`,
    tables: measured.map((placements, i) => ({
      title: COMPARED_PROTOCOLS[i]!.name,
      head,
      rows: placements.map((placement) => rowOf(placement, placements)),
    })),
    notes: [
      'A commit waits only for the nearest majority. A client also waits for its own round trip to the leader.',
      `The middle is the region with the shortest round trips to the others. The answer uses the first table; times within ${TIE_PERCENT} % count as equal. ${BLE_FOOTNOTE_TEXT}`,
      `${describeComparisonCluster(cluster)} ${describeSeeds(seeds)}`,
      ...(distinctRegionsOf(cluster).filter(isCloudRegion).length > 1
        ? [`Round trips between cloud regions${except}: ${CLOUD_LATENCY_SOURCE}.`]
        : []),
    ],
  };
}

type Metric = 'commit' | 'meanLatency';

const bestOf = (placements: readonly LeaderPlacement[], metric: Metric): readonly LeaderPlacement[] =>
  placements.filter((placement) => !placements.some((other) => isFaster(other[metric], placement[metric])));
const formatPlacements = (placements: readonly LeaderPlacement[], metric: Metric): string =>
  formatWordList(placements.map((p) => `${p.name} (${formatDuration(p[metric])})`));

function rowOf(placement: LeaderPlacement, all: readonly LeaderPlacement[]): readonly ReportCell[] {
  const marked = (metric: Metric): ReportCell => ({
    text: formatDuration(placement[metric]),
    tone: bestOf(all, metric).includes(placement) ? 'good' : undefined,
  });
  return [
    { text: `${placement.name}${placement.isMiddle ? ' (middle)' : ''}`, run: placement.run },
    marked('commit'),
    ...placement.latencies.map((micros) => ({ text: formatDuration(micros) })),
    marked('meanLatency'),
  ];
}

function describeCommitLatency(placements: readonly LeaderPlacement[]): string {
  const middle = placements.find((p) => p.isMiddle);
  if (middle === undefined)
    return `No single region is the middle. A leader commits fastest in ${formatPlacements(bestOf(placements, 'commit'), 'commit')}.`;
  const slower = placements.filter((p) => isFaster(middle.commit, p.commit));
  const faster = placements.filter((p) => isFaster(p.commit, middle.commit));
  const equal = placements.filter((p) => p !== middle && !slower.includes(p) && !faster.includes(p));
  const verdict = faster.length > 0 || slower.length === 0 ? 'No' : equal.length > 0 ? 'Partly' : 'Yes';
  const clause = (how: string, others: readonly LeaderPlacement[]): string[] =>
    others.length === 0 ? [] : [`${how} in ${formatPlacements(others, 'commit')}`];
  const clauses = [...clause('slower than', faster), ...clause('faster than', slower), ...clause('the same as', equal)];
  return `${verdict}. A leader in the middle, ${middle.name}, commits in ${formatDuration(middle.commit)}: ${clauses.join(', and ')}.`;
}

function describeClientLatency(placements: readonly LeaderPlacement[]): string {
  const best = bestOf(placements, 'meanLatency');
  if (best.length === placements.length) return 'On average, clients wait equally long wherever the leader is.';
  const worst = placements.reduce((a, b) => (b.meanLatency > a.meanLatency ? b : a));
  return `On average, clients wait least with the leader in ${formatPlacements(best, 'meanLatency')}, and longest with it in ${formatPlacements([worst], 'meanLatency')}.`;
}
