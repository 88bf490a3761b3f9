// Form state for a run's title, author and notes. Several forms and tabs edit these fields, so a form holds only its own unsaved text.
import { useState } from 'react';
import { keepAbout } from '../../../ui/state/bookmarks.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import type { RunFrame } from '../../../runtime/host/protocol.ts';
import { useTyped } from './use-typed.ts';

export type AboutFields = Pick<RunFrame, 'title' | 'author' | 'notes'>;

interface AboutForm {
  readonly values: AboutFields;
  readonly change: (fields: Partial<AboutFields>) => void;
  /** Saves at once. Afterwards the form shows the stored values again. */
  readonly commit: () => Promise<void>;
}

export function useAbout(run: RunFrame): AboutForm {
  const [typed, setTyped] = useState<Partial<AboutFields>>({});
  const save = async ({ title, author, notes }: Partial<AboutFields>): Promise<boolean> => {
    const now = useRunState.getState().run;
    if (now === null || now.session !== run.session || now.readOnly) return false;
    return keepAbout(now, title ?? now.title, author ?? now.author, notes ?? now.notes);
  };
  const isClean = Object.keys(typed).length === 0;
  useTyped(typed, (fields) => void (isClean || save(fields)));
  return {
    values: { title: run.title, author: run.author, notes: run.notes, ...typed },
    change: (fields) => {
      // The first keystroke is saved at once, which protects the run from eviction.
      if (isClean) void save(fields);
      setTyped((before) => ({ ...before, ...fields }));
    },
    commit: async () => {
      if (!isClean && (await save(typed))) setTyped((now) => (now === typed ? {} : now));
    },
  };
}
