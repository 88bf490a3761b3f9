// Adds a work counter to a WebAssembly module. QuickJS can be interrupted only between instructions of the script, so a built-in such as
// `Array(4e9).includes(1)` would block its thread for minutes. In the metered module, every loop iteration and every 16 bytes of a bulk copy
// use one unit of fuel, and execution traps when none is left. The format is https://webassembly.github.io/spec/core/binary/.
import { assert } from '../../base/index.ts';

/** The exports that `meterWasm` adds. */
export interface MeterExports {
  /** Negative after the module has run out of fuel. */
  readonly fuel: { value: number };
  /** The first global, where Emscripten keeps the C stack pointer. A trap does not restore it. */
  readonly stackPointer: { value: number };
}

const PREAMBLE_BYTES = 8;
const SECTION = { globals: 6, exports: 7, code: 10 };
const OP = {
  unreachable: 0x00,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  branchTable: 0x0e,
  globalGet: 0x23,
  globalSet: 0x24,
  i32Const: 0x41,
  f32Const: 0x43,
  f64Const: 0x44,
  i32LessThan: 0x48,
  i32Subtract: 0x6b,
  i32ShiftRight: 0x76,
  extended: 0xfc,
};
const EXTENDED_OP = { lastTruncation: 7, memoryCopy: 10, memoryFill: 11 };
const [TYPE_I32, TYPE_EMPTY, MUTABLE, EXPORT_GLOBAL] = [0x7f, 0x40, 1, 3];

/** The number of integer operands that follow each regular opcode. */
const OPERAND_RANGES: readonly (readonly [first: number, last: number, operands: number])[] = [
  [0x00, 0x01, 0], // unreachable, nop
  [0x02, 0x04, 1], // block, loop, if
  [0x05, 0x05, 0], // else
  [0x0b, 0x0b, 0], // end
  [0x0c, 0x0d, 1], // br, br_if
  [0x0f, 0x0f, 0], // return
  [0x10, 0x10, 1], // call
  [0x11, 0x11, 2], // call_indirect
  [0x1a, 0x1b, 0], // drop, select
  [0x20, 0x24, 1], // locals and globals
  [0x28, 0x3e, 2], // loads and stores
  [0x3f, 0x42, 1], // memory size, and integer constants
  [0x45, 0xc4, 0], // arithmetic
];
const OPERAND_COUNTS = Array.from({ length: 256 }, (_, op) => OPERAND_RANGES.find(([first, last]) => first <= op && op <= last)?.[2]);

type Chunk = ArrayLike<number>;

class ByteReader {
  readonly bytes: Uint8Array;
  offset = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  get isDone(): boolean {
    return this.offset >= this.bytes.length;
  }

  readByte(): number {
    return this.bytes[this.offset++]!;
  }

  /** Reads an unsigned LEB128 integer. */
  readInteger(): number {
    const byte = this.readByte();
    return byte & 0x80 ? (byte & 0x7f) + 0x80 * this.readInteger() : byte;
  }

  skipIntegers(count: number): void {
    for (let left = count; left > 0;) if ((this.readByte() & 0x80) === 0) left--;
  }

  readBytes(count = this.bytes.length - this.offset): Uint8Array {
    this.offset += count;
    return this.bytes.subarray(this.offset - count, this.offset);
  }
}

const encodeInteger = (value: number): number[] => (value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...encodeInteger(value >>> 7)]);
const sizeOf = (chunks: readonly Chunk[]): number => chunks.reduce((sum, chunk) => sum + chunk.length, 0);
const withSize = (chunks: readonly Chunk[]): Chunk[] => [encodeInteger(sizeOf(chunks)), ...chunks];

/** The module's only global must be its stack pointer. The added globals follow it. */
const GLOBAL = { stackPointer: 0, fuel: 1, copiedBytes: 2 };
/** Starts at the largest 32-bit integer, because the module runs code while it is instantiated. */
const NEW_GLOBAL = [TYPE_I32, MUTABLE, OP.i32Const, ...encodeInteger(0x7fff_ffff), OP.end];

