// `Frame` is the small, plain view data of the simulation after one event. The worker builds it; renderers and panels read it. It is valid
// from `at` until `nextAt`, and rendering in that interval depends only on it and the virtual time.
import type { TimeSegment } from '../metrics/command-times/time-segments.ts';
import type { Address, ClientId, EventNumber, Micros, NodeId, SessionId, Slot } from '../../base/index.ts';
import type { ReadMode } from '../../consensus/index.ts';
import type { WorldConfig, Violation, FollowerIndexes } from '../sim/types.ts';
import type { PowerFailureLoss } from '../metrics/crash-cost.ts';
import type { BoardFrame } from './board/board-frame.ts';
import type { StandingLoss } from '../sim/cluster/standing-loss.ts';
import type { ProtocolName } from '../sim/protocol/protocol-registry.ts';
import type { MessageContent } from '../sim/messages/content.ts';
import type { BracketViewModel } from './bracket.ts';
import type { CountersViewModel } from './counters-view-model.ts';
import type { DiskContents } from './disk-contents.ts';
import type { AnswerHarm, HarmViewModel } from './harm-view-model.ts';
import type { ChosenValue, OneValueNodeViewModel } from './one-value/model.ts';
import type { ClientReply } from '../narration/client-reply.ts';

/** A ballot for display. `node` determines the color, and `text` is always shown with the color. */
export interface BallotViewModel {
  readonly round: number;
  readonly node: NodeId;
  readonly text: string;
}

export type NodeStatus = 'up' | 'crashed' | 'paused' | 'damaged';
type NodeRole = 'follower' | 'candidate' | 'leader';

export interface CheckpointViewModel {
  /** Last slot (0 if none) and size of the newest durable checkpoint. */
  readonly index: Slot;
  readonly bytes: number;
  /** The checkpoint in progress. `until` is the time serialization ends, or null while the checkpoint is being written. */
  readonly taking: { readonly index: Slot; readonly bytes: number; readonly setAt: Micros; readonly until: Micros | null } | null;
  /** Node that sent the checkpoint being installed, or 0 if none is being installed. */
  readonly installingFrom: Address;
}

/** A lease (rules Q3, Q4) as this node sees it, with its expiry converted from the node's clock to global simulation time. */
export interface LeaseViewModel {
  /**
   * `leader`, `follower`: the node may serve reads locally. `bound`: the node rejects other candidates. `holder`: this leader tracks a
   * follower's lease.
   */
  readonly what: 'leader' | 'follower' | 'bound' | 'holder';
  /** Node that owns the lease: this node, the leader that it granted the lease to (0 if unknown after a restart), or a follower. */
  readonly node: NodeId;
  readonly until: Micros;
}

export interface DiskRecordViewModel {
  /** `ballot` is a promise, or a term with its vote. */
  readonly kind: 'entry' | 'ballot' | 'checkpoint' | 'identity';
  /** Such as `x=4` or `promise 2.n1`. */
  readonly label: string;
  readonly ballot: BallotViewModel | null;
  readonly isDamaged?: true;
}

export interface DiskViewModel {
  /** The last few records of each state, oldest first. `lost` lasts until the node has replayed its log. */
  readonly records: Readonly<Record<'synced' | 'unsynced' | 'lost', readonly DiskRecordViewModel[]>>;
  /** Set while a restarted node reads its disk. */
  readonly replay?: { readonly began: Micros; readonly dueAt: Micros };
  /** The disk is full, so writes fail. */
  readonly full?: boolean;
  /** The fsync in progress, or else the next one, returns an error. */
  readonly failsNextSync?: true;
  /** The number of records that count as synced, although their fsync failed and they never reached the disk. */
  readonly unwritten?: number;
  /** State of a battery-backed write cache. Cached writes are durable only while the battery works. */
  readonly battery?: 'works' | 'failed';
  /** `synced` counts durable disk records and `written` counts all records. The difference is in the write cache. */
  readonly synced: number;
  readonly written: number;
  /** The disk sync in progress. It runs from `began` to `dueAt` and makes the first `covers` records durable. */
  readonly sync: { readonly covers: number; readonly began: Micros; readonly dueAt: Micros } | null;
  /** Outgoing messages waiting for a disk sync, oldest first. At most 12 are listed; `heldCount` is the total. */
  readonly held: readonly HeldMessageViewModel[];
  readonly heldCount: number;
  /** Number of disk records lost in the last crash. Reported until the node has replayed its log. */
  readonly lost: number;
  readonly syncMicros: Micros;
  /** The extra delay of the next fsync, if the disk is about to stall. */
  readonly stallMicros?: Micros;
}

