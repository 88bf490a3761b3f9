// The brackets below the global view: one for each completed Phase 1, or for each term of Raft that has a leader.
import { isStillLeading, mergeUnusedLeaderships, type Leadership } from '../metrics/leaderships.ts';
import { protocolUsesSetting } from '../sim/protocol/protocol-catalog.ts';
import { findCurrentLeader } from '../sim/protocol/reader.ts';
import type { AnyWorld } from '../sim/types.ts';
import type { BracketViewModel } from './bracket.ts';
import { toBallotViewModel } from './labels.ts';

/** Returns the brackets in the order of their elections, except that the open one is last. */
export function projectBrackets(world: AnyWorld, leaderships: readonly Leadership[]): BracketViewModel[] {
  const list = mergeUnusedLeaderships(leaderships, world);
  // A leader of Basic Paxos steps down after its command, so its Phase 1 serves no later slot.
  const isBasic = world.config.election === 'basic' && protocolUsesSetting(world.config, 'election');
  const leader = isBasic ? null : findCurrentLeader(world);
  const open = list.findLast((each) => each.node === leader?.id && isStillLeading(each, world));
  const toBracket = (each: Leadership): BracketViewModel => {
    const { node, first, last, count } = each;
    const common = { leader: node, ballot: toBallotViewModel(each.ballot)!, first };
    if (each === open) return { ...common, kind: 'open' };
    return last === null ? { ...common, kind: 'unused', count } : { ...common, kind: 'closed', last };
  };
  return [...list.filter((each) => each !== open), ...(open === undefined ? [] : [open])].map(toBracket);
}
