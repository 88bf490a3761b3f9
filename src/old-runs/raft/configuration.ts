// Immutable Raft configurations and majority calculations (rules RM1, RM3).
import type { NodeId, Slot } from '../../base/units.ts';
import { countMembersInMask } from '../../consensus/members.ts';
import { majorityOf } from '../../base/majority.ts';

export interface RaftConfiguration {
  /** Log index of the configuration entry; 0 for the initial configuration. */
  readonly index: Slot;
  readonly members: readonly NodeId[];
  /** Rule RM3: in a joint configuration, the members before the change. Otherwise null. */
  readonly old: readonly NodeId[] | null;
}

/** Returns all voters, including both sides of a joint configuration, without duplicates. */
export const votersOf = ({ members, old }: RaftConfiguration): readonly NodeId[] =>
  old === null ? members : [...new Set([...old, ...members])].sort((a, b) => a - b);

export const isVoter = (c: RaftConfiguration, id: NodeId): boolean => c.members.includes(id) || c.old?.includes(id) === true;

/** Returns the votes received and required. For a joint configuration, reports the side that is further from a majority. */
export function countVotes({ members, old }: RaftConfiguration, bits: number): { readonly count: number; readonly needed: number } {
  const missingVotes = (side: readonly NodeId[]): number => majorityOf(side.length) - countMembersInMask(side, bits);
  const side = old !== null && missingVotes(old) > missingVotes(members) ? old : members;
  return { count: countMembersInMask(side, bits), needed: majorityOf(side.length) };
}

export const highestValueOnMajority = (members: readonly NodeId[], getValue: (member: NodeId) => number): number =>
  members.map(getValue).sort((a, b) => b - a)[majorityOf(members.length) - 1]!;
