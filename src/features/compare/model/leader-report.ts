// Measures commit latency with the leader in each region, to show whether a central leader is faster.
import type { Micros } from '../../../base/units.ts';
import { formatSpan, joinWords } from '../../../base/words.ts';
import { CLOUD_SOURCE, isCloudRegion } from '../../../core/sim/cloud-regions.ts';
import { initialMembers } from '../../../core/sim/config.ts';
import { hasRegions, placementOf, regionLabel, regionOf, regionsOf, roundTripBetween } from '../../../core/sim/regions.ts';
import { CONTENDERS, type Cell, type Comparison, type MeasuredRun, type Report } from './comparison.ts';
import { BLE_NOTE, latencyHead, sayCluster, saySeeds } from './setup-notes.ts';
import { clientRegionsOf, measureSteady } from './steady.ts';
import { forSeeds, meanOf, Unmeasurable, type Measuring } from './trial.ts';

/** The measurements with the leader in one region. */
interface Place {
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

export function* leaderReport({ cluster, seeds }: Comparison): Measuring<Report> {
  const ofNodes = hasRegions(cluster) ? initialMembers(cluster.nodes).map((n) => regionOf(cluster, n)) : [];
  const regions = [...new Set(ofNodes)];
  if (regions.length < 2) throw new Unmeasurable('All nodes are in one place. Move a node to another region.');
  const distances = regions.map((a) => meanOf(regions, (b) => roundTripBetween(cluster, a, b)));
  const middles = regions.filter((_, i) => distances[i] === Math.min(...distances));
  const measured: Place[][] = [];
  for (const contender of CONTENDERS) {
    const places: Place[] = [];
    for (const region of regions) {
      const name = regionLabel(region);
      const runs = yield* forSeeds({ ...cluster, ...contender.settings }, seeds, (c) =>
        measureSteady(c, ofNodes.indexOf(region) + 1, `Leader in ${name}: ${contender.name}`),
      );
      const latencies = clientRegionsOf(cluster).map((_, i) => meanOf(runs, (r) => r.latencyMicros[i]!));
      const commit = meanOf(runs, (r) => r.commitMicros);
      const isMiddle = middles.length === 1 && middles[0] === region;
      places.push({ name, isMiddle, commit, latencies, meanLatency: meanOf(latencies, Number), run: runs[0]!.run });
    }
    measured.push(places);
  }
  const head = ['Leader in', 'Commit', ...clientRegionsOf(cluster).map(latencyHead), 'Mean of the clients'];
  const except = placementOf(cluster).roundTrips.length > 0 ? ', except your own' : '';
  return {
    question: 'Does the cluster commit faster with the leader in the middle?',
    answer: `${sayCommit(measured[0]!)} ${sayClients(measured[0]!)}`,
    tables: measured.map((places, i) => ({ title: CONTENDERS[i]!.name, head, rows: places.map((place) => rowOf(place, places)) })),
    notes: [
      'A commit waits only for the nearest majority. A client also waits for its own round trip to the leader.',
      `The middle is the region with the shortest round trips to the others. The answer uses the first table; times within ${TIE_PERCENT} % count as equal. ${BLE_NOTE}`,
      `${sayCluster(cluster)} ${saySeeds(seeds)}`,
      ...(regionsOf(cluster).filter(isCloudRegion).length > 1 ? [`Round trips between cloud regions${except}: ${CLOUD_SOURCE}.`] : []),
    ],
  };
}

type Figure = 'commit' | 'meanLatency';

const bestOf = (places: readonly Place[], figure: Figure): readonly Place[] =>
  places.filter((place) => !places.some((other) => isFaster(other[figure], place[figure])));
const listed = (places: readonly Place[], figure: Figure): string => joinWords(places.map((p) => `${p.name} (${formatSpan(p[figure])})`));

function rowOf(place: Place, all: readonly Place[]): readonly Cell[] {
  const marked = (figure: Figure): Cell => ({
    text: formatSpan(place[figure]),
    tone: bestOf(all, figure).includes(place) ? 'good' : undefined,
  });
  return [
    { text: `${place.name}${place.isMiddle ? ' (middle)' : ''}`, run: place.run },
    marked('commit'),
    ...place.latencies.map((micros) => ({ text: formatSpan(micros) })),
    marked('meanLatency'),
  ];
}

function sayCommit(places: readonly Place[]): string {
  const middle = places.find((p) => p.isMiddle);
  if (middle === undefined)
    return `No single region is the middle. A leader commits fastest in ${listed(bestOf(places, 'commit'), 'commit')}.`;
  const slower = places.filter((p) => isFaster(middle.commit, p.commit));
  const faster = places.filter((p) => isFaster(p.commit, middle.commit));
  const equal = places.filter((p) => p !== middle && !slower.includes(p) && !faster.includes(p));
  const verdict = faster.length > 0 || slower.length === 0 ? 'No' : equal.length > 0 ? 'Partly' : 'Yes';
  const clause = (how: string, others: readonly Place[]): string[] =>
    others.length === 0 ? [] : [`${how} in ${listed(others, 'commit')}`];
  const clauses = [...clause('slower than', faster), ...clause('faster than', slower), ...clause('the same as', equal)];
  return `${verdict}. A leader in the middle, ${middle.name}, commits in ${formatSpan(middle.commit)}: ${clauses.join(', and ')}.`;
}

function sayClients(places: readonly Place[]): string {
  const best = bestOf(places, 'meanLatency');
  if (best.length === places.length) return 'On average, clients wait equally long wherever the leader is.';
  const worst = places.reduce((a, b) => (b.meanLatency > a.meanLatency ? b : a));
  return `On average, clients wait least with the leader in ${listed(best, 'meanLatency')}, and longest with it in ${listed([worst], 'meanLatency')}.`;
}
