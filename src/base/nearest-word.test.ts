import { expect, test } from 'vitest';
import { nearestWord } from './nearest-word.ts';

const WORDS = ['leader', 'lease', 'gap', 'chosen', 'violation'];

test.each([
  ['leder', 'leader'],
  ['Leader', 'leader'],
  ['choosen', 'chosen'],
  ['chsoen', 'chosen'],
  ['gpa', 'gap'],
  ['violatoin', 'violation'],
  ['happy', null],
  ['x', null],
  ['', null],
])('for “%s” suggests %s', (word, expected) => expect(nearestWord(word, WORDS)).toBe(expected));
