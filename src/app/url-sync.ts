// Keeps the page title and URL fragment in sync with the playhead: `#world=the-leader-dies&event=1204`. At the tip of the run the fragment
// includes `&now`, so a reload resumes instead of seeking. Updates are throttled and never add history entries, so Back leaves the page. A
// fragment that contains a run (`#trace=…&event=1204`, state/share-link.ts) is replaced once the run has opened, so that a reload resumes.
import { seek } from '../ui/state/actions.ts';
import { isEmbedFragment } from '../ui/state/standalone.ts';
import { isMeasurementUrl } from '../features/compare/state/measurement-url.ts';
import { openDialog, setEmbed, useUiState, formatWhatIfParam } from '../ui/state/ui-state.ts';
import { engine } from '../ui/state/engine-client.ts';
import { openStoredRun } from '../ui/state/run-files.ts';
import { isSafari } from '../ui/state/storage-persistence.ts';
import { showNotice, useRunState, type RunState } from '../ui/state/run-state.ts';
import { wasTabReloaded } from '../ui/state/tab-state.ts';
import { formatInteger, formatTime } from '../base/units.ts';
import type { StoredRunSummary } from '../runtime/host/protocol.ts';

export interface UrlState {
  /** Slug of the run's title. */
  readonly world: string;
  readonly event: number | null;
  /** True if the playhead follows the tip of the run. */
  readonly now: boolean;
  /** Shows only the stage and the timeline. */
  readonly embed: boolean;
}

/** Browsers reject more than 100 URL updates in 30 seconds. */
const URL_UPDATE_INTERVAL_MS = 700;

export function slugifyTitle(title: string): string {
  return title
    .toLowerCase()
    .normalize('NFKD')
    .replace(/\p{M}+/gu, '')
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '')
    .slice(0, 60);
}

