import { sameBallot } from '../../common/ballot.ts';
import { configurationForSlot } from '../../common/members.ts';
import { isMember } from '../algorithm/configuration.ts';
import { leaderLeaseExpiry } from '../algorithm/leases.ts';
import type { PaxosNode } from '../algorithm/node.ts';
import type { MultiPaxos } from './multi-paxos.ts';
import type { Membership, ProtocolReader } from '../../../core/sim/reader.ts';
import { normalizeRecord, type NodeEvent } from '../../../core/sim/node-event.ts';
import { assertNever } from '../../../base/assert.ts';
import type { NodeNote } from '../algorithm/effects.ts';

/** Returns the node's membership status according to its own state (M5, A4). */
export function membershipOf(node: PaxosNode): Membership {
  if (isMember(node)) return 'member';
  return node.retired.includes(node.id) || node.removedBy > 0 ? 'removed' : 'learner';
}

export const PAXOS_READER: ProtocolReader<MultiPaxos> = {
  ballot: (node) => (node.role === 'follower' ? node.promised : node.ballot),
  promised: (node) => node.promised,
  vote: (node, slot) => node.log.vote(slot),
  chosen: (node, slot) => node.log.chosen(slot),
  voteIn: (record) => (record.type === 'vote' ? record : null),
  open: (node) => node.leadership?.proposals.size ?? 0,
  queued: (node) => node.queue.length,
  members: (node) => configurationForSlot(node, node.commitIndex + 1).members,
  membership: membershipOf,
  checkpoint: (node) => node.checkpoint,
  // Leader lease (Q3) or follower lease (Q4).
  leaseUntil(node, now) {
    if (node.leadership !== null) return leaderLeaseExpiry(node, node.leadership, now);
    return sameBallot(node.followerLease.ballot, node.promised) ? node.followerLease.until : 0;
  },
  common: (record) => normalizeRecord(record, mapNote),
};

function mapNote(n: NodeNote, events: NodeEvent[]): unknown {
  switch (n.kind) {
    case 'vote':
      return events.push({ kind: 'appended', slot: n.slot });
    case 'count':
      return events.push({ kind: 'counted', ballot: n.ballot, slot: n.slot });
    case 'chosen':
      return events.push({ kind: 'committed', slot: n.slot, ballot: n.ballot, entry: n.entry, how: n.how });
    case 'apply':
    case 'checkpoint':
    case 'truncate':
    case 'offer':
      return events.push(n);
    case 'propose':
      return events.push({ kind: 'proposed', slot: n.slot, ballot: n.ballot, entry: n.entry, why: n.why, reporters: n.reporters });
    case 'recover':
      return events.push({ kind: 'recovered', ballot: n.promised });
    case 'candidate':
      return events.push({ kind: 'campaigned', ballot: n.ballot });
    case 'promise':
      return events.push({ kind: 'supported' });
    case 'refuse':
      return events.push({ kind: 'rejected', slot: n.slot ?? null });
    case 'promised':
      return events.push({ kind: 'counted', ballot: n.ballot, slot: null });
    case 'lead':
      return events.push({ kind: 'elected', ballot: n.ballot, quorum: n.quorum });
    case 'step-down':
      return events.push({ kind: 'stepped-down', was: n.was });
    case 'abdicate':
      return events.push({ kind: 'abdicated' });
    case 'follow':
      return events.push({ kind: 'followed' });
    case 'back-off':
      return events.push({ kind: 'backed-off' });
    case 'resend':
      return events.push({ kind: 'resent', phase: n.what === 'Prepare' ? 'election' : 'replication' });
    case 'ask':
      return events.push({ kind: 'requested-entries' });
    case 'install':
      return events.push({ kind: 'installed', index: n.index, from: n.from });
    case 'configuration':
      return events.push({ kind: 'configured', slot: n.slot, from: n.from, members: n.members });
    case 'membership':
      return isReportedStage(n.stage) && events.push({ kind: 'membership', stage: n.stage });
    case 'lease':
      return n.what === 'refused' && events.push({ kind: 'lease-refused' });
    case 'read':
      return n.stage === 'answered' && events.push({ kind: 'read-answered' });
    case 'pre-vote':
    case 'ble':
    case 'thrifty':
    case 'transfer':
    case 'lose-leader':
    case 'name-checkpoint':
    case 'queue':
    case 'known':
    case 'ignore':
      return;
    default:
      return assertNever(n);
  }
}

const isReportedStage = (s: Extract<NodeNote, { kind: 'membership' }>['stage']): s is Extract<NodeEvent, { kind: 'membership' }>['stage'] =>
  s === 'draining' || s === 'proposed' || s === 'resumed' || s === 'promises' || s === 'removed' || s === 'handed-over';
