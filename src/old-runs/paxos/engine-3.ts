// Engine 3 as differences from engine 4. It acts as soon as the commit index moves, and has older rules for leases, reads and members.
import type { Address, Micros } from '../../base/units.ts';
import { compareBallots, sameBallot } from '../../consensus/ballot.ts';
import { applyChosen } from './advance-node.ts';
import { isElected } from './candidate.ts';
import { recordMemberCheckpoint, takeDueCheckpoint } from './checkpoint.ts';
import { isMember, newestConfiguration } from './configuration.ts';
import { reportIgnoredMessage, type NodeInput, type PaxosNodeEffect } from './effects.ts';
import {
  becomeLeader,
  isPhase1Complete,
  mayPropose,
  onHeartbeatAck,
  propose,
  proposeRecoveredEntries,
  sendHeartbeat,
  settleChosen,
  stepDownIfBasicPaxosDone,
} from './leader.ts';
import { advanceCommitIndex, requestChosenEntries } from './learner.ts';
import { addClockDrift, leaderLeaseExpiry, subtractClockDrift } from './leases.ts';
import { stepDownIfRemoved } from './membership.ts';
import type { LeaseGrant, LeaseRequest, MembersMessage, Message } from './messages.ts';
import type { PaxosNode } from './node.ts';
import { admitFollowerReads, confirmReads, serveConfirmedReads } from './reads.ts';
import { proposeQueuedRequests, reportQueuedRequest } from './requests.ts';
import { backoffFactor, becomeFollower, resetElectionTimer, setElectionTimer } from './role.ts';
import { handle } from './step.ts';

type Out = PaxosNodeEffect[];

export function stepEngine3(node: PaxosNode, input: NodeInput, now: Micros): Out {
  const afterCommit = (): void => {
    applyChosen(node, out);
    serveConfirmedReads(node, out);
    takeDueCheckpoint(node, true, out);
    advance(node, now, out);
  };
  const out: Out = Object.assign([], { afterCommit });
  if (node.damage !== null && input.kind !== 'start') {
    if (input.kind === 'message') reportIgnoredMessage(input.message.type, 'damaged', out);
    return out;
  }
  if (input.kind === 'message') onMessage(node, input.from, input.message, now, out);
  else if (input.kind === 'start' && node.damage === null) start(node, input.isNew, now, out);
  else onOtherInput(node, input, now, out);
  while (isElected(node)) {
    node.holders.clear();
    becomeLeader(node, now, out);
    advance(node, now, out);
  }
  return out;
}

function start(node: PaxosNode, isNew: boolean, now: Micros, out: Out): void {
  const { replayed, promised, settings } = node;
  out.push({ kind: 'recover', replayed, promised, applied: node.commitIndex, damage: null });
  if (!isNew && settings.leaseMicros > 0) node.bound = { to: 0, until: now + addClockDrift(node, settings.leaseMicros) };
  advanceCommitIndex(node, out);
  resetElectionTimer(node, out);
}

function onOtherInput(node: PaxosNode, input: NodeInput, now: Micros, out: Out): void {
  const l = node.leadership;
  const timer = input.kind === 'timer' ? input.timer : null;
  if (timer === 'election' && node.role === 'follower' && !isMember(node)) return remindMembers(node, out);
  if (timer === 'lease') {
    for (const [slot, p] of [...(l?.proposals ?? [])]) if (p.chosen && node.leadership === l) settleChosen(node, slot, now, out);
    return;
  }
  const [isLearning, change] = [l !== null && node.commitIndex < l.chosenUpTo, l?.change];
  handle(node, input, now, out);
  if (timer === 'batch' || (timer === 'learn' && isLearning)) advance(node, now, out);
  if (input.kind === 'reconfigure' && l?.change !== change) advanceChange(node, out);
}

function onMessage(node: PaxosNode, from: Address, m: Message, now: Micros, out: Out): void {
  const { leadership: l, checkpointAt, promised } = node;
  const before = { queue: node.queue.length, reads: node.reads.length, leaderReads: l?.reads.length, promises: l?.promised };
  if (m.type === 'Members') return onMembers(node, from, m, out);
  if (m.type === 'LeaseRequest') return onLeaseRequest(node, from, m, now, out);
  if (m.type === 'LeaseGrant') return onLeaseGrant(node, from, m, now, out);
  if (m.type === 'HeartbeatAck') {
    if (l === null || !sameBallot(l.ballot, m.ballot)) return;
    onHeartbeatAck(node, from, { ...m, checkpointIndex: -1 }, now, out);
    confirmReads(node, l, out);
    serveConfirmedReads(node, out);
    recordMemberCheckpoint(node, from, m.checkpointIndex, out);
    return finishLeading(node, now, out);
  }
  handle(node, { kind: 'message', from, message: m }, now, out);
  if ((m.type === 'Heartbeat' || m.type === 'CheckpointAt') && node.checkpointAt > checkpointAt) takeDueCheckpoint(node, true, out);
  if (m.type === 'Heartbeat' && compareBallots(m.ballot, promised) >= 0) {
    const { ballot, sentAt, round } = m;
    const state = { appliedIndex: node.appliedIndex, checkpointIndex: node.checkpoint?.index ?? 0 };
    out.push({ kind: 'send', to: from, message: { type: 'HeartbeatAck', ballot, sentAt, round, ...state } });
  }
  if (m.type === 'Promise' && l?.promised !== before.promises) advance(node, now, out);
  if (m.type !== 'Request') return;
  if (l !== null && l.reads.length !== before.leaderReads) {
    if (!l.reads.at(-1)!.confirmed) sendHeartbeat(node, now, out);
    confirmReads(node, l, out);
    serveConfirmedReads(node, out);
  } else if (node.reads.length > before.reads && node.reads.at(-1)!.index >= 0) serveConfirmedReads(node, out);
  else if (node.queue.length > before.queue) {
    advance(node, now, out);
    reportQueuedRequest(node, m, out);
  }
}

