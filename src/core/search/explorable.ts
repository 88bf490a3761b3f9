// All that the explorer knows of a protocol, beside what the simulator runs. docs/reference/model-checker.md says why each answer is safe.
import type { ProtocolName } from '../sim/config.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import type { SimNode } from '../sim/sim-node.ts';
import type { AnyWorld, World } from '../sim/world.ts';
import type { Bounds, Fault } from './bounds.ts';
import { OF_PAXOS } from '../../protocols/paxos/search/of-paxos.ts';
import { OF_RAFT } from '../../protocols/raft/search/of-raft.ts';

export interface Explorable<P extends AnyProtocol = AnyProtocol> {
  /** Whether anything can still depend on who has answered a heartbeat, and when. */
  acksMatter(world: World<P>, bounds: Bounds): boolean;
  /** The fields of nodes and messages that steer nothing otherwise. */
  readonly ackFields: readonly string[];
  /** Whether a message that changes nothing at the node now never will. */
  isSpent(node: SimNode<P>, message: P['message'], mayCrash: boolean, acksMatter: boolean): boolean;
  /** A heartbeat, or the answer to one. */
  keepsAlive(message: P['message']): boolean;
  /** Slots that elections take by themselves. */
  slotsForElections?(world: World<P>, faults: Readonly<Record<Fault, number>>): number;
  /** The clock stands still in the explorer. This makes the node act as if it had waited long enough: before any act, and for a timer that fires. */
  age?(node: P['node'], timer: P['timer'] | null): void;
}

const TABLE: Readonly<Record<ProtocolName, Explorable>> = { 'multi-paxos': OF_PAXOS, raft: OF_RAFT };

export const explorableOf = (world: AnyWorld): Explorable => TABLE[world.config.protocol];
