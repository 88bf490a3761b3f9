// Benchmarks of the guided view: the frame rate of normal play, and the time from a click until its result is painted.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { quantile } from 'd3-array';
import type {} from '../../src/app/console.ts';
import { BENCH_CONFIG, limitSamples, metricWithUpperLimit, type BenchMetric, type BenchParams } from './bench-sections.ts';

const ROUND_MS = 3_000;
const RESPONSE_TARGET_MS = 100;
/** A user looks at the result before the next click. */
const PAUSE_MS = 250;
const STORY_PRESSES = 24;
/** Patterns of the buttons' labels, which also match those of a baseline. */
const ACTIONS = ['Send( a write)?', 'Crash the leader', 'Make a gap', 'Checkpoint', 'Partition'];

/** The milliseconds until the first new text and the first new picture are painted. A refusal moves nothing. */
interface Response {
  readonly text: number;
  readonly picture?: number | undefined;
}

type Gesture<T> = (page: Page, sample: number) => Promise<T>;

const click =
  (buttons: readonly string[]): Gesture<Response> =>
  async (page, i) => {
    const button = page.getByRole('button').filter({ hasText: new RegExp(`^${buttons[i % buttons.length]}$`) });
    // `timeClick` waits for new text, so it would miss a notice that repeats one that is still open.
    await page.getByLabel(/^Dismiss: /).evaluateAll((closers: HTMLElement[]) => closers.forEach((closer) => closer.click()));
    const response = await button.first().evaluate(timeClick);
    if (await page.getByRole('dialog').isVisible()) await page.keyboard.press('Escape');
    return response;
  };

const moveSlider: Gesture<Response> = async (page) => {
  const slider = page.getByRole('slider', { name: 'fsync' });
  await slider.focus();
  const text = await slider.evaluate(timeSlider);
  await slider.blur();
  return { text };
};

/** Each position is earlier than the last, so it also lies on the branch that an action has forked. */
const seekBefore =
  (tip: number): Gesture<void> =>
  (page, i) =>
    page.evaluate((event) => window.synod.seek(event), Math.floor(tip * 0.99 ** (i + 1)));

/** Ends the previous motion, which would count as the next one's first movement. */
const finishMotion: Gesture<void> = (page) => page.locator('.board').dispatchEvent('pointerdown');

function summarize(name: string, [own, baseline]: readonly (readonly Response[])[]): BenchMetric[] {
  return (['text', 'picture'] as const).flatMap((part) => {
    const [value, before] = [own, baseline].map((responses) => quantile(responses ?? [], 0.95, (response) => response[part]));
    if (value === undefined) return [];
    const label = `${name}${part === 'picture' ? ', first movement' : ''}, p95`;
    const ratio = before === undefined ? [] : [{ name: `${label} : baseline`, value: value / before, unit: '×' }];
    return [metricWithUpperLimit(RESPONSE_TARGET_MS, label, value, 'ms'), ...ratio];
  });
}

/** The pages show the first visit. They take turns, so that a slow stretch of the machine affects both. */
export async function benchmarkBoard(page: Page, params: BenchParams, baseline?: Page): Promise<BenchMetric[]> {
  const pages = baseline === undefined ? [page] : [page, baseline];
  for (const each of pages) await each.waitForFunction(() => window.synod?.ready() && window.synod.playing());
  await baseline?.evaluate(() => window.synod.seek(0));
  const { frames, changed } = await page.evaluate(sampleFrames, params.rounds * ROUND_MS);
  await page.evaluate(() => window.synod.seek(0));
  const measure = async (
    name: string,
    respond: Gesture<Response>,
    count: number,
    prepare: Gesture<void>,
    measured = pages,
  ): Promise<BenchMetric[]> => {
    const responses = measured.map((): Response[] => []);
    for (let i = 0; i < limitSamples(count, params); i++) {
      for (const [n, each] of measured.entries()) {
        await prepare(each, i);
        await sleep(PAUSE_MS);
        responses[n]!.push(await respond(each, i));
        await finishMotion(each, i);
      }
    }
    return summarize(name, responses);
  };
  const inStory = [
    ...(await measure('Next in the story', click(['Next']), STORY_PRESSES, finishMotion)),
    // This gesture waits for the write time beside the slider, which the baseline does not show.
    ...(await measure('the fsync slider in the story', moveSlider, 10, finishMotion, [page])),
    ...(await measure('an action in the story', click(ACTIONS), 40, seekBefore(await page.evaluate(() => window.synod.run()!.tipEvent)))),
  ];
  const [tip] = await Promise.all(pages.map((each) => openLongRun(each, 10 * params.events)));
  const length = `${(tip! / 1e6).toFixed(1)} million events`;
  const seek = seekBefore(tip!);
  return [
    { name: 'animation frames during normal play', value: frames, unit: 'a second', aim: 'at least 55', holds: frames >= 55 },
    { name: 'frames in which the picture moves', value: changed, unit: 'a second' },
    ...inStory,
    ...(await measure(`Next in ${length}`, click(['Next']), 60, seek)),
    ...(await measure(`an action in ${length}`, click(ACTIONS), 40, seek)),
  ];
}

