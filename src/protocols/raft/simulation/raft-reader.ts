// `ProtocolReader` for Raft. Maps Raft state and notes to their Multi-Paxos equivalents.
import { NO_BALLOT, termBallot } from '../../common/ballot.ts';
import type { NodeNote } from '../../paxos/algorithm/effects.ts';
import { isVoter, votersOf } from '../algorithm/configuration.ts';
import type { RaftNote } from '../algorithm/effects.ts';
import { raftLeaseExpiry } from '../algorithm/leases.ts';
import type { Raft } from './raft.ts';
import type { ProtocolReader } from '../../../core/sim/reader.ts';

export const RAFT_READER: ProtocolReader<Raft> = {
  ballot: (s) => termBallot(s.term),
  promised: (s) => termBallot(s.term),
  vote(s, index) {
    const logged = s.log.get(index);
    return logged && { ballot: termBallot(logged.term), entry: logged.entry };
  },
  chosen: (s, index) => (index <= s.commitIndex ? s.log.get(index)?.entry : undefined),
  voteIn: (r) => (r.type === 'append' ? { slot: r.index, ballot: termBallot(r.term), entry: r.entry } : null),
  open: (s) => (s.leadership === null ? 0 : s.log.last() - s.commitIndex),
  queued: (s) => s.leadership?.queue.length ?? 0,
  members: (s) => votersOf(s.log.configuration()),
  membership(s) {
    const latest = s.log.configuration();
    if (s.removedAt !== null && latest.index <= s.removedAt) return 'removed';
    if (isVoter(latest, s.id)) return 'member';
    const wasVoter = latest.index > s.log.floor && isVoter(s.log.configurationAt(latest.index - 1), s.id);
    return wasVoter || s.settings.members.includes(s.id) ? 'removed' : 'learner';
  },
  checkpoint: (s) => s.snapshot,
  leaseUntil: (s, now) => (s.leadership === null ? 0 : raftLeaseExpiry(s, s.leadership, now)),
  common(record) {
    const translated = record.notes.map((n) => toPaxosNotes(n, record.notes));
    return { ...record, notes: translated.flat(), noteActors: record.noteActors?.flatMap((by, i) => translated[i]!.map(() => by)) ?? null };
  },
};

/** Translates a Raft note into Multi-Paxos notes. `all` holds all notes of the same event. Unknown ballots become `NO_BALLOT`. */
function toPaxosNotes(n: RaftNote, all: readonly RaftNote[]): readonly NodeNote[] {
  const ballot = 'term' in n ? termBallot(n.term) : NO_BALLOT;
  switch (n.kind) {
    case 'restart':
      return [{ kind: 'recover', replayed: n.replayed, promised: ballot, applied: n.applied, damage: n.damage }];
    case 'start-election':
      return n.pre ? [] : [{ kind: 'candidate', ballot, firstSlot: 0, why: n.why === 'timeout' ? 'timeout' : 'asked' }];
    case 'ballot':
      if (n.pre) return [];
      return [
        n.granted
          ? { kind: 'promise', ballot, previous: NO_BALLOT, votes: 0 }
          : { kind: 'refuse', what: 'Prepare', ballot, promised: NO_BALLOT },
      ];
    case 'voted':
      return n.pre ? [] : [{ kind: 'promised', ballot, by: n.by, count: n.count, needed: n.needed }];
    case 'lead':
      return [{ kind: 'lead', ballot, quorum: n.quorum }];
    case 'resign':
      if (n.why === 'removed') return [{ kind: 'membership', stage: 'handed-over', members: [] }];
      return [{ kind: 'step-down', ballot, seen: NO_BALLOT, was: 'leader', why: n.why === 'no-quorum' ? n.why : 'higher-ballot' }];
    case 'hear':
      return [{ kind: 'follow', leader: n.leader, ballot }];
    case 'append': {
      const logged = { slot: n.index, ballot, entry: n.entry };
      const vote: NodeNote = { kind: 'vote', ...logged, again: false };
      return n.why === 'copied' ? [vote] : [{ kind: 'propose', ...logged, why: n.why === 'first' ? 'filled' : 'new' }, vote];
    }
    case 'mismatch':
      return [{ kind: 'refuse', what: 'Accept', ballot, promised: NO_BALLOT, slot: n.prevIndex + 1 }];
    case 'resend':
      return [{ kind: 'resend', what: 'Accept', slots: [n.from], to: [n.to] }];
    // RC3: the log has no gaps, so an entry is applied in the same event in which the server learns that it is committed.
    case 'apply': {
      const { slot, entry } = n;
      const how = all.some((c) => c.kind === 'commit' && c.how === 'majority') ? 'quorum' : 'commit-index';
      const notes: NodeNote[] = [{ kind: 'chosen', slot, ballot, entry, how }, n];
      if (entry.type === 'configuration' && entry.old === undefined)
        notes.push({ kind: 'configuration', slot, from: slot, members: entry.members });
      return notes;
    }
    case 'install':
      return [{ ...n, members: [] }];
    case 'change':
      return n.stage === 'removed' ? [{ kind: 'membership', stage: 'removed', members: n.members }] : [];
    case 'read':
      return [{ ...n, mode: 'quorum', behind: 0 }];
    case 'checkpoint':
    case 'truncate':
    case 'offer':
    case 'queue':
    case 'known':
      return [n];
    default:
      return [];
  }
}
