// Checks a printed line of a Multi-Paxos solution against the printed table and prompt. For tests only.
import {
  adoptedValue,
  chosenVote,
  hasPaxosHistory,
  isMajority,
  majoritiesOf,
  numbersIn,
  promisersIn,
  roundsIn,
  sameSet,
  toVotes,
  upTo,
  type Votes,
} from '../answer-check-testing.ts';
import type { ExamQuestion } from '../question.ts';
import { isReasonTrue, nodesIn, nodesWhere, range, type PrintedLine, type SentenceCheck } from './line-testing.ts';

interface SlotCase {
  readonly verdict: string;
  /** A hidden acceptor has an empty row. */
  readonly rows: readonly Votes[];
  readonly slot: number;
  /** The value that the line is about, or undefined if the line is about any value. */
  readonly value: string | undefined;
  /** The round of the hidden acceptor's vote, or infinity for a new leader. */
  readonly round: number;
}

const roundOf = (ballot: string): number => roundsIn(ballot)[0]!;
const rowsOf = ({ rows }: SlotCase, names: string): Votes[] => [...new Set(nodesIn(names))].flatMap((node) => rows.slice(node - 1, node));
const isMajoritySize = ({ rows }: SlotCase, size: number): boolean => size === Math.floor(rows.length / 2) + 1;
const outcomesOf = ({ rows, slot }: SlotCase): string[] => majoritiesOf(rows).map((quorum) => adoptedValue(quorum, slot));

function areVoters({ rows, slot }: SlotCase, names: string, value: string, ballot: string): boolean {
  const voters = nodesWhere(rows, (row) => row[slot - 1]?.value === value && row[slot - 1]!.round === roundOf(ballot));
  return sameSet(nodesIn(names), voters);
}

/** Whether the named acceptors are a majority whose highest vote below the case's round is this one. */
function isPhase1Outcome(c: SlotCase, names: string, value = 'free', ballot = '0'): boolean {
  const quorum = rowsOf(c, names);
  const rounds = quorum.flatMap((row) => row[c.slot - 1]?.round ?? []).filter((round) => round < c.round);
  return isMajority(quorum, c.rows) && adoptedValue(quorum, c.slot, c.round) === value && Math.max(0, ...rounds) === roundOf(ballot);
}

/** Gives the hidden acceptor the vote of the case. */
const withOption = (c: SlotCase): SlotCase => ({
  ...c,
  rows: c.rows.with(
    -1,
    upTo(c.slot).map((slot) => (slot === c.slot ? { round: c.round, value: c.value! } : null)),
  ),
});

const hasVote = ({ rows, slot }: SlotCase, value: string, ballot: string): boolean =>
  rows.some((row) => row[slot - 1]?.value === value && row[slot - 1]!.round === roundOf(ballot));

