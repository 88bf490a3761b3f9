import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertySeed } from './seed-testing.ts';
import { ChunkedArray } from './chunked-array.ts';
import { digestText, digestValue, makeDigest, addIntegerToDigest, formatDigest } from './digest.ts';
import { heapKeyPrecedes, Heap, type HeapKey } from './heap.ts';
import { randomBelow, randomBetween, randomChance, cloneRandomStream, makeRandomStream, nextUint32 } from './prng.ts';
import { formatAddress, formatPossessive } from './notation/names.ts';
import { USER_CLIENT_ID } from './units.ts';

describe('heap', () => {
  it('pops items in sorted order regardless of insertion order', async () => {
    const item = fc.record({ at: fc.nat(20), rank: fc.nat(2) });
    await fc.assert(
      fc.property(fc.array(item), (items) => {
        const heap = new Heap<HeapKey>();
        const ordered = items.map((x, sequence) => ({ ...x, sequence }));
        for (const x of ordered) heap.push(x);
        const popped = ordered.map(() => heap.pop()!);
        expect(popped).toEqual([...ordered].sort((a, b) => (heapKeyPrecedes(a, b) ? -1 : 1)));
        expect(heap.pop()).toBeUndefined();
      }),
    );
  });

  it('keeps the heap order when an item is removed from the middle', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(50), { minLength: 1 }), fc.nat(), (times, which) => {
        const heap = new Heap<HeapKey>();
        times.forEach((at, sequence) => heap.push({ at, rank: 0, sequence }));
        const victim = which % times.length;
        expect(heap.remove((x) => x.sequence === victim)?.at).toBe(times[victim]);
        const rest = [...Array(heap.size)].map(() => heap.pop()!.at);
        expect(rest).toEqual(times.filter((_, i) => i !== victim).sort((a, b) => a - b));
      }),
    );
  });
});

describe('chunked array', () => {
  const operation = fc.oneof(
    fc.record({ kind: fc.constant('set' as const), index: fc.nat(300), value: fc.nat() }),
    fc.record({ kind: fc.constant('truncate' as const), index: fc.nat(300), value: fc.nat() }),
    fc.record({ kind: fc.constant('forget' as const), index: fc.nat(300), value: fc.nat() }),
    fc.record({ kind: fc.constant('clone' as const), index: fc.nat(300), value: fc.nat() }),
  );

  it('behaves like an array and isolates clones from each other', async () => {
    await fc.assert(
      fc.property(fc.array(operation, { maxLength: 60 }), (operations) => {
        let real = new ChunkedArray<number>();
        let model: (number | undefined)[] = [];
        let floor = 0;
        const frozen: { copy: ChunkedArray<number>; model: (number | undefined)[] }[] = [];
        for (const a of operations) {
          if (a.kind === 'set') {
            if (a.index < floor) continue; // Skip discarded indices, which callers never write again.
            real.set(a.index, a.value);
            while (model.length <= a.index) model.push(undefined);
            model[a.index] = a.value;
          } else if (a.kind === 'truncate') {
            real.truncate(a.index);
            model = model.slice(0, a.index);
            floor = Math.min(floor, model.length);
          } else if (a.kind === 'forget') {
            real.forget(a.index);
            floor = Math.max(floor, Math.min(a.index, model.length));
            model = model.map((v, i) => (i < floor ? undefined : v));
          } else {
            frozen.push({ copy: real, model: model.slice() });
            real = real.clone();
          }
        }
        for (const { copy, model: m } of [...frozen, { copy: real, model }]) {
          expect(copy.length).toBe(m.length);
          expect(m.every((v, i) => copy.get(i) === v)).toBe(true);
        }
      }),
    );
  });
});

describe('random streams', () => {
  it('are equal for the same seed and name, and differ otherwise', () => {
    const words = (seed: number, name: string): number[] => {
      const s = makeRandomStream(seed, name);
      return [nextUint32(s), nextUint32(s), nextUint32(s)];
    };
    expect(words(1, 'a')).toEqual(words(1, 'a'));
    expect(words(1, 'a')).not.toEqual(words(1, 'b'));
    expect(words(1, 'a')).not.toEqual(words(2, 'a'));
  });

  it('advance independently after cloning', () => {
    const s = makeRandomStream(propertySeed(7), 'x');
    const copy = cloneRandomStream(s);
    expect(nextUint32(copy)).toBe(nextUint32(s));
  });

  it('return values within their bounds', () => {
    const s = makeRandomStream(propertySeed(3), 'bounds');
    for (let i = 0; i < 2000; i++) {
      expect(randomBelow(s, 7)).toBeLessThan(7);
      const b = randomBetween(s, 5, 6);
      expect(b === 5 || b === 6).toBe(true);
    }
    expect(randomChance(s, 0)).toBe(false);
    expect(randomChance(s, 1_000_000)).toBe(true);
  });
});

describe('digest', () => {
  it('depends on the values and their order', () => {
    const digestOf = (...values: number[]): number => {
      const d = makeDigest();
      for (const v of values) addIntegerToDigest(d, v);
      return digestValue(d);
    };
    expect(digestOf(1, 2)).toBe(digestOf(1, 2));
    expect(digestOf(1, 2)).not.toBe(digestOf(2, 1));
    expect(digestOf(5_000_000_000)).not.toBe(digestOf(5_000_000_000 - 4_294_967_296));
    expect(digestText('ab')).not.toBe(digestText('ba'));
    expect(formatDigest(255)).toBe('000000000000ff');
  });
});

describe('address names', () => {
  it('use n for nodes, and you or c for clients', () => {
    expect([formatAddress(3), formatAddress(USER_CLIENT_ID), formatAddress(USER_CLIENT_ID + 2)]).toEqual(['n3', 'you', 'c2']);
    expect([3, USER_CLIENT_ID, USER_CLIENT_ID + 2].map(formatPossessive)).toEqual(['n3’s', 'your', 'c2’s']);
  });
});
