// Play and Pause, and where playback stops by itself.
import type { StepPosition } from '../../../core/view/board/step.ts';
import { positionOfStop } from '../../../core/view/board/sequence.ts';
import type { EngineRequest } from '../../../runtime/host/protocol.ts';
import { requestOrShowError, requestAdvance } from '../controls/actions.ts';
import { findAdjacentBookmark } from '../lecture/bookmark-queries.ts';
import { engine } from '../engine/engine-client.ts';
import { latestSimFrame } from '../engine/frame-source.ts';
import { revealAnswer } from '../lecture/open-question.ts';
import { useRunState, type RunState } from '../engine/run-state.ts';
import { isViewingSavedRun } from '../runs/saved-run.ts';
import { useSequenceGuide } from './sequence-guide.ts';
import { selectedSpeed, type SpeedChoice } from './speed.ts';
import { standalonePageData } from '../sharing/standalone.ts';
import { afterTransitions } from './transitions.ts';
import { showsCaptions, useUiState } from '../ui-state.ts';
import { findFollowingChapter, isAtChapterEnd, openChapterScenario } from './chapter-scenarios.ts';
import { continueStory } from '../controls/scripts.ts';

let isForProgram = false;
engine.requestListeners.add((type) => {
  if (type === 'play') isForProgram = false;
});

/** Whether the console started the current playback. */
export const isPlayingForProgram = (): boolean => isForProgram;

type PlayOptions = Pick<Extract<EngineRequest, { type: 'play' }>, 'toTip' | 'pastSummary' | 'readMillis'>;

async function requestPlay(speed: SpeedChoice, stop: StepPosition | undefined, options: PlayOptions = {}): Promise<void> {
  const request = { ...speed, ...options, ...(stop && { until: stop }) };
  await requestAdvance('Could not start playback', () => engine.request('play', request));
}

/**
 * Plays at the selected speed. It pauses at the end of a saved run and, except in All panels, at the next bookmark or a diagram's end.
 * `readMillis` counts toward the screen time of the displayed step.
 */
export function startPlayback(readMillis = 0): Promise<void> {
  const stop = showsCaptions(useUiState.getState()) ? findNextBookmark() : undefined;
  return requestPlay(selectedSpeed(), stop, { toTip: isViewingSavedRun(), readMillis });
}

/** The console's `play`. It pauses only at a lecture's next bookmark, and at the end of a standalone page's run. */
export function playAtFixedSpeed(speed = useRunState.getState().speed): Promise<void> {
  const stop = useUiState.getState().lecture === 'off' ? undefined : findNextBookmark();
  const started = requestPlay({ speed, tempo: null }, stop, { toTip: standalonePageData !== null, pastSummary: true });
  isForProgram = true;
  return started;
}

export const playUntil = (stop: StepPosition): Promise<void> => requestPlay(selectedSpeed(), stop);

function findNextBookmark(): StepPosition | undefined {
  const { run } = useRunState.getState();
  const frame = latestSimFrame();
  if (run === null || frame === null) return undefined;
  const next = findAdjacentBookmark(run, frame, 1);
  return next && positionOfStop(next);
}

export async function pausePlayback(): Promise<void> {
  await requestOrShowError('Could not pause', () => engine.request('pause'));
}

/** The automatic speed plays steps, and none follows until the next chapter starts. A fixed speed goes on with the heartbeats. */
const waitsForChapter = ({ frame, tempo }: Pick<RunState, 'frame' | 'tempo'>): boolean =>
  tempo !== null && frame?.board?.story?.status === 'waiting' && isAtChapterEnd(frame);

useRunState.subscribe((state, before) => {
  const playsOn = state.frame?.board?.story?.playsOn === true;
  if (state.playing && state.frame !== before.frame && waitsForChapter(state) && !playsOn) void pausePlayback();
});

/** Does what the Play button does. At an open question, it reveals the answer instead. At the end of a chapter, it plays the next one. */
export function togglePlay(): Promise<void> {
  if (useRunState.getState().playing) return pausePlayback();
  return afterTransitions(async () => {
    if (revealAnswer()) return;
    const frame = latestSimFrame();
    const scenario = findFollowingChapter();
    if (scenario !== undefined) return void (await openChapterScenario(scenario, { paused: false }));
    if (waitsForChapter({ frame, tempo: useRunState.getState().tempo })) await continueStory();
    await (useSequenceGuide.getState().guide?.play ?? startPlayback)();
  });
}
