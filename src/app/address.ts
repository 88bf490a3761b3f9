// Keeps the page title and URL fragment in sync with the playhead: `#world=the-leader-dies&event=1204`. At the tip of the run the fragment
// includes `&now`, so a reload resumes instead of seeking. Updates are throttled and never add history entries, so Back leaves the page. A
// fragment that contains a run (`#trace=…&event=1204`, state/share-link.ts) is replaced once the run has opened, so that a reload resumes.
import { formatTime } from '../base/units.ts';
import { seek } from '../ui/state/actions.ts';
import { asksEmbed } from '../ui/state/alone.ts';
import { asksMeasurement } from '../features/compare/state/asks-measurement.ts';
import { openDialog, setEmbed, useChoices, whatIfPart } from '../ui/state/choices.ts';
import { engine } from '../ui/state/engine.ts';
import { openKept } from '../ui/state/files.ts';
import { isSafari } from '../ui/state/promise.ts';
import { showNotice, useRunState, type RunState } from '../ui/state/run-state.ts';
import { cameBack } from '../ui/state/tab.ts';
import { formatCount } from '../ui/kit/format.ts';
import type { KeptRun } from '../runtime/host/protocol.ts';

export interface Place {
  /** Slug of the run's title. */
  readonly world: string;
  readonly event: number | null;
  /** True if the playhead follows the tip of the run. */
  readonly now: boolean;
  /** Shows only the stage and the timeline. */
  readonly embed: boolean;
}

/** Browsers reject more than 100 URL updates in 30 seconds. */
const WRITE_EVERY_MILLIS = 700;

export function slugOf(title: string): string {
  return title
    .toLowerCase()
    .normalize('NFKD')
    .replace(/\p{M}+/gu, '')
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '')
    .slice(0, 60);
}

