// Says which value a completion chooses, unless a line that is not read may change the result.
import { capitalize, majorityOf, phrase } from '../../../../base/index.ts';
import { dependsOnHistory, no, yes } from '../../../../core/table/table-solver.ts';
import type { BallotIndex, ReadingCaveats } from '../sequence.ts';
import { listLinesAbout, listLinesAgainstVote } from './caveats.ts';
import type { Completion } from './completion.ts';
import { isMessageStep, listAcceptors, listGranted, type MessageStep } from './example.ts';
import type { MessageAnswer, MessageFinding } from './message-answer.ts';
import { deniesOwnVote, listExcludedVoters } from './own-requests.ts';
import type { CompletionProblem } from './problem.ts';
import { CHOSEN_IF_ACCEPTS_ARRIVE, describePossibleLoss } from './unread-notes.ts';
import { describeChoiceRule, nameActors, nameLines, nameMessage, nameVote } from './wording.ts';

const DEPENDS_ON_OWN_VOTE = 'Depends on whether the proposer accepts its own proposal';

export function answerChosen(
  problem: CompletionProblem,
  completion: Completion,
  caveats: ReadingCaveats,
  scenario: string | null,
): MessageAnswer {
  const findings = completion.ballots.flatMap(({ value }, ballot) =>
    value === null ? [] : decideChosen(problem, completion, caveats, ballot, scenario),
  );
  const chosen = findings.find(({ outcome }) => outcome === 'Chosen');
  const open = findings.findLast(({ verdict }) => verdict === 'undecided');
  const { successLines } = caveats;
  const none = successLines.length === 0 ? 'None.' : `None by the messages alone, but ${nameLines(successLines)} may state more.`;
  const otherwise = open === undefined ? none : `${open.outcome}: ${open.subject}.`;
  return {
    question: 'chosen',
    title: 'Which value is chosen?',
    summary: chosen ? `Chosen: ${chosen.subject}.` : otherwise,
    findings,
  };
}

