import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import type { ConfigChange } from '../../../../core/scenario/config-change.ts';
import { describeSeedRepetitions } from './seed-repetitions.ts';
import { deriveWhatIfActionsSync, runFromScenario } from './testing.ts';
import { runWhatIf, type WhatIfOptions, type WhatIfResult } from './what-if.ts';
import { BUILT_IN_SCENARIOS } from '../../../../core/scenario/built-in-scenarios.ts';

function compare(scenario: string, change: ConfigChange, options: Partial<WhatIfOptions> = {}): WhatIfResult {
  const run = runFromScenario(scenario);
  const result = drainGenerator(
    runWhatIf({ run, actions: deriveWhatIfActionsSync(run), change, from: 0, triggers: new Map(), ...options }),
  );
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

const describeVerdict = ({ verdict }: WhatIfResult): string => verdict.map((f) => f.text).join(' ');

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
    expect(describeVerdict(result)).toMatch(/In both runs w=1 took effect only because its client retried: its first entry, .* was lost/);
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
    expect(describeVerdict(result)).toContain('w=1 survived, because n3, the new leader, had it in its log');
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
      /In the other run y=5 was acknowledged and lost: another entry took its place in the log\. In this run it was acknowledged and survived/,
    );
  });

  it('is lost in the built-in failover, where its client has no reply yet', { tags: ['slow'] }, () => {
    const { text } = BUILT_IN_SCENARIOS.find(({ id }) => id === 'failover')!;
    expect(describeVerdict(compare(text, { switches: ['own-value'] }))).toMatch(
      /In the other run x=3 was lost, .* In this run it took effect/,
    );
  });

  it('remains on the old leader, if that is still running', () => {
    expect(describeVerdict(compare(scenario('isolate n1'), { switches: ['own-value'] }))).toContain(
      'y=5 was acknowledged, but took effect only on some nodes: another entry took its place in the log of n2 and n3.',
    );
  });
});

it('says that α limits the window only if the window grew in a running cluster', () => {
  const caveatsOf = (scenario: string): string => compare(scenario, { protocol: 'raft' }).caveats.join();
  expect(caveatsOf('cluster 3\nset window=32\nrun 10ms')).toContain('α limits the window');
  expect(caveatsOf('cluster 3 window=32\nrun 10ms')).not.toContain('α');
});

describe('repeating a comparison with other seeds', () => {
  const CRASH = 'cluster 3 clients=2\ntimeout n1\nrun 300ms\ncrash n1\nrun 600ms';

  it('finds no difference when only the seed changes', { tags: ['slow'] }, () => {
    const result = compare(CRASH, { seed: 7 }, { repeatsWithOtherSeeds: true });
    expect(result.verdict.map((f) => f.kind).filter((kind) => kind !== 'fate')).toEqual([]);
    expect(describeSeedRepetitions(result.repetitions!)).toMatch(/^Over 10 seeds, there is no measurable difference in replies, median/);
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
    const { verdict, repetitions } = compare(scenario, { protocol: 'raft' }, { repeatsWithOtherSeeds: true });
    expect(verdict).toContainEqual(expect.objectContaining({ kind: 'skipped', count: 1 }));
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
