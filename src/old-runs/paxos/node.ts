// The state that a Paxos node keeps between inputs. `step.ts` updates it.
import type { Address, Micros, NodeId, SessionId, Slot } from '../../base/units.ts';
import type { Ballot, Vote } from '../../consensus/ballot.ts';
import type { Checkpoint } from './checkpoint.ts';
import type { Configuration } from '../../consensus/members.ts';
import type { MembershipPolicy } from '../../consensus/effects.ts';
import type { CandidacyReason } from './effects.ts';
import type { Entry } from '../../consensus/entry.ts';
import type { SlotLog } from '../../protocols/paxos/algorithm/log.ts';
import type { ReadMode } from '../../consensus/client-messages.ts';
import type { ProbeReply, PromiseMessage } from './messages.ts';
import type { PaxosSettings } from './settings.ts';
import type { PendingRequest, NodeWithWaitingClients } from '../../consensus/replies.ts';
import type { TakeoverBackoff } from '../../consensus/timeouts.ts';

/** Mutable; do not share. Copy with `cloneNode`. */
export interface PaxosNode extends NodeWithWaitingClients {
  settings: PaxosSettings;
  /** Number of disk records read during crash recovery, reported in the `recover` trace event. */
  readonly replayed: number;
  /** The highest promised ballot. It may not be synced yet. */
  promised: Ballot;
  readonly log: SlotLog;
  /** The ballot in which this node leads or campaigns. */
  ballot: Ballot;
  leaderBallot: Ballot;
  /** Rule E3: true for one election timeout after a promise, while the node waits for that candidate to become leader. */
  expecting: boolean;
  /** Rule E5: local time when the node last heard from a leader or promised a ballot; null if not since startup. */
  heardAt: Micros | null;
  /** Rule E5: the pre-vote in progress. `granted` is a bitmask of the nodes that agreed, and `asks` counts the attempts. */
  preVote: { readonly why: CandidacyReason; granted: number; readonly asks: number } | null;
  /** Rule E7: ballot leader election state; null in other election modes. */
  ble: BallotElection | null;
  /** Rule H3: bitmask of the nodes that answered the preferred leader's probes since the last heartbeat. */
  reached: number;
  /** Rule H3: delays this node's next takeover as the preferred leader, unless the last one succeeded. */
  takeover: TakeoverBackoff;
  /** The highest round seen in any ballot (rule E1). */
  roundSeen: number;
  /** Number of consecutive failed candidacies (rule E2). */
  attempts: number;
  candidacy: Candidacy | null;
  leadership: LeaderState | null;
  /** Requests not proposed yet, in order of arrival. */
  queue: PendingRequest[];
  /**
   * Rule R2: catch-up state: the highest slot reported as chosen, and the peer that reported it. `wait` is the retry delay, or 0 before the
   * first request.
   */
  behind: { readonly upTo: Slot; readonly peer: NodeId; readonly wait: Micros } | null;
  /** Rule M1: applied configurations that are still relevant, ordered by first slot. The last may not be in effect yet. */
  configurations: readonly Configuration[];
  /** Rule A4: former members. */
  retired: readonly NodeId[];
  /** Rule A4: slot of the configuration that removed this node, as reported by a peer; 0 if none. */
  removedBy: Slot;
  /** Rule M6: on a removed node, a bitmask of the members that have confirmed the newest configuration. */
  informedMembers: number;
  /**
   * `checkpoint` is the newest durable checkpoint, `taking` is being serialized or written, and `installing` records the sender of a
   * received checkpoint.
   */
  checkpoint: Checkpoint | null;
  taking: Checkpoint | null;
  installing: { readonly from: Address; readonly index: Slot } | null;
  /**
   * `checkpointAt` is the index announced by the leader (rule C4). `checkpointPutOff` is true while an idle-time checkpoint is deferred
   * (rule C5).
   */
  checkpointAt: Slot;
  checkpointPutOff: boolean;
  /** Rule W2: on a witness, the newest checkpoint index reported by each replica. Immutable. */
  replicaCheckpoints: Readonly<Record<NodeId, Slot>>;
  /** Rule R5: the last checkpoint sent to each peer, and its send time. */
  readonly offers: Map<Address, { readonly index: Slot; readonly at: Micros }>;
  /** Rule Q3: the lease that this acceptor granted to a leader, with its expiry on the local clock. */
  bound: LeaseGranted;
  /** Rule Q3: the longest lease that was still valid when a lease to another leader replaced it in `bound`. */
  displacedLease: LeaseGranted;
  /** Rule Q3: the node makes no promises until this time, because it forgot its lease grants in a restart. */
  barredUntil: Micros;
  /** Rule Q4: local expiry time of each follower lease that this node granted. Kept if the node steps down and leads again. */
  readonly holders: Map<NodeId, Micros>;
  /** Rule Q4: this follower may serve reads until `until`, once it has applied every slot through `upTo`. */
  followerLease: { readonly until: Micros; readonly upTo: Slot; readonly ballot: Ballot };
  /** Rules Q4, Q5: reads waiting for this node to apply a slot. */
  reads: FollowerRead[];
}

