// `window.synod`: exposes the page's state and actions to the browser console and to tests.
import type { Micros, EventNumber } from '../base/index.ts';
import type { SimulationInput } from '../core/sim/types.ts';
import type { Frame } from '../core/view/frame.ts';
import type { EngineReplies, RunViewModel, StepGranularity } from '../runtime/host/protocol.ts';
import { seekTime, seekToBranchTip, seekToEvent, sendExactInput, stepPlayhead, undoLastAction } from '../ui/state/controls/actions.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { latestSimFrame, virtualNow } from '../ui/state/engine/frame-source.ts';
import { openAndPlayScenario, isPresentingToClass, type OpenRunResult } from '../ui/state/runs/open-run.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import type { StandalonePageOptions } from '../ui/state/sharing/standalone-export.ts';
import { playAtFixedSpeed, pausePlayback } from '../ui/state/playback/playback.ts';
import { setSpeed } from '../ui/state/playback/speed.ts';

let isStartupComplete = false;

export function markStartupComplete(): void {
  isStartupComplete = true;
}

export interface BrowserConsoleApi {
  /** Whether startup is complete: a run is shown, the URL has been applied, and any autoplay has begun. */
  readonly ready: () => boolean;
  /** Returns the displayed event and its state digest, and whether every simulated disk matches its copy in browser storage. */
  readonly digest: () => Promise<EngineReplies['digest']>;
  readonly frame: () => Frame | null;
  readonly run: () => RunViewModel | null;
  /** The playhead's virtual time, in microseconds. */
  readonly time: () => Micros;
  readonly playing: () => boolean;
  readonly events: (from: number, count: number) => Promise<EngineReplies['events']>;
  readonly storedRows: (node: number, from: number, count: number) => Promise<EngineReplies['stored-rows']>;
  readonly save: () => Promise<EngineReplies['save']>;
  /** Returns the HTML of a standalone page that contains this run, by default as a student copy. */
  readonly standAlone: (options?: StandalonePageOptions & { readonly teacherCopy?: boolean }) => Promise<string>;
  /** Advances immediately until the condition holds (see src/core/scenario, Conditions). */
  readonly runUntil: (condition: string) => Promise<EngineReplies['run-until']>;
  /** Terminates the engine worker abruptly. A new worker resumes from the stored run. */
  readonly killEngine: () => Promise<void>;
  readonly play: (speed?: number) => Promise<void>;
  readonly pause: () => Promise<void>;
  readonly speed: (speed: number) => Promise<void>;
  readonly step: (unit: StepGranularity, direction: 1 | -1) => Promise<void>;
  readonly seek: (event: EventNumber) => Promise<void>;
  readonly seekTime: (at: Micros) => Promise<void>;
  readonly toTip: () => Promise<void>;
  readonly input: (action: SimulationInput) => Promise<void>;
  readonly undo: () => Promise<void>;
  readonly openScenario: (title: string, text: string) => Promise<OpenRunResult>;
}

const CONSOLE_API: BrowserConsoleApi = {
  ready: () => isStartupComplete && useRunState.getState().run !== null && useRunState.getState().frame !== null,
  digest: () => engine.request('digest'),
  frame: latestSimFrame,
  run: () => useRunState.getState().run,
  time: virtualNow,
  playing: () => useRunState.getState().playing,
  events: (from: number, count: number) => engine.request('events', { from, count }),
  storedRows: (node: number, from: number, count: number) => engine.request('stored-rows', { node, from, count }),
  save: () => engine.request('save'),
  async standAlone(options): Promise<string> {
    const { makeStandalonePage } = await import('../ui/state/sharing/standalone-export.ts');
    const { text } = await engine.request('save');
    const { pageForAudience } = await import('../ui/state/sharing/shared-copy.ts');
    const { trace, title, event } = await pageForAudience(
      { audience: options?.teacherCopy === true ? 'teacher' : 'students' },
      { trace: text, title: useRunState.getState().run?.title ?? '', event: options?.event ?? null },
    );
    return (await makeStandalonePage(trace, title, { ...options, event })).text();
  },
  runUntil: (condition: string) => engine.request('run-until', { condition, speed: null }),
  killEngine: () => engine.restart(),
  play: playAtFixedSpeed,
  pause: pausePlayback,
  speed: setSpeed,
  step: stepPlayhead,
  seek: seekToEvent,
  seekTime,
  toTip: seekToBranchTip,
  input: sendExactInput,
  undo: undoLastAction,
  openScenario(title: string, text: string): Promise<OpenRunResult> {
    return openAndPlayScenario(title, text, { paused: isPresentingToClass(), tempo: null });
  },
};

declare global {
  interface Window {
    synod: BrowserConsoleApi;
  }
}

export function installConsoleApi(): void {
  window.synod = CONSOLE_API;
}
