// “Which vote is impossible?” The table omits the last acceptor, and each option gives that acceptor a vote in one slot. Three of the four
// slots are drawn from the same patterns of equal cells, so only their ballots tell them apart. The fourth keeps a comparison of ballots
// alone from giving the answer.
import {
  byVocabulary,
  formatNodeList,
  majorityOf,
  nodeName,
  perNotation,
  phrase,
  pickRandom,
  randomBetween,
  shuffled,
  type NodeId,
  type RandomStream,
  type Slot,
} from '../../../../../base/index.ts';
import type { Ballot } from '../../../../../consensus/index.ts';
import type { LogTable, TableEntry, TableRow } from '../../../../../core/table/log-table.ts';
import { formatTableBallot } from '../../../../../core/table/table-value.ts';
import { draftExceptionOptions } from '../exception-draft.ts';
import { defineTemplate, type DraftItem } from '../question-template.ts';
import type { QuestionDifficulty } from '../question.ts';
import { integersBetween, mostCommon, subsetsOfSize } from '../sampling.ts';
import { requiredValue, VALUE_NAMES } from './random-table.ts';
import { highestVote, majorityVote, NO_OP, votesIn } from './votes.ts';
import { describeCells, describeVote, describeVoters, mixedBallotsChoose } from './wording.ts';

const NODES = 5;

type MisconceptionId = 'mixedBallots' | 'firstVoteBinds' | 'chosenIsUnanimous';

/** A vote that an option gives to the hidden acceptor. */
interface OptionVote {
  readonly slot: Slot;
  readonly vote: TableEntry;
}

/**
 * The five votes of a slot, of which the last is the option. A letter stands for a value, a digit for the rank of a ballot, and a hyphen
 * for an empty cell.
 */
type SlotPattern = string;

interface SlotRole {
  readonly patterns: readonly SlotPattern[];
  /** The belief by which a student would wrongly reject the option. */
  readonly misconception?: MisconceptionId;
}

interface QuestionPlan {
  readonly impossible: SlotRole;
  /** Two slots whose groups of equal cells are those of the impossible slot. */
  readonly lookalike: SlotRole;
  /** One slot whose ballots compare like those of the impossible slot. */
  readonly nearMiss: SlotRole;
  readonly explainPossible: (table: LogTable, option: OptionVote) => string;
  readonly explainImpossible: (table: LogTable, option: OptionVote) => string;
}

const PLANS: Readonly<Record<QuestionDifficulty, QuestionPlan>> = {
  // The impossible vote gives a ballot a second value.
  easy: {
    impossible: { patterns: ['X1 Y2 Y2 - X2', 'Y1 X2 Y3 - X3', 'X1 Y2 X3 - X2'] },
    lookalike: { patterns: ['X1 Y2 Y2 - X3', 'Y1 X2 Y4 - X3', 'X1 Y2 X4 - X3'], misconception: 'firstVoteBinds' },
    nearMiss: { patterns: ['Y1 Y1 X2 - X2', 'Y1 X2 Y3 - X2', 'X1 Y2 X3 - X3'] },
    explainPossible,
    explainImpossible,
  },
  // Y is chosen, and the impossible vote is for X in a higher ballot.
  medium: {
    impossible: { patterns: ['X1 Y2 Y2 Y2 X3', 'Y1 Y1 Y1 Y3 X2'] },
    lookalike: { patterns: ['X1 Y3 Y3 Y3 X2', 'Y1 Y3 Y3 Y3 X2'], misconception: 'chosenIsUnanimous' },
    nearMiss: { patterns: ['Y1 X2 Y3 Y3 X4', 'Y1 Y1 X2 Y3 X4'], misconception: 'mixedBallots' },
    explainPossible: explainOtherValue,
    explainImpossible,
  },
  // The impossible vote completes a majority for Y, although the table has X in a higher ballot.
  hard: {
    impossible: { patterns: ['X1 Y2 Y2 X3 Y2', 'Y1 Y1 X2 Y3 Y1'] },
    lookalike: { patterns: ['X1 X2 Y3 Y3 Y3', 'X1 Y2 Y2 Y3 Y2'], misconception: 'chosenIsUnanimous' },
    nearMiss: { patterns: ['Y1 X2 Y3 X4 Y3', 'Y1 X2 Y3 X4 Y1'], misconception: 'mixedBallots' },
    explainPossible: explainOtherValue,
    explainImpossible: explainCompletedMajority,
  },
};

