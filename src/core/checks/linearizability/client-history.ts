// The client-observed history: each request from its first send to its reply. A retry is the same operation, and an unanswered request has
// an unknown outcome. The history is bounded; the oldest answered operations are discarded and counted.
import type { ClientId, EventNumber, Micros, SessionId } from '../../../base/index.ts';
import type { Operation, OperationResult, ReadMode } from '../../../consensus/index.ts';
import type { EventRecord, AnyProtocol, AnyWorld } from '../../sim/types.ts';

/** One client operation. Immutable; a reply replaces it with an updated copy. */
export interface ClientOperation {
  readonly client: ClientId;
  readonly session: SessionId;
  readonly sequence: number;
  readonly operation: Operation;
  /** Event number and time of the first send. */
  readonly invoked: EventNumber;
  readonly invokedAt: Micros;
  /** Event number of the reply, or null if the outcome is unknown. */
  readonly answered: EventNumber | null;
  readonly answeredAt: Micros | null;
  readonly result: OperationResult | null;
  /** How the operation was served. A stale read guarantees only some earlier state (rule Q5). */
  readonly mode: ReadMode;
}

/** Maximum operations retained. A longer history would be too large for a user to inspect. */
export const MAX_HISTORY_OPERATIONS = 20_000;

export class ClientHistory {
  private done: ClientOperation[] = [];
  private open = new Map<SessionId, ClientOperation>();
  /** Number of answered operations that were discarded. If nonzero, the history starts mid-run. */
  forgotten = 0;

  /**
   * Starts a history mid-run, after `answered` completed operations. Outstanding requests may already have taken effect, so their outcomes
   * are treated as unknown.
   */
  static from(world: AnyWorld, answered: number): ClientHistory {
    const history = new ClientHistory();
    history.forgotten = answered;
    const { events: invoked, now: invokedAt } = world;
    for (const { client, id: session, sequence, operation } of world.sessions)
      if (operation !== null) history.done.push(toUnansweredOperation({ client, session, sequence, operation, invoked, invokedAt }));
    return history;
  }

  /** Records the event's client requests and replies. */
  observe(record: EventRecord<AnyProtocol>): void {
    for (const n of record.worldNotes) {
      if (n.kind === 'invoke' && n.attempt === 1 && this.open.get(n.session)?.sequence !== n.sequence) {
        const { client, session, sequence, operation } = n;
        this.open.set(
          session,
          toUnansweredOperation({ client, session, sequence, operation, invoked: record.number, invokedAt: record.at }),
        );
      } else if (n.kind === 'answered') this.answer(n.session, n.sequence, n.result, n.mode, record);
    }
  }

  /** Returns all retained operations in invocation order. */
  operations(): readonly ClientOperation[] {
    return [...this.done, ...this.open.values()].sort((a, b) => a.invoked - b.invoked);
  }

  /** Returns the history as it was after `event` events, treating later replies as not yet received. */
  upTo(event: EventNumber): ClientHistory {
    const copy = new ClientHistory();
    copy.forgotten = this.forgotten;
    for (const o of this.operations()) {
      if (o.invoked >= event) continue;
      if (o.answered !== null && o.answered >= event) copy.open.set(o.session, toUnansweredOperation(o));
      else if (o.answered === null && this.open.get(o.session) === o) copy.open.set(o.session, o);
      else copy.done.push(o);
    }
    copy.done.sort((a, b) => (a.answered ?? 0) - (b.answered ?? 0));
    return copy;
  }

  private answer(session: SessionId, sequence: number, result: OperationResult, mode: ReadMode, record: EventRecord<AnyProtocol>): void {
    const operation = this.open.get(session);
    if (operation === undefined || operation.sequence !== sequence) return;
    this.open.delete(session);
    this.done.push({ ...operation, answered: record.number, answeredAt: record.at, result, mode });
    if (this.done.length <= MAX_HISTORY_OPERATIONS) return;
    const half = MAX_HISTORY_OPERATIONS >> 1;
    // Operations that overlap the last discarded reply may have taken effect before or after it, so their outcomes are treated as unknown.
    const since = this.done[half - 1]!.answered ?? 0;
    this.done = this.done.slice(half).map((o) => (o.invoked < since ? toUnansweredOperation(o) : o));
    this.forgotten += half;
  }
}

type Invocation = Omit<ClientOperation, 'answered' | 'answeredAt' | 'result' | 'mode'>;

export const toUnansweredOperation = (o: Invocation): ClientOperation => ({
  ...o,
  answered: null,
  answeredAt: null,
  result: null,
  mode: 'log',
});
