// Whole-page benchmarks: the built app loads for the first time, and plays a busy cluster at 100× with its storage on a real disk.
import type { Page } from '@playwright/test';
import { mean } from 'd3-array';
import type {} from '../../src/app/console.ts';
import type { BrowserBenchResult } from './bench-browser.ts';
import { benchmarkFirstStep } from './bench-first-step.ts';
import { selectBenchParts, type BenchOptions } from './bench-options.ts';
import type { BenchMetric } from './bench-sections.ts';
import { withProductionBuild, withServedPage } from './bench-site.ts';
import { findBrowser } from '../setup/browser.mjs';
import { serveFolder } from '../../src/cli/static-server.ts';
import { benchmarkBoard } from './bench-board.ts';
import { benchmarkLoad } from './bench-load.ts';

/** The client think time is chosen so that playback at 100× speed processes about 85,000 events per second. */
const SCENARIO = 'cluster 9 clients=32 think=1800ms\nrun 5s';
const SPEED = 100;
const ROUND_MS = 3_000;
/** A turn is long, because the displayed time lags by up to half a second, which would distort the speed in a short one. */
const TURNS_WITH_BASELINE = 2;

/** Benchmarks the page, or returns the reason that it cannot. */
export async function benchmarkApp(
  options: BenchOptions,
): Promise<Partial<Record<'firstStep' | 'board' | 'load' | 'page', BrowserBenchResult>>> {
  const executablePath = await findBrowser();
  if (executablePath === null) return { page: { why: 'No Chromium or Chrome was found: the page was not measured.' } };
  return withProductionBuild(async (folder) => {
    const measureLoad = async (): Promise<BrowserBenchResult> => ({
      name: 'Five nodes and 600 writes per second',
      figures: await withServedPage(executablePath, serveFolder(folder), (page) => benchmarkLoad(page, options)),
    });
    if (options.loadOnly) return { load: await measureLoad() };
    const name = `A first visit on a slow phone, best of ${options.rounds} rounds`;
    const firstStep = { name, figures: await benchmarkFirstStep(executablePath, folder, options) };
    if (!selectBenchParts(options).includes('playback')) return { firstStep };
    const withBothPages = (measure: (page: Page, baseline?: Page) => Promise<BenchMetric[]>): Promise<BenchMetric[]> => {
      const measureBeside = (baseline?: Page): Promise<BenchMetric[]> =>
        withServedPage(executablePath, serveFolder(folder), (page) => measure(page, baseline));
      return options.baseline === null ? measureBeside() : withServedPage(executablePath, serveFolder(options.baseline), measureBeside);
    };
    const figures = await withBothPages((page, baseline) => benchmarkPlayback(page, options.rounds, baseline));
    const board = await withBothPages((page, baseline) => benchmarkBoard(page, options, baseline));
    return {
      firstStep,
      board: { name: 'The guided view', figures: board },
      load: await measureLoad(),
      page: { name: `The page at ${SPEED}×, nine nodes and 32 clients`, figures },
    };
  });
}

type PlaybackSample = Record<'speed' | 'events' | 'frames' | 'changed', number>;

async function openBusyCluster(page: Page): Promise<void> {
  await page.waitForFunction(() => window.synod?.ready());
  // The baseline has no Tools menu, so both pages open All panels through the stored preference.
  await page.evaluate(() => localStorage.setItem('synod.choices', JSON.stringify({ state: { view: 'panels' }, version: 0 })));
  await page.reload();
  await page.waitForFunction(() => window.synod?.ready());
  await page.evaluate((text) => window.synod.openScenario('A busy cluster', text), SCENARIO);
  await page.evaluate(() => window.synod.pause());
}

async function playTurn(page: Page, rounds: number): Promise<PlaybackSample> {
  await page.evaluate((speed) => window.synod.play(speed), SPEED);
  await page.evaluate(samplePlayback, ROUND_MS); // warm-up
  const sample = await page.evaluate(samplePlayback, rounds * ROUND_MS);
  await page.evaluate(() => window.synod.pause());
  return sample;
}

function summarizePlayback(samples: readonly PlaybackSample[]): BenchMetric[] {
  const meanOf = (field: keyof PlaybackSample): number => mean(samples, (sample) => sample[field])!;
  const speed = meanOf('speed');
  const frames = meanOf('frames');
  return [
    { name: 'virtual time : real time', value: speed, unit: '×', aim: `${SPEED}`, holds: Math.round(speed) >= SPEED },
    { name: 'events', value: meanOf('events'), unit: 'a second' },
    { name: 'animation frames', value: frames, unit: 'a second', aim: 'at least 55', holds: frames >= 55 },
    { name: 'frames that show a new time', value: meanOf('changed'), unit: 'a second' },
  ];
}

/** The pages take turns, so that a slow stretch of the machine affects both. */
async function benchmarkPlayback(page: Page, rounds: number, baseline?: Page): Promise<BenchMetric[]> {
  const pages = baseline === undefined ? [page] : [page, baseline];
  for (const each of pages) await openBusyCluster(each);
  const turns = baseline === undefined ? 1 : TURNS_WITH_BASELINE;
  const samples = pages.map((): PlaybackSample[] => []);
  for (let turn = 0; turn < turns; turn++) for (const [n, each] of pages.entries()) samples[n]!.push(await playTurn(each, rounds));
  const [figures, before] = samples.map(summarizePlayback);
  if (before === undefined) return figures!;
  return [
    ...figures!,
    ...before.map(({ name, value, unit }) => ({ name: `baseline: ${name}`, value, unit })),
    { name: 'speed : baseline', value: figures![0]!.value / before[0]!.value, unit: '×' },
  ];
}

/** Runs in the browser through `page.evaluate`. All results are per second of wall-clock time. */
async function samplePlayback(millis: number): Promise<PlaybackSample> {
  const clock = document.querySelector('[data-testid="time"]')!;
  const [first, startedAt] = [window.synod.frame()!, performance.now()];
  let [frames, changed, shown] = [0, 0, clock.textContent];
  while (performance.now() - startedAt < millis) {
    await new Promise(requestAnimationFrame);
    frames++;
    if (clock.textContent !== shown) changed++;
    shown = clock.textContent;
  }
  const [last, seconds] = [window.synod.frame()!, (performance.now() - startedAt) / 1000];
  return {
    speed: (last.at - first.at) / 1e6 / seconds,
    events: (last.event - first.event) / seconds,
    frames: frames / seconds,
    changed: changed / seconds,
  };
}
