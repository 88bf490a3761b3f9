// Decides whether a value is chosen. A table shows only the latest votes, so a quorum may have voted in one ballot although the table no
// longer shows it.
import { dependsOnHistory, isUnsolved, no, undecided, yes, type TableDecision } from '../../../core/table/table-solver.ts';
import {
  isSearchable,
  NO_RANK,
  refinedModelOf,
  valueAt,
  votedRanks,
  votersAt,
  votesInSlot,
  type Rank,
  type SlotVotes,
  type TableModel,
} from './table-model.ts';
import { countNodes, listNodes, nodesWhere, type NodeSet } from './node-sets.ts';
import { describeBallot, describeOverwrittenVotes, describeQuorum, describeVotes, formatNodeSet, describeProposer } from './phrases.ts';
import { decideSlotHistory, type SearchBudget, type SlotConstraints, type SlotHistory, type SlotProposal } from './slot-history.ts';
import { budgetForClaim, decideTableHistory } from './table-history.ts';
import { phrase, byVocabulary } from '../../../base/index.ts';

/** A search of one slot is quicker and can rule a history out. Only a search of all slots shows that a history exists. */
type SearchScope = 'slot' | 'table';
type HistorySearch = (constraints: SlotConstraints) => SlotHistory | 'none' | 'unknown';

const SLOT_SEARCH_STEPS = 2000;

/** Returns a ballot in which the table shows a Phase 2 quorum for the value. */
export const findVisibleChoice = (model: TableModel, votes: SlotVotes, value: string): Rank | undefined =>
  votedRanks(votes).find((rank) => valueAt(votes, rank) === value && countNodes(votersAt(votes, rank)) >= model.quorum2);

/** `searchesTable` allows a search of all slots, and requires that the table has a history. */
export function decideChosen(model: TableModel, votes: SlotVotes, value: string, searchesTable: boolean): TableDecision {
  const visible = findVisibleChoice(model, votes, value);
  if (visible !== undefined) {
    const voters = votersAt(votes, visible);
    return yes(
      `A ${describeQuorum(model, 2)} (${formatNodeSet(voters)}) ${phrase('voted for')} ${value} in slot ${votes.writtenSlot}, all ${phrase('in:ballot')} ${describeBallot(model, visible)}.`,
      listNodes(voters),
    );
  }
  const decideIn = (scope: SearchScope): TableDecision => {
    const decision = searchForChoice(model, votes, value, scope);
    const refined = isUnsolved(decision) ? refinedModelOf(model) : null;
    return refined === null ? decision : searchForChoice(refined, votesInSlot(refined, votes.slot), value, scope);
  };
  const inSlot = decideIn('slot');
  if (inSlot.dependsOnHistory !== true) return inSlot;
  if (!searchesTable) return explainUnsolved(model, votes, value);
  const decision = decideIn('table');
  const otherSlots = 'This follows from the other slots, because a leader uses one set of promises for all slots.';
  return decision.verdict === 'undecided' ? decision : { ...decision, reason: `${decision.reason} ${otherSlots}` };
}

const describeMissingQuorum = (model: TableModel, { writtenSlot }: SlotVotes, value: string): string =>
  `A value is chosen when a ${describeQuorum(model, 2)} ${phrase('votes for')} it ${phrase('in:ballot')} one ${phrase('ballot')}. Slot ${writtenSlot} shows no such ${phrase('ballot:attempt')} for ${value}`;

const explainUnsolved = (model: TableModel, votes: SlotVotes, value: string): TableDecision =>
  undecided(
    `${describeMissingQuorum(model, votes, value)}, and the solver could not decide whether a node has overwritten the missing ${phrase('votes:counted')}.`,
  );

