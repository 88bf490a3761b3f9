// Decides the claims about the next leader: who can be elected, what it can propose, and which votes it can overwrite.
import { nodeName, phrase, byVocabulary, type NodeId } from '../../../base/index.ts';
import {
  dependsOnHistory,
  dependsOnVariant,
  formatNodesWithVerb,
  no,
  undecided,
  yes,
  type TableDecision,
  type TableElection,
} from '../../../core/table/table-solver.ts';
import { formatTableBallot, operationToValue } from '../../../core/table/table-value.ts';
import { compareBallots, NO_BALLOT, type Ballot } from '../../../consensus/index.ts';
import { decideChosen } from './decide-chosen.ts';
import {
  electingQuorums,
  highestRankAmong,
  isSearchable,
  NO_RANK,
  valueAt,
  votersAt,
  type Rank,
  votesInSlot,
  type SlotVotes,
  type TableModel,
} from './table-model.ts';
import { countNodes, hasNode, isSubset, listNodes, nodesWhere, setOfNodes, type NodeSet } from './node-sets.ts';
import { describeBallot, describeQuorum, describeVotes, formatNodeSet, highestVoteRule } from './phrases.ts';
import { budgetForClaim, findTableHistory, anyHistoryOf, type TableHistory } from './table-history.ts';
import { decideSlotHistory, type SearchBudget } from './slot-history.ts';

/** Returns a round above every ballot of the table. */
export const nextRound = ({ ballots }: TableModel): number => (ballots.at(-1)?.ballot.round ?? 0) + 1;

/** Returns the highest slot in which one of these nodes has voted. A leader fills free slots below it with no-ops (rule L3). */
export const lastReportedSlot = ({ slots }: TableModel, quorum: NodeSet): number =>
  slots.findLast((votes) => highestRankAmong(votes, quorum) !== NO_RANK)?.slot ?? 0;

/** Returns the value that a leader with these promises must propose, or null if the slot is free. */
export const reportedValue = (votes: SlotVotes, quorum: NodeSet): string | null => valueAt(votes, highestRankAmong(votes, quorum));

export function decideElected(model: TableModel, node: NodeId, round: number | undefined, searchesTable: boolean): TableDecision {
  if (!hasNode(model.replicas, node)) return no(`${nodeName(node)} is a witness, and a witness never starts an election.`);
  if (round !== undefined) return decideElectedInRound(model, node, round, searchesTable);
  const quorum = model.quorums.find((q) => hasNode(q, node))!;
  const ballot = formatTableBallot({ round: nextRound(model), node: model.hasOwners ? node : 0 });
  return yes(
    `A Paxos election does not compare logs, so ${nodeName(node)} wins with any ${phrase('ballot')} above the promises of a ${describeQuorum(model, 1)}. ` +
      `For example, ${formatNodeSet(quorum)} can promise ${phrase('ballot')} ${ballot}.`,
    listNodes(quorum),
  );
}

