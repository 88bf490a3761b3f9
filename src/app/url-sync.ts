// Keeps the page title and URL fragment in sync with the playhead: `#world=the-leader-dies&event=1204`. At the latest event the fragment
// includes `&now`, so a reload resumes instead of seeking. Updates never add history entries, so Back leaves the page. A fragment that
// contains a run is replaced once the run has opened, so that a reload resumes. router.ts reads the fragment.
import { titleToUrlSlug } from '../base/slug.ts';
import { formatInteger, formatTime } from '../base/units.ts';
import { formatFragment } from '../base/url-fragment.ts';
import { useRunState, type RunState } from '../ui/state/run-state.ts';
import { makeThrottle } from '../ui/state/throttle.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import { useUrlParams } from '../ui/state/url-params.ts';

/** Browsers reject more than 100 URL updates in 30 seconds. */
const URL_UPDATE_INTERVAL_MS = 700;

/** Page title in the audience view, where the run's title could reveal the outcome. */
export const AUDIENCE_PAGE_TITLE = 'Synod, for the class';

/** Example: `The leader dies · 412.386 ms, event 1,204 · Synod`. */
export function formatPageTitle({ frame, run }: Pick<RunState, 'frame' | 'run'>): string {
  if (run === null || frame === null) return 'Synod';
  return `${run.title} · ${formatTime(frame.at)} ms, event ${formatInteger(frame.event)} · Synod`;
}

/** Returns the value of `location.hash` for the current state, or null if no run is open. */
export function formatPageHash(): string | null {
  const { run, frame, live } = useRunState.getState();
  if (run === null || frame === null) return null;
  const world = titleToUrlSlug(run.title) || null;
  return `#${formatFragment({ world, event: frame.event, now: live, embed: useUiState.getState().embed, ...useUrlParams.getState() })}`;
}

let isPaused = false;

function updateUrlAndTitle(): void {
  document.title = useUiState.getState().lecture === 'hall' ? AUDIENCE_PAGE_TITLE : formatPageTitle(useRunState.getState());
  const hash = formatPageHash();
  if (hash !== null && !isPaused && hash !== location.hash) history.replaceState(history.state, '', hash);
}

/** Leaves the URL unchanged while `open` runs, because the URL may hold the only copy of the run that is being opened. */
export async function withUrlSyncPaused<T>(open: () => Promise<T>): Promise<T> {
  isPaused = true;
  try {
    return await open();
  } finally {
    isPaused = false;
    updateUrlAndTitle();
  }
}

export function startUrlSync(): void {
  updateUrlAndTitle();
  const { schedule } = makeThrottle(updateUrlAndTitle, URL_UPDATE_INTERVAL_MS);
  useUrlParams.subscribe(schedule);
  useUiState.subscribe((now, before) => {
    if (now.embed !== before.embed || now.lecture !== before.lecture) schedule();
  });
  useRunState.subscribe((now, before) => {
    if (now.frame?.event !== before.frame?.event || now.live !== before.live || now.run?.title !== before.run?.title) schedule();
  });
}
