// Asks whether to share the student or the teacher copy, for actions that have no dialog of their own.
import { create } from 'zustand';
import type { PrivateContent } from '../../core/scenario/student-copy.ts';
import { scopeToRun } from './run-scope.ts';
import type { SharedCopy } from './shared-copy.ts';

export interface AudiencePrompt {
  readonly title: string;
  readonly confirmLabel: string;
  readonly privateContent: readonly PrivateContent[];
  /** Runs within the user's click, so it may write to the clipboard. */
  readonly share: (copy: SharedCopy) => void | Promise<void>;
  /** Runs if the dialog cannot be shown. */
  readonly onError?: () => void;
}

export const useAudiencePrompt = create<{ readonly prompt: AudiencePrompt | null }>()(() => ({ prompt: null }));

export const closeAudiencePrompt = (): void => useAudiencePrompt.setState({ prompt: null });

scopeToRun(closeAudiencePrompt);

/** Shares at once if the copies are equal. */
export async function chooseCopy(prompt: AudiencePrompt): Promise<void> {
  if (prompt.privateContent.length > 0) useAudiencePrompt.setState({ prompt });
  else await prompt.share({ audience: 'students', privateContent: [] });
}