// Decides whether the node can get a quorum of promises for a ballot of this round (rules A1, E1, L1).
function decideElectedInRound(model: TableModel, node: NodeId, round: number, searchesTable: boolean): TableDecision {
  const ballot = { round, node: model.hasOwners ? node : 0 };
  const name = `${phrase('ballot')} ${formatTableBallot(ballot)}`;
  const quorum = describeQuorum(model, 1);
  const have = (nodes: NodeSet): string => formatNodesWithVerb(listNodes(nodes), 'has', 'have');
  const promises = model.lowestPromises.map((rank) => model.ballots[rank]?.ballot ?? NO_BALLOT);
  const isLower = (b: Ballot): boolean => (b.node === 0 ? b.round < round : compareBallots(b, ballot) < 0);
  const willing = nodesWhere(promises, isLower);
  const refusing = nodesWhere(promises, () => true) & ~willing;
  const unknown = willing & nodesWhere(model.promises, (promise) => promise === null);
  const ownPromise = `${nodeName(node)} has already promised ${phrase('ballot')} ${formatTableBallot(promises[node - 1]!)}`;
  if (!hasNode(willing, node)) return no(`${ownPromise}, so its next ${phrase('ballot')} must be higher.`, [node]);
  if (countNodes(willing) < model.quorum1)
    return no(
      `${have(refusing)} already promised ${name} or a higher ${phrase('ballot')}, and a node promises only ${phrase('ballots')} above its last promise. ` +
        `That leaves ${formatNodeSet(willing)}, which is not a ${quorum}.`,
      listNodes(refusing),
    );
  if (promises[node - 1]!.round === round)
    return dependsOnVariant(
      `Textbook Paxos allows ${name}. In Synod, ${ownPromise} and therefore starts its next election in a higher round.`,
    );
  const certain = willing & ~unknown;
  if (!hasNode(unknown, node) && countNodes(certain) >= model.quorum1)
    return yes(
      `${have(certain)} not promised ${name} or a higher ${phrase('ballot')}, so a ${quorum} can promise ${name}.`,
      listNodes(certain),
    );
  // A node with an unknown promise may always refuse. It can agree only if the table's higher ballots were possible without its promise.
  const budget = budgetForClaim(model);
  const canStayLower = (nodes: NodeSet): boolean =>
    findTableHistory(
      model,
      { allowsQuorum: (r, q) => isLower(model.ballots[r]!.ballot) || (q & nodes) === 0, accept: () => true },
      budget,
    ) !== null;
  const question = `whether ${have(unknown)} promised a ${phrase('ballot')} above ${name}`;
  return searchesTable && model.quorums.some((q) => hasNode(q, node) && isSubset(q, willing) && canStayLower(q))
    ? dependsOnHistory(`The answer depends on ${question}.`, listNodes(unknown))
    : undecided(`The solver could not decide ${question}.`, listNodes(unknown));
}

/** A null value stands for the claim that the next leader can find the slot free. The example quorum includes `holder` if possible. */
export function decideProposed(model: TableModel, votes: SlotVotes, value: string | null, holder: NodeId | null): TableDecision {
  const matching = electingQuorums(model).filter((q) => reportedValue(votes, q) === value);
  const quorum = matching.find((q) => holder !== null && hasNode(q, holder)) ?? matching[0];
  if (quorum !== undefined) return yes(describeReports(model, votes, quorum), listNodes(quorum));
  const latest = value === null ? NO_RANK : Math.max(...votes.ranks.filter((_, i) => votes.values[i] === value));
  const higher = nodesWhere(votes.ranks, (rank) => rank > latest);
  const comparison = value === null ? '' : ` The last ${phrase('vote for:noun')} ${value} has the lower ${describeBallot(model, latest)}.`;
  return no(
    `Every ${describeQuorum(model, 1)} includes a node with one of these ${phrase('votes')} in slot ${votes.writtenSlot}: ` +
      `${describeVotes(model, votes, higher)}.${comparison} ${highestVoteRule()}`,
    listNodes(higher),
  );
}

const describePromises = (quorum: NodeSet): string =>
  `If ${formatNodesWithVerb(listNodes(quorum), 'promises', 'promise')} the next ${phrase('ballot')}`;

function describeReports(model: TableModel, votes: SlotVotes, quorum: NodeSet): string {
  const rank = highestRankAmong(votes, quorum);
  if (rank === NO_RANK) {
    const filling =
      lastReportedSlot(model, quorum) > votes.slot ? ` Synod proposes a no-op, because a later slot has ${phrase('a vote')}.` : '';
    return `${describePromises(quorum)}, no promise reports ${phrase('a vote')} in slot ${votes.writtenSlot}, so the leader may propose any value.${filling}`;
  }
  const vote = describeVotes(model, votes, votersAt(votes, rank) & quorum);
  return (
    `${describePromises(quorum)}, the reported ${phrase('vote:short')} with the highest ${phrase('ballot')} in slot ${votes.writtenSlot} is ${vote}, ` +
    `so the leader must propose ${valueAt(votes, rank)!}.`
  );
}

