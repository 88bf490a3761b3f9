// I10, whole: what all clients saw from the first request to the last, judged when a run is over. A violation like those of the checks, at the
// event of the last answer that no order explains.
import type { Violation } from '../sim/events.ts';
import { checkHistory } from '../checks/linearizability/check.ts';
import type { ClientHistory } from '../checks/linearizability/operations.ts';
import type { AnyWorld } from '../sim/world.ts';

/** The violation, or null where some order explains everything. */
export function judgeWhole(history: ClientHistory, world: AnyWorld): Violation | null {
  const { window: part } = checkHistory(history);
  if (part === null) return null;
  const nodes = world.nodes.map((n) => n.id);
  return { invariant: 'I10', event: part.last.answered!, nodes, slot: null, says: part.says, facts: part.facts };
}
