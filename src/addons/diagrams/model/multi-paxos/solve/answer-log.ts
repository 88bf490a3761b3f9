// Answers the questions about a Multi-Paxos diagram: whether it is possible, and which entries are chosen.
import { phrase, pluralize, type Slot } from '../../../../../base/index.ts';
import { dependsOnHistory, no, undecided, yes } from '../../../../../core/table/table-solver.ts';
import { describeCoverage } from '../../solve/caveats.ts';
import { answerPossible, summarizeOutcomes, type MessageAnswer, type MessageFinding } from '../../solve/message-answer.ts';
import { CHOSEN_IF_ACCEPTS_ARRIVE, describePossibleLoss, POSSIBLE_VIOLATION_MESSAGE, withholdChosen } from '../../solve/unread-notes.ts';
import { describeChoiceRule, describeRequestsToDraw, nameActors } from '../../solve/wording.ts';
import { nameSlot } from '../describe-log-sequence.ts';
import { isMessage, listMessages, type Doubt, type LogSequence, type RequestEvent } from '../log-sequence.ts';
import { completeLog } from './complete-log.ts';
import { playCorrectedLog } from './corrected-log.ts';
import { isEstablished, judgeLog, type LineObjection } from './judge-log.ts';
import { nameMissingRequest } from './missing-requests.ts';
import { nameEntry } from './objection.ts';
import { playLog } from './play-log.ts';
import { VotingHistory, type CastVote } from './voting-history.ts';

const MAX_NAMED_GUESSES = 3;

/** Returns only the first answer if the messages themselves break a rule or are in doubt. */
export function answerLogSequence(sequence: LogSequence): readonly MessageAnswer[] {
  const history = new VotingHistory(completeLog(sequence));
  const objection = judgeLog(history);
  const doubt = sequence.doubts.find(({ line }) => line <= (objection?.line ?? Infinity));
  if (doubt !== undefined) return [answerDoubt(doubt)];
  if (objection !== null) return [answerObjection(objection, history)];
  if (history.log.missingRequests.length > 0) return [answerMissingRequests(history)];
  const details = { ...playLog(history), inferences: history.log.inferences };
  const conflict = findNoteConflict(history);
  if (history.notedPromises[0] !== undefined)
    return [answerDoubt(history.notedPromises[0], details), withholdChosen(answerChosenEntries(history))];
  if (conflict !== null) return [answerDoubt(conflict, details), answerChosenEntries(history)];
  const possible = answerPossible(
    yes(`Every message follows the rules. A majority is ${history.majority} of ${history.acceptors.length}.`),
    details,
  );
  const limitation = details.partialRun === undefined ? 'Yes, but Synod cannot play it.' : 'Yes, but Synod plays only its first lines.';
  const verdict = details.scenario === null ? limitation : possible.summary;
  return [{ ...possible, summary: [verdict, ...describeCoverage(sequence)].join(' ') }, answerChosenEntries(history)];
}

const answerDoubt = ({ line, reason }: Doubt, details: Partial<MessageFinding> = {}): MessageAnswer =>
  answerPossible(undecided(`Synod cannot check line ${line}. ${reason}`), { ...details, line });

function answerMissingRequests(history: VotingHistory): MessageAnswer {
  const { log } = history;
  const missing = log.missingRequests.toSorted((a, b) => a.line - b.line);
  const { line, receivers } = missing[0]!;
  const advice = describeRequestsToDraw(missing.map((each) => nameMissingRequest(log, each)));
  const reason = `Line ${line} needs a request to ${nameActors(log, ...receivers)} that the text draws only to others. ${advice}`;
  const description = `The lines would be legal with ${pluralize(missing.length, 'request')} that the text does not show.`;
  const completion = { description, inferences: log.inferences, scenario: playLog(history).scenario };
  return answerPossible(undecided(reason), { line, completion });
}

function answerObjection(objection: LineObjection, history: VotingHistory): MessageAnswer {
  const { log } = history;
  const { line, rule, reason } = objection;
  // A misread line changes the state, so it can affect any later line. Rule A2 also looks at later Accepts.
  const relevant = log.guesses.filter(({ firstLine }) => firstLine <= line || rule === 'A2');
  if (isEstablished(objection, history) && relevant.length === 0) {
    const correctedRun = playCorrectedLog(log, objection);
    return answerPossible(no(`Line ${line} breaks rule ${rule}. ${reason}`), {
      line,
      rule,
      ...(correctedRun !== null && { correctedRun }),
    });
  }
  const nearest = [...new Set(relevant.map(({ description }) => description))].slice(-MAX_NAMED_GUESSES);
  const caveat = describeUncertainty(objection, nearest, history);
  return answerPossible(undecided(`As read, line ${line} would break rule ${rule}. ${reason} ${caveat}`), { line });
}

function describeUncertainty(objection: LineObjection, guesses: readonly string[], history: VotingHistory): string {
  if (isEstablished(objection, history)) return ['The reading is uncertain.', ...guesses].join(' ');
  if (objection.doubt !== undefined) return objection.doubt;
  const loss = describeLosableAccepts(objection.premises ?? [], history);
  if (objection.isContradiction && loss !== null) return loss;
  if (objection.missing !== undefined) return describeRequestsToDraw([nameMissingRequest(history.log, objection.missing)]);
  return 'Messages that the text omits may explain it.';
}

