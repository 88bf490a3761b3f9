// The page opens on a cluster that is doing something: it plays, unless it stood still when it was left, the address names a moment, or it is shown
// to a class.
import { play } from '../ui/state/actions.ts';
import { useChoices } from '../ui/state/choices.ts';
import { isForClass } from '../ui/state/files.ts';
import { STARTING_SPEED, useRunState } from '../ui/state/run-state.ts';

/** Plays where that is wanted, and from then on remembers whether it plays. `elsewhere`: the address has led to a moment of its own. */
export async function playOnStart(elsewhere: boolean): Promise<void> {
  const wanted = useChoices.getState().playOnStart && !elsewhere && !isForClass() && useRunState.getState().run?.readOnly !== true;
  if (wanted) await play(STARTING_SPEED);
  if (elsewhere) remember(useRunState.getState().playing);
  useRunState.subscribe((now, before) => {
    // An engine that is lost plays no longer, but nobody has paused it.
    if (now.playing !== before.playing && now.engine === 'ready' && before.engine === 'ready') remember(now.playing);
  });
}

function remember(playing: boolean): void {
  useChoices.setState((c) => {
    c.playOnStart = playing;
  });
}
