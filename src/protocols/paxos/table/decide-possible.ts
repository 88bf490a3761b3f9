// Decides whether some run reaches a table. The rules are those of textbook Paxos, which allows more than Synod's engine does: a textbook
// proposer need not be an acceptor, need not vote for its own proposals, and may propose in any slots.
import { formatWordList, nodeName, phrase, byVocabulary } from '../../../base/index.ts';
import {
  dependsOnVariant,
  formatNodesWithVerb,
  isUnsolved,
  no,
  undecided,
  yes,
  type TableDecision,
} from '../../../core/table/table-solver.ts';
import { formatTableBallot } from '../../../core/table/table-value.ts';
import {
  describeBallot,
  describeOverwrittenVotes,
  describeQuorum,
  describeVotes,
  formatNodeSet,
  highestVoteRule,
  describeProposer,
} from './phrases.ts';
import { decideSlotHistory, proposalFilterOf, type SearchBudget } from './slot-history.ts';
import { distinctSlots, findTableHistory, type TableHistory } from './table-history.ts';
import {
  isSearchable,
  NO_RANK,
  refinedModelOf,
  valueAt,
  votedRanks,
  votersAt,
  type Rank,
  type SlotVotes,
  type TableModel,
} from './table-model.ts';
import { countNodes, hasNode, listNodes, nodesWhere } from './node-sets.ts';

const SEARCH_STEPS = 12_000;
const EXTRA_STEPS_PER_SLOT = 50;
const MAX_NAMED_BALLOTS = 4;

export interface Possibility {
  readonly decision: TableDecision;
  /** The model to which the ranks of `history` refer. */
  readonly model: TableModel;
  /** A history that ends with the table, if the verdict is "yes". */
  readonly history: TableHistory | null;
  /** Whether a run can safely start from the table, even if the verdict is "undecided". */
  readonly canStart: boolean;
}

export function decidePossible(model: TableModel): Possibility {
  const rejection = findAmbiguousBallot(model) ?? findBrokenRule(model);
  if (rejection !== null) return { decision: rejection, model, history: null, canStart: false };
  const result = searchWithRefinement(model);
  const { decision } = result;
  if (decision.verdict === 'no') return { ...result, canStart: false };
  const proposer = describeSeparateProposer(model);
  if (proposer === null) return { ...result, canStart: true };
  const summary =
    decision.verdict === 'yes'
      ? 'Textbook Paxos allows this table, because its proposers are independent of the acceptors.'
      : decision.reason;
  return { ...result, decision: { ...decision, reason: `${summary} ${proposer}` }, canStart: false };
}

function findAmbiguousBallot({ ambiguousBallot }: TableModel): TableDecision | null {
  if (ambiguousBallot === null) return null;
  const round = formatTableBallot(ambiguousBallot);
  return undecided(
    `The table has several ${phrase('ballots')} in round ${round}, so ${phrase('ballot')} ${round} needs an owner, as in ${formatTableBallot({ ...ambiguousBallot, node: 1 })}.`,
  );
}

type SearchResult = Omit<Possibility, 'canStart'>;

function searchWithRefinement(model: TableModel): SearchResult {
  const result = searchForHistory(model);
  const refined = isUnsolved(result.decision) ? refinedModelOf(model) : null;
  const retried = refined === null ? result : searchForHistory(refined);
  return isUnsolved(retried.decision) ? result : retried;
}

function searchForHistory(model: TableModel): SearchResult {
  const withoutHistory = (decision: TableDecision): SearchResult => ({ decision, model, history: null });
  const unsolved = undecided(
    'The table passes the basic checks, but the solver could neither find a run that reaches it nor rule one out.',
  );
  if (!isSearchable(model)) return withoutHistory(unsolved);
  const slots = distinctSlots(model);
  const budget: SearchBudget = { steps: SEARCH_STEPS + EXTRA_STEPS_PER_SLOT * slots.length };
  let isEachSlotPossible = true;
  for (const votes of slots) {
    // A hard slot leaves half of the steps to the later slots, one of which may be easy to rule out.
    const reserved = votes === slots.at(-1) ? 0 : Math.floor(budget.steps / 2);
    budget.steps -= reserved;
    const found = decideSlotHistory(model, votes, {}, budget);
    budget.steps += reserved;
    if (found === 'none') return withoutHistory(explainImpossibleSlot(model, votes));
    if (found === 'unknown') isEachSlotPossible = false;
  }
  if (!isEachSlotPossible) return withoutHistory(unsolved);
  const history = findTableHistory(model, { accept: (found) => found }, budget);
  return { decision: history === null ? explainSeparateSlots(model, slots) : explainHistory(model, history), model, history };
}

