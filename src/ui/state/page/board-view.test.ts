import { expect, it } from 'vitest';
import { useRunState, type RunState } from '../engine/run-state.ts';
import { useUiState } from '../ui-state.ts';
import { preferredBoardViewOf } from './board-view.ts';

it.each([
  ['recovery', 'both', 'records'],
  ['takeover', 'records', 'both'],
  [undefined, 'records', 'records'],
] as const)('a run with the subject %s changes the view %s to %s, until the user selects one', (subject, boardView, opened) => {
  const state = { ...useRunState.getState(), run: { subject, session: 'this' } } as RunState;
  const viewAfterSelectionIn = (viewSelectedIn: string) =>
    preferredBoardViewOf({ ...useUiState.getState(), boardView, viewSelectedIn }, state);
  expect([viewAfterSelectionIn('earlier'), viewAfterSelectionIn('this')]).toEqual([opened, boardView]);
});
