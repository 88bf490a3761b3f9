// Explains from an entry's history why a node no longer has it, and why a replaced entry was not chosen.
import { USER_CLIENT_ID, type NodeId, type Slot } from '../../../base/index.ts';
import { clientOfSession, compareBallots, raftTermToBallot, sameBallot, sameEntry, type Entry } from '../../../consensus/index.ts';
import { isQuorum, makeTally, type SlotVote } from '../../claims/parts.ts';
import { isUnsafeConfig } from '../../sim/index.ts';
import { factsOf, findErasure } from '../commands/facts.ts';
import { claim, commandsOf, deliveredMessages, mayBeForgotten, type Claims, type StepContext } from '../step-context.ts';
import { canLoseSyncedRows } from '../../narration/durability.ts';

/** Call for a node without an entry in the slot. Says how it lost the last one that it had, if a crash or a disk fault did that. */
export function claimErased(c: StepContext, node: NodeId, slot: Slot): Claims {
  const erasures = c.history.entriesInSlot(slot).flatMap((record) => {
    const erasure = findErasure(record, node);
    return erasure === undefined ? [] : [{ ...erasure, entry: record.entry }];
  });
  const last = erasures.sort((a, b) => a.event - b.event).at(-1);
  if (last === undefined || last.cause === 'replaced') return [];
  return [claim(c, 'entry-erased', { node, slot, entry: last.entry, cause: last.cause }, [last.event])];
}

export function explainReplaced(c: StepContext, old: SlotVote, entry: Entry): Claims {
  const { slot } = old;
  const chosen = c.checks.chosen(slot);
  const isSafe = !isUnsafeConfig(c.world.config);
  const wasChosen = chosen !== undefined && sameEntry(chosen.entry, old.entry);
  // A late proposal can replace a vote for the chosen entry. That is harmless, and too subtle for a step.
  if (wasChosen && isSafe) return [];
  const node = c.record.actor;
  if (!c.memory.takeTopic({ kind: 'replaced-vote', node, ballot: old.ballot })) {
    const isFromUser = commandsOf([old]).some(({ session }) => clientOfSession(session) === USER_CLIENT_ID);
    if (isFromUser) c.memory.expect({ kind: 'unshown-overwrite', node, slot });
    return [];
  }
  const replacement = claim(c, 'replaced', { node, old, entry, messages: deliveredMessages(c) });
  if (wasChosen) return [replacement, claim(c, 'chosen', { slot, entry: old.entry }, [chosen.event])];
  if (!isKnownAsNotChosen(c, old)) return [replacement];
  return [replacement, claim(c, 'not-chosen', { slot, entry: old.entry, isSafe }), ...claimTooFewCopies(c, old)];
}

/** Call for a vote that is not the slot's first choice. The checks keep only that, but after a violation a later ballot can make another. */
export function isKnownAsNotChosen(c: StepContext, { slot, ballot }: SlotVote): boolean {
  const { checks, world } = c;
  const chosen = checks.chosen(slot);
  if (chosen === undefined) return !mayBeForgotten(c, slot);
  const canChooseTwice = isUnsafeConfig(world.config) || world.nodes.some((n) => n.disk.batteryFailed);
  return !canChooseTwice || compareBallots(ballot, chosen.ballot ?? raftTermToBallot(chosen.term!)) < 0;
}

/** Names all nodes that have had the entry on disk, which needs its complete history. */
function claimTooFewCopies(c: StepContext, vote: SlotVote): Claims {
  const { history, protocol, memory } = c;
  const { slot, ballot } = vote;
  const record = history.addEntry(vote);
  if (!history.isComplete(record) || !memory.takeMilestone({ kind: 'too-few-copies', slot, ballot })) return [];
  // In Raft, an equal entry of another term is another entry.
  const copies = factsOf(record, 'synced').filter(
    (fact) => fact.ballot !== null && (!protocol.choosesPrefix || sameBallot(fact.ballot, ballot)),
  );
  const nodes = distinctNodes(copies);
  const isSpread = isQuorum(makeTally(protocol.electorates(c, c.record.actor, 'phase2', slot), (id) => nodes.includes(id)));
  // After a membership change, or with a broken rule, the entry's leader may have needed another quorum than this node does.
  const hasInitialMembers = c.world.nodes.every(({ node }) => c.world.rules.membersBy(node).slot === 0);
  if (isSpread && (!hasInitialMembers || c.world.config.switches.includes('small-quorum'))) return [];
  const rejectedBy = distinctNodes(factsOf(record, 'rejected')).filter((id) => !nodes.includes(id));
  const isSyncDoubtful = nodes.some((id) => canLoseSyncedRows(c.world, id));
  return [claim(c, 'too-few-copies', { ...vote, nodes, isSpread, rejectedBy, ...(isSyncDoubtful && { isSyncDoubtful }) })];
}

const distinctNodes = (facts: readonly { readonly node: NodeId }[]): NodeId[] =>
  [...new Set(facts.map(({ node }) => node))].sort((a, b) => a - b);
