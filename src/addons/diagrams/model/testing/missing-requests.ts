// Removes or loses requests of a random diagram, and counts the requests that are left. It shares no code with the solvers.
import { majorityOf, pickRandom, randomBelow, shuffled, type RandomStream } from '../../../../base/index.ts';
import type { DrawnArrow, DrawnMessage, RandomDiagram } from './random-diagram.ts';

const isRequest = ({ message }: DrawnArrow): boolean => message.type === 'Prepare' || message.type === 'Accept';

/** Names Phase 1 of a ballot, or its Phase 2 in one slot. */
const phaseOf = (message: DrawnMessage): string => `${message.ballot} ${'slot' in message ? message.slot : ''}`;

/** Replaces up to two requests that arrive, but never all. Half of the time, their replies are removed. */
function replaceRequests(diagram: RandomDiagram, random: RandomStream, replace: (request: DrawnArrow) => DrawnArrow[]): RandomDiagram {
  const arriving = diagram.arrows.filter((arrow) => isRequest(arrow) && !arrow.isLost);
  const picked = shuffled(random, arriving).slice(1, 1 + pickRandom(random, [1, 2]));
  const keepsReplies = randomBelow(random, 2) === 0;
  const isReply = ({ from, message }: DrawnArrow): boolean =>
    picked.some((request) => request.to === from && phaseOf(request.message) === phaseOf(message));
  const arrows = diagram.arrows.flatMap((arrow) => {
    if (picked.includes(arrow)) return replace(arrow);
    return keepsReplies || isRequest(arrow) || !isReply(arrow) ? arrow : [];
  });
  return { ...diagram, arrows };
}

/** Half of the time, it also removes all lost requests. */
export function withoutRequests(diagram: RandomDiagram, random: RandomStream): RandomDiagram {
  const keepsLosses = randomBelow(random, 2) === 0;
  const arrows = diagram.arrows.filter(({ isLost }) => keepsLosses || !isLost);
  return replaceRequests({ ...diagram, arrows }, random, () => []);
}

export const withLostRequests = (diagram: RandomDiagram, random: RandomStream): RandomDiagram =>
  replaceRequests(diagram, random, (request) => [{ ...request, isLost: true }]);

/** Lists the acceptors that a phase may reach: its server and the drawn receivers, or all if none of its requests is drawn. */
function listReachable({ acceptorCount, arrows }: RandomDiagram, phase: DrawnMessage): number[] {
  const requests = arrows.filter((arrow) => isRequest(arrow) && phaseOf(arrow.message) === phaseOf(phase));
  const isReached = (acceptor: number): boolean =>
    requests.some(({ from, to, isLost }) => from === acceptor || (to === acceptor && !isLost));
  return [...Array(acceptorCount).keys()].filter((acceptor) => requests.length === 0 || isReached(acceptor));
}

const mayReachMajority = (diagram: RandomDiagram, phase: DrawnMessage): boolean =>
  listReachable(diagram, phase).length >= majorityOf(diagram.acceptorCount);

/** Finds an Accept without a majority of Prepares, or a reply or a reported vote without its request. */
export function findUnsupportedArrow(diagram: RandomDiagram): DrawnArrow | undefined {
  return diagram.arrows.find(({ from, message }) => {
    if (message.type === 'Prepare') return false;
    if (message.type === 'Accept') return !mayReachMajority(diagram, { type: 'Prepare', ballot: message.ballot });
    const votes = message.type === 'Promise' ? message.votes.map((vote): DrawnMessage => ({ ...vote, type: 'Accepted' })) : [];
    return [message, ...votes].some((phase) => !listReachable(diagram, phase).includes(from));
  });
}

/** True if the Accepts for the slot may reach a majority in some ballot that the diagram mentions. */
export function mayBeChosen(diagram: RandomDiagram, slot: number): boolean {
  const mentions = diagram.arrows.flatMap(({ message }) => [message, ...(message.type === 'Promise' ? message.votes : [])]);
  return mentions.some(({ ballot }) => mayReachMajority(diagram, { type: 'Accept', ballot, slot, value: 0 }));
}
