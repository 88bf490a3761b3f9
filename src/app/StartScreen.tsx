// The start screen is the message in index.html, which the browser paints before any script has loaded.
import { useLayoutEffect } from 'react';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { useUiState } from '../ui/state/ui-state.ts';

/** Keeps the start screen in place of the empty guided view, and removes it as soon as the page has something else to show. */
export function StartScreen(): null {
  const isStarting = useRunState((s) => s.frame === null && s.opening === null && s.engine !== 'stopped');
  const isGuided = useUiState((c) => (c.view === 'guided' || c.embed) && c.lecture === 'off' && c.drawer === null);
  useLayoutEffect(() => {
    if (!isStarting || !isGuided) document.getElementById('start-screen')?.remove();
  }, [isStarting, isGuided]);
  return null;
}
