import { expect, it } from 'vitest';
import { applyBookmarkEdits, stripControlChars, suggestBookmarkTitle } from './edit-bookmark.ts';
import { parseAssignment } from '../../../core/scenario/assignment.ts';

it('drops control characters and lone surrogates from pasted text', () => {
  expect(stripControlChars('a\u0000b\u001b[1m\nc\td \ud800 \u{1f600}é')).toBe('ab[1m\nc\td  \u{1f600}é');
});

it('suggests whole sentences as a title, or else whole words', () => {
  const sentence = 'n1 receives a promise from n3 and now has promises from a quorum.';
  expect(suggestBookmarkTitle(sentence)).toBe(sentence);
  expect(suggestBookmarkTitle(`${sentence} ${sentence}`)).toBe(sentence);
  expect(suggestBookmarkTitle('word '.repeat(40))).toMatch(/^(word ){23}word…$/);
});

it('never turns a private note into an assignment, or an assignment into a note', () => {
  const blank = { branch: 1, event: 0, title: 'Start', text: '' };
  const text = 'For next week:\ngoal leader n2';
  expect(parseAssignment(applyBookmarkEdits(blank, { text }, blank).text)).toBeNull();
  expect(applyBookmarkEdits({ ...blank, text }, { title: 'Task' }, blank).text).toBe(text);
});
