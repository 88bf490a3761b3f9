// The Multi-Paxos question templates.
import {
  majorityOf,
  nodeName,
  pickRandom,
  maxOf,
  pluralize,
  phrase,
  byVocabulary,
  perNotation,
  articleAOr,
  type RandomStream,
  type Slot,
} from '../../../../../base/index.ts';
import type { TableEntry, TableRow, LogTable } from '../../../../../core/table/log-table.ts';
import {
  defineTemplate,
  firstItems,
  itemSetWhere,
  itemsIn,
  type DraftItem,
  type ItemSet,
  type QuestionTemplate,
} from '../question-template.ts';
import { integersBetween, mostCommon } from '../sampling.ts';
import type { QuestionDifficulty, ByTopic, Misconception } from '../question.ts';
import { gapsTemplate } from './gaps.ts';
import { electedTemplate } from './elected.ts';
import {
  describeVoters,
  explainOutvoted,
  explainPhase1,
  mixedBallotsChoose,
  mostCommonValueWins,
  describeVotes,
  formatSlots,
  NO_LEADER_MESSAGE,
} from './wording.ts';
import { possibleTemplate } from './possible.ts';
import { drawPaxosVotes, type PaxosTableSize } from './random-table.ts';
import { countSameBallot, countSameValue, highestVote, majorityVote, NO_OP, votesIn } from './votes.ts';

const SIZES: Readonly<Record<QuestionDifficulty, PaxosTableSize>> = {
  easy: { nodes: 3, slots: 4, ballots: 3 },
  medium: { nodes: 5, slots: 4, ballots: 3 },
  hard: { nodes: 5, slots: 5, ballots: 4 },
};

const highestBallotWins = perNotation((): Misconception => ({
  belief: `The highest ${phrase('ballot')} in the table always wins`,
  correction: `A new leader hears from only a majority, which may not include the ${phrase('vote')} with the highest ${phrase('ballot')} in the table.`,
}));

const allAcceptors = perNotation((): Misconception => ({
  belief: `Every acceptor must ${byVocabulary('vote', 'accept the value')}`,
  correction: `A majority ${phrase('in:ballot')} one ${phrase('ballot')} is enough. The other acceptors need not ${byVocabulary('vote', 'accept the value')}.`,
}));

const commonValueOf = (votes: readonly TableEntry[]): string | null => mostCommon(votes.map((vote) => vote.value));

function explainChoice(rows: readonly TableRow[], slot: Slot): string {
  const votes = votesIn(rows, slot);
  const chosen = majorityVote(votes, rows.length);
  if (chosen !== undefined) return `A majority ${phrase('in:ballot')} one ${phrase('ballot')}: ${describeVoters(rows, slot, chosen)}.`;
  const majority = majorityOf(rows.length);
  const widespread = votes.find((vote) => countSameValue(votes, vote) >= majority);
  if (widespread !== undefined)
    return `${widespread.value!} has ${countSameValue(votes, widespread)} ${phrase('votes:counted')}, but not ${majority} ${phrase('in:ballot')} the same ${phrase('ballot')}.`;
  return `No ${byVocabulary('ballot has votes from', 'proposal is accepted by')} more than ${pluralize(maxOf(votes.map((vote) => countSameBallot(votes, vote))), 'acceptor')}, and a majority is ${majority}.`;
}