export function parseUrlFragment(hash: string): UrlState {
  const params = new URLSearchParams(hash.replace(/^#/, ''));
  const text = params.get('event') ?? '';
  const event = /^\d{1,12}$/.test(text) ? Number(text) : null;
  return { world: slugifyTitle(params.get('world') ?? ''), event, now: params.has('now'), embed: isEmbedFragment(hash) };
}

export function formatUrlFragment({ world, event, now, embed }: UrlState): string {
  const parts = [];
  if (world !== '') parts.push(`world=${world}`);
  if (event !== null) parts.push(`event=${event}`);
  if (now) parts.push('now');
  if (embed) parts.push('embed');
  return parts.length === 0 ? '' : `#${parts.join('&')}`;
}

/** Example: `The leader dies · 412.386 ms, event 1,204 · Synod`. */
export function formatPageTitle(state: Pick<RunState, 'frame' | 'run'>): string {
  const { frame, run } = state;
  if (run === null || frame === null) return 'Synod';
  return `${run.title} · ${formatTime(frame.at)} ms, event ${formatInteger(frame.event)} · Synod`;
}

/** Returns the `what-if` parameter of a URL fragment, or ''. */
export const getWhatIfParam = (hash: string): string => new URLSearchParams(hash.replace(/^#/, '')).get('what-if') ?? '';

/** Returns the packed trace in a URL fragment, or null. */
export const getTraceParam = (hash: string): string | null => new URLSearchParams(hash.replace(/^#/, '')).get('trace');

/**
 * Navigates to the position or run in the URL, then keeps the title and URL in sync. Returns whether the URL navigated away from the
 * resumed position.
 */
export async function startUrlSync(): Promise<boolean> {
  const navigated = await navigateToHash(location.hash, true);
  subscribeUrlUpdates();
  // Use the event's URL, because `location.hash` may already have been overwritten.
  window.addEventListener('hashchange', (changed) => {
    const { hash } = new URL(changed.newURL);
    setEmbed(isEmbedFragment(hash));
    void navigateToHash(hash);
  });
  return navigated;
}

async function navigateToHash(hash: string, loaded = false): Promise<boolean> {
  await openExerciseFromHash(hash);
  if (/[#&]lesson(-text)?=/.test(hash)) return openLessonFromHash(hash);
  const packed = getTraceParam(hash);
  const position = parseUrlFragment(hash);
  const whatIf = getWhatIfParam(hash);
  const navigated = await (packed === null ? navigateToState(position, loaded) : openLinkedTrace(packed, position.event));
  if (whatIf !== '')
    useUiState.setState((c) => {
      c.whatIf = whatIf;
      c.dialog = 'what-if';
    });
  // Skip the measurement if the linked run did not open.
  const measures = isMeasurementUrl(hash) && (packed === null || navigated);
  if (measures) (await import('../features/compare/state/measurement-links.ts')).followMeasurementLink(hash);
  return navigated || measures || whatIf !== '';
}

async function openLessonFromHash(hash: string): Promise<boolean> {
  const { parseLessonUrl, openLessonLink } = await import('../ui/state/share-link.ts');
  const lesson = parseLessonUrl(hash);
  return lesson !== null && openLessonLink(lesson);
}

/** Opens the exercise in `#practise=leader&seed=7`, regardless of the open run. */
async function openExerciseFromHash(hash: string): Promise<void> {
  const params = new URLSearchParams(hash.replace(/^#/, ''));
  const level = params.get('practise');
  if (level === null) return;
  const { startExerciseById } = await import('../features/practice/ui/practice-store.ts');
  startExerciseById(level, Number(params.get('seed')) || 1);
  openDialog('practice');
}

async function openLinkedTrace(packed: string, event: number | null): Promise<boolean> {
  urlUpdates.held = true;
  try {
    const { openRunLink } = await import('../ui/state/share-link.ts');
    return (await openRunLink(packed, event)).ok;
  } finally {
    urlUpdates.held = false;
    updateUrlAndTitle();
  }
}

async function navigateToState({ event, now, world }: UrlState, loaded: boolean): Promise<boolean> {
  const { run } = useRunState.getState();
  if (run === null) return false;
  let { tipEvent: tip } = run;
  if (world !== '' && world !== slugifyTitle(run.title)) {
    // After a reload, trust the tab's record of its run, because URL updates lag behind.
    if (loaded && wasTabReloaded) return false;
    const other = await openRunBySlug(world);
    if (other === null) return false;
    tip = other.events;
  }
  if (event === null || now) return false;
  if (event > tip) notifyEventOutOfRange(event, tip);
  await seek(Math.min(event, tip));
  return true;
}

/** Opens the most recently used stored run with this title slug. */
async function openRunBySlug(world: string): Promise<StoredRunSummary | null> {
  const runs = await engine.request('runs').catch(() => []);
  const named = runs.find((r) => slugifyTitle(r.title) === world);
  if (named === undefined) notifyRunNotFound(world);
  return named !== undefined && (await openStoredRun(named.id, named.title)).ok ? named : null;
}

function notifyRunNotFound(world: string): void {
  const reason = isSafari()
    ? 'Safari deletes what a site has stored when you have not used the site for about a week.'
    : 'It was made in another browser, or the data of this site was deleted.';
  showNotice({
    id: 'address',
    tone: 'info',
    title: `This browser does not keep the run “${world.replaceAll('-', ' ')}”`,
    text: `${reason} If you have the run as a file, open the file. Ready worlds and lessons can be begun again.`,
  });
}

function notifyEventOutOfRange(requestedEvent: number, tip: number): void {
  showNotice({
    id: 'address',
    tone: 'info',
    title: `Event ${formatInteger(requestedEvent)} has not happened yet`,
    text: `The address names it, and this run has ${formatInteger(tip)} events so far. Shown is its end.`,
  });
}

/** Page title in the audience view, where the run's title could reveal the outcome. */
export const AUDIENCE_PAGE_TITLE = 'Synod, for the class';

/** `held` suspends URL updates while a run from the URL is being opened. */
const urlUpdates: { timer: ReturnType<typeof setTimeout> | null; held: boolean } = { timer: null, held: false };

function updateUrlAndTitle(): void {
  urlUpdates.timer = null;
  const state = useRunState.getState();
  const { embed, whatIf, lecture } = useUiState.getState();
  document.title = lecture === 'hall' ? AUDIENCE_PAGE_TITLE : formatPageTitle(state);
  if (state.frame === null || state.run === null || urlUpdates.held) return;
  const position = formatUrlFragment({ world: slugifyTitle(state.run.title), event: state.frame.event, now: state.live, embed });
  const hash = `${position}${formatWhatIfParam(whatIf)}`;
  if (hash !== location.hash) history.replaceState(history.state, '', hash);
}

/** Updates the title and URL immediately, then throttles further updates with a trailing call. */
function subscribeUrlUpdates(): void {
  updateUrlAndTitle();
  useUiState.subscribe((now, before) => {
    if (now.embed !== before.embed || now.whatIf !== before.whatIf || now.lecture !== before.lecture)
      urlUpdates.timer ??= setTimeout(updateUrlAndTitle, URL_UPDATE_INTERVAL_MS);
  });
  useRunState.subscribe((now, before) => {
    if (now.frame?.event === before.frame?.event && now.live === before.live && now.run?.title === before.run?.title) return;
    urlUpdates.timer ??= setTimeout(updateUrlAndTitle, URL_UPDATE_INTERVAL_MS);
  });
}
