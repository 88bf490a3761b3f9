// Regenerates the pictures of the README and the guides from the built page.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, type Browser, type Page } from '@playwright/test';
import { runnerImport } from 'vite';
import type * as Gif from '../../../src/features/export/job/gif.ts';
import { PageDriver } from './page-driver.ts';
import { waitForStablePage } from './settle.ts';
import { SCREENSHOT_STATES } from './states.ts';
import { browserContextOptions } from './variants.ts';

type Recorder = (driver: PageDriver) => Promise<Uint8Array>;

export const ANIMATIONS: Readonly<Record<string, Recorder>> = { 'failover.gif': recordFailover, 'overload.gif': recordOverload };

/** The screenshot state behind each picture. A picture shows the first of `SUBJECTS` that is on the page. */
export const DOCS_PICTURES: Readonly<Record<string, string>> = {
  'all-panels.png': 'cluster-filling',
  'assignment-editor.png': 'dialog-assign-solved',
  'bookmark.png': 'lecture-editor',
  'branches.png': 'dialog-compare',
  'build-paxos.png': 'guided-build-paxos',
  'exam.png': 'practice-exam',
  'figure.png': 'dialog-export-diagram',
  'grading.png': 'dialog-grades',
  'guided-view.png': 'guided-gap',
  'lesson.png': 'guided-lesson',
  'local-link.png': 'dialog-share-options',
  'measure.png': 'dialog-measure-done',
  'my-runs.png': 'dialog-my-runs',
  'one-value.png': 'guided-one-value',
  'practice.png': 'practice-acceptor',
  'projector.png': 'lecture-hall-asked',
  'random-testing.png': 'drawer-search-found',
  'records.png': 'records-torn',
  'rule.png': 'guided-rule',
  'scenarios.png': 'drawer-worlds',
  'share.png': 'dialog-share',
  'slides.png': 'dialog-export-lecture',
  'table.png': 'dialog-table-answers',
  'what-if.png': 'dialog-what-if-raft',
  'why.png': 'guided-why',
};

const SUBJECTS = ['.export-figure-preview', '[role=dialog]', 'body'];
const VIEWPORT = { width: 1280, height: 720 };
const SCREEN = { viewport: VIEWPORT, deviceScaleFactor: 1 };
/** The figure is a narrow and tall part of its dialog. */
const FIGURE_SCREEN = { viewport: { ...VIEWPORT, height: 1200 }, deviceScaleFactor: 2 };

export async function writeDocsPicture(browser: Browser, address: string, folder: string, file: string): Promise<void> {
  const record = ANIMATIONS[file];
  const reducedMotion = record === undefined ? 'reduce' : 'no-preference';
  const options = { ...browserContextOptions('desk'), ...(file === 'figure.png' ? FIGURE_SCREEN : SCREEN), reducedMotion } as const;
  const context = await browser.newContext({ ...options, baseURL: address });
  try {
    // Functions passed to the page call `__name`, a helper that the compiler inserts.
    await context.addInitScript('globalThis.__name = (f) => f;');
    const driver = new PageDriver(context, await context.newPage(), 'desk');
    await writeFile(join(folder, file), await (record?.(driver) ?? takePicture(driver, DOCS_PICTURES[file]!)));
  } finally {
    await context.close();
  }
}

async function takePicture(driver: PageDriver, state: string): Promise<Buffer> {
  await SCREENSHOT_STATES[state]!(driver);
  await waitForStablePage(driver.page);
  const subject = await driver.page.evaluate((selectors) => selectors.find((s) => document.querySelector(s) !== null)!, SUBJECTS);
  // The dialog's height would cut off a long figure.
  if (subject === SUBJECTS[0]) await driver.page.addStyleTag({ content: '.kit-dialog { height: auto !important }' });
  return driver.page.locator(subject).first().screenshot({ animations: 'disabled', caret: 'hide' });
}

const FAILOVER_STEPS = 10;
const FRAME_MS = 80;
const READING_SECONDS = 2.2;

async function makeGif(): Promise<ReturnType<typeof Gif.makeGifWriter>> {
  // Node cannot import the exports of the encoder's library by name.
  const inlinesLibrary = { environments: { inline: { resolve: { noExternal: ['gifenc'], mainFields: ['module'] } } } };
  const { makeGifWriter } = (await runnerImport<typeof Gif>('./src/features/export/job/gif.ts', inlinesLibrary)).module;
  return makeGifWriter(VIEWPORT.width, VIEWPORT.height, 'light');
}

/** The page's clock advances by one frame per screenshot, so the speed of the machine does not matter. */
async function recordFailover(driver: PageDriver): Promise<Uint8Array> {
  const { page, lab } = driver;
  await page.clock.install();
  await driver.open('#world=five-chapters', { view: 'guided' });
  await lab.nextUntil('a second write');
  await waitForStablePage(page);
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 5000));
  const gif = await makeGif();
  const addFrame = async (seconds: number): Promise<void> => {
    await page.clock.runFor(FRAME_MS);
    gif.add(await readPixels(page), seconds);
  };
  const headline = (): Promise<string> => page.evaluate(() => window.synod.frame()!.board!.step!.headline);
  await addFrame(READING_SECONDS);
  for (let step = 0; step < FAILOVER_STEPS; step++) {
    const previous = await headline();
    await lab.button('Next').click();
    await expect.poll(async () => (await page.clock.runFor(20), headline())).not.toBe(previous);
    do await addFrame(FRAME_MS / 1000);
    while (await page.locator('.board-picture[data-moving]').isVisible());
    await addFrame(READING_SECONDS);
  }
  return gif.end();
}

const OVERLOAD = `cluster 3 seed=31 window=64 alpha=64 delay=5ms sync=8ms sync-policy=each load=open rate=20 clients=3 reads=0% client-timeout=2s
timeout n1
run 2s
set rate=60
run 2s
set sync-policy=group
run 2s`;
const OVERLOAD_MICROS = { first: 1_600_000, last: 5_600_000, perFrame: 50_000 } as const;

/** Seeks from frame to frame, and rests at each new caption. */
async function recordOverload(driver: PageDriver): Promise<Uint8Array> {
  const { page } = driver;
  await driver.open('', { view: 'guided' });
  await page.evaluate((text) => window.synod.openScenario('An overload and its cure', text), OVERLOAD);
  const gif = await makeGif();
  let previous = '';
  for (let at = OVERLOAD_MICROS.first; at <= OVERLOAD_MICROS.last; at += OVERLOAD_MICROS.perFrame) {
    await page.evaluate((micros) => window.synod.seekTime(micros), at);
    await waitForStablePage(page);
    const headline = await page.evaluate(() => window.synod.frame()!.board!.recentStep!.headline);
    gif.add(await readPixels(page), headline === previous && at < OVERLOAD_MICROS.last ? FRAME_MS / 1000 : READING_SECONDS);
    previous = headline;
  }
  return gif.end();
}

/** The browser decodes its own screenshot. */
async function readPixels(page: Page): Promise<Uint8Array> {
  const screenshot = (await page.screenshot({ animations: 'disabled' })).toString('base64');
  const pixels = await page.evaluate(async (file) => {
    const image = await createImageBitmap(new Blob([Uint8Array.from(atob(file), (c) => c.charCodeAt(0))]));
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d')!;
    context.drawImage(image, 0, 0);
    return context.getImageData(0, 0, image.width, image.height).data;
  }, screenshot);
  return Uint8Array.from(pixels);
}
