// The life cycle of this tab, and what it knows about other tabs: which run each shows, at which position, and which have closed. The
// record is written synchronously as the page unloads, because the worker is about to be stopped.
import * as v from 'valibot';
import { create } from 'zustand';
import type { LastViewedPosition, RunStartOptions, RunViewModel } from '../../runtime/host/protocol.ts';
import { engine } from './engine-client.ts';
import { virtualNow } from './frame-source.ts';
import { readLocalJson, STORAGE_AREAS, writeLocalJson, type StorageArea } from './local-storage.ts';
import { useRunState } from './run-state.ts';
import { standalonePageData } from './standalone.ts';
import { useUiState } from './ui-state.ts';

/** Path of the folder that serves this page. Stored runs are scoped to it. */
export const appBasePath = (): string => (typeof document === 'undefined' ? '/' : new URL('.', document.baseURI).pathname);

const MAX_CLOSED_TABS = 20;

const TabRecord = v.object({
  tokens: v.pipe(v.array(v.pipe(v.string(), v.maxLength(40))), v.maxLength(MAX_CLOSED_TABS)),
  run: v.string(),
  /** Time of the last write, in ms since the Unix epoch. Earlier releases did not record it. */
  savedAt: v.optional(v.number()),
  shown: v.nullable(v.object({ session: v.string(), branch: v.number(), at: v.number() })),
});
type TabRecord = v.InferOutput<typeof TabRecord>;

const storageKey = (): string => `synod ${appBasePath()} left`;

