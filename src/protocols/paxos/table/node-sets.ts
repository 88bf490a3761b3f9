// Sets of table rows as bit masks. Bit 0 is node n1.
import type { NodeId } from '../../../base/index.ts';

export type NodeSet = number;

export const setOfNode = (node: NodeId): NodeSet => 1 << (node - 1);

export const setOfNodes = (nodes: readonly NodeId[]): NodeSet => nodes.reduce((set, node) => set | setOfNode(node), 0);

export const hasNode = (set: NodeSet, node: NodeId): boolean => (set & setOfNode(node)) !== 0;

export const isSubset = (part: NodeSet, whole: NodeSet): boolean => (part & ~whole) === 0;

/** Returns the nodes whose element passes the test. Element 0 belongs to n1. */
export function nodesWhere<T>(perNode: readonly T[], test: (element: T) => boolean): NodeSet {
  let set = 0;
  for (let i = 0; i < perNode.length; i++) if (test(perNode[i]!)) set |= 1 << i;
  return set;
}

export function countNodes(set: NodeSet): number {
  let count = 0;
  for (let rest = set; rest !== 0; rest &= rest - 1) count++;
  return count;
}

export function listNodes(set: NodeSet): NodeId[] {
  const nodes: NodeId[] = [];
  for (let node = 1; set >> (node - 1) !== 0; node++) if (hasNode(set, node)) nodes.push(node);
  return nodes;
}

/** Lists the subsets of a cluster that have at least `size` nodes. */
export function listSetsOfAtLeast(size: number, nodes: number): NodeSet[] {
  const sets: NodeSet[] = [];
  for (let set = 0; set < 1 << nodes; set++) if (countNodes(set) >= size) sets.push(set);
  return sets;
}
