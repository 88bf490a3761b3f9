import type { Violation } from '../sim/events.ts';
import { checkLinearizability } from '../checks/linearizability/check.ts';
import type { ClientHistory } from '../checks/linearizability/client-history.ts';
import type { AnyWorld } from '../sim/world.ts';

/**
 * Checks the complete client history of a finished run for linearizability (invariant I10). Returns a violation at the last reply that no
 * ordering explains, or null.
 */
export function findHistoryViolation(history: ClientHistory, world: AnyWorld): Violation | null {
  const { window: part } = checkLinearizability(history);
  if (part === null) return null;
  const nodes = world.nodes.map((n) => n.id);
  return { invariant: 'I10', event: part.last.answered!, nodes, slot: null, says: part.says, facts: part.facts };
}
