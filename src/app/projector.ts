// Entry point of the projector window, which has no engine. It copies the presenter window's messages into the usual stores and forwards
// key presses. If the presenter window closes, it starts its own engine and continues the run.
import { useUiState } from '../ui/state/ui-state.ts';
import { startRenderLoop } from '../ui/state/engine/connect.ts';
import { frameSource } from '../ui/state/engine/frame-source.ts';
import { preferenceAutosave } from '../ui/state/persistence/preferences.ts';
import { initLecture } from '../addons/classroom/lecture/state/lecture.ts';
import {
  applySharedState,
  type FromProjectorMessage,
  type ProjectorView,
  type ToProjectorMessage,
} from '../addons/classroom/lecture/state/projector.ts';
import { getProjectedPlace, goToProjectedPlace } from '../addons/classroom/lecture/state/projected-place.ts';
import { runTransition } from '../ui/state/playback/transitions.ts';
import { postToWindow, toggleFullScreen, type ProjectorHandshake } from '../addons/classroom/lecture/state/projector-window.ts';
import { useShownComparison } from '../features/side-by-side/state/shown-comparison.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { AUDIENCE_PAGE_TITLE, formatPageHash } from './url-sync.ts';

const HELLO_INTERVAL_MS = 400;
/** The connection counts as lost after this time. The presenter window sends a heartbeat every 500 ms. */
const HEARTBEAT_TIMEOUT_MS = 2_000;
/** How long to wait for a presenter window that has reloaded or navigated away. */
const RECONNECT_TIMEOUT_MS = 12_000;

interface PresentedRun {
  /** The run as a file, if it is not stored. */
  trace: string | null;
  /** The run's index in its lecture. */
  part?: number | undefined;
}

interface PresenterConnection extends PresentedRun {
  lastMessageAt: number;
  connected: boolean;
}

/** Runs this window as a lecture's audience display. `start` starts a local engine, with the trace of any unpersisted run. */
export function runProjectorWindow(start: (trace: string | null) => Promise<void>): void {
  const presenter = window.opener as Window | null;
  if (presenter === null) return continueWithOwnEngine(start, { trace: null });
  const connection: PresenterConnection = { lastMessageAt: performance.now(), connected: false, trace: null };
  preferenceAutosave.on = false;
  document.title = AUDIENCE_PAGE_TITLE;
  const post = (message: FromProjectorMessage | ProjectorHandshake): void => postToWindow(presenter, message);
  const postHandshake = (): void => post({ type: 'synod projector', place: getProjectedPlace() });
  startRenderLoop(() => post({ painted: true }));
  const onMessage = ({ data, source }: MessageEvent<ToProjectorMessage>): void => {
    if (source !== presenter || typeof data !== 'object') return;
    connection.lastMessageAt = performance.now();
    connection.connected = !('left' in data);
    if ('view' in data) showView(data.view);
    if ('view' in data && data.view.state !== undefined) connection.part = data.view.state.part;
    if ('trace' in data) connection.trace = data.trace;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.key === 'Tab' || event.key === 'F11') return;
    event.preventDefault();
    const { key, code, shiftKey, repeat } = event;
    if (key.toLowerCase() === 'f') void toggleFullScreen();
    else post({ key: { key, code, shiftKey, repeat } });
  };
  window.addEventListener('message', onMessage);
  window.addEventListener('keydown', onKeyDown);
  const watchdog = setInterval(() => {
    if (performance.now() - connection.lastMessageAt > HEARTBEAT_TIMEOUT_MS) connection.connected = false;
    const gone = presenter.closed || (!connection.connected && performance.now() - connection.lastMessageAt > RECONNECT_TIMEOUT_MS);
    if (!gone) return connection.connected ? undefined : postHandshake();
    clearInterval(watchdog);
    window.removeEventListener('message', onMessage);
    window.removeEventListener('keydown', onKeyDown);
    continueWithOwnEngine(start, connection);
  }, HELLO_INTERVAL_MS);
  postHandshake();
}

function showView({ state, run, frame, comparison }: ProjectorView): void {
  if (state !== undefined) applySharedState(state);
  if (run !== undefined) useRunState.setState({ run });
  if (comparison !== undefined) useShownComparison.setState({ shown: comparison });
  if (frame === undefined) return;
  if (useRunState.getState().engine !== 'ready') useRunState.setState({ engine: 'ready' });
  frameSource.accept(frame);
}

/** Starts a local engine and continues the lecture from the same position. */
function continueWithOwnEngine(start: (trace: string | null) => Promise<void>, { trace, part }: PresentedRun): void {
  const { run } = useRunState.getState();
  const place = getProjectedPlace();
  history.replaceState(history.state, '', formatPageHash(part) ?? location.pathname);
  preferenceAutosave.on = true;
  useShownComparison.setState({ shown: null });
  useUiState.setState({ lecture: run === null ? 'off' : 'hall' });
  if (run !== null) initLecture();
  if (place === null) return void start(trace);
  // The new engine first shows the end of the run, which can answer a question.
  void runTransition(() => frameSource.holdDuring(() => start(trace).then(() => goToProjectedPlace(place))));
}
