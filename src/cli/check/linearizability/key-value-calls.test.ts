// Compares the linearizability search and its reductions with a search that tries every order.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkPartition, MAX_LINKED_KEYS, partitionByKey, type KeyAction, type KeyValueCall } from './key-value-calls.ts';

type Store = Readonly<Record<string, string | undefined>>;

function applyActions(store: Store, actions: readonly KeyAction[]): Store | null {
  const next = { ...store };
  for (const { operation: o, result } of actions) {
    if (o.op === 'get' && result?.value !== (next[o.key] ?? null)) return null;
    if (o.op !== 'get') next[o.key] = o.op === 'append' ? (next[o.key] ?? '') + o.value! : o.value;
  }
  return next;
}

function hasValidOrder(calls: readonly KeyValueCall[], store: Store = {}): boolean {
  if (calls.every((call) => call.answered === Infinity)) return true;
  return calls.some((call) => {
    const next = calls.some((other) => other.answered < call.invoked) ? null : applyActions(store, call.actions);
    return (
      next !== null &&
      hasValidOrder(
        calls.filter((other) => other !== call),
        next,
      )
    );
  });
}

const read = (value: string | null, key = 'x'): KeyAction => ({ operation: { op: 'get', key }, result: { value } });
const write = (op: 'put' | 'append', value: string, key = 'x'): KeyAction => ({ operation: { op, key, value }, result: null });
const verdictsOf = (calls: readonly KeyValueCall[], maxStates?: number): readonly string[] =>
  partitionByKey(calls).map((partition) => checkPartition(partition, undefined, maxStates).kind);

const anyKey = fc.constantFrom('x', 'x', 'x', 'x', 'y');
const anyAction = fc.oneof(
  fc.tuple(fc.constantFrom(null, 'a', 'b', 'ab', 'aa'), anyKey).map((args) => read(...args)),
  fc.tuple(fc.constantFrom('put', 'put', 'append'), fc.constantFrom('a', 'b', 'c'), anyKey).map((args) => write(...args)),
  fc.tuple(fc.constantFrom('put', 'append'), fc.constantFrom('a', 'b'), anyKey).map((args) => write(...args)),
  anyKey.map((key): KeyAction => ({ operation: { op: 'delete', key }, result: null })),
);
const anyCall = fc
  .tuple(fc.array(anyAction, { minLength: 1, maxLength: 2 }), fc.nat(8), fc.constantFrom(0, 1, 3, 6, Infinity, Infinity))
  .map(([actions, start, length]): KeyValueCall => ({ actions, invoked: start, answered: start + length + 0.5 }));

describe('the linearizability search', () => {
  it('agrees with trying every order', { tags: ['slow'] }, async () => {
    const counts = { valid: 0, invalid: 0 };
    await fc.assert(
      fc.property(fc.array(anyCall, { minLength: 2, maxLength: 8 }), fc.boolean(), (generated, allowsAppend) => {
        // The search has reductions that apply only without appends.
        const toPut = (action: KeyAction): KeyAction =>
          allowsAppend || action.operation.op !== 'append' ? action : write('put', action.operation.value!, action.operation.key);
        const calls = generated.map((call) => ({ ...call, actions: call.actions.map(toPut) }));
        const isValid = hasValidOrder(calls);
        counts[isValid ? 'valid' : 'invalid']++;
        expect(verdictsOf(calls).every((kind) => kind === 'linearizable')).toBe(isValid);
        if (isValid) expect(verdictsOf(calls, 0)).not.toContain('violation');
      }),
      { numRuns: 3_000 },
    );
    expect(Math.min(counts.valid, counts.invalid)).toBeGreaterThan(500);
  });

  it('lets each write with an unknown outcome take effect only once, and only after its invocation', () => {
    const steps = [write('put', 'b'), read('a'), write('put', 'b'), read('a')];
    const answered = steps.map((action, i) => ({ actions: [action], invoked: 10 * i + 10, answered: 10 * i + 11 }));
    const withUnknownWrites = (...times: readonly number[]): readonly string[] =>
      verdictsOf([...answered, ...times.map((invoked) => ({ actions: [write('put', 'a')], invoked, answered: Infinity }))]);
    expect([withUnknownWrites(0), withUnknownWrites(0, 35), withUnknownWrites(0, 45)].flat()).toEqual([
      'violation',
      'linearizable',
      'violation',
    ]);
  });

  it('needs a number of states that is linear in the length of a sequential history', { tags: ['slow'] }, () => {
    const calls = Array.from({ length: 20_000 }, (_, i) => ({
      actions: [i % 2 === 0 ? write('put', `${i}`) : read(`${i - 1}`)],
      invoked: 2 * i,
      answered: 2 * i + 1,
    }));
    expect(verdictsOf(calls, 0)).toEqual(['linearizable']);
  });

  it('finds a violation after many writes with an unknown outcome', () => {
    const unknown = Array.from({ length: 90 }, (_, i) => ({
      actions: [read(`${i % 5}`), write('put', `${i % 4}`)],
      invoked: 0,
      answered: Infinity,
    }));
    const steps = [write('put', '0'), ...Array.from({ length: 30 }, (_, i) => read(`${i % 4}`)), read('never written')];
    const calls = [...unknown, ...steps.map((action, i) => ({ actions: [action], invoked: 2 * i + 1, answered: 2 * i + 2 }))];
    expect(verdictsOf(calls, 1_000)).toEqual(['violation']);
  });

  it('is undecided beyond its limits', () => {
    const writes = Array.from({ length: 10 }, (_, i) => ({ actions: [write('put', `${i}`)], invoked: i, answered: 20 + i }));
    const calls = [...writes, { actions: [read('other')], invoked: 40, answered: 41 }];
    expect([verdictsOf(calls, 100), verdictsOf(calls)]).toEqual([['undecided'], ['violation']]);
    const actions = Array.from({ length: MAX_LINKED_KEYS + 1 }, (_, i) => write('put', 'a', `k${i}`));
    expect(verdictsOf([{ actions, invoked: 0, answered: 1 }])).toEqual(['undecided']);
  });
});
