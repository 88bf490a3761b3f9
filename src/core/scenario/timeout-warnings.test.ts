import { describe, expect, it } from 'vitest';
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
