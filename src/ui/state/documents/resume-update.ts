// Completes the update of a run that has just opened: an earlier attempt, or a run whose update was interrupted.
import { errorMessageOf } from '../../../base/index.ts';
import { frameSource } from '../engine/frame-source.ts';
import { useRunState } from '../engine/run-state.ts';
import { listLecturesWithRun } from '../lecture/stored-lectures.ts';
import { showNotice } from '../page/notices.ts';
import { endRunScope, keepDialogDuring } from '../runs/run-scope.ts';
import { announceUpdate } from './announce-update.ts';
import { enqueueDocumentTask } from './open-document.ts';
import { completeUpdate } from './update-run.ts';

/** A run that another tab owns is left to that tab. */
export const resumeUpdate = (): Promise<void> =>
  enqueueDocumentTask(async () => {
    const { run } = useRunState.getState();
    if (run === null || run.readOnly) return;
    try {
      const results = [await frameSource.holdDuring(() => completeUpdate(run.id))];
      for (const part of listLecturesWithRun(run.id).flatMap(({ parts }) => parts)) results.push(await completeUpdate(part));
      const updates = results.filter((update) => update !== null);
      if (updates.every(({ outcome }) => outcome === 'unchanged')) return;
      await keepDialogDuring(() => Promise.resolve(endRunScope([])));
      announceUpdate(run.id, updates);
    } catch (error) {
      const text = `Its update could not be applied. ${errorMessageOf(error)} Reload the page to try again.`;
      showNotice({ id: 'correction', tone: 'error', title: 'This copy is out of date', text });
    }
  });
