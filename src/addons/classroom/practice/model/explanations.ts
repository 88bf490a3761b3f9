// Explains the correct answer to each exercise question in terms of the ballots, slots and entries of the situation.
import {
  formatNodeList,
  formatWordList,
  pluralize,
  formatAddress,
  majorityOf,
  phrase,
  byVocabulary,
  type Slot,
} from '../../../../base/index.ts';
import {
  compareBallots,
  formatBallot,
  sameBallot,
  formatEntry,
  formatOperation,
  nodeBit,
  type Ballot,
  type Entry,
} from '../../../../consensus/index.ts';
import { activeMembers } from '../../../../protocols/paxos/algorithm/configuration.ts';
import { isSynced, slotsBetween } from './acceptor.ts';
import { reportedVotesIn, isPendingCommand } from './proposer.ts';
import {
  quoteCommand,
  applicableQuestions,
  computeCorrectAnswers,
  sameChoices,
  NONE_OF_THESE_CHOICE,
  incomingMessage,
  incomingSender,
  type PracticeAnswers,
  type PracticeDecisionPoint,
} from './decision.ts';
import type { ExerciseStep, Decision } from './exercise.ts';

interface ExplanationContext {
  readonly s: PracticeDecisionPoint;
  /** The name of the student's node. */
  readonly self: string;
  readonly questionId: string;
  readonly correct: PracticeAnswers;
  /** The student's choices for this question. */
  readonly chosen: readonly string[];
}
type Explainer = (context: ExplanationContext) => string;

const sentences = (...parts: readonly (string | false)[]): string => parts.filter((part) => part !== false).join(' ');
const nameEntry = (entry: Entry): string => (entry.type === 'noop' ? 'a no-op' : quoteCommand(formatEntry(entry)));
const nameSlots = (slots: readonly Slot[]): string => `${slots.length === 1 ? 'slot' : 'slots'} ${formatWordList(slots.map(String))}`;
const toSlots = (choices: readonly string[] = []): readonly Slot[] => choices.filter((id) => id !== NONE_OF_THESE_CHOICE.id).map(Number);

/** Says, for example, that `1.n2 is lower`. */
function compareWith(ballot: Ballot, other: Ballot): string {
  const order = compareBallots(ballot, other) < 0 ? 'lower' : 'higher';
  return `${formatBallot(ballot)} is ${order}${ballot.round === other.round ? ' (same round, so the node names decide)' : ''}`;
}

function compareWithPromise({ s, self }: ExplanationContext, ballot: Ballot): string {
  const { promised } = s.node;
  if (promised.round === 0) return `${self} has promised nothing yet`;
  return sameBallot(ballot, promised)
    ? `${self} has already promised ${formatBallot(ballot)}`
    : `${self} promised ${formatBallot(promised)}, and ${compareWith(ballot, promised)}`;
}

const explainPrepareReply: Explainer = (context) => {
  const { s, self, correct, chosen } = context;
  const { ballot } = incomingMessage(s, 'Prepare')!;
  const reply = sameBallot(ballot, s.node.promised) ? 'repeats its Promise' : `promises ${formatBallot(ballot)}`;
  return sentences(
    chosen[0] === 'Accepted' && `A Prepare has no entry to ${phrase('vote for')}.`,
    `${compareWithPromise(context, ballot)}, so ${self} ${correct['answer']![0] === 'Reject' ? 'replies with Reject' : reply}.`,
  );
};

const explainAcceptReply: Explainer = (context) => {
  const { s, self, correct, chosen } = context;
  const { ballot, slot, entry } = incomingMessage(s, 'Accept')!;
  const earlier = s.node.log.vote(slot);
  const rejects = correct['answer']![0] === 'Reject';
  return sentences(
    chosen[0] === 'Promise' && `An Accept asks for ${phrase('a vote:counted')}, not for a Promise.`,
    `${compareWithPromise(context, ballot)}, so ${self} ${rejects ? 'rejects' : phrase('votes for')} ${nameEntry(entry)} in slot ${slot}.`,
    rejects && earlier === undefined && `The promise also covers slot ${slot}, where ${self} has no ${phrase('vote')}.`,
    !rejects && !sameBallot(ballot, s.node.promised) && `${self} does not need to have received the Prepare for ${formatBallot(ballot)}.`,
    !rejects &&
      earlier !== undefined &&
      !sameBallot(earlier.ballot, ballot) &&
      `This ${phrase('vote:counted')} replaces its ${phrase('vote for:noun')} ${nameEntry(earlier.entry)} ${phrase('in:ballot')} ${formatBallot(earlier.ballot)}.`,
  );
};

