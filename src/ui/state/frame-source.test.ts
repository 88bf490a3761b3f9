import { describe, expect, it } from 'vitest';
import type { Frame } from '../../core/view/frame.ts';
import { FrameSource, type ViewUpdateMessage } from './frame-source.ts';

const message = (event: number, at: number, nextAt: number | null, rest: Partial<ViewUpdateMessage> = {}): ViewUpdateMessage => ({
  type: 'frame',
  frame: { event, at, nextAt } as Frame,
  shownAt: at,
  playing: false,
  speed: 0.05,
  live: true,
  ...rest,
});

/** Creates a `FrameSource` with a manual clock and manual animation frames. */
function setUp() {
  const page = { now: 0, queue: [] as (() => void)[], published: [] as number[], painted: 0, errors: [] as unknown[] };
  const source = new FrameSource();
  source.connect({
    schedule: (run) => page.queue.push(run),
    now: () => page.now,
    publish: (m) => page.published.push(m.frame.event),
    painted: () => page.painted++,
    onPaintError: (error) => page.errors.push(error),
  });
  const tick = (millis = 16): void => {
    page.now += millis;
    for (const run of page.queue.splice(0)) run();
  };
  return { page, source, turn: tick };
}

describe('FrameSource', () => {
  it('paints a new frame once, acknowledges it and goes idle', () => {
    const { page, source, turn: tick } = setUp();
    const times: number[] = [];
    source.onPaint((_, t) => times.push(t));
    source.accept(message(7, 500, 900));
    tick();
    expect(times).toEqual([500]);
    expect(page).toMatchObject({ published: [7], painted: 1, queue: [] });
  });

  it('calls a newly added painter immediately', () => {
    const { source, turn: tick } = setUp();
    source.accept(message(7, 500, 900));
    tick();
    const times: number[] = [];
    source.onPaint((_, t) => times.push(t));
    expect(times).toEqual([500]);
  });

  it('advances the playhead at the playback speed, but not past the next event', () => {
    const { page, source, turn: tick } = setUp();
    const times: number[] = [];
    source.accept(message(1, 0, 2000, { playing: true, speed: 0.05 }));
    source.onPaint((_, t) => times.push(t));
    tick(0);
    tick(20); // 20 ms of real time at 1/20 speed is 1,000 microseconds of virtual time.
    tick(60);
    expect(times).toEqual([0, 0, 1000, 2000]);
    expect(page.queue).toEqual([]);
  });

  it('does not move backward when a frame arrives slightly late', () => {
    const { page, source } = setUp();
    source.accept(message(1, 0, 5000, { playing: true }));
    page.now = 100;
    expect(source.virtualNow()).toBe(5000);
    source.accept(message(2, 4000, 9000, { playing: true, shownAt: 4900 }));
    expect(source.virtualNow()).toBe(5000);
  });

  it('moves backward immediately when the user steps back', () => {
    const { source } = setUp();
    source.accept(message(9, 8000, 9000));
    source.accept(message(3, 2000, 2500));
    expect(source.virtualNow()).toBe(2000);
  });

  it('publishes every frame to React when stepping, and throttles playback without dropping the last frame', () => {
    const { page, source, turn: tick } = setUp();
    for (let i = 0; i < 3; i++) {
      source.accept(message(i, i, null));
      tick();
    }
    expect(page.published).toEqual([0, 1, 2]);
    for (let i = 3; i < 30; i++) {
      source.accept(message(i, i * 10, i * 10 + 10, { playing: true, speed: 100 }));
      tick();
    }
    expect(page.published.length).toBeLessThan(15);
    tick(500);
    expect(page.published.at(-1)).toBe(29);
    expect(page.painted).toBe(30);
  });
});

it('keeps painting and acknowledging frames when one painter throws, and reports the error once', () => {
  const { page, source, turn: tick } = setUp();
  const error = new Error('broken painter');
  const seen = new Set<number>();
  source.onPaint(() => {
    throw error;
  });
  source.onPaint((frame) => seen.add(frame.event));
  for (const event of [1, 2]) {
    source.accept(message(event, event * 1000, null, { playing: true }));
    tick();
  }
  expect([[...seen], page.painted, page.errors]).toEqual([[1, 2], 2, [error]]);
});
