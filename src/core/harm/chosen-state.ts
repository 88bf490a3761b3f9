// Computes the state that the chosen log produces, which tells a wrong replica from a correct one.
import type { Slot } from '../../base/index.ts';
import { StateMachine } from '../../consensus/state-machine.ts';
import type { ChosenValueLookup } from '../sim/index.ts';

/** Every frame of a diverged run replays the log, so a longer one is not replayed. */
const MAX_REPLAYED_SLOTS = 256;

/** Returns the state after `lastSlot`, or null if the log is too long or the checks lack one of its entries. */
export function findChosenState(checks: ChosenValueLookup, lastSlot: Slot): StateMachine | null {
  if (lastSlot > MAX_REPLAYED_SLOTS) return null;
  const machine = new StateMachine();
  for (let slot = 1; slot <= lastSlot; slot++) {
    const entry = checks.chosen?.(slot)?.entry;
    if (entry === undefined) return null;
    if (entry.type === 'commands') for (const command of entry.commands) machine.apply(command, true);
  }
  return machine;
}