/** A new leader proposes a no-op if that is the highest reported vote, or if the slot is a gap in the promises (rule L3). */
export function decideNoOp(model: TableModel, votes: SlotVotes, election: TableElection | undefined): TableDecision {
  const { slot, writtenSlot } = votes;
  const quorums = election === undefined ? electingQuorums(model) : [setOfNodes(election.quorum)];
  const silent = quorums.filter((q) => reportedValue(votes, q) === null);
  const gap = silent.find((q) => lastReportedSlot(model, q) > slot);
  if (gap !== undefined)
    return yes(
      `${describePromises(gap)}, the promises report ${phrase('a vote')} in slot ${votesInSlot(model, lastReportedSlot(model, gap)).writtenSlot} but none in slot ${writtenSlot}, which is therefore a gap.`,
      listNodes(gap),
    );
  const adopting = quorums.find((q) => reportedValue(votes, q) === operationToValue(null));
  if (adopting !== undefined) return yes(describeReports(model, votes, adopting), listNodes(adopting));
  const values = new Set(quorums.flatMap((q) => reportedValue(votes, q) ?? []));
  const outcomes = [
    ...(values.size === 0 ? [] : [`makes the leader propose ${[...values].join(' or ')} in slot ${writtenSlot}`]),
    ...(silent.length === 0 ? [] : [`reports no ${phrase('vote')} from slot ${writtenSlot} on`]),
  ];
  return no(`${election === undefined ? 'Every' : 'This'} ${describeQuorum(model, 1)} ${outcomes.join(', or ')}.`);
}

export function decideLost(model: TableModel, votes: SlotVotes, value: string, searchesTable: boolean): TableDecision {
  const { slot, writtenSlot } = votes;
  const others = electingQuorums(model).filter((q) => reportedValue(votes, q) !== value);
  const refillsNoOp = (q: NodeSet): boolean =>
    value === operationToValue(null) && reportedValue(votes, q) === null && lastReportedSlot(model, q) > slot;
  const quorum = others.find((q) => !refillsNoOp(q));
  if (quorum !== undefined)
    return yes(`${describeReports(model, votes, quorum)} That proposal can be chosen instead of ${value}.`, listNodes(quorum));
  if (others[0] !== undefined)
    return dependsOnVariant(
      `${describePromises(others[0])}, the leader finds a gap: the promises report ${phrase('a vote')} in a later slot, but none in slot ${writtenSlot}. ` +
        'The no-op can be lost if a leader may put a client’s command in a gap, which Paxos allows. ' +
        'A leader that fills every gap with a no-op, as in Synod, proposes the no-op again.',
      listNodes(others[0]),
    );
  const chosen = decideChosen(model, votes, value, searchesTable);
  if (chosen.verdict === 'yes')
    return no(`${chosen.reason} So ${value} is chosen, and every later leader must propose ${value}.`, chosen.quorum);
  const holders = nodesWhere(votes.values, (v) => v === value);
  const reports = `In every ${describeQuorum(model, 1)}, the ${phrase('vote')} with the highest ${phrase('ballot')} in slot ${writtenSlot} ${byVocabulary('is for', 'is')} ${value}`;
  const ranks = listDelayedBallots(model, votes, value);
  if (ranks.length === 0)
    return no(
      `${reports}: ${describeVotes(model, votes, holders)}. Every later leader must therefore propose ${value}.`,
      listNodes(holders),
    );
  const notChosen = `${reports}, so ${value} cannot be lost if no message is in flight. However, the table does not show that ${value} is chosen.`;
  const delayed = searchesTable ? findDelayedAccept(model, votes, value, ranks) : null;
  if (delayed === null)
    return undecided(`${notChosen} The solver could not decide whether an Accept for another value can still arrive.`, listNodes(holders));
  return dependsOnHistory(
    `${notChosen} A delayed Accept for another value in ${describeBallot(model, delayed.rank)} could still reach ${nodeName(delayed.receiver)} and change ` +
      `the ${byVocabulary('highest vote', 'highest-numbered proposal')} of a quorum.`,
    listNodes(holders),
  );
}

