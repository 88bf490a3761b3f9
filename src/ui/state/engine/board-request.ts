// Decides what the board shows, and asks the engine to add the matching data to its frames.
import type { BoardView } from '../../../core/history/run-annotations.ts';
import type { EngineRequest } from '../../../runtime/host/protocol.ts';
import { bookmarkAt } from '../lecture/bookmark-queries.ts';
import { engine } from './engine-client.ts';
import { useRunState, type RunState } from './run-state.ts';
import { showsCaptions, useUiState, type UiState } from '../ui-state.ts';

type BoardRequest = Omit<Extract<EngineRequest, { type: 'board' }>, 'type'>;

/** A lesson step or bookmark overrides the user's choice. */
function chooseBoardView({ lessonHighlight, lecture, boardView }: UiState, { run, frame }: RunState): BoardView {
  const bookmark = run === null || frame === null || run.bookmarks.length === 0 ? undefined : bookmarkAt(run, frame);
  return (lecture === 'off' ? lessonHighlight?.view : undefined) ?? bookmark?.view ?? boardView;
}

/** Decides what the board shows. The engine adds the matching data to its frames. */
export function buildBoardRequest(ui: UiState, run: RunState): BoardRequest {
  const isInLesson = ui.lesson !== '' && ui.lecture === 'off';
  return showsCaptions(ui)
    ? { view: chooseBoardView(ui, run), slots: isInLesson ? (ui.lessonHighlight?.slots ?? []) : [] }
    : { view: 'both', onlyAtSteps: true };
}

/** Keeps the engine informed from now on. A new run or worker may have a new host, which needs the request again. */
export function startBoardRequests(): void {
  let sent = '';
  const update = (): void => {
    const [ui, run] = [useUiState.getState(), useRunState.getState()];
    if (run.engine !== 'ready' || ui.lecture === 'projector') return void (sent = '');
    const request = buildBoardRequest(ui, run);
    const key = JSON.stringify([request, run.run?.session]);
    if (key === sent) return;
    sent = key;
    engine.request('board', request).catch(() => undefined);
  };
  useUiState.subscribe(update);
  useRunState.subscribe(update);
}
