// Merges simultaneous identical inputs on all messages of one kind into a single action, such as `drop all Accept 8 n5 -> any`, which also
// works in a run with a different number of such messages.
import type { ActionDirective } from '../../../core/scenario/input-to-directive.ts';
import { matchesMessagePattern, type MessagePattern } from '../../../core/scenario/message-pattern.ts';
import type { InputJournalEntry } from '../../../core/sim/inputs.ts';
import { messageSlotOf } from '../../../core/sim/messages/table.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';

/**
 * Merges the recorded inputs from `index` onward into one action. Returns the action and the number of inputs merged, or null. `world` is
 * the state before the first input.
 */
export function mergeMessageFaultInputs(
  entries: readonly InputJournalEntry[],
  index: number,
  world: AnyWorld,
): { readonly act: ActionDirective; readonly count: number } | null {
  const { input: first, at } = entries[index]!;
  if (!('flight' in first) || first.kind === 'duplicate') return null;
  const flights = world.flights();
  const flight = flights.find((f) => f.id === first.flight);
  if (flight === undefined) return null;
  const slot = messageSlotOf(flight.message) || null;
  const pattern: MessagePattern = { type: flight.message.type, slot, ballot: null, content: null, from: flight.from, to: null };
  const matching = flights.filter((f) => matchesMessagePattern(pattern, f));
  const byMicros = first.kind === 'delay' ? first.byMicros : 0;
  const allIdentical = matching.every(({ id }, i) => {
    const entry = entries[index + i];
    if (entry === undefined || entry.at !== at || entry.event !== entries[index]!.event + i) return false;
    const { input } = entry;
    return input.kind === first.kind && input.flight === id && (input.kind !== 'delay' || input.byMicros === byMicros);
  });
  return allIdentical && matching.length > 1
    ? { act: { kind: 'message', act: first.kind, which: 'all', pattern, byMicros }, count: matching.length }
    : null;
}
