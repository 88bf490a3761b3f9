// `window.synod`: exposes the page's state and actions to the browser console and to tests.
import {
  pausePlayback,
  seekTime,
  seekToBranchTip,
  seekToEvent,
  sendSimInput,
  setSpeed,
  startPlayback,
  stepPlayhead,
  undoLastAction,
} from '../ui/state/actions.ts';
import { engine } from '../ui/state/engine-client.ts';
import { latestSimFrame, virtualNow } from '../ui/state/frame-source.ts';
import { openAndPlayScenario, isPresentingToClass } from '../ui/state/open-run.ts';
import { useRunState } from '../ui/state/run-state.ts';
import type { StandalonePageOptions } from '../ui/state/standalone-export.ts';

let isStartupComplete = false;

export function markStartupComplete(): void {
  isStartupComplete = true;
}

const CONSOLE_API = {
  /** Whether startup is complete: a run is shown, the URL has been applied, and any autoplay has begun. */
  ready: () => isStartupComplete && useRunState.getState().run !== null && useRunState.getState().frame !== null,
  /** Returns the displayed event and its state digest, and whether every simulated disk matches its copy in browser storage. */
  digest: () => engine.request('digest'),
  frame: latestSimFrame,
  run: () => useRunState.getState().run,
  /** The playhead's virtual time, in microseconds. */
  time: virtualNow,
  playing: () => useRunState.getState().playing,
  events: (from: number, count: number) => engine.request('events', { from, count }),
  storedRows: (node: number, from: number, count: number) => engine.request('stored-rows', { node, from, count }),
  save: () => engine.request('save'),
  /** Returns the HTML of a standalone page that contains this run, by default with its presenter notes. */
  async standAlone(options?: StandalonePageOptions): Promise<string> {
    const { makeStandalonePage } = await import('../ui/state/standalone-export.ts');
    const { text } = await engine.request('save');
    return (await makeStandalonePage(text, useRunState.getState().run?.title ?? '', { teacherCopy: true, ...options })).text();
  },
  /** Advances immediately until the condition holds (see src/core/scenario, Conditions). */
  runUntil: (condition: string) => engine.request('run-until', { condition, speed: null }),
  /** Terminates the engine worker abruptly. A new worker resumes from the stored run. */
  killEngine: (powerFailure = false) => engine.restart({ powerFailure }),
  play: startPlayback,
  pause: pausePlayback,
  speed: setSpeed,
  step: stepPlayhead,
  seek: seekToEvent,
  seekTime,
  toTip: seekToBranchTip,
  input: sendSimInput,
  undo: undoLastAction,
  openScenario: (title: string, text: string) => openAndPlayScenario(title, text, isPresentingToClass()),
};

export type BrowserConsoleApi = typeof CONSOLE_API;

declare global {
  interface Window {
    synod: BrowserConsoleApi;
  }
}

export function installConsoleApi(): void {
  window.synod = CONSOLE_API;
}