function openLongRun(page: Page, events: number): Promise<number> {
  const scenario = `cluster ${BENCH_CONFIG.nodes} clients=${BENCH_CONFIG.clients} think=${BENCH_CONFIG.thinkMicros}us loss=${BENCH_CONFIG.lossPpm / 10_000}%`;
  return page.evaluate(
    async (run) => {
      await window.synod.openScenario('A long run', run.scenario);
      while (!(await window.synod.runUntil(`event ${run.events}`)).reached);
      return window.synod.frame()!.event;
    },
    { scenario, events },
  );
}

/** Runs in the browser. Both results are per second. */
export async function sampleFrames(millis: number): Promise<Record<'frames' | 'changed', number>> {
  const changedFrames = new Set<number>();
  let frames = 0;
  const observer = new MutationObserver(() => changedFrames.add(frames));
  observer.observe(document.querySelector('.board-picture')!, { attributes: true, childList: true, subtree: true });
  for (const end = performance.now() + millis; performance.now() < end; frames++) await new Promise(requestAnimationFrame);
  observer.disconnect();
  return { frames: (1000 * frames) / millis, changed: (1000 * changedFrames.size) / millis };
}

/** Runs in the browser. The text is a caption, a notice or a question. */
async function timeClick(button: HTMLElement): Promise<Response> {
  const parts = '[aria-label=Explanation] h2, [aria-label=Notices] article, [role=dialog] h2';
  const oldTexts = new Set([...document.querySelectorAll(parts)].map((part) => part.textContent));
  const painted: Partial<Record<keyof Response, Promise<number>>> = {};
  const changed = { text: false, picture: false };
  const observer = new MutationObserver(() => (changed.picture = true));
  for (const shape of document.querySelectorAll('.board-picture > *'))
    observer.observe(shape, { attributes: true, characterData: true, childList: true, subtree: true });
  const startedAt = performance.now();
  button.click();
  while (!(painted.text && painted.picture) && performance.now() - startedAt < (painted.text ? 1_000 : 10_000)) {
    changed.text = [...document.querySelectorAll(parts)].some((part) => !oldTexts.has(part.textContent));
    for (const part of ['text', 'picture'] as const)
      if (changed[part]) painted[part] ??= new Promise((resolve) => setTimeout(() => resolve(performance.now() - startedAt)));
    await new Promise(requestAnimationFrame);
  }
  observer.disconnect();
  return { text: (await painted.text) ?? performance.now() - startedAt, picture: await painted.picture };
}

/** Runs in the browser. Returns the time until the write's time at the next latency has been painted. */
async function timeSlider(slider: HTMLElement): Promise<number> {
  const effect = document.querySelector('.fsync-effect')!;
  const before = effect.textContent;
  const startedAt = performance.now();
  for (const type of ['keydown', 'keyup']) slider.dispatchEvent(new KeyboardEvent(type, { key: 'ArrowRight', bubbles: true }));
  while (effect.textContent === before && performance.now() - startedAt < 10_000) await new Promise(requestAnimationFrame);
  await new Promise((painted) => setTimeout(painted));
  return performance.now() - startedAt;
}
