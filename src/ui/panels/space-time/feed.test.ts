import { describe, expect, it } from 'vitest';
import type { SpaceTime } from '../../../core/view/space-time/model.ts';
import { howUrgent, StretchFeed, type LoadedStretch, type Need } from './feed.ts';

const NEED: Need = { key: 'a 1', from: 100_000, to: 200_000, about: 150_000, tip: 300, heartbeats: false, fast: false };
const EMPTY: Pick<SpaceTime, 'nodes' | 'clients' | 'flights' | 'events' | 'stretches' | 'syncs' | 'operations' | 'heartbeats'> = {
  nodes: [1],
  clients: [],
  flights: [],
  events: [],
  stretches: [],
  syncs: [],
  operations: [],
  heartbeats: false,
};
const loaded = (change: Partial<LoadedStretch> = {}): LoadedStretch => ({
  ...EMPTY,
  branch: 1,
  from: 40_000,
  to: 180_000,
  first: 50,
  end: 300,
  leftOut: { earlier: false, later: false },
  ...change,
});
const ASKED: Need = { ...NEED, from: 40_000, to: 260_000 };

describe('fetch urgency', () => {
  it('fetches immediately for another range or for missing heartbeats', () => {
    expect(howUrgent(NEED, null, null)).toBe('elsewhere');
    expect(howUrgent({ ...NEED, from: 10_000 }, ASKED, loaded())).toBe('elsewhere');
    expect(howUrgent({ ...NEED, heartbeats: true }, ASKED, loaded())).toBe('elsewhere');
  });

  it('does not fetch loaded data or data beyond the end of the run', () => {
    expect(howUrgent(NEED, ASKED, loaded())).toBe('not');
    expect(howUrgent({ ...NEED, to: 900_000 }, ASKED, loaded())).toBe('not');
  });

  it('fetches events that occurred since the last request', () => {
    expect(howUrgent({ ...NEED, tip: 310 }, ASKED, loaded())).toBe('on');
    expect(howUrgent({ ...NEED, fast: true }, ASKED, loaded())).toBe('on');
  });

  it('refetches truncated data only when the focus time moves outside it', () => {
    const cut = loaded({ to: 140_000, leftOut: { earlier: false, later: true } });
    expect(howUrgent({ ...NEED, tip: 310, about: 130_000 }, ASKED, cut)).toBe('not');
    expect(howUrgent({ ...NEED, about: 190_000 }, ASKED, cut)).toBe('elsewhere');
  });
});

describe('the data loader', () => {
  function feedOf() {
    const asked: ((reply: LoadedStretch | null) => void)[] = [];
    const clock = { now: 0 };
    const waits: number[] = [];
    const feed = new StretchFeed({
      ask: () => new Promise((reply) => asked.push(reply)),
      now: () => clock.now,
      later: (_, millis) => waits.push(millis),
      changed: () => undefined,
    });
    return { feed, asked, clock, waits };
  }
  const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

  it('discards a superseded response', async () => {
    const { feed, asked, clock } = feedOf();
    feed.need(NEED);
    clock.now = 100;
    feed.need({ ...NEED, from: 900_000, to: 950_000 });
    expect(asked).toHaveLength(2);
    const late = loaded({ from: 800_000 });
    asked[1]!(late);
    asked[0]!(loaded());
    await settle();
    expect(feed.stretch).toBe(late);
  });

  it('throttles updates as the run advances, and refetches for another run', async () => {
    const { feed, asked, clock, waits } = feedOf();
    feed.need(NEED);
    asked[0]!(loaded());
    await settle();
    feed.need({ ...NEED, tip: 310 });
    expect([asked.length, waits.length]).toEqual([1, 1]);
    clock.now = 500;
    feed.need({ ...NEED, tip: 310 });
    expect(asked).toHaveLength(2);
    clock.now = 600;
    feed.need({ ...NEED, key: 'a 2' });
    expect(feed.stretch).toBeNull();
    expect(asked).toHaveLength(3);
  });
});
