// Merges simultaneous identical inputs on all messages of one kind into a single action, such as `drop all Accept 8 n5 -> any`, which also
// works in a run with a different number of such messages.
import type { ActDirective } from '../../../core/scenario/name-flight.ts';
import { fits, type Pattern } from '../../../core/scenario/pattern.ts';
import type { JournalEntry } from '../../../core/sim/inputs.ts';
import { slotOf } from '../../../core/sim/messages/table.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';

/**
 * Returns the merged action for the entries from `index` onward and the number of entries it covers, or null if they cannot be merged.
 * `world` is the state before the first entry.
 */
export function allAtOnce(
  entries: readonly JournalEntry[],
  place: number,
  world: AnyWorld,
): { readonly act: ActDirective; readonly count: number } | null {
  const { input: first, at } = entries[place]!;
  if (!('flight' in first) || first.kind === 'duplicate') return null;
  const flights = world.flights();
  const flight = flights.find((f) => f.id === first.flight);
  if (flight === undefined) return null;
  const slot = slotOf(flight.message) || null;
  const pattern: Pattern = { type: flight.message.type, slot, ballot: null, content: null, from: flight.from, to: null };
  const alike = flights.filter((f) => fits(pattern, f));
  const byMicros = first.kind === 'delay' ? first.byMicros : 0;
  const same = alike.every(({ id }, i) => {
    const entry = entries[place + i];
    if (entry === undefined || entry.at !== at || entry.event !== entries[place]!.event + i) return false;
    const { input } = entry;
    return input.kind === first.kind && input.flight === id && (input.kind !== 'delay' || input.byMicros === byMicros);
  });
  return same && alike.length > 1
    ? { act: { kind: 'message', act: first.kind, which: 'all', pattern, byMicros }, count: alike.length }
    : null;
}
