// Compares the cost of a command and of a leader crash in each protocol.
import { formatDuration, nodeName } from '../../../../base/index.ts';
import { describeSampleDifferences, MIN_SEEDS, TOO_FEW_SEEDS_TEXT, type NamedSample } from '../../../../core/metrics/seed-statistics.ts';
import {
  COMPARED_PROTOCOLS,
  type ProtocolComparison,
  type ComparisonReport,
  type ComparisonTable,
  type MeasuredRun,
} from './comparison.ts';
import {
  BLE_FOOTNOTE_TEXT,
  describeCaveats,
  describeComparisonCluster,
  describeSeeds,
  latencyColumnHeader,
  resultCell,
  sampleCell,
} from './report-parts.ts';
import {
  clientRegionsOf,
  measureSteadyState,
  measureEachSeed,
  FAILOVER_CLIENTS,
  measureFailover,
  type SteadyStateMeasurement,
  type MeasurementTask,
  type FailoverMeasurement,
} from './trial.ts';

interface Metric<Run> {
  readonly name: string;
  readonly select: (run: Run) => number;
  readonly format: (value: number) => string;
}

/** One list of runs per protocol, in the order of `COMPARED_PROTOCOLS`. */
type RunsByProtocol<Run> = readonly (readonly Run[])[];

const withDecimals =
  (digits: number): ((value: number) => string) =>
  (value: number) =>
    value.toFixed(digits);

const COMMIT_LATENCY: Metric<SteadyStateMeasurement> = { name: 'Commit latency', select: (s) => s.commitMicros, format: formatDuration };
const STEADY_METRICS: readonly Metric<SteadyStateMeasurement>[] = [
  COMMIT_LATENCY,
  { name: 'Round trips', select: (s) => s.roundTrips, format: withDecimals(2) },
  { name: 'Messages per command', select: (s) => s.messages, format: withDecimals(1) },
  { name: 'Other messages per second', select: (s) => s.othersPerSecond, format: withDecimals(0) },
];
const FAILOVER_TIMES: readonly Metric<FailoverMeasurement>[] = [
  { name: 'Time to a new leader', select: (f) => f.electionMicros, format: formatDuration },
  { name: 'Time to the first reply', select: (f) => f.downMicros, format: formatDuration },
];
const REPAIR_COUNTS: readonly Metric<FailoverMeasurement>[] = [
  { name: 'Old entries resent', select: (f) => f.repaired, format: withDecimals(1) },
  { name: 'No-ops', select: (f) => f.noOps, format: withDecimals(1) },
];

export function* protocolCostReport({ cluster, seeds }: ProtocolComparison): MeasurementTask<ComparisonReport> {
  const steady: (readonly SteadyStateMeasurement[])[] = [];
  const failovers: (readonly FailoverMeasurement[])[] = [];
  for (const { name, settings } of COMPARED_PROTOCOLS) {
    const config = { ...cluster, ...settings };
    steady.push(yield* measureEachSeed(config, seeds, (c) => measureSteadyState(c, 1, `A stable leader: ${name}`)));
    failovers.push(yield* measureEachSeed(config, seeds, (c) => measureFailover(c, `The leader crashes: ${name}`)));
  }
  const clientLatencies = clientRegionsOf(cluster).map((region, i): Metric<SteadyStateMeasurement> => ({
    name: latencyColumnHeader(region),
    select: (s) => s.latencyMicros[i]!,
    format: formatDuration,
  }));
  const results = [describeResult(steady, COMMIT_LATENCY), ...FAILOVER_TIMES.map((metric) => describeResult(failovers, metric))];
  return {
    question: 'Is Multi-Paxos or Raft faster?',
    answer: seeds < MIN_SEEDS ? TOO_FEW_SEEDS_TEXT : results.join(' '),
    tables: [
      buildTable(`With a stable leader (${nodeName(1)})`, steady, [...STEADY_METRICS, ...clientLatencies]),
      buildTable(`When the leader crashes, with ${FAILOVER_CLIENTS} clients`, failovers, [...FAILOVER_TIMES, ...REPAIR_COUNTS]),
    ],
    notes: [
      `${describeComparisonCluster(cluster)} ${describeSeeds(seeds)}`,
      'A new Multi-Paxos leader proposes every open slot again, and fills gaps with no-ops. A new Raft leader sends only the entries that a follower lacks, and begins its term with one no-op.',
      `The time to the first reply includes the client timeout of ${formatDuration(cluster.clientTimeoutMicros)}, after which a client tries another node.`,
      `“Round trips” is the commit latency, including fsync, divided by the round-trip time to the nearest majority. ${BLE_FOOTNOTE_TEXT}`,
      ...describeCaveats(cluster),
    ],
  };
}

const samplesOf = <Run>(runs: RunsByProtocol<Run>, { select }: Metric<Run>): readonly NamedSample[] =>
  COMPARED_PROTOCOLS.map(({ name }, i) => ({ name, sample: runs[i]!.map(select) }));

const describeResult = <Run>(runs: RunsByProtocol<Run>, metric: Metric<Run>): string =>
  `${metric.name}: ${describeSampleDifferences(samplesOf(runs, metric))}.`;

/** Builds one row per metric. The cells of the first row open each protocol's first run. */
function buildTable<Run extends { readonly run: MeasuredRun }>(
  title: string,
  runs: RunsByProtocol<Run>,
  metrics: readonly Metric<Run>[],
): ComparisonTable {
  const rows = metrics.map((metric, row) => {
    const samples = samplesOf(runs, metric);
    const cells = samples.map(({ sample }, i) => ({
      ...sampleCell(sample, metric.format),
      ...(row === 0 && { run: runs[i]![0]!.run }),
    }));
    return [{ text: metric.name }, ...cells, resultCell(samples)];
  });
  return { title, head: ['Metric', ...COMPARED_PROTOCOLS.map(({ name }) => name), 'Result'], rows };
}
