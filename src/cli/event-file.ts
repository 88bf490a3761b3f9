// Event log schemas, written from docs/reference/event-lines.md alone. Neither this file nor the rest of the checker imports from the
// engine. Only fields that a rule reads are required, so other systems may omit the rest.
import * as v from 'valibot';

const whole = v.pipe(v.number(), v.safeInteger());
const names = v.array(v.string());
/** A ballot such as `3.n2`, or just `3` in a system whose ballots have no owner. */
const ballot = v.pipe(v.union([v.string(), v.number()]), v.transform(String), v.regex(/^(none|\d+(\.\S+)?)$/, 'a ballot, as 3.n2'));

const operation = v.object({
  op: v.picklist(['put', 'get', 'delete', 'cas']),
  key: v.string(),
  value: v.exactOptional(v.string()),
  expect: v.exactOptional(whole),
});
const command = v.object({ session: whole, sequence: whole, operation });
/** The result returned to a client. A system without versions omits `version`. */
const result = v.object({
  version: v.exactOptional(whole),
  value: v.exactOptional(v.nullable(v.string())),
  ok: v.exactOptional(v.boolean()),
});

/** Tagged union that selects a schema from `known` by the value of `field`. Unknown tags use `other`, if given. */
function named<Known extends Forms, Other extends Form = never>(field: string, known: Known, other?: Other) {
  const wanted = v.object({ [field]: v.picklist(Object.keys(known)) });
  const formOf = (found: unknown): Form => {
    const name = typeof found === 'object' && found !== null ? (found as Record<string, unknown>)[field] : undefined;
    return typeof name === 'string' && Object.hasOwn(known, name) ? known[name]! : (other ?? wanted);
  };
  return v.lazy(formOf) as v.GenericSchema<unknown, v.InferOutput<Known[keyof Known] | Other>>;
}
type Form = v.GenericSchema<unknown>;
type Forms = Readonly<Record<string, Form>>;

const entry = named('type', {
  noop: v.object({ type: v.literal('noop') }),
  configuration: v.object({ type: v.literal('configuration'), members: names, after: whole }),
  commands: v.object({ type: v.literal('commands'), commands: v.array(command) }),
});
const configuration = v.object({ from: whole, members: names });
const checkpoint = v.object({ index: whole, configurations: v.exactOptional(v.array(configuration)) });
const record = named(
  'type',
  {
    promise: v.object({ type: v.literal('promise'), ballot }),
    vote: v.object({ type: v.literal('vote'), ballot, slot: whole, entry }),
    checkpoint: v.object({ type: v.literal('checkpoint'), ballot, checkpoint }),
  },
  v.object({
    type: v.pipe(
      v.string(),
      v.transform(() => 'other' as const),
    ),
  }),
);
const message = named(
  'type',
  {
    Prepare: v.object({ type: v.literal('Prepare'), ballot }),
    Promise: v.object({ type: v.literal('Promise'), ballot, votes: v.array(v.object({ slot: whole, ballot, entry })) }),
    Accepted: v.object({ type: v.literal('Accepted'), ballot, slot: whole }),
    Reply: v.object({ type: v.literal('Reply'), session: whole, sequence: whole, mode: v.optional(v.string(), 'log'), result }),
  },
  v.object({
    type: v.pipe(
      v.string(),
      v.transform(() => 'other' as const),
    ),
  }),
);
const applied = v.object({ session: whole, sequence: whole, result, repeated: v.optional(v.boolean(), false) });

/** Schema for a line that requires a `node`. */
const of = <K extends string, F extends v.ObjectEntries>(kind: K, fields: F) =>
  v.object({ event: whole, kind: v.literal(kind), node: v.string(), ...fields });
/** Schema for a line whose `node` is optional. */
const any = <K extends string, F extends v.ObjectEntries>(kind: K, fields: F) =>
  v.object({ event: whole, kind: v.literal(kind), node: v.optional(v.nullable(v.string()), null), ...fields });

