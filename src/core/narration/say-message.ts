import { nameOf, YOU, type Address } from '../../base/units.ts';
import { commandName } from '../../protocols/common/entry.ts';
import type { AnyMessage } from '../sim/events.ts';
import type { MessageKind } from '../sim/messages/spec.ts';
import { entryIn, kindOf, slotOf, specOf, type AnyMessageType } from '../sim/messages/table.ts';
import type { EventTopic } from './described.ts';
import { commandOf, type Wording } from './wording.ts';

/** Names a message with its sender: "n1's Accept (14, 2.n1, x=4)". */
export const messageNamed = (m: AnyMessage, sender: Address): string =>
  `${sender === YOU ? 'Your' : `${nameOf(sender)}’s`} ${specOf(m).name?.(m) ?? m.type}`;

/** Returns the slot and command that a message refers to. */
export function aboutOf(m: AnyMessage): Partial<Wording> {
  if ('session' in m) return { command: commandName(m.session, m.sequence) };
  const entry = entryIn(m);
  return kindOf(m) === 'phase2' ? { slot: slotOf(m), ...(entry && { command: commandOf(entry) }) } : {};
}

const topicOfKind = (kind: MessageKind): EventTopic => (kind === 'lease' ? 'read' : kind);

/** Returns the event-list filter topic of a message. */
export const topicOf = (m: AnyMessage): EventTopic => topicOfKind(kindOf(m));
export const topicOfType = (type: AnyMessageType): EventTopic => topicOfKind(specOf({ type }).kind);
