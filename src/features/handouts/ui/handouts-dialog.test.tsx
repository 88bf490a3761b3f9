// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { LESSONS } from '../../lessons/model/index.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { HandoutsDialog } from './HandoutsDialog.tsx';
import { makeHandout } from './make-handout.ts';

vi.mock('./make-handout.ts', () => ({ makeHandout: vi.fn(() => Promise.resolve(null)), printPage: vi.fn() }));
vi.mock('../model/handouts.ts', () => ({ HANDOUT_FORMATS: [{ id: 'worksheet', title: 'Worksheet' }] }));
afterEach(cleanup);

it.each([
  ['gaps', 1],
  ['own-1', LESSONS.length],
])('with the lesson “%s” open, makes a handout of %i lessons', (lesson, count) => {
  useUiState.setState({ lesson });
  render(<HandoutsDialog />);
  fireEvent.click(screen.getByText('Save as a file'));
  expect(vi.mocked(makeHandout).mock.lastCall![1]).toHaveLength(count);
});
