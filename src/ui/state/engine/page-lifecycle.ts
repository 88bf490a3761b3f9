// Stops the engine on `pagehide` so that other tabs do not wait for its locks. After a back/forward cache restore, the engine restarts from
// storage and advances to the last displayed position.
import { engine } from './engine-client.ts';
import { useRunState } from './run-state.ts';
import { standalonePageData } from '../sharing/standalone.ts';
import { savePlayingPosition } from '../runs/last-position.ts';
import { rememberLeftRun } from '../runs/tab-state.ts';
import { useUiState } from '../ui-state.ts';

/**
 * Stops the engine on `pagehide`, so that other tabs do not wait for its locks. After a back/forward cache restore, the engine restarts
 * from storage and advances to the last displayed position.
 */
export function watchPageLifecycle(): void {
  if (standalonePageData !== null) return;
  const savePosition = (isUnloading: boolean): void => {
    const { run } = useRunState.getState();
    savePlayingPosition();
    if (run !== null && !run.readOnly) rememberLeftRun(run, isUnloading);
  };
  window.addEventListener('pagehide', () => {
    savePosition(true);
    engine.leave();
  });
  window.addEventListener('pageshow', ({ persisted }) => {
    if (persisted) void restoreAfterPageShow();
  });
  // On phones, a page closed from the app switcher receives no further events.
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'hidden' && useRunState.getState().engine === 'ready') savePosition(false);
  });
}

async function restoreAfterPageShow(): Promise<void> {
  const { playing, speed, tempo } = useRunState.getState();
  await engine.restart();
  if (playing && useUiState.getState().playOnStart) await engine.request('play', { speed, tempo });
}
