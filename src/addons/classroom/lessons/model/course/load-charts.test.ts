// @module-tag slow
// A student checks a lesson's throughput against the chart, so the chart at each stop must measure only the current settings.
import { expect, it } from 'vitest';
import { eachByTier } from '../../../../../base/tier-testing.ts';
import { loadScenesAt } from '../../../../../core/view/load/load-testing.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
import { scenarioUpToLessonStop } from '../stop-scenario.ts';
import { simulateToLessonStop } from '../testing.ts';

eachByTier(it, { slow: ([, stopId]) => stopId === 'pipelined' || stopId === 'shared' }, [
  ['sync-bottleneck', 'one-by-one', 55.6],
  ['sync-bottleneck', 'pipelined', 125],
  ['sync-bottleneck', 'queue', 124],
  ['sync-bottleneck', 'group', 200],
  ['batching', 'shared', 469],
  ['batching', 'off', 250],
])('the chart of %s at “%s” shows about %d commands per second', (id, stopId, perSecond) => {
  const lesson = getBuiltInLesson(id);
  const stop = lesson.stops.findIndex((s) => s.id === stopId);
  const [scene] = loadScenesAt(scenarioUpToLessonStop(lesson, stop), [simulateToLessonStop(lesson, stop).world.now / 1000]);
  expect(Math.abs(scene!.load.recent!.done / perSecond - 1)).toBeLessThan(0.03);
});
