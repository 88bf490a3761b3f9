// Exports the client history as JSON lines in Jepsen's operation format (`process`, `type`, `f`, `value`). An unanswered operation ends
// with `info`. If a reply was sent but not received, the operation ends with that reply, because a run stopped by a check may have just
// sent the incorrect reply.
import type { EventNumber, Micros } from '../../../base/index.ts';
import type { Operation, OperationResult, ReadMode, ClientReply } from '../../../consensus/index.ts';
import type { ExportWriter } from './replay-events.ts';

/** One Jepsen history operation. `process` is the session, which has one outstanding operation at a time. */
export interface JepsenOperation {
  readonly index: number;
  readonly process: number;
  readonly type: 'invoke' | 'ok' | 'info';
  readonly f: Operation['op'];
  readonly key: string;
  readonly value: string | null;
  /** In nanoseconds, as Jepsen requires. */
  readonly time: number;
  readonly event: EventNumber;
  /** The expected version of a `cas`. */
  readonly expect?: number;
  readonly version?: number;
  readonly ok?: boolean;
  readonly mode?: ReadMode;
  /** Set to false if the reply never reached the client. */
  readonly received?: false;
}

interface PendingRequest {
  readonly sequence: number;
  readonly operation: Operation;
  /** The first reply that any node sent to this request. */
  reply: ClientReply | null;
}

/** Writes the client history. `print` formats each operation and defaults to JSON. */
export function makeHistoryWriter(print = (line: JepsenOperation): Iterable<string> => [JSON.stringify(line)]): ExportWriter {
  let index = 0;
  let last: { readonly at: Micros; readonly number: EventNumber } = { at: 0, number: 0 };
  const open = new Map<number, PendingRequest>();

  function line(process: number, type: JepsenOperation['type'], o: Operation, more: Partial<JepsenOperation> = {}): Iterable<string> {
    const value = o.op === 'put' || o.op === 'cas' ? o.value : null;
    const expect = o.op === 'cas' ? { expect: o.expect } : {};
    return print({
      index: index++,
      process,
      type,
      f: o.op,
      key: o.key,
      value,
      ...expect,
      ...more,
      time: last.at * 1000,
      event: last.number,
    });
  }

  return {
    *take({ record }) {
      last = record;
      for (const n of record.worldNotes) {
        if (n.kind === 'invoke' && n.attempt === 1 && !open.has(n.session)) {
          open.set(n.session, { sequence: n.sequence, operation: n.operation, reply: null });
          yield* line(n.session, 'invoke', n.operation);
        } else if (n.kind === 'answered' && open.delete(n.session))
          yield* line(n.session, 'ok', n.operation, replyFields(n.result, n.mode));
      }
      for (const { message: m } of record.sent) {
        const pending = m.type === 'Reply' ? open.get(m.session) : undefined;
        if (m.type === 'Reply' && pending?.sequence === m.sequence) pending.reply ??= m;
      }
    },
    *end() {
      for (const [session, { operation, reply }] of open)
        if (reply === null) yield* line(session, 'info', operation);
        else yield* line(session, 'ok', operation, { ...replyFields(reply.result, reply.mode), received: false });
    },
  };
}

const replyFields = (result: OperationResult, mode: ReadMode): Partial<JepsenOperation> => ({
  ...(result.value === undefined ? {} : { value: result.value }),
  version: result.version,
  ...(result.ok === undefined ? {} : { ok: result.ok }),
  mode,
});
