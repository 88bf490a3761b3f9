// Discards the results and notices of a run when another run replaces it. open-run.ts ends the scope after each successful open.
import type { DialogName } from '../feature-registry.ts';
import { useRunState, type PageNotice } from '../engine/run-state.ts';
import { isAboutUserData } from '../page/notices.ts';
import { afterTransitions } from '../playback/transitions.ts';
import { closeDialog, openDialog, useUiState } from '../ui-state.ts';
import { useUrlParams } from '../sharing/url-params.ts';

export interface RunScope {
  /** Keeps the state while `open` runs. For a result that opens a run itself, such as a counterexample. */
  readonly keepDuring: <T>(open: () => Promise<T>) => Promise<T>;
}

const resets = new Set<() => void>();

/** Calls `reset` whenever another run has opened. `reset` must cancel the feature's job and clear its result. */
export function scopeToRun(reset: () => void): RunScope {
  let keepCount = 0;
  resets.add(() => {
    if (keepCount === 0) reset();
  });
  return {
    keepDuring: (open) => {
      keepCount++;
      return open().finally(() => keepCount--);
    },
  };
}

let keepsDialog = false;

/** For opening the page's own address. A dialog that the user opens before that run has loaded belongs to no run, and stays open. */
export function keepDialogDuring<T>(open: () => Promise<T>): Promise<T> {
  keepsDialog = true;
  return open().finally(() => (keepsDialog = false));
}

/** Opens a command's dialog. A run that is still opening would close it, so the dialog waits for that run, unless the page is starting. */
export async function openDialogAfterTransitions(dialog: DialogName): Promise<void> {
  if (keepsDialog || useRunState.getState().engine !== 'ready') return openDialog(dialog);
  return afterTransitions(() => Promise.resolve(openDialog(dialog)));
}

/** `oldNotices` were visible before the new run began to open. Any later notice is about the new run and stays. */
export function endRunScope(oldNotices: readonly PageNotice[]): void {
  // The palette stays open, because the rest of a query that is being typed would otherwise trigger letter shortcuts.
  if (useUiState.getState().dialog !== 'palette' && !keepsDialog) closeDialog();
  useUiState.setState({ selection: null, hoverCommand: '', hoverFlight: null, logFirst: null, recordAnchors: [], selectedRecord: null });
  useUrlParams.setState({}, true);
  useRunState.setState(({ notices }) => ({
    notices: notices.filter((n) => isAboutUserData(n) || n.progress !== undefined || !oldNotices.includes(n)),
  }));
  for (const reset of resets) reset();
}