/** Names the promise or the vote that the incoming Prepare or Accept asks for. */
function nameRecord(s: PracticeDecisionPoint): string {
  const accept = incomingMessage(s, 'Accept');
  return accept === null
    ? `promise of ${formatBallot(incomingMessage(s, 'Prepare')!.ballot)}`
    : `${phrase('vote for:noun')} ${nameEntry(accept.entry)} in slot ${accept.slot}`;
}

const explainWrite: Explainer = ({ s, self, correct }) => {
  const [record] = correct['write']!;
  if (correct['answer']![0] === 'Reject')
    return `${self} keeps its promise of ${formatBallot(s.node.promised)}, so it has nothing to write.`;
  if (record === 'nothing') return `${self} has already written its ${nameRecord(s)}.`;
  const reason =
    record === 'vote'
      ? 'a later leader could miss a chosen entry'
      : `it could ${phrase('vote:verb')} ${phrase('in:ballot')} a lower ${phrase('ballot')}`;
  return `${self} writes its ${nameRecord(s)}. If it forgot the ${record === 'vote' ? phrase('vote:counted') : record} in a crash, ${reason}.`;
};

const explainReplyTiming: Explainer = ({ s, self, correct }) => {
  if (correct['answer']![0] === 'Reject') return `A Reject promises nothing, so ${self} can send it immediately.`;
  return isSynced(s)
    ? `The ${nameRecord(s)} is already on disk, so the reply may be sent immediately. Waiting for fsync is also safe.`
    : `The reply waits for fsync, because until then a crash could erase the ${nameRecord(s)}.`;
};

const explainReportedVotes: Explainer = ({ s, self, correct }) => {
  const slots = toSlots(correct['reports']);
  const request = `The Prepare asks for all ${phrase('votes')} from slot ${incomingMessage(s, 'Prepare')!.firstSlot} on`;
  return slots.length === 0 ? `${request}, and ${self} has none there.` : `${request}, so ${self} reports ${nameSlots(slots)}.`;
};

const explainHeartbeatReply: Explainer = (context) => {
  const { s, self, correct } = context;
  const { ballot } = incomingMessage(s, 'Heartbeat')!;
  const { promised, leaderBallot } = s.node;
  if (correct['answer']![0] !== 'Reject')
    return `${self} knows of no ${phrase('ballot')} above ${formatBallot(ballot)}, so it acknowledges the heartbeat.`;
  const reason =
    compareBallots(ballot, promised) < 0
      ? compareWithPromise(context, ballot)
      : `${self} has followed a leader in ${formatBallot(leaderBallot)}, and ${compareWith(ballot, leaderBallot)}`;
  return `${reason}, so ${self} replies with Reject.`;
};

const explainLearnedSlots: Explainer = ({ s, self, correct, chosen }) => {
  const { ballot, commitIndex } = incomingMessage(s, 'Heartbeat')!;
  const learned = toSlots(correct['chosen']);
  const others = slotsBetween(s.node.commitIndex + 1, commitIndex).filter(
    (n) => !learned.includes(n) && s.node.log.chosen(n) === undefined,
  );
  const outdated = others.find((slot) => s.node.log.vote(slot) !== undefined);
  const vote = outdated === undefined ? undefined : s.node.log.vote(outdated);
  const empty = others.filter((slot) => s.node.log.vote(slot) === undefined);
  const beyond = toSlots(chosen).filter((slot) => slot > commitIndex);
  return sentences(
    learned.length === 0
      ? `${self} did not ${byVocabulary('vote in', 'accept a value with')} the leader’s ${phrase('ballot')} ${formatBallot(ballot)} in any of these slots up to ${commitIndex}.`
      : `In ${nameSlots(learned)}, ${self} ${byVocabulary('voted in', 'accepted a value with')} the leader’s ${phrase('ballot')} ${formatBallot(ballot)}, so it ${phrase('voted for')} the chosen entry.`,
    vote !== undefined &&
      `In slot ${outdated}, its ${phrase('vote for:noun')} ${nameEntry(vote.entry)} is from ${formatBallot(vote.ballot)}, so the chosen entry may differ.`,
    empty.length > 0 && `${self} has no ${phrase('vote')} in ${nameSlots(empty)}.`,
    beyond.length > 0 && `The heartbeat says nothing about ${nameSlots(beyond)}.`,
  );
};

