// Copy-on-write chunks make keyframes of long logs cheap: a chunk is copied on the first write after a clone.

const SHIFT = 6;
const SIZE = 1 << SHIFT;
const MASK = SIZE - 1;

/** A growable, zero-indexed array whose clones share unmodified chunks. Mutable; copy with `clone()`. */
export class ChunkedArray<T> {
  /** Chunks starting at chunk number `first`. Earlier chunks are discarded and add nothing to the cost of cloning. */
  private chunks: (T | undefined)[][] = [];
  private first = 0;
  /** Chunks numbered below this value may be shared with a clone, unless `own` lists them as already copied. */
  private sharedBelow = 0;
  private own = new Set<number>();
  private count = 0;

  /** The highest index ever set plus one, unless reduced by `truncate`. */
  get length(): number {
    return this.count;
  }

  get(index: number): T | undefined {
    return index < this.count ? this.chunks[(index >> SHIFT) - this.first]?.[index & MASK] : undefined;
  }

  /** Writes to a discarded chunk are ignored. */
  set(index: number, value: T | undefined): void {
    const c = index >> SHIFT;
    if (c < this.first) return;
    while (this.first + this.chunks.length <= c) this.chunks.push([]);
    this.writableChunk(c)[index & MASK] = value;
    if (index >= this.count) this.count = index + 1;
  }

  push(value: T): void {
    this.set(this.count, value);
  }

  /** Removes all items at index `length` and above. */
  truncate(length: number): void {
    if (length >= this.count) return;
    const chunkCount = (length + MASK) >> SHIFT;
    this.count = length;
    if (length >> SHIFT < this.first) [this.first, this.chunks] = [length >> SHIFT, [[]]]; // The new length falls within an already discarded chunk.
    this.chunks.length = chunkCount - this.first;
    if ((length & MASK) !== 0) this.writableChunk(chunkCount - 1).length = length & MASK;
    if (this.sharedBelow > chunkCount) this.sharedBelow = chunkCount;
    for (const c of this.own) if (c >= chunkCount) this.own.delete(c);
  }

  /** Discards all items below `index` without changing the length. Discarded items read as undefined. */
  forget(index: number): void {
    const end = Math.min(index, this.count);
    const endChunk = end >> SHIFT;
    for (; this.first < endChunk; this.first++) {
      this.chunks.shift();
      this.own.delete(this.first);
    }
    if (endChunk === this.first && (end & MASK) !== 0) this.writableChunk(endChunk).fill(undefined, 0, end & MASK);
  }

  clone(): ChunkedArray<T> {
    const copy = new ChunkedArray<T>();
    copy.chunks = this.chunks.slice();
    copy.first = this.first;
    copy.count = this.count;
    copy.sharedBelow = this.sharedBelow = this.first + this.chunks.length;
    this.own.clear();
    return copy;
  }

  private writableChunk(c: number): (T | undefined)[] {
    const i = c - this.first;
    if (c < this.sharedBelow && !this.own.has(c)) {
      this.own.add(c);
      this.chunks[i] = this.chunks[i]!.slice();
    }
    return this.chunks[i]!;
  }
}
