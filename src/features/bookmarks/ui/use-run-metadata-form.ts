// Form state for a run's title, author and notes. Several forms and tabs edit these fields, so a form holds only its own unsaved text.
import { useState } from 'react';
import { cleanTypedLine, cleanTypedText } from '../../../core/scenario/typed-text.ts';
import { saveRunMetadata } from '../state/bookmarks.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { useAutosave } from '../../../ui/kit/use-autosave.ts';
import { getPermissions } from '../../../ui/state/page/permissions.ts';

export type RunMetadataFields = Pick<RunViewModel, 'title' | 'author' | 'notes' | 'privateNotes'>;

interface RunMetadataForm {
  readonly values: RunMetadataFields;
  readonly change: (fields: Partial<RunMetadataFields>) => void;
  /** Saves pending edits immediately, then resets the form to the stored values. */
  readonly commit: () => Promise<void>;
}

/** A file can have line separators, which a browser may draw without any width. */
const toShownFields = ({ title, author, notes, privateNotes }: RunMetadataFields): RunMetadataFields => ({
  title: cleanTypedLine(title),
  author: cleanTypedLine(author),
  notes: cleanTypedText(notes),
  ...(privateNotes !== undefined && { privateNotes: cleanTypedText(privateNotes) }),
});

export function useRunMetadataForm(run: RunViewModel): RunMetadataForm {
  const [typed, setTyped] = useState<Partial<RunMetadataFields>>({});
  const save = async ({ title, author, notes, privateNotes }: Partial<RunMetadataFields>): Promise<boolean> => {
    const now = useRunState.getState().run;
    if (now === null || now.session !== run.session || !getPermissions().mayEditRun) return false;
    return saveRunMetadata(now, title ?? now.title, author ?? now.author, notes ?? now.notes, privateNotes);
  };
  const isClean = Object.keys(typed).length === 0;
  useAutosave(typed, (fields) => void (isClean || save(fields)));
  return {
    values: { ...toShownFields(run), ...typed },
    change: (fields: Partial<RunMetadataFields>) => {
      // Save on the first keystroke: a run that the user has annotated is never evicted from storage.
      if (isClean) void save(fields);
      setTyped((before) => ({ ...before, ...fields }));
    },
    commit: async () => {
      if (!isClean && (await save(typed))) setTyped((now) => (now === typed ? {} : now));
    },
  };
}
