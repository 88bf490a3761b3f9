// Recovery actions for when the engine cannot open a run.
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { downloadText } from '../../../ui/state/sharing/download.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { showNotice } from '../../../ui/state/page/notices.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { describeStorageJobError } from './run-storage.ts';
import { currentSite, getEngineStartOptions } from '../../../ui/state/runs/tab-state.ts';

export async function downloadStoredRun(): Promise<void> {
  const run = getEngineStartOptions(useRunState.getState().run).wanted ?? null;
  try {
    const file = await runJob('rescueRun', { home: currentSite(), run });
    downloadText(file.name, file.text);
    const text = 'You can open this file in any browser to continue the run.';
    showNotice({ id: 'saved', title: `Saved as ${file.name}`, text });
  } catch (error) {
    showNotice({ id: 'saved', tone: 'error', title: 'The stored run was not saved', text: describeStorageJobError(error) });
  }
}

const recovery = { hasStartedFreshRun: false };

export const hasStartedFreshRun = (): boolean => recovery.hasStartedFreshRun;

/** Starts a new run. The run that failed to open stays in storage. */
export function startFreshRun(): Promise<void> {
  recovery.hasStartedFreshRun = true;
  return engine.restart({ fresh: true }).catch(() => undefined);
}

export const retryEngineStart = (): Promise<void> => engine.restart().catch(() => undefined);
/** Cancels opening a file and keeps the current run. */
export const cancelOpeningRun = (): Promise<unknown> => engine.request('stop-opening').catch(() => undefined);
