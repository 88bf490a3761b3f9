// Switching the protocol always opens a new run. A user who switches back is told where the earlier run is.
import type { Mode } from '../../../core/sim/protocol/mode.ts';
import { currentMode } from '../engine/run-mode.ts';
import { useRunState } from '../engine/run-state.ts';
import { showNotice } from '../page/notices.ts';
import { returnToRun, wasDiscarded } from './empty-runs.ts';
import { getPermissions } from '../page/permissions.ts';

/** The stored run that the user last left in each mode. */
const leftRuns = new Map<Mode, { readonly id: string; readonly title: string }>();

/** `open` opens the run of the other mode, and returns whether it did. */
export async function switchMode(open: () => Promise<boolean>): Promise<void> {
  const { run } = useRunState.getState();
  const { mayReopenRun } = getPermissions();
  const left = currentMode();
  if (!(await open())) return;
  if (run !== null && mayReopenRun && !wasDiscarded(run.id)) leftRuns.set(left, { id: run.id, title: run.title });
  const earlier = leftRuns.get(currentMode());
  if (earlier === undefined || wasDiscarded(earlier.id)) return;
  showNotice({
    id: 'switched',
    title: 'This is a new run',
    text: `Your earlier run, “${earlier.title}”, is in My runs.`,
    action: { label: 'Go back to it', run: () => void returnToRun(earlier.id) },
  });
}
