// Finds where two branches diverge by comparing their journals. Identical inputs produce identical events, but only a replay verifies that.
import { sameJson } from '../../base/json.ts';
import type { EventNumber } from '../../base/units.ts';
import type { InputJournalEntry } from '../sim/inputs.ts';
import type { Branch } from './branch.ts';

/** Returns the first event at which two branches may differ: an input that only one has, or the end of the shorter one. */
export function findDivergenceEvent(a: Branch, b: Branch): EventNumber {
  let i = 0;
  // Compare by value, because two branches may have recorded identical inputs independently.
  while (i < Math.min(a.journal.length, b.journal.length) && sameJson(a.journal[i], b.journal[i])) i++;
  return Math.min(a.journal[i]?.event ?? Infinity, b.journal[i]?.event ?? Infinity, a.tipEvent, b.tipEvent);
}

/** Returns the inputs that the branch has applied at or after `event`. */
export const branchInputsFrom = (b: Branch, event: EventNumber): readonly InputJournalEntry[] =>
  b.journal.filter((e) => e.event >= event && e.event < b.tipEvent);

/**
 * Returns the input at a branch's fork point: its own, or else the parent's, with `without` set to true. Null if neither has an input
 * there.
 */
export function findDivergingInput(b: Branch): { readonly entry: InputJournalEntry; readonly without: boolean } | null {
  if (b.parent === null) return null;
  const own = b.journal[b.inherited];
  if (own?.event === b.forkEvent) return { entry: own, without: false };
  const parentEntry = b.parent.journal.find((e) => e.event === b.forkEvent);
  return parentEntry === undefined ? null : { entry: parentEntry, without: true };
}
