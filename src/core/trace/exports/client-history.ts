// What the clients did, as checkers of histories read it: one JSON object a line in the shape of Jepsen's operations (`process`, `type`, `f`,
// `value`). An operation that was not answered ends with `info`. One whose answer was on its way when the run ended, or is lost, ends with that
// answer: a run that a check stops has just given the wrong one.
import type { EventNumber, Micros } from '../../../base/units.ts';
import type { Operation, OperationResult } from '../../../protocols/common/entry.ts';
import type { ReadMode, Reply } from '../../../protocols/paxos/algorithm/messages.ts';
import type { Told } from './executed.ts';
import type { Writer } from './writer.ts';

/** A process has one operation at a time: a session, here. */
export interface HistoryLine {
  readonly index: number;
  readonly process: number;
  readonly type: 'invoke' | 'ok' | 'info';
  readonly f: Operation['op'];
  readonly key: string;
  readonly value: string | null;
  /** In nanoseconds, as Jepsen has it. */
  readonly time: number;
  readonly event: EventNumber;
  /** Of a `cas`: the version that it asked for. */
  readonly expect?: number;
  readonly version?: number;
  readonly ok?: boolean;
  readonly mode?: ReadMode;
  /** False: the answer had not come to its client. */
  readonly received?: false;
}

interface Asked {
  readonly sequence: number;
  readonly operation: Operation;
  /** The first answer that a node has sent. */
  reply: Reply | null;
}

/** What each event adds to the history, and how it ends; as lines of the one form or the other. */
export class ClientHistory implements Writer {
  private index = 0;
  private last: { readonly at: Micros; readonly number: EventNumber } = { at: 0, number: 0 };
  private readonly open = new Map<number, Asked>();
  private readonly print: (line: HistoryLine) => Iterable<string>;

  constructor(print: (line: HistoryLine) => Iterable<string> = (line) => [JSON.stringify(line)]) {
    this.print = print;
  }

  begin(): readonly string[] {
    return [];
  }

  *take({ record }: Told): Generator<string> {
    this.last = record;
    for (const n of record.worldNotes) {
      if (n.kind === 'invoke' && n.attempt === 1 && !this.open.has(n.session)) {
        this.open.set(n.session, { sequence: n.sequence, operation: n.operation, reply: null });
        yield* this.line(n.session, 'invoke', n.operation);
      } else if (n.kind === 'answered' && this.open.delete(n.session))
        yield* this.line(n.session, 'ok', n.operation, answer(n.result, n.mode));
    }
    for (const { message: m } of record.sent) {
      const asked = m.type === 'Reply' ? this.open.get(m.session) : undefined;
      if (m.type === 'Reply' && asked?.sequence === m.sequence) asked.reply ??= m;
    }
  }

  *end(): Generator<string> {
    for (const [session, { operation, reply }] of this.open)
      if (reply === null) yield* this.line(session, 'info', operation);
      else yield* this.line(session, 'ok', operation, { ...answer(reply.result, reply.mode), received: false });
  }

  private line(process: number, type: HistoryLine['type'], o: Operation, more: Partial<HistoryLine> = {}): Iterable<string> {
    const { at, number: event } = this.last;
    const value = o.op === 'put' || o.op === 'cas' ? o.value : null;
    const expect = o.op === 'cas' ? { expect: o.expect } : {};
    return this.print({ index: this.index++, process, type, f: o.op, key: o.key, value, ...expect, ...more, time: at * 1000, event });
  }
}

const answer = (result: OperationResult, mode: ReadMode): Partial<HistoryLine> => ({
  ...(result.value === undefined ? {} : { value: result.value }),
  version: result.version,
  ...(result.ok === undefined ? {} : { ok: result.ok }),
  mode,
});
