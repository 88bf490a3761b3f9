// The Multi-Paxos question templates.
import { formatWordList, pluralize } from '../../../../base/format.ts';
import { pickRandom, randomBetween } from '../../../../base/prng.ts';
import type { TableEntry } from '../../../../core/table/log-table.ts';
import { defineTemplate, itemSetWhere, itemsIn, type ItemSet, type QuestionTemplate } from '../question-template.ts';
import type { QuestionDifficulty, QuestionTopic } from '../question.ts';
import { formatAlternatives, integersBetween, mostCommon } from '../sampling.ts';
import { PAXOS_ELECTED } from './elected.ts';
import { ALL_ACCEPTORS, HIGHEST_BALLOT_WINS, MIXED_BALLOTS, MOST_COMMON_VALUE } from './misconceptions.ts';
import { PAXOS_POSSIBLE } from './possible.ts';
import { drawPaxosVotes, type PaxosTableSize } from './random-table.ts';
import { countSameBallot, countSameValue, highestVote, NO_OP, votesIn } from './votes.ts';
import { majorityOf } from '../../../../base/majority.ts';

const SIZES: Readonly<Record<QuestionDifficulty, PaxosTableSize>> = {
  easy: { nodes: 3, slots: 4, ballots: 3 },
  medium: { nodes: 5, slots: 4, ballots: 3 },
  hard: { nodes: 5, slots: 5, ballots: 4 },
};

/** A question about one slot needs five acceptors to have enough different answers. */
const SINGLE_SLOT_SIZES: Readonly<Record<QuestionDifficulty, PaxosTableSize>> = {
  easy: { nodes: 5, slots: 2, ballots: 2 },
  medium: { nodes: 5, slots: 2, ballots: 3 },
  hard: { nodes: 7, slots: 2, ballots: 4 },
};

const describeVotes = ({ nodes }: PaxosTableSize): string =>
  `The table shows the latest vote of each of ${nodes} Multi-Paxos acceptors in each slot. In a cell, the letter is the value and the number is the ballot.`;

const NO_LEADER = 'There is no leader, and no messages are in flight.';

function formatSlots(slots: readonly number[]): string {
  return slots.length === 1 ? `Slot ${slots[0]!} only` : `Slots ${formatWordList(slots.map(String))}`;
}

const commonValueOf = (votes: readonly TableEntry[]): string | null => mostCommon(votes.map((vote) => vote.value));

/** Returns a text such as `2 votes for X in ballot 1 and 1 vote for X in ballot 3`. */
function tallyVotes(votes: readonly TableEntry[]): string {
  const tallies = [...votes]
    .sort((a, b) => a.ballot.round - b.ballot.round)
    .map((vote) => `${pluralize(countSameBallot(votes, vote), 'vote')} for ${vote.value!} in ballot ${vote.ballot.round}`);
  return formatWordList([...new Set(tallies)]);
}

