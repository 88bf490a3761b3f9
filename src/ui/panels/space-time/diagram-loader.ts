// Loads the time range that the space-time diagram needs from the engine: immediately when the view moves to unloaded data, and a few times
// a second as the run advances. Superseded responses are discarded.
import { errorMessageOf, type EventNumber, type Micros } from '../../../base/index.ts';
import type { EngineReplies } from '../../../runtime/host/protocol.ts';

export type LoadedDiagramRange = NonNullable<EngineReplies['space-time']>;
type FetchDiagramRange = (want: { from: Micros; to: Micros; about: Micros; heartbeats: boolean }) => Promise<EngineReplies['space-time']>;

/** The visible time range of a run, and the run's latest event. */
export interface DiagramRangeRequest {
  /** Identifies the session and branch. A change discards the loaded data. */
  readonly key: string;
  readonly from: Micros;
  readonly to: Micros;
  readonly about: Micros;
  readonly tip: EventNumber;
  readonly heartbeats: boolean;
  /** True if playback is faster than the diagram can be drawn, so the loaded data is always stale. */
  readonly fast: boolean;
}

export interface DiagramLoaderDeps {
  readonly fetchRange: FetchDiagramRange;
  /** Wall-clock time, in ms. */
  readonly now: () => number;
  readonly schedule: (callback: () => void, millis: number) => void;
  /** Called when a request succeeds or fails, or a throttle delay ends. */
  readonly onChange: () => void;
}

/**
 * Minimum interval between refreshes as the run advances. The interval also grows with the request's duration, to limit loading to about a
 * quarter of the time.
 */
const REFRESH_INTERVAL_MS = 180;
const BACKOFF_FACTOR = 3;
/** Minimum interval between requests when the view moves to unloaded data. */
const MOVE_INTERVAL_MS = 50;
const RETRY_DELAY_MS = 2000;
/** Extra range loaded on each side, as a fraction of the visible range, so that panning has data to show. */
const MARGIN = 0.6;
/** Prefetch when the data loaded beyond the edge of the view is less than this fraction of the visible time range. */
const PREFETCH_THRESHOLD = 0.15;

export class DiagramDataLoader {
  #host: DiagramLoaderDeps;
  #data: LoadedDiagramRange | null = null;
  #key = '';
  #requestedRange: DiagramRangeRequest | null = null;
  #requestedAt = Number.NEGATIVE_INFINITY;
  #lastDurationMs = 0;
  #generation = 0;
  #busy = false;
  #waits = false;
  #error = '';

  constructor(host: DiagramLoaderDeps) {
    this.#host = host;
  }

  /** The loaded time range of the most recently requested run, or null if no data has arrived. */
  get loaded(): LoadedDiagramRange | null {
    return this.#data;
  }

  /** Error message of the last request, or ''. */
  get error(): string {
    return this.#error;
  }

  /** Call on every paint with the time range that the diagram needs. Requests data from the engine if a fetch is due. */
  need(need: DiagramRangeRequest): void {
    if (this.#key !== need.key) {
      this.#key = need.key;
      this.#data = null;
      this.#requestedRange = null;
      this.#error = '';
    }
    const urgency = getDiagramFetchReason(need, this.#requestedRange, this.#data);
    if (urgency === 'not') return;
    const interval =
      this.#error !== ''
        ? RETRY_DELAY_MS
        : urgency === 'elsewhere'
          ? MOVE_INTERVAL_MS
          : Math.max(REFRESH_INTERVAL_MS, BACKOFF_FACTOR * this.#lastDurationMs);
    const wait = this.#requestedAt + interval - this.#host.now();
    if (wait > 0) return this.#wait(wait);
    // While a request is pending, send another only if the view has moved to a different time range.
    if (!this.#busy || urgency === 'elsewhere') void this.#ask(need);
  }

  #wait(millis: number): void {
    if (this.#waits) return;
    this.#waits = true;
    this.#host.schedule(() => {
      this.#waits = false;
      this.#host.onChange();
    }, millis);
  }

  async #ask(need: DiagramRangeRequest): Promise<void> {
    const room = (need.to - need.from) * MARGIN;
    const wide = { ...need, from: Math.max(0, Math.floor(need.from - room)), to: Math.max(0, Math.ceil(need.to + room)) };
    const requestId = ++this.#generation;
    this.#requestedRange = wide;
    this.#requestedAt = this.#host.now();
    this.#busy = true;
    try {
      const { from, to, heartbeats } = wide;
      const found = await this.#host.fetchRange({ from, to, about: Math.max(0, Math.round(need.about)), heartbeats });
      if (requestId !== this.#generation || this.#key !== need.key) return;
      if (found !== null) this.#data = found;
      this.#error = '';
    } catch (error) {
      if (requestId !== this.#generation) return;
      this.#requestedRange = null;
      this.#error = errorMessageOf(error);
    } finally {
      if (requestId === this.#generation) {
        this.#busy = false;
        this.#lastDurationMs = this.#host.now() - this.#requestedAt;
        this.#host.onChange();
      }
    }
  }
}

/**
 * Decides whether to fetch. `not`: no need. `on`: the run has advanced past the loaded data. `elsewhere`: the view includes a range that
 * was not requested.
 */
export function getDiagramFetchReason(
  need: DiagramRangeRequest,
  requested: DiagramRangeRequest | null,
  loaded: LoadedDiagramRange | null,
): 'not' | 'on' | 'elsewhere' {
  if (requested === null || (need.heartbeats && !requested.heartbeats)) return 'elsewhere';
  if (need.fast) return 'on';
  const from = Math.max(0, need.from);
  if (from < requested.from) return 'elsewhere';
  if (loaded === null) return need.to > requested.to ? 'elsewhere' : 'not';
  // There is nothing to load beyond the end of the run.
  const hasAdvanced = need.tip > loaded.end;
  const { leftOut } = loaded;
  if (leftOut.earlier || leftOut.later) {
    const outside = (need.about < loaded.from && leftOut.earlier) || (need.about > loaded.to && leftOut.later);
    if (outside && Math.abs(need.about - requested.about) > (need.to - need.from) * 0.1) return 'elsewhere';
    if (leftOut.later) return need.to > requested.to && hasAdvanced ? 'elsewhere' : 'not';
  }
  if (!hasAdvanced) return 'not';
  if (need.to > requested.to) return 'elsewhere';
  const soon = need.to + (need.to - need.from) * PREFETCH_THRESHOLD > requested.to;
  return soon || (need.tip > requested.tip && need.to > loaded.to) ? 'on' : 'not';
}