const SLOT_CHECKS: readonly SentenceCheck<SlotCase>[] = [
  {
    pattern: /^(?:A majority in one ballot|The value is chosen): (.+) voted for (\S+) in ballot (\S+)\.$/,
    isTrue: (c, names, value, ballot) =>
      (c.verdict === 'chosen' || (c.verdict === 'safe' && c.value === value)) &&
      areVoters(c, names, value, ballot) &&
      isMajority(nodesIn(names), c.rows),
  },
  {
    pattern: /^(\S+) has (\d+) votes, but not (\d+) in the same ballot\.$/,
    isTrue: (c, value, count, majority) =>
      c.verdict === 'not proven' &&
      c.rows.filter((row) => row[c.slot - 1]?.value === value).length === +count &&
      isMajoritySize(c, +majority) &&
      chosenVote(c.rows, c.slot) === undefined,
  },
  {
    pattern: /^No ballot has votes from more than (\d+) acceptors?, and a majority is (\d+)\.$/,
    isTrue(c, most, majority) {
      const rounds = c.rows.flatMap((row) => row[c.slot - 1]?.round ?? []);
      const counts = rounds.map((round) => rounds.filter((other) => other === round).length);
      return c.verdict === 'not proven' && Math.max(...counts) === +most && isMajoritySize(c, +majority) && +most < +majority;
    },
  },
  {
    pattern: /^With promises from (.+), the leader (?:finds the slot free and may propose any value|adopts (\S+) from ballot (\S+))\.$/,
    isTrue: (c, names, value = 'free', ballot?: string) =>
      isPhase1Outcome(c, names, value, ballot) && c.verdict === (value === c.value ? 'possible' : 'can be lost'),
  },
  {
    pattern: /^Every majority includes one of (.+), which have votes above ballot (\S+)\.$/,
    isTrue(c, names, ballot) {
      const higher = nodesWhere(c.rows, (row) => (row[c.slot - 1]?.round ?? 0) > roundOf(ballot));
      const roundsOfValue = c.rows.map((row) => (row[c.slot - 1]?.value === c.value ? row[c.slot - 1]!.round : 0));
      const isOutvoted = Math.max(...roundsOfValue) === roundOf(ballot) && !isMajority(c.rows.slice(higher.length), c.rows);
      return c.verdict === 'impossible' && sameSet(nodesIn(names), higher) && isOutvoted;
    },
  },
  {
    pattern: /^No ballot shows a majority, but every majority makes a leader propose (\S+)\.$/,
    isTrue: (c, value) =>
      c.verdict === 'safe' && c.value === value && chosenVote(c.rows, c.slot) === undefined && sameSet(outcomesOf(c), [value]),
  },
  {
    pattern:
      /^(.+) may have promised ballot (\S+), and (?:they have no earlier vote here|their latest earlier vote is (\S+) in ballot (\S+))\.$/,
    isTrue(c, names, promised, value = 'free', ballot?: string) {
      const isAllowed = ['free', c.value].includes(value) && hasPaxosHistory(withOption(c).rows);
      return c.verdict === 'possible' && roundOf(promised) === c.round && isPhase1Outcome(c, names, value, ballot) && isAllowed;
    },
  },
  {
    pattern: /^(.+) voted for (\S+) in ballot (\S+), and a ballot has only one value in a slot\.$/,
    isTrue: (c, names, value, ballot) =>
      c.verdict === 'impossible' && areVoters(c, names, value, ballot) && roundOf(ballot) === c.round && value !== c.value,
  },
  {
    pattern: /^(.+) voted for (\S+) in ballot (\S+), so every higher ballot must propose \2\.$/,
    isTrue: (c, names, value, ballot) =>
      c.verdict === 'impossible' &&
      areVoters(c, names, value, ballot) &&
      isMajority(nodesIn(names), c.rows) &&
      roundOf(ballot) < c.round &&
      value !== c.value,
  },
  {
    pattern:
      /^Promises from (.+) allow (\S+) in ballot (\S+), and (?:no ballot shows a majority|the majority for (\S+) has the higher ballot (\S+))\.$/,
    isTrue(option, names, value, ballot, chosenValue?: string, chosenBallot = '0') {
      const c = withOption(option);
      const [quorum, chosen] = [rowsOf(c, names), chosenVote(c.rows, c.slot)];
      const isAllowed = isMajority(quorum, c.rows) && ['free', value].includes(adoptedValue(quorum, c.slot, roundOf(ballot)));
      const isHigher = chosen === undefined || (chosen.round === roundOf(chosenBallot) && chosen.round > roundOf(ballot));
      return (
        c.verdict === 'possible' &&
        hasVote(c, value, ballot) &&
        isAllowed &&
        chosen?.value === chosenValue &&
        isHigher &&
        hasPaxosHistory(c.rows)
      );
    },
  },
  {
    pattern: /^If (.+) voted for (\S+) in ballot (\S+), that value is chosen, which rules out (\S+) in ballot (\S+)\.$/,
    isTrue: (c, names, value, ballot, other, otherBallot) =>
      c.verdict === 'impossible' &&
      areVoters(withOption(c), names, value, ballot) &&
      isMajority(nodesIn(names), c.rows) &&
      hasVote(c, other, otherBallot) &&
      other !== value &&
      roundOf(otherBallot) > roundOf(ballot),
  },
];