export const possibleTemplate = perNotation(() =>
  defineTemplate<MisconceptionId>({
    form: 'exception',
    rule: `A ${phrase('ballot')} has at most one value in each slot. Its leader first collects promises from a majority, and must propose the value of the ${phrase('highest-ballot vote')} that they report. A value that a majority has ${phrase('voted for')} ${phrase('in:ballot')} one ${phrase('ballot')} is therefore the value of every higher ${phrase('ballot:attempt')}.`,
    verdicts: { yes: 'Possible', no: 'Impossible' },
    misconceptions: {
      mixedBallots: mixedBallotsChoose(),
      firstVoteBinds: {
        belief: `Any earlier ${phrase('vote')} rules out other values`,
        correction: `A leader must adopt an earlier ${phrase('vote')} only if it has the highest ${phrase('ballot')} among the promises that this leader receives.`,
      },
      chosenIsUnanimous: {
        belief: `A chosen slot has no other ${phrase('votes')}`,
        correction: `A chosen value constrains only higher ${phrase('ballots:attempt')}. An acceptor can keep ${byVocabulary('a vote for another value from a lower ballot', 'another value that it accepted with a lower number')}.`,
      },
    },
    recipes: {
      easy: [['firstVoteBinds']],
      medium: [
        ['chosenIsUnanimous', 'mixedBallots'],
        ['mixedBallots', 'chosenIsUnanimous'],
      ],
      hard: [
        ['mixedBallots', 'chosenIsUnanimous'],
        ['chosenIsUnanimous', 'mixedBallots'],
      ],
    },
    draft(random, difficulty) {
      const plan = PLANS[difficulty];
      const roles = shuffled(random, [plan.impossible, plan.lookalike, plan.lookalike, plan.nearMiss]);
      const patterns = roles.map((role) => pickRandom(random, role.patterns));
      const columns = drawColumns(random, patterns, shuffled(random, VALUE_NAMES), difficulty !== 'hard');
      const rows = integersBetween(1, NODES - 1).map((node) => ({ promised: null, entries: columns.map((column) => column[node - 1]!) }));
      const table: LogTable = { protocol: 'multi-paxos', rows };
      const options = columns.map((column, index): OptionVote => ({ slot: index + 1, vote: column.at(-1)! }));
      const impossible = options[roles.indexOf(plan.impossible)]!;
      const toItem = (option: OptionVote): DraftItem => ({
        label: `${describeVote(option.vote)}, slot ${option.slot}`,
        claim: { kind: 'possible' },
        table: withVote(table, option),
        explain: (holds) => (holds ? plan.explainPossible : plan.explainImpossible)(table, option),
      });
      const distractors = options.filter((option) => option !== impossible);
      return {
        setup: `A Multi-Paxos cluster has ${NODES} acceptors. The table shows the latest ${phrase('votes')} of all except ${nodeName(NODES)}. ${describeCells()}`,
        table,
        prompt: `${nodeName(NODES)} has exactly one ${phrase('vote:numbered')}. Which of these ${byVocabulary('votes', 'proposals')} is impossible?`,
        ...draftExceptionOptions(impossible, distractors, toItem, ({ slot }) => roles[slot - 1]!.misconception ?? null),
      };
    },
  }),
);

/**
 * The last ballot of a slot is the first of the next slot. No leader then finds a gap, and each needs particular promises for only one
 * slot, so the slots can be judged separately. A ballot belongs to one of its voters. If some options have a ballot that no other acceptor
 * voted in, `hiddenNodeOwnsOptions` keeps the owner from revealing which.
 */
function drawColumns(
  random: RandomStream,
  patterns: readonly SlotPattern[],
  values: readonly string[],
  hiddenNodeOwnsOptions: boolean,
): (TableEntry | null)[][] {
  const ballots: Ballot[] = [];
  return patterns.map((pattern, index) => {
    const words = pattern.split(' ');
    const cells = [...shuffled(random, words.slice(0, -1)), words.at(-1)!];
    const offset = Math.max(0, ballots.length - 1);
    for (const rank of [...new Set(pattern.match(/\d/g))].sort()) {
      const voters = integersBetween(1, NODES).filter((node) => cells[node - 1]!.endsWith(rank));
      ballots[offset + Number(rank) - 1] ??= {
        // Uneven steps keep a round from revealing its rank.
        round: (ballots.at(-1)?.round ?? randomBetween(random, 0, 4)) + randomBetween(random, 1, 2),
        node: hiddenNodeOwnsOptions && voters.includes(NODES) ? NODES : pickRandom(random, voters),
      };
    }
    return cells.map((cell) =>
      cell === '-' ? null : { ballot: ballots[offset + Number(cell[1]) - 1]!, value: values[2 * index + Number(cell.startsWith('X'))]! },
    );
  });
}

