// Converts an in-flight message to display data: shape, direction, color, label and formatted fields.
import { NO_BALLOT, formatCommandId } from '../../consensus/index.ts';
import {
  logEntryInMessage,
  messageBallotOf,
  messageContentOf,
  messageKindOf,
  messageSlotOf,
  messageSpecOf,
  nodeStateReaderOf,
  type AnyInFlightMessage,
  type AnyMessage,
  type AnyProtocol,
  type AnySimNode,
  type AnyWorld,
  type MessageKind,
  type OutgoingMessage,
} from '../sim/index.ts';
import { formatMessageLabel } from '../sim/messages/label.ts';
import type { MessageViewModel, MessageShape, HeldMessageViewModel } from './frame.ts';
import { toBallotViewModel, entryCommandName } from './labels.ts';
import { frameBuilderOf } from './protocol-view.ts';
import { modeOf } from '../sim/protocol/protocol-catalog.ts';

/** Maximum number of in-flight messages listed in the view data. The rest are only counted. */
export const MAX_MESSAGES_PER_FRAME = 240;

export const toMessageFrame = (world: AnyWorld, f: AnyInFlightMessage): MessageViewModel => ({
  ...toMessageAppearance(world, f),
  sentBy: f.sentBy,
  ...(f.fate === 'arrive' ? {} : { lostAt: f.endsAt }),
  ...((f.fate === 'cut' || f.fate === 'standing-loss') && { isBlocked: true }),
  fields: messageSpecOf(f.message).fields(f.message),
});

/** Converts up to `MAX_MESSAGES_PER_FRAME` messages. Messages awaiting delivery get a queue position on their link. */
export function toMessageFrames(world: AnyWorld, flights: readonly AnyInFlightMessage[]): readonly MessageViewModel[] {
  const queues = new Map<string, number>();
  return flights.slice(0, MAX_MESSAGES_PER_FRAME).map((f) => {
    if (f.waits !== true) return toMessageFrame(world, f);
    const link = `${f.from}>${f.to}`;
    const waits = queues.get(link) ?? 0;
    queues.set(link, waits + 1);
    return { ...toMessageFrame(world, f), waits };
  });
}

const MAX_DEFERRED = { scanned: 2048, listed: 30 } as const;

/** Returns the latest messages that wait for a paused node. One heartbeat stands for all. */
export function projectDeferredMessages(world: AnyWorld, { id, deferred }: AnySimNode): MessageViewModel[] {
  const flights = deferred
    .slice(-MAX_DEFERRED.scanned)
    .flatMap(({ what }) => (what.kind === 'deliver' && what.flight.from !== id ? [what.flight] : []));
  const heartbeat = flights.findLast((f) => shapeOf(world, f) === 'heartbeat');
  const listed = flights.filter((f) => f === heartbeat || shapeOf(world, f) !== 'heartbeat');
  return listed.slice(-MAX_DEFERRED.listed).map((f) => toMessageFrame(world, f));
}

const shapeOf = (world: AnyWorld, f: AnyInFlightMessage): MessageShape =>
  frameBuilderOf(world).flightShape?.(world, f) ?? SHAPE_BY_KIND[messageKindOf(f.message)];

/** Display fields common to in-flight and past messages. */
export type MessageAppearance = Omit<MessageViewModel, 'sentBy' | 'lostAt' | 'isBlocked' | 'waits' | 'fields'>;

export function toMessageAppearance(world: AnyWorld, f: AnyInFlightMessage): MessageAppearance {
  const m = f.message;
  return {
    id: f.id,
    from: f.from,
    to: f.to,
    type: m.type,
    shape: shapeOf(world, f),
    answer: messageSpecOf(m).isReply === true,
    ballot: messageBallot(m),
    label: formatMessageLabel(m),
    content: messageContentOf(m),
    sentAt: f.sentAt,
    arrivesAt: f.arrivesAt,
    duplicate: f.copyOf !== undefined,
    command: commandIn(world, f),
    slot: messageSlotOf(m),
  };
}

export const toHeldMessageViewModel = ({ to, message }: OutgoingMessage<AnyProtocol>): HeldMessageViewModel => ({
  to,
  type: message.type,
  label: formatMessageLabel(message),
  ballot: messageBallot(message),
});

const messageBallot = (m: AnyMessage): MessageViewModel['ballot'] => toBallotViewModel(messageBallotOf(m) ?? NO_BALLOT);

const SHAPE_BY_KIND: Readonly<Record<MessageKind, MessageShape>> = {
  phase1: 'phase1',
  phase2: 'phase2',
  heartbeat: 'heartbeat',
  lease: 'heartbeat',
  'catch-up': 'catch-up',
  checkpoint: 'catch-up',
  membership: 'phase1',
  client: 'client',
};

/** Returns the command that a message carries, or else the command in the sender's log at the message's slot. */
function commandIn(world: AnyWorld, f: AnyInFlightMessage): string {
  const m = f.message;
  if ('session' in m) return formatCommandId(m.session, m.sequence);
  if (messageKindOf(m) !== 'phase2' || !modeOf(world.config).hasClients) return '';
  const entry = logEntryInMessage(m) ?? nodeStateReaderOf(world).vote(world.node(f.from).node, messageSlotOf(m))?.entry;
  return entry === undefined ? '' : entryCommandName(entry);
}
