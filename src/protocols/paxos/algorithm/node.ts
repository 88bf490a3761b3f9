// The state of one node: everything that the protocol remembers between two inputs, and how it is copied. `step.ts` is what changes it.
import type { Address, ClientId, Micros, NodeId, SessionId, Slot } from '../../../base/units.ts';
import type { Ballot } from './ballot.ts';
import type { Checkpoint } from './checkpoint.ts';
import type { Configuration } from './configuration.ts';
import type { MembershipPolicy, WhyCandidate } from './effects.ts';
import type { Entry, Operation } from '../../common/entry.ts';
import type { SlotLog } from './log.ts';
import type { Machine } from '../../common/machine.ts';
import type { ProbeReply, PromiseMessage, ReadMode } from './messages.ts';
import type { Settings } from './settings.ts';

export type Role = 'follower' | 'candidate' | 'leader';

/** Mutable, with one owner; copy with `cloneNode`. */
export interface Node {
  readonly id: NodeId;
  settings: Settings;
  /** D7, D8: why its disk cannot be trusted; then it takes no part. */
  readonly damage: string | null;
  /** Rows that recovery read; for the note at the start. */
  readonly replayed: number;
  /** On disk, or on its way there. */
  promised: Ballot;
  readonly log: SlotLog;
  role: Role;
  /** The ballot that it leads, or is a candidate in. */
  ballot: Ballot;
  /** Whom it believes to lead, 0 = nobody, and in which ballot. */
  leader: NodeId;
  leaderBallot: Ballot;
  /** E3: it has promised to a candidate of whom it has heard nothing since, and whom it gives a time-out to take over. */
  expecting: boolean;
  /** E5: when it last heard a leader or promised a ballot, on its own clock; null: never since it came up. */
  heardAt: Micros | null;
  /** E5: it asks whether it may start an election. `granted`: who has said yes, by bits; `asks`: how often it has asked. */
  preVote: { readonly why: WhyCandidate; granted: number; readonly asks: number } | null;
  /** E7: null in the other election modes. */
  ble: BallotElection | null;
  /** H3: who has answered the preferred leader's probes since the last heartbeat, by bits. */
  reached: number;
  /** The highest round in any ballot that it has met (E1). */
  roundSeen: number;
  commitIndex: Slot;
  appliedIndex: Slot;
  readonly machine: Machine;
  /** Candidacies in a row that came to nothing (E2). */
  attempts: number;
  candidacy: Candidacy | null;
  leadership: Leadership | null;
  /** Requests not proposed yet, in order of arrival. */
  queue: WaitingRequest[];
  /** R4: whom to answer when a request is applied here. */
  readonly waiting: Map<SessionId, { readonly client: ClientId; readonly sequence: number }>;
  /** R2: the highest slot that it was told is chosen, and by whom. `wait`: how long the entries asked for may take; 0: it has not asked yet. */
  behind: { readonly upTo: Slot; readonly peer: NodeId; readonly wait: Micros } | null;
  /** M1: the configurations that it has applied and that still matter, by the slot from which they govern; the last may be yet to govern. */
  configurations: readonly Configuration[];
  /** A4: nodes that were members once. */
  retired: readonly NodeId[];
  /** A4: the slot of a configuration that removed it, which it was told of; 0: none. */
  removedBy: Slot;
  /** The newest durable checkpoint; the one being serialised or written; whom an installed one came from. */
  checkpoint: Checkpoint | null;
  taking: Checkpoint | null;
  installing: { readonly from: Address; readonly index: Slot } | null;
  /** C4: the index that the leader named. C5: an idle-time checkpoint waits. */
  checkpointAt: Slot;
  checkpointPutOff: boolean;
  /** W2: at a witness, the newest checkpoint that each replica has told it of. A value. */
  replicaCheckpoints: Readonly<Record<NodeId, Slot>>;
  /** R5: checkpoints sent, and when. */
  readonly offers: Map<Address, { readonly index: Slot; readonly at: Micros }>;
  /** Q3: as an acceptor it has granted this leader a lease that lasts until then, on its own clock. */
  bound: { readonly to: NodeId; readonly until: Micros };
  /** Q3: it has restarted, and what it had granted is forgotten: until then it promises nobody anything. */
  barredUntil: Micros;
  /** Q4: until when the lease that it granted each follower counts as held, on its own clock. It may lose its lead and lead again meanwhile. */
  readonly holders: Map<NodeId, Micros>;
  /** Q4: a follower's lease: it may answer reads until then, once it has applied every slot up to `upTo`. */
  followerLease: { readonly until: Micros; readonly upTo: Slot; readonly ballot: Ballot };
  /** Q4, Q5: reads that wait here to be applied up to a slot. */
  reads: FollowerRead[];
}

/** Q4: a read at a follower under a lease; answered once `index` is applied. */
export interface FollowerRead {
  readonly client: ClientId;
  readonly session: SessionId;
  readonly sequence: number;
  readonly operation: Operation;
  readonly index: Slot;
}

