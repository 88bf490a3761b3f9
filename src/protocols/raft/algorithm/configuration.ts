// Who the members are, and what a majority of them is (RM1, RM3). Values.
import type { NodeId, Slot } from '../../../base/units.ts';
import { countMembers } from '../../paxos/algorithm/configuration.ts';

export interface RaftConfiguration {
  /** The entry that holds it; 0 for the one that the cluster began with. */
  readonly index: Slot;
  readonly members: readonly NodeId[];
  /** RM3: in a joint configuration, the members before the change. Otherwise null. */
  readonly old: readonly NodeId[] | null;
}

/** Everybody whose vote counts, once. */
export const votersOf = ({ members, old }: RaftConfiguration): readonly NodeId[] =>
  old === null ? members : [...new Set([...old, ...members])].sort((a, b) => a - b);

export const isVoter = (c: RaftConfiguration, id: NodeId): boolean => c.members.includes(id) || c.old?.includes(id) === true;

const majorityOf = (members: readonly NodeId[]): number => (members.length >> 1) + 1;

/** How many members have their bit set, and how many it takes. In a joint configuration: of the side that lacks more. */
export function countVotes({ members, old }: RaftConfiguration, bits: number): { readonly count: number; readonly needed: number } {
  const lacks = (side: readonly NodeId[]): number => majorityOf(side) - countMembers(side, bits);
  const side = old !== null && lacks(old) > lacks(members) ? old : members;
  return { count: countMembers(side, bits), needed: majorityOf(side) };
}

/** The highest value that a majority of these members has reached, by what each has. */
export const majorityValue = (members: readonly NodeId[], of: (member: NodeId) => number): number =>
  members.map(of).sort((a, b) => b - a)[majorityOf(members) - 1]!;
