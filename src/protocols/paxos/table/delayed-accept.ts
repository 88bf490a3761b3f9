// Looks for an Accept that can still arrive and replace a value that every quorum reports today.
import type { NodeId } from '../../../base/units.ts';
import { countNodes, hasNode, isSubset, listNodes, nodesWhere, type NodeSet } from './node-sets.ts';
import { decideSlotHistory, type SearchBudget } from './slot-history.ts';
import { anyHistoryOf, budgetForClaim, findTableHistory, type TableHistory } from './table-history.ts';
import {
  electingQuorums,
  highestRankAmong,
  isSearchable,
  NO_RANK,
  valueAt,
  type Rank,
  type SlotVotes,
  type TableModel,
} from './table-model.ts';

const SLOT_SEARCH_STEPS = 1000;

/**
 * Lists the ballots that can have proposed another value, in which a node can still vote, and whose vote would then be the highest in
 * some quorum. The test errs on the side of listing a ballot, so an empty list is conclusive.
 */
export function listDelayedBallots(model: TableModel, votes: SlotVotes, value: string): Rank[] {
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
export function findDelayedAccept(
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
