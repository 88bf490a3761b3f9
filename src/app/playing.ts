// The run plays on startup unless it was paused when the page closed, the URL names an event, or the page is being presented.
import { play } from '../ui/state/actions.ts';
import { useChoices } from '../ui/state/choices.ts';
import { isForClass } from '../ui/state/files.ts';
import { STARTING_SPEED, useRunState } from '../ui/state/run-state.ts';

/** Starts playback if appropriate, then persists the play state on each change. `navigated` is true if the URL selected a position. */
export async function playOnStart(elsewhere: boolean): Promise<void> {
  const wanted = useChoices.getState().playOnStart && !elsewhere && !isForClass() && useRunState.getState().run?.readOnly !== true;
  if (wanted) await play(STARTING_SPEED);
  if (elsewhere) remember(useRunState.getState().playing);
  useRunState.subscribe((now, before) => {
    // Playback that stops because the engine was lost does not count as a pause.
    if (now.playing !== before.playing && now.engine === 'ready' && before.engine === 'ready') remember(now.playing);
  });
}

function remember(playing: boolean): void {
  useChoices.setState((c) => {
    c.playOnStart = playing;
  });
}
