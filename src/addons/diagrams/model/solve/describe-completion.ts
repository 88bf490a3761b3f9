// Says what a completion adds to its text.
import { capitalize, groupBy, formatWordList, maxOf, phrase, pluralize } from '../../../../base/index.ts';
import type { Completion } from './completion.ts';
import { isMessageStep, envelopeKeyOf, listGranted, replyTo, type MessageStep } from './example.ts';
import { isAssumable } from './pending-requests.ts';
import type { CompletionProblem } from './problem.ts';
import { describeRequestsToDraw, nameActors, nameBallot, nameLines, nameMessage } from './wording.ts';

const listAddedRequests = ({ steps }: Completion): MessageStep[] =>
  steps.filter(isMessageStep).filter(({ kind, line, isOwn }) => kind === 'deliver' && line === undefined && isOwn !== true);

/** Lists the added requests that the text must draw before the diagram is possible. */
export const listMissingRequests = (problem: CompletionProblem, completion: Completion): MessageStep[] =>
  listAddedRequests(completion).filter(({ envelope }) => !isAssumable(problem, envelope));

export function describeMissingRequests(problem: CompletionProblem, completion: Completion): string {
  const groups = groupBy(
    listMissingRequests(problem, completion),
    (step) => `${describePlace(completion, step)} ${step.envelope.type} ${step.envelope.ballot}`,
  );
  const requests = Array.from(groups.values(), (group) => {
    const { envelope } = group[0]!;
    const receivers = nameActors(problem, ...group.map((step) => step.envelope.to));
    return `${nameMessage(problem, envelope)} from ${nameActors(problem, envelope.from)} to ${receivers} ${describePlace(completion, group[0]!)}`;
  });
  return describeRequestsToDraw(requests);
}

/** Returns, for example, “with 1 request that the text does not show”, or null if no request is added or delayed. */
export function describeCondition(completion: Completion): string | null {
  const [delayed, added] = [completion.delayedRequests.length, listAddedRequests(completion).length];
  const conditions: string[] = [];
  if (delayed > 0) conditions.push(`if ${delayed === 1 ? 'a request arrives' : 'requests arrive'} later than drawn`);
  if (added > 0) conditions.push(`with ${pluralize(added, 'request')} that the text does not show`);
  return conditions.length === 0 ? null : conditions.join(', and ');
}

export function describeOwnRequests(completion: Completion): string[] {
  const own = completion.steps.filter(isMessageStep).filter(({ isOwn }) => isOwn);
  return Array.from(
    groupBy(own, ({ envelope }) => envelope.from),
    ([server, steps]) => {
      const requests = formatWordList(steps.map(({ envelope }) => nameMessage(completion, envelope)));
      return `As an acceptor, ${nameActors(completion, server)} also handles its own ${requests}.`;
    },
  );
}

export function listInferences(problem: CompletionProblem, completion: Completion): string[] {
  return [
    ...describeOmittedAttempts(problem, completion),
    ...describeAddedRequests(completion),
    ...describeOwnRequests(completion),
    ...describeDelays(completion),
    ...describePromises(problem, completion),
    ...describeOmittedRejects(problem, completion),
    ...(completion.isSmallest ? [] : ['The search has reached its limit, so a completion with fewer requests may exist.']),
  ];
}

function describeOmittedAttempts(problem: CompletionProblem, completion: Completion): string[] {
  return [...new Set(listAddedRequests(completion).map(({ envelope }) => envelope.ballot))].flatMap((ballot) => {
    const { proposer, origin } = problem.ballots[ballot]!;
    if (!problem.actors[proposer]!.isInferred) return [];
    const [name, owner] = [nameBallot(problem, ballot), nameActors(problem, proposer)];
    if (typeof origin === 'number') return `The text does not show the proposer of ${name}, which is called ${owner} here.`;
    const cause = origin === 'vote' ? `A reported ${phrase('vote:short')} needs an earlier attempt` : 'A Reject needs a higher attempt';
    return `${cause}, which is called ${name} of ${owner} here.`;
  });
}

function describeTime({ steps }: Completion, step: MessageStep): string {
  if (step.line !== undefined && !step.isLate) return `at line ${step.line}`;
  const earlierLines = steps
    .slice(0, steps.indexOf(step))
    .filter(isMessageStep)
    .flatMap(({ line }) => line ?? []);
  return earlierLines.length === 0 ? 'before the first message' : `after line ${maxOf(earlierLines)}`;
}