const chosenTemplate = perNotation(() =>
  defineTemplate({
    form: 'subset',
    rule: `A value is chosen when a majority of the acceptors has ${phrase('voted for')} it ${phrase('in:ballot')} the same ${phrase('ballot')}. Each slot is decided on its own.`,
    verdicts: { yes: 'Chosen', no: 'Not proven' },
    misconceptions: {
      mixedBallots: mixedBallotsChoose(),
      mostCommon: {
        ...mostCommonValueWins(),
        correction: `Having the most ${phrase('votes:counted')} is not enough: a value needs a majority of all acceptors ${phrase('in:ballot')} one ${phrase('ballot')}.`,
      },
      allAcceptors: allAcceptors(),
      conflictBlocks: {
        belief: `${byVocabulary('A vote for another value', 'Another accepted value')} prevents a choice`,
        correction: `A majority ${phrase('in:ballot')} one ${phrase('ballot')} chooses the value, whatever the other acceptors ${phrase('voted for')}.`,
      },
      gapBlocks: {
        belief: 'Slots are chosen in order',
        correction: 'A slot can be chosen before an earlier slot. A gap delays only applying the later values.',
      },
    },
    recipes: {
      easy: [['mixedBallots', 'mostCommon', 'gapBlocks'], ['allAcceptors', 'conflictBlocks', 'gapBlocks'], ['gapBlocks']],
      medium: [
        ['mixedBallots', 'mostCommon', 'allAcceptors', 'conflictBlocks', 'gapBlocks'],
        ['mostCommon', 'gapBlocks'],
        ['gapBlocks', 'mostCommon'],
        ['conflictBlocks', 'allAcceptors', 'gapBlocks'],
        ['allAcceptors', 'gapBlocks'],
      ],
      hard: [
        ['mixedBallots', 'mostCommon', 'allAcceptors', 'conflictBlocks', 'gapBlocks'],
        ['conflictBlocks', 'allAcceptors', 'gapBlocks', 'mostCommon'],
      ],
    },
    draft(random, difficulty) {
      const size = SIZES[difficulty];
      const table = drawPaxosVotes(random, size);
      if (table === null) return null;
      const slots = integersBetween(1, size.slots);
      const columns = slots.map((slot) => votesIn(table.rows, slot));
      const majority = majorityOf(size.nodes);
      const hasMajority = (votes: readonly TableEntry[]): boolean => majorityVote(votes, size.nodes) !== undefined;
      return {
        setup: describeVotes(size.nodes),
        table,
        prompt: 'In which slots does the table prove that a value is chosen?',
        listOf: 'slots',
        items: columns.map((votes, index): DraftItem => {
          // If any vote in the slot is chosen, it is a vote of the ballot with the most voters.
          const strongest = votes.find((vote) => votes.every((other) => countSameBallot(votes, vote) >= countSameBallot(votes, other)));
          const node = table.rows.findIndex((row) => row.entries[index] === strongest) + 1;
          const slot = index + 1;
          return {
            label: `Slot ${slot}`,
            claim: { kind: 'chosen', node, slot },
            counterclaim: { kind: 'lost', node, slot },
            explain: () => explainChoice(table.rows, slot),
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
  }),
);

/** Draws a table and one of its acceptors that has voted for a client's value in every slot. */
function drawFullRow(
  random: RandomStream,
  difficulty: QuestionDifficulty,
): { readonly table: LogTable; readonly node: number; readonly own: TableEntry[] } | null {
  const table = drawPaxosVotes(random, SIZES[difficulty]);
  const fullRows = table?.rows.filter((row) => row.entries.every((entry) => entry !== null && entry.value !== NO_OP)) ?? [];
  if (table === null || fullRows.length === 0) return null;
  const row = pickRandom(random, fullRows);
  return { table, node: table.rows.indexOf(row) + 1, own: row.entries.filter((entry) => entry !== null) };
}

/** Asks about every slot, because a single slot of five acceptors has too few patterns of votes to hide the answer. */
const proposedTemplate = perNotation(() =>
  defineTemplate({
    form: 'subset',
    rule: `A new leader adopts the value of the ${phrase('highest-ballot vote')} that its majority reports. The slot is free only if that majority reports no ${phrase('vote')}. Any majority may answer first.`,
    verdicts: { yes: 'Possible', no: 'Impossible' },
    misconceptions: {
      mostCommon: mostCommonValueWins(),
      highestBallot: highestBallotWins(),
      anyVote: {
        belief: `Any ${phrase('vote')} can be adopted`,
        correction: `A value can be adopted only if some majority has it as ${byVocabulary('its highest-ballot vote', 'the value of its highest-numbered proposal')}.`,
      },
      freeUnlessChosen: {
        belief: 'A slot is free until a value is chosen',
        correction: `A leader cannot tell whether a reported ${phrase('vote:short')} was chosen, so a single reported ${phrase('vote:short')} determines its proposal.`,
      },
    },
    recipes: {
      easy: [
        ['highestBallot', 'anyVote', 'freeUnlessChosen'],
        ['anyVote', 'freeUnlessChosen'],
        ['freeUnlessChosen', 'anyVote'],
      ],
      medium: [
        ['mostCommon', 'highestBallot', 'anyVote', 'freeUnlessChosen'],
        ['highestBallot', 'anyVote', 'freeUnlessChosen'],
        ['anyVote', 'freeUnlessChosen'],
        ['freeUnlessChosen', 'anyVote'],
      ],
      hard: [
        ['mostCommon', 'highestBallot', 'anyVote', 'freeUnlessChosen'],
        ['anyVote', 'mostCommon', 'highestBallot', 'freeUnlessChosen'],
      ],
    },
    draft(random, difficulty) {
      const drawn = drawFullRow(random, difficulty);
      if (drawn === null) return null;
      const { table, node, own } = drawn;
      const { rows } = table;
      const slots = integersBetween(1, own.length);
      const adoptedIf = (test: (votes: readonly TableEntry[], vote: TableEntry) => boolean): ItemSet =>
        itemSetWhere(own, (vote, index) => test(votesIn(rows, index + 1), vote));
      return {
        setup: `${describeVotes(rows.length)} ${NO_LEADER_MESSAGE}`,
        table,
        prompt: `${articleAOr('Some')} new leader completes Phase 1 ${phrase('in:ballot')} a higher ${phrase('ballot')}, ${byVocabulary('with', 'using')} promises from some majority. In which slots is there a majority that makes it propose ${nodeName(node)}’s value?`,
        listOf: 'slots',
        items: slots.map((slot) => ({
          label: `Slot ${slot}`,
          claim: { kind: 'proposed', node, slot },
          explain(holds, quorum) {
            const best = highestVote(votesIn(rows, slot).filter((vote) => vote.value === own[slot - 1]!.value))!;
            return holds ? explainPhase1(rows, slot, quorum) : explainOutvoted(rows, slot, best);
          },
        })),
        mistakes: {
          mostCommon: adoptedIf((votes, vote) => votes.every((other) => countSameValue(votes, other) <= countSameValue(votes, vote))),
          highestBallot: adoptedIf((votes, vote) => highestVote(votes)!.value === vote.value),
          anyVote: firstItems(own.length),
          freeUnlessChosen: adoptedIf((votes, vote) => majorityVote(votes, rows.length)?.value === vote.value),
        },
        formatAnswer: (answer) => formatSlots(itemsIn(slots, answer)),
      };
    },
  }),
);

function explainSafety(rows: readonly TableRow[], slot: Slot): string {
  const votes = votesIn(rows, slot);
  const chosen = majorityVote(votes, rows.length);
  return chosen === undefined
    ? `No ${phrase('ballot:attempt')} shows a majority, but every majority makes a leader propose ${highestVote(votes)!.value!}.`
    : `The value is chosen: ${describeVoters(rows, slot, chosen)}.`;
}

const lostTemplate = perNotation(() =>
  defineTemplate({
    form: 'subset',
    rule: `A value can be lost if some majority would let a new leader propose something else: that majority has no ${phrase('vote')} in the slot, or its ${phrase('highest-ballot vote')} is for another value.`,
    verdicts: { yes: 'Can be lost', no: 'Safe' },
    misconceptions: {
      mixedBallots: {
        ...mixedBallotsChoose(),
        correction: `Counting the acceptors that have a value is not enough. The ${phrase('ballots')} of their ${phrase('votes')} decide what a new leader adopts.`,
      },
      mostCommon: mostCommonValueWins(),
      highestBallot: highestBallotWins(),
      allAcceptors: { ...allAcceptors(), correction: `A value can be safe although some acceptors have not ${phrase('voted for')} it.` },
      unsafeUnlessChosen: {
        belief: 'Every value that is not chosen can be lost',
        correction: `A value can be safe before it is chosen, if it is ${byVocabulary('the highest-ballot vote', 'in the highest-numbered proposal')} of every majority.`,
      },
    },
    recipes: {
      easy: [['highestBallot'], ['mixedBallots', 'mostCommon', 'highestBallot'], ['allAcceptors', 'highestBallot']],
      medium: [
        ['mostCommon', 'highestBallot'],
        ['highestBallot', 'allAcceptors'],
        ['allAcceptors', 'highestBallot'],
        ['unsafeUnlessChosen', 'allAcceptors', 'highestBallot', 'mostCommon'],
        ['mixedBallots', 'allAcceptors', 'highestBallot', 'mostCommon'],
      ],
      hard: [
        ['mixedBallots', 'highestBallot', 'mostCommon'],
        ['allAcceptors', 'highestBallot', 'mostCommon'],
      ],
    },
    draft(random, difficulty) {
      const drawn = drawFullRow(random, difficulty);
      if (drawn === null) return null;
      const { table, node } = drawn;
      const size = SIZES[difficulty];
      const slots = integersBetween(1, size.slots);
      const majority = majorityOf(size.nodes);
      const lostUnless = (isSafe: (votes: readonly TableEntry[], own: TableEntry) => boolean): ItemSet =>
        itemSetWhere(slots, (slot) => !isSafe(votesIn(table.rows, slot), drawn.own[slot - 1]!));
      const notChosen = lostUnless((votes, own) => majorityVote(votes, size.nodes)?.value === own.value);
      return {
        setup: `${describeVotes(size.nodes)} ${NO_LEADER_MESSAGE}`,
        table,
        prompt: `In which slots can a value other than ${nodeName(node)}’s ${phrase('vote')} end up chosen?`,
        listOf: 'slots',
        items: slots.map((slot) => ({
          label: `Slot ${slot}`,
          claim: { kind: 'lost', node, slot },
          explain: (holds, quorum) => (holds ? explainPhase1(table.rows, slot, quorum) : explainSafety(table.rows, slot)),
        })),
        mistakes: {
          mixedBallots: lostUnless((votes, own) => countSameValue(votes, own) >= majority),
          mostCommon: lostUnless((votes, own) => commonValueOf(votes) === own.value),
          highestBallot: lostUnless((votes, own) => highestVote(votes)!.value === own.value),
          allAcceptors: lostUnless((votes, own) => countSameValue(votes, own) === size.nodes),
          unsafeUnlessChosen: notChosen,
        },
        formatAnswer: (answer) => formatSlots(itemsIn(slots, answer)),
        // A value that is safe without being chosen is too subtle for an easy question.
        isUnambiguous: (answer) => difficulty !== 'easy' || answer === notChosen,
      };
    },
  }),
);

export const paxosTemplates = perNotation((): ByTopic<readonly QuestionTemplate[]> => ({
  possible: [possibleTemplate()],
  chosen: [chosenTemplate()],
  elected: [electedTemplate()],
  proposed: [proposedTemplate()],
  lost: [lostTemplate()],
  gaps: [gapsTemplate()],
}));
