import { expect, it } from 'vitest';
import { stripControlChars } from './bookmarks.ts';

it('drops control characters and lone surrogates from pasted text', () => {
  expect(stripControlChars('a\u0000b\u001b[1m\nc\td \ud800 \u{1f600}é')).toBe('ab[1m\nc\td  \u{1f600}é');
});