export interface LeaseGranted {
  readonly to: NodeId;
  readonly until: Micros;
}

/** Rule Q4: a read at a follower under a lease; answered once `index` is applied. */
export interface FollowerRead extends PendingRequest {
  readonly index: Slot;
}

/** Rule Q2: a pending read at the leader. */
export interface LeaderRead extends PendingRequest {
  readonly mode: ReadMode;
  /** The commit index when the read arrived. */
  readonly index: Slot;
  /** Acknowledgments of this heartbeat round or a later round confirm the read. */
  readonly round: number;
  confirmed: boolean;
}

/** State of ballot leader election (rules E7–E9). */
export interface BallotElection {
  /** `ballot` is this node's own ballot; `elected` is the highest ballot that it has elected. */
  ballot: Ballot;
  elected: Ballot;
  /** Bitmask of the nodes, including this one, that could reach a quorum in the last probe round. */
  connected: number;
  /** Consecutive rounds in which neither this node nor a neighbor had a leader. */
  leaderless: number;
  /** Rule E9: the remaining rounds in which this node stays out of the election, after its Phase 1 timed out. */
  restRounds: number;
  /** Rule E9: the Phase 1 timeouts since this node last led. Unlike `attempts`, the count survives contact with another leader. */
  failures: number;
  /** Probe replies received in the current round. */
  readonly replies: Map<NodeId, ProbeReply>;
}

interface Candidacy {
  readonly ballot: Ballot;
  readonly firstSlot: Slot;
  readonly promises: Map<NodeId, PromiseMessage>;
  /** Rule H2: the ballot of the leader that asked this node to take over. */
  readonly resigned?: Ballot;
}

export interface Proposal {
  readonly entry: Entry;
  /** Bitmask of voters: bit n for node n. */
  votes: number;
  /** Rule Q4: true if a quorum has voted but a follower's lease still blocks the commit. */
  chosen: boolean;
  /** Rule M8: the slot of the configuration under which the entry was proposed. */
  readonly configuration: Slot;
  /** Rule L6: the number of times that the Accept was due to be resent, and the resend intervals to skip before the next time. */
  resends: number;
  skipIntervals: number;
}

/** The highest-ballot vote that the leader's quorum reported for a slot. */
export interface HighestReportedVote extends Vote {
  readonly by: readonly NodeId[];
}

export interface MembershipChange {
  readonly members: readonly NodeId[];
  readonly policy: MembershipPolicy;
  /** Rule M5: the target commit index and the start time of the current catch-up round. */
  goal: Slot;
  since: Micros;
  caughtUp: boolean;
  /** Rule M2: true while the leader proposes no new commands, so that open slots can be chosen first. */
  draining: boolean;
}

/** Rule H1: a leadership transfer in progress. Immutable. */
export interface LeadershipTransfer {
  readonly to: NodeId;
  /** The successor must acknowledge this heartbeat round and must have applied slot `goal`. */
  readonly round: number;
  readonly goal: Slot;
  /** Expiry of the last follower lease (rule Q4), or the start of the transfer if there are no leases. */
  readonly leasesEnd: Micros;
  /** True while the leader proposes no new commands, so that open slots can be chosen first. */
  readonly draining: boolean;
}

