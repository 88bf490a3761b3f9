import { expect, it, vi } from 'vitest';
import { useRunState } from '../../../ui/state/run-state.ts';
import { advanceLecture, startLecture } from './lecture.ts';

// Advancing a lecture starts by pausing the run, so this mock makes the advance fail.
vi.mock('../../../ui/state/actions.ts', () => ({ pause: () => Promise.reject(new Error('The step failed')) }));

it('reports a failed step and still runs the next one', async () => {
  vi.spyOn(console, 'error').mockImplementation(() => undefined);
  await Promise.allSettled([startLecture('one', null), advanceLecture()]);
  expect(useRunState.getState().notices.map(({ title }) => title)).toEqual([
    'Part of the page could not be shown',
    'That was the last bookmark',
  ]);
});
