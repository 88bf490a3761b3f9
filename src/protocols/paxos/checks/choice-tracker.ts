// Derives the chosen entries from votes, and checks I1 (agreement), I2 (one entry per ballot and slot) and I5 (a chosen entry stays
// chosen). It observes proposals and votes, never a node's internal state.
import { ChunkedArray } from '../../../base/chunked-array.ts';
import { appendAt, nodeName, phrase, byVocabulary, type EventNumber, type NodeId, type Slot } from '../../../base/index.ts';
import {
  formatEntryInFinding,
  formatEventPrefix,
  makeInvariantFinding,
  nodesInBitmask,
  formatNodesOrNobody,
  type InvariantFinding,
  type InvariantCheckCounts,
} from '../../../core/checks/findings.ts';
import {
  compareBallots,
  formatBallot,
  sameBallot,
  sameEntry,
  type Ballot,
  type Vote,
  type Entry,
  type Configuration,
  type QuorumSettings,
} from '../../../consensus/index.ts';
import { slotWords, type SlotWords } from './slot-words.ts';

/** A slot's chosen entry, set by the first quorum of votes in one ballot. Immutable. */
export interface ChosenEntry extends Vote {
  readonly event: EventNumber;
  readonly voters: number;
}

export interface ObservedVote extends Vote {
  /** Set if rule code has stored this vote in response to an Accept with another ballot or entry. It is then no evidence of a proposal. */
  readonly isAltered?: true;
}

interface Proposal extends ObservedVote {
  readonly by: NodeId;
  readonly event: EventNumber;
}

/** One ballot's proposal in one slot, with a bitmask of its voters. Mutated only by `ChosenEntryTracker`. */
interface Tally extends Proposal {
  voters: number;
}

/** Mutable; copy with `clone()`. */
export class ChosenEntryTracker {
  private chosen = new ChunkedArray<ChosenEntry>();
  /** Vote counts for slots that are not chosen yet or have proposals from several ballots. */
  private open = new Map<Slot, Tally[]>();
  private members: MembershipTracker;
  /** Slots through this index are checkpointed on every node and have been discarded. */
  private floor: Slot = 0;
  private prefix: Slot = 0;

  private readonly isOneValue: boolean;

  constructor(members: MembershipTracker, isOneValue = false) {
    this.isOneValue = isOneValue;
    this.members = members;
  }

  /** The end of the contiguous chosen prefix. */
  chosenPrefix(): Slot {
    while (this.chosen.get(this.prefix + 1) !== undefined) this.prefix++;
    return this.prefix;
  }

  /** Whether the slot was discarded because every node has it in a durable checkpoint. */
  isForgotten(slot: Slot): boolean {
    return slot <= this.floor;
  }

  /** Discards the slots through `index`, which every node must have in a durable checkpoint. */
  forget(index: Slot): void {
    this.chosenPrefix();
    const upTo = Math.min(index, this.prefix);
    if (upTo <= this.floor) return;
    this.floor = upTo;
    this.chosen.forget(upTo + 1);
    for (const slot of this.open.keys()) if (slot <= upTo) this.open.delete(slot);
  }

  /** Marks all slots through `index` as chosen, even if their entries are gone. Used when a run starts from existing disks. */
  assumePrefix(index: Slot): void {
    this.prefix = Math.max(this.prefix, index);
  }

  /** Returns the membership history implied by the chosen configurations. */
  memberships(): MembershipTracker {
    return this.members;
  }

  get(slot: Slot): ChosenEntry | undefined {
    return this.chosen.get(slot);
  }

  /** Returns the highest chosen slot. */
  last(): Slot {
    return Math.max(this.chosen.length - 1, 0);
  }

  /** Invariants I2, I5: checks an entry that node `by` proposed or wrote a vote for. */
  onProposal(
    by: NodeId,
    vote: ObservedVote & { readonly slot: Slot },
    event: EventNumber,
    tried: InvariantCheckCounts,
  ): InvariantFinding | null {
    const { ballot, slot, entry } = vote;
    tried.I2!++;
    if (slot <= this.floor || this.members.isObsolete(slot, vote)) return null;
    const c = this.chosen.get(slot);
    if (c !== undefined) {
      tried.I5!++;
      if (c.entry === entry) return null;
      const order = compareBallots(ballot, c.ballot);
      if (order >= 0 && sameEntry(c.entry, entry)) return null;
      if (order === 0) return twoEntriesFinding(slotWords(slot, this.isOneValue), { ...c, by: c.ballot.node }, { ...vote, by, event });
      const conflict = this.recordProposal(by, slot, vote, event); // The agreement check (invariant I1) may still need to count this proposal's votes.
      return order > 0 ? conflictingProposalFinding(slotWords(slot, this.isOneValue), c, { ...vote, by, event }) : conflict;
    }
    return this.recordProposal(by, slot, vote, event);
  }