// Looks for a history in which overwritten votes chose the value, and for a history in which the value is not chosen.
function searchForChoice(model: TableModel, votes: SlotVotes, value: string, scope: SearchScope): TableDecision {
  const notVisible = describeMissingQuorum(model, votes, value);
  const unsolved = explainUnsolved(model, votes, value);
  if (!isSearchable(model)) return unsolved;
  const budget: SearchBudget = scope === 'slot' ? { steps: SLOT_SEARCH_STEPS } : budgetForClaim(model);
  const search: HistorySearch = (constraints) => {
    if (scope === 'slot') return decideSlotHistory(model, votes, constraints, budget);
    const history = decideTableHistory(model, { focus: { votes, constraints } }, budget);
    return typeof history === 'string' ? history : history.slots[votes.slot - 1]!;
  };
  const choice = findPossibleChoice(model, votes, value, search);
  if (choice === 'none') return explainNeverChosen(model, votes, value);
  if (choice === 'unknown') return unsolved;
  const withoutChoice = search({ unchosenValue: value });
  if (withoutChoice === 'unknown') return unsolved;
  const overwritten = `${describeOverwrittenVotes(model, votes, [choice])!} before ${byVocabulary('voting', 'accepting a value')} ${phrase('in:ballot')} a higher ${phrase('ballot')}`;
  const voters = listNodes(choice.voters);
  return withoutChoice === 'none'
    ? yes(`${notVisible}, but every run that reaches the table had one. For example, ${overwritten}.`, voters)
    : dependsOnHistory(
        `${notVisible}, but a table shows only each node’s latest ${phrase('vote')}. If ${overwritten}, ${value} is chosen. ` +
          `Other runs reach the same table without choosing ${value}.`,
        voters,
      );
}

/** The nodes that can have voted in a ballot: its visible voters, and the nodes with a later vote. */
const possibleVoters = ({ ranks }: SlotVotes, rank: Rank): NodeSet => nodesWhere(ranks, (r) => r >= rank);

const highestOtherVote = (votes: SlotVotes, value: string): Rank | undefined =>
  votedRanks(votes).findLast((r) => valueAt(votes, r) !== value);

// Once a value is chosen, every higher ballot proposes it. Further votes for the value in that ballot therefore rule out no history, and
// it is enough to try each ballot with all its possible voters.
function findPossibleChoice(model: TableModel, votes: SlotVotes, value: string, search: HistorySearch): SlotProposal | 'none' | 'unknown' {
  const lowest = (highestOtherVote(votes, value) ?? NO_RANK) + 1;
  const ranks = model.ballots.map((_, rank) => rank).filter((r) => r >= lowest && countNodes(possibleVoters(votes, r)) >= model.quorum2);
  // A ballot with visible votes makes the clearest example.
  const isVoted = (rank: Rank): number => Number(votes.ranks.includes(rank));
  let result: 'none' | 'unknown' = 'none';
  for (const rank of ranks.sort((a, b) => isVoted(b) - isVoted(a) || b - a)) {
    const history = search({ requiredVotes: { rank, value, voters: possibleVoters(votes, rank) } });
    if (typeof history !== 'string') return history.find((p) => p.rank === rank)!;
    if (history === 'unknown') result = history;
  }
  return result;
}

function explainNeverChosen(model: TableModel, votes: SlotVotes, value: string): TableDecision {
  const { writtenSlot } = votes;
  const quorum = describeQuorum(model, 2);
  const holders = nodesWhere(votes.values, (v) => v === value);
  const other = highestOtherVote(votes, value);
  const voters = possibleVoters(votes, (other ?? NO_RANK) + 1);
  if (other === undefined && countNodes(voters) < model.quorum2)
    return no(
      `Only ${formatNodeSet(voters)} ${phrase('voted')} in slot ${writtenSlot}, and a value is chosen only when a ${quorum} ${phrase('votes for')} it.`,
      listNodes(voters),
    );
  if (other === undefined || countNodes(voters) >= model.quorum2)
    return no(
      `In slot ${writtenSlot}, the ${byVocabulary('votes for', 'acceptances of')} ${describeVotes(model, votes, voters)} do not form a ${quorum} for ${value} ${phrase('in:ballot')} one ${phrase('ballot')}. ` +
        `No run that reaches the table has enough overwritten ${phrase('votes:counted')} to complete such a ${byVocabulary('ballot', 'quorum')}.`,
      listNodes(holders),
    );
  const higherBallots =
    voters === 0
      ? `No node has ${phrase('voted')} ${phrase('in:ballot')} a higher ${phrase('ballot')}`
      : `Only ${formatNodeSet(voters)} ${phrase('voted')} ${phrase('in:ballot')} a higher ${phrase('ballot')}, which is not a ${quorum}`;
  const lowerBallots =
    other === 0
      ? ''
      : ` Once a value is chosen, every higher ${byVocabulary('ballot proposes', 'proposal has')} that value, so no lower ${phrase('ballot:attempt')} chose ${value}.`;
  return no(
    `In slot ${writtenSlot}, ${describeProposer(model, other)} proposed ${valueAt(votes, other)!}, not ${value}.${lowerBallots} ${higherBallots}.`,
    listNodes(voters | votersAt(votes, other)),
  );
}
