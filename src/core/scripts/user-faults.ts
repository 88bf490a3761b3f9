// Tells which inputs of a plan would undo a fault or a setting of the user's. A demonstration needs consent for those.
import type { NodeId } from '../../base/index.ts';
import type { InputJournalEntry, SimulationInput } from '../sim/index.ts';
import { traitsOf } from '../sim/input-kinds.ts';

/** `rewind` leaves the user's actions on their branch, and continues from the end of an earlier chapter. */
export type Repair = SimulationInput | { readonly kind: 'rewind' };

export const findLastCrash = (inputs: readonly InputJournalEntry[], node: NodeId): InputJournalEntry | undefined => {
  const last = inputs.findLast(
    ({ input }) => input.kind === 'power-failure' || ((input.kind === 'crash' || input.kind === 'restart') && input.node === node),
  );
  return last?.input.kind === 'crash' ? last : undefined;
};

/** Outside the story, the script `crash-leader` only waits for a leader, and its crash is the user's. */
export function isCrashedByDemonstration(inputs: readonly InputJournalEntry[], node: NodeId): boolean {
  const mark = findLastCrash(inputs, node)?.script;
  return mark?.role === 'main' && (mark.isChapter || mark.name !== 'crash-leader');
}

/** `earlier` are the inputs before the plan. */
export function listRepairs(plan: readonly InputJournalEntry[], earlier: readonly InputJournalEntry[]): SimulationInput[] {
  return plan
    .filter(({ input, script }, i) => {
      if (script?.role === 'touch') return false;
      // A crash is the only fault that a demonstration leaves behind.
      if (input.kind === 'restart') return !isCrashedByDemonstration([...earlier, ...plan.slice(0, i)], input.node);
      const { category } = traitsOf(input);
      return category === 'repair' || category === 'setting';
    })
    .map(({ input }) => input);
}
