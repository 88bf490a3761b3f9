// Entry point of the projector window, which has no engine. It copies the presenter window's messages into the usual stores and forwards
// key presses. If the presenter window closes, it starts its own engine and continues the run.
import { useChoices } from '../ui/state/choices.ts';
import { paintWith } from '../ui/state/connect.ts';
import { frameSource } from '../ui/state/frame-source.ts';
import { keeping } from '../ui/state/kept.ts';
import { carryOn, useClassView } from '../features/lecture/state/lecture.ts';
import type { FromProjector, ToProjector } from '../features/lecture/state/projector.ts';
import { HELLO } from '../features/lecture/state/hear-projector.ts';
import { toggleFullScreen } from '../features/lecture/state/projector-window.ts';
import { useRunState } from '../ui/state/run-state.ts';
import { HALL_TITLE, slugOf, writeAddress } from './address.ts';

const HELLO_MILLIS = 400;
/** The connection counts as lost after this time. The presenter window sends a heartbeat every 500 ms. */
const SILENT_MILLIS = 2_000;
/** How long to wait for a presenter window that has reloaded or navigated away. */
const PATIENCE_MILLIS = 12_000;

/** Runs this window as the projector. `start` starts a local engine, with the run's trace if the run is not persisted. */
export function beProjector(start: (trace: string | null) => Promise<void>): void {
  const lecturer = window.opener as Window | null;
  if (lecturer === null) return goOnAlone(start, null);
  const now = { heardAt: performance.now(), connected: false, trace: null as string | null };
  keeping.on = false;
  document.title = HALL_TITLE;
  const say = (word: FromProjector | typeof HELLO): void => lecturer.postMessage(word, location.origin === 'null' ? '*' : location.origin);
  paintWith(() => say({ painted: true }));
  const hear = ({ data, source }: MessageEvent<ToProjector>): void => {
    if (source !== lecturer || typeof data !== 'object') return;
    now.heardAt = performance.now();
    now.connected = !('left' in data);
    take(data);
    if ('trace' in data) now.trace = data.trace;
  };
  const press = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.key === 'Tab' || event.key === 'F11') return;
    event.preventDefault();
    const { key, code, shiftKey, repeat } = event;
    if (key.toLowerCase() === 'f') void toggleFullScreen();
    else say({ key: { key, code, shiftKey, repeat } });
  };
  window.addEventListener('message', hear);
  window.addEventListener('keydown', press);
  const look = setInterval(() => {
    if (performance.now() - now.heardAt > SILENT_MILLIS) now.connected = false;
    const gone = lecturer.closed || (!now.connected && performance.now() - now.heardAt > PATIENCE_MILLIS);
    if (!gone) return now.connected ? undefined : say(HELLO);
    clearInterval(look);
    window.removeEventListener('message', hear);
    window.removeEventListener('keydown', press);
    goOnAlone(start, now.trace);
  }, HELLO_MILLIS);
  say(HELLO);
}

function take(word: ToProjector): void {
  if ('frame' in word) {
    if (useRunState.getState().engine !== 'ready') useRunState.setState({ engine: 'ready' });
    frameSource.accept(word.frame);
  } else if ('run' in word) useRunState.setState({ run: word.run });
  else if ('view' in word) useClassView.setState(word.view, true);
  else if ('look' in word) useChoices.setState(word.look);
}

/** Starts a local engine and continues the lecture from the same position. */
function goOnAlone(start: (trace: string | null) => Promise<void>, trace: string | null): void {
  const { run, frame, live } = useRunState.getState();
  const { revealed } = useClassView.getState();
  const address =
    run === null || frame === null ? '' : writeAddress({ world: slugOf(run.title), event: frame.event, now: live, embed: false });
  history.replaceState(history.state, '', address === '' ? location.pathname : address);
  keeping.on = true;
  useChoices.setState({ lecture: run === null ? 'off' : 'hall' });
  if (run !== null) carryOn(revealed);
  void start(trace);
}
