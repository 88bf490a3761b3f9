// @vitest-environment happy-dom
// @module-tag slow
import { beforeEach, expect, it, vi } from 'vitest';
import { parseFragment } from '../../../../base/index.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { formatExerciseFragment, openExerciseLink, usePracticeStore } from './practice-store.ts';

const openLink = (fragment: string): Promise<boolean> =>
  openExerciseLink(parseFragment(fragment).get('practise')!, parseFragment(fragment));
const currentLink = (): string => formatExerciseFragment(usePracticeStore.getState().exercise!);

beforeEach(() => {
  usePracticeStore.setState({ exercise: null });
  useRunState.setState({ notices: [] });
});

it.each(['practise=acceptor&seed=7&edition=2', 'practise=acceptor'])('opens the link %s', async (link) => {
  await openLink(link);
  expect([currentLink(), useRunState.getState().notices]).toEqual([expect.stringContaining(link), []]);
});

it.each([
  ['practise=acceptor&seed=7', 'another edition'],
  ['practise=acceptor&seed=7&edition=3', 'another edition'],
  ['practise=learner&seed=7&edition=2', 'incomplete'],
  ['practise=acceptor&seed=x&edition=2', 'incomplete'],
  ['practise=acceptor&seed=1000000&edition=2', 'incomplete'],
])('opens no other exercise for the link %s', async (link, reason) => {
  await openLink(link);
  expect(usePracticeStore.getState().exercise).toBeNull();
  expect(useRunState.getState().notices.map(({ text }) => text)).toEqual([expect.stringContaining(reason)]);
});

it('offers the exercise that now has the number of an earlier link', async () => {
  await openLink('practise=acceptor&seed=7');
  useRunState.getState().notices[0]!.action!.run();
  await vi.waitFor(() => expect(currentLink()).toBe('practise=acceptor&seed=7&edition=2'), { timeout: 60_000 });
});
