// The protocol-specific hooks that the model checker needs. docs/reference/model-checker.md explains why each is safe.
import type { AnyProtocol } from '../sim/protocol.ts';
import type { SimNode } from '../sim/sim-node.ts';
import type { AnyWorld, World } from '../sim/world.ts';
import type { ExplorationBounds, ModelCheckerFault } from './bounds.ts';
import { bugSearchAdapterOf } from '../../protocols/search.ts';

export interface ModelCheckerAdapter<P extends AnyProtocol = AnyProtocol> {
  /** Returns the reason why the model checker cannot start from this state, or null if it can. */
  explainUnexplorable?(world: World<P>): string | null;
  /** Whether future behavior can depend on which nodes acknowledged a heartbeat, and when. */
  acksMatter(world: World<P>, bounds: ExplorationBounds): boolean;
  /** Node and message fields that the model checker ignores when heartbeat acknowledgments cannot affect future behavior. */
  readonly ackFields: readonly string[];
  /** Whether a message that the node ignores now will also be ignored in every later state. */
  isSpent(node: SimNode<P>, message: P['message'], mayCrash: boolean, acksMatter: boolean): boolean;
  /** Whether the message is a heartbeat or a heartbeat reply. */
  keepsAlive(message: P['message']): boolean;
  /** The number of log slots that elections consume in addition to the slots for client commands. */
  slotsForElections?(world: World<P>, faults: Readonly<Record<ModelCheckerFault, number>>): number;
  /**
   * Time does not advance in the model checker, so this makes the node act as if enough time had passed. Called before every action;
   * `timer` is the firing timer or null.
   */
  age?(node: P['node'], timer: P['timer'] | null): void;
}

export const modelCheckerAdapterFor = (world: AnyWorld): ModelCheckerAdapter => bugSearchAdapterOf(world.config).explorer;