export interface HeldMessageViewModel {
  readonly to: Address;
  readonly type: string;
  readonly label: string;
  readonly ballot: BallotViewModel | null;
  /** When the running fsync releases the message. Absent if the message waits for a later fsync, or the node is paused. */
  readonly leavesAt?: Micros;
}

export interface NodeViewModel {
  /** Selects the terminology used to describe the node. */
  readonly protocol: ProtocolName;
  readonly id: NodeId;
  /** Region name, such as `West US`. Absent in a world without regions. */
  readonly region?: string;
  readonly status: NodeStatus;
  readonly role: NodeRole;
  /** Set in Paxos for one value, where `role` is `candidate` in Phase 1 and `leader` in Phase 2. */
  readonly oneValue?: OneValueNodeViewModel;
  /** The node's own ballot as leader or candidate; otherwise its promised ballot. */
  readonly ballot: BallotViewModel | null;
  readonly promised: BallotViewModel | null;
  /** Raft only: the candidate that the server voted for in its current term, or 0 if it has not voted. */
  readonly votedFor?: NodeId;
  /** Set on a running Raft leader. */
  readonly followers?: readonly FollowerIndexes[];
  /** The leader according to this node, or 0 if it knows none. */
  readonly leader: NodeId;
  readonly commitIndex: Slot;
  readonly appliedIndex: Slot;
  /** The first few applied values, such as `x=4`, and the number of keys. The keys of the user's recent commands come first. A question can hide them. */
  readonly values?: { readonly first: readonly string[]; readonly count: number };
  readonly disk: DiskViewModel;
  /** Promises received so far by a candidate. */
  readonly promises: { readonly from: readonly NodeId[]; readonly needed: NeededReplies } | null;
  /** When the election or candidacy timer was set and when it will fire. */
  readonly timeout: { readonly setAt: Micros; readonly dueAt: Micros } | null;
  /** Number of client requests waiting for a leader, or because the leader has reached its limit of outstanding proposals. */
  readonly queued: number;
  /** Set on a leader with queued requests: the oldest few, such as `x=4`. A question can hide them. */
  readonly firstQueued?: readonly string[];
  /** One sentence that describes why the node is waiting, or empty if it is not. */
  readonly waitsFor: string;
  /**
   * A learner’s votes do not count yet (rule M5). A node is `removed` once it knows of its removal (rule A4). A `proposer` is not an
   * acceptor (rule E10), and an `idle` node may become a proposer or a learner.
   */
  readonly membership?: 'member' | 'learner' | 'removed' | 'proposer' | 'idle';
  /** Set while two configurations decide: which of them contain the node. */
  readonly configuration?: 'old' | 'new' | 'old and new';
  /** Rule W1: the node votes but has no state machine. */
  readonly witness?: true;
  /** The node was removed from the configuration but has not learned that yet. */
  readonly unaware?: true;
  /** Leader only: one sentence that describes why the membership change is waiting, or '' if none is in progress. */
  readonly change?: string;
  readonly checkpoint?: CheckpointViewModel;
  /** Why the node cannot take a checkpoint on request, as a clause. */
  readonly checkpointRefusal?: string | undefined;
  /** All slots up to this slot are covered by the node's checkpoint and truncated from its log. */
  readonly logFloor?: Slot;
  /** The last slot of the node's log. */
  readonly logEnd: Slot;
  readonly leases?: readonly LeaseViewModel[];
  /** When the node's processor becomes idle, and the length of its queue. While an fsync blocks the node, `blockedBySync` has the queue. */
  readonly processor: { readonly busyUntil: Micros; readonly waiting: number };
  readonly blockedBySync?: { readonly waiting: number };
  /** When the network card finishes sending its queue. Absent if bandwidth is unlimited. */
  readonly cardBusyUntil?: Micros;
  /** Offset of the node's clock from global simulation time, such as `+1.2 ms`. Empty if clocks are exact. */
  readonly clock: string;
  /** Nodes that this node cannot send to because the network link is disconnected. */
  readonly cutTo: readonly NodeId[];
  /** The latest messages that wait in the network for this paused node. */
  readonly deferredMessages?: readonly MessageViewModel[];
}

/** Message category, which selects the shape: phase1 is a diamond, phase2 a circle, client a pill, catch-up a square, heartbeat a dot. */
export type MessageShape = 'phase1' | 'phase2' | 'client' | 'catch-up' | 'heartbeat';

