// Runs each lesson stop by stop through the worker, paced and unpaced. Each stop must match the end of its scenario exactly, so that
// advancing to a stop and returning to it give the same run.
import { describe, expect, it } from 'vitest';
import { LESSONS, lastStops, scenarioAt, type Lesson, type LessonStop } from '../model/index.ts';
import { Page } from '../../../runtime/host/testing.ts';

async function goOn(page: Page, stop: LessonStop, speed: number | null): Promise<void> {
  for (const input of stop.acts) await page.ask('input', { input });
  if (stop.until === null) return;
  let reached: boolean | null = null;
  const reply = page.ask('run-until', { condition: stop.until, speed }).then((r) => (reached = r.reached));
  for (let n = 0; n < 4_000 && reached === null; n++) await page.pass(50);
  await reply;
  expect(reached).toBe(true);
}

async function take(lesson: Lesson, paced: boolean): Promise<void> {
  const page = await Page.open();
  const there = await Page.open();
  await page.ask('open-scenario', { title: lesson.title, scenario: scenarioAt(lesson, 0) });
  for (const [i, stop] of lesson.stops.entries()) {
    if (i === 0) continue;
    if (stop.scenario === undefined && stop.script === undefined) await goOn(page, stop, paced ? (stop.pace ?? lesson.pace) : null);
    else await page.ask('open-scenario', { title: lesson.title, scenario: scenarioAt(lesson, i) });
    await there.ask('open-scenario', { title: lesson.title, scenario: scenarioAt(lesson, i) });
    expect([stop.id, await page.ask('digest')]).toEqual([stop.id, await there.ask('digest')]);
  }
}

describe.each(LESSONS.map((l, i) => [l.title, l, i] as const))('%s', (_title, lesson, index) => {
  it(
    'gives the same run whether a stop is reached by paced playback or opened directly',
    { tags: [index % 4 === 0 ? 'slow' : 'soak'] },
    () => take(lesson, true),
  );
  it('gives the same run when playback is skipped', () => take(lesson, false));

  it.each(lastStops(lesson))('saves a file under 10 kB that reopens as the same run, at stop %i', { tags: ['slow'] }, async (last) => {
    const page = await Page.open();
    await page.ask('open-scenario', { title: lesson.title, scenario: scenarioAt(lesson, last) });
    const digest = await page.ask('digest');
    const { name, text } = await page.ask('save');
    expect(new TextEncoder().encode(text).length).toBeLessThan(10_000);
    expect(await page.ask('open-trace', { name, text })).toEqual({ note: null });
    expect(await page.ask('digest')).toEqual(digest);
  });
});
