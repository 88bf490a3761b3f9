import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../../base/tier-testing.ts';
import type { ConfigChange } from '../../../../core/scenario/config-change.ts';
import { describeSeedRepetitions } from './seed-repetitions.ts';
import { runFromScenario, runWhatIfSync, wordVerdict } from './testing.ts';
import type { WhatIfOptions, WhatIfResult } from './what-if.ts';
import { BUILT_IN_SCENARIOS } from '../../../../core/scenario/built-in-scenarios.ts';

const compare = (scenario: string, change: ConfigChange, options?: Partial<WhatIfOptions>): WhatIfResult =>
  runWhatIfSync(runFromScenario(scenario), change, options);

const describeVerdict = (result: WhatIfResult): string => wordVerdict(result).join(' ');

describe.each(['multi-paxos', 'raft'])('a write in %s whose leader crashes', (protocol) => {
  /** n1 proposes w=1 while it cannot reach the nodes in `cut`. n3 leads next. */
  const scenario = (cut: readonly string[]): string =>
    [
      `cluster 5 protocol=${protocol} clients=0 jitter=0`,
      'timeout n1\nrun 200ms\ncommand a=1\nrun 200ms',
      ...cut.map((node) => `cut n1 -> ${node}`),
      'command w=1\nrun 28ms\ncrash n1\ntimeout n3\nrun 2s',
    ].join('\n');
  const lastWrite = ({ sides }: WhatIfResult) => sides[0].writes.listOutcomes().at(-1)!;

  it('is retried if no other node has the entry', { tags: ['slow'] }, () => {
    const result = compare(scenario(['n2', 'n3', 'n4', 'n5']), { syncMicros: 900 });
    expect(lastWrite(result)).toMatchObject({ fate: { kind: 'retried' }, rescue: null });
    expect(describeVerdict(result)).toMatch(/In both runs, w=1 takes effect only because its client retries: its first entry, .* is lost/);
  });

  it('is not missing on a follower that has yet to learn of the retry', { tags: ['slow'] }, () => {
    const lag = 'timeout n3\nrun 100ms\ncommand b=2 to n3\nrun 150ms\nisolate n5\n';
    const text = scenario(['n2', 'n3', 'n4', 'n5']).replace('jitter=0', 'jitter=0 client-timeout=1s').replace('timeout n3\n', lag);
    const fates = compare(text, { syncMicros: 900 })
      .sides[0].writes.listOutcomes()
      .map(({ fate }) => fate.kind);
    expect(fates).toEqual(['kept', 'retried', 'kept']);
  });

  it('survives if the next leader has the entry', { tags: ['slow'] }, () => {
    const result = compare(scenario(['n2', 'n4', 'n5']), { syncMicros: 900 });
    expect(lastWrite(result)).toMatchObject({ fate: { kind: 'kept' }, rescue: { leader: 3 } });
    expect(describeVerdict(result)).toContain('w=1 survives, because n3, the new leader, has it in its log');
  });

  it('needs no rescue if it has only waited for the first election', () => {
    const result = compare(`cluster 3 protocol=${protocol} clients=0\ntimeout n1\ncommand x=1 to n1\nrun 300ms`, { syncMicros: 40_000 });
    expect(lastWrite(result)).toMatchObject({ fate: { kind: 'kept' }, rescue: null });
    expect(wordVerdict(result)[0]).toMatch(/^Your write x=1 takes [\d.]+ ms with the change, and [\d.]+ ms without it\.$/);
  });
});

describe('a chosen write that a new leader overwrites', () => {
  const scenario = (fault: string): string =>
    `cluster 3 exact
    timeout n1
    run until leader n1
    command x=4 to n1
    run until acknowledged x=4
    command y=5 to n1
    drop next Accept 2 n1 -> n3
    run until acknowledged y=5
    ${fault}
    timeout n3
    run until leader n3
    command x=9 to n3
    run until acknowledged x=9`;

  it('is lost, although the disk of the crashed leader has it', () => {
    expect(describeVerdict(compare(scenario('crash n1'), { switches: ['own-value'] }))).toMatch(
      /With the change, y=5 is acknowledged and lost: another entry takes its place in the log\. Without it, y=5 is acknowledged and survives/,
    );
  });

  it('needs a retry in the built-in failover, where its client has no reply yet', { tags: ['slow'] }, () => {
    const { text } = BUILT_IN_SCENARIOS.find(({ id }) => id === 'failover')!;
    expect(describeVerdict(compare(text, { switches: ['own-value'] }))).toMatch(
      /With the change, \w=\d takes effect only because its client retries: .* Without it, \w=\d survives/,
    );
  });

  it('remains on the old leader, if that is still running', () => {
    expect(describeVerdict(compare(scenario('isolate n1'), { switches: ['own-value'] }))).toContain(
      'y=5 is acknowledged, but takes effect only on some nodes: another entry takes its place in the log of n2 and n3.',
    );
  });
});

