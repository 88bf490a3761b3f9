import { configurationForSlot, isWitness, type Vote } from '../../../consensus/index.ts';
import { hasPendingConfiguration } from '../algorithm/configuration.ts';
import { needsProposal } from '../algorithm/leader.ts';
import type { PaxosNode } from '../algorithm/node.ts';
import { paxosAlgorithmOf, type MultiPaxos } from './multi-paxos.ts';
import type { MembershipStatus, NodeStateReader, World, ChosenValueLookup } from '../../../core/sim/types.ts';
import { assertNever, type Slot } from '../../../base/index.ts';
import type { PaxosDecision, PaxosDecisionOfKind } from '../algorithm/effects.ts';
import { normalizeEventRecord, type NodeEvent, type NodeEventOrList } from '../../../core/sim/protocol/node-event.ts';
import { explainNoCheckpoint } from '../algorithm/checkpoint.ts';
import { explainRefusedProposerInput } from '../algorithm/extensions/one-value.ts';

/** Rule M7: an α-window change is in progress until it takes effect, even while the leader waits only for ordinary votes. */
export function isChangingMembers(node: PaxosNode): boolean {
  const { leadership } = node;
  return leadership !== null && (leadership.change !== null || hasPendingConfiguration(node, leadership));
}

/** Returns the node's membership status according to its own state (rules M5, A4). */
export function membershipStatusOf(node: PaxosNode): MembershipStatus {
  const algorithm = paxosAlgorithmOf(node.settings);
  if (algorithm.isMember(node)) return 'member';
  return algorithm.knowsRemoval(node) ? 'removed' : 'learner';
}

export const PAXOS_STATE_READER: NodeStateReader<MultiPaxos> = {
  ballot: (node) => (node.role === 'follower' ? node.promised : node.ballot),
  promised: (node) => node.promised,
  highestRound: (node) => node.roundSeen,
  electionTimer: (node) => (node.role === 'candidate' ? 'candidacy' : 'election'),
  explainNoElection,
  explainRefusedProposerInput,
  wanted: (node) => node.oneValue?.wanted ?? null,
  seeksDecision: ({ oneValue }) => oneValue?.decision === null && oneValue.wanted !== null && !oneValue.isDirected,
  skippedSlots,
  isRefusal: (n) => (n.kind === 'transfer' || n.kind === 'membership') && (n.stage === 'refused' || n.stage === 'not-cancelled'),
  vote: (node, slot) => node.log.vote(slot),
  chosen: (node, slot) => node.log.chosen(slot),
  findChosen,
  voteIn: (record) => (record.type === 'vote' ? record : null),
  nextSlot: (node) => node.leadership?.nextSlot ?? node.commitIndex + 1,
  openSlotCount: (node) => node.leadership?.proposals.size ?? 0,
  lastRecoveredSlot: (node) => node.leadership?.recoverTo,
  queuedRequestCount: (node) => node.queue.length,
  queuedRequests: (node, limit) => node.queue.slice(0, limit),
  members: (node) => configurationForSlot(node, node.commitIndex + 1).members,
  membership: membershipStatusOf,
  isChangingMembers,
  explainNoCheckpoint,
  checkpoint: (node) => node.checkpoint,
  // Leader lease (rule Q3) or follower lease (rule Q4).
  leaseUntil(node, now) {
    if (node.leadership !== null) return paxosAlgorithmOf(node.settings).leaderLeaseExpiry(node, node.leadership, now);
    return paxosAlgorithmOf(node.settings).isFollowerLeaseUsable(node) ? node.followerLease.until : 0;
  },
  common: (record) => normalizeEventRecord(record, mapNote),
};

// Says why the node starts no election (rules A4, W1, E8, E3, E4). A node that is bound by a lease reports that itself (rule Q3).
function explainNoElection(node: PaxosNode): string {
  if (node.role === 'leader') return 'it is already the leader';
  if (!paxosAlgorithmOf(node.settings).isMember(node)) return 'it is not a member';
  if (isWitness(node.settings, node.id)) return 'it is a witness';
  if (node.ble !== null) return 'in ballot leader election, only a probe round starts an election';
  return `in ${node.settings.election} mode, only a client request starts an election`;
}

function findChosen(_world: World<MultiPaxos>, slot: Slot, checks: ChosenValueLookup | null): Vote | null {
  const chosen = checks?.chosen?.(slot);
  return chosen === undefined ? null : { ballot: chosen.ballot!, entry: chosen.entry };
}

function mapNote(n: PaxosDecision): NodeEventOrList {
  switch (n.kind) {
    case 'vote':
    case 'count':
    case 'chosen':
    case 'propose':
    case 'apply':
    case 'ignore':
    case 'queue':
    case 'known':
    case 'read':
    case 'checkpoint':
    case 'truncate':
    case 'offer':
      return n;
    case 'recover':
      return { kind: 'recovered', ballot: n.promised };
    case 'candidate':
      return { kind: 'campaigned', ballot: n.ballot };
    case 'promise':
      return { kind: 'supported' };
    case 'refuse':
      return { kind: 'rejected', slot: n.slot ?? null };
    case 'promised':
      return { kind: 'count', ballot: n.ballot, slot: null };
    case 'lead':
      return { kind: 'elected', ballot: n.ballot, quorum: n.quorum };
    case 'step-down':
      return { kind: 'stepped-down', was: n.was };
    case 'abdicate':
      return { kind: 'abdicated' };
    case 'follow':
      return { kind: 'followed' };
    case 'back-off':
      return { kind: 'backed-off' };
    case 'resend':
      return { kind: 'resent', phase: n.what === 'Prepare' ? 'election' : 'replication' };
    case 'ask':
      return { kind: 'requested-entries' };
    case 'install':
      return { kind: 'installed', index: n.index, from: n.from };
    case 'configuration':
      return { kind: 'configured', slot: n.slot, from: n.from, members: n.members };
    case 'membership':
      if (n.stage === 'draining') return { kind: 'membership', stage: 'holding' };
      return isReportedStage(n.stage) ? { kind: 'membership', stage: n.stage } : [];
    case 'lease':
      return n.what === 'refused' ? { kind: 'lease-refused' } : [];
    case 'rule-call':
    case 'pre-vote':
    case 'ble':
    case 'thrifty':
    case 'transfer':
    case 'lose-leader':
    case 'name-checkpoint':
      return [];
    default:
      return assertNever(n);
  }
}

const isReportedStage = (s: PaxosDecisionOfKind<'membership'>['stage']): s is Extract<NodeEvent, { kind: 'membership' }>['stage'] =>
  s === 'holding' || s === 'proposed' || s === 'resumed' || s === 'promises' || s === 'removed' || s === 'handed-over';

function skippedSlots(node: PaxosNode): Slot[] {
  const { leadership, settings, commitIndex } = node;
  if (leadership === null || !settings.broken.has('skip-no-op')) return [];
  const slots: Slot[] = [];
  for (let slot = Math.max(commitIndex, leadership.chosenUpTo) + 1; slot < leadership.nextSlot; slot++)
    if (needsProposal(node, leadership, slot)) slots.push(slot);
  return slots;
}
