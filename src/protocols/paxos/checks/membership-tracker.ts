// Tracks each slot's members from the chosen configurations (rule M1), so that the checks can count quorums independently of the protocol.
import type { NodeId, Slot } from '../../../base/units.ts';
import type { Entry } from '../../common/entry.ts';
import { quorumSize, type QuorumPhase, type QuorumSettings } from '../../common/quorums.ts';
import type { Configuration } from '../../common/members.ts';
import type { Vote } from '../../common/ballot.ts';
import { paxosAlgorithmOf } from '../simulation/paxos-algorithm.ts';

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

  /** Rule M8: whether the vote was proposed under members that were replaced before its slot. */
  isObsolete(slot: Slot, vote: Vote): boolean {
    return (
      this.changed() &&
      paxosAlgorithmOf({ engine: this.engine }).isVoteOfOldMembers(vote, slot, this.configurationAt(slot), { engine: this.engine })
    );
  }

  isQuorum(slot: Slot, voters: number, phase: QuorumPhase = 'phase2'): boolean {
    const members = this.membersForSlot(slot);
    let n = 0;
    for (const m of members) if ((voters & (1 << m)) !== 0) n++;
    return n >= quorumSize(this.sizes, members.length, phase);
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
