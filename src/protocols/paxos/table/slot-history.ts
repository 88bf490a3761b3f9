// Searches for a history of one slot that ends with the table's votes.
//
// Every run of Paxos can be reordered so that its ballots run one after another in ascending order. A history therefore consists of each
// ballot's Phase 1 quorum, value and voters. The search starts with the table's votes and justifies them from the highest ballot down: the
// highest vote that the quorum reported must have the ballot's value (rule L3). If no visible vote does, the search adds a vote that its
// node later overwrote, and justifies that vote in turn.
import { highestRankAmong, NO_RANK, valueAt, votedRanks, votersAt, type Rank, type SlotVotes, type TableModel } from './table-model.ts';
import { countNodes, isSubset, listNodes, nodesWhere, setOfNode, type NodeSet } from './node-sets.ts';

export interface SlotProposal {
  readonly rank: Rank;
  readonly value: string;
  /** All voters, including nodes that later overwrote the vote. */
  readonly voters: NodeSet;
  /** The nodes whose promises the leader used. */
  readonly quorum: NodeSet;
}

/** A proposal whose quorum the search has yet to find. */
type PendingProposal = Omit<SlotProposal, 'quorum'>;

/** The proposals of one slot, highest ballot first. */
export type SlotHistory = readonly SlotProposal[];

/** The number of steps that one or more searches may still take. Mutable. */
export interface SearchBudget {
  steps: number;
}

export interface SlotConstraints {
  /** Returns the Phase 1 quorums that a ballot may use. By default, it may use any eligible nodes. */
  readonly quorumsAt?: (rank: Rank) => readonly NodeSet[];
  /** A value that must not get a Phase 2 quorum in any ballot. */
  readonly unchosenValue?: string;
  /** A ballot that must have no overwritten votes for `unchosenValue`. */
  readonly excludedRank?: Rank;
  /** Overwritten votes that the history must contain. Without voters, it must contain only the proposal. */
  readonly requiredVotes?: PendingProposal;
  /**
   * The model represents a range of ballots that the table does not list by one ballot. If true, that ballot may propose several values,
   * as the ballots of the range could. A history found this way may be invalid, but finding none proves that none exists.
   */
  readonly widensRanges?: boolean;
}

type SlotSearchResult = SlotHistory | 'none' | 'out-of-budget';

export const findSlotHistory = (
  model: TableModel,
  votes: SlotVotes,
  constraints: SlotConstraints,
  budget: SearchBudget,
): SlotSearchResult => new SlotSearch(model, votes, constraints, budget).run();

/** Like `findSlotHistory`, but `none` also covers the ballots that the model omits. */
export function decideSlotHistory(
  model: TableModel,
  votes: SlotVotes,
  constraints: SlotConstraints,
  budget: SearchBudget,
): SlotHistory | 'none' | 'unknown' {
  const found = findSlotHistory(model, votes, constraints, budget);
  if (found !== 'none') return found === 'out-of-budget' ? 'unknown' : found;
  return findSlotHistory(model, votes, { ...constraints, widensRanges: true }, budget) === 'none' ? 'none' : 'unknown';
}

/** A partial history. */
interface SearchState {
  /** The proposals that still need a quorum, highest ballot first. */
  readonly pending: readonly PendingProposal[];
  /** Each ban forbids votes of some nodes above a ballot, because these nodes reported no such vote to a higher ballot. */
  readonly bans: readonly { readonly nodes: NodeSet; readonly above: Rank }[];
  /** The last widened range in which the search has placed a proposal before all others of that range. */
  readonly startedRange: Rank;
}

class SlotSearch {
  private readonly model: TableModel;
  private readonly votes: SlotVotes;
  private readonly constraints: SlotConstraints;
  private readonly budget: SearchBudget;
  private readonly filter: ProposalFilter;
  /** The keys of the partial histories that could not be completed. */
  private readonly failedStates = new Set<string>();

  constructor(model: TableModel, votes: SlotVotes, constraints: SlotConstraints, budget: SearchBudget) {
    this.model = model;
    this.votes = votes;
    this.constraints = constraints;
    this.budget = budget;
    this.filter = proposalFilterOf(model, votes);
  }

  run(): SlotSearchResult {
    const { votes } = this;
    const { requiredVotes } = this.constraints;
    const visible = votedRanks(votes).map((rank) => ({ rank, value: valueAt(votes, rank)!, voters: votersAt(votes, rank) }));
    const pending = visible.reverse();
    const start = requiredVotes === undefined ? pending : withVotes(pending, requiredVotes);
    if (!start.every((p) => this.filter.allows(p.rank, p.value) && !this.isForbiddenChoice(p))) return 'none';
    return this.justify({ pending: start, bans: [], startedRange: NO_RANK }) ?? (this.budget.steps <= 0 ? 'out-of-budget' : 'none');
  }

