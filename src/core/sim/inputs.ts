// External inputs to a world. Each input is journaled before it takes effect (rule T5), so the header and the journal fully determine a
// run.
import type { EventNumber, Lsn, Micros, NodeId } from '../../base/index.ts';
import type { MembershipPolicy, Operation, ReadMode, ProposerInput } from '../../consensus/index.ts';
import type { WorldConfig, AnyProtocol } from './types.ts';
import type { ConfigFieldName } from './config/config.ts';
import type { StandingLoss } from './cluster/standing-loss.ts';
import type { AnyRuleSwitch } from './protocol/protocol-registry.ts';
import type { ScriptMark } from './script-mark.ts';
import type { RunSubject, StoryId } from './story-id.ts';

export type SimulationInput =
  /** Changes a configuration field while the simulation runs. */
  | { readonly kind: 'set'; readonly field: ConfigFieldName; readonly value: number | string | boolean }
  /** Overrides one node's sync latency. Null removes the override. */
  | { readonly kind: 'set-node-sync'; readonly node: NodeId; readonly micros: Micros | null }
  /** Turns a rule switch on for the rest of the run. */
  | { readonly kind: 'break-rule'; readonly name: AnyRuleSwitch }
  /** `keeps` unsynced records survive the crash, and it `tears` the next one. Without both fields, the outcome is random. */
  | { readonly kind: 'crash'; readonly node: NodeId; readonly keeps?: number; readonly tears?: true }
  | { readonly kind: 'restart'; readonly node: NodeId }
  /** Pauses the node. Its messages and timers are deferred until it resumes. */
  | { readonly kind: 'pause'; readonly node: NodeId }
  | { readonly kind: 'resume'; readonly node: NodeId }
  /** Wipes the disk of a crashed node. */
  | { readonly kind: 'lose-disk'; readonly node: NodeId }
  /** Corrupts one record on the disk of a crashed node. */
  | { readonly kind: 'damage'; readonly node: NodeId; readonly lsn: Lsn }
  /** Messages pass only within a group. Nodes in no group are isolated. */
  | { readonly kind: 'partition'; readonly groups: readonly (readonly NodeId[])[] }
  /** Cuts one direction of one link. */
  | { readonly kind: 'cut'; readonly from: NodeId; readonly to: NodeId }
  | { readonly kind: 'mend'; readonly from: NodeId; readonly to: NodeId }
  /** Cuts all of the node's links in both directions, including links to clients. */
  | { readonly kind: 'isolate'; readonly node: NodeId }
  /** Starts or ends a standing loss of one message type. */
  | ({ readonly kind: 'drop-every' } & StandingLoss)
  | ({ readonly kind: 'stop-dropping' } & StandingLoss)
  /** Restores all links, and ends all standing losses. */
  | { readonly kind: 'heal' }
  /** These inputs target an in-flight message by its ID. */
  | { readonly kind: 'drop'; readonly flight: number }
  | { readonly kind: 'delay'; readonly flight: number; readonly byMicros: Micros }
  | { readonly kind: 'duplicate'; readonly flight: number }
  /** Holds the message at its receiver until it is delivered manually. */
  | { readonly kind: 'hold'; readonly flight: number }
  /** Delivers the message immediately, ahead of all other in-flight messages. */
  | { readonly kind: 'deliver'; readonly flight: number }
  /** The user sends a command to node `to`, or to the likely leader. */
  | { readonly kind: 'command'; readonly operation: Operation; readonly to?: NodeId; readonly mode?: ReadMode }
  /**
   * Forces an election, without a pre-vote. Rule E10: `round` sets the round or term, and `proposer` lets a non-acceptor campaign.
   */
  | { readonly kind: 'campaign'; readonly node: NodeId; readonly round?: number; readonly proposer?: true }
  /** The actions of a proposer in Paxos for one value. */
  | (ProposerInput & { readonly node: NodeId })
  /** Fires the node's running election timer now. The node reacts as to any timeout, so it may run a pre-vote or start no election. */
  | { readonly kind: 'election-timer'; readonly node: NodeId }
  /** An operator requests a leadership transfer to this node (rule H1). */
  | { readonly kind: 'transfer'; readonly to: NodeId }
  /** An operator asks the node for a checkpoint of its applied state (rules C7, RS3). */
  | { readonly kind: 'checkpoint'; readonly node: NodeId }
  /** Delays the disk's current or next sync by `micros`. */
  | { readonly kind: 'stall'; readonly node: NodeId; readonly micros: Micros }
  /** Makes writes fail, so the node stops at its next write. After `free-disk`, it restarts from its disk. */
  | { readonly kind: 'fill-disk'; readonly node: NodeId }
  | { readonly kind: 'free-disk'; readonly node: NodeId }
  /** Makes the disk's current or next sync return an error (rules D9, RP3). */
  | { readonly kind: 'fail-sync'; readonly node: NodeId }
  /** Fails the write cache's battery, so a crash can lose cached rows even if they were reported as synced. */
  | { readonly kind: 'battery-failure'; readonly node: NodeId }
  /** Adds a node with an empty disk. It is a learner until a configuration entry makes it a member (rule M5). */
  | { readonly kind: 'add-node' }
  /** An operator requests a membership change from the leader (rule M1). */
  | { readonly kind: 'reconfigure'; readonly members: readonly NodeId[]; readonly policy: MembershipPolicy }
  /** An operator asks the leader to cancel the membership change in progress (rule M7). */
  | { readonly kind: 'cancel-reconfigure' }
  /**
   * All nodes lose their memory and unsynced writes, all in-flight messages are lost, and the nodes restart from their disks. With `tears`,
   * each running fsync leaves its first record torn.
   */
  | { readonly kind: 'power-failure'; readonly tears?: true }
  /** The user continues the run after an invariant violation. The cluster state does not change. */
  | { readonly kind: 'go-on' };

export type InputKind = SimulationInput['kind'];
export type InputOf<Kind extends InputKind> = Extract<SimulationInput, { readonly kind: Kind }>;

export type InFlightMessageAction = Extract<SimulationInput, { readonly flight: number }>;

/** `input` takes effect as event number `event`, at virtual time `at`. */
export interface InputJournalEntry {
  readonly event: EventNumber;
  readonly at: Micros;
  readonly input: SimulationInput;
  /**
   * Set if the same user action produced the previous journal entry, so both are undone together. Kept in IndexedDB, but not in trace
   * files.
   */
  readonly joined?: true;
  /** Set if a script planned the input, or continues after it. */
  readonly script?: ScriptMark;
}

/**
 * A record on a node's disk. A `torn` record has a bad checksum and no write-completion mark (rule D7). A `damaged` record has the mark.
 */
export interface DiskRow<P extends AnyProtocol = AnyProtocol> {
  readonly lsn: Lsn;
  readonly record: P['record'];
  readonly flaw?: 'torn' | 'damaged';
}

/** The initial conditions of a run. */
export interface RunHeader<P extends AnyProtocol = AnyProtocol> {
  readonly config: WorldConfig;
  /** Disks to recover from, in node order. If absent, all disks start empty. */
  readonly disks?: readonly (readonly DiskRow<P>[])[];
  /** Number of leading journal inputs that came from a scenario script instead of the user. Absent means 0. */
  readonly scripted?: number;
  /** The student ID of an assignment's variant. It is part of every digest, so a saved run fails verification under another ID. */
  readonly student?: string;
  /** The story whose captions explain the run. It affects no event and no digest. */
  readonly storyId?: StoryId;
  /** What the run is about. It affects no event and no digest. */
  readonly subject?: RunSubject;
}
