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
const ACTIONS = ['Send', 'Crash the leader', 'Make a gap', 'Checkpoint', 'Partition'];

/** `page` shows the first visit. */
export async function benchmarkBoard(page: Page, params: BenchParams): Promise<BenchMetric[]> {
  await page.waitForFunction(() => window.synod?.ready() && window.synod.playing());
  const { frames, changed } = await page.evaluate(sampleFrames, params.rounds * ROUND_MS);
  await page.evaluate(() => window.synod.seek(0));
  const measure = async (
    name: string,
    timeResponse: (i: number) => Promise<number>,
    count: number,
    prepare?: (i: number) => Promise<void>,
  ): Promise<BenchMetric> => {
    const durations: number[] = [];
    for (let i = 0; i < limitSamples(count, params); i++) {
      await prepare?.(i);
      await sleep(PAUSE_MS);
      durations.push(await timeResponse(i));
    }
    return metricWithUpperLimit(RESPONSE_TARGET_MS, `${name}, p95`, quantile(durations, 0.95)!, 'ms');
  };
  const click =
    (buttons: readonly string[]) =>
    (i: number): Promise<number> =>
      page
        .getByRole('button')
        .filter({ hasText: new RegExp(`^${buttons[i % buttons.length]}$`) })
        .first()
        .evaluate(timeClick);
  const moveSlider = async (): Promise<number> => {
    const slider = page.getByRole('slider', { name: 'fsync' });
    await slider.focus();
    const duration = await slider.evaluate(timeSlider);
    await slider.blur();
    return duration;
  };
  const seekWithin = async (): Promise<(i: number) => Promise<void>> => {
    const tip = await page.evaluate(() => window.synod.run()!.tipEvent);
    // Each position is earlier than the last, so it also lies on the branch that an action has forked.
    return (i) => page.evaluate((event) => window.synod.seek(event), Math.floor(tip * 0.99 ** (i + 1)));
  };
  const inStory = [
    await measure('Next in the story', click(['Next']), STORY_PRESSES),
    await measure('an action in the story', click(ACTIONS), 40, await seekWithin()),
  ];
  const length = `${((await openLongRun(page, 10 * params.events)) / 1e6).toFixed(1)} million events`;
  const seek = await seekWithin();
  return [
    { name: 'animation frames during normal play', value: frames, unit: 'a second', aim: 'at least 55', holds: frames >= 55 },
    { name: 'frames in which the picture moves', value: changed, unit: 'a second' },
    ...inStory,
    await measure(`Next in ${length}`, click(['Next']), 60, seek),
    await measure(`an action in ${length}`, click(ACTIONS), 40, seek),
    await measure(`the fsync slider in ${length}`, moveSlider, 20, seek),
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
async function sampleFrames(millis: number): Promise<Record<'frames' | 'changed', number>> {
  const changedFrames = new Set<number>();
  let frames = 0;
  const observer = new MutationObserver(() => changedFrames.add(frames));
  observer.observe(document.querySelector('.board-picture')!, { attributes: true, childList: true, subtree: true });
  for (const end = performance.now() + millis; performance.now() < end; frames++) await new Promise(requestAnimationFrame);
  observer.disconnect();
  return { frames: (1000 * frames) / millis, changed: (1000 * changedFrames.size) / millis };
}

/** Runs in the browser. Returns the time until a frame with another caption or notice has been painted. */
async function timeClick(button: HTMLElement): Promise<number> {
  const texts = new Set<string>();
  const startedAt = performance.now();
  button.click();
  await Promise.resolve(); // A click may dismiss an old notice, which is not its result.
  while (performance.now() - startedAt < 10_000) {
    const shown = [...document.querySelectorAll('[aria-label=Explanation] h2, [aria-label=Notices] article')].map(
      (part) => part.textContent,
    );
    if (texts.add(shown.join()).size > 1) break;
    await new Promise(requestAnimationFrame);
  }
  await new Promise((painted) => setTimeout(painted));
  return performance.now() - startedAt;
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
