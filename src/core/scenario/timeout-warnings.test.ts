import { describe, expect, it } from 'vitest';
import { propertySeeds } from '../../base/seed-testing.ts';
import { loadAndSetUpScenario } from './open-scenario.ts';
import { parseScenario } from './parse-scenario.ts';
import { findScenarioWarnings } from './warnings.ts';

function warningsOf(text: string): readonly string[] {
  const scenario = parseScenario(text);
  if (!scenario.ok) throw new Error(scenario.error);
  return findScenarioWarnings(scenario.value);
}

const failover = (protocol: string, change: string): string =>
  `cluster 5 protocol=${protocol}\ntimeout n1\nrun until leader n1\n${change}\nrun 1s\ncrash n1\nrun until leader within 120s`;

it('explains why Raft elects no leader with an fsync as long as its timeout', { tags: ['slow'] }, () => {
  const text = failover('raft', 'set sync=200ms');
  expect(loadAndSetUpScenario(text).ok).toBe(false);
  expect(warningsOf(text)).toEqual([
    expect.stringMatching(
      /^Line 4: The election timeout is too short for these disks\. .* about 420 ms, .* is 200 ms\. .*“set timeout=700ms”/,
    ),
  ]);
});

describe.each(['multi-paxos', 'raft'])('in %s', (protocol) => {
  it.each([
    ['set sync=200ms', 'these disks'],
    ['set sync=5s', 'these disks'],
    ['set sync.n2=1s\nset sync.n3=1s\nset sync.n4=1s', 'these disks'],
    ['set delay=300ms', 'this network'],
  ])('the suggested timeouts end the warning, and let an election succeed after %j', (change, cause) => {
    const [warning] = warningsOf(failover(protocol, change));
    expect(warning).toContain(cause);
    const corrected = failover(protocol, [change, ...warning!.match(/(?<=“)set [^”]+/g)!].join('\n'));
    expect(warningsOf(corrected)).toEqual([]);
    expect(loadAndSetUpScenario(corrected).ok).toBe(true);
  });

  it.each(['set sync=130ms', 'set delay=140ms', 'set sync.n2=5s', 'set battery=yes\nset sync=1s'])(
    'an election succeeds without a warning after %j',
    (change) => {
      expect(warningsOf(failover(protocol, change)).join()).not.toContain('timeout');
      expect(loadAndSetUpScenario(failover(protocol, change)).ok).toBe(true);
    },
  );
});

it('reports the cluster line once, and suggests nothing if no timeout is long enough', () => {
  expect(warningsOf('cluster 3 sync=5s delay=5s\nrun 1s\nset loss=1%\nrun 1s')).toEqual([
    expect.stringMatching(/^Line 1: .* before they win\.$/),
  ]);
});

/** The offer is taken only after the stall, as in the page. */
function expectCure(stalled: string, line: number, goal: string): void {
  const [warning, ...others] = warningsOf(stalled);
  expect([warning, others]).toEqual([expect.stringMatching(`^Line ${line}: .*too short for these disks`), []]);
  const cured = [stalled, ...warning!.match(/(?<=“)set [^”]+/g)!, goal].join('\n');
  expect(warningsOf(cured)).toEqual([warning]);
  expect(loadAndSetUpScenario(cured)).toMatchObject({ ok: true });
}

describe.each(['multi-paxos', 'raft'])('with one slow disk in %s', (protocol) => {
  const start = (nodes = 3, seed = 5): string =>
    `cluster ${nodes} protocol=${protocol} seed=${seed} clients=0 pre-vote=no\ntimeout n1\nrun 200ms\nset sync=100ms\nset sync.n3=400ms`;

  it.each(['crash n1', 'pause n1', 'isolate n1'])(
    '“%s” causes a warning, whose timeouts let a write complete',
    { tags: ['slow'] },
    (fault) => {
      for (const seed of propertySeeds(5))
        for (const nodes of [3, 4])
          expectCure(`${start(nodes, seed)}\n${fault}\nrun 5s`, 6, 'command x=1 to n2\nrun until acknowledged 1 within 20s');
    },
  );

  it.each([
    ['partition n1 | n2 n3', 1],
    ['cut n1 -> n2', 1],
    ['crash n3', 0],
    ['crash n1\ncrash n2', 0],
    ['crash n1\nrestart n1', 0],
    ['isolate n1\nheal', 0],
  ])('%j causes %i warnings', (faults, count) => {
    expect(warningsOf(`${start()}\n${faults}\nrun 1s`)).toHaveLength(count);
  });
});

it('warns about a proposer that times out before the promises arrive', () => {
  const stalled = 'cluster 3 exact one-value=yes proposers=1 backoff=no sync=200ms\npropose n4 tea\nrun 5s';
  expectCure(stalled, 1, 'run until chosen 1 in fact within 3s');
});
