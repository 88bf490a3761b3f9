// Tracks each slot's members from the chosen configurations (rule M1), so that the checks can count quorums independently of the protocol.
import type { NodeId, Slot } from '../../../base/units.ts';
import type { Entry } from '../../common/entry.ts';
import type { QuorumSettings } from '../../common/quorums.ts';
import type { Configuration } from '../../common/members.ts';
import type { Vote } from '../../common/ballot.ts';

/** In engine 5, a vote names the configuration under which it was proposed, and chooses nothing if a later one governs its slot. */
export const isObsoleteVote = (vote: Vote, governing: Configuration, engine: number): boolean =>
  engine === 5 && (vote.configuration ?? 0) < governing.slot;

/** Mutable; copy with `clone()`. */
export class MembershipTracker {
  private list: readonly Configuration[];
  private readonly sizes: QuorumSettings;
  private readonly engine: number;

  constructor(members: readonly NodeId[], sizes: QuorumSettings, engine: number) {
    this.sizes = sizes;
    this.engine = engine;
    this.list = [{ slot: 0, from: 1, members }];
  }

  /** Records a chosen configuration. Configurations may be chosen out of slot order. */
  onChosen(slot: Slot, entry: Extract<Entry, { type: 'configuration' }>): void {
    this.assume(slot, slot + entry.after, entry.members);
  }

  /** Records a configuration that takes effect at `from`, such as one in a checkpoint on the initial disks. */
  assume(slot: Slot, from: Slot, members: readonly NodeId[]): void {
    if (this.list.some((m) => m.slot === slot)) return;
    this.list = [...this.list, { slot, from, members }].sort((a, b) => a.slot - b.slot);
  }

  membersForSlot(slot: Slot): readonly NodeId[] {
    return this.configurationAt(slot).members;
  }

  isObsolete(slot: Slot, vote: Vote): boolean {
    return isObsoleteVote(vote, this.configurationAt(slot), this.engine);
  }

  /** Rules F1, F3: a quorum is a majority, unless a size is configured and the cluster has its initial size. */
  isQuorum(slot: Slot, voters: number, phase: 'phase1' | 'phase2' = 'phase2'): boolean {
    const members = this.membersForSlot(slot);
    let n = 0;
    for (const m of members) if ((voters & (1 << m)) !== 0) n++;
    const size = phase === 'phase1' ? this.sizes.quorum1 : this.sizes.quorum2;
    return size > 0 && members.length === this.sizes.nodes ? n >= Math.min(size, members.length) : 2 * n > members.length;
  }

  changed(): boolean {
    return this.list.length > 1;
  }

  clone(): MembershipTracker {
    const copy = new MembershipTracker([], this.sizes, this.engine);
    copy.list = this.list;
    return copy;
  }

  configurationAt(slot: Slot): Configuration {
    let i = this.list.length - 1;
    while (i > 0 && this.list[i]!.from > slot) i--;
    return this.list[i]!;
  }
}
