// Converts a script action to the equivalent inputs in another world.
import { isClient, type NodeId } from '../../../base/units.ts';
import type { ActDirective } from '../../../core/scenario/name-flight.ts';
import { fits, printPattern } from '../../../core/scenario/pattern.ts';
import type { Input } from '../../../core/sim/inputs.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';

/** Returns a node that the action refers to but the world lacks, or 0 if there is none. */
export function nodeMissing(act: ActDirective, { nodes }: AnyWorld): NodeId {
  const of = act.kind === 'message' ? act.pattern : act.input;
  const named = ['node' in of ? of.node : null, 'from' in of ? of.from : null, 'to' in of ? of.to : null];
  return named.find((n) => n !== null && n !== undefined && !isClient(n) && n > nodes.length) ?? 0;
}

/** Whether the action targets a link or a message. Such an action is skipped if its node is missing. */
export const isOnLink = (act: ActDirective): boolean => act.kind === 'message' || act.input.kind === 'cut' || act.input.kind === 'mend';

/** Returns an error message if no in-flight message matches. `nodes` is the size of the original cluster at that point. */
export function inputsFor(act: ActDirective, world: AnyWorld, nodes: number): readonly Input[] | string {
  if (act.kind === 'input') return [act.input.kind === 'partition' ? withNewNodes(act.input, world, nodes) : act.input];
  const fitting = world.flights().filter((f) => fits(act.pattern, f));
  const nth = typeof act.which === 'number' ? act.which : 1;
  const flights = act.which === 'all' ? fitting : fitting.slice(nth - 1, nth);
  if (flights.length === 0) return `No message “${printPattern(act.pattern)}” is under way then.`;
  return flights.map(({ id: flight }): Input =>
    act.act === 'delay' ? { kind: 'delay', flight, byMicros: act.byMicros } : { kind: act.act, flight },
  );
}

// Adds nodes that the original run lacked to the largest group, and removes nodes that this run lacks.
function withNewNodes(input: Extract<Input, { kind: 'partition' }>, world: AnyWorld, nodes: number): Input {
  const added = world.nodes.map((n) => n.id).filter((id) => id > nodes);
  const largest = input.groups.reduce((a, b) => (b.length > a.length ? b : a));
  const there = (g: readonly NodeId[]): readonly NodeId[] => g.filter((id) => id <= world.nodes.length);
  return { ...input, groups: input.groups.map((g) => (g === largest ? [...there(g), ...added] : there(g))).filter((g) => g.length > 0) };
}
