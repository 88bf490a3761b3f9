// Reads the log entries from the messages of either protocol.
import type { SlotEntry } from '../../claims/parts.ts';
import type { AnyMessage } from '../../sim/index.ts';

/** Returns the log entries that the message carries. */
export function entriesInMessage(message: AnyMessage): readonly SlotEntry[] {
  switch (message.type) {
    case 'Accept':
      return [message];
    case 'Promise':
      return message.votes;
    case 'CatchUpReply':
      return message.entries.map((entry, i) => ({ slot: message.fromSlot + i, entry }));
    case 'AppendEntries':
      return message.entries.map(({ entry }, i) => ({ slot: message.prevIndex + 1 + i, entry }));
    default:
      return [];
  }
}
