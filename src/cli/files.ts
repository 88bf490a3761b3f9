// CLI input: reads files whole (with a size limit) or line by line, and resolves built-in scenarios by name.
import { closeSync, openSync, readSync } from 'node:fs';
import { grouped } from '../base/units.ts';
import type { Source } from '../runtime/engines/engine.ts';
import { encodingOf, textOfFile, whyNoText } from '../ui/state/file-text.ts';
import { worldText } from '../core/scenario/worlds.ts';
import { Refused } from '../runtime/host/refused.ts';
import { isOf } from './output.ts';

const MAX_BYTES = 64_000_000;
const PIECE = 1 << 20;

export function readText(path: string): string {
  try {
    const read = textOfFile(readBounded(path), nameOf(path));
    if (!read.ok) throw new Refused(read.error);
    return read.value;
  } catch (error) {
    throw unreadable(path, error);
  }
}

const nameOf = (path: string): string => (path === '-' ? 'Standard input' : path);

/** Enforces `MAX_BYTES` while reading, because the size of a pipe is not known in advance. */
function readBounded(path: string): Uint8Array {
  const pieces: Buffer[] = [];
  let bytes = 0;
  for (const piece of piecesOf(path)) {
    bytes += piece.length;
    if (bytes > MAX_BYTES) throw new Refused(`${nameOf(path)} has more than ${grouped(MAX_BYTES)} bytes; expected at most that many.`);
    pieces.push(Buffer.from(piece));
  }
  return Buffer.concat(pieces);
}

/** Lazily yields the lines of a file of any size, without line endings. */
export function* readLinesOf(path: string): Generator<string> {
  let decoder: TextDecoder | null = null;
  let rest = '';
  try {
    for (const piece of piecesOf(path)) {
      const why = decoder === null ? whyNoText(piece, nameOf(path)) : null;
      if (why !== null) throw new Refused(why);
      decoder ??= new TextDecoder(encodingOf(piece), { fatal: true });
      // Hold back a CR at the end of a chunk, because the next chunk may begin with its LF.
      const lines = (rest + decoder.decode(piece, { stream: true })).split(/\r?\n|\r(?!$)/);
      rest = lines.pop()!;
      if (rest.length > MAX_BYTES)
        throw new Refused(`${nameOf(path)} has a line of more than ${grouped(MAX_BYTES)} characters; expected at most that many.`);
      yield* lines;
    }
    rest += decoder?.decode() ?? '';
  } catch (error) {
    throw unreadable(path, error);
  }
  if (rest !== '') yield rest;
}

/** Yields a file in chunks. The buffer is reused, so each chunk is valid only until the next. */
function* piecesOf(path: string): Generator<Buffer> {
  const piece = Buffer.alloc(PIECE);
  const from = path === '-' ? 0 : openSync(path, 'r');
  try {
    for (let n = readPiece(from, piece); n > 0; n = readPiece(from, piece)) yield piece.subarray(0, n);
  } finally {
    if (from !== 0) closeSync(from);
  }
}

// Retries on EAGAIN, which a pipe returns when it has no data yet.
function readPiece(from: number, into: Buffer): number {
  for (;;)
    try {
      return readSync(from, into);
    } catch (error) {
      if (error instanceof Error && 'code' in error && error.code === 'EOF') return 0;
      if (!(error instanceof Error && 'code' in error && error.code === 'EAGAIN')) throw error;
    }
}

function unreadable(path: string, error: unknown): Error {
  if (error instanceof Refused) return error;
  if (isOf(error, 'EISDIR')) return new Refused(`${path} is a folder; expected a file. ${path.replace(/\/$/, '')}/* names those in it.`);
  const why = error instanceof TypeError ? 'it has bytes that are no text' : error instanceof Error ? error.message : String(error);
  return new Refused(`${path} cannot be read: ${why}.`);
}

/** Returns the text of a file, or of a built-in scenario given as `world:ID`. */
export function scenarioText(name: string): string {
  if (!name.startsWith('world:')) return readText(name);
  const world = worldText(name.slice('world:'.length));
  if (!world.ok) throw new Refused(world.error);
  return world.value;
}

/** Reads a file or built-in scenario as input for an engine. */
export const sourceOf = (name: string, branch: string | null = null): Source => ({ name, text: scenarioText(name), branch });
