// The clients' history in EDN, the notation of Clojure, as Knossos and Jepsen's checkers judge it by their model `multi-register`: each operation is a
// transaction (`:f :txn`) of one read or write of a key. That model knows values, not versions.
import type { HistoryLine } from './client-history.ts';

/** A value that is not quoted. */
class Keyword {
  readonly name: string;
  constructor(name: string) {
    this.name = name;
  }
}

const TXN = new Keyword('txn');
const READ = new Keyword('read');
const WRITE = new Keyword('write');
/** What a key holds that is not there. The model takes a read of nil as a read of anything. */
const ABSENT = new Keyword('absent');

/** The process that makes keys absent before the first operation on them; no session has this number. */
const BEFORE = 0;

/** The lines for each operation. One owner, for one run. */
export class EdnHistory {
  private readonly keys = new Set<string>();
  private index = 0;

  *of(line: HistoryLine): Generator<string> {
    const { process, type, f: op, key, expect, version, ok, mode, received, time, event } = line;
    if (!this.keys.has(key)) {
      this.keys.add(key);
      const first = { f: TXN, value: [[WRITE, key, ABSENT]], key, time, event };
      yield this.print({ process: BEFORE, type: new Keyword('invoke'), ...first });
      yield this.print({ process: BEFORE, type: new Keyword('ok'), ...first });
    }
    // A compare-and-set that changed nothing has failed, in Jepsen's words: it did not take place.
    const ended = new Keyword(op === 'cas' && ok === false ? 'fail' : type);
    const more = { op: new Keyword(op), key, expect, version, ok, mode: mode && new Keyword(mode), received };
    yield this.print({ process, type: ended, f: TXN, value: [transaction(line)], ...more, time, event });
  }

  private print(fields: object): string {
    return edn({ ...fields, index: this.index++ });
  }
}

function transaction({ type, f, key, value, ok, mode }: HistoryLine): readonly unknown[] {
  if (f === 'put' || f === 'cas') return [WRITE, key, value];
  if (f === 'delete') return [ok === false ? READ : WRITE, key, ABSENT];
  // A stale read promises no more than that the value was there once.
  return [READ, key, type === 'ok' && mode !== 'stale' ? (value ?? ABSENT) : null];
}

function edn(v: unknown): string {
  if (v === null) return 'nil';
  if (v instanceof Keyword) return `:${v.name}`;
  if (Array.isArray(v)) return `[${v.map(edn).join(' ')}]`;
  if (typeof v === 'object')
    return `{${Object.entries(v)
      .flatMap(([k, of]) => (of === undefined ? [] : [`:${k} ${edn(of)}`]))
      .join(', ')}}`;
  // Of what JSON writes in a string, EDN knows all but `\b` and `\f`, which it has by number only.
  return JSON.stringify(v).replaceAll(/\\([\\"bf])/g, (all, c) => (c === 'b' ? '\\u0008' : c === 'f' ? '\\u000c' : all));
}
