// Searches for a history of all slots. The slots depend on each other only through Phase 1, because a leader uses one set of promises for
// every slot. The search fixes that set for one ballot after another, and repeats the search of each slot that used a different set.
import { memoizeByObject } from '../../../base/index.ts';
import { votersAt, type Rank, type SlotVotes, type TableModel } from './table-model.ts';
import { countNodes, isSubset, nodesWhere, setOfNode, type NodeSet } from './node-sets.ts';
import {
  findSlotHistory,
  proposalFilterOf,
  type SearchBudget,
  type SlotConstraints,
  type SlotHistory,
  type SlotProposal,
} from './slot-history.ts';

/** The search budget of a table. It is divided among the distinct slots, so that a long table takes no longer to answer. */
const TABLE_STEPS = 60_000;
const MIN_SHARES = 5;

export interface TableHistory {
  /** The Phase 1 quorum of each ballot that has a proposal. */
  readonly quorums: ReadonlyMap<Rank, NodeSet>;
  /** Element 0 is slot 1. */
  readonly slots: readonly SlotHistory[];
}

interface TableConstraints {
  readonly allowsQuorum?: (rank: Rank, quorum: NodeSet) => boolean;
  /** A history of the table. The search first tries to keep its quorums. */
  readonly start?: TableHistory | null;
  /** A slot whose history must satisfy further constraints. */
  readonly focus?: { readonly votes: SlotVotes; readonly constraints: SlotConstraints };
}

interface HistoryRequest<T> extends TableConstraints {
  /** Lets a range of unlisted ballots have several values and quorums. The result may then be no real history, but a failure is a proof. */
  readonly widensRanges?: boolean;
  /** Turns a history into the result, or returns null to continue the search. */
  readonly accept: (history: TableHistory) => T | null;
}

const patternOf = memoizeByObject(
  ({ ranks, values }: SlotVotes): string => `${ranks.join()} ${values.map((value) => values.indexOf(value)).join()}`,
);

/** Returns the first slot of each group of slots whose votes differ only in the names of their values. */
export function distinctSlots({ slots }: TableModel): SlotVotes[] {
  const first = new Map<string, SlotVotes>();
  for (const votes of slots) if (!first.has(patternOf(votes))) first.set(patternOf(votes), votes);
  return [...first.values()];
}

/** Returns the result for the first history that the request accepts, or null if the search finds none within the budget. */
export const findTableHistory = <T>(model: TableModel, request: HistoryRequest<T>, budget: SearchBudget): T | null =>
  new TableSearch(model, request, budget).run();

export const anyHistoryOf = memoizeByObject((model: TableModel): TableHistory | null =>
  findTableHistory(model, { accept: (history) => history }, { steps: TABLE_STEPS }),
);

export const budgetForClaim = (model: TableModel): SearchBudget => ({
  steps: TABLE_STEPS / Math.max(MIN_SHARES, distinctSlots(model).length),
});

const candidatesOf = memoizeByObject<TableModel, Map<Rank, readonly NodeSet[]>>(() => new Map());

/** Like `findTableHistory`, but `none` is a proof, which also covers the ballots that the model omits. */
export function decideTableHistory(
  model: TableModel,
  constraints: TableConstraints,
  budget: SearchBudget,
): TableHistory | 'none' | 'unknown' {
  const find = (widensRanges: boolean): TableHistory | null =>
    findTableHistory(model, { ...constraints, start: anyHistoryOf(model), widensRanges, accept: (history) => history }, budget);
  return find(false) ?? (find(true) === null && budget.steps > 0 ? 'none' : 'unknown');
}

class TableSearch<T> {
  private readonly model: TableModel;
  private readonly request: HistoryRequest<T>;
  private readonly budget: SearchBudget;
  private readonly slots: readonly SlotVotes[];
  /** How often all quorums of a ballot have failed. Fixing such ballots first finds the dead ends early. */
  private readonly failures = new Map<Rank, number>();

  constructor(model: TableModel, request: HistoryRequest<T>, budget: SearchBudget) {
    this.model = model;
    this.request = request;
    this.budget = budget;
    this.slots = distinctSlots(request.focus === undefined ? model : { ...model, slots: [request.focus.votes, ...model.slots] });
  }

  run(): T | null {
    const { start, focus, allowsQuorum = () => true } = this.request;
    if (!start) return this.extend(new Map(), []);
    const isAllowed = ({ rank, quorum }: SlotProposal): boolean => allowsQuorum(rank, quorum);
    const previous = this.slots.map((votes) => (votes === focus?.votes ? undefined : start.slots[votes.slot - 1]));
    const usable = previous.map((history) => (history?.every(isAllowed) === true ? history : undefined));
    return (
      this.extend(new Map([...start.quorums].filter(([rank, quorum]) => allowsQuorum(rank, quorum))), usable) ??
      this.extend(new Map(), usable)
    );
  }

  /** `previous` has a history for some of the distinct slots, found before the last quorum was fixed. */
  private extend(quorums: TableHistory['quorums'], previous: readonly (SlotHistory | undefined)[]): T | null {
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

  private solveSlots(quorums: TableHistory['quorums'], previous: readonly (SlotHistory | undefined)[]): SlotHistory[] | null {
    const quorumsAt = (rank: Rank): readonly NodeSet[] => (quorums.has(rank) ? [quorums.get(rank)!] : this.candidatesAt(rank));
    const { focus, widensRanges = false } = this.request;
    const histories: SlotHistory[] = [];
    for (const [i, votes] of this.slots.entries()) {
      const isValid = previous[i]?.every((p) => (quorums.get(p.rank) ?? p.quorum) === p.quorum) === true;
      const constraints = { ...(votes === focus?.votes && focus.constraints), quorumsAt, widensRanges };
      const history = isValid ? previous[i]! : findSlotHistory(this.model, votes, constraints, this.budget);
      if (typeof history === 'string') return null;
      histories.push(history);
    }
    return histories;
  }

  private candidatesAt(rank: Rank): readonly NodeSet[] {
    const known = candidatesOf(this.model);
    if (!known.has(rank)) known.set(rank, this.listCandidates(rank));
    return known.get(rank)!.filter((quorum) => this.request.allowsQuorum?.(rank, quorum) !== false);
  }

  // Lists the quorums that no slot rules out by itself. The most plausible come first: those that need few and low overwritten votes, then
  // the smallest, then those with the ballot's owner and voters.
  private listCandidates(rank: Rank): readonly NodeSet[] {
    const { model } = this;
    const { eligible, ballot, isListed } = model.ballots[rank]!;
    const voted = this.slots.filter((votes) => votes.ranks.includes(rank));
    const owner = isListed && ballot.node > 0 ? setOfNode(ballot.node) : 0;
    const promisers = nodesWhere(model.promises, (promise) => promise === rank);
    const involved = voted.reduce((all, votes) => all | votersAt(votes, rank), promisers);
    const rated = model.quorumsOfAnySize.flatMap((quorum) => {
      if (!isSubset(quorum, eligible)) return [];
      const slotCosts = voted.reduce((sum, votes) => sum + proposalFilterOf(model, votes).quorumCost(rank, quorum), 0);
      // The cost compares these counts in order. Each count is below 16.
      const cost = [quorum, owner & ~quorum, quorum & ~involved].reduce((total, nodes) => 16 * total + countNodes(nodes), slotCosts);
      return cost === Infinity ? [] : [{ quorum, cost }];
    });
    return rated.sort((a, b) => a.cost - b.cost).map(({ quorum }) => quorum);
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