  private justify(state: SearchState): SlotHistory | null {
    const proposal = state.pending[0];
    if (proposal === undefined) return [];
    if (this.failedStates.size > 0 && this.failedStates.has(this.keyOf(state))) return null;
    for (const [quorum, next] of this.justifications(state)) {
      if (--this.budget.steps <= 0) return null;
      const earlier = this.justify(next);
      if (earlier !== null) return [{ ...proposal, quorum }, ...earlier];
    }
    this.failedStates.add(this.keyOf(state));
    return null;
  }

  // Yields the quorums that justify the first pending proposal, each with the state that remains. The source is the ballot of the highest
  // reported vote. Existing votes are tried first. An added vote goes into the lowest ballot first, so that it rarely needs another one.
  private *justifications({ pending, bans, startedRange }: SearchState): Generator<readonly [NodeSet, SearchState]> {
    const { rank, value } = pending[0]!;
    const rest = pending.slice(1);
    const isWidened = this.isWidened(rank);
    const overwriters = nodesWhere(this.votes.ranks, (r) => r >= rank);
    const choices = (
      source: Rank,
      quorums: readonly NodeSet[],
      remaining: readonly PendingProposal[],
    ): (readonly [NodeSet, SearchState])[] => {
      // A ban matters only for nodes that can have overwritten votes, and only if a ballot lies between the source and the proposal.
      const affected = source === rank - 1 && !isWidened ? 0 : overwriters;
      return leastRestrictive(quorums, affected).flatMap((quorum) => {
        // Only the first value of a range can have a quorum with all possible voters. Such a quorum would report the first value's vote.
        const mustBeFirst = isWidened && isSubset(overwriters, quorum);
        if (mustBeFirst && startedRange === rank) return [];
        const ban = { nodes: quorum & affected, above: source };
        return [[quorum, { pending: remaining, bans: [...bans, ban], startedRange: mustBeFirst ? rank : startedRange }] as const];
      });
    };
    const { eligible } = this.model.ballots[rank]!;
    let quorums = this.constraints.quorumsAt?.(rank) ?? this.model.quorums.filter((q) => isSubset(q, eligible));
    const sources: { source: Rank; proposals: readonly PendingProposal[]; reporters: NodeSet; quorums: readonly NodeSet[] }[] = [];
    for (let source = rank - 1; source >= 0 && quorums.length > 0; source--) {
      const proposals = rest.filter((p) => p.rank === source);
      const reporters = proposals.find((p) => p.value === value)?.voters ?? 0;
      if (reporters !== 0) yield* choices(source, withAnyOf(quorums, reporters), rest);
      sources.push({ source, proposals, reporters, quorums });
      for (const { voters } of proposals) quorums = quorums.filter((q) => (q & voters) === 0);
    }
    yield* choices(NO_RANK, quorums, rest);
    for (const { source, proposals, reporters, quorums: usable } of sources.reverse()) {
      if (!this.mayAddVote(source, value, proposals)) continue;
      for (const voters of listNodes(overwriters & ~reporters & ~bannedAt(bans, source)).map(setOfNode))
        if (!this.isForbiddenChoice({ rank: source, value, voters: reporters | voters }))
          yield* choices(source, withAnyOf(usable, voters), withVotes(rest, { rank: source, value, voters }));
    }
  }

  private mayAddVote(rank: Rank, value: string, proposals: readonly PendingProposal[]): boolean {
    const isExcluded = rank === this.constraints.excludedRank && value === this.constraints.unchosenValue;
    return (this.isWidened(rank) || (!isExcluded && proposals.every((p) => p.value === value))) && this.filter.allows(rank, value);
  }

  private isWidened(rank: Rank): boolean {
    return this.constraints.widensRanges === true && this.model.ballots[rank]!.isRange;
  }

  private isForbiddenChoice({ rank, value, voters }: PendingProposal): boolean {
    return value === this.constraints.unchosenValue && countNodes(voters) >= this.model.quorum2 && !this.isWidened(rank);
  }

