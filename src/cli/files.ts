// CLI input: reads files whole (with a size limit) or line by line, and resolves built-in scenarios by name.
import { closeSync, openSync, readSync } from 'node:fs';
import { drainGenerator } from '../core/history/searching.ts';
import { errorMessageOf, formatInteger, MAX_TEXT_FILE_BYTES } from '../base/index.ts';
import type { TraceOperationInput } from '../runtime/traces/trace-operations.ts';
import type { StrictDecoder } from '../base/decode-strictly.ts';
import { describeInvalidText, makeFileDecoder } from '../runtime/files/decode-text.ts';
import { describeWrongKind, type FileKind } from '../runtime/files/file-kinds.ts';
import { decodeTextFile, type TextOptions } from '../runtime/files/file-text.ts';
import { builtInScenarioText } from '../core/scenario/built-in-scenarios.ts';
import { UserFacingError, unwrapOrReject } from '../runtime/host/rejected-error.ts';
import { hasErrorCode, printStderr } from './output.ts';
import { prepareScenario, type PreparedScenario, type PrepareScenarioOptions } from '../runtime/traces/prepare-scenario.ts';
import { detectTraceEngine, isTraceText } from '../runtime/engines/trace-engine.ts';
import { recordInput } from './input-protection.ts';
import { loadCodeForText, loadOldRuns } from '../runtime/engines/load-old-runs.ts';
import { isOldEngine } from '../core/sim/engines.ts';
import { findFormatTag } from '../core/syntax/detect-format.ts';
import { readLectureFile, type LectureFile } from '../core/trace/lecture-file.ts';
import { writeTrace } from '../core/trace/trace-writer.ts';
import { readTraceOrThrow } from '../runtime/traces/open-source.ts';

const CHUNK_BYTES = 1 << 20;

export const readInputText = (path: string, options: TextOptions = {}): string =>
  unwrapOrReject(decodeTextFile(readInputBytes(path), displayNameOf(path), options));

export const displayNameOf = (path: string): string => (path === '-' ? 'Standard input' : path);

/** Enforces `MAX_TEXT_FILE_BYTES` while reading, because the size of a pipe is not known in advance. */
export function readInputBytes(path: string): Uint8Array {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for (const chunk of readChunks(path)) {
    bytes += chunk.length;
    if (bytes > MAX_TEXT_FILE_BYTES)
      throw new UserFacingError(`${displayNameOf(path)} is larger than the limit of ${formatInteger(MAX_TEXT_FILE_BYTES)} bytes.`);
    chunks.push(Buffer.from(chunk));
  }
  return Buffer.concat(chunks);
}

/** Lazily yields the lines of a file of any size, without line endings. */
export function* readInputLines(path: string): Generator<string> {
  let rest = '';
  let endedInCr = false;
  for (const text of readTextChunks(path)) {
    // A chunk may end between the CR and the LF of one line ending.
    const lines = text.slice(endedInCr && text.startsWith('\n') ? 1 : 0).split(/\r\n?|\n/);
    endedInCr = text.endsWith('\r');
    lines[0] = rest + lines[0]!;
    // Only the line that continues from an earlier chunk can be longer than a chunk.
    if (lines[0].length > MAX_TEXT_FILE_BYTES)
      throw new UserFacingError(
        `${displayNameOf(path)} has a line longer than the limit of ${formatInteger(MAX_TEXT_FILE_BYTES)} characters.`,
      );
    rest = lines.pop()!;
    yield* lines;
  }
  if (rest !== '') yield rest;
}

function* readTextChunks(path: string): Generator<string> {
  let decoder: StrictDecoder | undefined;
  const decode = (bytes: Uint8Array, isLast: boolean): string => {
    const text = (decoder ??= makeFileDecoder(bytes))(bytes, isLast);
    if (text === null) throw new UserFacingError(describeInvalidText(displayNameOf(path)));
    return text;
  };
  for (const chunk of readChunks(path)) yield decode(chunk, false);
  yield decode(new Uint8Array(), true);
}

