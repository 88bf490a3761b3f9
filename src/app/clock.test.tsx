// @vitest-environment happy-dom
// When the clock pauses and starts again without a press of Play.
// @module-tag slow
import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { findLessonById, openLessonStop, playInLesson, useLesson } from '../addons/classroom/lessons/state/player.ts';
import { closeMenu, openMenu } from '../ui/kit/Menu.tsx';
import { crashNode, seekToEvent } from '../ui/state/controls/actions.ts';
import { closeRepairPrompt, useRepairPrompt } from '../ui/state/controls/scripts.ts';
import { startBoardRequests } from '../ui/state/engine/board-request.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { pausePlayback, playAtFixedSpeed, startPlayback } from '../ui/state/playback/playback.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { watchSavedRun } from '../ui/state/runs/saved-run.ts';
import { chooseSpeed } from '../ui/state/playback/speed.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import { installAutoPause } from './auto-pause.ts';
import { closePage, currentFrame, openScenario, renderPage } from './page-testing.tsx';

const IDLE = 'cluster 3 clients=0\ntimeout n1\nrun 900ms';
const state = useRunState.getState;
const expectPlaying = (playing: boolean) => waitFor(() => expect(state().playing).toBe(playing));
const noticeTitles = () => state().notices.map(({ title }) => title);
const hurry = () => act(() => chooseSpeed({ speed: 0.05, tempo: 100 }));

function setVisibility(visibility: DocumentVisibilityState): void {
  vi.spyOn(document, 'visibilityState', 'get').mockReturnValue(visibility);
  fireEvent(document, new Event('visibilitychange'));
}

beforeAll(async () => {
  await renderPage(IDLE);
  startBoardRequests();
  installAutoPause();
  watchSavedRun(() => void startPlayback());
});
beforeEach(async () => {
  await openScenario(IDLE);
  act(() => useUiState.setState({ view: 'guided' }));
  await act(() => chooseSpeed({ speed: 0.05, tempo: 1 }));
});
afterEach(async () => {
  vi.useRealTimers();
  await act(pausePlayback);
});
afterAll(closePage);

it.each([
  ['continues after its action', true],
  ['stays paused if it is dismissed', false],
])('pauses for a menu, and %s', async (_, isChosenInMenu) => {
  await act(startPlayback);
  act(() => openMenu({ items: [], align: 'start', anchorRect: { left: 0, top: 0, width: 0, height: 0 }, opener: null }));
  await expectPlaying(false);
  act(closeMenu);
  if (!isChosenInMenu) fireEvent.pointerDown(document.body);
  await act(() => crashNode(2));
  await act(() => engine.request('digest'));
  await expectPlaying(isChosenInMenu);
});

it('pauses if playback starts while the repair prompt is open, and continues when the prompt closes', async () => {
  act(() => useRepairPrompt.setState({ prompt: { repairs: [{ kind: 'rewind' }], approve: async () => {} } }));
  await act(startPlayback);
  await act(() => engine.request('digest'));
  await expectPlaying(false);
  act(closeRepairPrompt);
  await expectPlaying(true);
});

it('pauses while the tab is hidden, unless the console started it', async () => {
  await act(startPlayback);
  setVisibility('hidden');
  await expectPlaying(false);
  setVisibility('visible');
  await expectPlaying(true);

  await act(() => playAtFixedSpeed());
  setVisibility('hidden');
  await act(() => engine.request('digest'));
  expect(state().playing).toBe(true);
  setVisibility('visible');
});

it('pauses an idle cluster three minutes after the last input', async () => {
  vi.useFakeTimers({ toFake: ['Date', 'setInterval', 'clearInterval'] });
  const wait = async (minutes: number) => {
    vi.advanceTimersByTime(minutes * 60_000);
    await act(() => engine.request('digest'));
  };
  await act(startPlayback);
  await wait(2);
  fireEvent.pointerMove(document.body);
  await wait(2);
  expect(state().playing).toBe(true);
  await wait(1);
  expect(noticeTitles()).toContain('Paused while you were away');
  vi.useRealTimers();
  await expectPlaying(false);
});

it('stops at the end of a saved run, and says so when the run grows', async () => {
  const { tipEvent } = state().run!;
  await act(async () => engine.request('open-trace', await engine.request('save')));
  await act(() => seekToEvent(0));
  await hurry();
  await act(startPlayback);
  await waitFor(() => expect(noticeTitles()).toContain('End of the recorded run'));
  expect([state().playing, currentFrame().event, state().run!.tipEvent]).toEqual([false, tipEvent, tipEvent]);
  fireEvent.click(screen.getByRole('button', { name: 'Keep playing' }));
  await waitFor(() => expect(noticeTitles()).toContain('The run continues beyond its recorded end'));
});

it('plays a lesson up to its next stop', { tags: ['soak'] }, async () => {
  const lesson = findLessonById('gaps')!;
  const stop = lesson.stops.findIndex(({ until, scenario }, i) => i > 0 && until && scenario === undefined) - 1;
  await act(() => openLessonStop(lesson, stop + 1));
  const { event } = currentFrame();
  await act(() => openLessonStop(lesson, stop));
  await hurry();
  await act(() => playInLesson(lesson));
  await waitFor(() => expect(useLesson.getState()).toMatchObject({ stop: stop + 1, phase: 'there' }));
  await waitFor(() => expect([state().playing, currentFrame().event]).toEqual([false, event]));
});
