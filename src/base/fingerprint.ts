// Equality and checksums of JSON values, independent of the order of object keys.
import { digestText, formatDigest } from './digest.ts';

const sortKeys = (_key: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value;

const canonicalJson = (value: unknown): string => JSON.stringify(value ?? null, sortKeys);

export const equalJson = (a: unknown, b: unknown): boolean => a === b || canonicalJson(a) === canonicalJson(b);

/** Returns a checksum of 14 hexadecimal digits. Backup files contain fingerprints, so the result must never change. */
export const fingerprint = (value: unknown): string => formatDigest(digestText(canonicalJson(value)));
