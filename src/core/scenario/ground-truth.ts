// Global facts about a world, read directly from the disks and memory of all nodes. Used by conditions and by `show`.
import type { Slot } from '../../base/units.ts';
import { compareBallots, type Ballot } from '../../protocols/common/ballot.ts';
import { configurationForSlot } from '../../protocols/common/members.ts';
import type { Entry } from '../../protocols/common/entry.ts';
import { localTime } from '../sim/clock.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import { configuredQuorumSize } from '../sim/quorums.ts';
import { PAXOS_READER } from '../../protocols/paxos/simulation/paxos-reader.ts';
import { protocolReaderOf, type ProtocolReader } from '../sim/reader.ts';
import type { SimNode, AnySimNode } from '../sim/sim-node.ts';
import { isPaxosWorld, type AnyWorld, type World } from '../sim/world.ts';

/** Returns the leader with the highest ballot, or null. */
export function findCurrentLeader<P extends AnyProtocol>(world: World<P>): SimNode<P> | null {
  const reader = protocolReaderOf(world);
  let best: SimNode<P> | null = null;
  for (const n of world.nodes) {
    if (n.status === 'crashed' || n.node.role !== 'leader') continue;
    if (best === null || compareBallots(reader.ballot(n.node), reader.ballot(best.node)) > 0) best = n;
  }
  return best;
}

/** The highest slot in any log. */
export const highestLogSlot = (world: AnyWorld): Slot => Math.max(...world.nodes.map((n) => n.node.log.last()));

/** Returns the members that govern the slot, according to the node with the highest applied index. */
export function actualMembersAt(world: World, slot: Slot): readonly number[] {
  let best = world.nodes[0]!.node;
  for (const { node } of world.nodes) if (node.appliedIndex > best.appliedIndex) best = node;
  return configurationForSlot(best, slot).members;
}

/** Returns a node's synced votes for the slot, in write order. */
export function syncedVotes(
  n: AnySimNode,
  slot: Slot,
  reader: ProtocolReader<AnyProtocol> = PAXOS_READER,
): readonly { readonly ballot: Ballot; readonly entry: Entry }[] {
  const votes: { readonly ballot: Ballot; readonly entry: Entry }[] = [];
  for (let i = 0; i < n.disk.durable; i++) {
    const { record, flaw } = n.disk.rows.get(i)!;
    const vote = reader.voteIn(record);
    if (flaw === undefined && vote?.slot === slot) votes.push(vote);
  }
  return votes;
}

/**
 * Returns the entry chosen by a quorum of synced votes in one ballot, with the lowest such ballot, or null. Votes on a lost or damaged disk
 * are not counted here, although the invariant checks remember them.
 */
export function findChosenByQuorum(world: AnyWorld, slot: Slot): { readonly ballot: Ballot; readonly entry: Entry } | null {
  if (!isPaxosWorld(world)) return findCommittedEntry(world, slot);
  const members = actualMembersAt(world, slot);
  const voters = world.nodes.filter((n) => members.includes(n.id));
  const quorum = configuredQuorumSize(world.config, 'phase2', members.length);
  // Fast path: a vote is in memory before it is on disk, so skip the disk scan if too few nodes have one in memory.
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

// [RC2] In Raft, replicas on disk do not prove that an entry is committed. An entry is committed once a leader has marked it committed,
// even if that leader is down.
function findCommittedEntry(world: AnyWorld, slot: Slot): { readonly ballot: Ballot; readonly entry: Entry } | null {
  const reader = protocolReaderOf(world);
  const informedNode = world.nodes.find((n) => reader.chosen(n.node, slot) !== undefined);
  return informedNode === undefined ? null : reader.vote(informedNode.node, slot)!;
}

/** Whether the node may serve reads locally, according to its own clock. */
export function holdsLease(world: AnyWorld, n: AnySimNode): boolean {
  const now = localTime(n.clock, world.now);
  return now < protocolReaderOf(world).leaseUntil(n.node, now);
}
