// The vocabulary of Paxos for one value: the roles of the nodes, and the entry that holds a value.
import { USER_CLIENT_ID, type NodeId, type Slot } from '../base/index.ts';
import { BARE_VALUE_KEY, makeSessionId, type Entry } from './entry.ts';

export const ONE_VALUE_SLOT: Slot = 1;

/** A value that a node can propose is one word of at most 40 characters. */
export const VALUE_PATTERN = /^\S{1,40}$/;

/** `nodes` counts the acceptors. The separate proposers follow them, and then the learners. */
export interface OneValueCluster {
  readonly oneValue: boolean;
  readonly nodes: number;
  readonly proposers: number;
  readonly learners: number;
}

/** An acceptor can also propose. */
export type OneValueRole = 'acceptor' | 'proposer' | 'learner';

export const oneValueRoleOf = ({ nodes, proposers }: OneValueCluster, node: NodeId): OneValueRole =>
  node <= nodes ? 'acceptor' : node <= nodes + proposers ? 'proposer' : 'learner';

/** The number of nodes with which a cluster starts, in any protocol. */
export const initialNodeCount = ({ oneValue, nodes, proposers, learners }: OneValueCluster): number =>
  oneValue ? nodes + proposers + learners : nodes;

export const nodesWithRole = (cluster: OneValueCluster, role: OneValueRole): readonly NodeId[] =>
  Array.from({ length: initialNodeCount(cluster) }, (_, i) => i + 1).filter((node) => oneValueRoleOf(cluster, node) === role);

/** Equal values have equal entries, whichever node proposes them. */
export const valueEntry = (value: string): Entry => ({
  type: 'commands',
  commands: [{ session: makeSessionId(USER_CLIENT_ID, 0), sequence: 1, operation: { op: 'put', key: BARE_VALUE_KEY, value } }],
});

/** The inverse of `valueEntry`. Returns null for an entry that writes no value. */
export function valueOfEntry(entry: Entry): string | null {
  const operation = entry.type === 'commands' ? entry.commands[0]!.operation : null;
  return operation?.op === 'put' ? operation.value : null;
}

export const DIRECTED_MESSAGE_TYPES = ['Prepare', 'Accept', 'Decided'] as const;

export type ProposerInput =
  /** Starts an attempt to get the value chosen (rule V1). With `to`, the attempt is directed, and prepares only at these nodes (rule V5). */
  | { readonly kind: 'propose'; readonly value: string; readonly round?: number; readonly to?: readonly NodeId[] }
  /** Makes the node send a message of its current attempt, or the decision that it knows (rule V5). */
  | { readonly kind: 'send'; readonly message: (typeof DIRECTED_MESSAGE_TYPES)[number]; readonly to: readonly NodeId[] };
