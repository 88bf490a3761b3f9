import { describe, expect, it } from 'vitest';
import { pacedFrames } from './paced-frames.ts';

/** Simulates one second on a 60 Hz display where each frame takes `cost` ms, and returns the number of frames painted. */
function picturesWithin(cost: (picture: number) => number): number {
  let now = 0;
  let pictures = 0;
  let before: (() => void)[] = [];
  const after: (() => void)[] = [];
  const schedule = pacedFrames({ beforePaint: (run) => before.push(run), afterPaint: (run) => after.push(run), now: () => now });
  const paint = (): void => {
    now += cost(pictures++);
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
  return pictures;
}

describe('animation frames', () => {
  it('run at the full rate when frames are fast, even if a single frame is slow', () => {
    expect(picturesWithin(() => 3)).toBe(60);
    expect(picturesWithin((picture) => (picture === 10 ? 60 : 3))).toBe(60);
  });

  it('run at half the rate when every frame takes more than half of the frame interval', () => {
    const pictures = picturesWithin(() => 12);
    expect(pictures).toBeGreaterThan(30);
    expect(pictures).toBeLessThan(45);
  });
});
