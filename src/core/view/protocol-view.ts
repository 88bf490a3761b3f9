// What a protocol shows of itself: on a node's card, in the rows of the log, and of one slot. All else in a frame is the same for every protocol.
import type { NodeId, Slot } from '../../base/units.ts';
import type { Configuration } from '../../protocols/paxos/algorithm/configuration.ts';
import type { ProtocolName } from '../sim/config.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import type { SimNode } from '../sim/sim-node.ts';
import type { AnyWorld, World } from '../sim/world.ts';
import type { CellFrame, LogFrame, NodeFrame, SlotDetail } from './frame.ts';
import { PAXOS_VIEW } from '../../protocols/paxos/presentation/paxos-view.ts';
import { RAFT_VIEW } from '../../protocols/raft/presentation/raft-view.ts';
import type { ChoicesSeen } from './truth.ts';

/** The part of a card that the protocol decides. */
export type CardFacts = Omit<NodeFrame, 'id' | 'status' | 'disk' | 'queued' | 'cutTo'>;

export interface ProtocolView<P extends AnyProtocol> {
  card(world: World<P>, n: SimNode<P>): CardFacts;
  /** How far the log reaches, and what is missing in it. */
  extent(world: World<P>): Pick<LogFrame, 'last' | 'commitIndex' | 'gaps' | 'lacking'>;
  /** A node's row, and the row “In fact”, in slots that follow one another. */
  row(n: SimNode<P>, slots: readonly Slot[]): readonly CellFrame[];
  truth(world: World<P>, slots: readonly Slot[], checks: ChoicesSeen | null): readonly CellFrame[];
  /** Who governs from which slot on, rising. `slot` 0: the members that the cluster began with. */
  configurations(world: World<P>): readonly Configuration[];
  members(world: World<P>, next: Slot): readonly NodeId[];
  slot(world: World<P>, slot: Slot, checks: ChoicesSeen | null): SlotDetail;
}

const VIEWS: Readonly<Record<ProtocolName, ProtocolView<AnyProtocol>>> = { 'multi-paxos': PAXOS_VIEW, raft: RAFT_VIEW };

export const viewOf = (world: AnyWorld): ProtocolView<AnyProtocol> => VIEWS[world.config.protocol];
