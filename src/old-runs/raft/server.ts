// The state that a Raft server keeps between inputs. `step.ts` updates it.
import type { Micros, NodeId, SessionId, Slot } from '../../base/units.ts';
import { isVoter, highestValueOnMajority, votersOf } from './configuration.ts';
import type { RaftLog } from '../../protocols/raft/algorithm/log.ts';
import type { RaftSettings } from './settings.ts';
import type { RaftSnapshot } from './snapshot.ts';
import type { PendingRequest, NodeWithWaitingClients } from '../../consensus/replies.ts';
import { responsiveMicros, type TakeoverBackoff } from '../../consensus/timeouts.ts';
import { isUpToEngine4 } from '../versions.ts';

/** Mutable; do not share. Copy with `cloneServer`. */
export interface RaftServer extends NodeWithWaitingClients {
  settings: RaftSettings;
  /** Number of disk records read during recovery. */
  readonly replayed: number;
  /** Rule RP1: persistent state, which may not be synced yet. `votedFor` is 0 if the server has not voted in this term. */
  term: number;
  votedFor: NodeId;
  readonly log: RaftLog;
  /** The known leader of this term, or 0 if none. */
  leader: NodeId;
  /** Local time of the last contact from the leader; null if there was none since startup. */
  heardAt: Micros | null;
  /** Rule RR2: the server grants no votes until this time, because it forgot its lease grant in a restart. */
  barredUntil: Micros;
  /** Rule RM8: the commit index in a leader's notice that this server was removed; null if there was no notice. */
  removedAt: Slot | null;
  /** The election in progress. `votes` is a bitmask of supporters. During a pre-vote, the server is still a follower (rule RE6). */
  candidacy: { readonly term: number; readonly pre: boolean; readonly why: 'timeout' | 'asked' | 'transfer'; votes: number } | null;
  leadership: RaftLeaderState | null;
  /** Rule RT4: delays this server's next takeover as the preferred leader, unless the last one succeeded. */
  takeover: TakeoverBackoff;
  /** `snapshot` is the newest synced or installed snapshot. `taking` is a snapshot that is still being serialized or written. */
  snapshot: RaftSnapshot | null;
  taking: RaftSnapshot | null;
}

/** Leader-only state, discarded when the leader steps down. */
export interface RaftLeaderState {
  /** Rule RC2: index of the first entry in the leader's term. */
  readonly first: Slot;
  /** Rule RC1: the leader's own log is synced through this index. */
  synced: Slot;
  /**
   * Replication state for the other voters, for new servers that are catching up (rule RM6), and for removed servers until the removal is
   * committed (rule RM8).
   */
  readonly followers: Map<NodeId, FollowerProgress>;
  /** `queue` holds requests not yet appended, in arrival order. `inFlight` tracks appended requests by session until they are applied. */
  queue: PendingRequest[];
  readonly inFlight: Map<SessionId, number>;
  /** Rule RR1: the latest heartbeat round, and the pending reads. */
  round: number;
  reads: PendingRaftRead[];
  change: RaftMembershipChange | null;
  transfer: RaftLeadershipTransfer | null;
  /** Rule RT3: true once the leader has sent TimeoutNow in this term. */
  leaseGivenUp: boolean;
  /** Rule RT4: delays the next transfer to the preferred leader. */
  transferBackoff: TakeoverBackoff;
}

/** Rule RM6: a requested change that is not in the log yet. Immutable. */
interface RaftMembershipChange {
  readonly members: readonly NodeId[];
  /** The current catch-up round: its number, target index and start time. Null once the new servers have caught up. */
  readonly round: { readonly number: number; readonly goal: Slot; readonly since: Micros } | null;
}

/** Rule RT1: a leadership transfer in progress. Immutable. */
export interface RaftLeadershipTransfer {
  readonly to: NodeId;
  readonly why: 'asked' | 'preferred' | 'removed';
  readonly since: Micros;
  readonly sent: boolean;
}

