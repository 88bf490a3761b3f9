// Says why a reply that the user has duplicated or delayed changes nothing.
import { isSameCommand, sameBallot } from '../../../consensus/index.ts';
import type { UnneededReason } from '../../claims/round-claims.ts';
import { nodeStateReaderOf, type AnyInFlightMessage } from '../../sim/index.ts';
import { claim, toMessageRef, type Claims, type StepContext } from '../step-context.ts';

function findReason({ record, world, memory, protocol }: StepContext, reply: AnyInFlightMessage): UnneededReason | null {
  const { id, from, to, message } = reply;
  const earlier = memory.messages.filter((m) => m.fate !== 'lost' && m.flight.to === to && m.flight.id !== id).map((m) => m.flight);
  if (message.type === 'Reply')
    return earlier.some(({ message: m }) => m.type === 'Reply' && isSameCommand(m, message)) ? 'answered' : null;
  const round = protocol.roundOf(reply);
  if (round?.node !== to || world.node(to).status !== 'up') return null;
  const reader = nodeStateReaderOf(world);
  const isIgnored = reader.common(record).notes.some(({ kind }) => kind === 'ignore');
  const before = memory.roleBefore(to);
  if (before === undefined || !sameBallot(before.ballot, round.ballot)) return isIgnored ? 'left-ballot' : null;
  if (earlier.some((f) => f.from === from && protocol.messageRoleIn(round, f.message) === 'reply')) return 'duplicate';
  if (!isIgnored) return null;
  if (round.slot === null) return before.role === 'leader' ? 'elected' : null;
  const { node } = world.node(to);
  return round.slot <= node.commitIndex || reader.chosen(node, round.slot) !== undefined ? 'chosen' : null;
}

/** `flight` is the message that the event handles. Returns nothing unless it is such a reply. */
export function claimUnneededReply(c: StepContext, flight: AnyInFlightMessage): Claims {
  const reason = findReason(c, flight);
  return reason === null ? [] : [claim(c, 'reply-unneeded', { message: toMessageRef(flight), reason })];
}
