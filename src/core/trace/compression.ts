// Deflate (RFC 1951) and base64url (RFC 4648), for text in URL fragments. Compression and decompression are chunked so that the caller
// stays responsive, and the size limit is enforced during decompression. The output is untrusted and must be validated.
import { Deflate, Inflate, strToU8 } from 'fflate';
import { decodeStrictly } from '../../base/decode-strictly.ts';
import { ok, errorResult, MAX_TRACE_CHARACTERS, formatInteger, type Result } from '../../base/index.ts';

/** Bytes processed between yields, which takes a few milliseconds. */
const DEFLATE_CHUNK_BYTES = 65_536;
/** Deflate expands by at most 1,032 times, so one chunk yields at most about 1 MB. */
const INFLATE_CHUNK_BYTES = 1_024;
const COMPRESSION_LEVEL = 9;

export function* deflateText(text: string): Generator<void, Uint8Array> {
  const bytes = strToU8(text);
  const chunks: Uint8Array[] = [];
  const deflate = new Deflate({ level: COMPRESSION_LEVEL }, (chunk) => chunks.push(chunk));
  for (let at = 0; at < bytes.length; at += DEFLATE_CHUNK_BYTES) {
    deflate.push(bytes.subarray(at, at + DEFLATE_CHUNK_BYTES));
    yield;
  }
  deflate.push(new Uint8Array(0), true);
  return concatChunks(chunks);
}

/** Decompresses text. Fails on invalid data or more than `limit` bytes of output. `what` is the subject of the error message. */
export function* inflateText(packed: Uint8Array, what: string, limit = MAX_TRACE_CHARACTERS): Generator<void, Result<string>> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  const inflate = new Inflate((chunk) => {
    size += chunk.length;
    if (size <= limit) chunks.push(chunk);
  });
  if (packed.length === 0) return errorResult(`${what} is empty; expected deflate-compressed text.`);
  for (let at = 0; at < packed.length; at += INFLATE_CHUNK_BYTES) {
    try {
      inflate.push(packed.subarray(at, at + INFLATE_CHUNK_BYTES), at + INFLATE_CHUNK_BYTES >= packed.length);
    } catch {
      return errorResult(`${what} cannot be unpacked: it is incomplete or damaged.`);
    }
    if (size > limit) return errorResult(`${what} unpacks to more than the limit of ${formatInteger(limit)} bytes.`);
    yield;
  }
  const text = decodeStrictly(concatChunks(chunks));
  return text !== null ? ok(text) : errorResult(`${what} does not unpack to UTF-8 text.`);
}

function concatChunks(chunks: readonly Uint8Array[]): Uint8Array {
  const result = new Uint8Array(chunks.reduce((size, c) => size + c.length, 0));
  let at = 0;
  for (const chunk of chunks) {
    result.set(chunk, at);
    at += chunk.length;
  }
  return result;
}

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
const BITS = 6;

/** Returns the number of base64url characters needed for `bytes` bytes. */
export const base64urlLength = (bytes: number): number => Math.ceil((bytes * 8) / BITS);

/** Encodes bytes as base64url without `=` padding. */
export function toBase64url(bytes: Uint8Array): string {
  const digits: string[] = [];
  for (let at = 0; at < bytes.length; at += 3) {
    const triplet = (bytes[at]! << 16) | ((bytes[at + 1] ?? 0) << 8) | (bytes[at + 2] ?? 0);
    const count = base64urlLength(Math.min(3, bytes.length - at));
    for (let i = 0; i < count; i++) digits.push(DIGITS[(triplet >> (18 - BITS * i)) & 63]!);
  }
  return digits.join('');
}

/** Returns null if the text is not valid base64url. */
export function fromBase64url(text: string): Uint8Array | null {
  if (text.length % 4 === 1) return null;
  const bytes = new Uint8Array((text.length * BITS) >> 3);
  let buffer = 0;
  let bits = 0;
  let at = 0;
  for (let i = 0; i < text.length; i++) {
    const digit = DIGITS.indexOf(text[i]!);
    if (digit < 0) return null;
    buffer = ((buffer << BITS) | digit) & 0xffff;
    bits += BITS;
    if (bits >= 8) bytes[at++] = (buffer >> (bits -= 8)) & 0xff;
  }
  return bytes;
}
