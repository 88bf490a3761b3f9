// Loads the requested comparison in a job worker, and moves between its stops.
import { create } from 'zustand';
import { errorMessageOf } from '../../../base/index.ts';
import type { ComparisonFrame } from '../../../core/compare/comparison.ts';
import { JobWorker } from '../../../runtime/jobs/run-job.ts';
import type { ComparisonRequest } from './open-comparison.ts';
import { useShownComparison } from './shown-comparison.ts';

export type StopTarget = 'next' | 'previous' | 'parting' | 'last' | number;

interface ComparisonLoadState {
  /** From 0 to 1. */
  readonly progress: number;
  readonly error: string | null;
}

const INITIAL_LOAD_STATE: ComparisonLoadState = { progress: 0, error: null };

export const useComparisonLoad = create<ComparisonLoadState>()(() => INITIAL_LOAD_STATE);

class ComparisonPlayer {
  readonly #request: ComparisonRequest;
  readonly #closed = new AbortController();
  #worker: JobWorker | null = null;
  /** The displayed frame, or null while there is none. */
  #frame: ComparisonFrame | null = null;
  /** The stop that the presses so far lead to. It is ahead of the displayed stop while the worker is busy. */
  #wantedStop = 0;
  /** Known once the start of the runs has been displayed. */
  #firstStop = -Infinity;
  #isSeeking = false;

  constructor(request: ComparisonRequest) {
    this.#request = request;
  }

  async load(): Promise<void> {
    try {
      this.#worker = new JobWorker(this.#closed.signal);
      const onProgress = (progress: number): void => useComparisonLoad.setState({ progress });
      this.#show(await this.#worker.run('openSideBySide', this.#request.runs, { onProgress }));
    } catch (error) {
      this.#fail(error);
    }
  }

  /** Every press counts, but the worker computes only the latest target, so the view stops soon after a held key is released. */
  async goTo(target: StopTarget): Promise<void> {
    if (this.#frame === null) return;
    const { lastStop } = this.#frame;
    const stops = { next: this.#wantedStop + 1, previous: this.#wantedStop - 1, parting: 0, last: lastStop };
    this.#wantedStop = Math.max(this.#firstStop, Math.min(lastStop, typeof target === 'number' ? target : stops[target]));
    if (this.#isSeeking) return;
    this.#isSeeking = true;
    try {
      while (this.#wantedStop !== this.#frame.stop) this.#show(await this.#worker!.run('showSideBySideStop', this.#wantedStop));
    } catch (error) {
      this.#fail(error);
    }
    this.#isSeeking = false;
  }

  close(): void {
    this.#closed.abort();
    this.#frame = null;
    useShownComparison.setState({ shown: null });
    useComparisonLoad.setState(INITIAL_LOAD_STATE);
  }

  #show(frame: ComparisonFrame): void {
    this.#closed.signal.throwIfAborted();
    this.#frame = frame;
    if (frame.isFirst) this.#firstStop = frame.stop;
    this.#wantedStop = Math.max(this.#firstStop, this.#wantedStop);
    const { title, verdict = [], warnings = [], runs } = this.#request;
    useShownComparison.setState({ shown: { title, verdict, warnings, names: [runs[0].name, runs[1].name], frame, isSummaryOpen: false } });
  }

  #fail(error: unknown): void {
    if (this.#closed.signal.aborted) return;
    this.close();
    useComparisonLoad.setState({ error: errorMessageOf(error) });
  }
}

let player: ComparisonPlayer | null = null;

export function stopComparison(): void {
  player?.close();
  player = null;
}

/** Replaces any comparison that is loading or shown. */
export function loadComparison(request: ComparisonRequest): Promise<void> {
  stopComparison();
  player = new ComparisonPlayer(request);
  return player.load();
}

export const goToStop = async (target: StopTarget): Promise<void> => player?.goTo(target);
