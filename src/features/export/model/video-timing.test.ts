import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  CaptionScheduler,
  LAST_FRAME_HOLD_SECONDS,
  videoFrameTime,
  countAnimatedFrames,
  countMotionFrames,
  countVideoFrames,
  videoDurationSeconds,
  type VideoCaption,
} from './video-timing.ts';

const plan = fc.record({
  from: fc.integer({ min: 0, max: 10_000_000 }),
  length: fc.integer({ min: 0, max: 5_000_000 }),
  speed: fc.constantFrom(0.002, 0.01, 0.05, 0.1, 1, 10),
  fps: fc.constantFrom(5, 10, 20, 24, 30, 60),
});

describe('video timing', () => {
  it('starts at the start time, ends at the end time, and is monotonic', async () => {
    await fc.assert(
      fc.property(plan, ({ from, length, speed, fps }) => {
        const p = { from, to: from + length, speed, fps };
        const last = countAnimatedFrames(p) - 1;
        expect(videoFrameTime(p, 0)).toBe(from);
        expect(videoFrameTime(p, last)).toBe(from + length);
        for (const k of [1, 2, last >> 1, last].filter((n) => n > 0 && n <= last))
          expect(videoFrameTime(p, k)).toBeGreaterThanOrEqual(videoFrameTime(p, k - 1));
        expect(videoDurationSeconds(p)).toBeGreaterThanOrEqual(length / 1e6 / speed);
      }),
    );
  });

  it('plays 200 ms in four seconds at 1/20 speed and holds the last frame', () => {
    const p = { from: 1_000_000, to: 1_200_000, speed: 0.05, fps: 30 };
    expect(countAnimatedFrames(p)).toBe(121);
    expect(countVideoFrames(p)).toBe(121 + LAST_FRAME_HOLD_SECONDS * 30);
    expect(videoFrameTime(p, 60)).toBe(1_100_000);
  });
});

describe('video captions', () => {
  const makeCaption = (text: string, interest: VideoCaption['interest'] = 'notable'): VideoCaption => ({ at: 0, text, interest });
  const shownAt = (c: CaptionScheduler, seconds: number): string | undefined => c.at(seconds)?.text;

  it('keeps a caption long enough to read, then shows the newest pending caption', () => {
    const c = new CaptionScheduler();
    c.add(makeCaption('first'));
    expect(shownAt(c, 0)).toBe('first');
    c.add(makeCaption('second'));
    c.add(makeCaption('third'));
    expect(shownAt(c, 1)).toBe('first');
    expect(shownAt(c, 2)).toBe('third');
  });

  it('shows a landmark immediately and does not replace it with a notable caption', () => {
    const c = new CaptionScheduler();
    c.add(makeCaption('first'));
    expect(shownAt(c, 0)).toBe('first');
    c.add(makeCaption('n1 crashes', 'landmark'));
    c.add(makeCaption('something else'));
    expect(shownAt(c, 0.1)).toBe('n1 crashes');
  });

  it('shows a routine caption only after the current caption is stale', () => {
    const c = new CaptionScheduler();
    c.add(makeCaption('first'));
    expect(shownAt(c, 0)).toBe('first');
    c.add(makeCaption('a heartbeat', 'routine'));
    expect(shownAt(c, 2)).toBe('first');
    expect(shownAt(c, 3.1)).toBe('a heartbeat');
  });
});

it('plays the motions between steps faster if they would exceed the frame limit', () => {
  expect(countMotionFrames([1, 3], 10, 900)).toEqual([10, 30]);
  expect(countMotionFrames([1, 3], 10, 20)).toEqual([5, 15]);
});
