// Offers the way back from the result of “Break this line” for as long as the original run is stored.
import { useStoredRuns } from '../../../../features/runs/state/stored-runs.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { openStoredRun } from '../../../../ui/state/runs/open-run.ts';
import { findCopy, recordStart, setCopy } from '../../../../ui/state/documents/copies.ts';

const findOriginalId = (): string | undefined => findCopy(useRunState.getState().run?.id)?.source;

export async function rememberOriginalRun(broken: string, original: string): Promise<void> {
  setCopy(broken, { purpose: 'scratch', source: original });
  await Promise.all([recordStart(broken), updateWayBack()]);
}

export function watchOriginalRun(): void {
  const update = (): void => void updateWayBack();
  useRunState.subscribe((now, before) => now.run?.id !== before.run?.id && update());
  // The original can be deleted or restored in My runs, also in another tab.
  useStoredRuns.subscribe((now, before) => now.runs !== before.runs && update());
  window.addEventListener('focus', update);
  update();
}

async function updateWayBack(): Promise<void> {
  const [broken, id] = [useRunState.getState().run, findOriginalId()];
  if (broken === null || id === undefined) return;
  const original = (await engine.request('runs').catch(() => [])).find((run) => run.id === id);
  if (useRunState.getState().run?.id !== broken.id) return;
  useRunState.setState({ original: original && { of: broken.id, open: () => void openStoredRun(id, original.title) } });
}
