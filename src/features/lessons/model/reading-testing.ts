// Small world queries that keep the assertions of the lesson tests short.
import { count, makeCounters, type Counters } from '../../../core/metrics/counters.ts';
import { figuresOf, type Figures } from '../../../core/metrics/figures.ts';
import { printBallot } from '../../../protocols/paxos/algorithm/ballot.ts';
import { printEntry } from '../../../protocols/common/entry.ts';
import type { Message, MessageType } from '../../../protocols/paxos/algorithm/messages.ts';
import { syncedVotes } from '../../../core/scenario/facts.ts';
import type { World } from '../../../core/sim/world.ts';
import type { AtStop } from './testing.ts';

export const entry = (w: World, node: number, slot: number): string => printEntry(w.node(node).node.log.chosen(slot)!);
export const knows = (w: World, node: number, slot: number): boolean => w.node(node).node.log.chosen(slot) !== undefined;
/** Formats a node's vote, such as `1.n1 x=4`. Empty if the node has no vote in the slot. */
export const vote = (w: World, node: number, slot: number): string => {
  const v = w.node(node).node.log.vote(slot);
  return v === undefined ? '' : `${printBallot(v.ballot)} ${printEntry(v.entry)}`;
};
export const synced = (w: World, node: number, slot: number): string[] =>
  syncedVotes(w.node(node), slot).map((v) => `${printBallot(v.ballot)} ${printEntry(v.entry)}`);
export const leads = (w: World, node: number, ballot: string): boolean =>
  w.node(node).status === 'up' && w.node(node).node.role === 'leader' && printBallot(w.node(node).node.ballot) === ballot;
export const applied = (w: World, ...nodes: number[]): number[] => nodes.map((n) => w.node(n).node.appliedIndex);
export const up = (w: World, node: number): boolean => w.node(node).status === 'up';
/** Lists the in-flight messages of one type as sender, receiver and slot, such as `n2>n1 4`. */
export const flying = (w: World, type: MessageType): string[] =>
  w
    .flights()
    .filter((f) => f.message.type === type)
    .map((f) => `n${f.from}>n${f.to}${slotText(f.message)}`);
const slotText = (m: Message): string => ('slot' in m ? ` ${m.slot}` : '');
export const counted = (w: World, node: number, slot: number): number => {
  const votes = w.node(node).node.leadership?.proposals.get(slot)?.votes ?? 0;
  return [1, 2, 3, 4, 5].filter((n) => (votes & (1 << n)) !== 0).length;
};
export const told = (at: AtStop, pattern: RegExp): boolean => at.told.some((t) => pattern.test(t));
export const all = (w: World, is: (node: number) => boolean): boolean => w.nodes.every((n) => is(n.id));
export const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/**
 * The counters that the Numbers drawer shows at the stop. `metricsAt` and `previousMetrics` cover the periods after and before the last
 * setting change.
 */
export const counters = (at: AtStop): Counters => {
  const c = makeCounters();
  for (const r of at.records) count(c, r);
  return c;
};
export const figures = (at: AtStop): Figures => figuresOf(counters(at), at.world.now)!;
export const before = (at: AtStop): Figures => {
  const c = counters(at);
  return figuresOf({ answers: c.before }, c.changedAt)!;
};
/** Rounds to three significant digits, as the page does. */
export const three = (n: number): number => Number(n.toPrecision(3));
