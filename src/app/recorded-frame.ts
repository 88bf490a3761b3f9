// Shows the story's first frame while the engine downloads. The build records that frame with the engine, and puts it into the HTML.
import type { Frame } from '../core/view/frame.ts';
import { isFrameRecorded, useRunState } from '../ui/state/engine/run-state.ts';
import { courseMetaElement } from '../ui/state/runs/tab-state.ts';
import { useUiState } from '../ui/state/ui-state.ts';

/** The time of `performance.now()` since which the recorded frame has been visible without a press, or null. */
let readingSinceMs: number | null = null;

/** Whether the engine starts with the recorded frame, provided that no run is stored. */
function startsWithStory(): boolean {
  const { view, notation, lesson } = useUiState.getState();
  return location.hash === '' && window.parent === window && courseMetaElement === null && view === 'guided' && notation + lesson === '';
}

/** Does nothing if the engine might start with another frame, or has already sent its own. The development server has no recorded frame. */
export async function showRecordedFrame(mayHaveStoredRuns: Promise<boolean>): Promise<void> {
  const json = document.getElementById('recorded-frame')?.textContent;
  if (json === undefined || (await mayHaveStoredRuns) || !startsWithStory()) return;
  const { run, engine } = useRunState.getState();
  if (run !== null || engine === 'stopped') return;
  useRunState.setState({ frame: JSON.parse(json) as Frame });
  window.addEventListener('hashchange', withdrawRecordedFrame, { once: true });
  useRunState.subscribe((state) => state.engine === 'stopped' && withdrawRecordedFrame());
  measureReadingTime();
}

function withdrawRecordedFrame(): void {
  if (!isFrameRecorded(useRunState.getState())) return;
  readingSinceMs = null;
  useRunState.setState({ frame: null });
}

function measureReadingTime(): void {
  const listeners = new AbortController();
  const options = { capture: true, signal: listeners.signal };
  const restart = (): void => void (readingSinceMs = document.visibilityState === 'visible' ? performance.now() : null);
  // A waiting press acts on the step that the user saw, so playback must not leave that step before it.
  const stop = (): void => {
    listeners.abort();
    readingSinceMs = null;
  };
  document.addEventListener('visibilitychange', restart, options);
  for (const type of ['pointerdown', 'click', 'keydown']) window.addEventListener(type, stop, options);
  restart();
}

/** Returns how long the user has been reading the recorded step, or 0 if the page has not been left alone. */
export const recordedStepMillis = (): number => (readingSinceMs === null ? 0 : performance.now() - readingSinceMs);
