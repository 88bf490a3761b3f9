// The event queue: a binary heap with a total order (rule T3), so that equal worlds pop events in the same order.

/** Sort key of the event queue: time, then rank, then scheduling order. No two keys are equal. */
export interface HeapKey {
  readonly at: number;
  readonly rank: number;
  readonly sequence: number;
}

/** Whether `a` sorts before `b`. The order is total because sequence numbers are unique. */
export const heapKeyPrecedes = (a: HeapKey, b: HeapKey): boolean =>
  a.at !== b.at ? a.at < b.at : a.rank !== b.rank ? a.rank < b.rank : a.sequence < b.sequence;

/** A min-heap. Mutable; copy with `clone()`, which shares the items. */
export class Heap<T extends HeapKey> {
  private items: T[] = [];

  get size(): number {
    return this.items.length;
  }

  peek(): T | undefined {
    return this.items[0];
  }

  /** Every item, in no particular order. */
  all(): readonly T[] {
    return this.items;
  }

  push(item: T): void {
    this.items.push(item);
    this.siftUp(this.items.length - 1);
  }

  pop(): T | undefined {
    const top = this.items[0];
    const last = this.items.pop();
    if (last !== undefined && this.items.length > 0) {
      this.items[0] = last;
      this.siftDown(0);
    }
    return top;
  }

  /** Removes the first item that matches `predicate`. Takes linear time, so it is intended for user actions. */
  remove(predicate: (item: T) => boolean): T | undefined {
    const i = this.items.findIndex(predicate);
    if (i < 0) return undefined;
    const found = this.items[i]!;
    const last = this.items.pop()!;
    if (i < this.items.length) {
      this.items[i] = last;
      this.siftUp(i);
      this.siftDown(i);
    }
    return found;
  }

  clone(): Heap<T> {
    const copy = new Heap<T>();
    copy.items = this.items.slice();
    return copy;
  }

  private siftUp(i: number): void {
    const items = this.items;
    const item = items[i]!;
    while (i > 0) {
      const parent = (i - 1) >> 1;
      if (!heapKeyPrecedes(item, items[parent]!)) break;
      items[i] = items[parent]!;
      i = parent;
    }
    items[i] = item;
  }

  private siftDown(i: number): void {
    const items = this.items;
    const item = items[i]!;
    const half = items.length >> 1;
    while (i < half) {
      let child = 2 * i + 1;
      if (child + 1 < items.length && heapKeyPrecedes(items[child + 1]!, items[child]!)) child++;
      if (!heapKeyPrecedes(items[child]!, item)) break;
      items[i] = items[child]!;
      i = child;
    }
    items[i] = item;
  }
}
