// Paged cache for the event list. Holds all events in [low, high) that match the filter, newest first, and trims the far end when it grows
// too large. Sends one `find-events` request at a time, and reloads when the filter or branch changes.
import { createStore } from 'zustand';
import { errorMessageOf, type EventNumber } from '../../../base/index.ts';
import type { DescribedEvent } from '../../../core/narration/described-event.ts';
import type { EventFilter, EngineReplies } from '../../../runtime/host/protocol.ts';

export type EventPageFetcher = (filter: EventFilter, before: EventNumber, limit: number) => Promise<EngineReplies['find-events']>;

export interface LoadedEventRange {
  readonly items: readonly DescribedEvent[];
  /** Exclusive upper bound of the loaded range. */
  readonly high: EventNumber;
  /** Inclusive lower bound of the loaded range. All events that match the filter are loaded down to this event. */
  readonly low: EventNumber;
  readonly loading: 'none' | 'first' | 'earlier' | 'later';
  /** Error message of the last page request, or ''. */
  readonly error: string;
  /** Number of consecutive pages of older events that contained no match. */
  readonly emptyPages: number;
  /** Identifies the run, branch and filter that the range was loaded for. */
  readonly key: string;
}

export interface EventFeedQuery {
  readonly key: string;
  readonly filter: EventFilter;
  /** Total number of events in the branch. */
  readonly tip: EventNumber;
  /** Event at the playhead. */
  readonly shown: EventNumber;
  /** Whether the list follows the playhead. */
  readonly follows: boolean;
}

export const EVENT_PAGE_SIZE = 80;
/** Beyond this distance in events, the feed reloads instead of extending its range. */
export const MAX_EVENT_GAP_TO_FILL = 3000;
/** Number of events after the playhead that are also loaded. Must be less than a page, so that the first page includes the playhead. */
export const LOOKAHEAD_EVENTS = 60;
export const MAX_LOADED_EVENTS = 2400;
/** Number of consecutive result pages without a match after which the user is asked whether to keep searching. */
export const MAX_EMPTY_RESULT_PAGES = 3;
const MAX_ROUNDS = 12;

const EMPTY_RANGE: LoadedEventRange = { items: [], high: 0, low: 0, loading: 'none', error: '', emptyPages: 0, key: '' };

export class EventFeed {
  readonly store = createStore(() => EMPTY_RANGE);
  readonly #set = this.store.setState;
  #find: EventPageFetcher;
  #target: EventFeedQuery | null = null;
  #busy = false;

  constructor(find: EventPageFetcher) {
    this.#find = find;
  }

  get range(): LoadedEventRange {
    return this.store.getState();
  }

  /** Updates the loaded range for a new target, and clears any error. A newer target replaces a pending one. */
  setTarget(target: EventFeedQuery): void {
    this.#target = target;
    if (!this.#busy) void this.#run(() => this.#satisfy(target));
  }

  /** Resumes loading after an error, or after too many pages without a match. */
  searchFurther(): void {
    const target = this.#target;
    if (this.#busy || target === null) return;
    const { key, low } = this.range;
    this.#set({ emptyPages: 0 });
    void this.#run(() => (key === target.key && low > 0 ? this.#loadEarlier(target) : this.#satisfy(target)));
  }

  /** Loads the range around an event, unless the event is already in range. */
  loadAround(event: EventNumber): void {
    const { low, high } = this.range;
    const target = this.#loadedTarget;
    if (target === null || event >= target.tip || (event >= low && event < high)) return;
    void this.#run(() => this.#begin(target, upperBoundFor({ ...target, shown: event })));
  }

  loadEarlierPage(): void {
    const target = this.#loadedTarget;
    if (target !== null && this.range.low > 0) void this.#run(() => this.#loadEarlier(target));
  }

  loadLaterPage(): void {
    const target = this.#loadedTarget;
    const { items, high, low } = this.range;
    if (target === null || high >= target.tip) return;
    const eventsPerMatch = Math.min(50, Math.max(1, (high - low) / Math.max(1, items.length)));
    void this.#run(() => this.#loadLater(target, Math.min(target.tip, high + Math.ceil(eventsPerMatch * EVENT_PAGE_SIZE))));
  }

  /**
   * The target, or null during a request and after an error. The list asks for more events whenever the range changes, so a load that
   * cannot succeed must not start: it would repeat forever and freeze the page.
   */
  get #loadedTarget(): EventFeedQuery | null {
    return this.#busy || this.range.error !== '' ? null : this.#target;
  }

  /** Runs one load, and then continues with any target that was set in the meantime. */
  async #run(load: () => Promise<void>): Promise<void> {
    const target = this.#target;
    this.#busy = true;
    const error = await load().then(() => '', errorMessageOf);
    this.#busy = false;
    if (this.#target !== null && this.#target !== target) this.setTarget(this.#target);
    else this.#set({ loading: 'none', error });
  }

  async #satisfy(target: EventFeedQuery): Promise<void> {
    const { key, high, low } = this.range;
    const top = upperBoundFor(target);
    if (key !== target.key || target.tip < high) return this.#begin(target, top);
    if (!target.follows) return undefined;
    if (target.shown < low || top - high > MAX_EVENT_GAP_TO_FILL) return this.#begin(target, top);
    return top > high ? this.#loadLater(target, top) : undefined;
  }

  async #begin(target: EventFeedQuery, top: EventNumber): Promise<void> {
    this.#set({ loading: 'first', error: '' });
    const page = await this.#find(target.filter, top, EVENT_PAGE_SIZE);
    this.#set({ items: page.events, high: top, low: lowerBoundOf(page), key: target.key, emptyPages: page.events.length === 0 ? 1 : 0 });
  }

  async #loadEarlier(target: EventFeedQuery): Promise<void> {
    const { items, low, high } = this.range;
    this.#set({ loading: 'earlier', error: '' });
    const page = await this.#find(target.filter, low, EVENT_PAGE_SIZE);
    const all = [...items, ...page.events.filter((e) => e.event < low)];
    const retained = all.slice(-MAX_LOADED_EVENTS);
    const emptyPages = page.events.length === 0 ? this.range.emptyPages + 1 : 0;
    this.#set({ items: retained, low: lowerBoundOf(page), high: retained.length < all.length ? retained[0]!.event + 1 : high, emptyPages });
  }

  async #loadLater(target: EventFeedQuery, top: EventNumber): Promise<void> {
    const { items, high, low } = this.range;
    this.#set({ loading: 'later', error: '' });
    const found: DescribedEvent[] = [];
    let before = top;
    for (let round = 0; before > high && round < MAX_ROUNDS; round++) {
      const page = await this.#find(target.filter, before, EVENT_PAGE_SIZE);
      found.push(...page.events.filter((e) => e.event >= high));
      before = page.done ? 0 : Math.min(before, lowerBoundOf(page));
    }
    if (before > high) return this.#set({ items: found, high: top, low: before }); // Too many new events arrived to keep the loaded range contiguous, so drop the older events.
    const all = [...found, ...items];
    const retained = all.slice(0, MAX_LOADED_EVENTS);
    this.#set({ items: retained, high: top, low: retained.length < all.length ? retained.at(-1)!.event : low });
  }
}

/** Returns the upper bound of the events to load: the end of the branch, or slightly past the playhead. */
const upperBoundFor = ({ tip, shown }: EventFeedQuery): EventNumber => Math.max(0, Math.min(tip, shown + 1 + LOOKAHEAD_EVENTS));

const lowerBoundOf = (page: EngineReplies['find-events']): EventNumber => (page.done ? 0 : page.searchedBackTo);
