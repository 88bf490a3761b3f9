// What the steps say about a cluster under load that has a fault.
// @module-tag slow
import '../../../protocols/register/all.ts';
import { expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { openSteppedScenario } from '../testing.ts';

const CLUSTER = 'cluster 3 clients=0 load=open pre-vote=no client-timeout=600ms window=64 alpha=64 reads=0%';
const BOTH = ['multi-paxos', 'raft'];

/** Starts three clients, and returns the reports from the last of `lines` on, for some seconds. Semicolons separate the lines. */
function listReports(options: string, lines: string, seconds: number) {
  const { source, index } = openSteppedScenario(
    `${CLUSTER} ${options}\ntimeout n1\nrun until leader n1\nset clients=3\n${lines.replaceAll('; ', '\n')}`,
  );
  const { event, at } = source.journal.at(-1)!;
  const end = source.momentAt(event);
  while (end.at < at + seconds * 1_000_000) end.step(source.journal);
  return [...index.between(event + 2, end.event, 'all')].flatMap(({ kind, claims: [claim], headline, sentences, sentencesBesideChart }) => {
    if (kind !== 'load' || claim?.kind !== 'load') return [];
    expect(Math.max(sentences.length, sentencesBesideChart!.length)).toBeLessThanOrEqual(2);
    expect(sentencesBesideChart!.join(' ')).not.toMatch(/latency|complete/);
    return [{ ...claim.report, text: [headline, ...sentences].join(' ') }];
  });
}

const textsOf = (reports: readonly { text: string }[]): string => reports.map(({ text }) => text).join('\n');

eachByTier(it, { slow: 2 }, [
  ['multi-paxos', 3, 2],
  ['raft', 1, 2],
  ['raft', 3, 2],
] as const)('a stall of %s names the slow disk of n%i that the majority needs', (protocol, slow, crashed) => {
  const options = `protocol=${protocol} seed=7 rate=40 sync=2ms sync-policy=each`;
  const [stall] = listReports(options, `set sync.n${slow}=40ms; run 2s; crash n${crashed}`, 2);
  expect(stall).toMatchObject({ state: 'unavailable', outage: 'disks', awaitedDisk: slow, limits: ['disks'], done: 0 });
  expect(stall!.text).toContain(`n${crashed} is down, and n${slow} has a slow disk.`);
});

eachByTier(it, { slow: 1 }, [
  ['delay', 'set delay=900ms'],
  ['cpu', 'set receive=100ms'],
  ['disks', 'set sync=3s'],
  ['loss', 'set loss=90%'],
] as const)('a stall can wait for %s', (outage, line) => {
  expect(listReports('rate=10 timeout=10s resend=10s', `set client-timeout=10s; run 1s; ${line}`, 4)).toContainEqual(
    expect.objectContaining({ state: 'unavailable', outage }),
  );
});

it('a stall under dropped replies names them, and guesses no other reason', () => {
  expect(listReports('rate=10', 'run 1s; drop every Reply', 2.5).map(({ text }) => text)).toEqual([
    expect.stringMatching(/^The writes get no reply\. Reply messages are dropped\./),
  ]);
});

it('retries that lost messages cause name them as the limit', () => {
  const reports = listReports('seed=33 rate=50 timeout=500ms', 'run 1s; set loss=35%', 2.5);
  expect(reports.at(-1)!.text).toMatch(/retry: the lost messages are the limit\..* 35% of the messages are lost/);
  expect(textsOf(reports)).not.toMatch(/keeps up|clients is the limit/);
});

it('a queue that grows under loss is not called keeping up', () => {
  const [report] = listReports('seed=10 rate=60', 'run 1200ms; set loss=20%', 2);
  expect(report).toMatchObject({ state: expect.stringMatching(/overloaded|retrying/) as string, limits: [] });
  expect(report!.text).toContain('20% of the messages are lost.');
});

it('every step under blocking checkpoints mentions them, and none promises capacity', () => {
  const reports = listReports('seed=11 rate=60 checkpoint-mode=blocking', 'run 1200ms; set serialise=100ms', 4);
  expect(reports.length).toBeGreaterThan(0);
  for (const { text, limits } of reports) expect([text, limits]).toEqual([expect.stringContaining('Each checkpoint blocks its node'), []]);
});

eachByTier(
  it,
  { slow: 1 },
  BOTH,
)('the queue of %s does not drain when the leader crashes in an overload', (protocol) => {
  const reports = listReports(`protocol=${protocol} seed=5 rate=60 sync=8ms sync-policy=each`, 'run 2s; crash n1', 2.5);
  expect(reports.map(({ state }) => state)).not.toContain('draining');
  expect(reports.at(-1)!.limits).toEqual(['disks']);
});

it('an outage names the disks once the new leader waits for them', () => {
  const reports = listReports('seed=7 rate=60 sync=24ms sync-policy=each timeout=1500ms', 'run 3s; crash n1', 3);
  expect(reports.map(({ outage }) => outage).slice(0, 2)).toEqual(['no-leader', 'disks']);
});

it('a cluster that keeps up names the slow disk that its quorum needs', () => {
  const { source, index } = openSteppedScenario(
    `${CLUSTER} rate=20 sync.n2=90ms\ntimeout n1\nrun until leader n1\ncrash n3\nset clients=3\nrun 2s`,
  );
  const step = [...index.between(source.journal.at(-1)!.event, 3_000)].find(({ kind }) => kind === 'load')!;
  expect(step.sentencesBesideChart!.join(' ')).toMatch(/The fastest quorum includes n2, with an fsync of about \d\d\sms\.$/);
});

it('every step under a long blocking fsync mentions it, and none blames the window', () => {
  const reports = listReports('seed=14 rate=30 blocking-sync=yes', 'run 1200ms; set sync=300ms', 6);
  expect(reports.length).toBeGreaterThan(1);
  for (const { text } of reports) expect(text).toMatch(/fsync/);
  expect(reports.flatMap(({ limits }) => limits)).not.toContain('window');
});

it('the capacity of the disks excludes the reads that need no record', () => {
  const [report] = listReports('seed=15 rate=60 sync=20ms sync-policy=each', 'set reads=50%; set read-mode=quorum', 1.5);
  expect(report!.text).toMatch(/allows 50 per second; reads need no record\.$/);
});

it('a fault that the diagnosis is not tested with is named instead of a limit', () => {
  const [report] = listReports('seed=5 rate=60 sync=8ms sync-policy=each', 'set duplicates=5%', 1.5);
  expect(report).toMatchObject({ state: 'overloaded', limits: [] });
  expect(report!.text).toContain('Some messages are duplicated.');
});
