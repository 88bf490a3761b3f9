// Claims about single messages of a round: what an acceptor promises and rejects, and why a reply changes nothing.
import { formatAddress, nodeName, phrase, type NodeId, type Slot } from '../../base/index.ts';
import { formatBallot, type Ballot } from '../../consensus/index.ts';
import {
  captionEachNode,
  draw,
  inSlots,
  nameBallot,
  nameEntries,
  nameQuorumBriefly,
  nameSlots,
  nodesAndVerb,
  slotsOf,
  type MessageRef,
  type Round,
  type SlotEntry,
  type SlotVote,
  type Tally,
  type Vocabulary,
} from './parts.ts';
import { lasting, type ClaimRows } from './claim-row.ts';

/**
 * The receiver no longer runs the reply's ballot (`left-ballot`), has handled the sender's reply before (`duplicate`), knew the slot to be
 * `chosen`, or was `elected` already. A client has had the command `answered`.
 */
export type UnneededReason = 'left-ballot' | 'duplicate' | 'chosen' | 'elected' | 'answered';

export interface RoundClaims {
  /** The receiver of this Prepare raises its promise. Its Promise reports `votes`, and that the log is chosen up to `chosenUpTo`. */
  promise: { message: MessageRef; firstSlot: Slot; votes: readonly SlotVote[]; chosenUpTo: Slot };
  /**
   * The node's new promise is above this ballot, and its previous one was not. The ballot's owner still runs it, or a Prepare or Accept
   * of it is on its way to the node.
   */
  'promise-excludes': { node: NodeId; ballot: Ballot };
  /** The members in `tally` have rejected the round's request and have granted no copy of it. The other members are no quorum. */
  'round-rejected': Round & { tally: Tally };
  /** The sender's sync ends, and it sends this acknowledgment of an entry to the leader. */
  'acknowledgment-sent': { message: MessageRef };
  /** The receiver does not lead. It handles this message, and thereby learns that the entry is chosen and applies it. */
  'follower-learned': SlotEntry & { message: MessageRef };
  /** The receiver handles this reply, which changes nothing. */
  'reply-unneeded': { message: MessageRef; reason: UnneededReason };
}

function describeReport({ firstSlot, votes, chosenUpTo }: RoundClaims['promise'], t: Vocabulary): string {
  const open = votes.filter(({ slot }) => slot > chosenUpTo);
  const noun = open.length === 1 ? phrase('vote') : phrase('votes');
  const parts = [
    ...(chosenUpTo >= firstSlot ? [`that the log is chosen up to slot ${chosenUpTo}`] : []),
    ...(open.length > 0 ? [`its ${noun} ${inSlots(slotsOf(open), t)}: ${nameEntries(open)}`] : []),
  ];
  return parts.length > 0 ? parts.join(', and ') : `no ${phrase('votes')}${firstSlot === 1 ? '' : ` after slot ${firstSlot - 1}`}`;
}

function describeUnneeded({ message: { from, to, ballot, slot }, reason }: RoundClaims['reply-unneeded'], t: Vocabulary): string {
  switch (reason) {
    case 'left-ballot':
      return `That reply is for ${nameBallot(ballot!, t)}, which ${nodeName(to)} no longer uses to lead or to campaign.`;
    case 'duplicate':
      return `${nodeName(to)} already has this reply from ${nodeName(from)}, and each node counts only once toward a quorum.`;
    case 'chosen':
      return `${nodeName(to)} already knows that ${nameSlots([slot], t)} is ${t.choose.participle}, so it needs no more replies.`;
    case 'elected':
      return `${nodeName(to)} has already won that election.`;
    case 'answered':
      return `An earlier Reply has already given ${formatAddress(to)} the result, so this one changes nothing.`;
  }
}

export const ROUND_CLAIMS = {
  'acknowledgment-sent': lasting('vote', 'built-in', ({ message }) => ({
    label: message.type,
    text: `${nodeName(message.from)} has finished its fsync, and replies with ${message.type}.`,
    nodes: [message.from],
    slots: [message.slot],
    messages: draw([message], 'sent'),
  })),
  'follower-learned': lasting('event', 'built-in', ({ slot, entry, message }, t) => ({
    label: 'Follower learns',
    text: `${nodeName(message.to)} learns from the ${message.type} of ${nodeName(message.from)} that ${nameEntries([{ slot, entry }])} is ${t.choose.participle}, and applies it.`,
    nodes: [message.to],
    slots: [slot],
    messages: draw([message], 'arrived'),
  })),
  promise: lasting('event', 'built-in', (claim, t) => {
    const { from, to, ballot } = claim.message;
    return {
      label: 'New promise',
      text: [
        `${nodeName(to)} promises ${nodeName(from)} to reject anything below ${nameBallot(ballot!, t)}.`,
        `Its Promise reports ${describeReport(claim, t)}.`,
      ],
      nodes: [to],
      slots: slotsOf(claim.votes),
      messages: draw([claim.message], 'arrived'),
    };
  }),
  'promise-excludes': lasting('reason', 'built-in', ({ node, ballot }) => ({
    text: `From now on, ${nodeName(node)} must reject what ${nodeName(ballot.node)} sends ${phrase('in ballot')} ${formatBallot(ballot)}.`,
  })),
  'round-rejected': lasting('reason', 'built-in', ({ node, slot, tally }) => ({
    text: `${nodesAndVerb(tally.nodes, 'has', 'have')} now rejected this ${slot === null ? 'Prepare' : 'Accept'}, so too few members are left for ${nameQuorumBriefly(tally.electorates)}.`,
    captions: captionEachNode(tally.nodes, `rejects ${nodeName(node)}`),
  })),
  'reply-unneeded': lasting('reason', 'built-in', (claim, t) => ({ text: describeUnneeded(claim, t) })),
} satisfies ClaimRows<RoundClaims>;