const explainNewBallot: Explainer = ({ s, self, correct }) =>
  `${s.node.roundSeen === 0 ? `${self} has seen no round yet` : `The highest round that ${self} has seen is ${s.node.roundSeen}`}, so it uses the next round and its own name: ${correct['ballot']![0]}.`;

const explainPrepareTiming: Explainer = ({ self, correct }) =>
  `${self} waits for the fsync of its promise of ${correct['ballot']![0]}. Otherwise it could use that ${phrase('ballot')} again after a crash, for other entries.`;

function countQuorum(s: PracticeDecisionPoint, noun: string, nodes: readonly number[]): string {
  const members = activeMembers(s.node).length;
  return `${pluralize(nodes.length, noun)} (${formatNodeList([...nodes].sort((a, b) => a - b))}), and a majority of ${members} nodes is ${majorityOf(members)}`;
}

const explainElection: Explainer = ({ s, self, correct }) => {
  const { ballot, promises } = s.node.candidacy!;
  const outcome = correct['lead']![0] === 'yes' ? 'is now the leader' : 'needs more promises';
  return `${phrase('Ballot')} ${formatBallot(ballot)} has ${countQuorum(s, 'promise', [...promises.keys(), incomingSender(s)])}, so ${self} ${outcome}.`;
};

const explainProposal: Explainer = ({ s, self, questionId, chosen }) => {
  const slot = Number(questionId.slice('slot-'.length));
  const reports = [...reportedVotesIn(s, slot)].sort((a, b) => compareBallots(b.ballot, a.ballot) || a.from - b.from);
  const [highest] = reports;
  if (highest === undefined)
    return `No promise reports ${phrase('a vote')} in slot ${slot}, so nothing was chosen there. ${self} fills the gap with a no-op, so that later slots can be applied.`;
  const ballots = [...new Set(reports.map(({ ballot }) => formatBallot(ballot)))].map((ballot) => {
    const votes = reports.filter((report) => formatBallot(report.ballot) === ballot);
    const voters = formatNodeList(votes.map(({ from }) => from));
    return `${voters} ${votes.length === 1 ? 'reports' : 'report'} ${nameEntry(votes[0]!.entry)} in ${ballot}`;
  });
  const entry = nameEntry(highest.entry);
  const supportersOf = (id: string | undefined): number => reports.filter((report) => formatEntry(report.entry) === id).length;
  const isOutnumbered = reports.some((report) => supportersOf(formatEntry(report.entry)) > supportersOf(formatEntry(highest.entry)));
  const picksOwnVote = reports.some((r) => r.from === s.node.id && formatEntry(r.entry) === chosen[0] && nameEntry(r.entry) !== entry);
  return sentences(
    `In slot ${slot}, ${ballots.join('; ')}.`,
    ballots.length > 1
      ? `The highest ${phrase('ballot')} is ${formatBallot(highest.ballot)}, so ${self} proposes ${entry}.`
      : `${self} cannot rule out that ${entry} is already chosen, so it proposes ${entry} again.`,
    isOutnumbered && 'The number of reports does not matter.',
    picksOwnVote && `The leader’s own ${phrase('vote')} has no priority.`,
  );
};

const explainStepDown: Explainer = ({ s, self, correct }) => {
  const { promised, refused } = incomingMessage(s, 'Reject')!;
  const { ballot } = s.node;
  return correct['stay']![0] === 'no'
    ? `${formatAddress(incomingSender(s))} has seen ${phrase('ballot')} ${formatBallot(promised)}, which is higher than ${formatBallot(ballot)}, so ${self} becomes a follower. One Reject is enough.`
    : `The Reject refers to the earlier ${phrase('ballot')} ${formatBallot(refused)}. It reports ${formatBallot(promised)}, which is not above ${formatBallot(ballot)}, so ${self} continues.`;
};

