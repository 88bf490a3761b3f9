// The requests whose time of arrival the solver picks: those that the text omits, and those that it may draw too early.
import { envelopeKeyOf, listAcceptors, replyTo, type Envelope, type RequestType } from './example.ts';
import type { CompletionProblem } from './problem.ts';
import { FALSE, type Literal } from './sat-solver.ts';

export interface PendingRequest {
  readonly envelope: Envelope & { readonly type: RequestType };
  readonly hasShownReject: boolean;
  /** The line that sends the request, if the text shows it. */
  readonly line?: number;
  hasArrived: Literal;
  /** One literal for each time at which the request may arrive. */
  readonly arrivals: Literal[];
}

/** A request that the text draws, and that may arrive later. */
export interface DelayableRequest extends PendingRequest {
  readonly isLate: Literal;
}

/** A request that the text does not show. */
export interface OptionalRequest extends PendingRequest {
  /** The number of `arrivals` before the text first sends this request to another acceptor. */
  arrivalsBeforeSend?: number;
}

/**
 * The undrawn requests that a completion may add. Each level includes the previous ones.
 * - `assumable`: those of `isAssumable`. A “possible” rests on no others.
 * - `answered`: also those whose reply is drawn. The blame for an impossible diagram rests on no others.
 * - `any`: all of them, to find out whether drawing more could make the diagram legal.
 */
export type RequestAllowance = 'none' | 'assumable' | 'answered' | 'any';

/** True for a server's request to itself, and for a request in a phase of which the text draws no request. */
export const isAssumable = (problem: CompletionProblem, request: Envelope): boolean =>
  request.from === request.to || listAcceptors(problem).every((to) => !problem.shown.has(envelopeKeyOf({ ...request, to })));

const hasDrawnReply = ({ actors, shown }: CompletionProblem, request: Envelope): boolean =>
  actors.some((_, to) => [true, false].some((isRejected) => shown.has(envelopeKeyOf({ ...replyTo(request, isRejected), to }))));

function isAllowed(problem: CompletionProblem, request: Envelope, allowance: RequestAllowance): boolean {
  switch (allowance) {
    case 'none':
      return false;
    case 'assumable':
      return isAssumable(problem, request);
    case 'answered':
      return isAssumable(problem, request) || hasDrawnReply(problem, request);
    case 'any':
      return true;
  }
}

export function listOptionalRequests(problem: CompletionProblem, allowance: RequestAllowance): OptionalRequest[] {
  return problem.ballots
    .flatMap(({ proposer, origin }, ballot) => {
      const types: readonly RequestType[] = origin === 'reject' ? ['Prepare'] : ['Prepare', 'Accept'];
      return types.flatMap((type) => listAcceptors(problem).map((to) => ({ type, ballot, from: proposer, to })));
    })
    .filter((envelope) => !problem.shown.has(envelopeKeyOf(envelope)) && isAllowed(problem, envelope, allowance))
    .map((envelope) => ({
      envelope,
      hasShownReject: problem.shown.has(envelopeKeyOf(replyTo(envelope, true))),
      hasArrived: FALSE,
      arrivals: [],
    }));
}
