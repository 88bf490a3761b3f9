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
import { useShownComparison, type ShownComparison } from '../../../../features/side-by-side/state/shown-comparison.ts';
import { formatPartHeading, useProjectedPart } from './part-heading.ts';
import { getOpenPart, useOpenLecture } from '../../../../ui/state/lecture/open-lecture.ts';
import { makeThrottle } from '../../../../ui/state/page/throttle.ts';
import { postToWindow } from './projector-window.ts';
import { usePseudocodeVisibility } from '../../../../ui/state/playback/step-playback.ts';
import { useGivenResponses } from '../../../../ui/state/lecture/responses.ts';

export interface ProjectorView {
  readonly state?: SharedLectureState;
  readonly run?: RunViewModel | null;
  readonly frame?: ViewUpdateMessage;
  readonly comparison?: ShownComparison | null;
}

export type ToProjectorMessage =
  /** The projector window applies the fields of one message together. */
  | { readonly view: ProjectorView }
  /** Trace of a run that is not persisted, so that the projector window can continue on its own. */
  | { readonly trace: string }
  /** Heartbeat. Needed because the `left` message of a closing page may be lost. */
  | { readonly here: true }
  /** The presenter page is closing or reloading. */
  | { readonly left: true };

export type FromProjectorMessage =
  /** `painted` acknowledges that the projector window has rendered the latest cluster snapshot. */
  { readonly painted: true } | { readonly key: Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'repeat'> };

/** Projector window status. 'blocked': the browser blocked the popup. 'closed': the user closed the window. */
export const useProjector = create<{ readonly state: 'none' | 'opening' | 'open' | 'blocked' | 'closed' }>()(() => ({ state: 'none' }));

const HEARTBEAT_INTERVAL_MS = 500;
/** Minimum interval between trace exports, which use engine time. */
const MIN_SAVE_INTERVAL_MS = 3_000;

const connection = { window: null as Window | null, stop: (): void => undefined };

/** Records whether the popup opened or was blocked. The projector window then starts the handshake. */
export function markProjectorOpening(opened: Window | null): void {
  if (opened === null) useProjector.setState({ state: 'blocked' });
  else if (opened !== connection.window) useProjector.setState({ state: 'opening' });
}

const postTo = (to: Window, outgoing: ToProjectorMessage): void => postToWindow(to, outgoing);

const withoutMotion = ({ motion: _motion, ...message }: ViewUpdateMessage): ViewUpdateMessage => message;

/** Keeps the projector window from starting its own engine while this page is starting. */
export const askProjectorToWait = (to: Window): void => postTo(to, { here: true });

/** Connects to a projector window that has sent its handshake. */
export function connectProjector(to: Window): void {
  connection.stop();
  connection.window = to;
  const post = (outgoing: ToProjectorMessage): void => postTo(to, outgoing);
  // While the lecture goes to another run, the stores mix two runs. The projector keeps its picture, and then gets everything at once.
  const postView = (view: ProjectorView): void => void (useRunState.getState().held === undefined && post({ view }));
  const postState = (): void => postView({ state: getSharedState() });
  const postTrace = makeThrottle(() => void postUnstoredRun(post), MIN_SAVE_INTERVAL_MS);
  const postEverything = (): void => {
    const frame = frameSource.latestMessage();
    const comparison = useShownComparison.getState().shown;
    postView({ state: getSharedState(), run: useRunState.getState().run, comparison, ...(frame && { frame: withoutMotion(frame) }) });
    void postUnstoredRun(post);
  };
  postEverything();
  const unsubscribers = [
    frameSource.onFrame((frame) => postView({ frame })),
    useShownComparison.subscribe(({ shown }) => postView({ comparison: shown })),
    ...[useUiState, useGivenResponses, usePseudocodeVisibility, useStepMotion, useNotation, useOpenLecture].map((store) =>
      store.subscribe(postState),
    ),
    useRunState.subscribe(({ run, held }, before) => {
      if (held !== undefined) return;
      if (before.held !== undefined) return postEverything();
      if (run === before.run) return;
      postView({ state: getSharedState(), run });
      postTrace.schedule();
    }),
    postTrace.cancel,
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

export interface SharedLectureState {
  readonly ui: Pick<UiState, 'selection' | 'selectedRecord' | 'hoverCommand' | 'hoverFlight' | 'theme' | 'notation'>;
  /** True while the board plays the motion to another step. */
  readonly isMoving: boolean;
  readonly responses: ReturnType<typeof useGivenResponses.getState>;
  readonly rule: { readonly isShown: boolean };
  /** The index of the open part, if the lecture has parts. */
  readonly part: number | undefined;
  /** Names that part for the class. */
  readonly partHeading: string | null;
  readonly notationSources: { readonly course: Notation; readonly isSuspended: boolean };
}

function getSharedState(): SharedLectureState {
  const { selection, selectedRecord, hoverCommand, hoverFlight, theme, notation } = useUiState.getState();
  const ui = { selection, selectedRecord, hoverCommand, hoverFlight, theme, notation };
  const isMoving = useStepMotion.getState().motion !== null;
  const { course, isSuspended } = useNotation.getState();
  const stores = { responses: useGivenResponses.getState(), rule: usePseudocodeVisibility.getState(), part: getOpenPart()?.index };
  return { ui, isMoving, ...stores, partHeading: formatPartHeading(getOpenPart()), notationSources: { course, isSuspended } };
}

/** Copies the presenter's state into the stores of the projector window. */
export function applySharedState({ ui, isMoving, responses, rule, partHeading, notationSources }: SharedLectureState): void {
  if (!isMoving) finishMotion();
  useUiState.setState(ui);
  useGivenResponses.setState(responses, true);
  usePseudocodeVisibility.setState(rule);
  useProjectedPart.setState({ heading: partHeading });
  useNotation.setState(notationSources);
}

/** On failure, the projector window keeps the previous trace. */
async function postUnstoredRun(post: (outgoing: ToProjectorMessage) => void): Promise<void> {
  const { run, held } = useRunState.getState();
  if (run?.storage.kind !== 'memory' || held !== undefined) return;
  const saved = await engine.request('save').catch(() => null);
  if (saved !== null) post({ trace: saved.text });
}
