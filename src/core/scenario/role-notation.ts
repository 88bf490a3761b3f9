// The notation of a new cluster. In Paxos for one value, the names of the nodes tell their roles, so they suit only one cluster.
import { nodesWithRole, type OneValueCluster, type OneValueRole } from '../../consensus/one-value.ts';

const NAME_PREFIXES: readonly (readonly [OneValueRole, string])[] = [
  ['acceptor', 'A'],
  ['proposer', 'P'],
  ['learner', 'L'],
];

/** Returns a notation line such as `names=A1,A2,A3,P1,P2 values=plain`, or undefined for a cluster with a log. */
export function printRoleNotation(cluster: OneValueCluster): string | undefined {
  if (!cluster.oneValue) return undefined;
  const names = NAME_PREFIXES.flatMap(([role, prefix]) => nodesWithRole(cluster, role).map((_, i) => `${prefix}${i + 1}`));
  return `names=${names.join(',')} values=plain`;
}

/** A new cluster keeps the previous run's notation, unless its nodes have other roles. */
export function inheritNotation(
  cluster: OneValueCluster,
  previous: OneValueCluster | undefined,
  notation: string | undefined,
): string | undefined {
  const byRole = printRoleNotation(cluster);
  return previous !== undefined && byRole === printRoleNotation(previous) ? notation : byRole;
}
