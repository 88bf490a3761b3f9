// “Which vote is impossible?” The table omits the last acceptor, and each option completes the table with one vote of that acceptor.
import { maxOf } from '../../../../base/arrays.ts';
import { formatNodeList } from '../../../../base/format.ts';
import { pickRandom, randomBetween, type RandomStream } from '../../../../base/prng.ts';
import type { NodeId, Slot } from '../../../../base/units.ts';
import type { LogTable, TableEntry, TableRow } from '../../../../core/table/log-table.ts';
import { defineTemplate, itemsIn, type DraftItem, type QuestionDraft } from '../question-template.ts';
import type { QuestionDifficulty } from '../question.ts';
import { integersBetween, mostCommon, percentChance, shuffled, subsetsOfSize } from '../sampling.ts';
import { MIXED_BALLOTS, MOST_COMMON_VALUE } from './misconceptions.ts';
import { drawPaxosVotes, requiredValue, VALUE_NAMES, type PaxosTableSize } from './random-table.ts';
import { countSameBallot, countSameValue, highestVote, NO_OP, votesIn } from './votes.ts';
import { majorityOf } from '../../../../base/majority.ts';

type MisconceptionId = 'mixedBallots' | 'mostCommon' | 'firstVoteBinds' | 'chosenIsUnanimous';

interface Candidate {
  readonly slot: Slot;
  readonly vote: TableEntry;
}

const SIZES: Readonly<Record<QuestionDifficulty, PaxosTableSize>> = {
  easy: { nodes: 5, slots: 2, ballots: 2 },
  medium: { nodes: 5, slots: 3, ballots: 2 },
  hard: { nodes: 5, slots: 4, ballots: 3 },
};
const CANDIDATES_PER_TABLE = 24;

export const PAXOS_POSSIBLE = defineTemplate<MisconceptionId>({
  form: 'exception',
  rule: 'A ballot has at most one value in each slot. Its leader first collects promises from a majority, and must propose the value of the highest-ballot vote that they report.',
  misconceptions: {
    mixedBallots: MIXED_BALLOTS,
    mostCommon: MOST_COMMON_VALUE,
    firstVoteBinds: {
      name: 'Any earlier vote binds later ballots',
      correction: 'An earlier vote binds a leader only if it is the highest vote among the promises that this leader receives.',
    },
    chosenIsUnanimous: {
      name: 'A chosen slot has no other votes',
      correction: 'A chosen value constrains only higher ballots. An acceptor can keep a vote for another value from a lower ballot.',
    },
  },
  targets: {
    easy: ['firstVoteBinds', 'chosenIsUnanimous'],
    medium: ['mostCommon', 'chosenIsUnanimous'],
    hard: ['mixedBallots', 'mostCommon'],
  },
  draft: draftPossibleVote,
});

function draftPossibleVote(
  random: RandomStream,
  difficulty: QuestionDifficulty,
  target: MisconceptionId,
): QuestionDraft<MisconceptionId> | null {
  const size = SIZES[difficulty];
  const full = drawPaxosVotes(random, size);
  if (full === null) return null;
  const table: LogTable = { ...full, rows: full.rows.slice(0, -1) };
  if (integersBetween(1, size.slots).some((slot) => votesIn(table.rows, slot).length === 0)) return null;
  const candidates = drawCandidates(random, table, size);
  const impossible = candidates.find((c) => findViolation(table, c) === (difficulty === 'easy' ? 'second value' : 'overwrites chosen'));
  if (impossible === undefined) return null;
  if (!candidates.some((candidate) => findMisconception(table, candidate) === target && isPossible(table, candidate))) return null;
  const decoys = pickDecoys(table, candidates, target);
  if (decoys.length < 3) return null;
  const items = [toItem(table, impossible), ...decoys.map((decoy) => toItem(table, decoy))];
  const hidden = `n${size.nodes}`;
  return {
    setup: `A Multi-Paxos cluster has ${size.nodes} acceptors. The table shows the latest vote of each acceptor except ${hidden} in each slot. In a cell, the letter is the value and the number is the ballot.`,
    table,
    prompt: `${hidden} has exactly one vote. Which of these votes is impossible?`,
    items,
    mistakes: Object.fromEntries(
      decoys.flatMap((decoy, index) => {
        const id = findMisconception(table, decoy);
        return id === null ? [] : [[id, 2 << index]];
      }),
    ),
    formatAnswer: (answer) => itemsIn(items, answer)[0]!.label,
    isClear: (answer) => answer === 1,
  };
}

/** Every candidate disagrees with some vote in its slot, so that the impossible vote does not stand out. */
function drawCandidates(random: RandomStream, { rows }: LogTable, { slots }: PaxosTableSize): Candidate[] {
  const allVotes = integersBetween(1, slots).flatMap((slot) => votesIn(rows, slot));
  const lastRound = maxOf(allVotes.map((vote) => vote.ballot.round));
  const unusedValues = shuffled(random, VALUE_NAMES).filter((value) => allVotes.every((vote) => vote.value !== value));
  const candidates = integersBetween(1, CANDIDATES_PER_TABLE).map((): Candidate => {
    const slot = randomBetween(random, 1, slots);
    const value = pickRandom(random, [unusedValues[slot]!, ...new Set(votesIn(rows, slot).map((vote) => vote.value))]);
    return {
      slot,
      vote: { ballot: { round: percentChance(random, 50) ? lastRound + 1 : randomBetween(random, 1, lastRound), node: 0 }, value },
    };
  });
  const distinct = new Map(candidates.map((candidate) => [formatCandidate(candidate), candidate]));
  return [...distinct.values()].filter(({ slot, vote }) => votesIn(rows, slot).some((other) => other.value !== vote.value));
}

