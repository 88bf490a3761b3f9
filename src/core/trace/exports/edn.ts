// Exports the client history in EDN for the `multi-register` model of Knossos and Jepsen. Each operation is a transaction (`:f :txn`) with
// one read or write. The model has values but no versions.
import type { JepsenOperation } from './client-history.ts';

/** An EDN keyword, printed as `:name`. */
class Keyword {
  readonly name: string;
  constructor(name: string) {
    this.name = name;
  }
}

const TXN = new Keyword('txn');
const READ = new Keyword('read');
const WRITE = new Keyword('write');
/** The value of an absent key. The model treats a read of nil as matching any value, so nil cannot be used. */
const ABSENT = new Keyword('absent');

/** Pseudo process that initializes each key to absent. No session has this ID. */
const INIT_PROCESS = 0;

/** Formats history operations as EDN lines. Stateful; use one instance per run. */
export class EdnHistoryFormatter {
  private readonly keys = new Set<string>();
  private index = 0;

  *format(line: JepsenOperation): Generator<string> {
    const { process, type, f: op, key, expect, version, ok, mode, received, time, event } = line;
    if (!this.keys.has(key)) {
      this.keys.add(key);
      const first = { f: TXN, value: [[WRITE, key, ABSENT]], key, time, event };
      yield this.print({ process: INIT_PROCESS, type: new Keyword('invoke'), ...first });
      yield this.print({ process: INIT_PROCESS, type: new Keyword('ok'), ...first });
    }
    // Jepsen uses `:fail` for an operation that had no effect, such as a failed compare-and-set.
    const ended = new Keyword(op === 'cas' && ok === false ? 'fail' : type);
    const more = { op: new Keyword(op), key, expect, version, ok, mode: mode && new Keyword(mode), received };
    yield this.print({ process, type: ended, f: TXN, value: [transaction(line)], ...more, time, event });
  }

  private print(fields: object): string {
    return edn({ ...fields, index: this.index++ });
  }
}

function transaction({ type, f, key, value, ok, mode }: JepsenOperation): readonly unknown[] {
  if (f === 'put' || f === 'cas') return [WRITE, key, value];
  if (f === 'delete') return [ok === false ? READ : WRITE, key, ABSENT];
  // A stale read guarantees only that the value existed at some time, so it is exported as nil.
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
  // EDN supports all JSON string escapes except `\b` and `\f`, which must be written as Unicode escapes.
  return JSON.stringify(v).replaceAll(/\\([\\"bf])/g, (all, c) => (c === 'b' ? '\\u0008' : c === 'f' ? '\\u000c' : all));
}
