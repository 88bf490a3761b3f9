// Plans a run of Synod's engine that goes from empty disks to the table.
//
// The engine allows fewer histories than textbook Paxos. A leader uses its own promise and exactly one quorum, proposes in every slot that
// is not known to be chosen, fills gaps with no-ops, and votes for its proposals. The plan avoids unwanted votes by dropping Accepts, by
// crashing the leader before its fsync, and by letting the nodes learn of chosen slots. If no node can lead a plain-numbered ballot in this
// way, a separate proposer leads it (rule E10).
import type { Slot } from '../../../base/index.ts';
import { operationToValue } from '../../../core/table/table-value.ts';
import { compareBallots, higherBallot, NO_BALLOT, type Ballot } from '../../../consensus/index.ts';
import { nextBallot, NO_RANK, type Rank, type TableModel } from './table-model.ts';
import { countNodes, hasNode, listNodes, nodesWhere, setOfNode, type NodeSet } from './node-sets.ts';
import { findTableHistory, type TableHistory } from './table-history.ts';

/** The largest window of the engine. A planned leader makes all its proposals at once. */
const MAX_WINDOW = 64;
const SEARCH_STEPS = 4000;
/** Planning one history uses this many steps of the search budget. */
const STEPS_PER_PLAN = 20;
/** The value that a leader proposes in a slot that it must pass to reach a later slot. */
const FILLER_VALUE = 'other';

interface PlannedProposal {
  readonly slot: Slot;
  readonly value: string;
  /** True if a client sends the value. Otherwise the leader recovers it or fills a gap. */
  readonly isNew: boolean;
  readonly voters: NodeSet;
}

export interface PlannedBallot {
  readonly ballot: Ballot;
  /** The nodes whose promises reach the leader. Empty if the candidate crashes before it is elected. */
  readonly quorum: NodeSet;
  /** The nodes that promise the ballot, including those whose promise is lost. */
  readonly promisers: NodeSet;
  /** Proposals in consecutive slots. The leader is a voter in a prefix of them. */
  readonly proposals: readonly PlannedProposal[];
  /** If not 0, the leader stays up until all nodes know that the slots up to this one are chosen. */
  readonly commitIndex: Slot;
}

/** Returns the ballots of the run in order, or null if the search finds no such run. */
export function planEngineRun(model: TableModel): readonly PlannedBallot[] | null {
  // With a quorum of one, a candidate is elected before a command can reach it. With unsafe quorums, a violation could stop the run.
  if (model.slots.length > MAX_WINDOW || model.quorum1 === 1 || model.quorum1 + model.quorum2 <= model.nodes) return null;
  const budget = { steps: SEARCH_STEPS };
  const allowsQuorum = (rank: Rank, quorum: NodeSet): boolean => {
    const { ballot, isListed } = model.ballots[rank]!;
    return countNodes(quorum) === model.quorum1 && (!isListed || ballot.node === 0 || hasNode(quorum, ballot.node));
  };
  const accept = (history: TableHistory): readonly PlannedBallot[] | null => {
    budget.steps -= STEPS_PER_PLAN;
    return new RunPlanner(model, history).plan();
  };
  return findTableHistory(model, { allowsQuorum, accept }, budget);
}

/** Executes a history under the engine's rules. Mutable. */
class RunPlanner {
  private readonly model: TableModel;
  private readonly history: TableHistory;
  /** The latest vote of each node in each slot, indexed by slot - 1 and node - 1. */
  private readonly votes: { rank: Rank; value: string | null }[][];
  /** The highest round that each node has seen, including the separate proposer. */
  private readonly rounds: number[];
  private lastBallot: Ballot = NO_BALLOT;
  /** The slots that later leaders skip, because their quorum knows them to be chosen (rule L2). */
  private commitIndex: Slot = 0;

  constructor(model: TableModel, history: TableHistory) {
    this.model = model;
    this.history = history;
    this.votes = model.slots.map(({ ranks }) => ranks.map(() => ({ rank: NO_RANK, value: null })));
    this.rounds = Array.from({ length: model.nodes + 1 }, () => 0);
  }

  plan(): PlannedBallot[] | null {
    const planned: PlannedBallot[] = [];
    for (const [rank, { isListed }] of this.model.ballots.entries()) {
      if (!isListed && !this.history.quorums.has(rank)) continue;
      const next = this.planBallot(rank);
      if (next === null) return null;
      this.execute(rank, next);
      planned.push(next);
    }
    const matches = this.model.slots.every(({ ranks, values }, s) =>
      this.votes[s]!.every((v, i) => v.rank === ranks[i] && v.value === values[i]),
    );
    return matches ? planned : null;
  }

