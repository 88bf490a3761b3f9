// Maps the stop-the-world changes of other systems and earlier engines to the voting rules of Multi-Paxos. Such a change takes effect less
// than α slots after its own, so a leader that does not know of it may propose to members that never govern the slot. That proposal is
// void: it and its votes are no actions, and cannot choose an entry.
import { compareBallots, type Ballot } from './ballots.ts';
import type { EventLogLine } from './event-file.ts';
import type { Entry, PaxosVoting, Proposal } from './paxos-voting.ts';

/** The number of slots after which a configuration entry takes effect. */
const delayOf = (entry: Entry): number => ('after' in entry ? Number(entry.after) : Infinity);

export class StopTheWorldChanges {
  /** False for runs of the current engine, in which every change takes effect after α slots. */
  readonly areAllowed: boolean;
  /** Set if a vote names the configuration of its proposal, and counts under no other. */
  private readonly votesNameConfiguration: boolean;
  /** The ballots of the void proposals, by slot. */
  private readonly voidBallots = new Map<number, readonly Ballot[]>();
  private chosen: readonly { readonly slot: number; readonly from: number }[] = [];
  /** The slot up to which each node has applied the configurations. */
  private readonly known = new Map<string, number>();

  constructor(areAllowed: boolean, votesNameConfiguration: boolean) {
    this.votesNameConfiguration = votesNameConfiguration;
    this.areAllowed = areAllowed;
  }

  take(line: EventLogLine): void {
    if (line.kind === 'restart') this.known.set(line.node, line.checkpoint);
    else if (line.kind === 'install') this.known.set(line.node, line.index);
    else if (line.kind === 'configuration' || line.kind === 'apply') this.known.set(line.node, line.slot);
  }

  isVoid({ slot, ballot }: Pick<Proposal, 'slot' | 'ballot'>): boolean {
    return this.voidBallots.get(slot)?.includes(ballot) ?? false;
  }

  /** Returns true if the proposal is void. Without configurations in votes, it counts as soon as it is legal for the new members. */
  voidIfOutdated(proposal: Proposal, leader: string | null, isLegal: boolean): boolean {
    const known = leader === null ? Infinity : (this.known.get(leader) ?? 0);
    const isOutdated = this.isVoid(proposal) || this.chosen.some(({ slot, from }) => known < slot && from <= proposal.slot);
    if (isOutdated) this.setVoid(proposal, this.votesNameConfiguration || !isLegal);
    return this.isVoid(proposal);
  }

  private setVoid({ slot, ballot }: Proposal, isVoid: boolean): void {
    const others = (this.voidBallots.get(slot) ?? []).filter((other) => other !== ballot);
    this.voidBallots.set(slot, isVoid ? [...others, ballot] : others);
  }

  /** A leader may discard a reported change if a ballot in between proposed another entry: that proves that the change was not chosen. */
  mayDiscard(specification: PaxosVoting, reported: Proposal, ballot: Ballot): boolean {
    const overrules = (other: Proposal): boolean =>
      other.entry.value !== reported.entry.value &&
      compareBallots(reported.ballot, other.ballot) < 0 &&
      compareBallots(other.ballot, ballot) < 0;
    return this.areAllowed && reported.entry.members !== undefined && specification.proposalsIn(reported.slot).some(overrules);
  }

  /** Moves a change's first slot, and voids the proposals from there on. Returns such a slot if the old members have chosen it. */
  onChosen(specification: PaxosVoting, slot: number, entry: Entry): number | undefined {
    const from = slot + delayOf(entry);
    if (!this.areAllowed || entry.members === undefined) return undefined;
    specification.setConfiguration(slot, from, entry.members);
    if (delayOf(entry) >= specification.parameters.alpha) return undefined;
    this.chosen = [...this.chosen, { slot, from }];
    const laterSlots = [...specification.proposals.keys()].filter((later) => later >= from);
    const counts = (proposal: Proposal): boolean => !this.isVoid(proposal);
    for (const later of laterSlots) {
      for (const proposal of specification.proposalsIn(later)) this.setVoid(proposal, true);
      specification.proposals.delete(later);
      specification.votes.set(later, specification.votesIn(later).filter(counts));
    }
    if (laterSlots.length === 0) return undefined;
    for (const [ballot, reports] of specification.reports) {
      const kept = [...reports].map(
        ([node, r]) => [node, { ...r, votes: new Map([...r.votes].filter(([, vote]) => counts(vote))) }] as const,
      );
      specification.reports.set(ballot, new Map(kept));
    }
    return laterSlots.find((later) => specification.chosen.has(later));
  }
}
