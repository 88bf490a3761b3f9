// A thrifty leader (F4) sends each Accept only to the quorum that voted fastest. Other members learn the entry after it is chosen (R2).
import type { NodeId, Slot } from '../../../base/units.ts';
import { bitOf, governing, isQuorum } from './configuration.ts';
import type { Effect } from './effects.ts';
import type { Leadership, Node } from './node.ts';

/** Every nth slot goes to all members, in case other nodes have become faster. */
const RACE_EVERY = 32;

const goesToAll = (node: Node, l: Leadership, slot: Slot): boolean =>
  slot % RACE_EVERY === 0 || !isQuorum(node, governing(node, slot), l.fastest, 'phase2');

/** Returns the recipients of the slot's Accept. Followers that hold a lease are always included (Q4). */
export function votersFor(node: Node, l: Leadership, slot: Slot): readonly NodeId[] {
  const { members } = governing(node, slot);
  if (!node.settings.thrifty || goesToAll(node, l, slot)) return members;
  return members.filter((m) => (l.fastest & bitOf(m)) !== 0 || node.holders.has(m));
}

/** Records `votes`, the slot's first quorum, as the fastest quorum if the Accept went to all members. */
export function noteFastest(node: Node, l: Leadership, slot: Slot, votes: number, out: Effect[]): void {
  if (votes === l.fastest || !goesToAll(node, l, slot) || node.settings.election === 'basic') return;
  l.fastest = votes;
  out.push({ kind: 'thrifty', quorum: governing(node, slot).members.filter((m) => (votes & bitOf(m)) !== 0) });
}
