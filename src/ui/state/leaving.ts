// When the page is left, its engine ends at once, so that no other tab waits for what this one holds; where the browser brings the page back as it was,
// the engine starts again from what is stored, and goes on to what was shown.
import { alone } from './alone.ts';
import { useChoices } from './choices.ts';
import { engine } from './engine.ts';
import { virtualNow } from './frame-source.ts';
import { useRunState } from './run-state.ts';
import { rememberShown } from './tab.ts';
import type { Shown } from '../../runtime/host/protocol.ts';

/** How far a run that plays has come on the screen. One that stands still is stored up to the event shown; the past is found again by the address. */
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
  // On a phone, a page that is closed from the list of apps hears nothing more.
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'hidden' && useRunState.getState().engine === 'ready') remember(false);
  });
}

async function comeBack(): Promise<void> {
  const { playing, speed } = useRunState.getState();
  await engine.restart();
  if (playing && useChoices.getState().playOnStart) await engine.request('play', { speed });
}
