// @vitest-environment happy-dom
// @module-tag slow
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { AnswerList } from './AnswerList.tsx';

const ANSWERS = [{ content: 'Yes' }, { content: 'No' }];
afterEach(cleanup);

it.each([
  ['digits', [1]],
  ['letters', [1, 0]],
  ['none', []],
] as const)('takes the keys that belong to the labels %s', (labels, expected) => {
  const onChoose = vi.fn<(index: number) => void>();
  render(<AnswerList answers={ANSWERS} labels={labels} onChoose={onChoose} />);
  for (const key of ['2', 'a', '3', 'c']) fireEvent.keyDown(document.body, { key });
  expect(onChoose.mock.calls.map(([index]) => index)).toEqual(expected);
});

it('leaves keys to text fields, to dialogs above it, and to the browser', () => {
  const onChoose = vi.fn();
  render(<AnswerList answers={ANSWERS} labels="digits" onChoose={onChoose} />);
  render(<input />);
  render(<div role="dialog" />);
  for (const role of ['textbox', 'dialog']) fireEvent.keyDown(screen.getByRole(role), { key: '1' });
  fireEvent.keyDown(document.body, { key: '1', ctrlKey: true });
  expect(onChoose).not.toHaveBeenCalled();
});

it('names the verdicts, and takes no choice once it is locked', () => {
  const onChoose = vi.fn();
  const answers = ANSWERS.map((answer, i) => ({ ...answer, isChosen: i === 1, isRight: i === 0 }));
  render(<AnswerList answers={answers} labels="digits" isLocked onChoose={onChoose} />);
  fireEvent.click(screen.getByRole('button', { name: /Yes ?\(correct answer\)/, pressed: false }));
  fireEvent.keyDown(screen.getByRole('button', { name: /No ?\(wrong answer\)/, pressed: true }), { key: '1' });
  expect(onChoose).not.toHaveBeenCalled();
});
