// Tests that a long run reopens from its latest persisted keyframe, with its history and without a full replay.
import { describe, expect, it, vi } from 'vitest';
import { KEEP_EVERY } from '../../core/history/keyframes.ts';
import { Moment } from '../../core/history/moment.ts';
import { Timeline } from '../../core/history/timeline.ts';
import { makeMemoryMoments } from '../storage/moments.ts';
import { Past } from '../storage/past.ts';
import { config, Page, SEEN_MILLIS } from './testing.ts';

const EVENTS = 2 * KEEP_EVERY + 5_000;

/** Returns a paused page whose run has at least `EVENTS` events. */
async function longRun(): Promise<Page> {
  const page = await Page.open();
  await page.ask('open-config', { title: 'Long', config: config({ thinkMicros: 2_000 }) });
  while (page.run.tipEvent < EVENTS) await page.ask('run-until', { condition: 'violation', speed: null });
  return page;
}

/** Seeks to `event` and returns the digest there. */
async function at(page: Page, event: number): Promise<string> {
  await page.ask('seek', { event });
  return (await page.ask('digest')).digest;
}

/** Counts the events executed by all `Moment` instances. */
function counting(): { events: number } {
  const counted = { events: 0 };
  const step = Object.getOwnPropertyDescriptor(Moment.prototype, 'step')!.value as Moment['step'];
  vi.spyOn(Moment.prototype, 'step').mockImplementation(function (this: Moment, journal) {
    counted.events++;
    return step.call(this, journal);
  });
  return counted;
}

describe('a long run', () => {
  it('reopens without a full replay, with the same history, branches and markers', { tags: ['slow'] }, async () => {
    const page = await longRun();
    await page.ask('seek', { event: KEEP_EVERY + 100 });
    await page.ask('input', { input: { kind: 'crash', node: 1 } });
    await page.ask('step', { unit: 'commit', direction: 1 });
    await page.ask('put-bookmark', { bookmark: { branch: page.run.branches[0]!.id, event: 70_000, title: 'Here', text: '' } });
    const digest = await page.ask('digest');
    await page.ask('switch-branch', { branch: page.run.branches[0]!.id });
    const tip = await page.ask('digest');
    const before = await at(page, 100_000);
    await page.ask('seek', { event: page.run.tipEvent });
    await page.pass(SEEN_MILLIS);
    const shown = page.run;
    page.kill();

    const counted = counting();
    const again = await Page.open(page.device);
    expect(counted.events).toBeLessThan(KEEP_EVERY + 1000);
    vi.restoreAllMocks();
    expect(again.notices).toEqual([]);
    expect(await again.ask('digest')).toEqual(tip);
    expect([again.run.branches, again.run.marks, again.run.leaderSpans, again.run.bookmarks]).toEqual([
      shown.branches,
      shown.marks,
      shown.leaderSpans,
      shown.bookmarks,
    ]);
    expect(await at(again, 100_000)).toBe(before);
    await again.ask('switch-branch', { branch: shown.branches[1]!.id });
    expect(await again.ask('digest')).toEqual(digest);
    const { text } = await again.ask('save');
    expect(await again.ask('open-trace', { name: 'x', text })).toEqual({ note: null });
  });

  it('is replayed from the start if keyframes are missing, from another run or corrupt', { tags: ['soak'] }, async () => {
    const page = await longRun();
    const digest = await page.ask('digest');
    page.kill();
    const { moments, facts } = page.device.latest.moments;
    const [key, saved] = [...moments].at(-1)!;
    for (const harm of [
      () => moments.set(key, { ...saved, text: moments.values().next().value!.text }),
      () => moments.set(key, { ...saved, stamp: 'another' }),
      () => moments.set(key, { ...saved, inputs: '1 00000000000000' }),
      () => moments.set(key, { ...saved, text: '[]' }),
      () => facts.clear(),
      () => moments.clear(),
    ]) {
      harm();
      const again = await Page.open(page.device);
      expect([await again.ask('digest'), again.notices]).toEqual([digest, []]);
      again.kill();
    }
  });

  it('is intact after a kill during a keyframe write', { tags: ['slow'] }, async () => {
    const page = await Page.open();
    await page.ask('open-config', { title: 'Long', config: config({ thinkMicros: 2_000 }) });
    const { moments } = page.device.latest;
    const write = moments.write.bind(moments);
    let writes = 0;
    moments.write = (change) => (++writes === 2 ? new Promise(() => undefined) : write(change));
    while (page.run.tipEvent < EVENTS) await page.ask('run-until', { condition: 'violation', speed: null });
    const digest = await page.ask('digest');
    page.kill();
    moments.write = write;
    const again = await Page.open(page.device);
    expect([await again.ask('digest'), again.notices]).toEqual([digest, []]);
    expect(writes).toBeGreaterThan(1);
  });

  it('keeps a bounded, evenly spaced set of keyframes that includes the latest', { tags: ['soak'] }, async () => {
    const table = makeMemoryMoments();
    const past = new Past(table, true, 4);
    past.begin('a run');
    const t = new Timeline({ config: config() }, [], { keep: (now) => void past.keep(now, now.current, null) });
    while (t.tipEvent < 15 * KEEP_EVERY) t.forward();
    await past.keep(t, t.current, null);
    const events = [...table.moments.values()].map((m) => m.event / KEEP_EVERY);
    expect(events).toEqual([4, 8, 12, 15]);
  });
});