// Looks for an Accept that can still arrive and replace a value that every quorum reports today.

const SLOT_SEARCH_STEPS = 1000;

/**
 * Lists the ballots that can have proposed another value, in which a node can still vote, and whose vote would then be the highest in
 * some quorum. The test errs on the side of listing a ballot, so an empty list is conclusive.
 */
function listDelayedBallots(model: TableModel, votes: SlotVotes, value: string): Rank[] {
  const top = Math.max(...votes.ranks);
  const ranks: Rank[] = [];
  let highestOther = NO_RANK;
  const budget: SearchBudget = { steps: SLOT_SEARCH_STEPS };
  for (let rank = 0; rank < top; rank++) {
    // These nodes need not have reported `value` to the ballot's leader.
    const compatible = nodesWhere(votes.ranks, (r) => r <= highestOther || r >= rank);
    const visible = valueAt(votes, rank);
    if (visible === value || (visible === null && countNodes(compatible) < model.quorum1)) continue;
    highestOther = rank;
    const lower = nodesWhere(votes.ranks, (r) => r <= rank);
    if (model.lowestPromises.every((promise) => promise > rank) || countNodes(lower) < model.quorum1) continue;
    if (!isSearchable(model) || decideSlotHistory(model, votes, { unchosenValue: value, excludedRank: rank }, budget) !== 'none')
      ranks.push(rank);
  }
  return ranks;
}

/** Searches for a history of the whole table after which one of these ballots can get such a vote from a node. */
function findDelayedAccept(
  model: TableModel,
  votes: SlotVotes,
  value: string,
  ranks: readonly Rank[],
): { rank: Rank; receiver: NodeId } | null {
  const budget = budgetForClaim(model);
  const otherValues = new Set([`not ${value}`, ...votes.values.flatMap((v) => (v === null || v === value ? [] : [v]))]);
  for (const rank of ranks) {
    const deciding = electingQuorums(model).reduce((all, q) => (highestRankAmong(votes, q) <= rank ? all | q : all), 0);
    const receivers = listNodes(deciding & nodesWhere(model.lowestPromises, (promise) => promise <= rank));
    const visible = valueAt(votes, rank);
    const withLatePromises = allowLatePromises(model, rank);
    // A quorum with a promise that is yet to be made cannot explain a vote.
    const accept = ({ quorums, slots }: TableHistory): true | null =>
      isSubset(quorums.get(rank)!, model.ballots[rank]!.eligible) || slots.flat().every((p) => p.rank !== rank || p.voters === 0) || null;
    for (const other of visible === null ? otherValues : [visible]) {
      const focus = { votes: withLatePromises.slots[votes.slot - 1]!, constraints: { requiredVotes: { rank, value: other, voters: 0 } } };
      for (const receiver of receivers) {
        const allowsQuorum = (r: Rank, quorum: NodeSet): boolean => r <= rank || !hasNode(quorum, receiver);
        if (findTableHistory(withLatePromises, { start: anyHistoryOf(model), focus, allowsQuorum, accept }, budget) !== null)
          return { rank, receiver };
      }
    }
  }
  return null;
}

/** A ballot without votes can still complete Phase 1, also with nodes that have not promised it yet. */
function allowLatePromises(model: TableModel, rank: Rank): TableModel {
  if (model.slots.some((votes) => votes.ranks.includes(rank))) return model;
  const ballots = model.ballots.with(rank, { ...model.ballots[rank]!, eligible: nodesWhere(model.promises, () => true) });
  // The slots are copied because results are cached for each slot object.
  return { ...model, ballots, slots: model.slots.map((votes) => ({ ...votes })) };
}
