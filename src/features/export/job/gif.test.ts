import { expect, it } from 'vitest';
import { makeGifWriter } from './gif.ts';

const gray = (level: number) => [level, level, level, 255];

/** Encodes frames of two pixels. */
function encode(...frames: number[][]): Uint8Array {
  const writer = makeGifWriter(2, 1, 'light');
  for (const levels of frames) writer.add(new Uint8Array(levels.flatMap(gray)), 1);
  return writer.end();
}

it('keeps white apart from a color that is almost white, also where it erases text', () => {
  expect(encode([252, 255])).not.toEqual(encode([252, 252]));
  expect(encode([0, 0], [252, 255])).not.toEqual(encode([0, 0], [252, 252]));
});