  /** Whether the slot is open and this vote has not been counted. */
  needsVote(by: NodeId, ballot: Ballot, slot: Slot): boolean {
    return slot > this.floor && this.chosen.get(slot) === undefined && ((this.tally(slot, ballot)?.voters ?? 0) & (1 << by)) === 0;
  }

  /** Invariant I1: counts a vote of node `by`. Returns the chosen entry if this vote completes the first quorum. */
  onVote(by: NodeId, ballot: Ballot, slot: Slot, event: EventNumber, tried: InvariantCheckCounts): InvariantFinding | ChosenEntry | null {
    tried.I1!++;
    if (slot <= this.floor) return null;
    const c = this.chosen.get(slot);
    if (c !== undefined && sameBallot(c.ballot, ballot)) return null;
    const tally = this.tally(slot, ballot);
    if (tally === undefined) return null; // A higher ballot re-proposed the chosen entry.
    tally.voters |= 1 << by;
    if (!this.members.isQuorum(slot, tally.voters) || this.members.isObsolete(slot, tally)) return null;
    if (c === undefined) return this.choose(slot, tally, event, tried);
    return sameEntry(c.entry, tally.entry) ? null : twoChosenFinding(slotWords(slot, this.isOneValue), c, tally, event);
  }

  /** Counts a vote only for its own entry, and checks nothing. Unlike `onVote`, this stays correct after one ballot has proposed two entries. */
  onSyncedVote(by: NodeId, vote: Vote & { readonly slot: Slot }, event: EventNumber, tried: InvariantCheckCounts): void {
    const { slot, ballot, entry, configuration = 0 } = vote;
    if (slot <= this.floor || this.chosen.get(slot) !== undefined || this.members.isObsolete(slot, vote)) return;
    let tally = this.open.get(slot)?.find((t) => sameBallot(t.ballot, ballot) && sameEntry(t.entry, entry));
    if (tally === undefined) {
      tally = { ballot, entry, configuration, by, event, voters: 0 };
      appendAt(this.open, slot, tally);
    }
    tally.voters |= 1 << by;
    if (this.members.isQuorum(slot, tally.voters)) this.choose(slot, tally, event, tried);
  }

  /** Records an entry that the initial disks show to be chosen, even though they lack a quorum of votes for it. */
  assume(slot: Slot, choice: ChosenEntry): void {
    if (this.chosen.get(slot) !== undefined) return;
    this.chosen.set(slot, choice);
    if (choice.entry.type === 'configuration') this.members.onChosen(slot, choice.entry);
  }

  /** Describes the votes cast in a slot so far. */
  describeVotes(slot: Slot): string {
    const c = this.chosen.get(slot);
    if (c !== undefined) return formatVotes(c);
    const voted = (this.open.get(slot) ?? []).filter((t) => t.voters !== 0);
    return voted.length === 0 ? `no node has ${phrase('voted')}` : voted.map((t) => `only ${formatVotes(t)}`).join('; ');
  }

  clone(members = this.members.clone()): ChosenEntryTracker {
    const copy = new ChosenEntryTracker(members, this.isOneValue);
    copy.floor = this.floor;
    copy.prefix = this.prefix;
    copy.chosen = this.chosen.clone();
    for (const [slot, tallies] of this.open)
      copy.open.set(
        slot,
        tallies.map((t) => ({ ...t })),
      );
    return copy;
  }

  private tally(slot: Slot, ballot: Ballot): Tally | undefined {
    const tallies = this.open.get(slot);
    if (tallies !== undefined) for (const t of tallies) if (sameBallot(t.ballot, ballot)) return t;
    return undefined;
  }

  private recordProposal(by: NodeId, slot: Slot, vote: ObservedVote, event: EventNumber): InvariantFinding | null {
    const { ballot, entry, configuration = 0, isAltered } = vote;
    const known = this.tally(slot, ballot);
    if (known !== undefined)
      return known.entry === entry || sameEntry(known.entry, entry)
        ? null
        : twoEntriesFinding(slotWords(slot, this.isOneValue), known, { ...vote, by, event });
    const tally = { ballot, entry, configuration, by, event, voters: 0 };
    appendAt(this.open, slot, isAltered ? { ...tally, isAltered } : tally);
    return null;
  }

  private choose(slot: Slot, t: Tally, event: EventNumber, tried: InvariantCheckCounts): InvariantFinding | ChosenEntry {
    const choice: ChosenEntry = { ballot: t.ballot, entry: t.entry, event, voters: t.voters };
    this.chosen.set(slot, choice);
    if (t.entry.type === 'configuration') this.members.onChosen(slot, t.entry);
    const tallies = this.open.get(slot)!;
    if (tallies.length === 1) this.open.delete(slot);
    for (const other of tallies) {
      tried.I5!++;
      if (compareBallots(other.ballot, t.ballot) > 0 && !sameEntry(other.entry, t.entry) && !this.members.isObsolete(slot, other))
        return conflictingProposalFinding(slotWords(slot, this.isOneValue), choice, other);
    }
    return choice;
  }
}

