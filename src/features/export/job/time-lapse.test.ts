// @module-tag slow
import { expect, it } from 'vitest';
import { FOUR_PHASES } from '../../../core/steps/load/load-testing.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';
import { generateTimeLapse, timeLapseSeconds } from './time-lapse.ts';

it('a video shows the queue grow on its way to the overload, and never passes that step', () => {
  const cursor = makeRunCursor({ name: 'test', text: FOUR_PHASES });
  const steps = [...cursor.steps(0, 8000)];
  const overload = steps.find(({ label }) => label === 'Overload')!;
  cursor.to(steps.findLast(({ kind, event }) => kind === 'input' && event < overload.event)!.event, () => undefined);
  const start = cursor.fork();
  cursor.to(overload.event, () => undefined);
  const destination = { ...cursor.frame(), board: cursor.board('both', overload) };
  expect(timeLapseSeconds(start.at, destination)).toBeCloseTo((overload.at - 2_000_000) / 1_000_000);
  expect(timeLapseSeconds(-60_000_000, destination)).toBe(4);
  expect(timeLapseSeconds(start.at, cursor.frame())).toBeNull();
  const frames = [...generateTimeLapse(start, destination, 10)];
  expect(frames).toHaveLength(10);
  for (const { frame, timeMicros } of frames)
    expect(frame.at <= timeMicros && timeMicros < frame.nextAt! && frame.event < overload.event).toBe(true);
  expect(frames.at(-1)!.frame.board!.load!.waiting).toBeGreaterThan(frames[0]!.frame.board!.load!.waiting + 20);
});