/** Q2: a read at the leader. */
export interface LeaderRead {
  readonly client: ClientId;
  readonly session: SessionId;
  readonly sequence: number;
  readonly operation: Operation;
  readonly mode: ReadMode;
  /** The commit index when it came. */
  readonly index: Slot;
  /** It is confirmed by acknowledgements of this round of heartbeats, or a later one. */
  readonly round: number;
  confirmed: boolean;
}

export interface WaitingRequest {
  readonly client: ClientId;
  readonly session: SessionId;
  readonly sequence: number;
  readonly operation: Operation;
}

/** E7–E9. */
export interface BallotElection {
  /** Its own ballot, and the highest one that it has elected. */
  ballot: Ballot;
  elected: Ballot;
  /** Who was quorum-connected in the last round, itself included; by bits. */
  connected: number;
  /** Rounds in a row in which neither it nor a neighbour had a leader. */
  leaderless: number;
  /** Of the round under way. */
  readonly replies: Map<NodeId, ProbeReply>;
}

export interface Candidacy {
  readonly ballot: Ballot;
  readonly firstSlot: Slot;
  readonly promises: Map<NodeId, PromiseMessage>;
  /** H2: the ballot whose leader told it to take over. */
  readonly resigned?: Ballot;
}

export interface Proposal {
  readonly entry: Entry;
  /** Who has voted: bit n for node n. */
  votes: number;
  /** Q4: a quorum has voted for it, but the lease of a follower holds it back. */
  chosen: boolean;
  /** Resend intervals that it has been open. */
  ticks: number;
}

/** The highest-ballot vote that the leader's quorum reported for a slot. */
export interface Reported {
  readonly ballot: Ballot;
  readonly entry: Entry;
  readonly by: readonly NodeId[];
}

export interface MembershipChange {
  readonly members: readonly NodeId[];
  readonly policy: MembershipPolicy;
  /** M5: the commit index when the newcomers' present round began, and when that was. */
  goal: Slot;
  since: Micros;
  caughtUp: boolean;
  /** M2: no command is admitted. */
  draining: boolean;
}

/** H1: a leadership transfer under way. A value. */
export interface Transfer {
  readonly to: NodeId;
  /** The successor must acknowledge this round of heartbeats, and must have applied slot `goal`. */
  readonly round: number;
  readonly goal: Slot;
  /** When the last follower lease ends (Q4); without any, when the transfer began. */
  readonly leasesEnd: Micros;
  /** No new command is proposed. */
  readonly draining: boolean;
}

export interface Leadership {
  readonly ballot: Ballot;
  /** Where it proposes next; above what it must learn. */
  nextSlot: Slot;
  /** Slots proposed in and not known chosen. */
  readonly proposals: Map<Slot, Proposal>;
  /** L2: chosen up to here by what the quorum reported; learned from `learnFrom`, or re-proposed after a time-out. */
  chosenUpTo: Slot;
  learnFrom: NodeId;
  /** L2: covered by somebody's checkpoint up to here: learned, never proposed. */
  checkpointed: Slot;
  /** L2: learning took longer than a time-out: it re-proposes. */
  reproposes: boolean;
  learnTries: number;
  /** L3: the highest slot that must be proposed again or filled. */
  recoverTo: Slot;
  readonly reported: Map<Slot, Reported>;
  /** L1, M4: who has promised this ballot, by bits. */
  promised: number;
  /** Requests proposed in this ballot and not applied: session → sequence. */
  readonly inFlight: Map<SessionId, number>;
  round: number;
  /** E4: has proposed its one command. */
  served: boolean;
  /** B1: the batch need not wait any longer. */
  batchDue: boolean;
  batchWaits: boolean;
  /** C4: the index named, and who has a checkpoint there. */
  checkpointRound: { readonly index: Slot; done: number } | null;
  /** M1, M5: the change asked for and not proposed yet. */
  change: MembershipChange | null;
  transfer: Transfer | null;
  /** F4: the quorum that voted fastest, by bits; 0: not known. */
  fastest: number;
  /** M6: it has applied a configuration, and its members may not know of it. */
  announces: boolean;
  /** M5: nodes that are joining: they hear heartbeats. */
  learners: readonly NodeId[];
  /** M1, M2: configurations proposed or reported and not applied: slot → first slot governed. */
  readonly unapplied: Map<Slot, Slot>;
  /** E6: when each node last answered it, on its own clock. */
  readonly heard: Map<NodeId, Micros>;
  /** What each node last acknowledged: round, the heartbeat's time on the leader's clock (Q3), its applied index (M5). */
  readonly acks: Map<NodeId, { readonly round: number; readonly sentAt: Micros; readonly appliedIndex: Slot }>;
  reads: LeaderRead[];
}

export function cloneNode(n: Node): Node {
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

function cloneLeadership(l: Leadership): Leadership {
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
    heard: new Map(l.heard),
    reads: l.reads.map((r) => ({ ...r })),
  };
}
