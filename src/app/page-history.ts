// Records the page's place in the browser's history, and reports Back, Forward and edits of the address to the router. Opening a run, a
// lesson, a dialog or a phone sheet adds an entry. Playing and stepping only update the current entry.
import { isPhoneLayout } from '../ui/kit/layout-mode.ts';
import { useOpenDialogs } from '../ui/state/page/open-dialogs.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { makeThrottle } from '../ui/state/page/throttle.ts';
import { useDialogFragments, useUrlParams } from '../ui/state/sharing/url-params.ts';
import { nextHistoryEntry, parseHistoryEntry, shouldSkipHistoryEntry, type HistoryEntry, type PagePlace } from './history-entry.ts';
import { useOpeningLink } from './opening-link.ts';
import { formatPageAddress, formatPageHash, OPENING_PAGE_TITLE, updatePageTitle } from './url-sync.ts';
import { useEditorNavigation } from '../addons/build-paxos/state/editor-navigation.ts';
import { useOpenCourseItem } from '../addons/classroom/learn/state/open-item.ts';
import { useOpenLecture } from '../ui/state/lecture/open-lecture.ts';
import { hasPlayheadMoved } from '../core/view/board/sequence.ts';
import { getPermissions } from '../ui/state/page/permissions.ts';

/** Browsers reject more than 100 URL updates in 30 seconds. */
const PLAYBACK_UPDATE_INTERVAL_MS = 700;

/** Stands for a dialog that a component opens from its own state. Back closes such a dialog, but Forward cannot reopen it. */
const UNNAMED_DIALOG = 'unnamed';

export interface NavigationHandlers {
  /** Opens the address at page load. `entry` is the browser's saved history state, or null if there is none, as for a link. */
  readonly load: (hash: string, entry: HistoryEntry | null) => Promise<boolean>;
  readonly followLink: (hash: string) => Promise<unknown>;
  readonly restore: (to: HistoryEntry, from: HistoryEntry) => Promise<void>;
}

export function currentPlace(): PagePlace {
  const { lesson, dialog, drawer } = useUiState.getState();
  return {
    run: useRunState.getState().run?.id ?? '',
    lesson,
    dialog: dialog ?? (useOpenDialogs.getState().closers.length > 0 ? UNNAMED_DIALOG : null),
    sheet: drawer !== null && isPhoneLayout() ? drawer : null,
  };
}

export const wasWrittenByThisPage = ({ pageLoad }: HistoryEntry): boolean => pageLoad === performance.timeOrigin;

/** Gives a link an entry. The link is the entry's position until it has opened, because it may hold the only copy of a run. */
function adoptLink(index: number): HistoryEntry {
  const entry: HistoryEntry = { index, pageLoad: performance.timeOrigin, openedBy: 'link', place: currentPlace(), position: location.hash };
  history.replaceState(entry, '');
  return entry;
}