const exportGlobal = (name: keyof MeterExports): Chunk => [name.length, ...new TextEncoder().encode(name), EXPORT_GLOBAL, GLOBAL[name]];

const TRAP_WITHOUT_FUEL = [OP.globalGet, GLOBAL.fuel, OP.i32Const, 0, OP.i32LessThan, OP.if, TYPE_EMPTY, OP.unreachable, OP.end];
const charge = (amount: readonly number[]): number[] =>
  [OP.globalGet, GLOBAL.fuel, amount, OP.i32Subtract, OP.globalSet, GLOBAL.fuel, TRAP_WITHOUT_FUEL].flat();
const CHARGE_ITERATION = charge([OP.i32Const, 1]);
/** The size of a bulk operation is on top of the operand stack, and must stay there. */
const CHARGE_BYTES = [
  [OP.globalSet, GLOBAL.copiedBytes],
  charge([OP.globalGet, GLOBAL.copiedBytes, OP.i32Const, 4, OP.i32ShiftRight]),
  [OP.globalGet, GLOBAL.copiedBytes],
].flat();

export function meterWasm(binary: Uint8Array): Uint8Array<ArrayBuffer> {
  const reader = new ByteReader(binary);
  const sections: Chunk[][] = [[reader.readBytes(PREAMBLE_BYTES)]];
  while (!reader.isDone) {
    const id = reader.readByte();
    sections.push([[id], ...withSize(meterSection(id, new ByteReader(reader.readBytes(reader.readInteger()))))]);
  }
  const chunks = sections.flat();
  const metered = new Uint8Array(sizeOf(chunks));
  let offset = 0;
  for (const chunk of chunks) {
    metered.set(chunk, offset);
    offset += chunk.length;
  }
  return metered;
}

function meterSection(id: number, reader: ByteReader): Chunk[] {
  if (!Object.values(SECTION).includes(id)) return [reader.bytes];
  const count = reader.readInteger();
  const append = (...entries: Chunk[]): Chunk[] => [encodeInteger(count + entries.length), reader.readBytes(), ...entries];
  if (id === SECTION.exports) return append(exportGlobal('fuel'), exportGlobal('stackPointer'));
  if (id === SECTION.globals) {
    assert(count === 1, 'the stack pointer is the only global', { count });
    return append(NEW_GLOBAL, NEW_GLOBAL);
  }
  const bodies = Array.from({ length: count }, () => reader.readBytes(reader.readInteger()));
  return [encodeInteger(count), ...bodies.flatMap((body) => withSize(meterFunction(body)))];
}

function meterFunction(body: Uint8Array): Chunk[] {
  const reader = new ByteReader(body);
  const chunks: Chunk[] = [];
  let copied = 0;
  const insert = (offset: number, code: Chunk): void => {
    chunks.push(body.subarray(copied, offset), code);
    copied = offset;
  };
  // Each group of locals has a count and a type.
  reader.skipIntegers(2 * reader.readInteger());
  while (!reader.isDone) {
    const start = reader.offset;
    const op = reader.readByte();
    const operands = OPERAND_COUNTS[op];
    if (operands !== undefined) reader.skipIntegers(operands);
    else if (op === OP.branchTable) reader.skipIntegers(reader.readInteger() + 1);
    else if (op === OP.f32Const) reader.readBytes(4);
    else if (op === OP.f64Const) reader.readBytes(8);
    else {
      const extended = reader.readInteger();
      const isBulk = extended === EXTENDED_OP.memoryCopy || extended === EXTENDED_OP.memoryFill;
      assert(op === OP.extended && (isBulk || extended <= EXTENDED_OP.lastTruncation), 'the opcode is known', { op, extended });
      if (isBulk) {
        reader.skipIntegers(extended === EXTENDED_OP.memoryCopy ? 2 : 1);
        insert(start, CHARGE_BYTES);
      }
    }
    if (op === OP.loop) insert(reader.offset, CHARGE_ITERATION);
  }
  return [...chunks, body.subarray(copied)];
}
