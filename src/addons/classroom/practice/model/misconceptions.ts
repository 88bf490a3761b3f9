// Common misconceptions about Multi-Paxos. An exercise prefers situations in which a misconception gives a wrong answer, because any other
// situation can be answered correctly without knowing the rule.
import { compareBallots, formatBallot, sameBallot, formatEntry } from '../../../../consensus/index.ts';
import type { ReportedVote } from '../../../../protocols/paxos/algorithm/messages.ts';
import { toSlotChoiceIds } from './acceptor.ts';
import { reportedVotesIn, type VoteReport } from './proposer.ts';
import {
  applicableQuestions,
  gradePracticeAnswers,
  NONE_OF_THESE_CHOICE,
  incomingMessage,
  type PracticeAnswers,
  type PracticeQuestion,
  type PracticeDecisionPoint,
} from './decision.ts';

/** Returns the choices of a student who holds the misconception, or null if it does not apply to the situation. */
type MistakenAnswer = (s: PracticeDecisionPoint, question: PracticeQuestion) => readonly string[] | null;

interface Misconception {
  /** The decision, and the start of the question's ID. */
  readonly question: readonly [decision: string, id: string];
  readonly answer: MistakenAnswer;
}

const when = (condition: boolean, choice: string): readonly string[] | null => (condition ? [choice] : null);
const slotChoicesOf = ({ choices }: PracticeQuestion): readonly number[] =>
  choices.filter((choice) => choice.id !== NONE_OF_THESE_CHOICE.id).map((choice) => Number(choice.id));
const reportsFor = (s: PracticeDecisionPoint, { id }: PracticeQuestion): readonly VoteReport[] =>
  reportedVotesIn(s, Number(id.slice('slot-'.length)));

/** A rule for choosing among the reported votes of a slot. It applies only if at least two different commands were reported. */
const amongCompetingVotes =
  (pick: (reports: readonly VoteReport[], s: PracticeDecisionPoint) => ReportedVote | undefined): MistakenAnswer =>
  (s, question) => {
    const reports = reportsFor(s, question);
    const commands = new Set(reports.filter(({ entry }) => entry.type !== 'noop').map(({ entry }) => formatEntry(entry)));
    const vote = commands.size > 1 ? pick(reports, s) : undefined;
    return vote === undefined ? null : [formatEntry(vote.entry)];
  };

function mostReported(reports: readonly VoteReport[]): VoteReport | undefined {
  const countOf = ({ entry }: VoteReport): number => reports.filter((other) => formatEntry(other.entry) === formatEntry(entry)).length;
  return reports.find((report) => 2 * countOf(report) > reports.length);
}

/** The order affects which steps a seed selects. */
const MISCONCEPTIONS = {
  'the most reported value wins': { question: ['promise', 'slot-'], answer: amongCompetingVotes(mostReported) },
  'a leader keeps its own value': {
    question: ['promise', 'slot-'],
    answer: amongCompetingVotes((reports, s) => reports.find(({ from }) => from === s.node.id)),
  },
  'the earliest value wins': {
    question: ['promise', 'slot-'],
    answer: amongCompetingVotes((reports) => [...reports].sort((a, b) => compareBallots(a.ballot, b.ballot))[0]),
  },
  'a vote is never replaced': {
    question: ['accept', 'answer'],
    answer: (s) => {
      const { slot, entry } = incomingMessage(s, 'Accept')!;
      return when(formatEntry(s.node.log.vote(slot)?.entry ?? entry) !== formatEntry(entry), 'Reject');
    },
  },
  'the commit index confirms every vote': {
    question: ['heartbeat', 'chosen'],
    answer: (s, question) => {
      const { commitIndex } = incomingMessage(s, 'Heartbeat')!;
      return toSlotChoiceIds(slotChoicesOf(question).filter((slot) => slot <= commitIndex && s.node.log.vote(slot) !== undefined));
    },
  },
  'an empty slot accepts any ballot': {
    question: ['accept', 'answer'],
    answer: (s) => when(s.node.log.vote(incomingMessage(s, 'Accept')!.slot) === undefined, 'Accepted'),
  },
  'a chosen slot can be applied at once': {
    question: ['accepted', 'applied'],
    answer: (s) => [String(incomingMessage(s, 'Accepted')!.slot)],
  },
  'a gap gets a new command': {
    question: ['promise', 'slot-'],
    answer: (s, question) => when(reportsFor(s, question).length === 0, 'new'),
  },
  'an Accept needs its own Prepare': {
    question: ['accept', 'answer'],
    answer: (s) => when(!sameBallot(incomingMessage(s, 'Accept')!.ballot, s.node.promised), 'Reject'),
  },
  'only rounds are compared': {
    question: ['prepare', 'answer'],
    answer: (s) => {
      const { ballot } = incomingMessage(s, 'Prepare')!;
      return when(ballot.round === s.node.promised.round && ballot.node !== s.node.promised.node, 'Reject');
    },
  },
  'the latest Prepare wins': { question: ['prepare', 'answer'], answer: () => ['Promise'] },
  'a Promise reports only the last vote': {
    question: ['prepare', 'reports'],
    answer: (s) => when(s.node.log.lastVote() > incomingMessage(s, 'Prepare')!.firstSlot, String(s.node.log.lastVote())),
  },
  'a retry is a new command': {
    question: ['request', 'place'],
    answer: (s) => {
      const { session, sequence } = incomingMessage(s, 'Request')!;
      return when(sequence <= (s.node.machine.session(session)?.sequence ?? 0), String(s.node.leadership!.nextSlot));
    },
  },
  'a value with one vote can be dropped': {
    question: ['promise', 'slot-'],
    answer: (s, question) => when(reportsFor(s, question).length === 1, 'new'),
  },
  'a leader needs a majority of rejections to step down': { question: ['reject', 'stay'], answer: () => ['yes'] },
  'a candidate can reuse the highest round': {
    question: ['time-out', 'ballot'],
    answer: ({ node }) => when(node.roundSeen > 0 && node.id > node.promised.node, formatBallot({ round: node.roundSeen, node: node.id })),
  },
} as const satisfies Readonly<Record<string, Misconception>>;

export type MisconceptionName = keyof typeof MISCONCEPTIONS;
export const MISCONCEPTION_NAMES = Object.keys(MISCONCEPTIONS) as readonly MisconceptionName[];

/** Returns the misconceptions whose answer to one of the questions is graded as wrong. */
export function findExposedMisconceptions(
  s: PracticeDecisionPoint,
  decision: string,
  questions: readonly PracticeQuestion[],
  correct: PracticeAnswers,
): readonly MisconceptionName[] {
  return MISCONCEPTION_NAMES.filter((name) => {
    const { question: target, answer }: Misconception = MISCONCEPTIONS[name];
    return (
      target[0] === decision &&
      applicableQuestions(questions, correct).some((question) => {
        const mistaken = question.id.startsWith(target[1]) ? answer(s, question) : null;
        return mistaken !== null && gradePracticeAnswers(s, questions, { ...correct, [question.id]: mistaken })?.questionId === question.id;
      })
    );
  });
}
