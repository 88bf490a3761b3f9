// The state of one server: everything that the protocol remembers between two inputs, and how it is copied. `step.ts` is what changes it.
import type { ClientId, Micros, NodeId, SessionId, Slot } from '../../../base/units.ts';
import type { Operation } from '../../common/entry.ts';
import type { Machine } from '../../common/machine.ts';
import { isVoter, majorityValue, votersOf } from './configuration.ts';
import type { RaftLog } from './log.ts';
import type { RaftSettings } from './settings.ts';
import type { Snapshot } from './snapshot.ts';

/** Mutable, with one owner; copy with `cloneServer`. */
export interface Server {
  readonly id: NodeId;
  settings: RaftSettings;
  /** RP2: why its disk cannot be trusted; then it takes no part. */
  readonly damage: string | null;
  /** Rows that recovery read; for the note at the start. */
  readonly replayed: number;
  /** RP1: on disk, or on its way there. `votedFor` 0: nobody in this term. */
  term: number;
  votedFor: NodeId;
  readonly log: RaftLog;
  role: 'follower' | 'candidate' | 'leader';
  /** Whom it believes to lead in this term; 0: nobody. */
  leader: NodeId;
  /** When it last heard the leader of its term, on its own clock; null: never since it came up. */
  heardAt: Micros | null;
  /** RR2: it has restarted, and what it had heard is forgotten: until then it votes for nobody. */
  barredUntil: Micros;
  /** RM8: a leader has told it that it is no member at this committed index. */
  removedAt: Slot | null;
  /** The election in which it is a candidate. `votes`: who is for it, by bits. With `pre` it is a follower still (RE6). */
  candidacy: { readonly term: number; readonly pre: boolean; readonly why: 'timeout' | 'asked' | 'transfer'; votes: number } | null;
  leadership: Leadership | null;
  commitIndex: Slot;
  appliedIndex: Slot;
  readonly machine: Machine;
  /** Whom to answer when a request is applied here. */
  readonly waiting: Map<SessionId, { readonly client: ClientId; readonly sequence: number }>;
  /** The newest snapshot: its own once it is synced, or one installed. `taking`: the one that is being serialised or written. */
  snapshot: Snapshot | null;
  taking: Snapshot | null;
}

/** What a leader keeps beside. Gone when it resigns. */
export interface Leadership {
  /** RC2: the first entry of its own term. */
  readonly first: Slot;
  /** RC1: how far its own log is synced. */
  synced: Slot;
  /** The other voters, new servers that catch up (RM6), and those that leave, until that is committed (RM8). */
  readonly followers: Map<NodeId, Follower>;
  /** Requests not appended yet, in order of arrival; those that are, by session, until they are applied. */
  queue: Asked[];
  readonly inFlight: Map<SessionId, number>;
  /** RR1: the number of the last round of heartbeats, and the reads that wait. */
  round: number;
  reads: Read[];
  change: MembershipChange | null;
  transfer: Transfer | null;
  /** RT3: it has sent TimeoutNow in this term. */
  leaseGivenUp: boolean;
  /** RT4: it begins no transfer to the preferred leader before this time. */
  preferAfter: Micros;
}

/** RM6: a change that is asked for and not in the log yet. A value. */
export interface MembershipChange {
  readonly members: readonly NodeId[];
  /** The round of catching up: its number, the index that ends it, and when it began. Null: the new servers have caught up. */
  readonly round: { readonly number: number; readonly goal: Slot; readonly since: Micros } | null;
}

/** RT1: a transfer of leadership that is under way. A value. */
export interface Transfer {
  readonly to: NodeId;
  readonly why: 'asked' | 'preferred' | 'removed';
  readonly since: Micros;
  readonly sent: boolean;
}

/** What the leader knows of another server. */
export interface Follower {
  /** The next entry to send. */
  next: Slot;
  /** Where what it has not confirmed begins: sent again from here. */
  from: Slot;
  /** Up to here its log is the leader's, and synced. */
  match: Slot;
  /** When entries, or a snapshot, were last sent. */
  sentAt: Micros;
  /** RL4: entries were sent again after a refusal, and not confirmed since: further refusals say nothing new. */
  repaired: boolean;
  /** RL2: it did not confirm in time, and has not answered since: one message at a time will do. `held`: that one is on its way. */
  silent: boolean;
  held: boolean;
  /** RS2: a snapshot is on its way. */
  installing: boolean;
  /** When it last answered, the highest round that it answered, and the latest sending time, all on the leader's clock. */
  heardAt: Micros;
  round: number;
  ackedAt: Micros;
}

export interface Asked {
  readonly client: ClientId;
  readonly session: SessionId;
  readonly sequence: number;
  readonly operation: Operation;
}

/** RR1: answered when it is confirmed and `index` is applied. */
export interface Read extends Asked {
  readonly mode: 'quorum' | 'leader-lease' | 'follower-lease';
  readonly index: Slot;
  readonly round: number;
  confirmed: boolean;
}

/** A follower whose log is taken to be the leader's up to `next`, until it says otherwise. */
export const makeFollower = (next: Slot, now: Micros): Follower => ({
  next,
  from: next,
  match: 0,
  sentAt: now,
  repaired: false,
  silent: false,
  held: false,
  installing: false,
  heardAt: now,
  round: 0,
  ackedAt: -1,
});

/** The highest value that a majority has reached, by what each member has. RM3: in a joint configuration, a majority of each side. */
export function reachedByMajority(s: Server, of: (member: NodeId) => number): number {
  const { members, old } = s.log.configuration();
  return Math.min(majorityValue(members, of), old === null ? Infinity : majorityValue(old, of));
}

export const othersOf = (s: Server): readonly NodeId[] => votersOf(s.log.configuration()).filter((m) => m !== s.id);

/** RM7, RM8: a voter may start elections; so may a server whose removal is not committed, as far as it knows. */
export function mayCampaign(s: Server): boolean {
  const c = s.log.configuration();
  if (s.removedAt !== null && c.index <= s.removedAt) return false;
  return isVoter(c, s.id) || (c.index > s.commitIndex && isVoter(s.log.configurationAt(c.index - 1), s.id));
}

/** RM4: whether the latest configuration is committed and not joint, and no change waits. */
export function isSettled(s: Server, l: Leadership): boolean {
  const { index, old } = s.log.configuration();
  return l.change === null && old === null && index <= s.commitIndex;
}

export function cloneServer(s: Server): Server {
  return {
    ...s,
    log: s.log.clone(),
    machine: s.machine.clone(),
    candidacy: s.candidacy && { ...s.candidacy },
    leadership: s.leadership && cloneLeadership(s.leadership),
    waiting: new Map(s.waiting),
  };
}

function cloneLeadership(l: Leadership): Leadership {
  const followers = new Map<NodeId, Follower>();
  for (const [id, f] of l.followers) followers.set(id, { ...f });
  return { ...l, followers, queue: l.queue.slice(), inFlight: new Map(l.inFlight), reads: l.reads.map((r) => ({ ...r })) };
}