export interface MessageViewModel {
  readonly id: number;
  readonly from: Address;
  readonly to: Address;
  readonly type: string;
  readonly shape: MessageShape;
  /** True for a response. */
  readonly answer: boolean;
  /** The ballot that determines the message's color. Null for client and catch-up messages. */
  readonly ballot: BallotViewModel | null;
  /** The label as one line, such as `Accept 2.n1, slot 14: no-op`. */
  readonly label: string;
  /** The fields of the label. */
  readonly content: MessageContent;
  readonly sentAt: Micros;
  /** Scheduled arrival time, even for a lost message. Progress along the path at time t is (t - sentAt) / (arrivesAt - sentAt). */
  readonly arrivesAt: Micros;
  /** Time at which the message is lost; absent if it is not lost. The message symbol fades out until then. */
  readonly lostAt?: Micros;
  /** Set if a cut or a standing loss has blocked the message when it was sent. A later repair does not save it. */
  readonly isBlocked?: true;
  /** Set if the message is waiting at its receiver for delivery: the number of messages ahead of it on the same link. */
  readonly waits?: number;
  readonly duplicate: boolean;
  /** Formatted [name, value] pairs for the inspector. */
  readonly fields: readonly (readonly [string, string])[];
  /** Related command, such as `c1#7`, or ''. Used to highlight a command in all panels. */
  readonly command: string;
  /** The log slot that the message refers to, or 0 for none. */
  readonly slot: Slot;
  readonly sentBy: EventNumber;
}

export interface ClientViewModel {
  readonly id: ClientId;
  readonly session: SessionId;
  readonly name: string;
  readonly state: 'idle' | 'waiting' | 'unknown';
  /** The pending or most recent operation, such as `x=4`. */
  readonly operation: string;
  readonly sequence: number;
  readonly attempt: number;
  readonly to: NodeId;
  /** Time of the first attempt of the pending operation. */
  readonly since: Micros;
  /** Description of the last response, or ''. */
  readonly last: string;
  /** The reply to `operation`, once it has arrived. */
  readonly reply?: ClientReply;
  readonly acknowledged: number;
  /** Read mode of the operation. Set only for reads. */
  readonly mode?: ReadMode;
}

export interface AnswerViewModel {
  readonly client: ClientId;
  readonly operation: string;
  /** When the command was first sent, and how long its reply took. */
  readonly since: Micros;
  readonly micros: Micros;
  /** Only a compare-and-set can fail. */
  readonly kind: 'done' | 'failed' | 'read';
  /** The result as text, such as `done` or `got 4`. */
  readonly outcome: string;
  /** Set if a read has found no value. */
  readonly isAbsent?: true;
  /** How often the client has timed out and sent the command again. */
  readonly retries: number;
  /** Where the time went, in order. Null if that is unknown. */
  readonly segments: readonly TimeSegment[] | null;
  /** Whether it is established that this read has missed an earlier write. That is no harm if its read mode allows it. */
  readonly isStale: boolean;
  readonly harm?: AnswerHarm | undefined;
}

/** One side of a partition. */
export interface SideViewModel {
  readonly nodes: readonly NodeId[];
  /** Its running members, such as `2 of 5 nodes`. */
  readonly size: string;
  /** Null while a question hides them, and in a run with rule code, which decides by itself what is enough. */
  readonly quorums: Readonly<Record<'election' | 'write', QuorumStatus>> | null;
}

/** Whether some running node of a side can exchange messages with a quorum, or else what is missing. */
export type QuorumStatus = 'reached' | 'too-few-nodes' | 'too-few-links';

/**
 * State of one slot on one node.
 * written: the vote is in the write cache.
 * voted: the vote is synced.
 * chosen: the node knows the chosen value.
 * gap: not known to be chosen, but below a chosen or voted slot and within the slots the node has heard of.
 * folded: covered by a checkpoint and truncated from the log.
 */
type LogCellState = 'empty' | 'written' | 'voted' | 'chosen' | 'applied' | 'gap' | 'folded';

export interface LogCellViewModel {
  readonly state: LogCellState;
  /** Ballot of the vote, or null if there is no vote. */
  readonly ballot: BallotViewModel | null;
  /** Entry text, such as `x=4` or `∅`, or ''. */
  readonly text: string;
  readonly noop: boolean;
  /** The number of commands, if the entry has several. */
  readonly batchSize?: number;
  /** The key, if the entry starts with a compare-and-set. */
  readonly casKey?: string;
  /** Related command, in the same format as `MessageViewModel.command`. */
  readonly command: string;
}

export interface CheckpointContents {
  /** The last slot that the checkpoint covers. */
  readonly index: Slot;
  /** The first few of the `keyCount` keys with their values, such as `x=4`. */
  readonly values: readonly string[];
  readonly keyCount: number;
  /** True while the node waits for the fsync of a checkpoint that it has received. */
  readonly isUnsynced: boolean;
}