  private planBallot(rank: Rank): PlannedBallot | null {
    const quorum = this.history.quorums.get(rank) ?? 0;
    const proposals = quorum === 0 ? [] : this.planProposals(rank, quorum);
    if (proposals === null) return null;
    const voters = proposals.reduce((all, p) => all | p.voters, 0);
    const promisers = quorum | (nodesWhere(this.model.promises, (promise) => promise === rank) & ~voters);
    const leaders = (quorum === 0 ? this.model.ballots[rank]!.eligible : quorum) & this.model.replicas;
    const ballots = this.candidateBallots(rank, leaders).filter((b) => this.rounds[b.node - 1]! < b.round);
    // A leader that votes in a slot also votes in its earlier proposals. Those extra votes must be overwritten later.
    const options = ballots.flatMap((ballot) => {
      const last = proposals.findLastIndex((p) => hasNode(p.voters, ballot.node));
      const extra = proposals.filter((p, i) => i < last && !hasNode(p.voters, ballot.node));
      const isNatural = quorum === 0 ? hasNode(promisers, ballot.node) : last === proposals.length - 1;
      const cost = ballot.node > this.model.nodes ? 2 : 4 * extra.length + (isNatural ? 0 : 1);
      return extra.every((p) => this.model.slots[p.slot - 1]!.ranks[ballot.node - 1]! > rank) ? [{ ballot, last, cost }] : [];
    });
    const best = options.sort((a, b) => a.cost - b.cost)[0];
    if (best === undefined) return null;
    const withOwnVotes = proposals.map((p, i) => (i <= best.last ? { ...p, voters: p.voters | setOfNode(best.ballot.node) } : p));
    const commitIndex = best.last === proposals.length - 1 ? this.planCommitIndex(rank, best.ballot, withOwnVotes) : 0;
    return { ballot: best.ballot, quorum, promisers, proposals: withOwnVotes, commitIndex };
  }

  private planProposals(rank: Rank, quorum: NodeSet): PlannedProposal[] | null {
    const wanted = this.history.slots.map((history) => history.find((p) => p.rank === rank));
    const reported = this.votes.map((votes) => votes.filter((_, i) => hasNode(quorum, i + 1)).sort((a, b) => b.rank - a.rank)[0]!.value);
    const recovered = reported.findLastIndex((value) => value !== null) + 1;
    const length = Math.max(recovered, wanted.findLastIndex((p) => p !== undefined) + 1);
    const noOp = operationToValue(null);
    const proposals = wanted.slice(0, length).map((p, s) => ({
      slot: s + 1,
      value: s < recovered ? (reported[s] ?? noOp) : (p?.value ?? FILLER_VALUE),
      isNew: s >= recovered,
      voters: p?.voters ?? 0,
    }));
    const isPossible = proposals.every((p, s) => p.value === (wanted[s]?.value ?? p.value) && !(p.isNew && p.value === noOp));
    return isPossible ? proposals.slice(this.commitIndex) : null;
  }

  // The nodes learn of chosen slots only if a later leader follows and needs none of them. Heartbeats show the leader's round to every
  // node, so no further ballot of that round could start. A witness would not apply the slots.
  private planCommitIndex(rank: Rank, ballot: Ballot, proposals: readonly PlannedProposal[]): Slot {
    const { model, history } = this;
    const open = proposals.findIndex((p) => countNodes(p.voters) < model.quorum2);
    const last = (open < 0 ? proposals.at(-1) : proposals[open - 1])?.slot ?? 0;
    const isFinal = history.slots.slice(0, last).every(([highest]) => highest!.rank <= rank);
    const next = model.ballots.find((b, r) => r > rank && b.isListed)?.ballot;
    const helps = [...history.quorums.keys()].some((r) => r > rank) && next!.round > ballot.round;
    return isFinal && helps && countNodes(model.replicas) === model.nodes ? last : 0;
  }

  // Lists the ballots of the engine that can stand for a ballot of the model.
  private candidateBallots(rank: Rank, leaders: NodeSet): Ballot[] {
    const { ballots, nodes } = this.model;
    const { ballot, isListed } = ballots[rank]!;
    if (ballot.node === 0) return [...listNodes(leaders), nodes + 1].map((node) => ({ round: ballot.round, node }));
    if (isListed) return hasNode(leaders, ballot.node) ? [ballot] : [];
    const limit = ballots.find((b, r) => r > rank && b.isListed)!.ballot;
    const found: Ballot[] = [];
    let next = higherBallot(ballot, nextBallot(this.lastBallot, nodes));
    for (; compareBallots(next, limit) < 0 && next.round <= ballot.round + 2; next = nextBallot(next, nodes))
      if (hasNode(leaders, next.node)) found.push(next);
    return found;
  }

  private execute(rank: Rank, { ballot, promisers, proposals, commitIndex }: PlannedBallot): void {
    this.lastBallot = ballot;
    this.commitIndex = Math.max(this.commitIndex, commitIndex);
    const reached = proposals.reduce((all, p) => all | p.voters, promisers | setOfNode(ballot.node));
    for (const node of listNodes(commitIndex > 0 ? this.model.replicas : reached)) this.rounds[node - 1] = ballot.round;
    for (const { slot, value, voters } of proposals)
      for (const node of listNodes(voters)) this.votes[slot - 1]![node - 1] = { rank, value };
  }
}