const explainVoteCount: Explainer = ({ s, self, correct }) => {
  const { slot } = incomingMessage(s, 'Accepted')!;
  const { entry, votes } = s.node.leadership!.proposals.get(slot)!;
  const voters = activeMembers(s.node).filter((n) => (votes & nodeBit(n)) !== 0 || n === incomingSender(s));
  const outcome = correct['chosen']![0] === 'yes' ? 'now knows' : 'does not know yet';
  return `For slot ${slot}, ${self} has counted ${countQuorum(s, phrase('vote:counted'), voters)}, so it ${outcome} that ${nameEntry(entry)} is chosen.`;
};

const explainAppliedSlots: Explainer = ({ s, self, correct }) => {
  const slots = toSlots(correct['applied']);
  const next = (slots.at(-1) ?? s.node.appliedIndex) + 1;
  return slots.length === 0
    ? `Slot ${next} is not known to be chosen. ${self} applies slots in order, so slot ${incomingMessage(s, 'Accepted')!.slot} must wait.`
    : `${self} applies ${nameSlots(slots)} and stops at slot ${next}, which is not known to be chosen.`;
};

const explainRequest: Explainer = ({ s, self, correct, chosen }) => {
  const { operation, session, sequence } = incomingMessage(s, 'Request')!;
  const { nextSlot, proposals } = s.node.leadership!;
  const command = quoteCommand(formatOperation(operation));
  const [action] = correct['place']!;
  const applied = s.node.machine.session(session)?.sequence ?? 0;
  if (sequence <= applied)
    return `${command} is the client’s request ${sequence}, and ${self} has already applied its request ${applied}. A retry must not run again.`;
  const occupant = proposals.get(Number(chosen[0]));
  const windowEnd = s.node.commitIndex + s.node.settings.window;
  const outcome = action === 'wait' ? `${command} waits in the queue` : `${self} proposes ${command} in slot ${action}`;
  return sentences(
    chosen[0] === 'answer' && `${self} has not applied ${command} yet, so it has no result to send.`,
    occupant !== undefined &&
      `${self} has already proposed ${nameEntry(occupant.entry)} in slot ${chosen[0]} ${phrase('in:ballot')} this ${phrase('ballot')}.`,
    action !== 'known' &&
      isPendingCommand(s, incomingMessage(s, 'Request')!) &&
      `${command} is already in progress, so ${self} may ignore this retry. Handling it as new is also safe, because it runs only once.`,
    action === 'known' && `This request is a retry, and ${command} is already in progress.`,
    `The next free slot is ${nextSlot}, and the window ends at slot ${windowEnd}${action === 'known' ? '' : `, so ${outcome}`}.`,
  );
};

/** By decision, then by question. All `slot-N` questions share the key `slot`. */
const EXPLAINERS: Readonly<Record<Decision, Readonly<Record<string, Explainer>>>> = {
  prepare: { answer: explainPrepareReply, write: explainWrite, leave: explainReplyTiming, reports: explainReportedVotes },
  accept: { answer: explainAcceptReply, write: explainWrite, leave: explainReplyTiming },
  heartbeat: { answer: explainHeartbeatReply, chosen: explainLearnedSlots },
  'time-out': { ballot: explainNewBallot, leave: explainPrepareTiming },
  promise: { lead: explainElection, slot: explainProposal },
  reject: { stay: explainStepDown },
  accepted: { chosen: explainVoteCount, applied: explainAppliedSlots },
  request: { place: explainRequest },
};

/** Explains one question of a step. The answers to the earlier questions must be correct. */
export function explainAnswer({ situation: s, decision, questions }: ExerciseStep, questionId: string, answers: PracticeAnswers): string {
  const explain = EXPLAINERS[decision][questionId.replace(/-\d+$/, '')]!;
  const correct = computeCorrectAnswers(s, questions);
  return explain({ s, self: formatAddress(s.node.id), questionId, correct, chosen: answers[questionId] ?? [] });
}

/** For answers that the rules allow, returns a sentence for each question that the simulated node answers differently. */
export function describeOtherAllowedAnswers({ situation, questions }: ExerciseStep, answers: PracticeAnswers): string[] {
  const simulated = computeCorrectAnswers(situation, questions);
  return applicableQuestions(questions, answers).flatMap(({ id, prompt, choices }) => {
    const own = simulated[id];
    if (own === undefined || sameChoices(own, answers[id] ?? [])) return [];
    const texts = choices.filter((choice) => own.includes(choice.id)).map(({ text }) => `“${text}”`);
    return `The rules also allow another answer to “${prompt}” The simulator chooses ${texts.join(', ')}.`;
  });
}
