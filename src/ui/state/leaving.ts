// Stops the engine on `pagehide` so that other tabs do not wait for its locks. After a back/forward cache restore, the engine restarts from
// storage and advances to the last displayed position.
import { alone } from './alone.ts';
import { useChoices } from './choices.ts';
import { engine } from './engine.ts';
import { virtualNow } from './frame-source.ts';
import { useRunState } from './run-state.ts';
import { rememberShown } from './tab.ts';
import type { Shown } from '../../runtime/host/protocol.ts';

/**
 * Returns the displayed position of a live, playing run, or null. A paused run is already stored up to the displayed event, and a past
 * position is restored from the URL.
 */
export function shownNow(): Shown | null {
  const { run, live, playing } = useRunState.getState();
  const branch = run?.branches.find((b) => b.current);
  return run === null || branch === undefined || !live || !playing
    ? null
    : { session: run.session, branch: branch.id, at: Math.floor(virtualNow()) };
}

export function watchLeaving(): void {
  if (alone !== null) return;
  const remember = (gone: boolean): void => {
    const { run } = useRunState.getState();
    if (run !== null && !run.readOnly) rememberShown(run, shownNow(), gone);
  };
  window.addEventListener('pagehide', () => {
    remember(true);
    engine.leave();
  });
  window.addEventListener('pageshow', ({ persisted }) => {
    if (persisted) void comeBack();
  });
  // On phones, a page closed from the app switcher receives no further events.
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'hidden' && useRunState.getState().engine === 'ready') remember(false);
  });
}

async function comeBack(): Promise<void> {
  const { playing, speed } = useRunState.getState();
  await engine.restart();
  if (playing && useChoices.getState().playOnStart) await engine.request('play', { speed });
}
