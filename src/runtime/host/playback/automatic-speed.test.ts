import { describe, expect, it } from 'vitest';
import { stepSeconds } from '../../../core/view/board/step.ts';
import { HostTestPage } from '../testing.ts';

const SCENARIO = `cluster 3 seed=7 clients=0 pre-vote=no
timeout n1
run 120ms
command x=1 to n1
run until open 1
crash n1 keeping 0
run until acknowledged 1`;
const AUTOMATIC = { speed: 0.05, tempo: 1 };
const SAMPLE_MS = 100;

async function open(): Promise<HostTestPage> {
  const page = await HostTestPage.open(undefined, { fallback: { title: 'A failover', scenario: SCENARIO } });
  await page.request('board', { view: 'both' });
  await page.request('seek', { event: 0 });
  return page;
}

const captionOf = (page: HostTestPage) => page.frame.frame.board!.recentStep!;

async function playToSummary(page: HostTestPage, tempo = 1) {
  const samples = [];
  await page.request('play', { ...AUTOMATIC, tempo });
  while (captionOf(page).kind !== 'summary' && samples.length < 3000) {
    samples.push({ step: captionOf(page), rate: page.frame.automatic!.rate, isDimmed: page.frame.frame.board!.isCaptionPast === true });
    await page.advance(SAMPLE_MS);
  }
  return samples;
}

describe('the automatic speed', () => {
  it('shortens only the first step by the time for which it has been read', async () => {
    async function timeTwoSteps(readMillis: number): Promise<number[]> {
      const page = await open();
      await page.request('play', { ...AUTOMATIC, readMillis });
      const durations = [];
      for (const { event, index } of (await page.request('steps-between', { from: 0, to: 200 })).slice(0, 2)) {
        let millis = 0;
        for (; captionOf(page).event === event && captionOf(page).index === index; millis += SAMPLE_MS) await page.advance(SAMPLE_MS);
        durations.push(millis);
      }
      return durations;
    }
    const [first, second] = await timeTwoSteps(0);
    expect(await timeTwoSteps(1000)).toEqual([first! - 1000, second]);
    const [skipped, next] = await timeTwoSteps(60_000);
    expect(skipped).toBeLessThanOrEqual(SAMPLE_MS);
    expect(Math.abs(next! - second!)).toBeLessThanOrEqual(SAMPLE_MS);
  });

  it(
    'shows every step undimmed long enough to read it, and stops the clock only between steps of one instant',
    { tags: ['slow'] },
    async () => {
      const page = await open();
      const steps = await page.request('steps-between', { from: 0, to: 2000 });
      const samples = await playToSummary(page);
      for (const [i, { event, index, at }] of steps.slice(0, -1).entries()) {
        const own = samples.filter(({ step }) => step.event === event && step.index === index);
        const undimmed = own.filter(({ isDimmed }) => !isDimmed);
        expect(own.slice(0, undimmed.length)).toEqual(undimmed);
        expect((undimmed.length * SAMPLE_MS) / 1000).toBeGreaterThan(0.7 * stepSeconds(own[0]!.step));
        expect((own.length * SAMPLE_MS) / 1000).toBeLessThan(12);
        expect(own.every(({ rate }) => rate > 0)).toBe(steps[i + 1]!.at > at);
      }
      expect(samples.some(({ isDimmed }) => isDimmed)).toBe(true);
      const rates = samples.map(({ rate }) => rate).filter((rate) => rate > 0);
      expect(Math.max(...rates) / Math.min(...rates)).toBeGreaterThan(20);
      expect(samples.length / (await playToSummary(await open(), 4)).length).toBeCloseTo(4, 0);
    },
  );

  it('keeps an idle cluster beating, executes the same events as Next, and shows an action at once', { tags: ['slow'] }, async () => {
    const page = await open();
    await playToSummary(page, 50);
    const settled = page.frame.frame.event;
    await page.request('speed', AUTOMATIC);
    await page.advance(10_000);
    expect(page.frame.frame.event).toBeGreaterThan(settled + 10);
    expect(captionOf(page).kind).toBe('summary');
    const { event, digest } = await page.request('digest');
    const stepped = await open();
    await stepped.request('show-step', { to: { event, index: 0 } });
    expect((await stepped.request('digest')).digest).toBe(digest);

    await page.request('input', { input: { kind: 'command', operation: { op: 'put', key: 'z', value: '9' } } });
    await page.advance(50);
    expect(captionOf(page).headline).toContain('You send z=9');
    expect(page.frame.playing).toBe(true);
  });

  it('pauses at a requested step and at the tip, unless an action has changed what lies ahead', { tags: ['slow'] }, async () => {
    const page = await open();
    const { tipEvent } = page.run;
    const second = (await page.request('steps-between', { from: 0, to: 2000 })).find(({ index }) => index === 1)!;
    const fast = { ...AUTOMATIC, tempo: 50, toTip: true };
    await page.request('play', { ...fast, until: { event: second.event, index: 1 } });
    await page.advance(5000);
    expect(page.frame).toMatchObject({ playing: false, frame: { board: { step: { event: second.event, index: 1 } } } });
    await page.request('play', fast);
    await page.advance(5000);
    expect([page.frame.playing, page.frame.frame.event, page.run.tipEvent]).toEqual([false, tipEvent, tipEvent]);

    await page.request('seek', { event: second.event });
    await page.request('play', fast);
    await page.request('input', { input: { kind: 'restart', node: 1 } });
    await page.advance(3000);
    expect(page.frame.playing).toBe(true);
  });

  it('adds steps to the frames of All panels only after Next and at the automatic speed', async () => {
    const page = await open();
    await page.request('board', { view: 'both', onlyAtSteps: true });
    expect(page.frame.frame.board).toBeUndefined();
    await page.request('show-step', { to: 'next' });
    expect(page.frame.frame.board?.step).toBeTruthy();
    await page.request('play', { speed: 0.05 });
    expect(page.frame.frame.board).toBeUndefined();
    await page.request('speed', AUTOMATIC);
    await page.advance(50);
    expect(captionOf(page)).toBeTruthy();
  });
});
