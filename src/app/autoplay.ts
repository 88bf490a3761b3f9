// The run plays on startup unless it was paused when the page closed, the URL names an event, or the page is presented or guided.
import { startPlayback } from '../ui/state/actions.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import { startsPaused } from '../ui/state/run-files.ts';
import { DEFAULT_PLAYBACK_SPEED, useRunState } from '../ui/state/run-state.ts';

/** Starts playback if appropriate, then persists the play state on each change. `navigated` is true if the URL selected a position. */
export async function startAutoplay(navigated: boolean): Promise<void> {
  const shouldPlay = useUiState.getState().playOnStart && !navigated && !startsPaused() && useRunState.getState().run?.readOnly !== true;
  if (shouldPlay) await startPlayback(DEFAULT_PLAYBACK_SPEED);
  if (navigated) savePlayState(useRunState.getState().playing);
  useRunState.subscribe((now, before) => {
    // Do not save a paused state when playback stopped only because the engine worker became unavailable.
    if (now.playing !== before.playing && now.engine === 'ready' && before.engine === 'ready') savePlayState(now.playing);
  });
}

const savePlayState = (playOnStart: boolean): void => useUiState.setState({ playOnStart });
