import { raftTermToBallot } from '../../../consensus/index.ts';
import { isVoter, votersOf } from '../algorithm/configuration.ts';
import type { RaftDecision } from '../algorithm/effects.ts';
import { raftAlgorithmOf, type Raft } from './raft.ts';
import type { NodeStateReader } from '../../../core/sim/types.ts';
import { assertNever } from '../../../base/index.ts';
import { normalizeEventRecord, type NodeEvent, type NodeEventOrList } from '../../../core/sim/protocol/node-event.ts';
import { explainNoSnapshot } from '../algorithm/snapshot.ts';

export const RAFT_STATE_READER: NodeStateReader<Raft> = {
  ballot: (s) => raftTermToBallot(s.term),
  promised: (s) => raftTermToBallot(s.term),
  votedFor: (s) => s.votedFor,
  followers: ({ leadership }) =>
    [...(leadership?.followers ?? [])]
      .map(([node, f]) => ({ node, nextIndex: f.next, matchIndex: f.match }))
      .sort((a, b) => a.node - b.node),
  electionTimer: () => 'election',
  // A server starts no election if it is not a member (rule RM8), or while a lease binds it (rule RR2).
  explainNoElection(s) {
    if (s.role === 'leader') return 'it is already the leader';
    return raftAlgorithmOf(s.settings).mayCampaign(s) ? 'a lease that it may have granted has not expired' : 'it is not a member';
  },
  isRefusal: (n) => (n.kind === 'hand-over' || n.kind === 'change') && (n.stage === 'refused' || n.stage === 'not-cancelled'),
  vote(s, index) {
    const logged = s.log.get(index);
    return logged && { ballot: raftTermToBallot(logged.term), entry: logged.entry };
  },
  chosen: (s, index) => (index <= s.commitIndex ? s.log.get(index)?.entry : undefined),
  findChosen(_world, index, checks) {
    const committed = checks?.chosen?.(index);
    return committed === undefined ? null : { ballot: raftTermToBallot(committed.term!), entry: committed.entry };
  },
  voteIn: (r) => (r.type === 'append' ? { slot: r.index, ballot: raftTermToBallot(r.term), entry: r.entry } : null),
  openSlotCount: (s) => (s.leadership === null ? 0 : s.log.last() - s.commitIndex),
  lastRecoveredSlot: (s) => s.leadership?.first,
  queuedRequestCount: (s) => s.leadership?.queue.length ?? 0,
  queuedRequests: (s, limit) => s.leadership?.queue.slice(0, limit) ?? [],
  members: (s) => votersOf(s.log.configuration()),
  isChangingMembers: (s) => s.leadership !== null && !raftAlgorithmOf(s.settings).isMembershipSettled(s, s.leadership),
  membership(s) {
    const latest = s.log.configuration();
    if (s.removedAt !== null && latest.index <= s.removedAt) return 'removed';
    if (isVoter(latest, s.id)) return 'member';
    const wasVoter = latest.index > s.log.floor && isVoter(s.log.configurationAt(latest.index - 1), s.id);
    return wasVoter || s.settings.members.includes(s.id) ? 'removed' : 'learner';
  },
  explainNoCheckpoint: explainNoSnapshot,
  checkpoint: (s) => s.snapshot,
  leaseUntil: (s, now) => (s.leadership === null ? 0 : raftAlgorithmOf(s.settings).leaseExpiry(s, s.leadership, now)),
  common: (record) => normalizeEventRecord(record, mapNote),
};

function mapNote(n: RaftDecision, _index: number, notes: readonly RaftDecision[]): NodeEventOrList {
  switch (n.kind) {
    case 'append': {
      const { index: slot, entry } = n;
      const vote = { kind: 'vote', slot } as const;
      if (n.why === 'copied') return vote;
      const why = n.why === 'first' ? 'filled' : 'new';
      return [{ kind: 'propose', slot, ballot: raftTermToBallot(n.term), entry, why }, vote];
    }
    // Rule RC3: the log has no gaps, so an entry is applied in the same event in which the server learns that it is committed.
    case 'apply': {
      const { slot, entry } = n;
      const how = notes.some((c) => c.kind === 'commit' && c.how === 'majority') ? 'quorum' : 'commit-index';
      const events: NodeEvent[] = [{ kind: 'chosen', slot, ballot: null, entry, how }, n];
      if (entry.type === 'configuration' && entry.old === undefined)
        events.push({ kind: 'configured', slot, from: slot, members: entry.members });
      return events;
    }
    case 'ignore':
    case 'queue':
    case 'known':
    case 'read':
    case 'checkpoint':
    case 'truncate':
    case 'offer':
      return n;
    case 'restart':
      return { kind: 'recovered', ballot: raftTermToBallot(n.term) };
    case 'start-election':
      return n.pre ? [] : { kind: 'campaigned', ballot: raftTermToBallot(n.term) };
    case 'ballot':
      return n.pre ? [] : n.granted ? { kind: 'supported' } : { kind: 'rejected', slot: null };
    case 'voted':
      return n.pre ? [] : { kind: 'count', ballot: raftTermToBallot(n.term), slot: null };
    case 'lead':
      return { kind: 'elected', ballot: raftTermToBallot(n.term), quorum: n.quorum };
    case 'resign':
      return n.why === 'removed' ? { kind: 'membership', stage: 'handed-over' } : { kind: 'stepped-down', was: 'leader' };
    case 'hear':
      return { kind: 'followed' };
    case 'mismatch':
      return { kind: 'rejected', slot: n.prevIndex + 1 };
    case 'resend':
      return { kind: 'resent', phase: 'replication' };
    case 'install':
      return { kind: 'installed', index: n.index, from: n.from };
    case 'change':
      return n.stage === 'removed' ? { kind: 'membership', stage: 'removed' } : [];
    case 'commit':
    case 'back-up':
    case 'use-configuration':
    case 'hand-over':
      return [];
    default:
      return assertNever(n);
  }
}
