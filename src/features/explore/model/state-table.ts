// Every state that was found, as a row of whole numbers, in the order in which it was found; and whether a row is there already. Rows are
// compared whole, so two states are never taken for one.

const CHUNK_SHIFT = 14;
const CHUNK = 1 << CHUNK_SHIFT;
const MASK = CHUNK - 1;

/** Owned. */
export class StateTable {
  /** How many rows there are; they are numbered from 0. */
  size = 0;
  private readonly width: number;
  private readonly chunks: Int32Array[] = [];
  /** Row number + 1 at the place that its hash gives, or behind it; 0: free. */
  private places = new Int32Array(1 << 12);

  constructor(width: number) {
    this.width = width;
  }

  /** Copies a row out. */
  read(row: number, into: Int32Array): void {
    const chunk = this.chunks[row >> CHUNK_SHIFT]!;
    const at = (row & MASK) * this.width;
    for (let i = 0; i < this.width; i++) into[i] = chunk[at + i]!;
  }

  /** The row’s number where it is new; −1 − its number where it was there. */
  add(row: Int32Array): number {
    if (this.size * 2 >= this.places.length) this.grow();
    const mask = this.places.length - 1;
    let place = hashOf(row) & mask;
    for (let found = this.places[place]!; found !== 0; found = this.places[place]!) {
      if (this.isAt(found - 1, row)) return -found;
      place = (place + 1) & mask;
    }
    const number = this.size++;
    this.places[place] = number + 1;
    if (number >> CHUNK_SHIFT === this.chunks.length) this.chunks.push(new Int32Array(CHUNK * this.width));
    this.chunks[number >> CHUNK_SHIFT]!.set(row, (number & MASK) * this.width);
    return number;
  }

  /** The row’s number; −1 where it is not there. */
  find(row: Int32Array): number {
    const mask = this.places.length - 1;
    let place = hashOf(row) & mask;
    for (let found = this.places[place]!; found !== 0; found = this.places[place]!) {
      if (this.isAt(found - 1, row)) return found - 1;
      place = (place + 1) & mask;
    }
    return -1;
  }

  private isAt(number: number, row: Int32Array): boolean {
    const chunk = this.chunks[number >> CHUNK_SHIFT]!;
    const at = (number & MASK) * this.width;
    for (let i = 0; i < this.width; i++) if (chunk[at + i] !== row[i]) return false;
    return true;
  }

  private grow(): void {
    this.places = new Int32Array(this.places.length * 2);
    const mask = this.places.length - 1;
    const row = new Int32Array(this.width);
    for (let number = 0; number < this.size; number++) {
      this.read(number, row);
      let place = hashOf(row) & mask;
      while (this.places[place] !== 0) place = (place + 1) & mask;
      this.places[place] = number + 1;
    }
  }
}

function hashOf(row: Int32Array): number {
  let h = 0x2545f491;
  for (let i = 0; i < row.length; i++) {
    h = Math.imul(h ^ row[i]!, 0x85ebca6b);
    h ^= h >>> 15;
  }
  h = Math.imul(h, 0xc2b2ae35);
  return h ^ (h >>> 16);
}
