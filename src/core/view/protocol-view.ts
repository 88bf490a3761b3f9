// The protocol-specific parts of the view data: node cards, log rows and waits. All protocols share the rest.
import type { NodeId, Slot } from '../../base/index.ts';
import type { Ballot, Configuration, Entry, Vote } from '../../consensus/index.ts';
import type { StateMachineDump } from '../../consensus/state-machine.ts';
import type { Wait } from '../claims/wait-claims.ts';
import type { AnyProtocol, SimNode, AnyWorld, World, Flight } from '../sim/types.ts';
import type { Electorate } from '../claims/parts.ts';
import type { DiskRecordViewModel, LogCellViewModel, LogViewModel, NodeViewModel, MessageShape } from './frame.ts';
import { ProtocolRegistry } from '../sim/protocol/protocol-registry.ts';

export type ProtocolNodeFields = Omit<
  NodeViewModel,
  'id' | 'protocol' | 'status' | 'disk' | 'logEnd' | 'queued' | 'firstQueued' | 'processor' | 'clock' | 'cutTo' | 'waitsFor'
>;

export interface StoredEntry {
  readonly slot: Slot;
  readonly entry: Entry;
  /** Null for a chosen entry that the node has learned without voting. */
  readonly ballot: Ballot | null;
}

/** What one disk record stores, in terms that all protocols share. */
export interface RecordContents {
  readonly promise?: { readonly ballot: Ballot; readonly votedFor?: NodeId };
  readonly stored?: StoredEntry;
  /** A checkpoint with a `logFloor` replaces the votes only up to that slot. */
  readonly checkpoint?: { readonly index: Slot; readonly state: StateMachineDump; readonly logFloor?: Slot };
  readonly commitIndex?: Slot;
  /** The record deletes the earlier entries in all slots after this one. */
  readonly deletesAfter?: Slot;
}

export type ProtocolNodeSummary = Pick<ProtocolNodeFields, 'role' | 'promised' | 'commitIndex' | 'appliedIndex'>;

export interface ProtocolFrameBuilder<P extends AnyProtocol> {
  card(world: World<P>, n: SimNode<P>): ProtocolNodeFields;
  /** Returns these fields of the card without building the others. */
  summary?(n: SimNode<P>): ProtocolNodeSummary;
  record(record: P['record']): DiskRecordViewModel;
  recordContents(record: P['record']): RecordContents;
  /** Whether the node's vote records are only its own proposals, which count in no quorum. Its row leaves them out. */
  storesOnlyProposals?(n: SimNode<P>): boolean;
  /** Returns the member sets in which the node needs a quorum, according to its own log. The oldest comes first. */
  electorates(n: SimNode<P>, phase: 'phase1' | 'phase2'): readonly Electorate[];
  /** Returns the votes that a quorum has synced in the slot, including replaced ones. Needed for Paxos for one value. */
  votesWithQuorum?(world: World<P>, slot: Slot): readonly Vote[];
  /** Returns the last slot, the commit index and the missing slots. */
  extent(world: World<P>): Pick<LogViewModel, 'last' | 'commitIndex' | 'gaps' | 'lacking'>;
  /** Returns one node's log cells. `slots` must be consecutive. */
  row(n: SimNode<P>, slots: readonly Slot[]): readonly LogCellViewModel[];
  /** Returns the checkpoint that the node is installing, or else its newest one. */
  checkpoint?(n: SimNode<P>): { readonly index: Slot; readonly state: StateMachineDump; readonly isUnsynced: boolean } | null;
  /** Returns configurations sorted by starting slot. The initial configuration has `slot` 0. */
  configurations(world: World<P>): readonly Configuration[];
  members(world: World<P>, next: Slot): readonly NodeId[];
  /** Returns what a running node is waiting for, apart from its CPU and from messages that wait for fsync. */
  wait(world: World<P>, n: SimNode<P>): Wait | null;
  /** Returns the symbol shape for an in-flight message, or null if the message type alone determines the shape. */
  flightShape?(world: World<P>, flight: Flight<P>): MessageShape | null;
}

export const FRAME_BUILDERS = new ProtocolRegistry<ProtocolFrameBuilder<AnyProtocol>>('frame builder');

export const frameBuilderOf = (world: AnyWorld): ProtocolFrameBuilder<AnyProtocol> => FRAME_BUILDERS.get(world.config.protocol);