// Each slot has a history, but the search found no history of the whole table.
function explainSeparateSlots(model: TableModel, slots: readonly SlotVotes[]): TableDecision {
  const budget: SearchBudget = { steps: SEARCH_STEPS };
  const haveNoHistory = (subset: readonly SlotVotes[]): boolean =>
    findTableHistory({ ...model, slots: subset }, { widensRanges: true, accept: () => true }, budget) === null && budget.steps > 0;
  const separately = 'Each slot is possible by itself, so the table is possible if each slot runs its own Phase 1.';
  if (!haveNoHistory(slots))
    return undecided(`${separately} The solver found no run in which each leader uses one set of promises for all slots.`);
  const conflicting = slots.reduce((needed, votes) => {
    const others = needed.filter((other) => other !== votes);
    return haveNoHistory(others) ? others : needed;
  }, slots);
  return dependsOnVariant(
    `${separately} The table is impossible if a leader uses one set of promises for all slots, as in Multi-Paxos. With any such sets, some ` +
      `leader would have had to propose another value in one of the slots ${formatWordList(conflicting.map(({ writtenSlot }) => String(writtenSlot)))}.`,
  );
}

// Explains a slot in which each ballot is possible by itself, but the overwritten votes that they need contradict each other.
function explainImpossibleSlot(model: TableModel, votes: SlotVotes): TableDecision {
  const filter = proposalFilterOf(model, votes);
  const rank = votedRanks(votes).findLast((r) => !filter.allowsDirectly(r, valueAt(votes, r)!))!;
  const decision = explainForbiddenProposal(model, votes, rank);
  const overwritten = `A higher ${byVocabulary('vote for', 'proposal of')} ${valueAt(votes, rank)!} that ${byVocabulary('was later', 'was accepted and later')} overwritten`;
  return {
    ...decision,
    reason: `${decision.reason} ${overwritten} would explain this ${phrase('ballot:attempt')}, but would rule out another ${phrase('vote')} in the slot.`,
  };
}

function explainHistory(model: TableModel, history: TableHistory): TableDecision {
  const quorums = [...history.quorums].sort(([a], [b]) => a - b);
  if (quorums.length === 0) return yes(`The table has no ${phrase('votes')}, and nodes can promise any ${phrase('ballot')}.`);
  const named = quorums.slice(-MAX_NAMED_BALLOTS).map(([rank, quorum]) => `${formatNodeSet(quorum)} for ${describeBallot(model, rank)}`);
  const scope = named.length < quorums.length ? `the last ${named.length} ${phrase('ballots')}` : 'Phase 1';
  const sentences = [`A run can reach this table. In one such run, the promises of ${scope} come from ${named.join('; ')}.`];
  for (const [i, votes] of model.slots.entries()) {
    const overwritten = describeOverwrittenVotes(model, votes, history.slots[i]!);
    if (overwritten === null) continue;
    sentences.push(
      `In slot ${votes.writtenSlot} of that run, ${overwritten} before ${byVocabulary('voting', 'accepting a value')} ${phrase('in:ballot')} a higher ${phrase('ballot')}.`,
    );
    break;
  }
  return yes(sentences.join(' '), listNodes(quorums.at(-1)![1]));
}

// Rules that every Paxos table satisfies and that need no search for a history. Each check returns a "no", or null if the table passes.

export function findBrokenRule(model: TableModel): TableDecision | null {
  const aboveItsPromise = checkPromises(model);
  if (aboveItsPromise !== null) return aboveItsPromise;
  const slots = distinctSlots(model);
  for (const check of [checkOneValuePerBallot, checkPhase1Quorum, checkProposedValues])
    for (const votes of slots) {
      const decision = check(model, votes);
      if (decision !== null) return decision;
    }
  return checkWitnesses(model);
}

// An acceptor's promise is at least the ballot of its highest vote (rule A3).
function checkPromises(model: TableModel): TableDecision | null {
  for (const [i, promise] of model.promises.entries()) {
    const vote = model.highestVotes[i]!;
    if (promise === null || promise >= vote) continue;
    const promised = promise === NO_RANK ? 'nothing' : `only ${describeBallot(model, promise)}`;
    return no(
      `${nodeName(i + 1)} ${byVocabulary('voted in', 'accepted a value with')} ${describeBallot(model, vote)} but has promised ${promised}. A node that ${byVocabulary('votes', 'accepts a value')} ${phrase('in:ballot')} a ${phrase('ballot')} also promises that ${phrase('ballot')}.`,
      [i + 1],
    );
  }
  return null;
}

