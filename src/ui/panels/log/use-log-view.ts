// Sends the visible slot range to the worker when the range changes or the worker restarts, for use in the next view update.
import { useEffect } from 'react';
import { useUiState } from '../../state/ui-state.ts';
import { engine } from '../../state/engine-client.ts';
import { coalesceCalls } from '../../state/coalesce-calls.ts';
import { useRunState } from '../../state/run-state.ts';

const sendView = coalesceCalls((view: { readonly firstSlot: number | null; readonly slots: number }) => engine.request('view', view));

export function useSyncLogView(columns: number): void {
  const firstSlot = useUiState((c) => c.logFirst);
  const ready = useRunState((s) => s.engine === 'ready');
  useEffect(() => {
    // Errors are safe to ignore: the grid keeps its current slots, and the request is repeated when the engine is ready again.
    if (columns > 0 && ready) sendView({ firstSlot, slots: columns }).catch(() => undefined);
  }, [columns, firstSlot, ready]);
}

/** Sets the first visible slot. Null follows the end of the log. */
export function scrollLogTo(first: number | null): void {
  if (useUiState.getState().logFirst === first) return;
  useUiState.setState((c) => {
    c.logFirst = first;
  });
}