/** Picks up to three possible votes, with as many different misconceptions as the candidates allow. */
function pickDecoys(table: LogTable, candidates: readonly Candidate[], target: MisconceptionId): Candidate[] {
  const possible = candidates.filter((candidate) => isPossible(table, candidate));
  const ids = possible.map((candidate) => findMisconception(table, candidate));
  const firstOfEach = possible.filter((_, index) => ids[index] !== null && ids.indexOf(ids[index]!) === index);
  return [...new Set([possible[ids.indexOf(target)]!, ...firstOfEach, ...possible])].slice(0, 3);
}

const isPossible = (table: LogTable, candidate: Candidate): boolean =>
  findViolation(table, candidate) === null && explainsAllBallots(withVote(table, candidate).rows);

const majorityWithHiddenRow = ({ rows }: LogTable): number => majorityOf(rows.length + 1);

function findViolation(table: LogTable, { slot, vote }: Candidate): 'second value' | 'overwrites chosen' | null {
  const rivals = votesIn(table.rows, slot).filter((other) => other.value !== vote.value);
  if (countSameBallot(rivals, vote) > 0) return 'second value';
  const isChosenEarlier = (rival: TableEntry): boolean =>
    rival.ballot.round < vote.ballot.round && countSameBallot(rivals, rival) >= majorityWithHiddenRow(table);
  return rivals.some(isChosenEarlier) ? 'overwrites chosen' : null;
}

/** Returns the belief by which a student would wrongly reject this possible vote. */
function findMisconception(table: LogTable, { slot, vote }: Candidate): MisconceptionId | null {
  const votes = votesIn(table.rows, slot);
  const rivals = votes.filter((other) => other.value !== vote.value);
  const earlier = rivals.filter((rival) => rival.ballot.round < vote.ballot.round);
  if (rivals.some((rival) => countSameBallot(rivals, rival) >= majorityWithHiddenRow(table))) return 'chosenIsUnanimous';
  if (earlier.some((rival) => countSameValue(earlier, rival) >= majorityWithHiddenRow(table))) return 'mixedBallots';
  const commonValue = mostCommon(votes.filter((other) => other.ballot.round < vote.ballot.round).map((other) => other.value));
  if (commonValue !== null && commonValue !== vote.value) return 'mostCommon';
  return earlier.length > 0 ? 'firstVoteBinds' : null;
}

const withVote = (table: LogTable, { slot, vote }: Candidate): LogTable => ({
  ...table,
  rows: [...table.rows, { promised: null, entries: integersBetween(1, slot).map((each) => (each === slot ? vote : null)) }],
});

const keepVotesBelow = (rows: readonly TableRow[], round: number): TableRow[] =>
  rows.map((row) => ({ ...row, entries: row.entries.map((entry) => (entry !== null && entry.ballot.round < round ? entry : null)) }));

/** Finds a majority whose earlier votes lead to every proposal of the ballot, without assuming votes that the table does not show. */
function findPhase1Quorum(rows: readonly TableRow[], round: number): NodeId[] | undefined {
  const reports = keepVotesBelow(rows, round);
  return subsetsOfSize(integersBetween(1, rows.length), majorityOf(rows.length)).find((nodes) => {
    const quorum = nodes.map((node) => reports[node - 1]!);
    const isAllowed = (entry: TableEntry | null, index: number): boolean => {
      if (entry?.ballot.round !== round) return true;
      const required = requiredValue(quorum, index + 1);
      return required === null ? entry.value !== NO_OP : entry.value === required;
    };
    return rows.every((row) => row.entries.every(isAllowed));
  });
}

function explainsAllBallots(rows: readonly TableRow[]): boolean {
  const rounds = new Set(rows.flatMap((row) => row.entries.flatMap((entry) => entry?.ballot.round ?? [])));
  return [...rounds].every((round) => findPhase1Quorum(rows, round) !== undefined);
}

const formatCandidate = ({ slot, vote }: Candidate): string => `${vote.value!} in ballot ${vote.ballot.round}, in slot ${slot}`;

function toItem(table: LogTable, candidate: Candidate): DraftItem {
  const item = { label: formatCandidate(candidate), claim: { kind: 'possible' }, table: withVote(table, candidate) } as const;
  if (findViolation(table, candidate) !== null) return item;
  const { round } = candidate.vote.ballot;
  const quorum = findPhase1Quorum(item.table.rows, round)!;
  const reports = keepVotesBelow(item.table.rows, round).filter((_, index) => quorum.includes(index + 1));
  const highest = highestVote(votesIn(reports, candidate.slot));
  const outcome =
    highest === undefined
      ? `None of them has a vote from a lower ballot in slot ${candidate.slot}`
      : `Their highest earlier vote in slot ${candidate.slot} is ${highest.value!} in ballot ${highest.ballot.round}`;
  return {
    ...item,
    explanation: `The leader of ballot ${round} may have had promises from ${formatNodeList(quorum)}. ${outcome}, so a vote for ${candidate.vote.value!} is possible.`,
  };
}
