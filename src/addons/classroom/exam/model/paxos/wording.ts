// The texts that the Multi-Paxos topics share: misconceptions, descriptions of the table, and the one-line reasons of solutions.
import {
  formatNodeList,
  formatWordList,
  notateProse,
  phrase,
  byVocabulary,
  perNotation,
  articleAOr,
  explainSingleNumberBallots,
  type NodeId,
  type Slot,
} from '../../../../../base/index.ts';
import type { TableEntry, TableRow } from '../../../../../core/table/log-table.ts';
import { formatTableBallot } from '../../../../../core/table/table-value.ts';
import type { Misconception } from '../question.ts';
import { highestVote, nodesWhere } from './votes.ts';

export const mixedBallotsChoose = perNotation((): Misconception => ({
  belief: `A majority ${phrase('in:ballot')} any ${phrase('ballots')} means chosen`,
  correction: `${byVocabulary('Votes from', 'Acceptances with')} different ${phrase('ballots')} do not add up: a value is chosen only when a majority ${phrase('votes for')} it ${phrase('in:ballot')} one ${phrase('ballot')}.`,
}));

export const mostCommonValueWins = perNotation((): Misconception => ({
  belief: 'The most common value wins',
  correction: `A new leader does not count ${phrase('votes:counted')}. It adopts the ${phrase('vote')} with the highest ${phrase('ballot')} among the promises that it receives.`,
}));

export function describeCells(): string {
  const order = explainSingleNumberBallots() ?? `${phrase('Ballots')} are ordered like ${notateProse('2.n3 < 3.n1 < 3.n2')}.`;
  return `${articleAOr('Each')} cell has the value that the acceptor last accepted in that slot and its ${phrase('ballot')}, or is empty. ${order}`;
}

export const describeVotes = (nodes: number): string =>
  `A Multi-Paxos cluster has ${nodes} acceptors. The table shows their latest ${phrase('votes')}. ${describeCells()}`;

export const NO_LEADER_MESSAGE = 'There is no leader, and no messages are in flight.';

export const GAP_ASSUMPTIONS_MESSAGE = 'No node knows that a slot is chosen, and a new leader fills gaps with no-ops.';

export function formatSlots(slots: readonly number[]): string {
  if (slots.length === 0) return 'None of the slots';
  return slots.length === 1 ? `Slot ${slots[0]!} only` : `Slots ${formatWordList(slots.map(String))}`;
}

/** Returns a text such as `X in ballot 4`. */
export const describeVote = ({ value, ballot }: TableEntry): string => `${value!} ${phrase('in ballot')} ${formatTableBallot(ballot)}`;

/** Returns a text such as `n1 and n3 voted for X in ballot 4`. */
export function describeVoters(rows: readonly TableRow[], slot: Slot, { value, ballot }: TableEntry): string {
  const voters = nodesWhere(rows, slot, (vote) => vote.value === value && vote.ballot.round === ballot.round);
  return `${formatNodeList(voters)} ${phrase('voted for')} ${describeVote({ value, ballot })}`;
}

/** Describes the outcome of Phase 1 in a slot, with the promises of `quorum`. */
export function explainPhase1(rows: readonly TableRow[], slot: Slot, quorum: readonly NodeId[]): string {
  const highest = highestVote(quorum.flatMap((node) => rows[node - 1]!.entries[slot - 1] ?? []));
  const outcome =
    highest === undefined
      ? 'finds the slot free and may propose any value'
      : `adopts ${highest.value!} from ${phrase('ballot:attempt')} ${formatTableBallot(highest.ballot)}`;
  return `With promises from ${formatNodeList(quorum)}, the leader ${outcome}.`;
}

/** Explains why no leader adopts `best`. */
export function explainOutvoted(rows: readonly TableRow[], slot: Slot, best: TableEntry): string {
  const nodes = formatNodeList(nodesWhere(rows, slot, (vote) => vote.ballot.round > best.ballot.round));
  return `Every majority includes one of ${nodes}, which have ${phrase('votes')} above ${phrase('ballot')} ${formatTableBallot(best.ballot)}.`;
}
