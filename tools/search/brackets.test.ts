// Compares the brackets with a second reading of each run, which uses only the nodes' roles and their own disk writes.
import { expect, it } from 'vitest';
import { seedRangesByTier } from '../../src/base/tier-testing.ts';
import { formatBallot, sameBallot, type Ballot } from '../../src/consensus/index.ts';
import { Moment } from '../../src/core/history/moment.ts';
import { nodeStateReaderOf, type AnyWorld } from '../../src/core/sim/index.ts';
import { MAX_LEADERSHIPS } from '../../src/core/metrics/leaderships.ts';
import { projectBrackets } from '../../src/core/view/project-brackets.ts';
import { makeRandomRun, type RunToCheck } from './claims/random-runs.ts';

interface Reign {
  readonly node: number;
  readonly ballot: Ballot;
  readonly slots: number[];
  isOver: boolean;
}

function leadingBallotOf(world: AnyWorld, id: number): Ballot | null {
  const { status, node } = world.nodes[id - 1]!;
  return (status === 'up' || status === 'paused') && node.role === 'leader' ? nodeStateReaderOf(world).ballot(node) : null;
}

function observe(reigns: Reign[], { world, record }: Moment): void {
  const current = (id: number): Reign | undefined => reigns.find(({ node, isOver }) => node === id && !isOver);
  for (const { id } of world.nodes) {
    const ballot = leadingBallotOf(world, id);
    const before = current(id);
    const isSame = before !== undefined && ballot !== null && sameBallot(before.ballot, ballot);
    if (before !== undefined && !isSame) before.isOver = true;
    if (ballot !== null && !isSame) reigns.push({ node: id, ballot, slots: [], isOver: false });
    if (id !== record!.actor) continue;
    for (const row of record!.written) {
      const vote = nodeStateReaderOf(world).voteIn(row.record);
      const own = [before, current(id)].find((reign) => reign !== undefined && vote !== null && sameBallot(reign.ballot, vote.ballot));
      own?.slots.push(vote!.slot);
    }
  }
}

function describeExpected(reigns: readonly Reign[], { config }: AnyWorld): string[] {
  const running = reigns.filter(({ isOver }) => !isOver).sort((a, b) => a.ballot.round - b.ballot.round || a.ballot.node - b.ballot.node);
  const open = config.election === 'basic' && config.protocol !== 'raft' ? undefined : running.at(-1);
  const describe = (reign: Reign): string => {
    const { ballot, slots } = reign;
    if (reign === open) return `${formatBallot(ballot)} open from ${slots.length === 0 ? 'none' : Math.min(...slots)}`;
    return slots.length === 0 ? 'unused' : `${formatBallot(ballot)} ${Math.min(...slots)}–${Math.max(...slots)}`;
  };
  return [...reigns.filter((reign) => reign !== open), ...reigns.filter((reign) => reign === open)].map(describe);
}

function describeActual({ world, leaderships }: Moment): string[] {
  return projectBrackets(world, leaderships).flatMap((bracket) => {
    if (bracket.kind === 'unused') return Array<string>(bracket.count).fill('unused');
    if (bracket.kind === 'closed') return `${bracket.ballot.text} ${bracket.first}–${bracket.last}`;
    const isIdle = leaderships.findLast(({ node }) => node === bracket.leader)!.last === null;
    return `${bracket.ballot.text} open from ${isIdle ? 'none' : bracket.first}`;
  });
}

/** Returns the number of leaders that it has checked. */
function checkBrackets({ header, journal, events }: RunToCheck, label: string): number {
  const reigns: Reign[] = [];
  let moment = Moment.first(header);
  while (moment.event < events && !moment.stops(journal) && moment.step(journal) !== null) {
    observe(reigns, moment);
    // Both readings assume the protocol's rules, and a list that is not full.
    if (moment.world.config.switches.length > 0 || moment.leaderships.length === MAX_LEADERSHIPS) break;
    // A leader with a full disk proposes without a write.
    if (moment.world.nodes.some(({ status, node }) => status === 'damaged' && node.role === 'leader')) break;
    const [actual, expected] = [describeActual(moment), describeExpected(reigns, moment.world)];
    if (actual.join() !== expected.join()) expect(actual, `${label}, event ${moment.event}`).toEqual(expected);
    // A seek continues from a copy.
    if (moment.event % 256 === 0) moment = moment.clone();
  }
  return reigns.length;
}

for (const { seeds, label, tags } of seedRangesByTier({ quick: 4, slow: 16, soak: 200 }))
  it.each(['multi-paxos', 'raft'] as const)(`the brackets of random runs of %s match their leaders, ${label}`, { tags }, (protocol) => {
    const leaderCounts = seeds.map((seed) => checkBrackets(makeRandomRun(seed, protocol), `seed ${seed}`));
    expect(Math.max(...leaderCounts)).toBeGreaterThan(0);
  });
