// A node's in-memory log: its vote and the known chosen entry for each slot. Votes are recovered from disk; chosen entries can be learned
// again.
import { ChunkedArray } from '../../../base/chunked-array.ts';
import type { Slot } from '../../../base/index.ts';
import type { Entry, Vote } from '../../../consensus/index.ts';

/** The log, indexed by slot number. Mutable; copy with `clone()`. */
export class SlotLog {
  private readonly votes: ChunkedArray<Vote>;
  private readonly chosenEntries: ChunkedArray<Entry>;
  /** Rule D6: slots up to this index are covered by a checkpoint and have been discarded. */
  floor: Slot;

  constructor(votes = new ChunkedArray<Vote>(), chosenEntries = new ChunkedArray<Entry>(), floor = 0) {
    this.votes = votes;
    this.chosenEntries = chosenEntries;
    this.floor = floor;
  }

  vote(slot: Slot): Vote | undefined {
    return this.votes.get(slot);
  }

  chosen(slot: Slot): Entry | undefined {
    return this.chosenEntries.get(slot);
  }

  setVote(slot: Slot, vote: Vote): void {
    this.votes.set(slot, vote);
  }

  setChosen(slot: Slot, entry: Entry): void {
    this.chosenEntries.set(slot, entry);
  }

  /** The highest slot with a vote, or `floor` if that is higher. */
  lastVote(): Slot {
    return Math.max(this.votes.length - 1, this.floor);
  }

  /** The highest slot with a vote or a chosen entry, or the last truncated slot (`floor`) if that is higher. */
  last(): Slot {
    return Math.max(this.votes.length - 1, this.chosenEntries.length - 1, this.floor);
  }

  /** Discards all slots up to `index`, which a checkpoint must cover. */
  truncate(index: Slot): void {
    if (index <= this.floor) return;
    this.votes.forget(index + 1);
    this.chosenEntries.forget(index + 1);
    this.floor = index;
  }

  clone(): SlotLog {
    return new SlotLog(this.votes.clone(), this.chosenEntries.clone(), this.floor);
  }
}

/** Returns the highest slot that the log shows as chosen, which may lie above a gap. */
export function highestChosenSlot({ log, commitIndex }: { readonly log: SlotLog; readonly commitIndex: Slot }): Slot {
  let slot = log.last();
  while (slot > commitIndex && log.chosen(slot) === undefined) slot--;
  return slot;
}
