// Claims about why something is late or times out, and about messages that can still arrive.
import { formatAddress, pluralize, type NodeId, type Slot } from '../../base/index.ts';
import type { Ballot } from '../../consensus/index.ts';
import { nameBallot, nameMessage, nameSlots, type ClientCommand, type MessageRef, type Wordings } from './parts.ts';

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
}

export const DELAY_WORDINGS: Wordings<DelayClaims> = {
  'copies-under-way': ({ message, copies }) => ({
    text: `But ${pluralize(copies, 'more copy', 'more copies')} of ${nameMessage(message)} ${copies === 1 ? 'is' : 'are'} still under way.`,
  }),
  'request-orphaned': ({ node, client, cause }) => ({
    text: {
      restarted: `n${node} has restarted since ${formatAddress(client)} sent it the request, and pending requests do not survive a crash.`,
      'stepped-down': `n${node} had added the command to its log, but then lost its leadership.`,
      'read-unconfirmed': `n${node} received the read as the leader, but lost its leadership before it could answer.`,
    }[cause],
  }),
  'leader-unheard': ({ message: { from, to, type }, isLost, wasCut }) => ({
    text: wasCut
      ? `n${from} is the leader, but a cut link blocked its messages to n${to}.`
      : `n${from} is the leader, but its ${type} to n${to} ${isLost ? 'was lost' : 'has not arrived yet'}.`,
  }),
  'one-way-cut': ({ from, to }) => ({
    text: `The link from n${from} to n${to} is cut in one direction: n${to} can still send to n${from}.`,
  }),
  'election-unsent': ({ node, ballot }, t) => ({
    text: `The disk of n${node} has held up its election: n${node} must sync ${nameBallot(ballot, t)} before it can ask for ${t.promise.plural}.`,
    captions: { [node]: 'waits for fsync' },
  }),
  'caught-up-after-pause': ({ node, slot }, t) => ({
    label: 'Catch up',
    text: `n${node} catches up on what it missed during its pause, up to ${nameSlots([slot], t)}.`,
    nodes: [node],
    slots: [slot],
    captions: { [node]: 'catches up' },
  }),
};
