// @vitest-environment happy-dom
// @module-tag slow
import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { valueEntry } from '../../../consensus/index.ts';
import type { StepCall } from '../../../core/claims/rule-code-claims.ts';
import type { Step } from '../../../core/view/board/step.ts';
import { CodeRule } from './CodeRule.tsx';

const SOURCE = ['function unused() {}', 'function isMyVoteChosen(vote) {', '  if (vote) return true;', '  return false;', '}'].join('\n');

const CALL: StepCall = {
  node: 2,
  slot: 1,
  call: { name: 'isMyVoteChosen', args: [{ ballot: 101, value: 'v1' }, 203], result: true, lines: [3] },
  entriesByValue: { v1: valueEntry('tea') },
  isWrong: true,
  firstLine: 2,
  lastLine: 5,
};

it('shows the called function with its executed lines, arguments and result', () => {
  const step: Partial<Step> = { claims: [], calls: [CALL] };
  render(<CodeRule source={SOURCE} step={step as Step} isReadOnly />);
  expect(screen.getAllByRole('listitem').map(({ textContent }) => textContent.includes('(executed)'))).toEqual([false, true, false, false]);
  const { textContent } = screen.getByRole('group', { name: 'Rule' });
  expect(textContent).toContain("isMyVoteChosen({ ballot: 101, value: 'v1' }, 203) returned true.");
  expect(textContent).toMatch(/'v1' is .*tea/);
});
