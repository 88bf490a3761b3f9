// A running 53-bit hash. Equal runs have equal digests in every engine (rule T6). Not cryptographic.

/** Hash state as two 32-bit words. Mutable; copy with `cloneDigest`. */
export interface Digest {
  high: number;
  low: number;
}

export const makeDigest = (): Digest => ({ high: 0x2545f491, low: 0x4f6cdd1d });
export const cloneDigest = (d: Digest): Digest => ({ high: d.high, low: d.low });

/** Mixes an integer into the digest, including its bits above the low 32. */
export function addIntegerToDigest(d: Digest, value: number): void {
  const upper = value > 0xffffffff || value < -0x80000000 ? Math.floor(value / 4294967296) | 0 : 0;
  d.low = Math.imul(d.low ^ (value | 0), 0x85ebca6b);
  d.low ^= d.low >>> 15;
  d.high = Math.imul(d.high ^ d.low ^ upper, 0xc2b2ae35);
  d.high ^= d.high >>> 13;
}

export function addTextToDigest(d: Digest, text: string): void {
  addIntegerToDigest(d, text.length);
  for (let i = 0; i < text.length; i++) addIntegerToDigest(d, text.charCodeAt(i));
}

/** The digest as one safe integer, for comparing and storing. */
export const digestValue = (d: Digest): number => (d.high & 0x1fffff) * 4294967296 + (d.low >>> 0);

export function digestText(text: string): number {
  const d = makeDigest();
  addTextToDigest(d, text);
  return digestValue(d);
}

/** Formats a digest value as 14 hexadecimal digits. */
export const formatDigest = (value: number): string => value.toString(16).padStart(14, '0');
