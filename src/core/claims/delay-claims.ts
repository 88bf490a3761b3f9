// Claims about why something is late or times out, and about messages that can still arrive.
import { formatAddress, formatDuration, nodeName, phrase, pluralize, type Micros, type NodeId, type Slot } from '../../base/index.ts';
import type { Ballot } from '../../consensus/index.ts';
import {
  describeMissingGroup,
  inSlots,
  nameBallot,
  nameEntries,
  nameMessage,
  nameSlots,
  type ClientCommand,
  type LossReason,
  type MessageRef,
  type MissingReply,
  type Round,
  type SlotVote,
} from './parts.ts';
import { lasting, temporary, type ClaimRows } from './claim-row.ts';

/** What has become of a message that its receiver has not handled. `delayed` is in flight too, and `queued` waits at its receiver. */
export type AttemptFate = LossReason | 'in-flight' | 'delayed' | 'held' | 'queued';

export interface DelayClaims {
  /**
   * The message is lost. This many equal messages on its link, or replies to the same round, are in flight or held and not about to be
   * lost, or wait for the sender's fsync. The link is open, and the receiver has not crashed.
   */
  'copies-under-way': { message: MessageRef; copies: number };
  /**
   * The node is up, and the command has no reply. `restarted`: the node has restarted since the client sent it the command, and has not
   * handled that request since. `stepped-down`: it has proposed the command, and no longer leads in that ballot. `read-unconfirmed`: it has
   * handled a read that bypasses the log as the leader, has sent no result, and no longer leads in that ballot.
   */
  'request-orphaned': ClientCommand & { node: NodeId; cause: 'restarted' | 'stepped-down' | 'read-unconfirmed' };
  /**
   * The receiver's election timer fires, although the sender is up and leads. This message with the sender's commit index is in flight or,
   * if `isLost`, was lost, and the receiver has handled no such message since the loss. `wasCut` if a cut link caused the loss.
   */
  'leader-unheard': { message: MessageRef; isLost: boolean; wasCut?: true };
  /** The link from `from` to `to` is cut, and the link back is not. */
  'one-way-cut': { from: NodeId; to: NodeId };
  /** The node has sent no other node a request for its election in this ballot, because the requests wait for its fsync. */
  'election-unsent': { node: NodeId; ballot: Ballot };
  /** The node resumed in the claim's first event, when a leader had applied up to `slot`. It reaches that slot in this event. */
  'caught-up-after-pause': { node: NodeId; slot: Slot };
  /** The event handles this reply, which completes the round's quorum. It has waited for its sender's fsync since the claim's first event. */
  'awaited-fsync': Round & { reply: MessageRef; micros: Micros };
  /**
   * The event handles a reply that completes the round's quorum. `message` is that reply, or the first request that its sender has granted,
   * and it has spent this long in the network.
   */
  'awaited-message': Round & { message: MessageRef; micros: Micros };
  /**
   * The event wins the election without the Promise of `missing.node`, which has granted the Prepare and had this vote.
   * No counted promise reports that entry in the slot, or a vote there from a later ballot.
   */
  'promise-unheard': Round & { vote: SlotVote; missing: MissingReply };
  /** This message has an entry for a slot that its receiver lacks. It is in flight, or held if `isHeld`. `isDelayed` if the user has delayed it. */
  'entry-under-way': { message: MessageRef; slot: Slot; isHeld: boolean; isDelayed: boolean };
  /** This is the last checkpoint, or the last message of its type for its slot, on its link before this event, and it has this fate. `down` takes precedence. */
  'previous-attempt': { message: MessageRef; fate: AttemptFate };
}

const FATES: Readonly<Record<AttemptFate, string>> = {
  'in-flight': 'is still in flight',
  delayed: 'was delayed, and has not arrived',
  held: 'is held',
  queued: 'has arrived, but is still queued',
  loss: 'was lost',
  hand: 'was lost',
  'standing-loss': 'was lost',
  cut: 'was lost on a cut link',
  down: 'was lost, because its receiver was down',
};

function describeWhereabouts({ isHeld, isDelayed }: DelayClaims['entry-under-way']): string {
  if (isHeld) return FATES.held;
  return isDelayed ? FATES.delayed : FATES['in-flight'];
}

