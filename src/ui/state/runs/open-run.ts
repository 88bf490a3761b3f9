// Replaces the open run with a scenario, a stored run or a new cluster.
import { errorMessageOf, type Micros } from '../../../base/index.ts';
import { toCurrentEngine } from '../../../core/sim/config/switches.ts';
import type { WorldConfig } from '../../../core/sim/types.ts';
import { engine, EngineLostError } from '../engine/engine-client.ts';
import { showNotice } from '../page/notices.ts';
import { findLastPosition } from './last-position.ts';
import { endRunScope } from './run-scope.ts';
import { useRunState, type PageNotice } from '../engine/run-state.ts';
import { saveRunAsFile } from './save-run.ts';
import { leaveLesson, useUiState } from '../ui-state.ts';
import { confirmReplaceRun } from './unsaved-changes.ts';
import { runTransition } from '../playback/transitions.ts';
import { selectedSpeed } from '../playback/speed.ts';
import { assignedBookmark } from '../lecture/bookmark-queries.ts';
import { isMotionReduced } from '../../kit/reduced-motion.ts';
import type { BuiltInScenario } from '../../../core/scenario/first-visit-scenarios.ts';
import type { StoryId } from '../../../core/sim/story-id.ts';
import type { EngineRequest } from '../../../runtime/host/protocol.ts';

type OpenScenarioRequest = Omit<Extract<EngineRequest, { type: 'open-scenario' }>, 'type'>;

/** Result of opening a run. On failure, `error` is a message for the caller to display. */
export type OpenRunResult = { readonly ok: true } | { readonly ok: false; readonly error: string };

/** Whether a new run takes its settings from the open run, or has Synod's default ones. */
export type NewRunSettings = 'inherited' | 'default';

interface OpenRunOptions {
  /** Set by a control that makes a new run with each press. The run that it replaces is then deleted if it is empty. */
  readonly generates?: NewRunSettings | undefined;
  /** Whether to ask for confirmation if replacing the open run could lose work. */
  readonly confirm?: boolean;
  /** Keeps the current lesson open. Opening any other run closes it. */
  readonly forLesson?: boolean;
}

/** Serializes the calls of `replaceRun`. Resolves when the last queued call has finished. */
let openQueue: Promise<unknown> = Promise.resolve();

/** Resolves when all queued calls of `replaceRun` have finished, and have canceled the background jobs of the runs that they replaced. */
export async function waitForPendingOpens(): Promise<void> {
  while (useRunState.getState().pendingOpens > 0) await openQueue;
}

/**
 * Calls `request`, which opens a run in the engine. Calls are queued, so no other run can open until `request` has finished. Calling
 * `replaceRun` from `request` would deadlock.
 */
export async function replaceRun(
  label: string,
  request: () => Promise<unknown>,
  { confirm: ask = true, forLesson = false, generates }: OpenRunOptions = {},
): Promise<OpenRunResult> {
  const oldNotices = useRunState.getState().notices;
  const answer = ask ? await confirmReplaceRun(label) : 'replace';
  if (answer === 'keep') return { ok: false, error: 'The current run was kept.' };
  if (answer === 'save-first') await saveRunAsFile();
  useRunState.setState(({ pendingOpens }) => ({ pendingOpens: pendingOpens + 1 }));
  const open = async (): Promise<unknown> =>
    generates === undefined ? request() : (await import('./empty-runs.ts')).generateRun(generates, request);
  const opened = openQueue.then(() => performOpen(label, open, oldNotices, forLesson));
  openQueue = Promise.allSettled([opened]);
  return runTransition(() => opened);
}

async function performOpen(
  label: string,
  request: () => Promise<unknown>,
  oldNotices: readonly PageNotice[],
  forLesson: boolean,
): Promise<OpenRunResult> {
  try {
    await request();
  } catch (error) {
    const text = errorMessageOf(error);
    if (!(error instanceof EngineLostError)) showNotice({ id: 'open', tone: 'error', title: `${label} was not opened`, text });
    return { ok: false, error: text };
  } finally {
    useRunState.setState(({ pendingOpens }) => ({ pendingOpens: pendingOpens - 1 }));
  }
  endRunScope(oldNotices);
  if (!forLesson) leaveLesson();
  return { ok: true };
}

/** Returns whether the page is being presented to a class. Runs then open paused. */
export const isPresentingToClass = ({ presenter, lecture } = useUiState.getState()): boolean => presenter || lecture !== 'off';