  private keyOf({ pending, bans, startedRange }: SearchState): string {
    const lowestBans = this.votes.ranks.map((_, i) =>
      bans.reduce((lowest, { nodes, above }) => (((nodes >> i) & 1) === 1 ? Math.min(lowest, above) : lowest), pending[0]!.rank),
    );
    return `${startedRange === pending[0]!.rank} ${lowestBans.join()} ${pending.map((p) => `${p.rank} ${p.voters} ${p.value}`).join('\n')}`;
  }
}

const withAnyOf = (quorums: readonly NodeSet[], nodes: NodeSet): NodeSet[] => quorums.filter((q) => (q & nodes) !== 0);

const bannedAt = (bans: SearchState['bans'], rank: Rank): NodeSet => bans.reduce((all, b) => (rank > b.above ? all | b.nodes : all), 0);

function withVotes(pending: readonly PendingProposal[], added: PendingProposal): readonly PendingProposal[] {
  const same = pending.find((p) => p.rank === added.rank && p.value === added.value);
  const merged = { ...added, voters: added.voters | (same?.voters ?? 0) };
  return [...pending.filter((p) => p !== same), merged].sort((a, b) => b.rank - a.rank);
}

/** Keeps only the quorums whose `affected` nodes form a minimal set. Any other quorum would forbid more votes. */
function leastRestrictive(quorums: readonly NodeSet[], affected: NodeSet): NodeSet[] {
  const kept: NodeSet[] = [];
  for (const quorum of quorums.toSorted((a, b) => countNodes(a & affected) - countNodes(b & affected)))
    if (!kept.some((other) => isSubset(other & affected, quorum))) kept.push(quorum);
  return kept;
}

// A quick test of whether a ballot can have proposed a value in a slot (rule L3). The test ignores that an overwritten vote also
// constrains other ballots, so only a negative result is conclusive.

export class ProposalFilter {
  private readonly model: TableModel;
  private readonly votes: SlotVotes;
  private readonly results = new Map<string, boolean>();

  constructor(model: TableModel, votes: SlotVotes) {
    this.model = model;
    this.votes = votes;
  }

  /** Whether the visible votes alone justify the proposal. */
  allowsDirectly(rank: Rank, value: string): boolean {
    const { ranks, values } = this.votes;
    const { eligible } = this.model.ballots[rank]!;
    const isSource = (r: Rank, i: number): boolean => r < rank && values[i] === value && ((eligible >> i) & 1) === 1;
    return this.hasQuorumBelow(rank, Math.max(NO_RANK, ...ranks.filter(isSource)));
  }

  allows(rank: Rank, value: string): boolean {
    const key = `${rank} ${value}`;
    const allowed = this.results.get(key) ?? (this.allowsDirectly(rank, value) || this.allowsByOverwrittenVote(rank, value));
    this.results.set(key, allowed);
    return allowed;
  }

  /**
   * Rates how easily a quorum justifies the table's votes in a ballot: 0 if the visible votes do, Infinity if nothing can, and otherwise
   * the lowest ballot that the necessary overwritten vote can have.
   */
  quorumCost(rank: Rank, quorum: NodeSet): number {
    const { votes } = this;
    const value = valueAt(votes, rank);
    const settled = quorum & nodesWhere(votes.ranks, (r) => r < rank);
    const highest = highestRankAmong(votes, settled);
    if (value === null || (valueAt(votes, highest) ?? value) === value) return 0;
    for (let source = rank - 1; source > highest && settled !== quorum; source--) if (this.canHave(source, value)) return highest + 1;
    return Infinity;
  }

  private canHave(rank: Rank, value: string): boolean {
    return (valueAt(this.votes, rank) ?? value) === value && this.allows(rank, value);
  }

  private allowsByOverwrittenVote(rank: Rank, value: string): boolean {
    for (let source = rank - 1; source >= 0 && this.hasQuorumBelow(rank, source); source--) if (this.canHave(source, value)) return true;
    return false;
  }

  // Whether a quorum can have promised `rank` without reporting a visible vote above `source`.
  private hasQuorumBelow(rank: Rank, source: Rank): boolean {
    const compatible = nodesWhere(this.votes.ranks, (r) => r <= source || r >= rank);
    return countNodes(compatible & this.model.ballots[rank]!.eligible) >= this.model.quorum1;
  }
}

const FILTERS = new WeakMap<SlotVotes, ProposalFilter>();

/** Returns the slot's filter, which caches its results. */
export function proposalFilterOf(model: TableModel, votes: SlotVotes): ProposalFilter {
  if (!FILTERS.has(votes)) FILTERS.set(votes, new ProposalFilter(model, votes));
  return FILTERS.get(votes)!;
}