function advance(node: PaxosNode, now: Micros, out: Out): void {
  const l = node.leadership;
  if (l !== null) proposeRecoveredEntries(node, l, out);
  if (l === null || node.leadership !== l || l.nextSlot <= l.recoverTo) return;
  proposeQueuedRequests(node, l, out);
  finishLeading(node, now, out);
}

function finishLeading(node: PaxosNode, now: Micros, out: Out): void {
  advanceChange(node, out);
  stepDownIfRemoved(node, now, out);
  stepDownIfBasicPaxosDone(node, now, out);
}

function advanceChange(node: PaxosNode, out: Out): void {
  const l = node.leadership;
  if (l === null || l.change === null) return;
  const { change } = l;
  const { members } = change;
  const { alpha } = node.settings;
  if (l.learners.some((m) => (l.acks.get(m)?.appliedIndex ?? -1) < node.commitIndex - alpha) || l.nextSlot <= l.recoverTo) return;
  if (l.learners.some((m) => l.acks.has(m)) && !change.caughtUp) out.push({ kind: 'membership', stage: 'caught-up', members: l.learners });
  change.caughtUp = true;
  const stops = change.policy === 'stop-the-world';
  if (stops && !change.draining) out.push({ kind: 'membership', stage: 'draining', members });
  change.draining ||= stops;
  if ((stops && (l.proposals.size > 0 || l.nextSlot !== node.commitIndex + 1)) || !mayPropose(node, l, l.nextSlot)) return;
  l.change = null;
  out.push({ kind: 'membership', stage: 'proposed', members });
  propose(node, l.nextSlot++, { type: 'configuration', members, after: stops ? 1 : alpha }, 'new', out);
}

function remindMembers(node: PaxosNode, out: Out): void {
  const { slot, members } = newestConfiguration(node);
  if (!node.retired.includes(node.id) || members.includes(node.id)) return;
  node.attempts++;
  for (const to of members) out.push({ kind: 'send', to, message: { type: 'Members', slot, members } });
  setElectionTimer(node, backoffFactor(node), out);
}

function onMembers(node: PaxosNode, from: Address, m: MembersMessage, out: Out): void {
  const { slot, members } = newestConfiguration(node);
  if (m.slot < slot) out.push({ kind: 'send', to: from, message: { type: 'Members', slot, members } });
  if (m.slot <= slot) return;
  if (m.members.includes(node.id)) return m.slot > node.commitIndex ? requestChosenEntries(node, from, m.slot, out) : undefined;
  node.removedBy = Math.max(node.removedBy, m.slot);
  out.push({ kind: 'membership', stage: 'removed', members: m.members });
  if (node.role !== 'follower') becomeFollower(node, out);
}

function onLeaseRequest(node: PaxosNode, from: Address, { ballot, sentAt }: LeaseRequest, now: Micros, out: Out): void {
  const l = node.leadership;
  const lastsMicros = node.settings.followerLeaseMicros;
  if (l === null || lastsMicros === 0 || !sameBallot(l.ballot, ballot) || !isPhase1Complete(node, l))
    return reportIgnoredMessage('LeaseRequest', 'not-leading', out);
  const until = now + addClockDrift(node, lastsMicros);
  const isGranted = leaderLeaseExpiry(node, l, now) >= until;
  out.push({ kind: 'lease', what: isGranted ? 'granted' : 'refused', whose: 'follower', node: from, until });
  if (!isGranted) return;
  node.holders.set(from, until);
  out.push({ kind: 'send', to: from, message: { type: 'LeaseGrant', ballot, sentAt, lastsMicros, upTo: node.commitIndex } });
}

function onLeaseGrant(node: PaxosNode, from: Address, m: LeaseGrant, now: Micros, out: Out): void {
  const until = m.sentAt + subtractClockDrift(node, node.settings.followerLeaseMicros);
  if (node.leader !== from || !sameBallot(node.leaderBallot, m.ballot) || until <= now)
    return reportIgnoredMessage('LeaseGrant', 'stale', out);
  node.followerLease = { until, upTo: m.upTo, ballot: m.ballot };
  out.push({ kind: 'lease', what: 'held', whose: 'follower', node: node.id, until });
  if (admitFollowerReads(node, now, out)) serveConfirmedReads(node, out);
}
