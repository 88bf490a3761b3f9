import { expect, it } from 'vitest';
import { buildBoardRequest } from './board-request.ts';
import { findBookmarkedView } from '../page/board-view.ts';
import { defaultView } from '../persistence/preferences.ts';
import { useRunState, type RunState } from './run-state.ts';
import { useUiState, type UiState } from '../ui-state.ts';

const BOOKMARK = { branch: 1, event: 10, at: 0, title: 'The gap', text: '', view: 'log' };

function runStateAt(event: number): RunState {
  const run = { bookmarks: [BOOKMARK], branches: [{ id: 1, parent: null, forkEvent: 0, current: true }] };
  return { ...useRunState.getState(), run, frame: { event } } as unknown as RunState;
}

const requestAt = (event: number, ui: Partial<UiState>) =>
  buildBoardRequest({ ...useUiState.getState(), view: 'guided', ...ui }, runStateAt(event));

it('asks for steps in every frame only where captions are shown', () => {
  expect(requestAt(0, { view: 'panels' }).onlyAtSteps).toBe(true);
  expect(requestAt(0, { view: 'panels', embed: true })).toEqual({ view: 'both', slots: [] });
  expect(requestAt(0, { view: 'panels', lecture: 'desk' })).toEqual({ view: 'both', slots: [] });
});

it('shows a bookmark’s view only at its event, also in a lecture', () => {
  expect([9, 10, 11].map((event) => requestAt(event, {}).view)).toEqual(['both', 'log', 'both']);
  expect([9, 10, 11].map((event) => requestAt(event, { lecture: 'hall' }).view)).toEqual(['both', 'log', 'both']);
});

it('follows a lesson’s highlight', () => {
  const lessonHighlight = { panel: 'log', nodes: [], slots: [7], clients: [], view: 'space-time' } as const;
  expect(requestAt(0, { lesson: 'gaps', lessonHighlight })).toEqual({ view: 'space-time', slots: [7] });
});

it('lets the user leave a bookmark’s view', () => {
  const dismissedView = findBookmarkedView(runStateAt(10))!.key;
  expect(requestAt(10, { boardView: 'records' }).view).toBe('log');
  expect(requestAt(10, { boardView: 'records', dismissedView }).view).toBe('records');
});

it('shows the records in All panels too, but not while a lesson points at the log’s cells', () => {
  expect(requestAt(0, { view: 'panels', boardView: 'records' })).toEqual({ view: 'records', recordAnchors: [] });
  const lessonHighlight = { panel: 'log', nodes: [], slots: [7], clients: [] };
  expect(requestAt(0, { lesson: 'gaps', lessonHighlight, boardView: 'records' }).view).toBe('both');
});

it('starts only a first visit in the guided view', () => {
  expect([defaultView({}), defaultView({ theme: 'dark' })]).toEqual(['guided', 'panels']);
});
