// The reads and membership changes that the model checker requests itself.
import { describe, expect, it } from 'vitest';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import type { ExplorationBounds } from '../../model/search/bounds.ts';
import { violatingRunToScenario } from '../../../../core/scenario/write-scenario.ts';
import { describeExplorerAction } from './actions.ts';
import { listMembershipChanges, listReads } from './requests.ts';
import { exploreScenario, momentOf } from './testing.ts';

const scenario = (lines: string): string => `cluster ${lines.replaceAll('; ', '\n')}`;
const LEADER = 'timeout n1; run until leader n1; run 30ms';
const DEPOSED = `${LEADER}; partition n1 | n2 n3; timeout n2; run until leader n2; command y=1 to n2; run until acknowledged y=1; run 30ms`;
const RIVAL = `${LEADER}; cut n1 -> n3; cut n3 -> n1; timeout n3; hold next Prepare n3 -> n2; command x=2 to n3; run 12ms; command x=1 to n1`;

describe('with a rule disabled', () => {
  it.each<readonly [string, string, Partial<ExplorationBounds>, string, string]>([
    ['read-without-quorum', `3 exact; ${DEPOSED}`, { reads: 1 }, 'I10', 'You send y? to n1 as a quorum read.'],
    ['read-without-quorum', `3 exact protocol=raft; ${DEPOSED}`, { reads: 1 }, 'I10', 'You send y? to n1 as a quorum read.'],
    ['two-memberships', `3 exact window=1 alpha=1; ${RIVAL}`, { changes: 1 }, 'I5', 'You ask n1 to change the members'],
    // n1 is not the leader with the highest term, so the replay must direct the request to it.
    ['no-joint-consensus', `3 exact protocol=raft; ${DEPOSED}`, { changes: 1 }, 'R5', 'You ask n1 to change the members to {n1}.'],
  ])(
    '%s: a request of its own leads to a violation that a scenario repeats, in cluster %s',
    { tags: ['slow'] },
    (name, lines, bounds, invariant, step) => {
      const broken = scenario(lines.replace('exact', `exact break=${name}`));
      expect(exploreScenario(broken, {}).end).toBe('every');
      const { acts, replayed } = exploreScenario(broken, bounds).shown.find((s) => s.what.kind === 'violation')!;
      expect(acts.map(describeExplorerAction).join('\n')).toContain(step);
      const opened = loadAndSetUpScenario(broken);
      if (!opened.ok) throw new Error(opened.error);
      const { header, journal } = opened.value;
      const written = violatingRunToScenario({ header, journal: [...journal, ...replayed.journal], violation: replayed.violation! });
      expect(written).toEqual({ ok: true, value: expect.stringContaining(`expect violation ${invariant}`) });
    },
  );
});

it.each(['multi-paxos', 'raft'])('finds no violation at a deposed %s leader with every rule on', { tags: ['slow'] }, (protocol) => {
  const deposed = scenario(`3 exact protocol=${protocol} window=1 alpha=1; ${DEPOSED}`);
  for (const bounds of [{ reads: 1 }, { changes: 1 }])
    expect(exploreScenario(deposed, bounds)).toMatchObject({ end: 'every', unconfirmed: [] });
});

it('reads every key in use at every node, in every enabled mode', () => {
  const { world } = momentOf(scenario(`2 exact lease=200ms follower-lease=100ms; ${LEADER}; command y=1`));
  const reads = listReads(world).map((action) => describeExplorerAction({ ...action, elapsed: {} }));
  expect(new Set(reads).size).toBe(2 * 2 * 3);
  expect(reads).toContain('You send y? to n2 as a follower lease read.');
});

it('requests every set of nodes, including added ones, with both policies in Multi-Paxos', () => {
  const countIn = (protocol: string): number =>
    listMembershipChanges(momentOf(scenario(`2 protocol=${protocol}; add-node`)).world, 1).length;
  expect([countIn('multi-paxos'), countIn('raft')]).toEqual([14, 7]);
});

it('refuses to explore the membership changes of a large cluster', () => {
  expect(() => exploreScenario('cluster 8', { changes: 1 })).toThrow('at most 7 nodes; this run has 8.');
});
