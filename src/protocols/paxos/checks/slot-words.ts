// The parts of a violation's sentences that name its slot. Paxos for one value has no slots, so there they are empty.
import type { Slot } from '../../../base/index.ts';

export interface SlotWords {
  readonly slot: Slot;
  readonly entries: string;
  readonly otherThanChosen: string;
  /** This and the following phrases start with a space, unless they are empty. */
  readonly inSlot: string;
  readonly forSlot: string;
  readonly inThatSlot: string;
  readonly forSameSlot: string;
  readonly there: string;
}

export function slotWords(slot: Slot, isOneValue: boolean): SlotWords {
  const inLog = (text: string): string => (isOneValue ? '' : ` ${text}`);
  return {
    slot,
    entries: isOneValue ? 'values' : 'entries',
    otherThanChosen: isOneValue ? 'a value other than the chosen one' : `a different entry in slot ${slot}, which is already chosen`,
    inSlot: inLog(`in slot ${slot}`),
    forSlot: inLog(`for slot ${slot}`),
    inThatSlot: inLog('in that slot'),
    forSameSlot: inLog('for the same slot'),
    there: inLog('there'),
  };
}
