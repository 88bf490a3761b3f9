// The protocol as one deterministic function (SPEC.md). `stepPaxosNode` mutates only the node that it is given and uses no clock, network,
// disk or randomness. The caller executes the returned effects (core/sim/cluster/node-host.ts). Each input goes to its handler, and then
// `runEnabledNodeActions` makes any progress that became possible.
import { assertNever } from '../../base/assert.ts';
import type { Address, Micros } from '../../base/units.ts';
import { acknowledgeHeartbeat, onAccept, onHeartbeat, onPrepare } from './acceptor.ts';
import { onProbe, onProbeTimer, startBallotElection } from './ballot-election.ts';
import { sameBallot } from '../../consensus/ballot.ts';
import { onCandidacyTimeout, onPromise, onReject, resendPrepare } from './candidate.ts';
import {
  onCheckpointAtMessage,
  onCheckpointDeadline,
  onCheckpointDone,
  onCheckpointDue,
  onCheckpointSaved,
  onCheckpointTimer,
  onTruncate,
} from './checkpoint.ts';
import { type PaxosNodeEffect, type NodeInput, type TimerName, reportIgnoredMessage } from './effects.ts';
import { onCampaignRequest, onElectionTimeout, onPreVote, onPreVoteReply } from './election.ts';
import { onAccepted, onHeartbeatAck, onHeartbeatTimer, onLearnTimeout, onLeaseTimer } from './leader.ts';
import { advanceCommitIndex, onCatchUpReply, onCatchUpRequest, onCatchUpTimer, onInstallCheckpoint } from './learner.ts';
import { blockPromisesOnRestart } from './leases.ts';
import { requestMissingPromises, onCancelReconfigure, onLatePromise, onReconfigure } from './membership.ts';
import type { Message, PromiseMessage } from './messages.ts';
import type { PaxosNode } from './node.ts';
import { runEnabledNodeActions } from './advance-node.ts';
import { onLeaseGrant, onLeaseRequest } from './reads.ts';
import { reportQueuedRequest, onBatchTimer, onRequest } from './requests.ts';
import { resetElectionTimer } from './role.ts';
import {
  recordProbeReply,
  onTakeOverMessage,
  onTransferLeadership,
  probeIfPreferredLeader,
  transferToPreferredLeader,
} from './transfer.ts';
import { fixedTimerEffect } from '../../consensus/effects.ts';
import { resendAccepts } from './resend.ts';
import { onMembersMessage } from './announce-members.ts';

/** Handles one input and returns the effects in execution order. `now` is the node's local time. */
export function stepPaxosNode(node: PaxosNode, input: NodeInput, now: Micros): PaxosNodeEffect[] {
  const out: PaxosNodeEffect[] = [];
  if (node.damage !== null && input.kind !== 'start') {
    if (input.kind === 'message') reportIgnoredMessage(input.message.type, 'damaged', out);
    return out;
  }
  handle(node, input, now, out);
  if (node.damage !== null) return out;
  runEnabledNodeActions(node, now, out);
  if (input.kind === 'message' && input.message.type === 'Heartbeat')
    acknowledgeHeartbeat(node, input.from, input.message, probeIfPreferredLeader(node, now, out), out);
  if (input.kind === 'message' && input.message.type === 'Request') reportQueuedRequest(node, input.message, out);
  return out;
}

export function handle(node: PaxosNode, input: NodeInput, now: Micros, out: PaxosNodeEffect[]): void {
  switch (input.kind) {
    case 'start':
      return start(node, input.isNew, now, out);
    case 'message':
      return onMessage(node, input.from, input.message, now, out);
    case 'timer':
      return onTimer(node, input.timer, now, out);
    case 'campaign':
      return onCampaignRequest(node, input, now, out);
    case 'transfer':
      return onTransferLeadership(node, input.to, now, out);
    case 'reconfigure':
      return onReconfigure(node, input.members, input.policy, now, out);
    case 'cancel-reconfigure':
      return onCancelReconfigure(node, out);
    default:
      return assertNever(input);
  }
}