it('says that α limits the window only if the window grew in a running cluster', () => {
  const caveatsOf = (scenario: string): string => compare(scenario, { protocol: 'raft' }).caveats.join();
  expect(caveatsOf('cluster 3\nset window=32\nrun 10ms')).toContain('α limits the window');
  expect(caveatsOf('cluster 3 window=32\nrun 10ms')).not.toContain('α');
});

it('explains why a write survives a crash', () => {
  const { text } = BUILT_IN_SCENARIOS.find(({ id }) => id === 'leader-dies')!;
  expect(describeVerdict(compare(text, { syncMicros: 5_000 }))).toMatch(/survives, because n\d .*report/);
});

it('names the bottleneck', { tags: ['slow'] }, () => {
  const result = compare('cluster 3 clients=16 think=0 delay=5ms jitter=0 window=32 alpha=32\nrun 2s', { window: 1 });
  expect(describeVerdict(result)).toMatch(/replies without it\. With the change, the window is now the limit at the end\./);
});

it('compares two runs that violate the same invariant to their end', () => {
  const result = compare('cluster 3 clients=2 break=reply-early\ntimeout n1\nrun until violation', { delayMicros: 20_000 });
  expect(wordVerdict(result)[0]).toMatch(/^The (clients get|median latency is) .* with the change, and .* without it\./);
  expect(wordVerdict(result)).toContain('In both runs, Durable acknowledgments (I9) is violated.');
});

it('does not credit the other protocol for a bug that it lacks', () => {
  const result = compare(BUILT_IN_SCENARIOS.find(({ id }) => id === 'phantom-write')!.text, { protocol: 'raft' });
  expect(result.droppedBugs).toEqual(['The leader replies early']);
  expect(describeVerdict(result)).not.toContain('With Raft');
});

describe('repeating a comparison with other seeds', () => {
  const CRASH = 'cluster 3 clients=2\ntimeout n1\nrun 300ms\ncrash n1\nrun 600ms';

  it('finds no difference when only the seed changes', { tags: ['slow'] }, () => {
    const result = compare(CRASH, { seed: 7 }, { repeatsWithOtherSeeds: true });
    expect(wordVerdict(result)[0]).toMatch(/^In these runs, the change makes little difference|may be due to chance\.$/);
    expect(describeSeedRepetitions(result.repetitions!)).not.toMatch(/raises|lowers/);
  });

  eachByTier(
    it,
    { quick: 1, slow: 'all' },
    [0, 100],
  )('finds the effect of a slow disk from event %i, and no effect on elections', (from) => {
    const { repetitions } = compare(CRASH, { syncMicros: 30_000 }, { repeatsWithOtherSeeds: true, from });
    expect(describeSeedRepetitions(repetitions!)).toMatch(/raises median latency from 4\d.* no measurable difference in .*leaders elected/);
  });

  it('measures every seed although one protocol cannot perform an action', { tags: ['slow'] }, () => {
    const scenario =
      'cluster 3 clients=0 jitter=0\ntimeout n1\nrun 200ms\nrun until in flight 1 HeartbeatAck\nrun 5ms\ndrop HeartbeatAck\nrun 200ms';
    const { outcomes, repetitions } = compare(scenario, { protocol: 'raft' }, { repeatsWithOtherSeeds: true });
    expect(outcomes.map(({ kind }) => kind)).toEqual(['done', 'impossible']);
    expect(repetitions).toMatchObject({ kind: 'measured', seeds: 10 });
  });

  it('finds no difference in latency between the protocols, and lists a setting that only one of them uses', { tags: ['slow'] }, () => {
    const { repetitions, caveats } = compare(
      CRASH.replace('clients=2', 'clients=2 catch-up=30ms'),
      { protocol: 'raft' },
      { repeatsWithOtherSeeds: true },
    );
    expect(describeSeedRepetitions(repetitions!)).toMatch(/no measurable difference in .*median latency/);
    expect(caveats[0]).toMatch(/^Only Multi-Paxos uses “.+”, so the runs differ/);
  });
});
