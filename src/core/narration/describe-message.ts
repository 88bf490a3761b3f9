import { formatAddress, USER_CLIENT_ID, type Address } from '../../base/units.ts';
import { formatCommandId } from '../../protocols/common/entry.ts';
import type { AnyMessage } from '../sim/events.ts';
import type { MessageKind } from '../sim/messages/spec.ts';
import { logEntryInMessage, messageKindOf, messageSlotOf, messageSpecOf, type AnyMessageType } from '../sim/messages/table.ts';
import type { EventFilterCategory } from './described-event.ts';
import { firstCommandName, type EventDescriptionPart } from './narration-helpers.ts';

/** Names a message with its sender: "n1's Accept (14, 2.n1, x=4)". */
export const formatMessageWithSender = (m: AnyMessage, sender: Address): string =>
  `${sender === USER_CLIENT_ID ? 'Your' : `${formatAddress(sender)}’s`} ${messageSpecOf(m).name?.(m) ?? m.type}`;

/** Returns the slot and command that a message refers to. */
export function messageSlotAndCommand(m: AnyMessage): Partial<EventDescriptionPart> {
  if ('session' in m) return { command: formatCommandId(m.session, m.sequence) };
  const entry = logEntryInMessage(m);
  return messageKindOf(m) === 'phase2' ? { slot: messageSlotOf(m), ...(entry && { command: firstCommandName(entry) }) } : {};
}

const topicOfKind = (kind: MessageKind): EventFilterCategory => (kind === 'lease' ? 'read' : kind);

export const eventFilterForMessage = (m: AnyMessage): EventFilterCategory => topicOfKind(messageKindOf(m));
export const eventFilterForMessageType = (type: AnyMessageType): EventFilterCategory => topicOfKind(messageSpecOf({ type }).kind);
