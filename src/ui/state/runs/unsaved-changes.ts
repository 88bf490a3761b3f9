// Tracks whether the open run has unsaved changes, and asks before they are lost.
import { create } from 'zustand';
import { formatInteger, formatWordList } from '../../../base/index.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { useRunState } from '../engine/run-state.ts';
import { selectStorageStatus } from '../persistence/storage-status.ts';

type ReplaceRunChoice = 'keep' | 'save-first' | 'replace';

interface ReplacePromptState {
  /** Pending confirmation, or null. `what` names the replacement, and `loses` describes the unsaved changes. */
  readonly question: { readonly what: string; readonly loses: string; readonly answer: (a: ReplaceRunChoice) => void } | null;
  /** Fingerprint of the run when it was last saved to a file. */
  readonly savedFingerprint: string;
}

export const useReplaceRunPrompt = create<ReplacePromptState>()(() => ({ question: null, savedFingerprint: '' }));

/** Fingerprint of a run's user content. Excludes playback progress, which is reproducible. */
const contentFingerprint = ({ session, acts, branches, title, author, notes, privateNotes, bookmarks, lecture }: RunViewModel): string =>
  JSON.stringify([session, acts, branches.map((b) => [b.id, b.name]), title, author, notes, privateNotes, bookmarks, lecture]);

export function markRunSaved(): void {
  const { run } = useRunState.getState();
  if (run !== null) useReplaceRunPrompt.setState({ savedFingerprint: contentFingerprint(run) });
}

/** Describes the user's unsaved changes, or returns '' if there are none. A run that was only played is reproducible and has none. */
export function describeUnsavedChanges(run: RunViewModel | null, saved: string): string {
  if (run === null || run.readOnly || contentFingerprint(run) === saved) return '';
  const hasAnnotations = run.author !== '' || run.notes !== '' || run.privateNotes !== undefined || run.bookmarks.length > 0;
  if (run.acts === 0 && run.branches.length < 2 && !hasAnnotations) return '';
  const parts = [`${formatInteger(run.tipEvent)} events`];
  if (run.acts > 0) parts.push('your actions');
  if (hasAnnotations) parts.push('your notes and lecture steps');
  if (run.branches.length > 1) parts.push(`${run.branches.length} branches`);
  return formatWordList(parts);
}

function describeUnstoredChanges(): string {
  const state = useRunState.getState();
  if (state.run?.storage.kind !== 'memory' || selectStorageStatus(state) === 'temporary') return '';
  return describeUnsavedChanges(state.run, useReplaceRunPrompt.getState().savedFingerprint);
}

/** Makes the browser ask before it leaves a run whose changes are only in memory. */
export function confirmLeavingUnsavedRun(): void {
  window.addEventListener('beforeunload', (event) => {
    if (describeUnstoredChanges() !== '') event.preventDefault();
  });
}

/** Resolves with the user's answer, or immediately with 'replace' if nothing would be lost. */
export function confirmReplaceRun(what: string): Promise<ReplaceRunChoice> {
  const loses = describeUnstoredChanges();
  if (loses === '') return Promise.resolve('replace');
  return new Promise((resolve) => {
    const answer = (a: ReplaceRunChoice): void => {
      useReplaceRunPrompt.setState({ question: null });
      resolve(a);
    };
    useReplaceRunPrompt.setState({ question: { what, loses, answer } });
  });
}