class PageHistory {
  readonly #handlers: NavigationHandlers;
  #entry: HistoryEntry;
  /** Navigations run one at a time. */
  #navigation: Promise<unknown> = Promise.resolve();
  #pendingNavigations = 0;
  /** True until the result of a navigation is recorded. That result belongs to the entry that the browser has already selected. */
  #isArriving = true;
  /** Waits for the end of the current task, in which a feature may change several stores. */
  readonly recordSoon = makeThrottle(() => this.#record(), 0).schedule;
  readonly recordLater = makeThrottle(() => this.#record(), PLAYBACK_UPDATE_INTERVAL_MS).schedule;
  /** Saves the playhead for a reload. An address that kept changing would flood a screen reader with events. */
  readonly recordPlayback = makeThrottle(() => this.#record({ keepsAddress: true }), PLAYBACK_UPDATE_INTERVAL_MS).schedule;

  constructor(handlers: NavigationHandlers, entry: HistoryEntry) {
    this.#handlers = handlers;
    this.#entry = entry;
  }

  enqueue<T>(navigate: () => Promise<T>): Promise<T> {
    this.#pendingNavigations++;
    this.#isArriving = true;
    const result = this.#navigation.then(navigate).finally(() => {
      this.#pendingNavigations--;
      this.#record();
    });
    this.#navigation = result.catch(() => undefined);
    return result;
  }

  /** Handles a change of the browser's current entry. Returns false if there was none. */
  handleNavigation(): boolean {
    const [from, to] = [this.#entry, parseHistoryEntry(history.state)];
    if (to?.index === from.index) return false;
    const { hash } = location;
    this.#entry = to ?? adoptLink(from.index + 1);
    if (to === null) void this.enqueue(() => this.#handlers.followLink(hash));
    else if (shouldSkipHistoryEntry(from, to, currentPlace())) history.back();
    else {
      // Close dialogs at once, because an earlier navigation may be waiting for a confirmation.
      if (to.place.dialog !== currentPlace().dialog) for (const close of useOpenDialogs.getState().closers) close();
      void this.enqueue(() => this.#handlers.restore(to, from));
    }
    return true;
  }

  #record({ keepsAddress = false } = {}): void {
    // A timer can fire after the browser has changed its entry and before the event that reports the change.
    if (this.handleNavigation()) return;
    const opensLink = useOpeningLink.getState().isOpening;
    // A pasted link gets its entry later, and the current entry must keep its title.
    if (opensLink && this.#isArriving) document.title = OPENING_PAGE_TITLE;
    const isOpening = useRunState.getState().pendingOpens > 0 || opensLink;
    const position = formatPageHash();
    if (this.#pendingNavigations > 0 || isOpening || position === null) return;
    const place = currentPlace();
    const isReplaced = place.run !== this.#entry.place.run && this.#entry.place.run === useEditorNavigation.getState().replacedRun;
    const next =
      this.#isArriving || isReplaced || !getPermissions().addsHistory ? { ...this.#entry, place } : nextHistoryEntry(this.#entry, place);
    const entry = { ...next, position, pageLoad: performance.timeOrigin };
    const address = formatPageAddress() ?? position;
    if (entry.index > this.#entry.index) history.pushState(entry, '', address);
    else if (keepsAddress) history.replaceState(entry, '');
    else if (address !== location.hash || JSON.stringify(entry) !== JSON.stringify(this.#entry)) history.replaceState(entry, '', address);
    this.#entry = entry;
    this.#isArriving = false;
    updatePageTitle();
  }
}

/** Opens the page's address, then keeps the history in sync. Resolves to the result of `handlers.load`. */
export function startPageHistory(handlers: NavigationHandlers): Promise<boolean> {
  const [{ hash }, stored] = [location, parseHistoryEntry(history.state)];
  const pageHistory = new PageHistory(handlers, stored ?? adoptLink(0));
  const { recordSoon, recordLater, recordPlayback } = pageHistory;
  for (const event of ['popstate', 'hashchange']) window.addEventListener(event, () => pageHistory.handleNavigation());
  for (const store of [
    useUrlParams,
    useDialogFragments,
    useOpenDialogs,
    useOpeningLink,
    useOpenCourseItem,
    useEditorNavigation,
    useOpenLecture,
  ])
    store.subscribe(recordSoon);
  useUiState.subscribe((now, before) => {
    const fields = ['lesson', 'lessonAt', 'dialog', 'drawer', 'embed', 'lecture'] as const;
    if (fields.some((field) => now[field] !== before[field])) recordSoon();
  });
  useRunState.subscribe((now, before) => {
    if (now.run?.id !== before.run?.id || now.pendingOpens !== before.pendingOpens) recordSoon();
    else if (now.playing !== before.playing || now.live !== before.live || now.run?.title !== before.run?.title) recordLater();
    else if (hasPlayheadMoved(before.frame, now.frame)) (now.playing ? recordPlayback : recordLater)();
  });
  return pageHistory.enqueue(() => handlers.load(hash, stored));
}
