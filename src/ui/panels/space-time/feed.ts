// Loads the time range that the space-time diagram needs from the engine: immediately when the view moves to unloaded data, and a few times
// a second as the run advances. Superseded responses are discarded.
import type { EventNumber, Micros } from '../../../base/units.ts';
import type { Replies } from '../../../runtime/host/protocol.ts';

export type LoadedStretch = NonNullable<Replies['space-time']>;
export type Ask = (want: { from: Micros; to: Micros; about: Micros; heartbeats: boolean }) => Promise<Replies['space-time']>;

/** The visible time range of a run, and the run's latest event. */
export interface Need {
  /** Identifies the session and branch. A change discards the loaded data. */
  readonly key: string;
  readonly from: Micros;
  readonly to: Micros;
  readonly about: Micros;
  readonly tip: EventNumber;
  readonly heartbeats: boolean;
  /** Playback is outrunning drawing, so the loaded data is always stale. */
  readonly fast: boolean;
}

export interface FeedHost {
  readonly ask: Ask;
  /** Wall-clock time, in ms. */
  readonly now: () => number;
  /** Schedules a callback after a delay in ms. */
  readonly later: (again: () => void, millis: number) => void;
  /** Called when a request succeeds or fails, or a throttle delay ends. */
  readonly changed: () => void;
}

/**
 * Minimum interval between refreshes as the run advances. The interval also grows with the request's duration, to limit loading to about a
 * quarter of the time.
 */
const EVERY_MILLIS = 180;
const REST = 3;
/** Minimum interval between requests when the view moves to unloaded data. */
const ELSEWHERE_MILLIS = 50;
/** Retry delay after an error. */
const AGAIN_MILLIS = 2000;
/** Extra range loaded on each side, as a fraction of the visible range, so that panning has data to show. */
const MARGIN = 0.6;
/** Prefetch when the remaining margin falls below this fraction of the visible range. */
const SOON = 0.15;

export class StretchFeed {
  #host: FeedHost;
  #stretch: LoadedStretch | null = null;
  #key = '';
  #asked: Need | null = null;
  #askedAt = Number.NEGATIVE_INFINITY;
  #took = 0;
  #turn = 0;
  #busy = false;
  #waits = false;
  #error = '';

  constructor(host: FeedHost) {
    this.#host = host;
  }

  /** Data for the most recently needed run, or null if none has arrived. */
  get stretch(): LoadedStretch | null {
    return this.#stretch;
  }

  /** Error message of the last request, or ''. */
  get error(): string {
    return this.#error;
  }

  /** Call on every paint. Sends a request if one is due. */
  need(need: Need): void {
    if (this.#key !== need.key) {
      this.#key = need.key;
      this.#stretch = null;
      this.#asked = null;
      this.#error = '';
    }
    const how = howUrgent(need, this.#asked, this.#stretch);
    if (how === 'not') return;
    const every = this.#error !== '' ? AGAIN_MILLIS : how === 'elsewhere' ? ELSEWHERE_MILLIS : Math.max(EVERY_MILLIS, REST * this.#took);
    const wait = this.#askedAt + every - this.#host.now();
    if (wait > 0) return this.#wait(wait);
    // A refresh waits for the pending response, but a request for another range supersedes it.
    if (!this.#busy || how === 'elsewhere') void this.#ask(need);
  }

  #wait(millis: number): void {
    if (this.#waits) return;
    this.#waits = true;
    this.#host.later(() => {
      this.#waits = false;
      this.#host.changed();
    }, millis);
  }

  async #ask(need: Need): Promise<void> {
    const room = (need.to - need.from) * MARGIN;
    const wide = { ...need, from: Math.max(0, Math.floor(need.from - room)), to: Math.max(0, Math.ceil(need.to + room)) };
    const turn = ++this.#turn;
    this.#asked = wide;
    this.#askedAt = this.#host.now();
    this.#busy = true;
    try {
      const { from, to, heartbeats } = wide;
      const found = await this.#host.ask({ from, to, about: Math.max(0, Math.round(need.about)), heartbeats });
      if (turn !== this.#turn || this.#key !== need.key) return;
      if (found !== null) this.#stretch = found;
      this.#error = '';
    } catch (error) {
      if (turn !== this.#turn) return;
      this.#asked = null;
      this.#error = error instanceof Error ? error.message : String(error);
    } finally {
      if (turn === this.#turn) {
        this.#busy = false;
        this.#took = this.#host.now() - this.#askedAt;
        this.#host.changed();
      }
    }
  }
}

/**
 * Decides whether to fetch. `not`: no need. `on`: the run has advanced past the loaded data. `elsewhere`: the view includes a range that
 * was not requested.
 */
export function howUrgent(need: Need, asked: Need | null, stretch: LoadedStretch | null): 'not' | 'on' | 'elsewhere' {
  if (asked === null || (need.heartbeats && !asked.heartbeats)) return 'elsewhere';
  if (need.fast) return 'on';
  const from = Math.max(0, need.from);
  if (from < asked.from) return 'elsewhere';
  if (stretch === null) return need.to > asked.to ? 'elsewhere' : 'not';
  // There is nothing to load beyond the end of the run.
  const goesOn = need.tip > stretch.end;
  const { leftOut } = stretch;
  if (leftOut.earlier || leftOut.later) {
    const outside = (need.about < stretch.from && leftOut.earlier) || (need.about > stretch.to && leftOut.later);
    if (outside && Math.abs(need.about - asked.about) > (need.to - need.from) * 0.1) return 'elsewhere';
    if (leftOut.later) return need.to > asked.to && goesOn ? 'elsewhere' : 'not';
  }
  if (!goesOn) return 'not';
  if (need.to > asked.to) return 'elsewhere';
  const soon = need.to + (need.to - need.from) * SOON > asked.to;
  return soon || (need.tip > asked.tip && need.to > stretch.to) ? 'on' : 'not';
}
