import { expect, it } from 'vitest';
import { stripControlChars, suggestBookmarkTitle } from './edit-bookmark.ts';

it('drops control characters and lone surrogates from pasted text', () => {
  expect(stripControlChars('a\u0000b\u001b[1m\nc\td \ud800 \u{1f600}é')).toBe('ab[1m\nc\td  \u{1f600}é');
});

it('suggests whole sentences as a title, or else whole words', () => {
  const sentence = 'n1 receives a promise from n3 and now has promises from a quorum.';
  expect(suggestBookmarkTitle(sentence)).toBe(sentence);
  expect(suggestBookmarkTitle(`${sentence} ${sentence}`)).toBe(sentence);
  expect(suggestBookmarkTitle('word '.repeat(40))).toMatch(/^(word ){23}word…$/);
});
