import { describe, expect, it } from 'vitest';
import { makePaintScheduler } from './paced-frames.ts';

/** Simulates one second on a 60 Hz display where each frame takes `cost` ms, and returns the number of frames painted. */
function countPaintedFrames(cost: (frameIndex: number) => number): number {
  let now = 0;
  let painted = 0;
  let before: (() => void)[] = [];
  const after: (() => void)[] = [];
  const schedule = makePaintScheduler({ beforePaint: (run) => before.push(run), afterPaint: (run) => after.push(run), now: () => now });
  const paint = (): void => {
    now += cost(painted++);
    schedule(paint);
  };
  schedule(paint);
  for (let frame = 0; frame < 60; frame++) {
    now = Math.max(now, (frame * 1000) / 60);
    const runs = before;
    before = [];
    for (const run of runs) run();
    for (const done of after.splice(0)) done();
  }
  return painted;
}

describe('animation frames', () => {
  it('run at the full rate when frames are fast, even if a single frame is slow', () => {
    expect(countPaintedFrames(() => 3)).toBe(60);
    expect(countPaintedFrames((frameIndex) => (frameIndex === 10 ? 60 : 3))).toBe(60);
  });

  it('run at half the rate when every frame takes more than half of the frame interval', () => {
    const painted = countPaintedFrames(() => 12);
    expect(painted).toBeGreaterThan(30);
    expect(painted).toBeLessThan(45);
  });
});