const withVote = (table: LogTable, { slot, vote }: OptionVote): LogTable => ({
  ...table,
  rows: [...table.rows, { promised: null, entries: integersBetween(1, slot).map((each) => (each === slot ? vote : null)) }],
});

const keepVotesBelow = (rows: readonly TableRow[], round: number): TableRow[] =>
  rows.map((row) => ({ ...row, entries: row.entries.map((entry) => (entry !== null && entry.ballot.round < round ? entry : null)) }));

/** Finds a majority whose earlier votes lead to every proposal of the ballot, without assuming votes that the table does not show. */
function findPhase1Quorum(rows: readonly TableRow[], round: number, leader: NodeId): NodeId[] | undefined {
  const reports = keepVotesBelow(rows, round);
  return subsetsOfSize(integersBetween(1, rows.length), majorityOf(rows.length)).find((nodes) => {
    if (!nodes.includes(leader)) return false;
    const quorum = nodes.map((node) => reports[node - 1]!);
    const isAllowed = (entry: TableEntry | null, index: number): boolean => {
      if (entry?.ballot.round !== round) return true;
      const required = requiredValue(quorum, index + 1);
      return required === null ? entry.value !== NO_OP : entry.value === required;
    };
    return rows.every((row) => row.entries.every(isAllowed));
  });
}

function explainPossible(table: LogTable, option: OptionVote): string {
  const { rows } = withVote(table, option);
  const { round } = option.vote.ballot;
  const quorum = findPhase1Quorum(rows, round, NODES)!;
  const reports = keepVotesBelow(rows, round).filter((_, index) => quorum.includes(index + 1));
  const highest = highestVote(votesIn(reports, option.slot));
  const outcome =
    highest === undefined
      ? `they have no earlier ${phrase('vote')} here`
      : `their latest earlier ${phrase('vote')} is ${describeVote(highest)}`;
  return `${formatNodeList(quorum)} may have promised ${phrase('ballot')} ${formatTableBallot(option.vote.ballot)}, and ${outcome}.`;
}

function explainImpossible(table: LogTable, { slot, vote }: OptionVote): string {
  const votes = votesIn(table.rows, slot);
  const conflict = votes.find((other) => other.ballot.round === vote.ballot.round && other.value !== vote.value);
  if (conflict !== undefined)
    return `${describeVoters(table.rows, slot, conflict)}, and a ${phrase('ballot')} has only one value in a slot.`;
  const chosen = majorityVote(votes, NODES)!;
  return `${describeVoters(table.rows, slot, chosen)}, so every higher ${byVocabulary('ballot must propose', 'proposal must have the value')} ${chosen.value!}.`;
}

/** Returns the highest vote for X, which is the rarer value of a medium or hard pattern. */
const findOtherVote = (votes: readonly TableEntry[]): TableEntry =>
  highestVote(votes.filter(({ value }) => value !== mostCommon(votes.map((vote) => vote.value))))!;

function explainOtherValue(table: LogTable, option: OptionVote): string {
  const { rows } = withVote(table, option);
  const votes = votesIn(rows, option.slot);
  const [other, chosen] = [findOtherVote(votes), majorityVote(votes, NODES)];
  const quorum = findPhase1Quorum(rows, other.ballot.round, other.ballot.node)!;
  const choice =
    chosen === undefined
      ? `no ${phrase('ballot:attempt')} shows a majority`
      : `the majority for ${chosen.value!} has the higher ${phrase('ballot')} ${formatTableBallot(chosen.ballot)}`;
  return `Promises from ${formatNodeList(quorum)} allow ${describeVote(other)}, and ${choice}.`;
}

function explainCompletedMajority(table: LogTable, option: OptionVote): string {
  const { rows } = withVote(table, option);
  const other = findOtherVote(votesIn(rows, option.slot));
  return `If ${describeVoters(rows, option.slot, option.vote)}, that value is chosen, which rules out ${describeVote(other)}.`;
}
