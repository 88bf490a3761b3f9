// The protocol-specific parts of a frame: node cards, log rows and slot details. The rest of a frame is the same for all protocols.
import type { NodeId, Slot } from '../../base/units.ts';
import type { Configuration } from '../../protocols/common/members.ts';
import type { ProtocolName } from '../sim/config.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import type { SimNode } from '../sim/sim-node.ts';
import type { AnyWorld, World } from '../sim/world.ts';
import type { CellFrame, LogFrame, NodeFrame, SlotDetail } from './frame.ts';
import { PAXOS_VIEW } from '../../protocols/paxos/presentation/paxos-view.ts';
import { RAFT_VIEW } from '../../protocols/raft/presentation/raft-view.ts';
import type { ChosenValueLookup } from './ground-truth.ts';

/** The `NodeFrame` fields that a protocol supplies. */
export type ProtocolCardFields = Omit<NodeFrame, 'id' | 'status' | 'disk' | 'queued' | 'cutTo'>;

export interface ProtocolView<P extends AnyProtocol> {
  card(world: World<P>, n: SimNode<P>): ProtocolCardFields;
  /** Returns the last slot, the commit index and the missing slots. */
  extent(world: World<P>): Pick<LogFrame, 'last' | 'commitIndex' | 'gaps' | 'lacking'>;
  /** `row` returns one node's cells and `truth` the ground truth cells. `slots` must be consecutive. */
  row(n: SimNode<P>, slots: readonly Slot[]): readonly CellFrame[];
  truth(world: World<P>, slots: readonly Slot[], checks: ChosenValueLookup | null): readonly CellFrame[];
  /** Returns configurations sorted by starting slot. The initial configuration has `slot` 0. */
  configurations(world: World<P>): readonly Configuration[];
  members(world: World<P>, next: Slot): readonly NodeId[];
  slot(world: World<P>, slot: Slot, checks: ChosenValueLookup | null): SlotDetail;
}

const VIEWS: Readonly<Record<ProtocolName, ProtocolView<AnyProtocol>>> = { 'multi-paxos': PAXOS_VIEW, raft: RAFT_VIEW };

export const protocolViewOf = (world: AnyWorld): ProtocolView<AnyProtocol> => VIEWS[world.config.protocol];
