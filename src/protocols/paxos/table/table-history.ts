// Searches for a history of all slots. The slots depend on each other only through Phase 1, because a leader uses one set of promises for
// every slot. The search fixes that set for one ballot after another, and repeats the search of each slot that used a different set.
import { countNodes, isSubset, nodesWhere, setOfNode, type NodeSet } from './node-sets.ts';
import { proposalFilterOf } from './proposal-filter.ts';
import { findSlotHistory, type SearchBudget, type SlotHistory } from './slot-history.ts';
import { votersAt, type Rank, type SlotVotes, type TableModel } from './table-model.ts';

export interface TableHistory {
  /** The Phase 1 quorum of each ballot that has a proposal. */
  readonly quorums: ReadonlyMap<Rank, NodeSet>;
  /** Element 0 is slot 1. */
  readonly slots: readonly SlotHistory[];
}

interface HistoryRequest<T> {
  readonly allowsQuorum?: (rank: Rank, quorum: NodeSet) => boolean;
  /** Lets a range of unlisted ballots have several values and quorums. The result may then be no real history, but a failure is a proof. */
  readonly widensRanges?: boolean;
  /** Turns a history into the result, or returns null to continue the search. */
  readonly accept: (history: TableHistory) => T | null;
}

const patternOf = ({ ranks, values }: SlotVotes): string => `${ranks.join()} ${values.map((value) => values.indexOf(value)).join()}`;

/** Returns the first slot of each group of slots whose votes differ only in the names of their values. */
export function distinctSlots({ slots }: TableModel): SlotVotes[] {
  const first = new Map<string, SlotVotes>();
  for (const votes of slots) if (!first.has(patternOf(votes))) first.set(patternOf(votes), votes);
  return [...first.values()];
}

/** Returns the result for the first history that the request accepts, or null if the search finds none within the budget. */
export const findTableHistory = <T>(model: TableModel, request: HistoryRequest<T>, budget: SearchBudget): T | null =>
  new TableSearch(model, request, budget).extend(new Map(), []);

class TableSearch<T> {
  private readonly model: TableModel;
  private readonly request: HistoryRequest<T>;
  private readonly budget: SearchBudget;
  private readonly slots: readonly SlotVotes[];
  private readonly candidates = new Map<Rank, readonly NodeSet[]>();
  /** How often all quorums of a ballot have failed. Fixing such ballots first finds the dead ends early. */
  private readonly failures = new Map<Rank, number>();

  constructor(model: TableModel, request: HistoryRequest<T>, budget: SearchBudget) {
    this.model = model;
    this.request = request;
    this.budget = budget;
    this.slots = distinctSlots(model);
  }

  /** `previous` has a history for each distinct slot, found before the last quorum was fixed. */
  extend(quorums: TableHistory['quorums'], previous: readonly SlotHistory[]): T | null {
    const histories = --this.budget.steps <= 0 ? null : this.solveSlots(quorums, previous);
    if (histories === null) return null;
    const used = new Set(histories.flatMap((history) => history.map((p) => p.rank)));
    const failuresOf = (rank: Rank): number => this.failures.get(rank) ?? 0;
    const [rank] = [...used]
      .filter((r) => !quorums.has(r) && !(this.request.widensRanges === true && this.model.ballots[r]!.isRange))
      .sort((a, b) => failuresOf(b) - failuresOf(a) || this.candidatesAt(a).length - this.candidatesAt(b).length || b - a);
    if (rank === undefined)
      return this.request.accept({ quorums: new Map([...quorums].filter(([r]) => used.has(r))), slots: this.expandToAllSlots(histories) });
    // A quorum that already justifies the ballot in one slot is the most likely to work for the other slots.
    const inUse = histories.flatMap((history) => history.filter((p) => p.rank === rank).map((p) => p.quorum));
    for (const quorum of new Set([...inUse, ...this.candidatesAt(rank)])) {
      const result = this.extend(new Map(quorums).set(rank, quorum), histories);
      if (result !== null || this.budget.steps <= 0) return result;
    }
    this.failures.set(rank, failuresOf(rank) + 1);
    return null;
  }

  private solveSlots(quorums: TableHistory['quorums'], previous: readonly SlotHistory[]): SlotHistory[] | null {
    const quorumsAt = (rank: Rank): readonly NodeSet[] => (quorums.has(rank) ? [quorums.get(rank)!] : this.candidatesAt(rank));
    const histories: SlotHistory[] = [];
    for (const [i, votes] of this.slots.entries()) {
      const isValid = previous[i]?.every((p) => (quorums.get(p.rank) ?? p.quorum) === p.quorum) === true;
      const history = isValid
        ? previous[i]!
        : findSlotHistory(this.model, votes, { quorumsAt, widensRanges: this.request.widensRanges === true }, this.budget);
      if (typeof history === 'string') return null;
      histories.push(history);
    }
    return histories;
  }

  // Lists the quorums that no slot rules out by itself. The most plausible come first: those that need few and low overwritten votes, then
  // the smallest, then those with the ballot's owner and voters.
  private candidatesAt(rank: Rank): readonly NodeSet[] {
    const known = this.candidates.get(rank);
    if (known !== undefined) return known;
    const { model } = this;
    const { eligible, ballot, isListed } = model.ballots[rank]!;
    const voted = this.slots.filter((votes) => votes.ranks.includes(rank));
    const owner = isListed && ballot.node > 0 ? setOfNode(ballot.node) : 0;
    const promisers = nodesWhere(model.promises, (promise) => promise === rank);
    const involved = voted.reduce((all, votes) => all | votersAt(votes, rank), promisers);
    const rated = model.quorumsOfAnySize.flatMap((quorum) => {
      if (!isSubset(quorum, eligible) || this.request.allowsQuorum?.(rank, quorum) === false) return [];
      const slotCosts = voted.reduce((sum, votes) => sum + proposalFilterOf(model, votes).quorumCost(rank, quorum), 0);
      // The cost compares these counts in order. Each count is below 16.
      const cost = [quorum, owner & ~quorum, quorum & ~involved].reduce((total, nodes) => 16 * total + countNodes(nodes), slotCosts);
      return cost === Infinity ? [] : [{ quorum, cost }];
    });
    const sorted = rated.sort((a, b) => a.cost - b.cost).map(({ quorum }) => quorum);
    this.candidates.set(rank, sorted);
    return sorted;
  }

  private expandToAllSlots(histories: readonly SlotHistory[]): SlotHistory[] {
    const indexOfPattern = new Map(this.slots.map((votes, i) => [patternOf(votes), i]));
    return this.model.slots.map((votes) => {
      const i = indexOfPattern.get(patternOf(votes))!;
      return renameValues(histories[i]!, this.slots[i]!, votes);
    });
  }
}

const renameValues = (history: SlotHistory, from: SlotVotes, to: SlotVotes): SlotHistory =>
  from === to ? history : history.map((p) => ({ ...p, value: to.values[from.values.indexOf(p.value)]! }));
