// Checks of the claims about how a Raft leader repairs a follower's log, and why it cannot.
import type { NodeId, Slot } from '../../../src/base/units.ts';
import type { AnyMessage } from '../../../src/core/sim/events.ts';
import { ensure, ensureEqual, ensureList, ensureSameSet, range, sortedSet } from './ensure.ts';
import { hasRole, hasSwitch, repliesBeforeSync } from './nodes.ts';
import { ensureLogIsRepaired, ensureNoRepair } from './predictions.ts';
import type { Checks, Scene } from './scene.ts';

const listPending = (scene: Scene, from: NodeId, to: NodeId): AnyMessage[] =>
  scene
    .sent(from, to)
    .filter((m) => ['in-flight', 'held'].includes(scene.fateOf(m)))
    .map(({ message }) => message);

/** The highest index that the node has acknowledged in the leader's term, in replies with one of these fates. */
function findAcknowledged(scene: Scene, leader: NodeId, node: NodeId, fates: readonly ReturnType<Scene['fateOf']>[]): Slot {
  const { term, leadership } = scene.node(leader).raft!;
  const replies = scene.sent(node, leader).filter((m) => fates.includes(scene.fateOf(m)));
  const indexes = replies.map(({ message: m }) => (m.type === 'AppendReply' && m.term === term ? m.match : 0));
  return leadership?.followers.has(node) === true ? Math.max(0, ...indexes) : 0;
}

function lacksEntry(scene: Scene, leader: NodeId, node: NodeId, slot: Slot): boolean {
  const [own, leaders] = [scene.node(node).raft!.log, scene.node(leader).raft!.log];
  return slot > own.floor && slot >= leaders.floor && own.termAt(slot) !== leaders.termAt(slot);
}

const matchIndexOf = (scene: Scene, leader: NodeId, node: NodeId): Slot =>
  scene.node(leader).raft?.leadership?.followers.get(node)?.match ?? 0;

/** Whether the claim `repair-blocked` is true of the node. */
export function isRepairBlocked(scene: Scene, leader: NodeId, node: NodeId): boolean {
  const [sender, receiver] = [scene.node(leader), scene.node(node)];
  if (!scene.isRaft || hasSwitch(scene.config, 'no-consistency-check') || !hasRole(sender, 'leader')) return false;
  if (sender.status !== 'up' || receiver.status !== 'up' || receiver.ballot.round > sender.ballot.round) return false;
  const slot = matchIndexOf(scene, leader, node);
  const canRestore = (m: AnyMessage): boolean =>
    m.type === 'InstallSnapshot' || (m.type === 'AppendEntries' && m.entries.length > 0 && m.prevIndex < slot);
  return lacksEntry(scene, leader, node, slot) && !scene.nodes.some(({ id }) => listPending(scene, id, node).some(canRestore));
}

function ensureBlocked(scene: Scene, leader: NodeId, node: NodeId): void {
  ensure(isRepairBlocked(scene, leader, node), `n${leader} can repair the log of n${node}`);
  const slot = matchIndexOf(scene, leader, node);
  ensure(findAcknowledged(scene, leader, node, ['handled']) >= slot, `n${node} has not acknowledged index ${slot}`);
  ensureNoRepair(scene, leader, node, slot);
}

export const BACKTRACK_CHECKS: Checks<'backtrack' | 'repair-blocked' | 'left-behind'> = {
  backtrack(claim, scene) {
    const { node, leader, hint, next } = claim;
    const now = scene.eventOf(claim, node);
    const { from, message: request } = now.ensureHandled();
    ensure(request.type === 'AppendEntries' && from === leader, 'the node handles no AppendEntries of the leader');
    ensure(hasRole(now.node(leader), 'leader', now.node(node).ballot), 'the sender no longer leads in that term');
    ensureEqual(claim.first, request.prevIndex + 1, 'first index of the refused message');
    const reply = now.event.messages.find(({ message }) => message.type === 'AppendReply')?.message;
    ensure(reply?.type === 'AppendReply' && reply.refused !== null, 'the node sends no refusal');
    ensureEqual([hint.slot, hint.term], [reply.refused.hint, reply.refused.hintTerm], 'hint');

    const [own, leaders] = [now.node(node).raft!.log, now.node(leader).raft!.log];
    const ruledOut = range(hint.slot + 1, Math.min(own.last(), request.prevIndex));
    ensure(
      ruledOut.every((slot) => own.termAt(slot)! > request.prevTerm),
      'the node skips an entry that could match',
    );
    ensureEqual(hint.reason, ruledOut.length > 0 ? 'later-terms' : own.last() < request.prevIndex ? 'log-end' : 'other-term', 'reason');

    ensure(next > leaders.floor && next <= Math.min(hint.slot + 1, request.prevIndex), `the leader cannot go back to index ${next}`);
    const skippedTerms = sortedSet(range(next, hint.slot).map((slot) => leaders.termAt(slot)!));
    ensureEqual(claim.skippedTerms, skippedTerms, 'skipped terms');
    ensure(leaders.termAt(next - 1)! <= hint.term && skippedTerms.every((term) => term > hint.term), 'the hint leads to another index');

    const acknowledged = Math.max(matchIndexOf(now, leader, node), findAcknowledged(now, leader, node, ['in-flight', 'held']));
    ensure(!lacksEntry(now, leader, node, acknowledged), `the node has lost index ${acknowledged}, which it has acknowledged`);
    ensureLogIsRepaired(now, leader, node, request.prevIndex);
  },
  'repair-blocked'(claim, scene) {
    scene.ensureSupport(claim);
    ensureBlocked(scene, claim.leader, claim.node);
    ensureEqual(claim.slot, matchIndexOf(scene, claim.leader, claim.node), 'matchIndex');
  },
  'left-behind'(claim, scene) {
    const { leader, nodes } = claim;
    scene.ensureSupport(claim);
    ensureList(nodes, 'nodes');
    const blocked = scene.nodes.map(({ id }) => id).filter((id) => isRepairBlocked(scene, leader, id));
    ensureSameSet(nodes, blocked, 'nodes');
    for (const node of nodes) ensureBlocked(scene, leader, node);
    ensureEqual(claim.repliesEarly, repliesBeforeSync(scene.config), 'nodes reply before fsync');
  },
};
