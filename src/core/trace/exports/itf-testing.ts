// Test support for ITF traces: readers for their values, and a validator for Apalache ADR-015 and the declared types.
import { makeItfWriter } from './itf.ts';
import { replayFlattenedRun, type FlattenedRun } from './replay-events.ts';
import { writeExportLines } from './testing.ts';

export type ItfValue = boolean | string | readonly ItfValue[] | { readonly [field: string]: ItfValue };
type State = Readonly<Record<string, ItfValue>>;
export interface ItfTrace {
  readonly '#meta': { readonly varTypes: Readonly<Record<string, string>>; readonly complete: boolean };
  readonly vars: readonly string[];
  readonly states: readonly State[];
}

export const itfTraceOf = (run: FlattenedRun): ItfTrace =>
  JSON.parse([...writeExportLines(makeItfWriter(run.header), replayFlattenedRun(run))].join('\n')) as ItfTrace;

// Throws directly, because calling `expect` for thousands of values would dominate the test time.
function assertValue(holds: boolean, v: ItfValue, what: string): void {
  if (!holds) throw new Error(`${JSON.stringify(v)} is not ${what}`);
}
function singleField(v: ItfValue, key: string): ItfValue {
  assertValue(Object.keys(v).join() === key, v, `an object with the one field ${key}`);
  return (v as Record<string, ItfValue>)[key]!;
}
function list(v: ItfValue): readonly ItfValue[] {
  assertValue(Array.isArray(v), v, 'a list');
  return v as readonly ItfValue[];
}

const splitCache = new Map<string, readonly string[]>();

/** Splits a type expression at top-level occurrences of `at`. Memoized. */
function split(type: string, at: string): readonly string[] {
  const before = splitCache.get(type + at);
  if (before !== undefined) return before;
  const parts = [''];
  let depth = 0;
  for (const c of type) {
    if ('({<'.includes(c)) depth++;
    if (')}>'.includes(c) && !parts.at(-1)!.endsWith('-')) depth--;
    if (c === at && depth === 0) parts.push('');
    else parts[parts.length - 1] += c;
  }
  const trimmed = parts.map((p) => p.trim());
  splitCache.set(type + at, trimmed);
  return trimmed;
}

/** Asserts that the value is a valid ITF expression of the given Apalache type. */
function assertType(v: ItfValue, type: string): void {
  const variants = split(type, '|');
  if (variants.length > 1) assertVariant(v, variants);
  else if (/^(Str|Int) -> /.test(type)) {
    const pairs = list(singleField(v, '#map')).map(list);
    assertValue(new Set(pairs.map(([key]) => JSON.stringify(key))).size === pairs.length, v, 'a function: a key occurs twice');
    for (const pair of pairs) {
      assertValue(pair.length === 2, pair, 'a pair of a key and a value');
      assertType(pair[0]!, type.slice(0, 'Str'.length));
      assertType(pair[1]!, type.slice('Str -> '.length).replace(/^\((.*)\)$/, '$1'));
    }
  } else if (type.startsWith('Seq(')) {
    for (const item of list(v)) assertType(item, type.slice('Seq('.length, -1));
  } else if (type.startsWith('Set(')) {
    const items = list(singleField(v, '#set'));
    assertValue(new Set(items.map((i) => JSON.stringify(i))).size === items.length, v, 'a set: something is in it twice');
    for (const item of items) assertType(item, type.slice('Set('.length, -1));
  } else if (type.startsWith('<<')) {
    const [items, types] = [list(singleField(v, '#tup')), split(type.slice(2, -2), ',')];
    assertValue(items.length === types.length, v, type);
    items.forEach((item, i) => assertType(item, types[i]!));
  } else if (type.startsWith('{')) {
    const fields = split(type.slice(1, -1), ',').map((f) => [f.slice(0, f.indexOf(':')), f.slice(f.indexOf(':') + 1).trim()] as const);
    assertValue(Object.keys(v).join() === fields.map(([name]) => name).join(), v, type);
    for (const [name, of] of fields) assertType((v as Record<string, ItfValue>)[name]!, of);
  } else if (type === 'Int') assertValue(/^-?\d+$/.test(singleField(v, '#bigint') as string), v, 'a whole number');
  else assertValue((type === 'Str' && typeof v === 'string') || (type === 'Bool' && typeof v === 'boolean'), v, type);
}

function assertVariant(v: ItfValue, variants: readonly string[]): void {
  assertValue(Object.keys(v).join() === 'tag,value', v, 'a variant');
  const { tag, value } = v as { tag: string; value: ItfValue };
  const variant = variants.find((t) => t.startsWith(`${tag}(`));
  assertValue(variant !== undefined, v, variants.join(' or '));
  assertType(value, variant!.slice(variant!.indexOf('(') + 1, -1));
}

export const itfNumber = (v: ItfValue): number => Number((v as { '#bigint': string })['#bigint']);
export const itfPairs = (v: ItfValue): readonly (readonly [string, ItfValue])[] => (v as { '#map': [string, ItfValue][] })['#map'];
export const itfItems = (v: ItfValue): readonly ItfValue[] => (v as { '#set': ItfValue[] })['#set'];
export const itfTupleItems = (v: ItfValue): readonly ItfValue[] => (v as { '#tup': ItfValue[] })['#tup'];

/** Throws unless the trace has the structure of ADR-015, and every state has all variables with their declared types. */
export function assertConformsToItf(trace: ItfTrace): void {
  const { '#meta': meta, vars, states } = trace;
  assertValue(Object.keys(trace).sort().join() === '#meta,states,vars', Object.keys(trace), 'the fields of a trace');
  assertValue(Object.keys(meta.varTypes).join() === vars.join(), vars, 'the variables of varTypes');
  states.forEach((state, i) => {
    assertValue(Object.keys(state).join() === ['#meta', ...vars].join(), Object.keys(state), 'the fields of a state');
    assertValue(JSON.stringify(state['#meta']).startsWith(`{"index":${i}`), state['#meta']!, `the metadata of state ${i}`);
    for (const name of vars) assertType(state[name]!, meta.varTypes[name]!);
  });
}