export function readAddress(hash: string): Place {
  const given = new URLSearchParams(hash.replace(/^#/, ''));
  const text = given.get('event') ?? '';
  const event = /^\d{1,12}$/.test(text) ? Number(text) : null;
  return { world: slugOf(given.get('world') ?? ''), event, now: given.has('now'), embed: asksEmbed(hash) };
}

export function writeAddress({ world, event, now, embed }: Place): string {
  const parts = [];
  if (world !== '') parts.push(`world=${world}`);
  if (event !== null) parts.push(`event=${event}`);
  if (now) parts.push('now');
  if (embed) parts.push('embed');
  return parts.length === 0 ? '' : `#${parts.join('&')}`;
}

/** Example: `The leader dies · 412.386 ms, event 1,204 · Synod`. */
export function titleOf(said: Pick<RunState, 'frame' | 'run'>): string {
  const { frame, run } = said;
  if (run === null || frame === null) return 'Synod';
  return `${run.title} · ${formatTime(frame.at)} ms, event ${formatCount(frame.event)} · Synod`;
}

/** Returns the `what-if` parameter of a URL fragment, or ''. */
export const whatIfIn = (hash: string): string => new URLSearchParams(hash.replace(/^#/, '')).get('what-if') ?? '';

/** Returns the packed trace in a URL fragment, or null. */
export const traceIn = (hash: string): string | null => new URLSearchParams(hash.replace(/^#/, '')).get('trace');

/**
 * Navigates to the position or run in the URL, then keeps the title and URL in sync. Returns whether the URL navigated away from the
 * resumed position.
 */
export async function followAddress(): Promise<boolean> {
  const elsewhere = await follow(location.hash, true);
  keepWriting();
  // Use the event's URL, because `location.hash` may already have been overwritten.
  window.addEventListener('hashchange', (changed) => {
    const { hash } = new URL(changed.newURL);
    setEmbed(asksEmbed(hash));
    void follow(hash);
  });
  return elsewhere;
}

async function follow(hash: string, loaded = false): Promise<boolean> {
  await followExercise(hash);
  if (/[#&]lesson(-text)?=/.test(hash)) return openLessonFrom(hash);
  const packed = traceIn(hash);
  const moment = readAddress(hash);
  const whatIf = whatIfIn(hash);
  const elsewhere = await (packed === null ? goTo(moment, loaded) : openFrom(packed, moment.event));
  if (whatIf !== '')
    useChoices.setState((c) => {
      c.whatIf = whatIf;
      c.dialog = 'what-if';
    });
  // Skip the measurement if the linked run did not open.
  const measures = asksMeasurement(hash) && (packed === null || elsewhere);
  if (measures) (await import('../features/compare/state/measurement-links.ts')).followMeasurementLink(hash);
  return elsewhere || measures || whatIf !== '';
}

async function openLessonFrom(hash: string): Promise<boolean> {
  const { lessonInAddress, openLessonLink } = await import('../ui/state/link.ts');
  const lesson = lessonInAddress(hash);
  return lesson !== null && openLessonLink(lesson);
}

/** Opens the exercise in `#practise=leader&seed=7`, regardless of the open run. */
async function followExercise(hash: string): Promise<void> {
  const given = new URLSearchParams(hash.replace(/^#/, ''));
  const level = given.get('practise');
  if (level === null) return;
  const { beginNamed } = await import('../features/practice/ui/practising.ts');
  beginNamed(level, Number(given.get('seed')) || 1);
  openDialog('practice');
}

async function openFrom(packed: string, event: number | null): Promise<boolean> {
  writing.held = true;
  try {
    const { openLink } = await import('../ui/state/link.ts');
    return (await openLink(packed, event)).ok;
  } finally {
    writing.held = false;
    write();
  }
}

async function goTo({ event, now, world }: Place, loaded: boolean): Promise<boolean> {
  const { run } = useRunState.getState();
  if (run === null) return false;
  let { tipEvent: tip } = run;
  if (world !== '' && world !== slugOf(run.title)) {
    // After a reload, trust the tab's record of its run, because URL updates lag behind.
    if (loaded && cameBack) return false;
    const other = await openNamed(world);
    if (other === null) return false;
    tip = other.events;
  }
  if (event === null || now) return false;
  if (event > tip) sayShort(event, tip);
  await seek(Math.min(event, tip));
  return true;
}

/** Opens the most recently used stored run with this title slug. */
async function openNamed(world: string): Promise<KeptRun | null> {
  const runs = await engine.request('runs').catch(() => []);
  const named = runs.find((r) => slugOf(r.title) === world);
  if (named === undefined) sayGone(world);
  return named !== undefined && (await openKept(named.id, named.title)).ok ? named : null;
}

function sayGone(world: string): void {
  const why = isSafari()
    ? 'Safari deletes what a site has stored when you have not used the site for about a week.'
    : 'It was made in another browser, or the data of this site was deleted.';
  showNotice({
    id: 'address',
    tone: 'info',
    title: `This browser does not keep the run “${world.replaceAll('-', ' ')}”`,
    text: `${why} If you have the run as a file, open the file. Ready worlds and lessons can be begun again.`,
  });
}

function sayShort(asked: number, tip: number): void {
  showNotice({
    id: 'address',
    tone: 'info',
    title: `Event ${formatCount(asked)} has not happened yet`,
    text: `The address names it, and this run has ${formatCount(tip)} events so far. Shown is its end.`,
  });
}

/** Page title in the audience view, where the run's title could reveal the outcome. */
export const HALL_TITLE = 'Synod, for the class';

/** `held` suspends URL updates while a run from the URL is being opened. */
const writing: { timer: ReturnType<typeof setTimeout> | null; held: boolean } = { timer: null, held: false };

function write(): void {
  writing.timer = null;
  const said = useRunState.getState();
  const { embed, whatIf, lecture } = useChoices.getState();
  document.title = lecture === 'hall' ? HALL_TITLE : titleOf(said);
  if (said.frame === null || said.run === null || writing.held) return;
  const moment = writeAddress({ world: slugOf(said.run.title), event: said.frame.event, now: said.live, embed });
  const hash = `${moment}${whatIfPart(whatIf)}`;
  if (hash !== location.hash) history.replaceState(history.state, '', hash);
}

/** Updates the title and URL immediately, then throttles further updates with a trailing call. */
function keepWriting(): void {
  write();
  useChoices.subscribe((now, before) => {
    if (now.embed !== before.embed || now.whatIf !== before.whatIf || now.lecture !== before.lecture)
      writing.timer ??= setTimeout(write, WRITE_EVERY_MILLIS);
  });
  useRunState.subscribe((now, before) => {
    if (now.frame?.event === before.frame?.event && now.live === before.live && now.run?.title === before.run?.title) return;
    writing.timer ??= setTimeout(write, WRITE_EVERY_MILLIS);
  });
}