const formatVotes = ({ voters, entry, ballot }: ChosenEntry): string =>
  `${formatNodesOrNobody(nodesInBitmask(voters))} ${phrase('voted for')} ${formatEntryInFinding(entry)} ${phrase('in ballot')} ${formatBallot(ballot)}`;

const chosenFact = (words: SlotWords, c: ChosenEntry): string =>
  `${formatEventPrefix(c.event)} ${formatEntryInFinding(c.entry)} was chosen${words.inSlot}, with ${phrase('votes:counted')} from ${formatNodesOrNobody(nodesInBitmask(c.voters))} ${phrase('in ballot')} ${formatBallot(c.ballot)}.`;

function twoChosenFinding(words: SlotWords, c: ChosenEntry, t: Tally, event: EventNumber): InvariantFinding {
  return makeInvariantFinding(
    'I1',
    nodesInBitmask(c.voters | t.voters),
    words.slot,
    `Two ${words.entries} are chosen${words.inSlot}: ${formatEntryInFinding(c.entry)} and ${formatEntryInFinding(t.entry)}.`,
    chosenFact(words, c),
    chosenFact(words, { ...t, event }),
  );
}

const describeAlteredVote = (words: SlotWords, { by }: Proposal): string =>
  `${nodeName(by)} has stored ${phrase('a vote')}${words.inSlot} that differs from the Accept that it received.`;

const proposalFact = (words: SlotWords, { event, by, entry, ballot, isAltered }: Proposal): string =>
  `${formatEventPrefix(event)} ${nodeName(by)} ${isAltered ? 'stored' : 'proposed or accepted'} ${formatEntryInFinding(entry)}${words.forSlot} ${phrase('in ballot')} ${formatBallot(ballot)}.`;

function twoEntriesFinding(words: SlotWords, known: Proposal, second: Proposal): InvariantFinding {
  const { by, entry, event } = second;
  const altered = [second, known].find(({ isAltered }) => isAltered);
  if (altered !== undefined)
    return makeInvariantFinding(
      'I2',
      [known.by, by],
      words.slot,
      describeAlteredVote(words, altered),
      proposalFact(words, known),
      proposalFact(words, second),
    );
  return makeInvariantFinding(
    'I2',
    [known.by, by],
    words.slot,
    `${phrase('Ballot:attempt')} ${formatBallot(known.ballot)} ${byVocabulary('proposes', 'has')} two different ${words.entries}${words.inSlot}.`,
    proposalFact(words, known),
    `${formatEventPrefix(event)} ${nodeName(by)} proposes or accepts ${formatEntryInFinding(entry)}${words.forSameSlot} ${phrase('in:ballot')} the same ${phrase('ballot')}.`,
  );
}

function conflictingProposalFinding(words: SlotWords, c: ChosenEntry, proposal: Proposal): InvariantFinding {
  const { by, ballot, entry, event, isAltered } = proposal;
  const nodes = [by, ...nodesInBitmask(c.voters)];
  if (isAltered)
    return makeInvariantFinding(
      'I5',
      nodes,
      words.slot,
      describeAlteredVote(words, proposal),
      chosenFact(words, c),
      proposalFact(words, proposal),
    );
  return makeInvariantFinding(
    'I5',
    nodes,
    words.slot,
    `A higher ${byVocabulary('ballot proposes', 'proposal has')} ${words.otherThanChosen}.`,
    chosenFact(words, c),
    `${formatEventPrefix(event)} ${nodeName(by)} proposes ${formatEntryInFinding(entry)}${words.inSlot} with the higher ${phrase('ballot')} ${formatBallot(ballot)}.`,
  );
}

// Tracks each slot's members from the chosen configurations (rule M1), so that the checks can count quorums independently of the protocol.

/** Mutable; copy with `clone()`. */
export class MembershipTracker {
  private list: readonly Configuration[];
  private readonly sizes: QuorumSettings;
  private readonly votesNameConfiguration: boolean;

  constructor(members: readonly NodeId[], sizes: QuorumSettings, votesNameConfiguration = false) {
    this.sizes = sizes;
    this.votesNameConfiguration = votesNameConfiguration;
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
    return this.votesNameConfiguration && (vote.configuration ?? 0) < this.configurationAt(slot).slot;
  }

  /** Rules F1, F3: a quorum is a majority, unless a size is configured and the cluster has its initial size. */
  isQuorum(slot: Slot, voters: number, phase: 'phase1' | 'phase2' = 'phase2'): boolean {
    if (this.sizes.smallerQuorums?.[phase].some((quorum) => (voters & quorum) === quorum)) return true;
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
    const copy = new MembershipTracker([], this.sizes, this.votesNameConfiguration);
    copy.list = this.list;
    return copy;
  }

  configurationAt(slot: Slot): Configuration {
    let i = this.list.length - 1;
    while (i > 0 && this.list[i]!.from > slot) i--;
    return this.list[i]!;
  }
}
