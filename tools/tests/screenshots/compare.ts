// Compares two screenshots pixel by pixel.
import pixelmatch from 'pixelmatch';
import { expandPng } from '../../../src/runtime/pdf/expand-png.ts';

/** The color distance that variations in text rendering stay below. Black and white have the distance 1. */
const THRESHOLD = 0.04;

/** Completes a sentence about the file `after`. Returns null if the screenshots match. */
export function describeDifference(before: Buffer, after: Buffer): string | null {
  if (before.equals(after)) return null;
  const [a, b] = [expandPng(before), expandPng(after)];
  if (a.width !== b.width || a.height !== b.height) return 'has another size';
  const count = pixelmatch(a.data, b.data, null, a.width, a.height, { threshold: THRESHOLD });
  return count === 0 ? null : `differs in ${count} of ${a.width * a.height} pixels`;
}
