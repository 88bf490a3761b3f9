import { digestText, formatDigest } from './digest.ts';
import { canonicalJson } from './json.ts';

/** Returns a checksum of a JSON value, as 14 hexadecimal digits. Backup files contain fingerprints, so the result must never change. */
export const jsonChecksum = (value: unknown): string => formatDigest(digestText(canonicalJson(value)));