const asked = { session: whole, sequence: whole, operation, mode: v.optional(v.string(), 'log') };
const covered = { index: whole, digest: v.string() };
const LINES = {
  send: any('send', { id: whole, from: v.string(), to: v.string(), message }),
  deliver: any('deliver', { id: whole }),
  drop: any('drop', {}),
  duplicate: any('duplicate', {}),
  write: of('write', { lsn: whole, record }),
  sync: of('sync', { lsn: whole }),
  crash: of('crash', { lost: v.array(whole) }),
  restart: of('restart', { promised: ballot, checkpoint: v.optional(whole, 0), damage: v.optional(v.nullable(v.string()), null) }),
  promise: of('promise', { ballot }),
  lead: of('lead', { ballot }),
  'step-down': any('step-down', {}),
  propose: of('propose', { ballot, slot: whole, entry }),
  vote: of('vote', { ballot, slot: whole, entry }),
  chosen: of('chosen', { slot: whole, entry }),
  apply: of('apply', { slot: whole, entry, digest: v.string(), results: v.array(applied) }),
  checkpoint: of('checkpoint', covered),
  install: of('install', covered),
  truncate: of('truncate', covered),
  configuration: of('configuration', { slot: whole, from: whole, members: names }),
  invoke: any('invoke', asked),
  timeout: any('timeout', {}),
  reply: any('reply', { ...asked, result: v.optional(result, {}) }),
  fault: any('fault', { what: v.string() }),
  input: any('input', {}),
  violation: any('violation', {}),
};
const line = named('kind', LINES);

const row = v.object({ lsn: whole, record, flaw: v.exactOptional(v.string()) });
const header = v.object({
  format: v.literal('synod-events'),
  version: v.literal(1),
  nodes: names,
  members: names,
  quorums: v.exactOptional(v.object({ phase1: v.pipe(whole, v.minValue(1)), phase2: v.pipe(whole, v.minValue(1)) })),
  witnesses: v.exactOptional(names),
  disks: v.exactOptional(v.array(v.array(row))),
});

export type Ballot = string;
export type Operation = v.InferOutput<typeof operation>;
export type Command = v.InferOutput<typeof command>;
export type Result = v.InferOutput<typeof result>;
export type Entry = v.InferOutput<typeof entry>;
export type Configuration = v.InferOutput<typeof configuration>;
export type DiskRecord = v.InferOutput<typeof record>;
export type Message = v.InferOutput<typeof message>;
export type Applied = v.InferOutput<typeof applied>;
export type Header = v.InferOutput<typeof header>;
export type Line = v.InferOutput<typeof line>;
export type LineOf<K extends Line['kind']> = Extract<Line, { readonly kind: K }>;

/** Returns the parsed line, or an error message. */
export const readLine = (found: unknown): Line | string => read(line, found);
export const readHeader = (found: unknown): Header | string => read(header, found);

function read<T>(form: v.GenericSchema<unknown, T>, found: unknown): T | string {
  const parsed = v.safeParse(form, found, { abortEarly: true });
  if (parsed.success) return parsed.output;
  const [issue] = parsed.issues;
  const { expected, received } = issue;
  const where = v.getDotPath(issue) ?? 'it';
  if (received === 'undefined') return `${where} is missing`;
  const wanted =
    issue.type === 'regex'
      ? issue.message
      : (TYPES[expected ?? ''] ?? `one of ${(expected ?? '').replace(/[(")]/g, '').replaceAll(' | ', ', ')}`);
  return `${where} is ${received.slice(0, 60)}; expected ${wanted}`;
}

const TYPES: Readonly<Record<string, string>> = {
  string: 'a text',
  number: 'a number',
  boolean: 'true or false',
  Array: 'a list',
  Object: 'an object',
};

/** A rule violation: the rule's name, the event number and a message. */
export interface Problem {
  readonly rule: string;
  readonly event: number;
  readonly says: string;
}

export type Report = (rule: string, line: Pick<Line, 'event'>, says: string) => void;

/** Orders ballots by number, then by owner, so that `n10` is above `n9`. `none` is the lowest. */
export function compareBallots(a: Ballot, b: Ballot): number {
  if (a === b) return 0;
  const [x, y] = [parts(a), parts(b)];
  return x.number - y.number || x.owner - y.owner || (x.name < y.name ? -1 : x.name > y.name ? 1 : 0);
}

function parts(text: Ballot): { readonly number: number; readonly name: string; readonly owner: number } {
  const [, number = '0', name = '', owner = '0'] = /^(\d+)(?:\.(\S*?(\d*)))?$/.exec(text) ?? [];
  return { number: Number(number), name, owner: Number(owner) };
}

export const higher = (a: Ballot, b: Ballot): Ballot => (compareBallots(a, b) >= 0 ? a : b);

/** Serializes an entry for equality comparison. */
export const textOf = (of: Entry): string => JSON.stringify(of);