const CHOSEN = defineTemplate({
  form: 'subset',
  rule: 'A value is chosen when a majority of the acceptors has voted for it in the same ballot. Each slot is decided on its own.',
  misconceptions: {
    mixedBallots: MIXED_BALLOTS,
    mostCommon: {
      ...MOST_COMMON_VALUE,
      correction: 'Having the most votes is not enough: a value needs a majority of all acceptors in one ballot.',
    },
    allAcceptors: ALL_ACCEPTORS,
    conflictBlocks: {
      name: 'A vote for another value prevents a choice',
      correction: 'A vote for another value in a lower ballot does not prevent a choice.',
    },
    gapBlocks: {
      name: 'Slots are chosen in order',
      correction: 'A slot can be chosen before an earlier slot. A gap delays only applying the later values.',
    },
  },
  targets: {
    easy: ['mixedBallots', 'allAcceptors', 'gapBlocks'],
    medium: ['mixedBallots', 'mostCommon', 'gapBlocks', 'conflictBlocks'],
    hard: ['mixedBallots', 'conflictBlocks'],
  },
  draft(random, difficulty) {
    const size = SIZES[difficulty];
    const table = drawPaxosVotes(random, size);
    if (table === null) return null;
    const slots = integersBetween(1, size.slots);
    const columns = slots.map((slot) => votesIn(table.rows, slot));
    const majority = majorityOf(size.nodes);
    const hasMajority = (votes: readonly TableEntry[]): boolean => votes.some((vote) => countSameBallot(votes, vote) >= majority);
    return {
      setup: describeVotes(size),
      table,
      prompt: 'Which option lists all slots in which the table proves that a value is chosen?',
      items: columns.map((votes, index) => {
        // If any vote in the slot is chosen, it is a vote of the ballot with the most voters.
        const strongest = votes.find((vote) => votes.every((other) => countSameBallot(votes, vote) >= countSameBallot(votes, other)));
        const node = table.rows.findIndex((row) => row.entries[index] === strongest) + 1;
        const slot = index + 1;
        const item = { label: `Slot ${slot}`, claim: { kind: 'chosen', node, slot }, counterclaim: { kind: 'lost', node, slot } } as const;
        if (hasMajority(votes)) return item;
        return {
          ...item,
          explanation: `The table proves no choice, because no ballot has ${majority} votes in slot ${slot}. It shows only ${tallyVotes(votes)}.`,
        };
      }),
      mistakes: {
        mixedBallots: itemSetWhere(columns, (votes) => votes.some((vote) => countSameValue(votes, vote) >= majority)),
        mostCommon: itemSetWhere(columns, (votes) => commonValueOf(votes) !== null),
        allAcceptors: itemSetWhere(columns, (votes) => hasMajority(votes) && countSameValue(votes, votes[0]!) === size.nodes),
        conflictBlocks: itemSetWhere(columns, (votes) => hasMajority(votes) && countSameValue(votes, votes[0]!) === votes.length),
        gapBlocks: itemSetWhere(columns, (_, index) => columns.slice(0, index + 1).every(hasMajority)),
      },
      formatAnswer: (answer) => formatSlots(itemsIn(slots, answer)),
    };
  },
});

const PROPOSED = defineTemplate({
  form: 'subset',
  rule: 'A new leader adopts the value of the highest-ballot vote that its majority reports. The slot is free only if that majority reports no vote. Any majority may answer first.',
  misconceptions: {
    mostCommon: MOST_COMMON_VALUE,
    highestBallot: HIGHEST_BALLOT_WINS,
    anyVote: {
      name: 'Any value with a vote can be adopted',
      correction: 'A value can be adopted only if some majority has it as its highest-ballot vote.',
    },
    freeUnlessChosen: {
      name: 'A slot is free until a value is chosen',
      correction: 'A leader cannot tell whether a reported vote was chosen, so one reported vote is enough to bind it.',
    },
  },
  targets: {
    easy: ['highestBallot', 'mostCommon', 'freeUnlessChosen', 'anyVote'],
    medium: ['mostCommon', 'highestBallot', 'anyVote', 'freeUnlessChosen'],
    hard: ['mostCommon', 'anyVote'],
  },
  draft(random, difficulty) {
    const size = SINGLE_SLOT_SIZES[difficulty];
    const table = drawPaxosVotes(random, size);
    if (table === null) return null;
    const slot = randomBetween(random, 1, size.slots);
    const votes = votesIn(table.rows, slot);
    const values = [...new Set(votes.map((vote) => vote.value!))].sort();
    // A leader also proposes a no-op in a free slot, which would make two outcomes hard to tell apart.
    if (values.length < (difficulty === 'easy' ? 2 : 3) || values.includes(NO_OP)) return null;
    const only = (value: string | null): ItemSet => itemSetWhere(values, (each) => each === value);
    const free = 1 << values.length;
    const hasMajority = votes.some((vote) => countSameBallot(votes, vote) >= majorityOf(size.nodes));
    // The vote with the highest ballot is the easiest for a value to be adopted from.
    const holderOf = (value: string): number => {
      const best = highestVote(votes.filter((vote) => vote.value === value));
      return table.rows.findIndex((row) => row.entries[slot - 1] === best) + 1;
    };
    return {
      setup: `${describeVotes(size)} ${NO_LEADER}`,
      table,
      prompt: `A new leader completes Phase 1 in a higher ballot, with promises from some majority. Which option lists all possible outcomes for slot ${slot}?`,
      items: [
        ...values.map((value) => ({ label: `Value ${value}`, claim: { kind: 'proposed', node: holderOf(value), slot } as const })),
        { label: 'A free slot', claim: { kind: 'proposed', node: null, slot } },
      ],
      mistakes: {
        mostCommon: only(commonValueOf(votes)),
        highestBallot: only(highestVote(votes)!.value),
        anyVote: free - 1,
        ...(hasMajority ? {} : { freeUnlessChosen: free }),
      },
      formatAnswer(answer) {
        const adopts = `The leader adopts ${formatAlternatives(itemsIn(values, answer))}`;
        return answer === free ? 'The leader finds the slot free' : answer < free ? adopts : `${adopts}, or finds the slot free`;
      },
    };
  },
});