/** The leader's view of one follower's replication progress. */
export interface FollowerProgress {
  /** The next entry to send. */
  next: Slot;
  /** The first unacknowledged index, where a resend starts. */
  from: Slot;
  /** The follower's log matches the leader's and is synced through this index. */
  match: Slot;
  /** Time when entries or a snapshot were last sent. */
  sentAt: Micros;
  /** Rule RL4: true if entries were resent after a rejection and are still unacknowledged, so further rejections are redundant. */
  repaired: boolean;
  /** The time at which entries were last resent after a rejection. */
  repairedAt: Micros;
  /** Rule RL2: resends since the follower last acknowledged an entry. */
  resends: number;
  /**
   * Rule RL2: `silent` is true after a timeout until the follower replies, and limits it to one message at a time. `held` is true while
   * that message is in flight.
   */
  silent: boolean;
  held: boolean;
  /** Rule RS2: true while a snapshot is in flight. */
  installing: boolean;
  /** Time of the last reply, the highest acknowledged round, and the latest acknowledged send time. Times are on the leader's clock. */
  heardAt: Micros;
  round: number;
  ackedAt: Micros;
}

/** Rule RR1: a pending read, served once it is confirmed and `index` is applied. */
export interface PendingRaftRead extends PendingRequest {
  readonly mode: 'quorum' | 'leader-lease' | 'follower-lease';
  readonly index: Slot;
  readonly round: number;
  confirmed: boolean;
}

/** Creates progress state that assumes the follower's log matches the leader's before `next`. */
export const makeFollowerProgress = (next: Slot, now: Micros): FollowerProgress => ({
  next,
  from: next,
  match: 0,
  sentAt: now,
  repaired: false,
  repairedAt: now,
  resends: 0,
  silent: false,
  held: false,
  installing: false,
  heardAt: now,
  round: 0,
  ackedAt: -1,
});

/** Returns the highest value that a majority has reached. Rule RM3: a joint configuration needs a majority of each side. */
export function highestValueOnQuorum(s: RaftServer, getValue: (member: NodeId) => number): number {
  const { members, old } = s.log.configuration();
  return Math.min(highestValueOnMajority(members, getValue), old === null ? Infinity : highestValueOnMajority(old, getValue));
}

/** Rules RE7, RM6: whether a server that last replied at `heardAt` counts as responsive. */
export const isResponsive = (s: RaftServer, heardAt: Micros, now: Micros): boolean =>
  isUpToEngine4(s) ? now - heardAt < s.settings.electionTimeoutMicros : now - heardAt <= responsiveMicros(s.settings);

/** Rule RP1: the vote to write to disk. */
export const voteToPersist = (s: RaftServer): NodeId => (s.settings.broken.has('forget-vote') ? 0 : s.votedFor);

export const otherVoters = (s: RaftServer): readonly NodeId[] => votersOf(s.log.configuration()).filter((m) => m !== s.id);

/** Rules RM7, RM8: voters may start elections. So may a removed server, until it learns that its removal is committed. */
export function mayCampaign(s: RaftServer): boolean {
  const c = s.log.configuration();
  if (s.removedAt !== null && c.index <= s.removedAt) return false;
  return isVoter(c, s.id) || (c.index > s.commitIndex && isVoter(s.log.configurationAt(c.index - 1), s.id));
}

/** Rule RM4: whether the latest configuration is committed and not joint, and no change is pending. */
export function isMembershipSettled(s: RaftServer, l: RaftLeaderState): boolean {
  const { index, old } = s.log.configuration();
  return l.change === null && old === null && index <= s.commitIndex;
}

export function cloneServer(s: RaftServer): RaftServer {
  return {
    ...s,
    log: s.log.clone(),
    machine: s.machine.clone(),
    candidacy: s.candidacy && { ...s.candidacy },
    leadership: s.leadership && cloneLeadership(s.leadership),
    waiting: new Map(s.waiting),
  };
}

function cloneLeadership(l: RaftLeaderState): RaftLeaderState {
  const followers = new Map<NodeId, FollowerProgress>();
  for (const [id, f] of l.followers) followers.set(id, { ...f });
  return { ...l, followers, queue: l.queue.slice(), inFlight: new Map(l.inFlight), reads: l.reads.map((r) => ({ ...r })) };
}