export const DELAY_CLAIMS = {
  'copies-under-way': temporary(
    'detail',
    'built-in',
    ({ message }, now) => now.messagesOf(message.from),
    ({ message, copies }) => ({
      text: `But ${pluralize(copies, 'more copy', 'more copies')} of ${nameMessage(message)} ${copies === 1 ? 'is' : 'are'} still under way.`,
    }),
  ),
  'request-orphaned': temporary(
    'reason',
    'built-in',
    (command, now) => [now.isPending(command), now.role(command.node)],
    ({ node, client, cause }) => ({
      text: {
        restarted: `${nodeName(node)} has restarted since ${formatAddress(client)} sent it the request, and pending requests do not survive a crash.`,
        'stepped-down': `${nodeName(node)} had added the command to its log, but then lost its leadership.`,
        'read-unconfirmed': `${nodeName(node)} received the read as the leader, but lost its leadership before it could answer.`,
      }[cause],
    }),
  ),
  'leader-unheard': temporary(
    'detail',
    'built-in',
    ({ message }, now) => [now.isInFlight(message), now.role(message.from)],
    ({ message: { from, to, type }, isLost, wasCut }) => ({
      text: wasCut
        ? `${nodeName(from)} is the leader, but a cut link blocked its messages to ${nodeName(to)}.`
        : `${nodeName(from)} is the leader, but its ${type} to ${nodeName(to)} ${isLost ? 'was lost' : 'has not arrived yet'}.`,
    }),
  ),
  'one-way-cut': lasting('detail', 'built-in', ({ from, to }) => ({
    text: `The link from ${nodeName(from)} to ${nodeName(to)} is cut in one direction: ${nodeName(to)} can still send to ${nodeName(from)}.`,
  })),
  'election-unsent': temporary(
    'detail',
    'built-in',
    ({ node }, now) => now.syncedRecords(node),
    ({ node, ballot }, t) => ({
      text: `The disk of ${nodeName(node)} has held up its election: ${nodeName(node)} must sync ${nameBallot(ballot, t)} before it can ask for ${t.promise.plural}.`,
      captions: { [node]: 'waits for fsync' },
    }),
  ),
  'caught-up-after-pause': lasting('event', 'built-in', ({ node, slot }, t) => ({
    label: 'Catch up',
    text: `${nodeName(node)} catches up on what it missed during its pause, up to ${nameSlots([slot], t)}.`,
    nodes: [node],
    slots: [slot],
    captions: { [node]: 'catches up' },
  })),
  'awaited-fsync': lasting('reason', 'built-in', ({ node, reply: { from }, micros }) => ({
    text: `${nodeName(node)} had to wait ${formatDuration(micros)} for ${from === node ? 'its own fsync' : `the fsync of ${nodeName(from)}`}.`,
  })),
  'awaited-message': lasting('reason', 'built-in', ({ node, message, micros }) => ({
    text: `${nodeName(node)} had to wait for ${nameMessage(message)}, which took ${formatDuration(micros)}.`,
  })),
  'promise-unheard': temporary(
    'detail',
    'built-in',
    ({ missing }, now) => now.obstacle(missing),
    ({ vote, missing }, t) => ({
      text: `${nodeName(missing.node)} ${phrase('voted for')} ${nameEntries([vote])} ${inSlots([vote.slot], t)}, but ${missing.reason === 'cut-back' ? 'its Promise is lost on the cut link' : describeMissingGroup([missing])}.`,
    }),
  ),
  'entry-under-way': temporary(
    'reason',
    'built-in',
    ({ message }, now) => [now.isInFlight(message), now.applied(message.to), now.logEnd(message.to)],
    (claim, t) => ({
      text: `The ${claim.message.type} for ${nameSlots([claim.slot], t)} to ${nodeName(claim.message.to)} ${describeWhereabouts(claim)}.`,
    }),
  ),
  'previous-attempt': temporary(
    'reason',
    'built-in',
    ({ message }, now) => [now.isInFlight(message), now.isQueued(message)],
    ({ message: { type, from, to }, fate }) => ({
      text: `The previous ${type} from ${nodeName(from)} to ${nodeName(to)} ${FATES[fate]}.`,
    }),
  ),
} satisfies ClaimRows<DelayClaims>;
