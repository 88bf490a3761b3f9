// Benchmarks of the zoomed-out board and of Records: five nodes at the load slider's maximum, first keeping up and then overloaded.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { quantile } from 'd3-array';
import type {} from '../../src/app/console.ts';
import type { BoardView } from '../../src/core/history/run-annotations.ts';
import { sampleFrames } from './bench-board.ts';
import type { BenchOptions } from './bench-options.ts';
import { limitSamples, metricWithUpperLimit, type BenchMetric } from './bench-sections.ts';

const SCENARIO = 'cluster 5 window=64 alpha=64 pre-vote=no client-timeout=600ms sync=8ms load=open clients=3 rate=200 reads=0%\ntimeout n1';
const ROUND_MS = 3_000;
const GESTURES = 20;
const PAUSE_MS = 500;
const RESPONSE_TARGET_MS = 100;
const MEMORY_LIMIT_MB = 1000;

async function measureFrameRate(page: Page, name: string, { rounds }: BenchOptions): Promise<BenchMetric[]> {
  const { frames, changed } = await page.evaluate(sampleFrames, rounds * ROUND_MS);
  return [
    { name: `${name}: animation frames`, value: frames, unit: 'a second', aim: 'at least 55', holds: frames >= 55 },
    { name: `${name}: frames in which the picture moves`, value: changed, unit: 'a second' },
  ];
}

async function switchDiskCard(page: Page, label: string, view: BoardView): Promise<void> {
  await page.getByRole('button', { name: label, exact: true }).click();
  await page.waitForFunction((wanted) => window.synod.playing() && window.synod.frame()!.board?.view === wanted, view);
}

async function measurePlay(page: Page, name: string, options: BenchOptions): Promise<BenchMetric[]> {
  const withSlots = await measureFrameRate(page, name, options);
  await switchDiskCard(page, 'Records', 'records');
  const withRecords = await measureFrameRate(page, `${name}, with Records`, options);
  await switchDiskCard(page, 'Slots', 'both');
  const slider = page.getByRole('slider', { name: 'load' });
  const responses: number[] = [];
  for (let i = 0; i < limitSamples(GESTURES, options); i++) {
    responses.push(await slider.evaluate(timeLoadSlider, i % 2 === 0 ? 'ArrowLeft' : 'ArrowRight'));
    await sleep(PAUSE_MS);
  }
  await slider.evaluate(timeLoadSlider, 'End');
  return [
    ...withSlots,
    ...withRecords,
    { name: `${name}: the load slider, median`, value: quantile(responses, 0.5)!, unit: 'ms' },
    metricWithUpperLimit(RESPONSE_TARGET_MS, `${name}: the load slider, p95`, quantile(responses, 0.95)!, 'ms'),
  ];
}

/** A minimal Linux system has no `ps`, and macOS has no `/proc`. */
function readResidentKibibytes(processId: number): number {
  if (process.platform !== 'linux') return Number(execFileSync('ps', ['-o', 'rss=', '-p', String(processId)], { encoding: 'utf8' }));
  return Number(/^VmRSS:\s*(\d+)/m.exec(readFileSync(`/proc/${processId}/status`, 'utf8'))?.[1] ?? 0);
}

/** Returns the resident memory of the process that runs the page and its engine worker. */
async function measureTabMegabytes(page: Page): Promise<number> {
  const session = await page.context().browser()!.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  const ids = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
  return (Math.max(...ids.map(readResidentKibibytes)) * 1024) / 1e6;
}

export async function benchmarkLoad(page: Page, options: BenchOptions): Promise<BenchMetric[]> {
  await page.waitForFunction(() => window.synod?.ready());
  await page.evaluate((text) => window.synod.openScenario('Under load', text), SCENARIO);
  // The console plays at a fixed speed.
  await page.locator('.speed').click();
  await page.getByRole('menu').getByText('auto', { exact: true }).click();
  await page.waitForFunction(() => window.synod.frame()!.at > 500_000);
  const keepingUp = await measurePlay(page, 'keeping up', options);
  await page.getByRole('switch', { name: 'Group commit' }).click();
  // The page pauses after three minutes without input, so keep moving the mouse.
  for (let second = 0; second < options.overload; second++) await Promise.all([page.mouse.move(second % 2, 0), sleep(1000)]);
  const name = `after ${options.overload} s of overload`;
  return [
    ...keepingUp,
    ...(await measurePlay(page, name, options)),
    { name: `${name}: events`, value: await page.evaluate(() => window.synod.frame()!.event), unit: 'events' },
    metricWithUpperLimit(MEMORY_LIMIT_MB, `${name}: memory of the tab`, await measureTabMegabytes(page), 'MB'),
  ];
}

/** Runs in the browser. Moves and releases the slider, and returns the time until the new rate's caption has been painted. */
async function timeLoadSlider(slider: HTMLElement, key: string): Promise<number> {
  const caption = '[aria-label=Explanation] h2';
  const position = slider.getAttribute('aria-valuenow');
  for (const type of ['keydown', 'keyup']) slider.dispatchEvent(new KeyboardEvent(type, { key, bubbles: true }));
  await new Promise(requestAnimationFrame);
  if (slider.getAttribute('aria-valuenow') === position) return 0;
  const [before, startedAt] = [document.querySelector(caption)?.textContent, performance.now()];
  slider.closest('.load')!.dispatchEvent(new PointerEvent('pointerup', { bubbles: true }));
  while (document.querySelector(caption)?.textContent === before && performance.now() - startedAt < 10_000)
    await new Promise(requestAnimationFrame);
  await new Promise((painted) => setTimeout(painted));
  return performance.now() - startedAt;
}
