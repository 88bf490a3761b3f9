import { expect, it } from 'vitest';
import { fitProse, wrapProse } from './prose.ts';

const STYLE = { lineHeight: 1.25 };
const linesOf = (text: string, width: number): readonly string[] => wrapProse(text, 10, width, STYLE).lines;

it('breaks lines between words, and treats every line break as a space', () => {
  expect(linesOf('one\u2028two\vthree\t\n four', 50)).toEqual(['one two', 'three', 'four']);
  expect(linesOf(' \u2029', 50)).toEqual([]);
});

it('breaks Chinese between characters, but not before punctuation', () => {
  expect(linesOf('n1 共识算法。共识', 60)).toEqual(['n1 共识算', '法。共识']);
});

it('breaks a wide word, but not an accented letter or an emoji', () => {
  expect(linesOf('WWWWW', 20)).toEqual(['WW', 'WW', 'W']);
  for (const cluster of ['e\u0301', '👩‍👩‍👧', '👍🏽', '🇸🇪']) expect(linesOf(cluster.repeat(2), 1)).toEqual([cluster, cluster]);
});

it('reduces the size only of a text that does not fit', () => {
  const box = { w: 100, h: 25 };
  expect(fitProse('Short', 20, box, STYLE).size).toBe(20);
  const { lines, height } = fitProse('W'.repeat(60), 20, box, STYLE);
  expect([lines.join(''), height <= box.h]).toEqual(['W'.repeat(60), true]);
});
