// The requests that a Multi-Paxos diagram draws to some acceptors, and that one of its lines needs at others.
import type { ActorIndex } from '../../sequence.ts';
import { nameActors } from '../../solve/wording.ts';
import { describeLogMessage } from '../describe-log-sequence.ts';
import { listAcceptorIndexes, type LogSequence, type RequestEvent } from '../log-sequence.ts';

export interface MissingRequest {
  /** A drawn copy of the request. */
  readonly request: RequestEvent;
  /** The acceptors to which no copy is drawn. */
  readonly receivers: readonly ActorIndex[];
  /** How many of the `receivers` the line needs. */
  readonly neededCount: number;
  /** The line that needs the request. */
  readonly line: number;
}

/** Returns undefined unless some of the `copies` are drawn, and enough acceptors get none. */
export function findMissingRequest(
  log: LogSequence,
  copies: readonly RequestEvent[],
  neededCount: number,
  line: number,
): MissingRequest | undefined {
  const request = copies.find(({ isInferred }) => isInferred !== true);
  const receivers = listAcceptorIndexes(log).filter((actor) => copies.every(({ to }) => to !== actor));
  return request === undefined || receivers.length < neededCount ? undefined : { request, receivers, neededCount, line };
}

/** Returns, for example, `Prepare(1) from S1 to 1 of S2 and S3 before line 4`. */
export function nameMissingRequest(log: LogSequence, { request, receivers, neededCount, line }: MissingRequest): string {
  const names = nameActors(log, ...receivers);
  const target = neededCount < receivers.length ? `${neededCount} of ${names}` : names;
  return `${describeLogMessage(log, request.message)} from ${nameActors(log, request.from)} to ${target} before line ${line}`;
}
