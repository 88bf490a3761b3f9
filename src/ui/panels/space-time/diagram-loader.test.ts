import { describe, expect, it } from 'vitest';
import type { SpaceTimeData } from '../../../core/view/space-time/model.ts';
import { getDiagramFetchReason, DiagramDataLoader, type LoadedDiagramRange, type DiagramRangeRequest } from './diagram-loader.ts';

const NEED: DiagramRangeRequest = { key: 'a 1', from: 100_000, to: 200_000, about: 150_000, tip: 300, heartbeats: false, fast: false };
const EMPTY: Pick<SpaceTimeData, 'nodes' | 'clients' | 'flights' | 'events' | 'stretches' | 'syncs' | 'operations' | 'heartbeats'> = {
  nodes: [1],
  clients: [],
  flights: [],
  events: [],
  stretches: [],
  syncs: [],
  operations: [],
  heartbeats: false,
};
const loaded = (change: Partial<LoadedDiagramRange> = {}): LoadedDiagramRange => ({
  ...EMPTY,
  branch: 1,
  from: 40_000,
  to: 180_000,
  first: 50,
  end: 300,
  leftOut: { earlier: false, later: false },
  ...change,
});
const REQUESTED: DiagramRangeRequest = { ...NEED, from: 40_000, to: 260_000 };

describe('fetch urgency', () => {
  it('fetches immediately for another range or for missing heartbeats', () => {
    expect(getDiagramFetchReason(NEED, null, null)).toBe('elsewhere');
    expect(getDiagramFetchReason({ ...NEED, from: 10_000 }, REQUESTED, loaded())).toBe('elsewhere');
    expect(getDiagramFetchReason({ ...NEED, heartbeats: true }, REQUESTED, loaded())).toBe('elsewhere');
  });

  it('does not fetch loaded data or data beyond the end of the run', () => {
    expect(getDiagramFetchReason(NEED, REQUESTED, loaded())).toBe('not');
    expect(getDiagramFetchReason({ ...NEED, to: 900_000 }, REQUESTED, loaded())).toBe('not');
  });

  it('fetches events that occurred since the last request', () => {
    expect(getDiagramFetchReason({ ...NEED, tip: 310 }, REQUESTED, loaded())).toBe('on');
    expect(getDiagramFetchReason({ ...NEED, fast: true }, REQUESTED, loaded())).toBe('on');
  });

  it('refetches truncated data only when the focus time moves outside it', () => {
    const cut = loaded({ to: 140_000, leftOut: { earlier: false, later: true } });
    expect(getDiagramFetchReason({ ...NEED, tip: 310, about: 130_000 }, REQUESTED, cut)).toBe('not');
    expect(getDiagramFetchReason({ ...NEED, about: 190_000 }, REQUESTED, cut)).toBe('elsewhere');
  });
});

describe('the data loader', () => {
  function feedOf() {
    const pendingReplies: ((reply: LoadedDiagramRange | null) => void)[] = [];
    const clock = { now: 0 };
    const waits: number[] = [];
    const feed = new DiagramDataLoader({
      fetchRange: () => new Promise((reply) => pendingReplies.push(reply)),
      now: () => clock.now,
      schedule: (_, millis) => waits.push(millis),
      onChange: () => undefined,
    });
    return { feed, asked: pendingReplies, clock, waits };
  }
  const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

  it('discards a superseded response', async () => {
    const { feed, asked: pendingReplies, clock } = feedOf();
    feed.need(NEED);
    clock.now = 100;
    feed.need({ ...NEED, from: 900_000, to: 950_000 });
    expect(pendingReplies).toHaveLength(2);
    const late = loaded({ from: 800_000 });
    pendingReplies[1]!(late);
    pendingReplies[0]!(loaded());
    await settle();
    expect(feed.loaded).toBe(late);
  });

  it('throttles updates as the run advances, and refetches for another run', async () => {
    const { feed, asked: pendingReplies, clock, waits } = feedOf();
    feed.need(NEED);
    pendingReplies[0]!(loaded());
    await settle();
    feed.need({ ...NEED, tip: 310 });
    expect([pendingReplies.length, waits.length]).toEqual([1, 1]);
    clock.now = 500;
    feed.need({ ...NEED, tip: 310 });
    expect(pendingReplies).toHaveLength(2);
    clock.now = 600;
    feed.need({ ...NEED, key: 'a 2' });
    expect(feed.loaded).toBeNull();
    expect(pendingReplies).toHaveLength(3);
  });
});