/** In the guided view, only a story plays by itself. Any other run waits for Next or a Play button. */
function waitsForUser(): boolean {
  const ui = useUiState.getState();
  const { run, frame } = useRunState.getState();
  if (isPresentingToClass(ui) || ui.embed || assignedBookmark(run) !== undefined) return true;
  return ui.view === 'guided' && frame?.board?.story === undefined;
}

/** With reduced motion, a run plays only if the user asked to play it. */
export const startsPaused = (): boolean => waitsForUser() || isMotionReduced();

interface PlayOptions {
  /** Set by a button that starts a run and has the Play icon. Reduced motion then does not keep the run paused. */
  readonly isRequested?: boolean;
  readonly paused?: boolean;
  /** Null plays at the fixed speed. */
  readonly tempo?: null;
}

// Plays the newly opened run, unless it starts paused. A finished run stays at its end.
const playOrPause = ({ isRequested, paused = isRequested ? waitsForUser() : startsPaused(), ...speed }: PlayOptions = {}): Promise<null> =>
  paused ? engine.request('pause') : engine.request('play', { ...selectedSpeed(), ...speed, mayStand: true });

/** Opens a scenario, and calls `afterOpening` before any other run can open. */
export const openScenario = (
  title: string,
  scenario: string,
  afterOpening: () => Promise<unknown>,
  options?: OpenRunOptions,
): Promise<OpenRunResult> =>
  replaceRun(
    `“${title}”`,
    () => engine.request('open-scenario', { title, scenario, ...(options?.forLesson && { ignoresStory: true }) }).then(afterOpening),
    options,
  );

/** Opens a scenario and plays it at the selected speed. By default, `startsPaused` decides whether it stays paused. */
export const openAndPlayScenario = (
  title: string,
  text: string,
  { generates, ...playOptions }: PlayOptions & Pick<OpenRunOptions, 'generates'> = {},
): Promise<OpenRunResult> => openScenario(title, text, () => playOrPause(playOptions), { generates });

/** For Play buttons: opens a scenario at its end, moves back with `rewind`, and plays from there in every view. */
export const replayScenario = (title: string, text: string, rewind: () => Promise<unknown>): Promise<OpenRunResult> =>
  openScenario(title, text, () => rewind().then(() => playOrPause({ paused: isPresentingToClass() })));

export const openScenarioAtTime = (title: string, text: string, at: Micros): Promise<OpenRunResult> =>
  replayScenario(title, text, () => engine.request('seek-time', { at }));

export const toOpenRequest = ({ title, text, description, suggestions, openingEvent }: BuiltInScenario): OpenScenarioRequest => ({
  title,
  scenario: text,
  hasIntroduction: true,
  ...(openingEvent !== undefined && { introduction: { event: openingEvent, description, suggestions: [...suggestions] } }),
});

/** Opens a built-in scenario with its description as the caption, and leaves it paused. */
export const openBuiltInScenario = (scenario: BuiltInScenario): Promise<OpenRunResult> =>
  replaceRun(`“${scenario.title}”`, async () => {
    await engine.request('open-scenario', toOpenRequest(scenario));
    await engine.request('pause');
  });

/** Opens a scenario that the page has written, such as a lesson's run up to a lesson stop, and leaves it paused. */
export const openScenarioPaused = (title: string, text: string, options?: OpenRunOptions): Promise<OpenRunResult> =>
  openScenario(title, text, () => engine.request('pause'), options);

/** Opens a stored run, paused where it was left. */
export const openStoredRun = (run: string, title: string, options?: OpenRunOptions): Promise<OpenRunResult> =>
  replaceRun(`“${title}”`, () => engine.request('open-run', { run, shown: findLastPosition(run) }), options);

interface NewClusterOptions extends PlayOptions {
  readonly at?: Micros;
  /** Lets n1 start the first election, so that no other candidate competes with it. */
  readonly electsLeader?: boolean;
  /** A story of scripts, which begins in the new cluster. */
  readonly storyId?: StoryId | undefined;
}

/** Opens a new cluster at virtual time `at` and plays it. */
export async function openNewCluster(
  title: string,
  config: WorldConfig,
  { at = 0, electsLeader = false, storyId, ...playOptions }: NewClusterOptions = {},
): Promise<OpenRunResult> {
  const open = async (): Promise<void> => {
    await engine.request('open-config', { title, config: toCurrentEngine(config), at, electsLeader, storyId });
    await playOrPause(playOptions);
  };
  return replaceRun('The new run', open, { generates: 'inherited' });
}
