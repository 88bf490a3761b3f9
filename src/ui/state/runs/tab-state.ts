// Records which run this tab shows, and which tabs have closed. The record is written synchronously as the page
// unloads, because the worker is about to be stopped.
import * as v from 'valibot';
import type { RunStartOptions, RunViewModel } from '../../../runtime/host/protocol.ts';
import { listLocalKeys, readLocalJson, STORAGE_AREAS, writeLocalJson, type StorageArea } from '../persistence/local-storage.ts';

/** Path of the folder that serves this page. */
export const appBasePath = (): string => (typeof document === 'undefined' ? '/' : new URL('.', document.baseURI).pathname);

/** `synod site` adds this element to the page of a course. */
export const courseMetaElement =
  typeof document === 'undefined' ? null : document.querySelector<HTMLMetaElement>('meta[name="synod-course"]');

/** No URL path contains `#`, so a course's ID never collides with a path. */
export const COURSE_ID_PREFIX = '/#';

/** The name under which this page stores runs and course work: its course's ID, or else its path. */
export function currentSite(): string {
  const id = courseMetaElement?.dataset['id'];
  return id === undefined ? appBasePath() : `${COURSE_ID_PREFIX}${id}/`;
}

const MAX_CLOSED_TABS = 20;

const TabRecord = v.object({
  tokens: v.pipe(v.array(v.pipe(v.string(), v.maxLength(40))), v.maxLength(MAX_CLOSED_TABS)),
  run: v.string(),
  /** Time of the last write, in ms since the Unix epoch. Earlier releases did not record it. */
  savedAt: v.optional(v.number()),
});
type TabRecord = v.InferOutput<typeof TabRecord>;

const storageKey = (): string => `synod ${currentSite()} left`;

function read(area: StorageArea): TabRecord {
  const stored = readLocalJson(storageKey(), area);
  return v.is(TabRecord, stored) ? stored : { tokens: [], run: '' };
}

/** If this fails, the engine queries the other tabs on the next start, and resumes from the stored position. */
const write = (area: StorageArea, record: TabRecord): boolean => writeLocalJson(storageKey(), { ...record, savedAt: Date.now() }, area);

/** Returns null for a missing or invalid record. */
function parse(text: string | null): TabRecord | null {
  try {
    const parsed = v.safeParse(TabRecord, JSON.parse(text ?? ''));
    return parsed.success ? parsed.output : null;
  } catch {
    return null;
  }
}

/** True if this tab was reloaded after showing a run. */
export const wasTabReloaded = read('sessionStorage').run !== '';

/** Builds the engine's start options. `run` is the run that the page displayed before its engine stopped. */
export function getEngineStartOptions(run: RunViewModel | null): RunStartOptions {
  const tabRecord = read('sessionStorage');
  const sharedRecord = read('localStorage');
  const left = [...new Set([...sharedRecord.tokens, ...tabRecord.tokens, ...(run === null ? [] : [run.token])])];
  if (run !== null) return { home: currentSite(), wanted: run.id, left };
  // A new tab resumes the most recently used run.
  const isNewTab = tabRecord.run === '';
  const { run: runId, savedAt } = isNewTab ? sharedRecord : tabRecord;
  const wantedAt = isNewTab && savedAt !== undefined ? { wantedAt: savedAt } : {};
  return { home: currentSite(), wanted: runId === '' ? null : runId, ...wantedAt, left };
}

/** Records the open run, so that a reload or a new tab reopens it. */
export function rememberOpenRun({ id }: RunViewModel): void {
  for (const area of STORAGE_AREAS) {
    const known = read(area);
    if (known.run !== id) write(area, { ...known, run: id });
  }
}

/** Records the run of a tab that the user leaves. If `released`, this tab's engine has stopped and any tab may take over the run. */
export function rememberLeftRun({ id, token }: RunViewModel, released: boolean): void {
  for (const area of STORAGE_AREAS) {
    const { tokens } = read(area);
    write(area, { tokens: released ? [...tokens.filter((t) => t !== token), token].slice(-MAX_CLOSED_TABS) : tokens, run: id });
  }
}

/** Calls the listener with a run's ID when the tab that had it open closes, so that this tab can take over. */
export function onOtherTabClosed(listener: (run: string) => void): void {
  window.addEventListener('storage', ({ key, oldValue, newValue }) => {
    if (key !== storageKey()) return;
    const [before, now] = [parse(oldValue), parse(newValue)];
    if (now !== null && now.tokens.at(-1) !== before?.tokens.at(-1)) listener(now.run);
  });
}

/** Lists the other sites of this origin on which this browser has used Synod. */
export const listOtherSites = (): readonly string[] =>
  listLocalKeys('synod /')
    .flatMap((key) => /^synod (\S+) left$/.exec(key)?.[1] ?? [])
    .filter((site) => site !== currentSite());
