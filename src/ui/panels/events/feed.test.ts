// Tests `EventFeed` against a fake of the engine's event search.
import { describe, expect, test } from 'vitest';
import type { DescribedEvent } from '../../../core/narration/described-event.ts';
import type { EventFilter } from '../../../runtime/host/protocol.ts';
import { LOOKAHEAD_EVENTS, EventFeed, MAX_EVENT_GAP_TO_FILL, MAX_LOADED_EVENTS, EVENT_PAGE_SIZE, type EventFeedQuery } from './feed.ts';

const FILTER: EventFilter = { text: '', topics: [], actor: 0, notableOnly: false };

function event(number: number): DescribedEvent {
  return {
    event: number,
    at: number * 10,
    actor: 1,
    text: `event ${number}`,
    rules: [],
    cause: null,
    causeText: '',
    interest: 'routine',
    topics: [],
    command: '',
    slot: 0,
  };
}

/** Fakes a run in which one of every `every` events matches. Each query scans at most `budget` events. */
function makeRun(every: number, budget = 5000) {
  const queries: number[] = [];
  const engine = { isStopped: false };
  const find = async (_: EventFilter, before: number, limit: number) => {
    if (engine.isStopped) throw new Error('The engine is not running.');
    queries.push(before);
    const events: DescribedEvent[] = [];
    let at = before;
    while (at > 0 && at > before - budget && events.length < limit) {
      at--;
      if (at % every === 0) events.push(event(at));
    }
    return { events, searchedBackTo: at, done: at === 0 };
  };
  return { feed: new EventFeed(find), asked: queries, engine };
}

const settle = async (): Promise<void> => {
  for (let i = 0; i < 60; i++) await Promise.resolve();
};
const makeTarget = (part: Partial<EventFeedQuery>): EventFeedQuery => ({
  key: 'a',
  filter: FILTER,
  tip: 1000,
  shown: 999,
  follows: true,
  ...part,
});

/** Asserts that the feed holds exactly the matches in [low, high), newest first. */
function expectComplete(feed: EventFeed, every: number): void {
  const { items, low, high } = feed.range;
  const expected: number[] = [];
  for (let n = high - 1; n >= low; n--) if (n % every === 0) expected.push(n);
  expect(items.map((i) => i.event)).toEqual(expected);
}