/** Says where to draw an added request. One that arrives between two messages of a line belongs before that line. */
function describePlace(completion: Completion, step: MessageStep): string {
  const steps = completion.steps.filter(isMessageStep);
  const index = steps.indexOf(step);
  const previous = steps.slice(0, index).findLast(({ line }) => line !== undefined)?.line;
  const next = steps.slice(index).find(({ line }) => line !== undefined)?.line;
  return next !== undefined && next === previous ? `before line ${next}` : describeTime(completion, step);
}

function describeDelays(completion: Completion): string[] {
  const arrivals = completion.steps.filter(isMessageStep).filter(({ isLate }) => isLate);
  const groups = groupBy(completion.delayedRequests, ({ envelope, line }) => {
    const arrival = arrivals.find((step) => step.line === line && envelopeKeyOf(step.envelope) === envelopeKeyOf(envelope));
    const request = `${nameMessage(completion, envelope)} of line ${line!}`;
    return arrival === undefined
      ? `${request} never reaches`
      : `${capitalize(describeTime(completion, arrival))}, the delayed ${request} reaches`;
  });
  return Array.from(groups, ([start, group]) => `${start} ${nameActors(completion, ...group.map(({ envelope }) => envelope.to))}.`);
}

function describeAddedRequests(completion: Completion): string[] {
  const groups = groupBy(
    listAddedRequests(completion),
    (step) => `${capitalize(describeTime(completion, step))}, ${nameMessage(completion, step.envelope)}`,
  );
  return Array.from(groups, ([subject, group]) => {
    const receivers = nameActors(completion, ...group.map(({ envelope }) => envelope.to));
    return `${subject} from ${nameActors(completion, group[0]!.envelope.from)} reaches ${receivers}.`;
  });
}

function describePromises(problem: CompletionProblem, completion: Completion): string[] {
  return completion.ballots.flatMap(({ proposer, value }, ballot) => {
    const [owner, promise] = [nameActors(completion, proposer), nameMessage(completion, { type: 'Promise', ballot })];
    const inferred = completion.inferredPromises
      .filter((envelope) => envelope.ballot === ballot && envelope.from !== proposer)
      .map(({ from }) => from);
    const unused = completion.unusedPromises.filter(({ envelope }) => envelope.ballot === ballot).map(({ envelope }) => envelope.from);
    const missed = listGranted(completion, 'Prepare', ballot)
      .filter(({ envelope, reaction }) => !reaction!.deliversReply && !problem.shown.has(envelopeKeyOf(replyTo(envelope, false))))
      .filter(({ reaction }) => value !== null && (completion.ballots[reaction!.voted]?.value ?? value) !== value)
      .map(({ envelope }) => envelope.to);
    const sentences: string[] = [];
    if (inferred.length > 0) sentences.push(`${owner} receives ${promise} from ${nameActors(completion, ...inferred)}.`);
    if (missed.length > 0)
      sentences.push(`${owner} does not receive ${promise} from ${nameActors(completion, ...missed)}, which reports another value.`);
    if (unused.length > 0)
      sentences.push(
        `${owner} picks its value from a majority without ${promise} from ${nameActors(completion, ...new Set(unused))}. The run delivers that Promise after the Accept is sent.`,
      );
    return sentences;
  });
}

/** Lists the requests that are rejected although the text shows no Reject. */
const listOmittedRejects = ({ shown }: CompletionProblem, { steps }: Completion): MessageStep[] =>
  steps
    .filter(isMessageStep)
    .filter(({ envelope, reaction }) => reaction?.isRejected === true && !shown.has(envelopeKeyOf(replyTo(envelope, true))));

const describeOmittedRejects = (problem: CompletionProblem, completion: Completion): string[] =>
  listOmittedRejects(problem, completion).map((step) => {
    const { envelope, reaction } = step;
    return `${capitalize(describeTime(completion, step))}, ${nameActors(problem, envelope.to)} rejects ${nameMessage(problem, envelope)}, because it has promised ${nameBallot(problem, reaction!.promised)}.`;
  });

/** Returns one sentence, or none if the text shows every Reject. */
export function summarizeOmittedRejects(problem: CompletionProblem, completion: Completion): string[] {
  const rejected = listOmittedRejects(problem, completion);
  if (rejected.length === 0) return [];
  const acceptors = nameActors(problem, ...new Set(rejected.map(({ envelope }) => envelope.to)));
  const lines = nameLines(rejected.map(({ line }) => line!));
  return [`${acceptors} must reject the ${rejected.length === 1 ? 'request' : 'requests'} of ${lines}.`];
}
