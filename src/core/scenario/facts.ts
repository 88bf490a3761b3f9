// What is so in a world, whoever knows it: read off disks and memories from outside the protocol. For conditions and for `show`.
import type { Slot } from '../../base/units.ts';
import { compareBallots, type Ballot } from '../../protocols/paxos/algorithm/ballot.ts';
import { governing } from '../../protocols/paxos/algorithm/configuration.ts';
import type { Entry } from '../../protocols/common/entry.ts';
import { localTime } from '../sim/clock.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import { quorumIn } from '../sim/quorums.ts';
import { PAXOS_READER } from '../../protocols/paxos/simulation/read-paxos.ts';
import { readerOf, type Reader } from '../sim/reader.ts';
import type { SimNode, AnyNode } from '../sim/sim-node.ts';
import { isPaxos, type AnyWorld, type World } from '../sim/world.ts';

/** The node that leads the highest ballot, or null. */
export function leadingNode<P extends AnyProtocol>(world: World<P>): SimNode<P> | null {
  const read = readerOf(world);
  let best: SimNode<P> | null = null;
  for (const n of world.nodes) {
    if (n.status === 'crashed' || n.node.role !== 'leader') continue;
    if (best === null || compareBallots(read.ballot(n.node), read.ballot(best.node)) > 0) best = n;
  }
  return best;
}

/** The highest slot in any log. */
export const lastSlot = (world: AnyWorld): Slot => Math.max(...world.nodes.map((n) => n.node.log.last()));

/** The members that govern the slot, by the node that knows most. */
export function membersInFact(world: World, slot: Slot): readonly number[] {
  let best = world.nodes[0]!.node;
  for (const { node } of world.nodes) if (node.appliedIndex > best.appliedIndex) best = node;
  return governing(best, slot).members;
}

/** The synced votes of a node in the slot, in the order written. */
export function syncedVotes(
  n: AnyNode,
  slot: Slot,
  read: Reader<AnyProtocol> = PAXOS_READER,
): readonly { readonly ballot: Ballot; readonly entry: Entry }[] {
  const votes: { readonly ballot: Ballot; readonly entry: Entry }[] = [];
  for (let i = 0; i < n.disk.durable; i++) {
    const { record, flaw } = n.disk.rows.get(i)!;
    const vote = read.voteIn(record);
    if (flaw === undefined && vote?.slot === slot) votes.push(vote);
  }
  return votes;
}

/**
 * The entry that a quorum's synced votes in one ballot make chosen, and the lowest such ballot; null: none.
 * A disk that was lost or damaged takes its votes with it here; the checks remember them.
 */
export function chosenInFact(world: AnyWorld, slot: Slot): { readonly ballot: Ballot; readonly entry: Entry } | null {
  if (!isPaxos(world)) return committedInFact(world, slot);
  const members = membersInFact(world, slot);
  const voters = world.nodes.filter((n) => members.includes(n.id));
  const quorum = quorumIn(world.config, 'phase2', members.length);
  // A vote is in its node's memory before it is on the disk: where too few remember one, there is nothing to read.
  if (voters.filter((n) => n.node.log.vote(slot) !== undefined).length < quorum) return null;
  const tally = new Map<string, { ballot: Ballot; entry: Entry; count: number }>();
  for (const n of voters)
    for (const { ballot, entry } of syncedVotes(n, slot)) {
      const key = `${ballot.round}.${ballot.node}`;
      const known = tally.get(key) ?? { ballot, entry, count: 0 };
      tally.set(key, { ...known, count: known.count + 1 });
    }
  const chosen = [...tally.values()].filter((t) => t.count >= quorum);
  return chosen.sort((a, b) => compareBallots(a.ballot, b.ballot))[0] ?? null;
}

// RC2: in Raft the copies on disks do not say that an entry is committed. It is committed when a leader has found it so, even if that leader is down.
function committedInFact(world: AnyWorld, slot: Slot): { readonly ballot: Ballot; readonly entry: Entry } | null {
  const read = readerOf(world);
  const knower = world.nodes.find((n) => read.chosen(n.node, slot) !== undefined);
  return knower === undefined ? null : read.vote(knower.node, slot)!;
}

/** Whether it may answer reads alone now, by its own clock. */
export function holdsLease(world: AnyWorld, n: AnyNode): boolean {
  const now = localTime(n.clock, world.now);
  return now < readerOf(world).leaseUntil(n.node, now);
}