export interface LeaderState {
  readonly ballot: Ballot;
  /** The next slot to propose. Always above the already chosen slots that the leader must learn from a peer. */
  nextSlot: Slot;
  /** Proposals not yet known to be chosen. */
  readonly proposals: Map<Slot, Proposal>;
  /**
   * Rule L2: the quorum reported all slots through this index as chosen. They are learned from `learnFrom`, or re-proposed after a timeout.
   */
  chosenUpTo: Slot;
  learnFrom: NodeId;
  /** Rule L2: the highest checkpoint index reported. Slots through this index are learned, never proposed. */
  checkpointed: Slot;
  /** Rule L2: true once learning has timed out and the leader re-proposes chosen slots. */
  reproposes: boolean;
  learnTries: number;
  /** Rule L3: the highest slot that must be re-proposed or filled with a no-op. */
  recoverTo: Slot;
  readonly reported: Map<Slot, HighestReportedVote>;
  /** Rules L1, M4: bitmask of the nodes that promised this ballot. */
  promised: number;
  /** Maps sessions to the sequence numbers proposed in this ballot and not yet applied. */
  readonly inFlight: Map<SessionId, number>;
  round: number;
  /** Rule E4: in Basic Paxos mode, true once the leader has proposed its single command. */
  served: boolean;
  /** Rule B1: true once the batch timer has expired. */
  batchDue: boolean;
  batchWaits: boolean;
  /** Rule C4: the announced checkpoint index, and a bitmask of the nodes that have completed it. */
  checkpointRound: { readonly index: Slot; done: number } | null;
  /** Rules M1, M5: the membership change that was requested but not yet proposed. */
  change: MembershipChange | null;
  transfer: LeadershipTransfer | null;
  /** Rule F4: bitmask of the quorum that voted fastest, or 0 if unknown. */
  fastest: number;
  /** Rule M6: true if the leader has applied a configuration that its members may not know yet. */
  announces: boolean;
  /** Rule M5: joining nodes, which also receive heartbeats. */
  learners: readonly NodeId[];
  /** Rules M1, M2: configurations proposed or reported but not applied. Maps each entry's slot to the slot where it takes effect. */
  readonly unapplied: Map<Slot, Slot>;
  /** Rule L6: the slot of each node's last Accepted in the current resend interval. */
  readonly recentVotes: Map<NodeId, Slot>;
  /** Rule E6: local time of the last reply from each node. */
  readonly heard: Map<NodeId, Micros>;
  /**
   * Each node's last acknowledged heartbeat: its round, its send time on the leader's clock (rule Q3), and the node's applied index (rule
   * M5).
   */
  readonly acks: Map<NodeId, { readonly round: number; readonly sentAt: Micros; readonly appliedIndex: Slot }>;
  reads: LeaderRead[];
}

export function cloneNode(n: PaxosNode): PaxosNode {
  return {
    ...n,
    log: n.log.clone(),
    machine: n.machine.clone(),
    preVote: n.preVote && { ...n.preVote },
    ble: n.ble && { ...n.ble, replies: new Map(n.ble.replies) },
    candidacy: n.candidacy && { ...n.candidacy, promises: new Map(n.candidacy.promises) },
    leadership: n.leadership && cloneLeadership(n.leadership),
    queue: n.queue.slice(),
    waiting: new Map(n.waiting),
    offers: new Map(n.offers),
    holders: new Map(n.holders),
    reads: n.reads.slice(),
  };
}

function cloneLeadership(l: LeaderState): LeaderState {
  const proposals = new Map<Slot, Proposal>();
  for (const [slot, p] of l.proposals) proposals.set(slot, { ...p });
  return {
    ...l,
    proposals,
    reported: new Map(l.reported),
    inFlight: new Map(l.inFlight),
    checkpointRound: l.checkpointRound && { ...l.checkpointRound },
    change: l.change && { ...l.change },
    unapplied: new Map(l.unapplied),
    acks: new Map(l.acks),
    recentVotes: new Map(l.recentVotes),
    heard: new Map(l.heard),
    reads: l.reads.map((r) => ({ ...r })),
  };
}