function decideChosen(
  problem: CompletionProblem,
  completion: Completion,
  caveats: ReadingCaveats,
  ballot: BallotIndex,
  scenario: string | null,
): MessageFinding {
  const acceptors = listAcceptors(completion);
  const votes = listGranted(completion, 'Accept', ballot);
  const voters = votes.map(({ envelope }) => envelope.to);
  const nodes = voters.map((actor) => acceptors.indexOf(actor) + 1).sort((a, b) => a - b);
  const finding = {
    claim: { kind: 'chosen', node: nodes[0] ?? 0, slot: 1 },
    subject: nameVote(completion, ballot),
    scenario: null,
  } as const;
  const missing = majorityOf(acceptors.length) - voters.length;
  if (missing <= 0) {
    const doubts = votes.filter((vote) => listLinesAgainstVote(problem, vote, caveats).length > 0);
    if (missing + doubts.length > 0) {
      const noteLines = doubts.flatMap((vote) => listLinesAgainstVote(problem, vote, caveats));
      const reason = describePossibleLoss(
        caveats,
        noteLines,
        doubts.flatMap(({ line }) => line ?? []),
      );
      return { ...finding, ...dependsOnHistory(reason, nodes), outcome: CHOSEN_IF_ACCEPTS_ARRIVE };
    }
    const ownDoubts = listLinesAgainstOwnVote(problem, votes, caveats);
    if (missing + doubts.length === 0 && ownDoubts.length > 0) {
      const reason = `The majority needs the proposer’s own ${phrase('vote')}, which is not drawn, and Synod has not read all of ${nameLines(ownDoubts)}.`;
      return { ...finding, ...dependsOnHistory(reason, nodes), outcome: DEPENDS_ON_OWN_VOTE };
    }
    const inferred = votes.filter(({ line, isOwn }) => line === undefined && isOwn !== true).map(({ envelope }) => envelope.to);
    const remark = inferred.length === 0 ? '' : ` The Accept to ${nameActors(completion, ...inferred)} is inferred.`;
    const reason = `A majority (${nameActors(completion, ...voters)}) ${phrase('voted for')} it.${remark}`;
    return completion.openBallots.includes(ballot)
      ? { ...finding, ...dependsOnHistory(`${reason} The text does not determine the value.`, nodes), outcome: 'Chosen' }
      : { ...finding, ...yes(reason, nodes), outcome: 'Chosen', scenario };
  }
  const accepts = completion.steps.filter(isMessageStep).filter(({ envelope }) => envelope.type === 'Accept' && envelope.ballot === ballot);
  if (accepts.every(({ line }) => line === undefined)) {
    const excluded = listExcludedVoters(problem, ballot);
    if (acceptors.length - excluded.length < majorityOf(acceptors.length)) {
      const reason = `The later promises of ${nameActors(completion, ...excluded)} show that no majority ${phrase('voted for')} it.`;
      return { ...finding, ...no(reason, nodes), outcome: 'Not chosen' };
    }
    const reason = `The text does not show which acceptors receive ${nameMessage(completion, { type: 'Accept', ballot })}. Synod infers only the Accepts that other lines need.`;
    return { ...finding, ...dependsOnHistory(reason, nodes), outcome: 'Not determined' };
  }
  const count = `${voters.length === 0 ? 'no acceptor' : `only ${nameActors(completion, ...voters)}`} ${phrase('voted for')} it`;
  const { proposer } = completion.ballots[ballot]!;
  if (missing === 1 && omitsOwnVote(completion, ballot) && !deniesOwnVote(problem, ballot)) {
    const reason = `${capitalize(count)}. The text does not show whether ${nameActors(completion, proposer)} ${phrase('votes for')} its own proposal, which would make a majority.`;
    return { ...finding, ...dependsOnHistory(reason, nodes), outcome: DEPENDS_ON_OWN_VOTE };
  }
  const losses = accepts.flatMap(({ kind, line }) => (kind === 'drop' && caveats.assumedLossLines.includes(line!) ? line! : []));
  const undrawn = acceptors.filter((actor) => accepts.every(({ envelope }) => envelope.to !== actor));
  const claims = listLinesAbout(
    problem,
    accepts.find(({ line }) => line !== undefined)!,
    caveats.successLines,
  );
  const isSuperseded = completion.ballots
    .slice(ballot + 1)
    .some(({ value }) => value !== null && value !== completion.ballots[ballot]!.value);
  if (losses.length >= missing && !isSuperseded) {
    const reason = `${capitalize(count)}, if the Accept of ${nameLines(losses)} is lost as Synod assumes.`;
    return { ...finding, ...dependsOnHistory(reason, nodes), outcome: 'Not determined' };
  }
  if (undrawn.length >= missing && claims.length > 0 && !isSuperseded) {
    const reason = `In the shown and inferred messages, ${count}, but ${nameLines(claims)} may state more.`;
    return { ...finding, ...dependsOnHistory(reason, nodes), outcome: 'Not determined' };
  }
  return { ...finding, ...no(`In the shown and inferred messages, ${count}. ${describeChoiceRule()}`, nodes), outcome: 'Not chosen' };
}

/** Lists the unread lines that may deny an assumed own vote. There are none if one of them suggests a success. */
function listLinesAgainstOwnVote(problem: CompletionProblem, votes: readonly MessageStep[], caveats: ReadingCaveats): number[] {
  const own = votes.find(({ isOwn }) => isOwn);
  const line = votes.find((vote) => vote.line !== undefined)?.line;
  if (own === undefined || line === undefined || listLinesAbout(problem, { ...own, line }, caveats.successLines).length > 0) return [];
  return listLinesAgainstVote(problem, { ...own, line }, caveats);
}

/** True if the ballot's proposer could vote for it, but the completion has no such vote. */
function omitsOwnVote({ actors, ballots, steps }: Completion, ballot: BallotIndex): boolean {
  const { proposer } = ballots[ballot]!;
  const messages = steps.filter(isMessageStep);
  const firstAccept = messages.findIndex(({ envelope }) => envelope.type === 'Accept' && envelope.ballot === ballot);
  const hasHigherPromise = messages
    .slice(0, firstAccept)
    .some(({ envelope, reaction }) => envelope.to === proposer && (reaction?.promised ?? ballot) > ballot);
  const hasOwnAccept = messages.some(
    ({ envelope }) => envelope.type === 'Accept' && envelope.ballot === ballot && envelope.to === proposer,
  );
  return actors[proposer]!.role === 'acceptor' && !hasHigherPromise && !hasOwnAccept;
}
