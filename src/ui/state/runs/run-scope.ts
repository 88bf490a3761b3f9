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

let dialogKeepers = 0;

/** Whether a run that opens now leaves the dialogs open. */
export const keepsDialog = (): boolean => dialogKeepers > 0;

/** For a run that opens by itself, such as that of the page's address or a preview. The user's dialogs stay open. */
export function keepDialogDuring<T>(open: () => Promise<T>): Promise<T> {
  dialogKeepers++;
  return open().finally(() => dialogKeepers--);
}

/** Opens a command's dialog. It waits for a run that is still opening, if that run would close it. */
export async function openDialogAfterTransitions(dialog: DialogName): Promise<void> {
  if (keepsDialog() || useRunState.getState().engine !== 'ready') return openDialog(dialog);
  return afterTransitions(() => Promise.resolve(openDialog(dialog)));
}

/** `oldNotices` were visible before the new run began to open. Any later notice is about the new run and stays. */
export function endRunScope(oldNotices: readonly PageNotice[]): void {
  // The palette stays open, because the rest of a query that is being typed would otherwise trigger letter shortcuts.
  if (useUiState.getState().dialog !== 'palette' && !keepsDialog()) closeDialog();
  useUiState.setState({ selection: null, hoverCommand: '', hoverFlight: null, logFirst: null, recordAnchors: [], selectedRecord: null });
  useUrlParams.setState({}, true);
  useRunState.setState(({ notices }) => ({
    notices: notices.filter((n) => isAboutUserData(n) || n.progress !== undefined || !oldNotices.includes(n)),
  }));
  for (const reset of resets) reset();
}
