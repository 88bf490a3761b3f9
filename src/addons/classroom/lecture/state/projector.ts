// Presenter side of the connection to the projector window, so that one engine serves both. Sends view data, and the state of the
// presenter's page. Receives key presses, because a presentation remote targets the focused window.
import { create } from 'zustand';
import type { Notation } from '../../../../base/notation/notation.ts';
import { useNotation } from '../../../../ui/state/page/notation.ts';
import type { RunViewModel } from '../../../../runtime/host/protocol.ts';
import { finishMotion, useStepMotion } from '../../../../ui/state/playback/step-motion.ts';
import { useUiState, type UiState } from '../../../../ui/state/ui-state.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { frameSource, type ViewUpdateMessage } from '../../../../ui/state/engine/frame-source.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { useBookmarkResponses, type BookmarkResponse } from '../../../../ui/state/lecture/open-question.ts';
import { usePseudocodeVisibility } from '../../../../ui/state/playback/step-playback.ts';

export type ToProjectorMessage =
  | { readonly frame: ViewUpdateMessage }
  | { readonly run: RunViewModel }
  | { readonly state: SharedLectureState }
  /** Trace of a run that is not persisted, so that the projector window can continue on its own. */
  | { readonly trace: string }
  /** Heartbeat. Needed because the `left` message of a closing page may be lost. */
  | { readonly here: true }
  /** The presenter page is closing or reloading. */
  | { readonly left: true };

export type FromProjectorMessage =
  /** `painted` acknowledges that the projector window has rendered the latest cluster snapshot. */
  { readonly painted: true } | { readonly key: Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'repeat'> };

/** The audience sees no board while a lesson's run opens at its last event, which would reveal the answers. */
export const useAudience = create<{ readonly isBlank: boolean }>()(() => ({ isBlank: false }));

/** Projector window status. 'blocked': the browser blocked the popup. 'closed': the user closed the window. */
export const useProjector = create<{ readonly state: 'none' | 'opening' | 'open' | 'blocked' | 'closed' }>()(() => ({ state: 'none' }));

const HEARTBEAT_INTERVAL_MS = 500;
/** Minimum interval between trace exports, which use engine time. */
const MIN_SAVE_INTERVAL_MS = 3_000;

const connection = { window: null as Window | null, stop: (): void => undefined, savedAt: 0 };

/** Records whether the popup opened or was blocked. The projector window then starts the handshake. */
export function markProjectorOpening(opened: Window | null): void {
  if (opened === null) useProjector.setState({ state: 'blocked' });
  else if (opened !== connection.window) useProjector.setState({ state: 'opening' });
}

const postTo = (to: Window, outgoing: ToProjectorMessage): void =>
  to.postMessage(outgoing, location.origin === 'null' ? '*' : location.origin);

/** Keeps the projector window from starting its own engine while this page is starting. */
export const askProjectorToWait = (to: Window): void => postTo(to, { here: true });

/** Connects to a projector window that has sent its handshake. */
export function connectProjector(to: Window): void {
  connection.stop();
  connection.window = to;
  const post = (outgoing: ToProjectorMessage): void => postTo(to, outgoing);
  const postState = (): void => post({ state: getSharedState() });
  const { run } = useRunState.getState();
  const frame = frameSource.latestMessage();
  postState();
  if (run !== null) postRun(run, post);
  if (frame !== null) post({ frame });
  const unsubscribers = [
    frameSource.onFrame((message) => post({ frame: message })),
    ...[useUiState, useBookmarkResponses, usePseudocodeVisibility, useAudience, useStepMotion, useNotation].map((store) =>
      store.subscribe(postState),
    ),
    useRunState.subscribe((now, before) => now.run !== null && now.run !== before.run && postRun(now.run, post)),
  ];
  const onMessage = ({ data, source }: MessageEvent<FromProjectorMessage>): void => {
    if (source !== to || typeof data !== 'object') return;
    // The engine waits for render acknowledgments, which a hidden window cannot send, so forward the projector window's.
    if ('painted' in data && document.visibilityState === 'hidden') engine.request('painted').catch(() => undefined);
    if ('key' in data) document.body.dispatchEvent(new KeyboardEvent('keydown', { ...data.key, bubbles: true, cancelable: true }));
  };
  // When told that the presenter page has closed, the projector window repeats its handshake until it gets a reply.
  const onPageHide = (): void => {
    connection.stop();
    post({ left: true });
  };
  window.addEventListener('message', onMessage);
  window.addEventListener('pagehide', onPageHide);
  const timer = setInterval(() => {
    if (!to.closed) return post({ here: true });
    connection.stop();
    useProjector.setState({ state: 'closed' });
  }, HEARTBEAT_INTERVAL_MS);
  connection.stop = () => {
    for (const stop of unsubscribers) stop();
    clearInterval(timer);
    window.removeEventListener('message', onMessage);
    window.removeEventListener('pagehide', onPageHide);
    Object.assign(connection, { window: null, stop: (): void => undefined });
  };
  useProjector.setState({ state: 'open' });
}

export function closeProjector(): void {
  const { window: opened } = connection;
  connection.stop();
  opened?.close();
  useProjector.setState({ state: 'none' });
}

interface SharedLectureState {
  readonly ui: Pick<UiState, 'selection' | 'selectedRecord' | 'hoverCommand' | 'hoverFlight' | 'theme' | 'notation'>;
  /** True while the board plays the motion to another step. */
  readonly isMoving: boolean;
  readonly responses: Readonly<Partial<Record<string, BookmarkResponse>>>;
  readonly rule: { readonly isShown: boolean };
  readonly audience: { readonly isBlank: boolean };
  readonly notationSources: { readonly course: Notation; readonly isSuspended: boolean };
}

function getSharedState(): SharedLectureState {
  const { selection, selectedRecord, hoverCommand, hoverFlight, theme, notation } = useUiState.getState();
  const ui = { selection, selectedRecord, hoverCommand, hoverFlight, theme, notation };
  const isMoving = useStepMotion.getState().motion !== null;
  const { course, isSuspended } = useNotation.getState();
  const stores = { responses: useBookmarkResponses.getState(), rule: usePseudocodeVisibility.getState(), audience: useAudience.getState() };
  return { ui, isMoving, ...stores, notationSources: { course, isSuspended } };
}

/** Copies the presenter's state into the stores of the projector window. */
export function applySharedState({ ui, isMoving, responses, rule, audience, notationSources }: SharedLectureState): void {
  if (!isMoving) finishMotion();
  useUiState.setState(ui);
  useBookmarkResponses.setState(responses, true);
  usePseudocodeVisibility.setState(rule);
  useNotation.setState(notationSources);
  useAudience.setState(audience);
}

function postRun(run: RunViewModel, post: (outgoing: ToProjectorMessage) => void): void {
  post({ run });
  const now = performance.now();
  if (run.storage.kind !== 'memory' || now - connection.savedAt < MIN_SAVE_INTERVAL_MS) return;
  connection.savedAt = now;
  // On failure, the projector window keeps the previous trace.
  engine
    .request('save')
    .then(({ text }) => post({ trace: text }))
    .catch(() => undefined);
}
