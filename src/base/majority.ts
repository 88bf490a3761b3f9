/** The smallest number of nodes that is more than half of `nodeCount`. */
export const majorityOf = (nodeCount: number): number => (nodeCount >> 1) + 1;
