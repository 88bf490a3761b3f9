// Positions in the open run, by which the lesson player notices that the student has changed it.
import type { RunViewModel } from '../../../../runtime/host/protocol.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import type { RunPosition } from '../../../../ui/state/persistence/preferences.ts';

/** Whether another run or branch was opened, or the user applied or undid an input, since `place` was recorded. */
export function hasRunChangedSince(place: RunPosition, run = useRunState.getState().run): boolean {
  const now = identityOf(run);
  return now !== null && (now.session !== place.session || now.branch !== place.branch || now.acts !== place.acts);
}

/** Asks the engine for the position in the run, since the displayed view data may be stale. Null if the engine has crashed. */
export async function fetchRunPosition(): Promise<RunPosition | null> {
  const shown = await engine.request('digest').catch(() => null);
  const run = identityOf(useRunState.getState().run);
  return shown === null || run === null ? null : { ...run, event: shown.event };
}

export function identityOf(run: RunViewModel | null): Omit<RunPosition, 'event'> | null {
  return run === null ? null : { session: run.session, branch: run.branches.find((b) => b.current)!.id, acts: run.acts };
}