const GAP_CHECKS: readonly SentenceCheck<SlotCase>[] = [
  {
    pattern: /^The highest-ballot vote that (.+) report is (\S+) in ballot (\S+)\.$/,
    isTrue: (c, names, value, ballot) =>
      isPhase1Outcome(c, names, value, ballot) && c.verdict === (value === 'no-op' ? 'no-op' : 'not a no-op'),
  },
  {
    pattern: /^(.+) report no vote here or in a later slot, so the slot stays free\.$/,
    isTrue: (c, names) =>
      c.verdict === 'not a no-op' && range(c.slot, c.rows[0]!.length).every((slot) => isPhase1Outcome({ ...c, slot }, names)),
  },
  {
    pattern: /^(.+) report no vote here, but do in slot (\d+), so the slot is a gap\.$/,
    isTrue: (c, names, later) =>
      c.verdict === 'no-op' && isPhase1Outcome(c, names) && +later > c.slot && adoptedValue(rowsOf(c, names), +later) !== 'free',
  },
];

function readSlotCase({ kind, table, prompt }: ExamQuestion, { label, verdict }: PrintedLine): SlotCase {
  const rows = toVotes(table);
  const [firstWord, secondWord] = label.split(' ');
  if (kind.topic === 'possible') {
    const [round, slot] = roundsIn(label) as [number, number];
    return { verdict, rows: [...rows, []], slot, value: firstWord, round };
  }
  const slot = Number(secondWord);
  return { verdict, rows, round: Infinity, slot, value: rows[nodesIn(prompt)[0]! - 1]?.[slot - 1]?.value };
}

interface BallotCase {
  readonly verdict: string;
  /** The acceptors whose promises are below the ballot. */
  readonly lower: readonly number[];
  readonly total: number;
}

const BALLOT_CHECKS: readonly SentenceCheck<BallotCase>[] = [
  {
    pattern: /^All (\d+) acceptors have lower promises\.$/,
    isTrue: ({ verdict, lower, total }, count) => verdict === 'high enough' && lower.length === total && +count === total,
  },
  {
    pattern: /^(.+) (?:has a lower promise|have lower promises) \((\d+) of (\d+)\)\.$/,
    isTrue: ({ verdict, lower, total }, names, count, all) =>
      sameSet(nodesIn(names), lower) &&
      +count === lower.length &&
      +all === total &&
      verdict === (2 * +count > total ? 'high enough' : 'too low'),
  },
];

function listBallotCases({ table: { rows } }: ExamQuestion, { label, verdict }: PrintedLine): BallotCase[] {
  const [first, owner, last] = numbersIn(label) as [number, number, number?];
  return range(first, label.endsWith('and higher') ? 99 : last).map((round) => ({
    verdict,
    lower: nodesWhere(rows, ({ promised }) => 10 * promised!.round + promised!.node < 10 * round + owner),
    total: rows.length,
  }));
}

/** The checks above compare rounds. A ballot's owner is right if the table or the label has that ballot. */
function hasKnownBallots({ table }: ExamQuestion, { label, reason }: PrintedLine): boolean {
  const known = table.rows.flatMap((row) => row.entries.map((entry) => entry && `${entry.ballot.round}.n${entry.ballot.node}`));
  return (reason.match(/\d+\.n\d+/g) ?? []).every((ballot) => known.includes(ballot) || label.includes(ballot));
}

export function isPaxosLineTrue(question: ExamQuestion, line: PrintedLine): boolean {
  const { topic } = question.kind;
  if (topic === 'elected') return isReasonTrue(BALLOT_CHECKS, listBallotCases(question, line), line.reason);
  if (topic === 'gaps' && !sameSet(nodesIn(line.reason), promisersIn(question.prompt))) return false;
  return (
    isReasonTrue(topic === 'gaps' ? GAP_CHECKS : SLOT_CHECKS, [readSlotCase(question, line)], line.reason) &&
    hasKnownBallots(question, line)
  );
}
