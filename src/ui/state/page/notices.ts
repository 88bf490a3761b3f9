// Shows and dismisses the page's notices, and decides which of them matter most.
import { useRunState, type PageNotice } from '../engine/run-state.ts';

/** Beyond this limit, the oldest notices are dropped, unless they warn of a loss. */
const MAX_NOTICES = 6;

/** IDs, up to any colon, of notices that report unsaved, lost or outdated data, or whose Undo action holds the only copy of something. */
const DATA_NOTICE_IDS =
  /^(deleted|replaced|answers|lesson-conflict|lecture-copy|content-storage|course-(copy|work)|backup-(busy|reminder)|storage-(memory|no-second|both-gone|later-gone|out-of-reach|unreadable|not-rebuilt))(:|$)/;

/** Such a notice stays when another run opens. */
export const isAboutUserData = ({ id, tone }: PageNotice): boolean =>
  DATA_NOTICE_IDS.test(id) || (tone === 'error' && (id === 'saved' || id === 'backup'));

export const warnsOfLoss = (notice: PageNotice): boolean =>
  (notice.tone ?? 'info') !== 'info' && (isAboutUserData(notice) || notice.id.startsWith('storage-') || notice.id === 'engine');

/** Shows a notice, replacing any notice with the same ID. */
export function showNotice(notice: PageNotice): void {
  useRunState.setState(({ notices }) => {
    const all = [...notices.filter((n) => n.id !== notice.id), notice];
    return { notices: all.filter((n, i) => i >= all.length - MAX_NOTICES || warnsOfLoss(n)) };
  });
}

export function dismissNotice(id: string): void {
  useRunState.setState((state) => (state.notices.some((n) => n.id === id) ? { notices: state.notices.filter((n) => n.id !== id) } : state));
}

/**
 * For the notices of a dialog that has closed. In a later dialog, they would seem to be its result. Warnings of a loss and the progress
 * of a job still show there.
 */
export function keepOutOfDialogs(shown: readonly PageNotice[]): void {
  const leaves = (notice: PageNotice): boolean => shown.includes(notice) && !warnsOfLoss(notice) && notice.progress === undefined;
  if (!shown.some(leaves)) return;
  useRunState.setState(({ notices }) => ({ notices: notices.map((n) => (leaves(n) ? { ...n, showsInDialog: false } : n)) }));
}

const TONE_RANKS = { error: 1, warning: 2, info: 3 } as const;
const rankOf = (notice: PageNotice): number => (warnsOfLoss(notice) ? 0 : TONE_RANKS[notice.tone ?? 'info']);

/** The latest notice comes first, because it answers the user's last action. The others follow by their severity. */
export function sortNotices(notices: readonly PageNotice[]): PageNotice[] {
  const latestFirst = notices.toReversed();
  return [...latestFirst.slice(0, 1), ...latestFirst.slice(1).sort((a, b) => rankOf(a) - rankOf(b))];
}

export const findLatestError = (): PageNotice | undefined => useRunState.getState().notices.findLast(({ tone }) => tone === 'error');

/** A warning of a loss stays until the user closes that very notice. */
export function dismissLatestNotice(): void {
  const latest = useRunState.getState().notices.findLast((notice) => !warnsOfLoss(notice));
  if (latest !== undefined) dismissNotice(latest.id);
}
