// A thrifty leader (F4) sends an Accept only to the quorum that voted fastest. The others learn the entry when it is chosen (R2).
import type { NodeId, Slot } from '../../../base/units.ts';
import { bitOf, governing, isQuorum } from './configuration.ts';
import type { Effect } from './effects.ts';
import type { Leadership, Node } from './node.ts';

/** One slot in so many goes to all members: others may have become faster. */
const RACE_EVERY = 32;

const goesToAll = (node: Node, l: Leadership, slot: Slot): boolean =>
  slot % RACE_EVERY === 0 || !isQuorum(node, governing(node, slot), l.fastest, 'phase2');

/** Who is asked to vote in the slot. A follower that holds a lease always is (Q4). */
export function votersFor(node: Node, l: Leadership, slot: Slot): readonly NodeId[] {
  const { members } = governing(node, slot);
  if (!node.settings.thrifty || goesToAll(node, l, slot)) return members;
  return members.filter((m) => (l.fastest & bitOf(m)) !== 0 || node.holders.has(m));
}

/** `votes` are the first quorum in the slot. If all were asked, these are the fastest. */
export function noteFastest(node: Node, l: Leadership, slot: Slot, votes: number, out: Effect[]): void {
  if (votes === l.fastest || !goesToAll(node, l, slot) || node.settings.election === 'basic') return;
  l.fastest = votes;
  out.push({ kind: 'thrifty', quorum: governing(node, slot).members.filter((m) => (votes & bitOf(m)) !== 0) });
}