function read(area: StorageArea): TabRecord {
  const stored = readLocalJson(storageKey(), area);
  return v.is(TabRecord, stored) ? stored : { tokens: [], run: '', shown: null };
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

/** Builds the engine's start options. `run` and `shown` describe what the page displayed before its engine stopped. */
export function getEngineStartOptions(run: RunViewModel | null, shown: LastViewedPosition | null): RunStartOptions {
  const tabRecord = read('sessionStorage');
  const sharedRecord = read('localStorage');
  const left = [...new Set([...sharedRecord.tokens, ...tabRecord.tokens, ...(run === null ? [] : [run.token])])];
  if (run !== null) return { home: appBasePath(), wanted: run.id, left, shown };
  // A new tab resumes the most recently used run at its last position.
  const isNewTab = tabRecord.run === '';
  const { run: runId, shown: at, savedAt } = isNewTab ? sharedRecord : tabRecord;
  const wantedAt = isNewTab && savedAt !== undefined ? { wantedAt: savedAt } : {};
  return { home: appBasePath(), wanted: runId === '' ? null : runId, ...wantedAt, left, shown: at };
}

/** Records the open run, so that a reload or a new tab reopens it. */
export function rememberOpenRun({ id }: RunViewModel): void {
  for (const area of STORAGE_AREAS) {
    const known = read(area);
    if (known.run !== id) write(area, { ...known, run: id, shown: null });
  }
}

/** Records the playback position. If `released`, this tab's engine has stopped and any tab may take over the run. */
function rememberPlaybackPosition({ id, token }: RunViewModel, shown: LastViewedPosition | null, released: boolean): void {
  for (const area of STORAGE_AREAS) {
    const { tokens } = read(area);
    write(area, { tokens: released ? [...tokens.filter((t) => t !== token), token].slice(-MAX_CLOSED_TABS) : tokens, run: id, shown });
  }
}

/** Calls the listener with a run's ID when the tab that had it open closes, so that this tab can take over. */
function onOtherTabClosed(listener: (run: string) => void): void {
  window.addEventListener('storage', ({ key, oldValue, newValue }) => {
    if (key !== storageKey()) return;
    const [before, now] = [parse(oldValue), parse(newValue)];
    if (now !== null && now.tokens.at(-1) !== before?.tokens.at(-1)) listener(now.run);
  });
}

interface OtherTabsState {
  /** IDs of the runs that other tabs have open for writing. */
  readonly open: readonly string[];
  /** Latest ownership change: another tab took over the run with this ID, or left it. */
  readonly last: { readonly run: string; readonly how: 'taken' | 'left' } | null;
}

export const useOtherTabs = create<OtherTabsState>()(() => ({ open: [], last: null }));

/** Broadcast between tabs: `who` asks which runs are open, and `has` replies with a run ID. */
type TabMessage = { readonly who: true } | { readonly has: string };

const tabs: { channel: BroadcastChannel | null } = { channel: null };

/**
 * Starts tracking other tabs. The channel closes on `pagehide`, because an incoming message would evict the page from the back/forward
 * cache.
 */
export function watchOtherTabs(): void {
  listen();
  window.addEventListener('pagehide', () => {
    tabs.channel?.close();
    tabs.channel = null;
  });
  window.addEventListener('pageshow', ({ persisted }) => {
    if (persisted) listen();
  });
  onOtherTabClosed((run) => useOtherTabs.setState({ last: { run, how: 'left' } }));
}

function listen(): void {
  try {
    tabs.channel = new BroadcastChannel(`synod ${appBasePath()} tabs`);
  } catch {
    return; // BroadcastChannel is missing or blocked, so no run is marked as open elsewhere.
  }
  tabs.channel.onmessage = ({ data }: MessageEvent<TabMessage>) => {
    const { run } = useRunState.getState();
    if ('has' in data) useOtherTabs.setState(({ open }) => ({ open: [...open.filter((id) => id !== data.has), data.has] }));
    else if (run !== null && !run.readOnly) tabs.channel?.postMessage({ has: run.id } satisfies TabMessage);
  };
}

export function queryOtherTabs(): void {
  useOtherTabs.setState({ open: [] });
  tabs.channel?.postMessage({ who: true } satisfies TabMessage);
}

/** Switches to read-only after another tab has taken over this tab's run. */
export function handleRunTakenOver(): void {
  const { run } = useRunState.getState();
  if (run !== null) useOtherTabs.setState({ last: { run: run.id, how: 'taken' } });
  void engine.restart({ look: true }).catch(() => undefined);
}

/** Takes write ownership of the run. The previous owner's tab becomes read-only. */
export const takeOverRun = (): Promise<void> => engine.restart({ take: true }).catch(() => undefined);

/**
 * Returns the displayed position of a live, playing run, or null. A paused run is already stored up to the displayed event, and a past
 * position is restored from the URL.
 */
export function currentPlaybackPosition(): LastViewedPosition | null {
  const { run, live, playing } = useRunState.getState();
  const branch = run?.branches.find((b) => b.current);
  return run === null || branch === undefined || !live || !playing
    ? null
    : { session: run.session, branch: branch.id, at: Math.floor(virtualNow()) };
}

/**
 * Stops the engine on `pagehide`, so that other tabs do not wait for its locks. After a back/forward cache restore, the engine restarts
 * from storage and advances to the last displayed position.
 */
export function watchPageLifecycle(): void {
  if (standalonePageData !== null) return;
  const savePosition = (isUnloading: boolean): void => {
    const { run } = useRunState.getState();
    if (run !== null && !run.readOnly) rememberPlaybackPosition(run, currentPlaybackPosition(), isUnloading);
  };
  window.addEventListener('pagehide', () => {
    savePosition(true);
    engine.leave();
  });
  window.addEventListener('pageshow', ({ persisted }) => {
    if (persisted) void restoreAfterPageShow();
  });
  // On phones, a page closed from the app switcher receives no further events.
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'hidden' && useRunState.getState().engine === 'ready') savePosition(false);
  });
}

async function restoreAfterPageShow(): Promise<void> {
  const { playing, speed } = useRunState.getState();
  await engine.restart();
  if (playing && useUiState.getState().playOnStart) await engine.request('play', { speed });
}
