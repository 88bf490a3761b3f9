import { describe, expect, it } from 'vitest';
import type { TimelineMarker } from '../../../core/narration/described-event.ts';
import type { BranchViewModel, LeaderSpan } from '../../../runtime/host/protocol.ts';
import { formatTick } from '../../../core/view/ticks.ts';
import {
  layoutBranches,
  layoutTimelineMarkers,
  layoutLeaderSpans,
  findDivergenceTime,
  describeTimelineMarkers,
  timelineEndTime,
} from './layout.ts';
import { describeLeaderSpans } from './Timeline.tsx';
import { paxosTerms } from '../../../protocols/paxos/terms.ts';

/** Time scale of 1 px per millisecond. `at` is in microseconds. */
const x = (at: number): number => at / 1000;
const WIDTH = 1000;

describe('the end of the track', () => {
  it('leaves room to grow, and moves in steps', () => {
    expect(timelineEndTime(0)).toBe(500_000);
    expect(timelineEndTime(400_000)).toBe(500_000);
    expect(timelineEndTime(500_000)).toBe(640_000);
    expect(timelineEndTime(600_000)).toBe(640_000);
    expect(timelineEndTime(9_900_000)).toBe(12_500_000);
  });
});

describe('leader spans', () => {
  const leaderSpan = (from: number, to: number | null, node = 1): LeaderSpan => ({ from, to, node, ballot: `1.n${node}` });
  it('are placed at their times, with the last ending at the tip', () => {
    const boxes = layoutLeaderSpans([leaderSpan(100_000, 400_000), leaderSpan(500_000, null, 3)], 620_000, x, WIDTH, paxosTerms());
    expect(boxes.map((b) => [b.x, b.width, b.label])).toEqual([
      [100, 300, 'n1 leads 1.n1'],
      [500, 120, 'n3 leads 1.n3'],
    ]);
  });
  it('get shorter labels when narrow, and are omitted below one pixel', () => {
    const labels = layoutLeaderSpans(
      [leaderSpan(0, 40_000), leaderSpan(50_000, 60_000), leaderSpan(70_000, 70_500)],
      900_000,
      x,
      WIDTH,
      paxosTerms(),
    ).map((b) => b.label);
    expect(labels).toEqual(['n1', '']);
  });
  it('are clipped to the view', () => {
    const zoomed = (at: number): number => at / 100 - 2000;
    expect(layoutLeaderSpans([leaderSpan(100_000, 400_000)], 900_000, zoomed, WIDTH, paxosTerms())).toMatchObject([{ x: 0, width: 1000 }]);
    expect(layoutLeaderSpans([leaderSpan(0, 100_000)], 900_000, zoomed, WIDTH, paxosTerms())).toEqual([]);
  });
});

describe('markers', () => {
  const mark = (at: number, kind: TimelineMarker['kind'], event = at): TimelineMarker => ({
    at,
    event,
    kind,
    actor: 1,
    text: `${kind} at ${at}.`,
  });
  it('merge when they overlap, showing the most important one', () => {
    const groups = layoutTimelineMarkers([mark(100_000, 'lost'), mark(104_000, 'crash'), mark(200_000, 'election')], x, WIDTH);
    expect(groups.map((g) => [g.x, g.mark.kind, g.marks.length])).toEqual([
      [104, 'crash', 2],
      [200, 'election', 1],
    ]);
  });
  it('are limited to the number that fit the width', () => {
    const crowd = Array.from({ length: 20_000 }, (_, i) => mark(i * 50, 'lost'));
    const groups = layoutTimelineMarkers(crowd, x, WIDTH);
    expect(groups.length).toBeLessThanOrEqual(WIDTH / 17);
    expect(groups.reduce((sum, g) => sum + g.marks.length, 0)).toBe(20_000);
    expect(describeTimelineMarkers(groups[0]!)).toHaveLength(6);
    expect(describeTimelineMarkers(groups[0]!).at(-1)).toMatch(/^and \d+ more$/);
  });
  it('outside the view are not drawn', () => {
    expect(layoutTimelineMarkers([mark(5_000_000, 'crash')], x, WIDTH)).toEqual([]);
  });
});

describe('branches', () => {
  const branch = (id: number, forkAt: number, tipAt: number, current = false): BranchViewModel => ({
    id,
    name: `branch ${id}`,
    parent: id === 0 ? null : 0,
    forkEvent: 0,
    forkAt,
    tipEvent: 1,
    did: '',
    acts: 0,
    stops: null,
    tipAt,
    current,
  });
  it('are assigned to lanes so that bars and names do not overlap', () => {
    const boxes = layoutBranches(
      [branch(0, 0, 900_000, true), branch(1, 100_000, 300_000), branch(2, 200_000, 700_000), branch(3, 500_000, 600_000)],
      x,
      WIDTH,
    );
    expect(boxes.map((b) => [b.branch.id, b.x, b.width, b.lane])).toEqual([
      [1, 100, 200, 0],
      [2, 200, 500, 1],
      [3, 500, 100, 0],
    ]);
  });
  it('start where they diverge from the current branch, whichever forked from the other', () => {
    const all = [
      { ...branch(0, 0, 900_000), parent: null },
      { ...branch(1, 200_000, 600_000, true), parent: 0 },
      { ...branch(2, 300_000, 500_000), parent: 0 },
      { ...branch(3, 400_000, 500_000), parent: 1 },
      { ...branch(4, 450_000, 500_000), parent: 3 },
    ];
    expect(all.filter((b) => !b.current).map((b) => [b.id, findDivergenceTime(all, b)])).toEqual([
      [0, 200_000],
      [2, 200_000],
      [3, 400_000],
      [4, 400_000],
    ]);
  });
  it('leave room for their names at the right edge', () => {
    const [box] = layoutBranches([branch(1, 990_000, 2_000_000)], x, WIDTH);
    expect(box!.x + box!.width + 136).toBeLessThanOrEqual(WIDTH);
  });
});

describe('timeline text', () => {
  it('formats ticks in a unit that suits their spacing', () => {
    expect(formatTick(0, 50_000)).toBe('0');
    expect(formatTick(150_000, 50_000)).toBe('150 ms');
    expect(formatTick(1_500_000, 500_000)).toBe('1.5 s');
    expect(formatTick(12_000_000, 2_000_000)).toBe('12 s');
    expect(formatTick(1_250, 50)).toBe('1.250 ms');
  });
  it('describes the leaders', () => {
    expect(describeLeaderSpans({ leaderSpans: [] }, paxosTerms())).toBe('No leader has been elected yet.');
    expect(describeLeaderSpans({ leaderSpans: [{ from: 1000, to: null, node: 3, ballot: '1.n3' }] }, paxosTerms())).toBe(
      'n3 led in ballot 1.n3 from 1.000 ms and still leads.',
    );
  });
});
