// Protocol-independent fallback sentences for an event's trigger, such as a client message, a message loss or a user input.
import { isClient, formatAddress } from '../../base/units.ts';
import type { ClientRequest } from '../../protocols/common/client-messages.ts';
import { formatCommandId } from '../../protocols/common/entry.ts';
import type { AnyInFlightMessage, EventTrigger } from '../sim/events.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import { isConfiguredWitness } from '../sim/quorums.ts';
import { describeInputEvent } from './describe-input.ts';
import {
  formatClientAndVerb,
  makeRoutineDescription,
  messageSlotAndCommand,
  formatMessageWithSender,
  eventFilterForMessage,
  eventFilterForMessageType,
  type NarrationContext,
  type ProtocolNarrator,
  type EventDescriptionPart,
} from './narration-helpers.ts';

/** `hasSentences` is true if other sentences already describe the event. Returns null if there is nothing to add. */
export function describeEventTrigger(
  h: EventTrigger<AnyProtocol>,
  c: NarrationContext<AnyProtocol>,
  narrator: ProtocolNarrator<AnyProtocol>,
  hasSentences: boolean,
): EventDescriptionPart | null {
  if (h.kind === 'lose') return describeLostMessage(h, c);
  if (h.kind === 'input') return c.record.worldNotes.some((n) => n.kind === 'refused') ? null : describeInputEvent(h.input, c);
  if (hasSentences) return null;
  switch (h.kind) {
    case 'deliver':
      return describeDelivery(h.flight, c) ?? narrator.delivered(h.flight, c);
    case 'group':
      return makeRoutineDescription(`n${h.node}’s time for a group of records is over: nothing waits for a sync.`, ['disk']);
    case 'sync':
      return narrator.sync(h, c);
    case 'timer':
      return narrator.timer(h, c);
    case 'client':
      return makeRoutineDescription(`${formatAddress(h.client)} sends nothing more: the load was taken away.`, ['client']);
  }
}

function describeClientRequest(receiver: string, m: ClientRequest, { record, world }: NarrationContext<AnyProtocol>): EventDescriptionPart {
  const command = formatCommandId(m.session, m.sequence);
  const redirect = record.sent.find((f) => f.message.type === 'Redirect')?.message;
  if (redirect?.type !== 'Redirect') return makeRoutineDescription(`${receiver} has ${command}.`, ['client'], [], { command });
  if (world.node(record.actor).node.role === 'leader')
    return makeRoutineDescription(`${receiver} turns ${command} away: too many requests are waiting.`, ['client'], [], { command });
  const where = redirect.leader === 0 ? 'knows no leader and says so' : `does not lead and names n${redirect.leader}`;
  if (isConfiguredWitness(world.config, record.actor))
    return makeRoutineDescription(`${receiver} is a witness and cannot answer ${command}. It ${where}.`, ['client'], ['W1'], { command });
  return makeRoutineDescription(`${receiver} ${where}: it does not propose ${command}.`, ['client'], ['L7'], { command });
}

type LossTrigger = Extract<EventTrigger<AnyProtocol>, { kind: 'lose' }>;

function describeLostMessage({ flight, why }: LossTrigger, { record, world }: NarrationContext<AnyProtocol>): EventDescriptionPart {
  const { from, to, message: m } = flight;
  const isReplayingLog = !isClient(to) && world.node(to).status !== 'crashed' && record.at < world.node(to).readyAt;
  const reason = {
    loss: 'is lost on the way',
    cut: 'is lost: the link is cut',
    down: `is lost: ${formatAddress(to)} ${isReplayingLog ? 'still reads its log' : 'is down'}`,
    hand: 'is dropped by hand',
  }[why];
  return {
    weight: 80,
    text: () => `${formatMessageWithSender(m, from)} to ${formatAddress(to)} ${reason}.`,
    rules: [],
    topics: ['network', eventFilterForMessage(m)],
    interest: why === 'loss' && eventFilterForMessage(m) !== 'heartbeat' ? 'notable' : 'routine',
    ...messageSlotAndCommand(m),
  };
}

function describeDelivery({ from, to, message: m }: AnyInFlightMessage, c: NarrationContext<AnyProtocol>): EventDescriptionPart | null {
  const [receiver, peer] = [formatAddress(to), formatAddress(from)];
  const node = c.world.nodes[to - 1];
  if (node?.status === 'damaged' && node.disk.full) {
    const text = `${receiver} has stopped, since its disk is full: it does not handle ${peer}’s ${m.type}.`;
    return makeRoutineDescription(text, [eventFilterForMessageType(m.type), 'disk']);
  }
  if (m.type === 'Request') return describeClientRequest(receiver, m, c);
  if (m.type !== 'Reply' && m.type !== 'Redirect') return null;
  const command = formatCommandId(m.session, m.sequence);
  return makeRoutineDescription(`${formatClientAndVerb(to, 'has', 'have')} the answer to ${command} already.`, ['client'], ['S1'], {
    command,
  });
}
