// Presenter side of the connection to the projector window, so that one engine serves both. Sends frames, the audience view and the
// selection. Receives key presses, because a presentation remote targets whichever window has focus.
import { create } from 'zustand';
import type { RunFrame } from '../../../runtime/host/protocol.ts';
import { useChoices, type Choices } from '../../../ui/state/choices.ts';
import type { ClassView } from './cues.ts';
import { engine } from '../../../ui/state/engine.ts';
import { frameSource, type FrameMessage } from '../../../ui/state/frame-source.ts';
import { useRunState } from '../../../ui/state/run-state.ts';

export type ToProjector =
  | { readonly frame: FrameMessage }
  | { readonly run: RunFrame }
  | { readonly view: ClassView }
  | { readonly look: Look }
  /** Trace of a run that is not persisted, so that the projector window can continue on its own. */
  | { readonly trace: string }
  /** Heartbeat. Needed because the `left` message of a closing page may be lost. */
  | { readonly here: true }
  /** The presenter page is closing or reloading. */
  | { readonly left: true };

export type FromProjector =
  /** The latest frame has been painted. */
  { readonly painted: true } | { readonly key: Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'repeat'> };

export type Look = Pick<Choices, 'selection' | 'hoverCommand' | 'hoverFlight' | 'theme'>;

/** Projector window status. 'blocked': the browser blocked the popup. 'closed': the user closed the window. */
export const useProjector = create<{ readonly state: 'none' | 'opening' | 'open' | 'blocked' | 'closed' }>()(() => ({ state: 'none' }));

const LOOK_MILLIS = 500;
/** Minimum interval between trace exports, which use engine time. */
const SAVE_MILLIS = 3_000;

const link = { window: null as Window | null, stop: (): void => undefined, savedAt: 0 };

/** Records whether the popup opened or was blocked. The projector window then starts the handshake. */
export function expect(opened: Window | null): void {
  if (opened === null) useProjector.setState({ state: 'blocked' });
  else if (opened !== link.window) useProjector.setState({ state: 'opening' });
}

/** Connects to a projector window that has sent its handshake. `view` returns the audience view, and `onView` subscribes to its changes. */
export function connect(to: Window, view: () => ClassView, onView: (changed: () => void) => () => void): void {
  link.stop();
  link.window = to;
  const say = (word: ToProjector): void => to.postMessage(word, location.origin === 'null' ? '*' : location.origin);
  const sayView = (): void => say({ view: view() });
  const { run } = useRunState.getState();
  const frame = frameSource.latestMessage();
  say({ look: lookOf(useChoices.getState()) });
  sayView();
  if (run !== null) sayRun(run, say);
  if (frame !== null) say({ frame });
  const stops = [
    frameSource.onFrame((message) => say({ frame: message })),
    onView(sayView),
    useRunState.subscribe((now, before) => now.run !== null && now.run !== before.run && sayRun(now.run, say)),
    useChoices.subscribe((now, before) => {
      const [look, was] = [lookOf(now), lookOf(before)];
      if (Object.keys(look).some((name) => look[name as keyof Look] !== was[name as keyof Look])) say({ look });
    }),
  ];
  const hear = ({ data, source }: MessageEvent<FromProjector>): void => {
    if (source !== to || typeof data !== 'object') return;
    // A hidden window does not paint, so acknowledge the frame for it to keep the engine running.
    if ('painted' in data && document.visibilityState === 'hidden') engine.request('painted').catch(() => undefined);
    if ('key' in data) document.body.dispatchEvent(new KeyboardEvent('keydown', { ...data.key, bubbles: true, cancelable: true }));
  };
  // After `left`, the projector window repeats its handshake until it gets a reply.
  const leave = (): void => {
    link.stop();
    say({ left: true });
  };
  window.addEventListener('message', hear);
  window.addEventListener('pagehide', leave);
  const timer = setInterval(() => {
    if (!to.closed) return say({ here: true });
    link.stop();
    useProjector.setState({ state: 'closed' });
  }, LOOK_MILLIS);
  link.stop = () => {
    for (const stop of stops) stop();
    clearInterval(timer);
    window.removeEventListener('message', hear);
    window.removeEventListener('pagehide', leave);
    Object.assign(link, { window: null, stop: (): void => undefined });
  };
  useProjector.setState({ state: 'open' });
}

export function closeProjector(): void {
  const { window: opened } = link;
  link.stop();
  opened?.close();
  useProjector.setState({ state: 'none' });
}

const lookOf = ({ selection, hoverCommand, hoverFlight, theme }: Look): Look => ({ selection, hoverCommand, hoverFlight, theme });

function sayRun(run: RunFrame, say: (word: ToProjector) => void): void {
  say({ run });
  const now = performance.now();
  if (run.storage.kind !== 'memory' || now - link.savedAt < SAVE_MILLIS) return;
  link.savedAt = now;
  // On failure, the projector window keeps the previous trace.
  engine
    .request('save')
    .then(({ text }) => say({ trace: text }))
    .catch(() => undefined);
}
