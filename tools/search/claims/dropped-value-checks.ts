// Checks of the claims about a value that has lost its slot to another.
import type { Claim } from '../../../src/core/claims/claim.ts';
import type { SlotVote } from '../../../src/core/claims/parts.ts';
import { ensure, ensureSameSet, isEqual } from './ensure.ts';
import { hasRole, isAbove, isSameBallot, knownEntryOf, voteOf } from './nodes.ts';
import { includesEntry, votesWrittenIn, type Checks, type Scene } from './scene.ts';
import { promisesOf, proposalsOf } from './takeover-checks.ts';

export type DroppedValueKind = 'value-dropped' | 'overwritten' | 'initial-entries-lost';

const isSameVote = (a: SlotVote, b: SlotVote): boolean => includesEntry([a], b) && isSameBallot(a.ballot, b.ballot);

/** `then` is the scene after the leader's decision. */
function ensureDropReason({ old, leader, ballot, reason }: Claim<'value-dropped'>, then: Scene): void {
  if (reason.why === 'not-in-log') {
    const node = then.node(leader);
    ensure(then.isRaft && hasRole(node, 'leader', ballot) && !hasRole(then.previous.node(leader), 'leader', ballot), 'no such election');
    return ensure(node.state.log.floor < old.slot && !isEqual(voteOf(node, old.slot)?.entry, old.entry), 'the leader may have the entry');
  }
  const promises = promisesOf(leader, ballot, then);
  const proposed = proposalsOf(leader, then).find(({ slot }) => slot === old.slot);
  ensure(proposed !== undefined && !isEqual(proposed.entry, old.entry), 'the leader proposes no other entry in the slot');
  const own = [...promises.values()].flatMap(({ votes }) => votes.filter((vote) => includesEntry([vote], old)));
  if (reason.why === 'unreported') {
    ensure(own.length === 0, 'a promise reports the entry');
    return ensureSameSet(reason.promised, promises.keys(), 'senders of the promises');
  }
  const { by } = reason;
  const isReported = promises.get(by.node)?.votes.some((vote) => isSameVote(vote, by)) === true;
  ensure(isReported && includesEntry([proposed], by), `n${by.node} did not report the proposed entry from that ballot`);
  ensure(own.length > 0 && own.every((vote) => isAbove(by.ballot, vote.ballot)), 'the entry was not reported from a lower ballot');
}

export const DROPPED_VALUE_CHECKS: Checks<DroppedValueKind> = {
  'value-dropped'(claim, scene) {
    const { old, leader, ballot } = claim;
    const isProposed = scene.run.choices.inSlot(old.slot).some((p) => isSameVote(p, old) && p.proposedIn < scene.count);
    ensure(isProposed && isAbove(ballot, old.ballot), 'no node has had that vote in a lower ballot');
    ensureDropReason(claim, scene.eventOf(claim, leader));
    const [chosen] = scene.run.choices.chosen(old.slot, scene.count).toSorted((a, b) => a.chosenIn! - b.chosenIn!);
    ensure(
      chosen === undefined ? hasRole(scene.node(leader), 'leader', ballot) : !isEqual(chosen.entry, old.entry),
      'the entry has not lost',
    );
  },
  'initial-entries-lost'({ lost }, scene) {
    for (const { slot, entry } of lost) {
      const wasHeld = scene.after(-1).nodes.some((node) => isEqual(voteOf(node, slot)?.entry, entry));
      const isReplaced = scene.run.choices.chosen(slot, scene.count).some((chosen) => !isEqual(chosen.entry, entry));
      ensure(wasHeld && isReplaced, `no node started with the entry in slot ${slot}, or no other entry is chosen there`);
    }
  },
  overwritten(claim, scene) {
    const { old } = claim;
    const node = scene.node(claim.node);
    scene.ensureSupport(claim);
    const hadVote =
      scene.past.some((event) => event.actor === node.id && votesWrittenIn(event).some((vote) => isSameVote(vote, old))) ||
      isEqual(voteOf(scene.after(-1).node(node.id), old.slot), { ballot: old.ballot, entry: old.entry });
    ensure(node.status === 'up' && hadVote, 'the node is not running, or never had that vote');
    const current = knownEntryOf(node, old.slot) ?? voteOf(node, old.slot)?.entry;
    ensure(claim.isDeleted === (current === undefined) && !isEqual(current, old.entry), 'the node has something else in the slot');
  },
};
