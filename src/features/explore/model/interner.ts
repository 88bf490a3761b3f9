// Values by number: equal ones have the same. And what was worked out once for some numbers, kept by them.
import { StateTable } from './state-table.ts';

/** Owned. */
export class Interner<T> {
  private readonly numbers = new Map<string, number>();
  private readonly values: T[] = [];

  get size(): number {
    return this.values.length;
  }

  /** `key`: equal for equal values, and for no others. */
  numberOf(key: string, value: T): number {
    const known = this.numbers.get(key);
    if (known !== undefined) return known;
    this.numbers.set(key, this.values.length);
    return this.values.push(value) - 1;
  }

  at(number: number): T {
    return this.values[number]!;
  }
}

/** A function of four whole numbers, worked out once for each. Owned. */
export class Memo {
  private readonly keys = new StateTable(4);
  private readonly results: number[] = [];
  private readonly key = new Int32Array(4);
  private readonly work: (a: number, b: number, c: number, d: number) => number;

  constructor(work: (a: number, b: number, c: number, d: number) => number) {
    this.work = work;
  }

  get(a: number, b: number, c = 0, d = 0): number {
    const { key } = this;
    key[0] = a;
    key[1] = b;
    key[2] = c;
    key[3] = d;
    const found = this.keys.find(key);
    if (found >= 0) return this.results[found]!;
    const result = this.work(a, b, c, d);
    key[0] = a; // the work may have come here again
    key[1] = b;
    key[2] = c;
    key[3] = d;
    this.results[this.keys.add(key)] = result;
    return result;
  }
}