// A ballot proposes only one value in a slot (rule L5).
function checkOneValuePerBallot(model: TableModel, votes: SlotVotes): TableDecision | null {
  const second = votes.values.findIndex((value, i) => value !== valueAt(votes, votes.ranks[i]!));
  if (second < 0) return null;
  const rank = votes.ranks[second]!;
  const first = votes.ranks.indexOf(rank);
  return no(
    `In slot ${votes.writtenSlot}, ${nodeName(first + 1)} ${phrase('voted for')} ${votes.values[first]!} and ${nodeName(second + 1)} ${byVocabulary('for', 'accepted')} ${votes.values[second]!}, ${byVocabulary('both in', 'both with')} ` +
      `${describeBallot(model, rank)}. A ${phrase('ballot')} has one leader, which proposes only one value in each slot.`,
    [first + 1, second + 1],
  );
}

// A ballot gets votes only after a phase 1 quorum has promised it (rule L1).
function checkPhase1Quorum(model: TableModel, votes: SlotVotes): TableDecision | null {
  const rank = votedRanks(votes).find((r) => countNodes(model.ballots[r]!.eligible) < model.quorum1);
  if (rank === undefined) return null;
  const { eligible } = model.ballots[rank]!;
  return no(
    `Slot ${votes.writtenSlot} has ${byVocabulary('a vote in', 'a value accepted with')} ${describeBallot(model, rank)}, but only ${formatNodeSet(eligible)} can have promised that ${phrase('ballot')}. ` +
      `A leader needs promises from a ${describeQuorum(model, 1)} before it proposes.`,
    listNodes(eligible),
  );
}

// A leader must propose the value of the highest vote that its promises report (rule L3).
function checkProposedValues(model: TableModel, votes: SlotVotes): TableDecision | null {
  if (!isSearchable(model)) return null;
  const filter = proposalFilterOf(model, votes);
  const rank = votedRanks(votes).find((r) => !filter.allows(r, valueAt(votes, r)!));
  return rank === undefined ? null : explainForbiddenProposal(model, votes, rank);
}

/** Explains that the visible votes of lower ballots rule out the value that the table shows for this ballot. */
function explainForbiddenProposal(model: TableModel, votes: SlotVotes, rank: Rank): TableDecision {
  const value = valueAt(votes, rank)!;
  const earlier = nodesWhere(votes.ranks, (r) => r !== NO_RANK && r < rank && valueAt(votes, r) !== value);
  const reporters = earlier & model.ballots[rank]!.eligible;
  return no(
    `In slot ${votes.writtenSlot}, ${describeProposer(model, rank)} cannot have proposed ${value}. Every ${describeQuorum(model, 1)} that can have ` +
      `promised this ${phrase('ballot')} reports ${byVocabulary('a vote for another value', 'another accepted value')}: ${describeVotes(model, votes, reporters)}. ${highestVoteRule()}`,
    listNodes(reporters),
  );
}

/** Rule W1: some node other than a witness must have started each ballot. */
export function checkWitnesses(model: TableModel): TableDecision | null {
  for (const { ballot, isListed, eligible } of model.ballots) {
    if (!isListed) continue;
    const name = `${phrase('Ballot')} ${formatTableBallot(ballot)}`;
    const owner = ballot.node;
    if (owner === 0 && (eligible & model.replicas) === 0)
      return no(
        `${name} has no possible leader: only ${formatNodesWithVerb(listNodes(eligible), 'has', 'have')} promised it, and a witness never starts an election.`,
      );
    if (owner > 0 && owner <= model.nodes && !hasNode(model.replicas, owner))
      return no(`${name} belongs to a witness, and a witness never starts an election.`, [owner]);
  }
  return null;
}

/**
 * Describes a ballot whose proposer acted independently of the acceptors, or returns null. Textbook Paxos allows such a proposer, but a run
 * of Synod cannot start from the table (rule D1).
 */
export function describeSeparateProposer(model: TableModel): string | null {
  const voted = new Set(model.slots.flatMap((votes) => votes.ranks));
  for (const [rank, { ballot, isListed, eligible }] of model.ballots.entries()) {
    const owner = ballot.node;
    if (!isListed || owner === 0) continue;
    if (owner > model.nodes)
      return `${phrase('Ballot')} ${formatTableBallot(ballot)} belongs to ${nodeName(owner)}, but the table has no row for ${nodeName(owner)}.`;
    if (!voted.has(rank) || hasNode(eligible, owner)) continue;
    const voters = model.slots.reduce((all, votes) => all | votersAt(votes, rank), 0);
    return (
      `${formatNodeSet(voters)} ${byVocabulary('voted in', 'accepted a value with')} ${describeBallot(model, rank)}, but ${nodeName(owner)} has not promised its own ${phrase('ballot')}. ` +
      `In Synod, a candidate promises its own ${phrase('ballot')} first.`
    );
  }
  return null;
}