// Rule D7: reports the recovery result before the known chosen entries are replayed through the state machine.
function start(node: PaxosNode, isNew: boolean, now: Micros, out: PaxosNodeEffect[]): void {
  const { replayed, promised, damage } = node;
  out.push({ kind: 'recover', replayed, promised, applied: node.commitIndex, damage });
  if (damage !== null) return;
  if (!isNew) blockPromisesOnRestart(node, now);
  advanceCommitIndex(node, out);
  resetElectionTimer(node, out);
  if (node.settings.election === 'ble') startBallotElection(node, out);
}

function onMessage(node: PaxosNode, from: Address, m: Message, now: Micros, out: PaxosNodeEffect[]): void {
  switch (m.type) {
    case 'PreVote':
      return onPreVote(node, from, m, now, out);
    case 'PreVoteReply':
      return onPreVoteReply(node, from, m, now, out);
    case 'Probe':
      return onProbe(node, from, out);
    case 'ProbeReply':
      node.ble?.replies.set(from, m);
      return recordProbeReply(node, from);
    case 'TakeOver':
      return onTakeOverMessage(node, from, m, now, out);
    case 'Prepare':
      return onPrepare(node, from, m, now, out);
    case 'Promise':
      return onAnyPromise(node, from, m, out);
    case 'Accept':
      return onAccept(node, from, m, now, out);
    case 'Accepted':
      return onAccepted(node, from, m, now, out);
    case 'Reject':
      return onReject(node, m, out);
    case 'Heartbeat':
      return onHeartbeat(node, from, m, now, out);
    case 'HeartbeatAck':
      onHeartbeatAck(node, from, m, now, out);
      if (m.readyToLead === true && from === node.settings.preferredLeader) transferToPreferredLeader(node, now, out);
      return;
    case 'CatchUpRequest':
      return onCatchUpRequest(node, from, m, now, out);
    case 'CatchUpReply':
      return onCatchUpReply(node, from, m, out);
    case 'InstallCheckpoint':
      return onInstallCheckpoint(node, from, m, out);
    case 'Installed':
      node.offers.delete(from);
      return;
    case 'CheckpointAt':
      return onCheckpointAtMessage(node, m);
    case 'CheckpointDone':
      return onCheckpointDone(node, from, m.index, out);
    case 'Truncate':
      return onTruncate(node, m, out);
    case 'CheckpointSaved':
      return onCheckpointSaved(node, m.checkpoint, out);
    case 'Members':
      return onMembersMessage(node, from, m, out);
    case 'LeaseRequest':
      return onLeaseRequest(node, from, m, now, out);
    case 'LeaseGrant':
      return onLeaseGrant(node, from, m, now, out);
    case 'Request':
      return onRequest(node, from, m, now, out);
    case 'Reply':
    case 'Redirect':
      return; // Only clients receive these messages.
    default:
      return assertNever(m);
  }
}

// Routes a promise to the candidate (rule L1), or to a leader that needs promises from a new configuration (rule M4).
function onAnyPromise(node: PaxosNode, from: Address, m: PromiseMessage, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l !== null && sameBallot(l.ballot, m.ballot)) onLatePromise(node, l, from, m, out);
  else onPromise(node, from, m, out);
}

function onTimer(node: PaxosNode, timer: TimerName, now: Micros, out: PaxosNodeEffect[]): void {
  switch (timer) {
    case 'election':
      return onElectionTimeout(node, now, out);
    case 'candidacy':
      return onCandidacyTimeout(node, out);
    case 'heartbeat':
      return onHeartbeatTimer(node, now, out);
    case 'probe':
      return onProbeTimer(node, now, out);
    case 'resend':
      return onResendTimer(node, now, out);
    case 'catch-up':
      return onCatchUpTimer(node, out);
    case 'learn':
      return onLearnTimeout(node, now, out);
    case 'batch':
      return onBatchTimer(node);
    case 'checkpoint':
      return onCheckpointTimer(node, out);
    case 'checkpoint-idle':
      return onCheckpointDue(node, out);
    case 'checkpoint-bound':
      return onCheckpointDeadline(node, out);
    case 'lease':
      return onLeaseTimer(node, now, out);
    default:
      return assertNever(timer);
  }
}

// Rule L6: resends unanswered messages.
function onResendTimer(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  if (node.role === 'follower') return;
  out.push(fixedTimerEffect('resend', node.settings.resendMicros));
  if (node.role === 'candidate') return resendPrepare(node, out);
  requestMissingPromises(node, out);
  resendAccepts(node, node.leadership!, now, out);
}
