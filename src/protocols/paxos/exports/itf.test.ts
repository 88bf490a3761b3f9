// Validates ITF traces against Apalache ADR-015 and their declared types, and checks that the states satisfy Paxos invariants unless a rule
// is disabled.
import { describe, expect, it } from 'vitest';
import { runFuzzSeed, DEFAULT_FUZZ_OPTIONS } from '../../../core/search/run-seed.ts';
import { replayFlattenedRun, type FlattenedRun } from '../../../core/trace/exports/replay-events.ts';
import { ItfTraceWriter } from './itf.ts';
import { writeExportLines } from '../../../core/trace/exports/writer.ts';

type Value = boolean | string | readonly Value[] | { readonly [field: string]: Value };
type State = Readonly<Record<string, Value>>;
interface Trace {
  readonly '#meta': { readonly varTypes: Readonly<Record<string, string>>; readonly complete: boolean };
  readonly vars: readonly string[];
  readonly states: readonly State[];
}

const traceOf = (run: FlattenedRun): Trace =>
  JSON.parse([...writeExportLines(new ItfTraceWriter(run.header), replayFlattenedRun(run))].join('\n')) as Trace;

// Throws directly, because calling `expect` for thousands of values would dominate the test time.
function assertValue(holds: boolean, v: Value, what: string): void {
  if (!holds) throw new Error(`${JSON.stringify(v)} is not ${what}`);
}
function singleField(v: Value, key: string): Value {
  assertValue(Object.keys(v).join() === key, v, `an object with the one field ${key}`);
  return (v as Record<string, Value>)[key]!;
}
function list(v: Value): readonly Value[] {
  assertValue(Array.isArray(v), v, 'a list');
  return v as readonly Value[];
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
function assertType(v: Value, type: string): void {
  const variants = split(type, '|');
  if (variants.length > 1) assertVariant(v, variants);
  else if (type.startsWith('Str -> ')) {
    for (const pair of list(singleField(v, '#map'))) {
      assertValue(list(pair).length === 2 && typeof list(pair)[0] === 'string', pair, 'a pair of a name and a value');
      assertType(list(pair)[1]!, type.slice('Str -> '.length));
    }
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
    for (const [name, of] of fields) assertType((v as Record<string, Value>)[name]!, of);
  } else if (type === 'Int') assertValue(/^-?\d+$/.test(singleField(v, '#bigint') as string), v, 'a whole number');
  else assertValue(type === 'Str' && typeof v === 'string', v, type);
}

function assertVariant(v: Value, variants: readonly string[]): void {
  assertValue(Object.keys(v).join() === 'tag,value', v, 'a variant');
  const { tag, value } = v as { tag: string; value: Value };
  const variant = variants.find((t) => t.startsWith(`${tag}(`));
  assertValue(variant !== undefined, v, variants.join(' or '));
  assertType(value, variant!.slice(variant!.indexOf('(') + 1, -1));
}

const num = (v: Value): number => Number((v as { '#bigint': string })['#bigint']);
const pairs = (v: Value): readonly (readonly [string, Value])[] => (v as { '#map': [string, Value][] })['#map'];
const items = (v: Value): readonly Value[] => (v as { '#set': Value[] })['#set'];
const tuple = (v: Value): readonly Value[] => (v as { '#tup': Value[] })['#tup'];

/** Returns the chosen values that conflict with another in the same slot, or lack durable votes from a majority in one ballot. */
function unsafeChoices({ states }: Trace): string[] {
  const last = states.at(-1)!;
  const disks = pairs(last['votes']!).map(([, votes]) => new Set(items(votes).map((v) => JSON.stringify(tuple(v)))));
  const cast = new Set(disks.flatMap((d) => [...d]));
  const chosen = items(last['chosen']!).map((c) => tuple(c));
  const backed = ([slot, value]: readonly Value[]): boolean =>
    [...cast].some((vote) => {
      const [s, , v] = JSON.parse(vote) as Value[];
      return num(s!) === num(slot!) && v === value && disks.filter((d) => d.has(vote)).length * 2 > disks.length;
    });
  return chosen.filter((c) => !backed(c) || chosen.some((d) => num(d[0]!) === num(c[0]!) && d[1] !== c[1])).map((c) => JSON.stringify(c));
}

describe('ITF', () => {
  it('conforms to ADR-015, and every state has all variables with their declared types', () => {
    for (const seed of [1, 8]) {
      const trace = traceOf(runFuzzSeed(seed, { ...DEFAULT_FUZZ_OPTIONS, maxEvents: 1200 }));
      expect(Object.keys(trace).sort()).toEqual(['#meta', 'states', 'vars']);
      expect(Object.keys(trace['#meta'].varTypes)).toEqual(trace.vars);
      expect(trace.states.length).toBeGreaterThan(50);
      trace.states.forEach((state, i) => {
        expect(Object.keys(state)).toEqual(['#meta', ...trace.vars]);
        expect(state['#meta']).toMatchObject({ index: i });
        for (const v of trace.vars) assertType(state[v]!, trace['#meta'].varTypes[v]!);
      });
    }
  });

  it('promises never decrease, and every chosen value has a quorum', () => {
    const steady = { nodes: 3, lossPpm: 20_000, seed: 5, diskKibPerSecond: 0, cardKibPerSecond: 0 };
    const { header } = runFuzzSeed(2);
    const trace = traceOf({ header: { config: { ...header.config, ...steady, switches: [] } }, journal: [], events: 1500 });
    expect(unsafeChoices(trace)).toEqual([]);
    expect(items(trace.states.at(-1)!['chosen']!).length).toBeGreaterThan(5);
    const promised = new Map<string, number>();
    for (const state of trace.states)
      for (const [node, ballot] of pairs(state['promises']!)) {
        expect(num(ballot)).toBeGreaterThanOrEqual(promised.get(node) ?? -1);
        promised.set(node, num(ballot));
      }
  });

  it('exposes the effect of a disabled rule', () => {
    for (let seed = 1; seed < 40; seed++) {
      const run = runFuzzSeed(seed, { switches: ['small-quorum'], maxEvents: 1500 });
      if (run.violation !== null && unsafeChoices(traceOf(run)).length > 0) return;
    }
    expect.unreachable('no run of a small quorum shows a value without a quorum');
  });

  it('stops at the size limit and marks the trace incomplete', () => {
    const { header } = runFuzzSeed(1);
    const trace = traceOf({ header: { config: { ...header.config, clients: 6, thinkMicros: 0 } }, journal: [], events: 60_000 });
    expect(trace['#meta']).toMatchObject({ complete: false, description: expect.stringContaining('at most') });
    expect(trace.states.length).toBeLessThanOrEqual(2_000);
  });
});
