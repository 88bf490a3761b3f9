// Claims about how a Raft leader repairs a follower's log, and why it cannot.
import { nodeName, type NodeId, type Slot } from '../../base/index.ts';
import { formatNodeNames } from '../narration/narration-helpers.ts';
import { lasting, temporary, type ClaimRows, type CurrentFacts, type Facts } from './claim-row.ts';
import { agree, nodesAndVerb } from './parts.ts';

/** The last entry at which a follower's log can agree with the leader's, as its refusal reports it. */
interface Hint {
  readonly slot: Slot;
  readonly term: number;
  /**
   * `log-end`: the log ends there, before the index that the leader has checked. `other-term`: it is that index. `later-terms`: the
   * follower has skipped entries, whose terms are above that of the leader's entry.
   */
  readonly reason: 'log-end' | 'other-term' | 'later-terms';
}

export interface RepairClaims {
  /**
   * The node refuses a message that continues the log at index `first`, and sends this hint. If the leader handled the refusal now, it
   * would continue at `next`, which its log still has. `skippedTerms` are the terms of its entries from there to the hint. The node has
   * every entry that it has acknowledged, so the repair does not end at the leader's matchIndex.
   */
  backtrack: { node: NodeId; leader: NodeId; hint: Hint; first: Slot; next: Slot; skippedTerms: readonly number[] };
  /**
   * The running node lacks the entry at `slot`, which is the leader's matchIndex for it. The leader's snapshot ends there or earlier, and
   * no message that could restore the entry is under way. While both stay in their terms, the leader sends no entry up to `slot`.
   */
  'repair-blocked': { node: NodeId; leader: NodeId; slot: Slot };
  /** `repair-blocked` is true of exactly these nodes. `repliesEarly` if the run's nodes reply before their records are synced. */
  'left-behind': { nodes: readonly NodeId[]; leader: NodeId; repliesEarly: boolean };
}

function describeHint({ slot, term, reason }: Hint, namesTerm: boolean): string {
  const place = `index ${slot}${namesTerm ? ` in term ${term}` : ''}`;
  switch (reason) {
    case 'log-end':
      return slot === 0 ? 'says that its log is empty' : `says that its log ends at ${place}`;
    case 'other-term':
      return 'names that term';
    case 'later-terms':
      return slot === 0
        ? 'rules out its whole log, whose terms are too high to match'
        : `rules out its entries after ${place}, whose terms are too high to match`;
  }
}

function describeBacktrack({ node, leader, hint, first, next, skippedTerms }: RepairClaims['backtrack']): string | string[] {
  const reply = `The reply of ${nodeName(node)} ${describeHint(hint, skippedTerms.length > 0)}`;
  const retry = `lower nextIndex from ${first} to ${next}${first - next > 1 ? ' in one round trip' : ''}`;
  if (skippedTerms.length === 0) return `${reply}, so ${nodeName(leader)} can ${retry}.`;
  const terms = skippedTerms.length === 1 ? `term ${skippedTerms[0]!}` : `terms ${skippedTerms[0]!}–${skippedTerms.at(-1)!}`;
  return [`${reply}.`, `So ${nodeName(leader)} can skip all its own entries of ${terms}, which cannot match, and ${retry}.`];
}

const readRepairFacts = (leader: NodeId, nodes: readonly NodeId[], now: CurrentFacts): Facts => [
  now.role(leader),
  now.logStart(leader),
  nodes.map((node) => [now.progress(node), now.promise(node)]),
];

export const REPAIR_CLAIMS = {
  backtrack: lasting('detail', 'built-in', (claim) => ({ text: describeBacktrack(claim) })),
  'repair-blocked': temporary(
    'reason',
    'built-in',
    ({ leader, node }, now) => readRepairFacts(leader, [node], now),
    ({ node, leader, slot }) => ({
      text: [
        `${nodeName(leader)} does not resend what ${nodeName(node)} has lost: ${nodeName(node)} has acknowledged index ${slot}, and a leader never lowers matchIndex.`,
        `Only a new term, or a snapshot beyond index ${slot}, can repair the log of ${nodeName(node)}.`,
      ],
    }),
  ),
  'left-behind': temporary(
    'reason',
    'built-in',
    ({ leader }, now) => readRepairFacts(leader, now.nodes, now),
    ({ nodes, leader, repliesEarly }) => ({
      text: [
        `${nodesAndVerb(nodes, 'stays', 'stay')} behind until a new term or a later snapshot, because ${nodeName(leader)} does not resend what ${agree(nodes, formatNodeNames(nodes), 'they')} acknowledged and then lost.`,
        `Raft relies on every acknowledged entry being durable${repliesEarly ? ', so a follower must reply only after fsync' : ''}.`,
      ],
    }),
  ),
} satisfies ClaimRows<RepairClaims>;
