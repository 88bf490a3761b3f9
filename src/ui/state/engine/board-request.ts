// Decides what the board shows, and asks the engine to add the matching data to its frames.
import type { EngineRequest } from '../../../runtime/host/protocol.ts';
import { chooseBoardView, findBookmarkedView } from '../page/board-view.ts';
import { engine } from './engine-client.ts';
import { useRunState, type RunState } from './run-state.ts';
import { showsCaptions, useUiState, type UiState } from '../ui-state.ts';
import { getPermissions } from '../page/permissions.ts';

type BoardRequest = Omit<Extract<EngineRequest, { type: 'board' }>, 'type'>;

/** Decides what the board shows. The engine adds the matching data to its frames. */
export function buildBoardRequest(ui: UiState, run: RunState): BoardRequest {
  const isInLesson = ui.lesson !== '' && ui.lecture === 'off';
  const view = chooseBoardView(ui, run);
  // All panels has the records too, and needs them at every event.
  if (view === 'records') return { view, recordAnchors: [...ui.recordAnchors] };
  return showsCaptions(ui) ? { view, slots: isInLesson ? (ui.lessonHighlight?.slots ?? []) : [] } : { view: 'both', onlyAtSteps: true };
}

/** Keeps the engine informed from now on. A new run or worker may have a new host, which needs the request again. */
export function startBoardRequests(): void {
  let sent = '';
  const update = (): void => {
    const [ui, run] = [useUiState.getState(), useRunState.getState()];
    if (run.engine !== 'ready' || !getPermissions().controlsRun) return void (sent = '');
    if (ui.dismissedView !== null && ui.dismissedView !== findBookmarkedView(run)?.key) return useUiState.setState({ dismissedView: null });
    const request = buildBoardRequest(ui, run);
    const key = JSON.stringify([request, run.run?.session]);
    if (key === sent) return;
    sent = key;
    engine.request('board', request).catch(() => undefined);
  };
  useUiState.subscribe(update);
  useRunState.subscribe(update);
}
