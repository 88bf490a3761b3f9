import { expect, it } from 'vitest';
import type { Bookmark } from '../history/run-annotations.ts';
import { carryAnswers } from './answers.ts';
import { questionKeyOf } from './question-key.ts';

const OPTIONS = [
  { text: 'n1', right: true },
  { text: 'n2', right: false },
];

const askAt = (event: number, change = {}): Bookmark => ({
  branch: 1,
  event,
  title: '',
  text: '',
  question: { ask: 'Who leads?', answers: OPTIONS, why: '', ...change },
});

/** Answers the questions of `before` with 0, 1 and so on, and returns the answers that `after` shows. */
function carry(before: Bookmark[], after: Bookmark[]): (number | undefined)[] {
  const carried = carryAnswers(Object.fromEntries(before.map((bookmark, i) => [questionKeyOf(bookmark), i])), before, after);
  return after.map((bookmark) => carried[questionKeyOf(bookmark)]);
}

it('keeps the answer to a question that has moved, or has another explanation', () => {
  expect(carry([askAt(3), askAt(7)], [askAt(5, { why: 'Its ballot.' }), askAt(9)])).toEqual([0, 1]);
});

it('asks again if the text, the options or the right option have changed', () => {
  const changes = [
    { ask: 'Who follows?' },
    { answers: OPTIONS.toReversed() },
    { answers: OPTIONS.map((o) => ({ ...o, right: !o.right })) },
  ];
  for (const change of changes) expect(carry([askAt(3)], [askAt(3, change)])).toEqual([undefined]);
});

it('keeps only an answer at its own step if equal questions cannot be paired', () => {
  expect(carry([askAt(3)], [askAt(1), askAt(3)])).toEqual([undefined, 0]);
});
