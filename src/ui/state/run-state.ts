// Latest state reported by the engine worker, and queries on it. Animations at 60 Hz read `frame-source.ts` instead.
import { create } from 'zustand';
import type { ACTION_GROUPS } from '../../core/scenario/allowed-actions.ts';
import type { ConfigFieldName } from '../../core/sim/types.ts';
import type { EventNumber } from '../../base/index.ts';
import type { ProtocolUiStrings } from '../../core/narration/protocol-texts.ts';
import { isFrozenEngine } from '../../core/sim/engines.ts';
import type { Frame } from '../../core/view/frame.ts';
import { protocolUiTextsOf } from '../../protocols/catalog.ts';
import type { BookmarkViewModel, BranchViewModel, Notice, RunLoadProgress, RunViewModel } from '../../runtime/host/protocol.ts';
import { makeThrottle } from './throttle.ts';

export interface RunOpeningStatus extends RunLoadProgress {
  /** Estimated time remaining, or null if not known yet. */
  readonly leftMillis: number | null;
}

export interface NoticeAction {
  readonly label: string;
  readonly run: () => void;
}

/** A notice with an optional action button. A notice with an action stays until dismissed. */
export interface PageNotice extends Omit<Notice, 'tone'> {
  /** Defaults to `info`. */
  readonly tone?: Notice['tone'];
  readonly action?: NoticeAction | undefined;
  readonly otherActions?: readonly NoticeAction[];
  /** Moves the notice into an open dialog, which would otherwise cover it. */
  readonly showsInDialog?: boolean;
}

/** What a control needs to be usable: an assignment's group of actions, a setting, or only a run that is not read-only. */
type Permission = keyof typeof ACTION_GROUPS | ConfigFieldName | 'editing';
export type Permissions = Permission | readonly Permission[];

export interface RunState {
  /** View of the simulation at the playhead. Null until the engine sends its first update. */
  readonly frame: Frame | null;
  readonly run: RunViewModel | null;
  /** Version of the earlier engine that executes the run. Null for the current engine, or if not known yet. */
  readonly earlierEngine: number | null;
  readonly playing: boolean;
  /** Playback speed in virtual seconds per real second. 0.05 is 1/20 of real time. */
  readonly speed: number;
  /** Achieved speed if this machine cannot reach `speed`, otherwise null. */
  readonly trueSpeed: number | null;
  /** True if the playhead is at the tip of the branch, where playing generates new events. */
  readonly live: boolean;
  readonly notices: readonly PageNotice[];
  /** Null unless a run is being opened. */
  readonly opening: RunOpeningStatus | null;
  /** Number of unfinished requests to open another run. While it is above 0, the stores may describe either run. */
  readonly pendingOpens: number;
  /** 'lost': the worker crashed and is restarting. 'stopped': the worker crashed too often or could not start. */
  readonly engine: 'starting' | 'ready' | 'lost' | 'stopped';
  /** Reason that the engine is lost or stopped. */
  readonly why: string;
  /** What the assignment at the playhead does not allow, with the reasons. */
  readonly locks?: Readonly<Partial<Record<Permission, string>>>;
  /** The way back to the run from which “Break this line” derived the run with the ID `of`. */
  readonly original?: { readonly of: string; readonly open: () => void };
}

/** Slow enough that the user can follow a message across the cluster diagram. */
export const DEFAULT_PLAYBACK_SPEED = 0.05;

/** The oldest notice is dropped beyond this limit. */
const MAX_NOTICES = 6;

export const useRunState = create<RunState>()(() => ({
  frame: null,
  run: null,
  earlierEngine: null,
  playing: false,
  speed: DEFAULT_PLAYBACK_SPEED,
  trueSpeed: null,
  live: true,
  notices: [],
  opening: null,
  pendingOpens: 0,
  engine: 'starting',
  why: '',
}));

/** Returns the run's engine version if that engine is frozen and so lacks the newer features, otherwise null. */
export const useFrozenEngine = (): number | null => useRunState(({ earlierEngine: v }) => (v !== null && isFrozenEngine(v) ? v : null));

export const isOnFrozenEngine = ({ earlierEngine } = useRunState.getState()): boolean =>
  earlierEngine !== null && isFrozenEngine(earlierEngine);

/** Returns the reason why a control must be disabled, if there is one. */
export function findLock({ run, locks }: RunState, needs: Permissions | undefined): string | undefined {
  if (needs === undefined) return undefined;
  if (run?.readOnly === true) return 'This run is read-only because it is open in another tab.';
  return [needs]
    .flat()
    .map((permission) => locks?.[permission])
    .find(Boolean);
}

export const useLock = (needs: Permissions | undefined): string | undefined => useRunState((s) => findLock(s, needs));

