// Tracks whether the open run has unsaved changes, and asks before they are lost.
import { create } from 'zustand';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { useRunState } from '../engine/run-state.ts';
import { selectStorageStatus } from '../persistence/storage-status.ts';

type ReplaceRunChoice = 'keep' | 'save-first' | 'replace';

interface ReplacePromptState {
  /** Pending confirmation, or null. `what` names the replacement. */
  readonly question: { readonly what: string; readonly answer: (a: ReplaceRunChoice) => void } | null;
  /** Fingerprint of the run when it was last saved to a file. */
  readonly savedFingerprint: string;
}

export const useReplaceRunPrompt = create<ReplacePromptState>()(() => ({ question: null, savedFingerprint: '' }));

const contentFingerprint = ({ session, work }: RunViewModel): string => JSON.stringify([session, work]);

export function markRunSaved(): void {
  const { run } = useRunState.getState();
  if (run !== null) useReplaceRunPrompt.setState({ savedFingerprint: contentFingerprint(run) });
}

/** A run that was only played is reproducible, and has no work to lose. */
export function hasUnsavedWork(): boolean {
  const { run } = useRunState.getState();
  return run !== null && run.touched && !run.readOnly && contentFingerprint(run) !== useReplaceRunPrompt.getState().savedFingerprint;
}

function hasUnstoredWork(): boolean {
  const state = useRunState.getState();
  return state.run?.storage.kind === 'memory' && selectStorageStatus(state) !== 'temporary' && hasUnsavedWork();
}

/** Makes the browser ask before it leaves a run whose changes are only in memory. */
export function confirmLeavingUnsavedRun(): void {
  window.addEventListener('beforeunload', (event) => {
    if (hasUnstoredWork()) event.preventDefault();
  });
}

/** Resolves with the user's answer, or immediately with 'replace' if nothing would be lost. */
export function confirmReplaceRun(what: string): Promise<ReplaceRunChoice> {
  if (!hasUnstoredWork()) return Promise.resolve('replace');
  return new Promise((resolve) => {
    const answer = (a: ReplaceRunChoice): void => {
      useReplaceRunPrompt.setState({ question: null });
      resolve(a);
    };
    useReplaceRunPrompt.setState({ question: { what, answer } });
  });
}
