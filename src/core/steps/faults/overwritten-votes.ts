// Finds the votes that a node has had in a slot, and says which of them it has overwritten.
import type { NodeId, Slot } from '../../../base/index.ts';
import { compareBallots, sameEntry, type Vote } from '../../../consensus/index.ts';
import type { SlotEntry, SlotVote } from '../../claims/parts.ts';
import { nodeStateReaderOf } from '../../sim/index.ts';
import { findErasure } from '../commands/facts.ts';
import { claim, type Claims, type StepContext } from '../step-context.ts';

/** Returns the latest vote that the node has had for each entry in the slot, oldest first. */
export function listVotesOf(c: StepContext, node: NodeId, slot: Slot): SlotVote[] {
  const past = c.history.entriesInSlot(slot).flatMap(({ entry, facts }) => {
    const ballots = facts.flatMap((fact) =>
      fact.kind !== 'proposed' && 'ballot' in fact && fact.node === node ? (fact.ballot ?? []) : [],
    );
    return ballots.slice(-1).map((ballot) => ({ ballot, entry }));
  });
  const current = nodeStateReaderOf(c.world).vote(c.world.node(node).node, slot);
  return latestPerEntry([...past, ...(current === undefined ? [] : [current])].map(({ ballot, entry }) => ({ slot, ballot, entry })));
}

export const latestPerEntry = <V extends Vote>(votes: readonly V[]): V[] =>
  votes
    .toSorted((a, b) => compareBallots(a.ballot, b.ballot))
    .filter((vote, i, sorted) => sorted.findLastIndex(({ entry }) => sameEntry(entry, vote.entry)) === i);

/** Returns a claim if the node has replaced the vote `old` with another entry, and none if a crash or a disk fault has erased it. */
export function claimOverwritten(c: StepContext, id: NodeId, old: SlotVote): Claims {
  const { status, node } = c.world.node(id);
  const reader = nodeStateReaderOf(c.world);
  const vote = reader.vote(node, old.slot)?.entry;
  const current = reader.chosen(node, old.slot) ?? vote;
  if (status !== 'up' || node.log.floor >= old.slot || (current !== undefined && sameEntry(current, old.entry))) return [];
  // In Multi-Paxos, a node that copies the chosen entry also keeps its old vote.
  const isReplaced = (vote !== undefined && sameEntry(vote, old.entry)) || findErasure(c.history.addEntry(old), id)?.cause === 'replaced';
  return isReplaced ? [claim(c, 'overwritten', { node: id, old, isDeleted: current === undefined })] : [];
}

/** Call when the leader learns a slot. Returns a claim for one overwritten vote in it that no earlier step has shown, if there is one. */
export function claimUnshownOverwrite(c: StepContext, slot: Slot): Claims {
  const nodes = c.world.nodes.filter(({ id }) => c.memory.takeExpected({ kind: 'unshown-overwrite', node: id, slot }) !== null);
  return nodes.flatMap(({ id }) => listVotesOf(c, id, slot).flatMap((old) => claimOverwritten(c, id, old))).slice(0, 1);
}

/**
 * Call when the entries become chosen. Returns a claim if the run has started with other entries in their slots. No client has sent such
 * an entry, so no other step tells what became of it.
 */
export function claimLostInitialEntries(c: StepContext, chosen: readonly SlotEntry[]): Claims {
  const reader = nodeStateReaderOf(c.world);
  const disks = (c.world.header.disks ?? []).map((rows) => rows.flatMap(({ record }) => reader.voteIn(record) ?? []));
  const lost = chosen.flatMap(({ slot, entry }) => {
    const held = disks.flatMap((votes) => votes.findLast((vote) => vote.slot === slot) ?? []);
    return latestPerEntry(held).flatMap((vote) => (sameEntry(vote.entry, entry) ? [] : { slot, entry: vote.entry }));
  });
  return lost.length === 0 ? [] : [claim(c, 'initial-entries-lost', { lost })];
}
