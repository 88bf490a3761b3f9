// Measures the cost of each protocol under a stable leader and during a leader failover.
import { formatSpan, joinWords } from '../../../base/words.ts';
import { CONTENDERS, type Cell, type Comparison, type Report } from './comparison.ts';
import { FAILOVER_CLIENTS, measureFailover, type Failover } from './failover.ts';
import { BLE_NOTE, latencyHead, sayCluster, saySeeds } from './setup-notes.ts';
import { clientRegionsOf, measureSteady, type Steady } from './steady.ts';
import { forSeeds, meanOf, type Measuring } from './trial.ts';

export function* costReport({ cluster, seeds }: Comparison): Measuring<Report> {
  const regions = clientRegionsOf(cluster);
  const measured: { readonly name: string; readonly steady: readonly Steady[]; readonly failovers: readonly Failover[] }[] = [];
  for (const { name, settings } of CONTENDERS) {
    const config = { ...cluster, ...settings };
    const steady = yield* forSeeds(config, seeds, (c) => measureSteady(c, 1, `A stable leader: ${name}`));
    const failovers = yield* forSeeds(config, seeds, (c) => measureFailover(c, `The leader crashes: ${name}`));
    measured.push({ name, steady, failovers });
  }
  const commits = measured.map(({ name, steady }) => `${time(steady, (s) => s.commitMicros).text} in ${name}`);
  const elections = measured.map(({ failovers }) => time(failovers, (f) => f.electionMicros).text);
  return {
    question: 'Is Multi-Paxos or Raft faster?',
    answer: `A commit takes ${joinWords(commits)}. After a crash, they have a new leader in ${joinWords(elections)}.`,
    tables: [
      {
        title: 'Under a stable leader, n1',
        head: ['Protocol', 'Messages per command', 'Other messages per second', 'Round trips', 'Commit', ...regions.map(latencyHead)],
        rows: measured.map(({ name, steady }) => [
          { text: name, run: steady[0]!.run },
          count(steady, (s) => s.messages),
          count(steady, (s) => s.othersPerSecond, 0),
          count(steady, (s) => s.roundTrips, 2),
          time(steady, (s) => s.commitMicros),
          ...regions.map((_, i) => time(steady, (s) => s.latencyMicros[i]!)),
        ]),
      },
      {
        title: `When the leader crashes, with ${FAILOVER_CLIENTS} clients`,
        head: ['Protocol', 'New leader after', 'First answer after', 'Old entries sent again', 'No-ops'],
        rows: measured.map(({ name, failovers }) => [
          { text: name, run: failovers[0]!.run },
          timeWithRange(failovers.map((f) => f.electionMicros)),
          timeWithRange(failovers.map((f) => f.downMicros)),
          count(failovers, (f) => f.repaired),
          count(failovers, (f) => f.noOps),
        ]),
      },
    ],
    notes: [
      'A new Multi-Paxos leader proposes every open slot again, and fills gaps with no-ops. A new Raft leader sends only what a follower lacks, and begins its term with one no-op.',
      `The first answer also waits for a client to give up on the old leader, which takes ${formatSpan(cluster.clientTimeoutMicros)}.`,
      `“Round trips” is the commit time divided by the round trip to the nearest majority; it includes the sync. ${BLE_NOTE}`,
      `${sayCluster(cluster)} ${saySeeds(seeds)}`,
    ],
  };
}

const count = <T>(runs: readonly T[], of: (run: T) => number, digits = 1): Cell => ({ text: meanOf(runs, of).toFixed(digits) });
const time = <T>(runs: readonly T[], of: (run: T) => number): Cell => ({ text: formatSpan(meanOf(runs, of)) });
const timeWithRange = (times: readonly number[]): Cell => ({
  ...time(times, Number),
  details: [`${formatSpan(Math.min(...times))} to ${formatSpan(Math.max(...times))}`],
});