/** Yields a file in chunks. The buffer is reused, so each chunk is valid only until the next. */
function* readChunks(path: string): Generator<Buffer> {
  const chunk = Buffer.alloc(CHUNK_BYTES);
  let fd = 0;
  try {
    if (path !== '-') fd = openSync(path, 'r');
    recordInput(path);
    for (let n = readChunk(fd, chunk); n > 0; n = readChunk(fd, chunk)) yield chunk.subarray(0, n);
  } catch (error) {
    throw toReadError(path, error);
  } finally {
    if (fd !== 0) closeSync(fd);
  }
}

// Retries on EAGAIN, which a pipe returns when it has no data yet.
function readChunk(fd: number, into: Buffer): number {
  for (;;)
    try {
      return readSync(fd, into);
    } catch (error) {
      if (hasErrorCode(error, 'EOF')) return 0;
      if (!hasErrorCode(error, 'EAGAIN')) throw error;
    }
}

function toReadError(path: string, error: unknown): Error {
  if (error instanceof UserFacingError) return error;
  if (hasErrorCode(error, 'EISDIR'))
    return new UserFacingError(`${path} is a folder; expected a file. For the files in it, use ${path.replace(/\/$/, '')}/*.`);
  return new UserFacingError(`${path} cannot be read: ${errorMessageOf(error)}.`);
}

/** Throws if the text is evidently of another kind than those in `accepted`. The message says where it belongs. */
export function rejectWrongKind(name: string, text: string, accepted: readonly FileKind[]): void {
  const message = describeWrongKind(text, displayNameOf(name), accepted);
  if (message !== null) throw new UserFacingError(message);
}

/** Returns the text of a file of an accepted kind, or of a built-in scenario given as `world:ID`. */
export function readScenarioText(name: string, accepted: readonly FileKind[] = ['trace', 'scenario']): string {
  const text = name.startsWith('world:') ? unwrapOrReject(builtInScenarioText(name.slice('world:'.length))) : readInputText(name);
  rejectWrongKind(name, text, accepted);
  return text;
}

/** Reads a file or built-in scenario as input for an engine. */
export const readTraceSource = (name: string, branch: string | null = null, accepted?: readonly FileKind[]): TraceOperationInput => ({
  name,
  text: readScenarioText(name, accepted),
  branch,
});

export interface LectureInput extends Omit<LectureFile, 'parts'> {
  readonly parts: readonly TraceOperationInput[];
}

/** Returns null unless the input is a lecture file. Checks that each part is a trace, so that a command fails before its output starts. */
export function readLectureInput({ name, text, branch = null }: TraceOperationInput): LectureInput | null {
  if (findFormatTag(text) !== 'lecture') return null;
  if (branch !== null) throw new UserFacingError(`${name} is a lecture with parts and has no branches; expected a trace for --branch.`);
  const lecture = unwrapOrReject(readLectureFile(text, displayNameOf(name)));
  const parts = lecture.parts.map((trace, i) => ({ name: `${name}, part ${i + 1}`, text: trace }));
  parts.forEach(readTraceOrThrow);
  return { ...lecture, parts };
}

/** Prints a scenario's warnings on standard error. Built-in scenarios get none, because the user cannot edit them. */
export const warningPrinterFor =
  (name: string): ((warning: string) => void) =>
  (warning: string): void => {
    if (!name.startsWith('world:')) printStderr(`${name}: warning: ${warning}`);
  };

/** Executes a scenario, and prints its warnings. Throws if it cannot finish. */
export async function runScenarioFile({ name, text }: TraceOperationInput, options?: PrepareScenarioOptions): Promise<PreparedScenario> {
  return unwrapOrReject(await prepareScenario(text, { ...options, warn: warningPrinterFor(name) }), `${name}: `);
}

/** Loads the code that a trace or a scenario needs. Checks a scenario, and upgrades the trace of an old run if its events stay the same. */
export async function prepareRunSource(source: TraceOperationInput): Promise<TraceOperationInput> {
  if (!isTraceText(source.text)) {
    await runScenarioFile(source);
    return source;
  }
  await loadCodeForText(source.text);
  if (!isOldEngine(detectTraceEngine(source.text))) return source;
  const { run, digests } = readTraceOrThrow(source);
  const upgraded = drainGenerator((await loadOldRuns()).upgradeRun(run));
  return upgraded === null ? source : { ...source, text: writeTrace(upgraded, digests) };
}
