// The latest elections that were won, and the slots that each winner proposed. The board draws them as brackets. Keyframes include the
// list, so it is the same after a seek. Digests do not.
import type { NodeId, Slot } from '../../base/index.ts';
import { sameBallot, type Ballot } from '../../consensus/index.ts';
import { nodeStateReaderOf } from '../sim/protocol/reader.ts';
import type { AnyWorld, NormalizedEventRecord } from '../sim/types.ts';

/** Basic Paxos needs one for each column of the board. */
export const MAX_LEADERSHIPS = 16;

/** A completed Phase 1, or a Raft term that has a leader. */
export interface Leadership {
  readonly node: NodeId;
  readonly ballot: Ballot;
  /** The lowest slot that the leader has proposed. Until it proposes, this is the slot that was next at its election. */
  readonly first: Slot;
  /** The highest slot that the leader has proposed, or null if there is none. */
  readonly last: Slot | null;
  /** Consecutive leaders that have ended at the same slot without a proposal are counted in the latest of them. Otherwise 1. */
  readonly count: number;
}

/** Returns the list after an event. Most events return the same list. */
export function updateLeaderships(list: readonly Leadership[], record: NormalizedEventRecord, world: AnyWorld): readonly Leadership[] {
  const { notes, noteActors, actor } = record;
  for (let i = 0; i < notes.length; i++) {
    const note = notes[i]!;
    if (note.kind === 'propose') list = addProposal(list, noteActors?.[i] ?? actor, note.ballot, note.slot);
    // A leader without a single promise has skipped Phase 1.
    else if (note.kind === 'elected' && note.quorum.length > 0) list = addElection(list, noteActors?.[i] ?? actor, note.ballot, world);
  }
  return list;
}

function addElection(list: readonly Leadership[], node: NodeId, ballot: Ballot, world: AnyWorld): readonly Leadership[] {
  const leader = world.nodes[node - 1]!.node;
  const first = nodeStateReaderOf(world).nextSlot?.(leader) ?? leader.log.last() + 1;
  return [...mergeUnusedLeaderships(list, world), { node, ballot, first, last: null, count: 1 }].slice(-MAX_LEADERSHIPS);
}

function addProposal(list: readonly Leadership[], node: NodeId, ballot: Ballot, slot: Slot): readonly Leadership[] {
  const index = list.findLastIndex((each) => each.node === node && sameBallot(each.ballot, ballot));
  if (index < 0) return list;
  const { first, last } = list[index]!;
  return list.with(index, {
    node,
    ballot,
    first: last === null ? slot : Math.min(first, slot),
    last: Math.max(last ?? slot, slot),
    count: 1,
  });
}

/** Whether the node still acts as the leader of this ballot, even if a higher ballot has replaced it. */
export function isStillLeading({ node: id, ballot }: Pick<Leadership, 'node' | 'ballot'>, world: AnyWorld): boolean {
  const { status, node } = world.nodes[id - 1]!;
  const isDown = status === 'crashed' || status === 'damaged';
  return !isDown && node.role === 'leader' && sameBallot(nodeStateReaderOf(world).ballot(node), ballot);
}

/** Counts consecutive leaders that proposed nothing as one item, so that repeated elections do not fill the bounded list. */
export function mergeUnusedLeaderships(list: readonly Leadership[], world: AnyWorld): Leadership[] {
  const isUnused = (each: Leadership): boolean => each.last === null && !isStillLeading(each, world);
  const merged: Leadership[] = [];
  for (const next of list) {
    const previous = merged.at(-1);
    if (previous?.first !== next.first || !isUnused(previous) || !isUnused(next)) merged.push(next);
    else merged[merged.length - 1] = { ...next, count: previous.count + next.count };
  }
  return merged;
}
