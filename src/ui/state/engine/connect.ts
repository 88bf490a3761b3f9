// Connects the engine to the stores and reports engine state changes as notices. View data goes through `FrameSource` to the paint
// callbacks and `useRunState`; run updates and notices go directly to `useRunState`.
import { sameJson } from '../../../base/index.ts';
import type { FallbackRun, RunLoadProgress } from '../../../runtime/host/protocol.ts';
import { buildBoardRequest } from './board-request.ts';
import { bookmarksOnBranchPath } from '../lecture/bookmark-queries.ts';
import { engine, type EngineListener, type WorkerLike } from './engine-client.ts';
import { dismissBusyNotice, dismissRestartNotice, showBusyNotice, showRestartNotice } from './engine-notices.ts';
import { reportDisplayError } from '../page/error-reports.ts';
import { listFeatureHooks } from '../feature-registry.ts';
import { frameSource, type ViewUpdateMessage } from './frame-source.ts';
import { showNotice } from '../page/notices.ts';
import { handleRunTakenOver } from '../runs/other-tabs.ts';
import { findLastPosition, trackPosition } from '../runs/last-position.ts';
import { makeBrowserPaintDeps, makePaintScheduler } from './paint-scheduler.ts';
import { togglePlay } from '../playback/playback.ts';
import { PlaybackSpeedMeter } from '../playback/playback-speed-meter.ts';
import { useRunState } from './run-state.ts';
import { reconcileSpeed } from '../playback/speed.ts';
import { updateMotion } from '../playback/step-motion.ts';
import { getEngineStartOptions, rememberOpenRun } from '../runs/tab-state.ts';
import { useUiState } from '../ui-state.ts';
import { sendNotationToWorker } from '../page/notation.ts';
import type { HomeworkAssignment } from '../../../core/scenario/assignment.ts';

/** Starts this window's render loop. `painted` is called when a view update is on screen and the worker may send the next. */
export function startRenderLoop(painted: () => void): void {
  frameSource.connect({
    schedule: makePaintScheduler(makeBrowserPaintDeps()),
    now: () => performance.now(),
    publish: ({ frame, motion, playing, speed, automatic, live }) => {
      updateMotion(playing ? null : useRunState.getState().frame, frame, motion, useRunState.getState().playing);
      const tempo = automatic?.tempo ?? null;
      useRunState.setState({ frame, playing, live, ...reconcileSpeed(playing ? { speed, tempo } : null) });
    },
    painted,
    onPaintError: reportDisplayError,
  });
}

/** Starts the engine and resolves once a run is ready. If startup fails, resolves after the user recovers from it. */
export function connectEngine(makeWorker: () => WorkerLike, fallback: FallbackRun): Promise<void> {
  startRenderLoop(() => void engine.request('painted').catch(() => undefined));
  watchAssignmentLocks();
  const started = new Promise<void>((resolve) => {
    const stop = useRunState.subscribe((runState) => {
      if (runState.engine !== 'ready') return;
      stop();
      resolve();
    });
  });
  // A failed engine start is reported to `listener`, so the rejection can be ignored.
  engine
    .begin(makeWorker, listener, () => {
      const options = getEngineStartOptions(useRunState.getState().run);
      return { fallback, ...options, shown: findLastPosition(options.wanted ?? '') };
    })
    .catch(() => undefined);
  sendNotationToWorker();
  // The first frame then includes the board, so the page does not render a frame without its step.
  engine.request('board', buildBoardRequest(useUiState.getState(), useRunState.getState())).catch(() => undefined);
  return started;
}

/** Time and event count of the first progress report while a run loads, used to estimate the remaining time. */
const opening = { since: 0, from: 0 };

function updateOpeningProgress(progress: RunLoadProgress | null): void {
  if (progress === null) return useRunState.setState({ opening: null });
  const { done, total } = progress;
  const now = performance.now();
  const before = useRunState.getState().opening;
  if (before === null || before.total !== total || done < before.done) Object.assign(opening, { since: now, from: done });
  const leftMillis = done > opening.from ? ((now - opening.since) / (done - opening.from)) * (total - done) : null;
  useRunState.setState({ opening: { done, total, leftMillis } });
}

const trueSpeed = new PlaybackSpeedMeter();

function handleFrame(message: ViewUpdateMessage): void {
  trackPosition(message);
  const speed = trueSpeed.record({ ...message, playing: message.playing && message.automatic === undefined }, performance.now());
  if (speed !== useRunState.getState().trueSpeed) useRunState.setState({ trueSpeed: speed });
  const { motion } = message;
  frameSource.accept(motion === undefined ? message : { ...message, motion: { ...motion, fromTime: frameSource.virtualNow() } });
}

/** Whether the run was playing when its worker was lost. */
let wasPlaying = false;

const listener: EngineListener = {
  onMessage(message) {
    if (message.type === 'frame') handleFrame(message);
    else if (message.type === 'run') {
      useRunState.setState({ run: message.run });
      rememberOpenRun(message.run);
    } else if (message.type === 'opening') updateOpeningProgress(message.progress);
    else if (message.type === 'taken') handleRunTakenOver();
    else if (message.type === 'notice') showNotice(message.notice);
    for (const onEngineMessage of listFeatureHooks('onEngineMessage')) onEngineMessage(message);
  },
  onUnavailable(state, engineError) {
    wasPlaying = useRunState.getState().playing;
    if (state === 'lost') console.warn(`The engine is restarted: ${engineError}`);
    useRunState.setState({ engine: state, engineError, playing: false, opening: null });
  },
  onReady({ followsLoss, hasInterruptedAction, mayResume }) {
    useRunState.setState({ engine: 'ready' });
    if (followsLoss || hasInterruptedAction) showRestartNotice(hasInterruptedAction);
    else dismissRestartNotice();
    if (wasPlaying && mayResume) void togglePlay();
  },
  onBusyChange(isBusy) {
    if (isBusy) showBusyNotice(() => engine.restartIfBusy());
    else dismissBusyNotice();
  },
};

/** An assignment's limits apply from its bookmark on, as in the engine. Their descriptions load only for a run that has an assignment. */
function watchAssignmentLocks(): void {
  let current: readonly [assignments: readonly HomeworkAssignment[], hasRuleOff: boolean] = [[], false];
  useRunState.subscribe(({ run, frame }) => {
    const passed = run === null ? [] : bookmarksOnBranchPath(run).filter(({ event }) => event <= (frame?.event ?? 0));
    const assignments = passed.flatMap(({ assignment }) => assignment ?? []);
    const limits = [assignments, assignments.length > 0 && (frame?.config.switches.length ?? 0) > 0] as const;
    if (sameJson(limits, current)) return;
    current = limits;
    void import('../controls/solver-access.ts').then(({ listLocks }) => useRunState.setState({ locks: listLocks(...current) }));
  });
}
