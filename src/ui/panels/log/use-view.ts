// Sends the visible slot range to the worker whenever it changes or the worker restarts. The next frame contains those slots.
import { useEffect } from 'react';
import { useChoices } from '../../state/choices.ts';
import { engine } from '../../state/engine.ts';
import { makeLatest } from '../../state/latest.ts';
import { useRunState } from '../../state/run-state.ts';

const sendView = makeLatest((view: { readonly firstSlot: number | null; readonly slots: number }) => engine.request('view', view));

export function useView(columns: number): void {
  const firstSlot = useChoices((c) => c.logFirst);
  const ready = useRunState((s) => s.engine === 'ready');
  useEffect(() => {
    // Errors are safe to ignore: the grid keeps its current slots, and the request is repeated when the engine is ready again.
    if (columns > 0 && ready) sendView({ firstSlot, slots: columns }).catch(() => undefined);
  }, [columns, firstSlot, ready]);
}

/** Sets the first visible slot. Null follows the end of the log. */
export function showFrom(first: number | null): void {
  if (useChoices.getState().logFirst === first) return;
  useChoices.setState((c) => {
    c.logFirst = first;
  });
}
