// Exports the client history in EDN for the `multi-register` model of Knossos and Jepsen. Each operation is a transaction (`:f :txn`) with
// one read or write. The model has values but no versions.
import type { JepsenOperation } from './client-history.ts';

// A symbol stands for an EDN keyword, which is printed as `:name`.
const TXN = Symbol('txn');
const READ = Symbol('read');
const WRITE = Symbol('write');
/** The value of an absent key. The model treats a read of nil as matching any value, so nil cannot be used. */
const ABSENT = Symbol('absent');

/** Pseudo process that initializes each key to absent. No session has this ID. */
const INIT_PROCESS = 0;

/** Returns a function that formats the operations of one history as EDN lines. */
export function makeEdnFormatter(): (line: JepsenOperation) => Generator<string> {
  const keys = new Set<string>();
  let index = 0;
  const print = (fields: object): string => edn({ ...fields, index: index++ });
  return function* (line) {
    const { process, type, f: op, key, expect, version, ok, mode, received, time, event } = line;
    if (!keys.has(key)) {
      keys.add(key);
      const first = { f: TXN, value: [[WRITE, key, ABSENT]], key, time, event };
      yield print({ process: INIT_PROCESS, type: Symbol('invoke'), ...first });
      yield print({ process: INIT_PROCESS, type: Symbol('ok'), ...first });
    }
    // Jepsen uses `:fail` for an operation that had no effect, such as a failed compare-and-set.
    const ended = Symbol(op === 'cas' && ok === false ? 'fail' : type);
    const more = { op: Symbol(op), key, expect, version, ok, mode: mode && Symbol(mode), received };
    yield print({ process, type: ended, f: TXN, value: [transaction(line)], ...more, time, event });
  };
}

function transaction({ type, f, key, value, ok, mode }: JepsenOperation): readonly unknown[] {
  if (f === 'put' || f === 'cas') return [WRITE, key, value];
  if (f === 'delete') return [ok === false ? READ : WRITE, key, ABSENT];
  // A stale read guarantees only that the value existed at some time, so it is exported as nil.
  return [READ, key, type === 'ok' && mode !== 'stale' ? (value ?? ABSENT) : null];
}

function edn(v: unknown): string {
  if (v === null) return 'nil';
  if (typeof v === 'symbol') return `:${v.description}`;
  if (Array.isArray(v)) return `[${v.map(edn).join(' ')}]`;
  if (typeof v === 'object')
    return `{${Object.entries(v)
      .flatMap(([k, of]) => (of === undefined ? [] : [`:${k} ${edn(of)}`]))
      .join(', ')}}`;
  // EDN supports all JSON string escapes except `\b` and `\f`, which must be written as Unicode escapes.
  return JSON.stringify(v).replaceAll(/\\([\\"bf])/g, (all, c) => (c === 'b' ? '\\u0008' : c === 'f' ? '\\u000c' : all));
}