/** Shows a notice, replacing any notice with the same ID. */
export function showNotice(notice: PageNotice): void {
  useRunState.setState((state) => ({ notices: [...state.notices.filter((n) => n.id !== notice.id), notice].slice(-MAX_NOTICES) }));
}

export function dismissNotice(id: string): void {
  useRunState.setState((state) => ({ notices: state.notices.filter((n) => n.id !== id) }));
}

const RELOAD_ACTION = { label: 'Reload the page', run: () => location.reload() };
const reportedLoadErrors = new Set<unknown>();

/** Reports that code could not be loaded on demand. A new deployment removes the files of the build that this tab runs. */
export function reportLoadError(error: Error): void {
  reportedLoadErrors.add(error);
  showNotice({
    id: 'load-error',
    tone: 'error',
    title: 'Part of the page could not be loaded',
    text: 'Synod may have been updated, or the server cannot be reached. Reload the page, and then try again.',
    action: RELOAD_ACTION,
    showsInDialog: true,
  });
}

export function reportDisplayError(error: unknown): void {
  console.error(error);
  if (reportedLoadErrors.has(error)) return;
  showNotice({
    id: 'display-error',
    tone: 'error',
    title: 'Part of the page could not be shown',
    text: `Your run is not affected. ${String(error)}`,
    action: RELOAD_ACTION,
  });
}

export const currentBranchKey = (run: Pick<RunViewModel, 'session' | 'branches'> | null): string =>
  run === null ? '' : `${run.session} ${run.branches.find((b) => b.current)?.id ?? ''}`;

export const useProtocolTexts = (): ProtocolUiStrings => useRunState((s) => protocolUiTextsOf(s.frame?.config));

/** Like `useProtocolTexts`, for use outside React components. */
export const currentProtocolTexts = (): ProtocolUiStrings => protocolUiTextsOf(useRunState.getState().frame?.config);

const INTERVAL_MS = 300;

/** Calls `refresh` shortly after the run changes or the playhead moves. Returns a function that stops watching. */
export function watchRun(refresh: () => void): () => void {
  const throttle = makeThrottle(refresh, INTERVAL_MS);
  const unsubscribe = useRunState.subscribe((now, before) => {
    if (now.run !== before.run || now.frame?.event !== before.frame?.event) throttle.schedule();
  });
  return () => {
    unsubscribe();
    throttle.cancel();
  };
}

type Run = Pick<RunViewModel, 'bookmarks' | 'branches'>;

/** The current path is the current branch, plus each ancestor up to the fork. Maps each branch on it to its last event on that path. */
function currentPathOf(branches: readonly BranchViewModel[]): ReadonlyMap<number, EventNumber> {
  const path = new Map<number, EventNumber>();
  let limit = Infinity;
  for (let b = branches.find((x) => x.current); b !== undefined; b = branches.find((x) => x.id === b!.parent)) {
    if (path.has(b.id)) break;
    path.set(b.id, limit);
    limit = Math.min(limit, b.forkEvent);
  }
  return path;
}

export const isOnCurrentBranchPath = ({ branches }: Run, { branch, event }: Pick<BookmarkViewModel, 'branch' | 'event'>): boolean =>
  event <= (currentPathOf(branches).get(branch) ?? -1);

/** Returns the bookmarks on the current branch and on its ancestors up to each fork, in event order. */
export function bookmarksOnBranchPath({ bookmarks, branches }: Run): readonly BookmarkViewModel[] {
  const path = currentPathOf(branches);
  return bookmarks.filter((b) => b.event <= (path.get(b.branch) ?? -1)).sort((a, b) => a.event - b.event);
}

/** Returns the bookmarks that are only on other branches. */
export function bookmarksOnOtherBranches(run: Run): readonly BookmarkViewModel[] {
  const onPath = new Set(bookmarksOnBranchPath(run));
  return run.bookmarks.filter((b) => !onPath.has(b));
}

export const bookmarkAt = (run: Run, event: EventNumber): BookmarkViewModel | undefined =>
  bookmarksOnBranchPath(run).find((b) => b.event === event);

/** Returns the next or previous bookmark in the current branch's history, relative to `event`. */
export function findAdjacentBookmark(run: Run, event: EventNumber, direction: 1 | -1): BookmarkViewModel | undefined {
  const path = bookmarksOnBranchPath(run);
  return direction === 1 ? path.find((b) => b.event > event) : path.findLast((b) => b.event < event);
}

/** Returns the bookmark that appears to hold an assignment. Only `parseAssignment` can tell for certain. */
export const assignedBookmark = (run: RunViewModel | null): BookmarkViewModel | undefined =>
  run?.bookmarks.find((b) => /^goal +\S/m.test(b.text));
