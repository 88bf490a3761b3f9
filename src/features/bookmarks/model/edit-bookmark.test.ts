import { expect, it } from 'vitest';
import { applyBookmarkEdits, suggestBookmarkTitle } from './edit-bookmark.ts';
import { parseAssignment } from '../../../core/scenario/assignment.ts';

const BLANK = { branch: 1, event: 0, title: 'Start', text: '' };

it('drops control characters and lone surrogates from pasted text', () => {
  const text = 'a\u0000b\u001b[1m\nc\td \ud800 \u{1f600}é';
  expect(applyBookmarkEdits(BLANK, { text }, BLANK).text).toBe('ab[1m\nc\td  \u{1f600}é');
});

it.each(['\v', '\f', '\r', '\r\n', '\u0085', '\u2028', '\u2029'])('keeps words apart at the line break %j', (lineBreak) => {
  const text = `two${lineBreak}three`;
  const question = { ask: text, answers: [{ text, right: true }], why: text };
  expect(applyBookmarkEdits(BLANK, { title: text, explanation: text, text, question }, BLANK)).toMatchObject({
    title: 'two three',
    explanation: 'two three',
    text: 'two\nthree',
    question: { ask: 'two three', answers: [{ text: 'two three' }], why: 'two three' },
  });
});

it('suggests whole sentences as a title, or else whole words', () => {
  const sentence = 'n1 receives a promise from n3 and now has promises from a quorum.';
  expect(suggestBookmarkTitle(sentence)).toBe(sentence);
  expect(suggestBookmarkTitle(`${sentence} ${sentence}`)).toBe(sentence);
  expect(suggestBookmarkTitle('word '.repeat(40))).toMatch(/^(word ){23}word…$/);
  expect(suggestBookmarkTitle('🎉'.repeat(70))).toBe(`${'🎉'.repeat(59)}…`);
});

it('never turns a private note into an assignment, or an assignment into a note', () => {
  const text = 'For next week:\ngoal leader n2';
  expect(parseAssignment(applyBookmarkEdits(BLANK, { text }, BLANK).text)).toBeNull();
  expect(applyBookmarkEdits({ ...BLANK, text }, { title: 'Task' }, BLANK).text).toBe(text);
});
