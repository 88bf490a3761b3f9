// The reply that a client has received, as data for frames and event descriptions, and its wording.
import { pluralize, type Terms } from '../../base/index.ts';
import type { Operation, OperationResult } from '../../consensus/index.ts';
import { describeOperationResult } from '../sim/messages/client.ts';

export interface ClientReply {
  readonly operation: Operation;
  readonly result: OperationResult;
  /** For a stale read, the number of entries that the node is known to lack. Only the reply's event records it. */
  readonly entriesBehind?: number;
}

/** Omits the operation of a write: `done, version 3`. */
export function describeReplyResult({ op, key }: Operation, result: OperationResult): string {
  switch (op) {
    case 'get':
      return result.value === undefined ? `${key} is absent` : `${key} is ${result.value}, version ${result.version}`;
    case 'delete':
      return result.ok === true ? `${key} is deleted` : `${key} was already absent`;
    case 'put':
    case 'cas':
      return describeOperationResult(result);
  }
}

/** Returns the clause that follows the result of a stale read. */
export const describeStaleness = (entriesBehind: number, t: Terms): string =>
  entriesBehind === 0
    ? ', according to that node’s local copy'
    : `; at least ${pluralize(entriesBehind, t.entry.singular, t.entry.plural)} behind`;

export function describeClientReply({ operation, result, entriesBehind }: ClientReply, t: Terms): string {
  return describeReplyResult(operation, result) + (entriesBehind === undefined ? '' : describeStaleness(entriesBehind, t));
}
