// The line of progress on standard error. While a task cannot count its work, a second thread shows the elapsed time there instead.
import type { writeSync } from 'node:fs';
import { Worker } from 'node:worker_threads';

/** Each field is one number that both threads share. */
interface StatusState {
  /** Counts the main thread's writes. */
  readonly writes: Int32Array;
  /** 1 while the main thread writes, which lasts as long as a pager does not read. */
  readonly isWriting: Int32Array;
  /** The number of characters in the terminal's line of progress. */
  readonly width: Int32Array;
}

interface ClockData extends StatusState {
  readonly label: string;
  readonly isTerminal: boolean;
}

const makeSharedNumber = (): Int32Array => new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
const state: StatusState = { writes: makeSharedNumber(), isWriting: makeSharedNumber(), width: makeSharedNumber() };

/** Calls `write` while the clock is silent. If it writes to a terminal, the line of progress is erased first. */
export function writeBesideStatus<T>({ isTTY }: { readonly isTTY: boolean }, write: () => T): T {
  Atomics.store(state.isWriting, 0, 1);
  try {
    const width = isTTY ? Atomics.exchange(state.width, 0, 0) : 0;
    if (width > 0) process.stderr.write(`\r${' '.repeat(width)}\r`);
    return write();
  } finally {
    Atomics.add(state.writes, 0, 1);
    Atomics.store(state.isWriting, 0, 0);
  }
}

export const clearStatus = (): void => writeBesideStatus(process.stderr, () => undefined);

/** Replaces the line on a terminal, and otherwise adds a line. */
export function showStatus(text: string): void {
  const { stderr } = process;
  const shown = text.slice(0, (stderr.columns || 80) - 1);
  Atomics.add(state.writes, 0, 1);
  stderr.write(stderr.isTTY ? `\r${shown.padEnd(Atomics.exchange(state.width, 0, shown.length))}` : `${text}\n`);
}

/** Runs `work`, and shows its elapsed time whenever it has written nothing for a second, even if it blocks the event loop. */
export async function withStatusClock<T>(label: string, work: () => Promise<T>): Promise<T> {
  const workerData: ClockData = { ...state, label, isTerminal: process.stderr.isTTY };
  const source = `(${String(runClock)})(require('node:worker_threads').workerData, require('node:fs').writeSync)`;
  const clock = new Worker(source, { eval: true, execArgv: [], workerData });
  clock.on('error', () => undefined); // The command can do its work without standard error.
  try {
    return await work();
  } finally {
    await clock.terminate();
    clearStatus();
  }
}

/** The other thread gets this function's source, so it can use only its arguments. */
function runClock({ writes, isWriting, width, label, isTerminal }: ClockData, write: typeof writeSync): void {
  let seconds = 0;
  let seenWrites = Atomics.load(writes, 0);
  setInterval(() => {
    const text = `${label}: working for ${++seconds} s`;
    const isQuiet = Atomics.load(writes, 0) === seenWrites && Atomics.load(isWriting, 0) === 0;
    seenWrites = Atomics.load(writes, 0);
    if (isQuiet) write(2, isTerminal ? `\r${text.padEnd(Atomics.exchange(width, 0, text.length))}` : `${text}\n`);
  }, 1_000);
}
