// What an event did to messages and commands. The steps, the metrics, the figures and the exports all read a record through these functions.
import type { AnyEventRecord, AnyInFlightMessage, AnyProtocol, SimulatorNote } from './types.ts';

type Activity = Pick<AnyEventRecord, 'happening' | 'worldNotes'>;

/** Whether a paused or busy node has queued the event's message or timer. A later event handles it. */
export const isEventDeferred = ({ worldNotes }: Pick<Activity, 'worldNotes'>): boolean =>
  worldNotes.some(({ kind }) => kind === 'deferred' || kind === 'busy');

/** Whether the receiver has handled the message that the event delivers, instead of queuing it. */
export const isHandled = (record: Activity): boolean => record.happening.kind === 'deliver' && !isEventDeferred(record);

/** Whether the event sends the message over the network. A record's `sent` also has the messages that an input reschedules. */
export const isSentOverNetwork = ({ from, to, sentBy }: AnyInFlightMessage, { number }: Pick<AnyEventRecord, 'number'>): boolean =>
  from !== to && sentBy === number;

export interface EndedMessage {
  readonly flight: AnyInFlightMessage;
  readonly fate: 'arrived' | 'lost';
}

/**
 * Returns the messages that are handled or lost in the event. A power failure loses all messages without listing them, so it needs
 * `flightsBefore`, the messages that were in flight before it.
 */
export function listEndedMessages(record: Activity, flightsBefore: readonly AnyInFlightMessage[]): EndedMessage[] {
  const { happening, worldNotes } = record;
  if (happening.kind === 'deliver') return isHandled(record) ? [{ flight: happening.flight, fate: 'arrived' }] : [];
  if (happening.kind === 'lose') return [{ flight: happening.flight, fate: 'lost' }];
  if (happening.kind !== 'input') return [];
  const dropped = worldNotes.flatMap((note) => (note.kind === 'dropped' ? note.flight : []));
  return (happening.input.kind === 'power-failure' ? flightsBefore : dropped).map((flight) => ({ flight, fate: 'lost' }));
}

type RequestNote = Extract<SimulatorNote<AnyProtocol>, { kind: 'invoke' }>;

const NO_REQUESTS: readonly RequestNote[] = [];

/** Returns the commands that clients send for the first time in the event. A request that follows a redirect still has the attempt 1. */
export function listNewCommands({ happening, worldNotes }: Activity): readonly RequestNote[] {
  const canStartCommand = happening.kind === 'input' || (happening.kind === 'client' && happening.what === 'next');
  return canStartCommand ? worldNotes.filter((note) => note.kind === 'invoke') : NO_REQUESTS;
}

/** Returns the number of commands that a client gives up in the event, because it has too many outstanding. */
export const countUnsentCommands = ({ happening, worldNotes }: Activity): number =>
  happening.kind === 'client' ? worldNotes.filter(({ kind }) => kind === 'refused').length : 0;
