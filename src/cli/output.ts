// CLI output. Files are written atomically (to a temporary file, then renamed). Writes to stdout tolerate a slow or closed pipe.
import { closeSync, existsSync, fsyncSync, openSync, renameSync, rmSync, statSync, writeSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { isatty } from 'node:tty';
import { UserFacingError } from '../runtime/host/rejected-error.ts';
import type { ProgressReporter } from './progress-reporter.ts';
import { sanitizeForTerminal } from '../core/trace/sanitize-terminal.ts';
import type { ChunkedTask } from '../runtime/traces/trace-operations.ts';
import { resolveLinks } from './input-protection.ts';
import { rejectProtectedOutput } from './work-protection.ts';
import { holdInterrupts } from './interrupts.ts';
import { writeBesideStatus } from './status-line.ts';

const print = (stream: NodeJS.WriteStream, text: string): boolean => writeBesideStatus(stream, () => stream.write(text));

/** Messages quote the user's files, so control characters are replaced. */
export const printStderr = (line: string): boolean => print(process.stderr, `${sanitizeForTerminal(line)}\n`);
export const printStdout = (text: string, end = '\n'): boolean => print(process.stdout, sanitizeForTerminal(text) + end);
export const printJson = (value: unknown): boolean => print(process.stdout, `${JSON.stringify(value)}\n`);

const STANDARD_OUTPUT = 1;
/** Text is buffered until it exceeds this length. */
const BATCH_CHARS = 65_536;
const FULL_PIPE_RETRY_MS = 5;
const INTERRUPT_CHECK_MS = 50;

/** Writes the chunks atomically to the file `out`, or to stdout if `out` is null or `-`. */
export async function writeOutput(out: string | null, texts: Iterable<string | Uint8Array>): Promise<void> {
  rejectProtectedOutput(out);
  const target = out === null || out === '-' ? null : out;
  try {
    if (target === null) await writeAll(STANDARD_OUTPUT, texts);
    else if (isSpecialFile(target)) await writeInPlace(target, texts);
    else await writeAtomically(existsSync(target) ? resolveLinks(target) : target, texts);
  } catch (error) {
    if (hasErrorCode(error, 'EPIPE')) return; // The reader closed the pipe.
    if (error instanceof Error && 'code' in error)
      throw new UserFacingError(`${target ?? 'Standard output'} cannot be written: ${error.message}.`);
    throw error;
  }
}

// Pipes and devices are written in place, never replaced by a rename.
const isSpecialFile = (file: string): boolean => existsSync(file) && !statSync(file).isFile();

async function writeInPlace(file: string, texts: Iterable<string | Uint8Array>): Promise<void> {
  const fd = openSync(file, 'w');
  try {
    await writeAll(fd, texts);
  } finally {
    closeSync(fd);
  }
}

async function writeAtomically(file: string, texts: Iterable<string | Uint8Array>): Promise<void> {
  // The first chunk can take long, as when a scenario runs first. Until it is ready, a signal has no file to remove.
  const started = startIterating(texts);
  await holdInterrupts(async (stopIfInterrupted) => {
    const tempPath = `${file}.${process.pid}.part`;
    const fd = openSync(tempPath, 'wx', existsSync(file) ? statSync(file).mode : undefined);
    try {
      await writeAll(fd, started, stopIfInterrupted);
      fsyncSync(fd);
      await stopIfInterrupted();
      renameSync(tempPath, file);
    } catch (error) {
      rmSync(tempPath, { force: true });
      throw error;
    } finally {
      closeSync(fd);
    }
  });
}

/** Computes the first item now, and the others on demand. */
function startIterating<T>(items: Iterable<T>): Iterable<T> {
  const iterator = items[Symbol.iterator]();
  const first = iterator.next();
  return (function* (): Generator<T> {
    for (let next = first; next.done !== true; next = iterator.next()) yield next.value;
  })();
}

async function writeAll(fd: number, texts: Iterable<string | Uint8Array>, stopIfInterrupted?: () => Promise<void>): Promise<void> {
  let checkedAt = performance.now();
  let batch = '';
  for (const text of texts) {
    if (typeof text === 'string') batch += text;
    else {
      await flush(fd, batch);
      await flush(fd, text);
      batch = '';
    }
    if (batch.length > BATCH_CHARS) {
      await flush(fd, batch);
      batch = '';
    }
    if (stopIfInterrupted !== undefined && performance.now() - checkedAt > INTERRUPT_CHECK_MS) {
      await stopIfInterrupted();
      checkedAt = performance.now();
    }
  }
  await flush(fd, batch);
}

async function flush(fd: number, text: string | Uint8Array): Promise<void> {
  const bytes = typeof text === 'string' ? Buffer.from(text) : text;
  for (let offset = 0; offset < bytes.length;)
    try {
      offset += writeBesideStatus({ isTTY: isatty(fd) }, () => writeSync(fd, bytes, offset));
    } catch (error) {
      if (!hasErrorCode(error, 'EAGAIN')) throw error;
      await setTimeout(FULL_PIPE_RETRY_MS);
    }
}

export const hasErrorCode = (error: unknown, code: string): boolean => error instanceof Error && 'code' in error && error.code === code;

/** Streams a task's text to a file or stdout. Returns the task's result, or null if the reader closed the pipe. */
export async function streamEngineTask<T>(out: string | null, work: ChunkedTask<T>, reporter: ProgressReporter): Promise<T | null> {
  let result: T | null = null;
  function* texts(): Generator<string> {
    let next = work.next();
    for (; next.done !== true; next = work.next()) {
      reporter.report(next.value.done, next.value.total);
      yield next.value.text;
    }
    result = next.value;
  }
  await writeOutput(out, texts());
  return result;
}