const LOST = defineTemplate({
  form: 'subset',
  rule: 'A value can be lost if some majority would let a new leader propose something else: that majority has no vote in the slot, or its highest-ballot vote is for another value.',
  misconceptions: {
    mixedBallots: {
      ...MIXED_BALLOTS,
      correction: 'Counting the acceptors that have a value is not enough. The ballots of their votes decide what a new leader adopts.',
    },
    mostCommon: MOST_COMMON_VALUE,
    highestBallot: HIGHEST_BALLOT_WINS,
    allAcceptors: { ...ALL_ACCEPTORS, correction: 'A value can be safe although some acceptors have not voted for it.' },
    unsafeUnlessChosen: {
      name: 'Every value that is not chosen can be lost',
      correction: 'A value can be safe before it is chosen, if it is the highest-ballot vote of every majority.',
    },
  },
  targets: {
    easy: ['highestBallot', 'allAcceptors'],
    medium: ['mostCommon', 'highestBallot', 'unsafeUnlessChosen', 'allAcceptors'],
    hard: ['mixedBallots', 'unsafeUnlessChosen'],
  },
  draft(random, difficulty) {
    const size = SIZES[difficulty];
    const table = drawPaxosVotes(random, size);
    const fullRows = table?.rows.filter((row) => row.entries.every((entry) => entry !== null && entry.value !== NO_OP)) ?? [];
    if (table === null || fullRows.length === 0) return null;
    const row = pickRandom(random, fullRows);
    const node = table.rows.indexOf(row) + 1;
    const slots = integersBetween(1, size.slots);
    const majority = majorityOf(size.nodes);
    const lostUnless = (isSafe: (votes: readonly TableEntry[], own: TableEntry) => boolean): ItemSet =>
      itemSetWhere(slots, (slot) => !isSafe(votesIn(table.rows, slot), row.entries[slot - 1]!));
    return {
      setup: `${describeVotes(size)} ${NO_LEADER}`,
      table,
      prompt: `Which option lists all slots in which a value other than n${node}’s vote is chosen or can still be chosen?`,
      items: slots.map((slot) => ({ label: `Slot ${slot}`, claim: { kind: 'lost', node, slot } })),
      mistakes: {
        mixedBallots: lostUnless((votes, own) => countSameValue(votes, own) >= majority),
        mostCommon: lostUnless((votes, own) => commonValueOf(votes) === own.value),
        highestBallot: lostUnless((votes, own) => highestVote(votes)!.value === own.value),
        allAcceptors: lostUnless((votes, own) => countSameValue(votes, own) === size.nodes),
        unsafeUnlessChosen: lostUnless((votes, own) => votes.some((v) => v.value === own.value && countSameBallot(votes, v) >= majority)),
      },
      formatAnswer: (answer) => formatSlots(itemsIn(slots, answer)),
    };
  },
});

export const PAXOS_TEMPLATES: Readonly<Record<QuestionTopic, QuestionTemplate>> = {
  possible: PAXOS_POSSIBLE,
  chosen: CHOSEN,
  elected: PAXOS_ELECTED,
  proposed: PROPOSED,
  lost: LOST,
};
