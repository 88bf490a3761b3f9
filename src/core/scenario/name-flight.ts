// Converts an input to the equivalent directive. An in-flight message is identified by a pattern instead of its ID.
import type { AnyFlight } from '../sim/events.ts';
import type { FlightInput, Input } from '../sim/inputs.ts';
import { ballotOf, slotOf } from '../sim/messages/table.ts';
import type { AnyWorld } from '../sim/world.ts';
import type { Directive } from './directive.ts';
import { fits, type Pattern } from './pattern.ts';

/** A directive that applies an input or acts on in-flight messages. */
export type ActDirective = Extract<Directive, { readonly kind: 'input' | 'message' }>;

const isOnFlight = (i: Input): i is FlightInput => 'flight' in i;

/** `world` is the state just before the input. Returns null if the input refers to a message that is not in flight. */
export function toDirective(input: Input, world: AnyWorld): ActDirective | null {
  if (!isOnFlight(input)) return { kind: 'input', input };
  const flights = world.flights();
  const flight = flights.find((f) => f.id === input.flight);
  if (flight === undefined) return null;
  const { pattern, place } = nameFlight(flight, flights);
  const byMicros = input.kind === 'delay' ? input.byMicros : 0;
  return { kind: 'message', act: input.kind, which: place === 0 ? 'oldest' : place + 1, pattern, byMicros };
}

/**
 * Finds the shortest pattern whose oldest match is this message. Otherwise returns the most specific pattern and the message's zero-based
 * position among its matches.
 */
function nameFlight(flight: AnyFlight, flights: readonly AnyFlight[]): { readonly pattern: Pattern; readonly place: number } {
  const patterns = patternsOf(flight);
  const placeBy = (p: Pattern): number => flights.filter((f) => fits(p, f)).indexOf(flight);
  const pattern = patterns.find((p) => placeBy(p) === 0) ?? patterns.at(-1)!;
  return { pattern, place: placeBy(pattern) };
}

function patternsOf(f: AnyFlight): readonly Pattern[] {
  const { type } = f.message;
  const link = { type, slot: null, ballot: null, content: null, from: f.from, to: f.to };
  const slot = slotOf(f.message) || null;
  const ballot = ballotOf(f.message);
  const ballotNamed = ballot !== null && ballot.round > 0 ? ballot : null;
  return slot === null
    ? [link, { ...link, ballot: ballotNamed }]
    : [
        { ...link, slot },
        { ...link, slot, ballot: ballotNamed },
      ];
}
