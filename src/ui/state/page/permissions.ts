// Decides what the page may do in its current mode. Code that asks "is this permitted?" reads a permission here. Only code that chooses a
// layout tests the modes themselves. What an assignment forbids is in locks.ts.
import { useRunState, type RunState } from '../engine/run-state.ts';
import { standalonePageData } from '../sharing/standalone.ts';
import { useUiState, type UiState } from '../ui-state.ts';

export interface PageMode extends Pick<UiState, 'lecture' | 'embed'> {
  /** Whether the page is a saved web page. */
  readonly isStandalone: boolean;
  /** Whether a run is open and in IndexedDB. */
  readonly isRunStored: boolean;
  /** Whether another tab owns the open run, or no run is open. */
  readonly isRunReadOnly: boolean;
}

export interface PagePermissions {
  /**
   * A received file or link continues the user's copy of it. Otherwise it opens as a new run and gets no record: each embedded frame shows
   * its own copy, and a saved web page stores nothing.
   */
  readonly keepsCopies: boolean;
  /** Answers to a lecture's questions are stored and restored. In front of a class, every question starts unanswered. */
  readonly keepsAnswers: boolean;
  /** Synod may interrupt the user with a question. No dialog may appear while presenting. */
  readonly mayAsk: boolean;
  /** Notices may introduce the run or suggest what to do next. In an embedded page, they would cover the board. */
  readonly showsAdvice: boolean;
  /** The window may show private notes. The class sees the audience view. */
  readonly showsPrivateNotes: boolean;
  /** A screen reader may read private notes. The class may hear the presenter's screen reader, also with two screens. */
  readonly announcesPrivateNotes: boolean;
  /** Navigation adds history entries. An embedded page shares its history with the slides around it, and a lecture has its own navigation. */
  readonly addsHistory: boolean;
  /** Buttons may lead to the editors for code and captions. An embedded page and the audience view have no editors. */
  readonly offersEditors: boolean;
  /** The window takes input and sends requests to an engine. The projector only mirrors the presenter's window. */
  readonly controlsRun: boolean;
  /** The page has a list of stored runs and lectures. */
  readonly storesRuns: boolean;
  /** Exports may be PDF or PowerPoint files. A saved web page omits the libraries that write them. */
  readonly exportsDocuments: boolean;
  /** The open run can be opened again by its ID after another run has replaced it. */
  readonly mayReopenRun: boolean;
  /** The open run's title, notes, bookmarks and branches may be changed. */
  readonly mayEditRun: boolean;
}

export function permissionsOf({ lecture, embed, isStandalone, isRunStored, isRunReadOnly }: PageMode): PagePermissions {
  const isPresenting = lecture !== 'off';
  const isAudienceView = lecture === 'hall' || lecture === 'projector';
  const controlsRun = lecture !== 'projector';
  const keepsCopies = !embed && !isStandalone;
  return {
    keepsCopies,
    keepsAnswers: keepsCopies && !isPresenting,
    mayAsk: !isPresenting,
    showsAdvice: !embed,
    showsPrivateNotes: !isAudienceView,
    announcesPrivateNotes: !isPresenting,
    addsHistory: !embed && !isPresenting,
    offersEditors: !embed && !isAudienceView,
    controlsRun,
    storesRuns: !isStandalone,
    exportsDocuments: !isStandalone,
    mayReopenRun: isRunStored,
    mayEditRun: controlsRun && !isRunReadOnly,
  };
}

export const getPermissions = (
  { lecture, embed }: Pick<UiState, 'lecture' | 'embed'> = useUiState.getState(),
  { run }: Pick<RunState, 'run'> = useRunState.getState(),
): PagePermissions =>
  permissionsOf({
    lecture,
    embed,
    isStandalone: standalonePageData !== null,
    isRunStored: run?.storage.kind === 'indexeddb',
    isRunReadOnly: run?.readOnly ?? true,
  });

export function usePermission(name: keyof PagePermissions): boolean {
  const [lecture, embed] = [useUiState((ui) => ui.lecture), useUiState((ui) => ui.embed)];
  return useRunState((state) => getPermissions({ lecture, embed }, state)[name]);
}
