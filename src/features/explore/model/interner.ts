import { IntTupleHashSet } from './state-table.ts';

/** Assigns integer IDs to values so that equal values share an ID. Mutable; do not share. */
export class ValueInterner<T> {
  private readonly numbers = new Map<string, number>();
  private readonly values: T[] = [];

  get size(): number {
    return this.values.length;
  }

  /** Returns the value's ID. `key` must be equal for equal values and distinct otherwise. */
  intern(key: string, value: T): number {
    const known = this.numbers.get(key);
    if (known !== undefined) return known;
    this.numbers.set(key, this.values.length);
    return this.values.push(value) - 1;
  }

  at(number: number): T {
    return this.values[number]!;
  }
}

/** Memoizes a function of up to four integers. Mutable; do not share. */
export class MemoizedIntFunction {
  private readonly keys = new IntTupleHashSet(4);
  private readonly results: number[] = [];
  private readonly key = new Int32Array(4);
  private readonly compute: (a: number, b: number, c: number, d: number) => number;

  constructor(compute: (a: number, b: number, c: number, d: number) => number) {
    this.compute = compute;
  }

  get(a: number, b: number, c = 0, d = 0): number {
    const { key } = this;
    key[0] = a;
    key[1] = b;
    key[2] = c;
    key[3] = d;
    const found = this.keys.find(key);
    if (found >= 0) return this.results[found]!;
    const result = this.compute(a, b, c, d);
    key[0] = a; // Refill the shared `key` buffer, because a reentrant call may have overwritten it.
    key[1] = b;
    key[2] = c;
    key[3] = d;
    this.results[this.keys.add(key)] = result;
    return result;
  }
}
