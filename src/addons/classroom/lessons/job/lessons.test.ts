// @module-tag slow
// Plays each lesson through the worker, with and without real-time pacing. The state at each lesson stop must match the end of its scenario
// exactly, so that advancing to a step and returning to it give the same run.
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { listBuiltInLessons, lastLessonStopPerRun, scenarioUpToLessonStop, type Lesson, type LessonStop } from '../model/index.ts';
import { HostTestPage } from '../../../../runtime/host/testing.ts';

async function advanceToStop(page: HostTestPage, stop: LessonStop, speed: number | null): Promise<void> {
  for (const input of stop.actions) await page.request('input', { input });
  if (stop.until === null) return;
  let reached: boolean | null = null;
  const reply = page.request('run-until', { condition: stop.until, speed }).then((r) => (reached = r.reached));
  for (let n = 0; n < 4_000 && reached === null; n++) await page.advance(50);
  await reply;
  expect(reached).toBe(true);
}

async function takeLesson(lesson: Lesson, paced: boolean): Promise<void> {
  const page = await HostTestPage.open();
  const reference = await HostTestPage.open();
  await page.request('open-scenario', { title: lesson.title, scenario: scenarioUpToLessonStop(lesson, 0) });
  for (const [i, stop] of lesson.stops.entries()) {
    if (i === 0) continue;
    if (stop.scenario === undefined && stop.script === undefined)
      await advanceToStop(page, stop, paced ? (stop.speed ?? lesson.speed) : null);
    else await page.request('open-scenario', { title: lesson.title, scenario: scenarioUpToLessonStop(lesson, i) });
    await reference.request('open-scenario', { title: lesson.title, scenario: scenarioUpToLessonStop(lesson, i) });
    expect([stop.id, await page.request('digest')]).toEqual([stop.id, await reference.request('digest')]);
  }
}

// CI plays every fourth lesson through the worker. model/lessons.test.ts plays all of them without it.
eachByTier(
  describe,
  { slow: (_, index) => index % 4 === 0 },
  listBuiltInLessons().map((l, i) => [l.title, l, i] as const),
)('%s', (_title, lesson, index) => {
  it(
    'gives the same run whether a stop is reached by paced playback or opened directly',
    { tags: [index % 8 === 0 ? 'slow' : 'soak'] },
    () => takeLesson(lesson, true),
  );
  it('gives the same run when playback is skipped', () => takeLesson(lesson, false));

  it.each(lastLessonStopPerRun(lesson))('saves a file under 10 kB that reopens as the same run, at stop %i', async (last) => {
    const page = await HostTestPage.open();
    await page.request('open-scenario', { title: lesson.title, scenario: scenarioUpToLessonStop(lesson, last) });
    const digest = await page.request('digest');
    const { name, text } = await page.request('save');
    expect(new TextEncoder().encode(text).length).toBeLessThan(10_000);
    expect(await page.request('open-trace', { name, text })).toEqual({ note: null });
    expect(await page.request('digest')).toEqual(digest);
  });
});
