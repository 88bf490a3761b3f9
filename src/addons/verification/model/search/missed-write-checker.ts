// Finds harm that a client can see: a read that misses a write that was acknowledged before the read was sent. It uses only the clients'
// requests and replies, and compares values, so a reader can confirm its finding without knowing about versions or logs.
import { formatAddress, USER_CLIENT_ID, type ClientId, type EventNumber, type SessionId } from '../../../../base/index.ts';
import { formatOperation, type Operation, type OperationResult } from '../../../../consensus/index.ts';
import type { AnyEventRecord, Violation } from '../../../../core/sim/types.ts';

interface ClientRequest {
  readonly client: ClientId;
  readonly session: SessionId;
  readonly sequence: number;
  readonly operation: Operation;
}

interface SentRequest extends ClientRequest {
  readonly sent: EventNumber;
  /** Infinity until the client has a reply. */
  readonly answered: EventNumber;
}

const isSameRequest = (a: ClientRequest, b: ClientRequest): boolean => a.session === b.session && a.sequence === b.sequence;
const isWrite = ({ operation }: ClientRequest): boolean => operation.op !== 'get';
const writtenValueOf = ({ operation }: ClientRequest): string | undefined => ('value' in operation ? operation.value : undefined);

/** Returns the most recently sent write among those that were acknowledged before the event. */
const lastAcknowledgedBefore = (requests: readonly SentRequest[], event: EventNumber): SentRequest | undefined =>
  requests.findLast((request) => isWrite(request) && request.answered < event);

export class MissedWriteChecker {
  /** For each key, the unanswered requests and the writes whose value a read may still return, in the order in which they were sent. */
  private requests = new Map<string, readonly SentRequest[]>();
  protected found: Violation | null = null;

  observe({ number: event, worldNotes }: AnyEventRecord): Violation | null {
    this.found = null;
    for (const note of worldNotes) {
      if (note.kind === 'invoke') this.onSent(note, event);
      if (note.kind !== 'answered') continue;
      if (!isWrite(note) && note.mode !== 'stale') this.found ??= this.checkRead(note, note.result, event);
      this.onAnswered(note, note.result, event);
    }
    return this.found;
  }

  allFound(): readonly Violation[] {
    return this.found === null ? [] : [this.found];
  }

  /** Returns the keys that have an acknowledged write, the most recently acknowledged last. */
  acknowledgedKeys(): string[] {
    const writes = [...this.requests.values()].flatMap((requests) => lastAcknowledgedBefore(requests, Infinity) ?? []);
    return writes.sort((a, b) => a.answered - b.answered).map((write) => write.operation.key);
  }

  isKeyUsed(key: string): boolean {
    return this.requests.has(key);
  }

  clone(): MissedWriteChecker {
    const copy = new MissedWriteChecker();
    copy.requests = new Map(this.requests);
    return copy;
  }

  private onSent({ client, session, sequence, operation }: ClientRequest, event: EventNumber): void {
    const request = { client, session, sequence, operation, sent: event, answered: Infinity };
    const earlier = this.requests.get(operation.key) ?? [];
    if (!earlier.some((other) => isSameRequest(other, request))) this.requests.set(operation.key, [...earlier, request]);
  }

  private onAnswered(request: ClientRequest, result: OperationResult, event: EventNumber): void {
    const { key } = request.operation;
    const hasWritten = isWrite(request) && result.ok !== false;
    const requests = (this.requests.get(key) ?? []).flatMap((other) => {
      if (!isSameRequest(other, request)) return other;
      return hasWritten ? { ...other, answered: event } : [];
    });
    const oldestRead = requests.find((other) => !isWrite(other));
    const overwrittenBefore = lastAcknowledgedBefore(requests, oldestRead?.sent ?? Infinity)?.sent ?? 0;
    this.requests.set(
      key,
      requests.filter((other) => other.answered >= overwrittenBefore),
    );
  }

  private checkRead(read: ClientRequest, { value }: OperationResult, event: EventNumber): Violation | null {
    const { key } = read.operation;
    const requests = this.requests.get(key) ?? [];
    const write = lastAcknowledgedBefore(requests, requests.find((other) => isSameRequest(other, read))?.sent ?? 0);
    if (write === undefined) return null;
    if (requests.some((other) => isWrite(other) && other.answered >= write.sent && writtenValueOf(other) === value)) return null;
    const writer = write.client === USER_CLIENT_ID ? 'You are' : `${formatAddress(write.client)} is`;
    const facts = [
      `${writer} told that ${formatOperation(write.operation)} is done.`,
      `Later, a read finds that ${key} is ${value === undefined ? 'absent' : value}.`,
    ] as const;
    return { invariant: 'I10', event, nodes: [], slot: null, says: 'A read misses an acknowledged write.', facts };
  }
}