describe('event feed', () => {
  test('loads a distant event, and does not reload for one already loaded', async () => {
    const { feed, asked: queries } = makeRun(1);
    feed.setTarget(makeTarget({ follows: false }));
    await settle();
    feed.loadAround(200);
    await settle();
    expect(feed.range.items.some((i) => i.event === 200)).toBe(true);
    expectComplete(feed, 1);
    const before = queries.length;
    feed.loadAround(201);
    await settle();
    expect(queries.length).toBe(before);
  });

  test('starts at the tip and pages backward', async () => {
    const { feed } = makeRun(1);
    feed.setTarget(makeTarget({}));
    await settle();
    expect(feed.range).toMatchObject({ high: 1000, low: 1000 - EVENT_PAGE_SIZE, loading: 'none' });
    feed.loadEarlierPage();
    await settle();
    expect(feed.range.low).toBe(1000 - 2 * EVENT_PAGE_SIZE);
    expectComplete(feed, 1);
  });

  test('extends at the tip without gaps as the run advances', async () => {
    const { feed } = makeRun(3);
    feed.setTarget(makeTarget({}));
    await settle();
    for (const tip of [1010, 1400, 2900]) {
      feed.setTarget(makeTarget({ tip, shown: tip - 1 }));
      await settle();
      expect(feed.range.high).toBe(tip);
      expectComplete(feed, 3);
    }
  });

  test('reloads after a long jump', async () => {
    const { feed } = makeRun(1);
    feed.setTarget(makeTarget({}));
    await settle();
    feed.setTarget(makeTarget({ tip: 1000 + MAX_EVENT_GAP_TO_FILL * 4, shown: 999 + MAX_EVENT_GAP_TO_FILL * 4 }));
    await settle();
    expect(feed.range.high).toBe(1000 + MAX_EVENT_GAP_TO_FILL * 4);
    expectComplete(feed, 1);
  });

  test('also loads events after the playhead when it is in the past', async () => {
    const { feed } = makeRun(1);
    feed.setTarget(makeTarget({ shown: 300 }));
    await settle();
    expect(feed.range.high).toBe(301 + LOOKAHEAD_EVENTS);
    expect(feed.range.items.some((i) => i.event === 300)).toBe(true);
    feed.loadLaterPage();
    await settle();
    expect(feed.range.high).toBeGreaterThan(301 + LOOKAHEAD_EVENTS);
    expectComplete(feed, 1);
  });

  test('does not update while the user has scrolled away', async () => {
    const { feed } = makeRun(1);
    feed.setTarget(makeTarget({}));
    await settle();
    const before = feed.range.items;
    feed.setTarget(makeTarget({ tip: 1500, shown: 1499, follows: false }));
    await settle();
    expect(feed.range.items).toBe(before);
  });

  test('reloads when the filter or branch changes or the run gets shorter', async () => {
    const { feed, asked: queries } = makeRun(1);
    feed.setTarget(makeTarget({}));
    await settle();
    feed.setTarget(makeTarget({ key: 'b', follows: false }));
    await settle();
    feed.setTarget(makeTarget({ key: 'b', tip: 500, shown: 499 }));
    await settle();
    expect(queries).toEqual([1000, 1000, 500]);
    expect(feed.range.high).toBe(500);
  });

  test('counts consecutive empty pages, and resets the count on retry', async () => {
    const { feed } = makeRun(100_000, 100);
    feed.setTarget(makeTarget({}));
    await settle();
    feed.loadEarlierPage();
    await settle();
    expect(feed.range).toMatchObject({ items: [], emptyPages: 2, low: 800 });
    feed.searchFurther();
    await settle();
    expect(feed.range).toMatchObject({ emptyPages: 1, low: 700 });
  });

  test('stays within its size limit in both directions', async () => {
    const { feed } = makeRun(1);
    feed.setTarget(makeTarget({ tip: 10_000, shown: 9_999 }));
    await settle();
    for (let i = 0; i < 40; i++) {
      feed.loadEarlierPage();
      await settle();
    }
    expect(feed.range.items.length).toBe(MAX_LOADED_EVENTS);
    expectComplete(feed, 1);
    feed.loadLaterPage();
    await settle();
    expect(feed.range.items.length).toBe(MAX_LOADED_EVENTS);
    expectComplete(feed, 1);
  });

  test.each([
    ['a new target', (feed: EventFeed) => feed.setTarget(makeTarget({ tip: 4, shown: 3 }))],
    ['Try again', (feed: EventFeed) => feed.searchFurther()],
  ])('keeps an error until %s succeeds', async (_, retry) => {
    let fails = true;
    const feed = new EventFeed(async () => {
      if (fails) throw new Error('The engine was stopped before it answered.');
      return { events: [event(3)], searchedBackTo: 3, done: true };
    });
    feed.setTarget(makeTarget({ tip: 4, shown: 3 }));
    await settle();
    expect(feed.range.error).toBe('The engine was stopped before it answered.');
    fails = false;
    retry(feed);
    await settle();
    expect(feed.range).toMatchObject({ error: '', low: 0, high: 4 });
  });
});

describe.each([
  ['an earlier page', (feed: EventFeed) => feed.loadEarlierPage()],
  ['a later page', (feed: EventFeed) => feed.loadLaterPage()],
  ['a distant event', (feed: EventFeed) => feed.loadAround(20)],
])('loading %s', (_, load) => {
  async function openRun() {
    const run = makeRun(1);
    run.feed.setTarget(makeTarget({ shown: 500 }));
    await settle();
    return run;
  }

  test.each([false, true])('continues with a run that opens in the meantime (the request fails: %s)', async (fails) => {
    const { feed, engine } = await openRun();
    engine.isStopped = fails;
    load(feed);
    engine.isStopped = false;
    feed.setTarget(makeTarget({ key: 'b', tip: 200, shown: 199 }));
    await settle();
    expect(feed.range).toMatchObject({ key: 'b', high: 200, loading: 'none', error: '' });
    expectComplete(feed, 1);
  });

  test('does not change the range again after an error, which would render the list forever', async () => {
    const { feed, engine } = await openRun();
    engine.isStopped = true;
    load(feed);
    await settle();
    const failed = feed.range;
    expect(failed.error).toBe('The engine is not running.');
    load(feed);
    await settle();
    expect(feed.range).toBe(failed);
  });
});
