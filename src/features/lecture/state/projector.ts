// This window's end of the link to the projector's: it passes on each frame, what the class reads, and what is pointed at; and takes the keys that are
// pressed there, since a presentation remote speaks to whichever window was clicked last. One engine serves both.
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
  /** A run that no browser keeps, as a trace: the projector's window can go on with it alone. */
  | { readonly trace: string }
  /** Said again and again, since the last word of a page that is left may not arrive. */
  | { readonly here: true }
  /** This page is left, or loaded again. */
  | { readonly left: true };

export type FromProjector =
  /** The last frame is on the screen. */
  { readonly painted: true } | { readonly key: Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'repeat'> };

export type Look = Pick<Choices, 'selection' | 'hoverCommand' | 'hoverFlight' | 'theme'>;

/** blocked: the browser allowed no window · closed: somebody has closed it. */
export const useProjector = create<{ readonly state: 'none' | 'opening' | 'open' | 'blocked' | 'closed' }>()(() => ({ state: 'none' }));

const LOOK_MILLIS = 500;
/** Saving takes the engine's time. */
const SAVE_MILLIS = 3_000;

const link = { window: null as Window | null, stop: (): void => undefined, savedAt: 0 };

/** Shows whether the window that was asked for is there; it speaks first. */
export function expect(opened: Window | null): void {
  if (opened === null) useProjector.setState({ state: 'blocked' });
  else if (opened !== link.window) useProjector.setState({ state: 'opening' });
}

/** A projector's window has said its first word. `view`: what the class reads, now and later. */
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
    // A window that is covered paints nothing, and the engine would wait for it.
    if ('painted' in data && document.visibilityState === 'hidden') engine.request('painted').catch(() => undefined);
    if ('key' in data) document.body.dispatchEvent(new KeyboardEvent('keydown', { ...data.key, bubbles: true, cancelable: true }));
  };
  // The last word: after it the other window asks again until it is answered.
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

/** The lecture is over: the window that it had opened goes. */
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
  // Refused or lost: then the projector's window has the one before.
  engine
    .request('save')
    .then(({ text }) => say({ trace: text }))
    .catch(() => undefined);
}