export interface LogViewModel {
  /** The visible slots are `first` to `first + count - 1`. */
  readonly first: Slot;
  readonly count: number;
  /**
   * Ground truth from the synced votes on all disks, regardless of what any node knows: 'chosen' (a quorum voted), 'applied' (also applied
   * by some node) or 'empty'.
   */
  readonly truth: readonly LogCellViewModel[];
  readonly rows: readonly {
    readonly node: NodeId;
    readonly cells: readonly LogCellViewModel[];
    readonly checkpoint?: CheckpointContents;
    /** Unlike `cells` and `checkpoint`, this is read from the disk. */
    readonly disk: DiskContents;
    /** Set if the node's log has entries, but ends before the first visible slot. */
    readonly endsEarlier?: true;
  }[];
  /** Highest slot known to any node. */
  readonly last: Slot;
  /** The leader's commit index (or the highest of any node), and the last slot in which the leader may propose. */
  readonly commitIndex: Slot;
  readonly windowEnd: Slot;
  /**
   * Cluster memberships and the slot at which each takes effect; the first also covers earlier slots. Absent if membership has never
   * changed.
   */
  readonly members?: readonly { readonly from: Slot; readonly members: readonly NodeId[] }[];
  /** Log gaps: slots that the leader does not know to be chosen although it knows that a later slot is. */
  readonly gaps: readonly Slot[];
  /** Slots that some node lacks although it knows of a later slot, in ascending order. Includes slots that are not visible. */
  readonly lacking: readonly Slot[];
}

export interface InvariantCheckViewModel {
  /** Invariant ID, such as `I1`. */
  readonly id: string;
  readonly title: string;
  /** Number of times the invariant was checked. */
  readonly tried: number;
}

export interface Frame {
  /** Number of events executed. This view data shows the state just after event `event - 1`. */
  readonly event: EventNumber;
  /** Times of the last event and of the next event. `nextAt` is null if nothing is scheduled. */
  readonly at: Micros;
  readonly nextAt: Micros | null;
  readonly config: WorldConfig;
  /** The `window` setting at the start of the run, if it has changed since. */
  readonly initialWindow?: number;
  readonly nodes: readonly NodeViewModel[];
  readonly clients: readonly ClientViewModel[];
  /** The user's latest answered commands, and the last one of each idle simulated client. */
  readonly answers: readonly AnswerViewModel[];
  readonly userCommandCount: number;
  /** Four network delays and one fsync of the run's first disks. It sets the scale of the commands' bars. */
  readonly ordinaryWriteMicros: Micros;
  readonly flights: readonly MessageViewModel[];
  /** Total number of in-flight messages. May exceed the length of `flights`, which is capped. */
  readonly flightCount: number;
  /** Disconnected network links, as directed [from, to] pairs. */
  readonly cuts: readonly (readonly [Address, Address])[];
  /** Set if the cuts split the cluster. */
  readonly sides?: readonly SideViewModel[];
  /** The standing losses, and the message types that a loss can name. */
  readonly standingLosses: readonly StandingLoss[];
  readonly messageTypes: readonly StandingLoss['type'][];
  readonly log: LogViewModel;
  /** The latest leaders and their slots. A question can hide them. */
  readonly brackets?: readonly BracketViewModel[] | undefined;
  /** Set in Paxos for one value. More than one value violates agreement. */
  readonly chosenValues?: readonly ChosenValue[];
  /** Set in the displayed frame, whose buttons need the values also without a board. */
  readonly firstProposals?: BoardFrame['firstProposals'];
  readonly leader: { readonly node: NodeId; readonly ballot: BallotViewModel } | null;
  readonly checks: readonly InvariantCheckViewModel[];
  readonly violation: Violation | null;
  /** The harms so far, oldest first. The board draws only those of `listShownHarms`. */
  readonly harms?: readonly HarmViewModel[];
  /** True if the run continued after the invariant violation in `violation`. */
  readonly wentOn?: boolean;
  readonly counters: CountersViewModel;
  /** Members of the configuration for the next slot to be chosen (rule M1). */
  readonly members: readonly NodeId[];
  /** The data that would be lost if all nodes crashed and restarted at this point. */
  readonly crashCost: PowerFailureLoss;
  /** Set while the page shows the board. */
  readonly board?: BoardFrame;
  /** Set at the state in which a scenario opens. It replaces the caption of the latest step. */
  readonly openingCaption?: { readonly title: string; readonly description: string };
  /** Description of the last executed event. */
  readonly sentence: string;
}

/** Null in a run with rule code, which need not decide by a number of replies. */
type NeededReplies = number | null;
