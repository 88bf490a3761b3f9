// Paged cache for the event list. Holds all events in [low, high) that match the filter, newest first, and trims the far end when it grows
// too large. Sends one `find-events` request at a time, and reloads when the filter or branch changes.
import type { EventNumber } from '../../../base/units.ts';
import type { DescribedEvent } from '../../../core/narration/described.ts';
import type { EventFilter, Replies } from '../../../runtime/host/protocol.ts';

export type Find = (filter: EventFilter, before: EventNumber, limit: number) => Promise<Replies['find-events']>;

export interface Stretch {
  readonly items: readonly DescribedEvent[];
  /** Exclusive upper bound of the loaded range. */
  readonly high: EventNumber;
  /** Inclusive lower bound. All matches down to this event are loaded. */
  readonly low: EventNumber;
  readonly loading: 'none' | 'first' | 'earlier' | 'later';
  /** Error message of the last page request, or ''. */
  readonly error: string;
  /** Number of consecutive earlier pages without a match. */
  readonly fruitless: number;
  /** Identifies the run, branch and filter that the range was loaded for. */
  readonly key: string;
}

/** The filter and position for which the feed should load events. */
export interface Aim {
  readonly key: string;
  readonly filter: EventFilter;
  /** Total number of events in the branch. */
  readonly tip: EventNumber;
  /** Event at the playhead. */
  readonly shown: EventNumber;
  /** Whether the list follows the playhead. */
  readonly follows: boolean;
}

export const PAGE = 80;
/** Beyond this distance in events, the feed reloads instead of extending its range. */
export const FAR = 3000;
/** Number of events after the playhead that are also loaded. Must be less than a page, so that the first page includes the playhead. */
export const AHEAD = 60;
export const MAX_ITEMS = 2400;
/** Number of empty pages after which the user is asked whether to keep searching. */
export const MAX_FRUITLESS = 3;
const MAX_ROUNDS = 12;

const NOTHING: Stretch = { items: [], high: 0, low: 0, loading: 'none', error: '', fruitless: 0, key: '' };

export class EventFeed {
  #find: Find;
  #stretch: Stretch = NOTHING;
  #listeners = new Set<() => void>();
  #aim: Aim | null = null;
  #busy = false;

  constructor(find: Find) {
    this.#find = find;
  }

  get stretch(): Stretch {
    return this.#stretch;
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Updates the loaded range for a new target. A newer target replaces a pending one. */
  aim(aim: Aim): void {
    this.#aim = aim;
    if (!this.#busy) void this.#run(() => this.#followAim());
  }

  /** Loads the range around an event, unless the event is already in range. */
  reach(event: EventNumber): void {
    const { low, high, key } = this.#stretch;
    const aim = this.#aim;
    if (this.#busy || aim === null || aim.key !== key || event >= aim.tip || (event >= low && event < high)) return;
    void this.#run(() => this.#begin(aim, topFor({ ...aim, shown: event })));
  }

  /** Loads one page of earlier events. */
  earlier(again = false): void {
    const { low, loading } = this.#stretch;
    if (this.#busy || low === 0 || loading !== 'none') return;
    if (again) this.#set({ fruitless: 0, error: '' });
    void this.#run(() => this.#loadEarlier());
  }

  /** Loads one page of later events. */
  later(): void {
    const aim = this.#aim;
    const { items, high, low } = this.#stretch;
    if (this.#busy || aim === null || high >= aim.tip) return;
    const eachTakes = Math.min(50, Math.max(1, (high - low) / Math.max(1, items.length)));
    void this.#run(() => this.#loadLater(aim, Math.min(aim.tip, high + Math.ceil(eachTakes * PAGE))));
  }

  async #run(task: () => Promise<void>): Promise<void> {
    this.#busy = true;
    try {
      await task();
      this.#set({ loading: 'none' });
    } catch (error) {
      this.#set({ loading: 'none', error: error instanceof Error ? error.message : String(error) });
    } finally {
      this.#busy = false;
    }
  }

  async #followAim(): Promise<void> {
    for (let done: Aim | null = null; this.#aim !== null && this.#aim !== done;) {
      done = this.#aim;
      await this.#satisfy(done);
    }
  }

  async #satisfy(aim: Aim): Promise<void> {
    const { key, high, low } = this.#stretch;
    const top = topFor(aim);
    if (key !== aim.key || aim.tip < high) return this.#begin(aim, top);
    if (!aim.follows) return undefined;
    if (aim.shown < low || top - high > FAR) return this.#begin(aim, top);
    return top > high ? this.#loadLater(aim, top) : undefined;
  }

  async #begin(aim: Aim, top: EventNumber): Promise<void> {
    this.#set({ loading: 'first', error: '' });
    const page = await this.#find(aim.filter, top, PAGE);
    this.#set({ items: page.events, high: top, low: lowOf(page), key: aim.key, fruitless: page.events.length === 0 ? 1 : 0 });
  }

  async #loadEarlier(): Promise<void> {
    const { items, low, key, high } = this.#stretch;
    const aim = this.#aim;
    if (aim === null || aim.key !== key) return;
    this.#set({ loading: 'earlier', error: '' });
    const page = await this.#find(aim.filter, low, PAGE);
    const all = [...items, ...page.events.filter((e) => e.event < low)];
    const kept = all.slice(-MAX_ITEMS);
    const fruitless = page.events.length === 0 ? this.#stretch.fruitless + 1 : 0;
    this.#set({ items: kept, low: lowOf(page), high: kept.length < all.length ? kept[0]!.event + 1 : high, fruitless });
  }

  async #loadLater(aim: Aim, top: EventNumber): Promise<void> {
    const { items, high, low } = this.#stretch;
    this.#set({ loading: 'later', error: '' });
    const found: DescribedEvent[] = [];
    let before = top;
    for (let round = 0; before > high && round < MAX_ROUNDS; round++) {
      const page = await this.#find(aim.filter, before, PAGE);
      found.push(...page.events.filter((e) => e.event >= high));
      before = page.done ? 0 : Math.min(before, lowOf(page));
    }
    if (before > high) return this.#set({ items: found, high: top, low: before }); // Too many new events to close the gap, so drop the old ones.
    const all = [...found, ...items];
    const kept = all.slice(0, MAX_ITEMS);
    this.#set({ items: kept, high: top, low: kept.length < all.length ? kept.at(-1)!.event : low });
  }

  #set(change: Partial<Stretch>): void {
    this.#stretch = { ...this.#stretch, ...change };
    for (const listener of this.#listeners) listener();
  }
}

/** Returns the upper bound to load: the tip, or slightly past the playhead. */
const topFor = ({ tip, shown }: Aim): EventNumber => Math.max(0, Math.min(tip, shown + 1 + AHEAD));

const lowOf = (page: Replies['find-events']): EventNumber => (page.done ? 0 : page.searchedBackTo);