/** Returns null unless an unread line may say that one of the requests is a lost Accept. */
function describeLosableAccepts(requests: readonly (RequestEvent | null)[], history: VotingHistory): string | null {
  const accepts = requests
    .filter((request) => request !== null)
    .filter((request) => request.message.type === 'Accept' && history.listLinesAgainst(request).length > 0);
  if (accepts.length === 0) return null;
  return describePossibleLoss(
    history.log,
    accepts.flatMap((accept) => history.listLinesAgainst(accept)),
    accepts.map(({ line }) => line),
  );
}

/** Finds a note that is not read, and that seems to contradict the messages. */
function findNoteConflict(history: VotingHistory): Doubt | null {
  const { events, violationLines, successLines } = history.log;
  if (violationLines[0] !== undefined) return { line: violationLines[0], reason: POSSIBLE_VIOLATION_MESSAGE };
  for (const line of successLines) {
    const request = listMessages(events, 'Prepare', 'Accept').findLast((event) => event.line <= line)?.message;
    if (request?.type !== 'Accept') continue;
    const proposal = history.findProposal(request.ballot, request.slot)!;
    if (history.chosenValueOf(proposal.slot) !== proposal.value)
      return { line, reason: `It may state a success, but ${nameEntry(history.log, proposal)} is not chosen.` };
  }
  return null;
}

function answerChosenEntries(history: VotingHistory): MessageAnswer {
  const slots = [...new Set(history.proposals.map(({ slot }) => slot))].sort((a, b) => a - b);
  const findings = slots.map((slot) => decideSlot(slot, history));
  return { question: 'chosen', title: 'Which entries are chosen?', summary: summarizeOutcomes(findings), findings };
}

function decideSlot(slot: Slot, history: VotingHistory): MessageFinding {
  const { log, majority } = history;
  // A group's Promise may report the vote of only one member.
  const isCertain = ({ request, line }: CastVote): boolean =>
    request === null
      ? log.guesses.every(({ firstLine }) => firstLine !== line)
      : request.from === request.to || history.listLinesAgainst(request).length === 0;
  const proposals = history.proposals.filter((proposal) => proposal.slot === slot);
  const certain = proposals.find((each) => history.listVotes(each).filter(isCertain).length >= majority);
  const chosen = certain ?? proposals.find((each) => history.listVotes(each).length >= majority);
  const proposal = chosen ?? proposals.at(-1)!;
  const voters = history.listVotes(proposal).map(({ acceptor }) => acceptor);
  const nodes = voters.map((actor) => actor + 1);
  const stated = [...listMessages(log.events, 'Accept').map(({ message }) => message), ...log.earlierVotes];
  const shown = { ...proposal, value: stated.some(({ value }) => value === proposal.value) ? proposal.value : null };
  const subject = `${nameSlot(log, slot)} (${shown.value ?? 'value not stated'})`;
  const finding = { claim: { kind: 'chosen', node: nodes[0] ?? 0, slot }, subject, scenario: null } as const;
  const votes = `${voters.length === 0 ? 'No acceptor' : nameActors(log, ...voters)} ${phrase('voted for')} ${nameEntry(log, shown)}.`;
  const isAnnounced = log.events.some((event) =>
    event.kind === 'chosen' ? event.slot === slot : isMessage(event, 'Decided') && event.message.slot === slot,
  );
  if (certain !== undefined || isAnnounced) return { ...finding, ...yes(`${votes} That is a majority.`, nodes), outcome: 'Chosen' };
  if (chosen !== undefined) {
    const loss = describeLosableAccepts(
      history.listVotes(chosen).map(({ request }) => request),
      history,
    );
    if (loss !== null) return { ...finding, ...dependsOnHistory(loss, nodes), outcome: CHOSEN_IF_ACCEPTS_ARRIVE };
    const reason = `As read, ${nameActors(log, ...voters)} ${phrase('voted for')} ${nameEntry(log, shown)}, but the reading of their promises is uncertain.`;
    return { ...finding, ...dependsOnHistory(reason, nodes), outcome: 'Depends on the history' };
  }
  if (log.earlierVotes.some((vote) => vote.slot === slot) && mayHaveMajority(slot, history))
    return {
      ...finding,
      ...dependsOnHistory(`${votes} Others may have done so before the first line.`, nodes),
      outcome: 'Depends on the history',
    };
  return { ...finding, ...no(`${votes} ${describeChoiceRule()}`, nodes), outcome: 'Not chosen by these messages' };
}

/** Whether enough acceptors remain for a majority, without those that report no vote in the slot and cast none later. */
function mayHaveMajority(slot: Slot, history: VotingHistory): boolean {
  const { log, acceptors, proposals } = history;
  const votes = proposals.filter((proposal) => proposal.slot === slot).flatMap((proposal) => history.listVotes(proposal));
  const denials = listMessages(log.events, 'Promise').filter(
    ({ message: { emptySlots } }) => emptySlots !== 'others' && emptySlots.includes(slot),
  );
  const nonVoters = acceptors.filter(
    (actor) => denials.some(({ from }) => from === actor) && !votes.some(({ acceptor }) => acceptor === actor),
  );
  return acceptors.length - nonVoters.length >= history.majority;
}
