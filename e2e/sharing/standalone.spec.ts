// Opens standalone pages from disk, offline. They must reach the same digest as in Node.js, stay interactive, make no requests, and treat
// trace content as text.
import '../../src/protocols/register/all.ts';
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { makeRunAnnotations, type RunAnnotations } from '../../src/core/history/run-annotations.ts';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { BrowserContext } from '@playwright/test';
import { formatDigest } from '../../src/base/digest.ts';
import { Moment } from '../../src/core/history/moment.ts';
import type { Run } from '../../src/core/history/run.ts';
import { listBuiltInLessons, scenarioUpToLessonStop } from '../../src/addons/classroom/lessons/model/index.ts';
import { loadAndSetUpScenario } from '../../src/core/scenario/open-scenario.ts';
import { BUILT_IN_SCENARIOS } from '../../src/core/scenario/built-in-scenarios.ts';
import type { InputJournalEntry, RunHeader } from '../../src/core/sim/inputs.ts';
import { runFuzzSeed } from '../../src/addons/verification/model/search/run-seed.ts';
import { toFlattenedRun, replayFlattenedRun } from '../../src/core/trace/exports/replay-events.ts';
import { buildStandalonePage, STANDALONE_HTML_FILENAME } from '../../src/core/trace/standalone-page.ts';
import { readTrace, writeTrace, type TraceDigest } from '../../src/core/trace/trace-file.ts';
import { expect, test, type LabPage } from '../support/lab.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const TEMPLATE = `${ROOT}dist/${STANDALONE_HTML_FILENAME}`;
const HOSTILE = '</script><img src=x onerror="hit=1"><!-- <script> & </title>';
const DIGEST_INTERVAL = 500;
const MAX_SPEED = 100;

interface RecordedTrace {
  readonly trace: string;
  readonly title: string;
  readonly last: TraceDigest;
}

/** Executes a run in Node and writes its trace, with digests. */
function generate(
  annotations: RunAnnotations,
  header: RunHeader,
  journal: readonly InputJournalEntry[],
  ends: (m: Moment) => boolean,
): RecordedTrace {
  const moment = Moment.first(header);
  const digests: TraceDigest[] = [];
  const note = (): void => void digests.push({ event: moment.event, digest: moment.world.digest() });
  while (!ends(moment) && moment.violation === null && moment.step(journal) !== null) if (moment.event % DIGEST_INTERVAL === 0) note();
  if (digests.at(-1)?.event !== moment.event) note();
  const branch = { id: 1, name: 'First run', parent: null, forkEvent: 0, tip: moment.event };
  const run = { ...annotations, header, branches: [branch], journal: new Map([[1, journal]]), current: 1 };
  return { trace: writeTrace(run, new Map([[1, digests]])), title: annotations.title, last: digests.at(-1)! };
}

function recordScenario(text: string, untilMicros: number): RecordedTrace {
  const opened = loadAndSetUpScenario(text);
  if (!opened.ok) throw new Error(opened.error);
  const { title, header, journal, startEvent } = opened.value;
  return generate(makeRunAnnotations(title), header, journal, (m) => m.event >= startEvent && m.at >= untilMicros);
}

const recordLesson = (): RecordedTrace =>
  recordScenario(scenarioUpToLessonStop(listBuiltInLessons()[0]!, listBuiltInLessons()[0]!.stops.length - 1), 0);
const world = (): RecordedTrace => recordScenario(BUILT_IN_SCENARIOS.find((w) => w.id === 'lossy')!.text, 3_000_000);

function recordRandomRun(): RecordedTrace {
  const { header, journal, events } = runFuzzSeed(11, { switches: [], maxEvents: 30_000 });
  const bookmarks = [{ branch: 1, event: 700, title: HOSTILE, text: HOSTILE }];
  return generate({ title: HOSTILE, author: HOSTILE, notes: HOSTILE, bookmarks }, header, journal, (m) => m.event >= events);
}

interface PageFilesFixture {
  /** Writes a standalone page with the run and returns its file URL. */
  page(recorded: RecordedTrace, options?: { readonly event?: number; readonly embed?: boolean }): Promise<string>;
  /** Exports a standalone page through the CLI and returns its file URL. */
  exported(recorded: RecordedTrace): Promise<string>;
  /** Writes a text file and returns its file URL. */
  file(name: string, text: string): Promise<string>;
}

/** Adds a `files` fixture that writes to a temporary folder. */
const it = test.extend<{ files: PageFilesFixture }>({
  files: async ({ context }, use) => {
    const folder = await mkdtemp(join(tmpdir(), 'synod-pages-'));
    const file = async (name: string, text: string): Promise<string> => {
      await writeFile(join(folder, name), text);
      return pathToFileURL(join(folder, name)).href;
    };
    const page: PageFilesFixture['page'] = async ({ trace, title }, { event = null, embed = false } = {}) => {
      const filled = buildStandalonePage(await readFile(TEMPLATE, 'utf8'), { trace, title, event, embed });
      if (!filled.ok) throw new Error(filled.error);
      return file('page.html', filled.value);
    };
    const exported: PageFilesFixture['exported'] = async ({ trace }) => {
      const from = fileURLToPath(await file('run.synod', trace));
      const out = join(folder, 'exported.html');
      const args = ['tools/synod.ts', 'export', from, '--format', 'html', '--out', out];
      await promisify(execFile)(process.execPath, args, { cwd: ROOT });
      return pathToFileURL(out).href;
    };
    await use({ page, exported, file });
    await context.close();
    await rm(folder, { recursive: true, force: true });
  },
});

/** Goes offline. The returned array collects all later requests, except navigations and blob or data URLs. */
async function goOffline(context: BrowserContext): Promise<string[]> {
  const requests: string[] = [];
  context.on('request', (request) => {
    if (!/^(blob|data):/.test(request.url()) && !request.isNavigationRequest()) requests.push(request.url());
  });
  await context.route(/^(https?|wss?|ftp):/, (route) => route.abort());
  await context.setOffline(true);
  return requests;
}

/** Plays to the end at top speed and checks the digest. */
async function playToEnd(lab: LabPage, last: TraceDigest): Promise<void> {
  const endNotice = lab.notice('End of the recorded run');
  await lab.showAllPanels();
  await lab.page.locator('.step-play').click();
  // On a slow machine, a short run has already played to its end.
  await expect(lab.button('Pause').or(endNotice).first()).toBeVisible();
  await lab.page.evaluate((speed) => window.synod.speed(speed), MAX_SPEED);
  await expect(endNotice).toBeVisible();
  await lab.waitUntilPaused();
  const shown = await lab.digest();
  expect({ event: shown.event, digest: shown.digest }).toEqual({ event: last.event, digest: formatDigest(last.digest) });
}

async function downloadRun(lab: LabPage): Promise<string> {
  const downloading = lab.page.waitForEvent('download');
  await lab.page.keyboard.press('s');
  if ((await lab.run()).bookmarks.length > 0) await lab.chooseCopy('Teacher copy');
  return readFile(await (await downloading).path(), 'utf8');
}

function parseRun(text: string): Run {
  const read = readTrace(text);
  if (!read.ok) throw new Error(read.error);
  return read.value.run;
}

for (const [name, makeRun] of [
  ['a lesson', recordLesson],
  ['a ready world with faults', world],
  ['a large random world with hostile words', recordRandomRun],
] as const)
  it(`the page of ${name} plays offline from a file to the same final digest as Node`, async ({ lab, page, context, files }) => {
    const recorded = makeRun();
    const url = await (makeRun === world ? files.exported(recorded) : files.page(recorded));
    const requests = await goOffline(context);
    await page.goto(url);
    await lab.ready();
    await expect(lab.notice(/was only partly opened|was not opened/)).toHaveCount(0);
    expect((await lab.run()).title).toBe(recorded.title);
    await expect(page.locator('.shell-run-title')).toHaveText(recorded.title);
    if (makeRun === recordRandomRun) {
      // The notes and bookmark must appear as plain text.
      await expect(lab.notice('Notes on this run')).toBeVisible();
      await expect(page.locator('#drawer')).toHaveCount(0);
      await expect((await lab.openDrawer('Lecture and notes')).getByRole('textbox', { name: 'Notes' })).toHaveValue(HOSTILE);
      await expect(lab.drawer('Lecture and notes').locator('.notes-step:has(:checked)')).toHaveText(HOSTILE);
      await lab.button('Close Lecture and notes').click();
    } else await expect(page.locator('#drawer')).toHaveCount(0);
    await playToEnd(lab, recorded.last);
    // The file also has the listed steps after the recorded end.
    const original = parseRun(recorded.trace);
    const branches = original.branches.map((branch) => ({ ...branch, tip: expect.any(Number) }));
    const lectureEnd = original.bookmarks.length > 0 ? { branch: original.current } : undefined;
    expect(parseRun(await downloadRun(lab))).toEqual({ ...original, branches, lectureEnd });
    expect(await page.evaluate(() => 'hit' in window)).toBe(false);
    expect(requests).toEqual([]);
  });

it('the page can be stepped and scrubbed by keyboard, and a fork saved from it replays the same in Node', async ({
  lab,
  page,
  context,
  files,
}) => {
  const recorded = recordLesson();
  const requests = await goOffline(context);
  const event = Math.floor(recorded.last.event / 2);
  await page.goto(await files.page(recorded, { event }));
  await lab.ready();
  await lab.showAllPanels();
  await lab.waitUntilPaused();
  expect((await lab.digest()).event).toBe(event);
  for (let i = 0; i < 3; i++) {
    await page.keyboard.press('ArrowRight');
    await expect.poll(async () => (await lab.digest()).event).toBe(event + i + 1);
  }
  await page.keyboard.press('ArrowLeft');
  await expect.poll(async () => (await lab.digest()).event).toBe(event + 2);
  const track = page.getByRole('slider', { name: 'Playhead' });
  await track.focus();
  await track.press('Home');
  await expect.poll(async () => (await lab.digest()).event).toBe(0);
  await track.press('End');
  await expect.poll(async () => (await lab.digest()).digest).toBe(formatDigest(recorded.last.digest));

  await page.evaluate((to) => window.synod.seek(to), event);
  await lab.waitForFrame();
  const up = (await lab.frame()).nodes.find((n) => n.status === 'up')!.id;
  await page.keyboard.press('Escape');
  await track.blur(); // On a slider, a letter causes no fault.
  await page.keyboard.press(String(up));
  await page.keyboard.press('k');
  await expect(lab.card(up)).toHaveAttribute('data-status', 'crashed');
  expect((await lab.run()).branches).toHaveLength(2);
  await page.evaluate(() => window.synod.step('landmark', 1));
  await lab.waitForFrame();
  const { event: tip, digest } = await lab.digest();
  const last = [...replayFlattenedRun({ ...toFlattenedRun(parseRun(await downloadRun(lab))), events: tip })].at(-1)!;
  expect({ event: last.world.events, digest: formatDigest(last.world.digest()) }).toEqual({ event: tip, digest });
  expect(requests).toEqual([]);
});

it('embed mode shows only the guided view until the full page is requested', async ({ lab, page, context, files }) => {
  await goOffline(context);
  await page.setViewportSize({ width: 960, height: 540 });
  await page.goto(await files.page(recordLesson(), { event: 300, embed: true }));
  await lab.ready();
  await expect(lab.card(1)).toBeVisible();
  await expect(page.getByRole('banner')).toHaveCount(0);
  await expect(page.locator('.log-grid, .event-text, .kit-notice')).toHaveCount(0);
  await page.keyboard.press('Home');
  await expect.poll(async () => (await lab.digest()).event).toBe(0);
  await expect.poll(() => page.evaluate(() => location.hash)).toMatch(/event=0&embed$/);
  await lab.button('Open the full page').click();
  await expect(page.getByRole('banner')).toBeVisible();
  await expect.poll(() => page.evaluate(() => location.hash)).toMatch(/event=0$/);
});

it('a standalone page can export further standalone pages', async ({ lab, page, context, files }) => {
  await lab.open();
  await lab.pause();
  const { event, digest } = await lab.digest();
  const make = (): Promise<string> => page.evaluate((e) => window.synod.standAlone({ event: e }), event);
  const recorded = [await make()];
  await page.goto('about:blank'); // The served page may still be loading scripts, which would fail offline.
  await goOffline(context);
  for (const generation of [1, 2]) {
    await page.goto(await files.file(`${generation}.html`, recorded.at(-1)!));
    await lab.ready();
    await lab.waitUntilPaused();
    expect(await lab.digest()).toMatchObject({ event, digest });
    recorded.push(await make());
  }
  // The first export uses the build's HTML. Re-exports use the browser's serialized DOM, so they must be identical.
  expect(recorded[2] === recorded[1]).toBe(true);
});

it('the page blocks network requests and injected scripts', { tag: '@ci' }, async ({ page, baseURL, files }) => {
  await page.goto(await files.page(recordRandomRun()));
  await page.waitForFunction(() => Boolean(window.synod?.frame()));
  const outcomes = await page.evaluate(async (url) => {
    const ends = (action: () => Promise<unknown>): Promise<string> =>
      action().then(
        () => 'done',
        () => 'refused',
      );
    const loads = (element: HTMLImageElement): Promise<unknown> =>
      new Promise((resolve, reject) => {
        element.onload = resolve;
        element.onerror = reject;
        element.src = `${url}icon.svg`;
      });
    document.body.insertAdjacentHTML('beforeend', '<img src="data:," onerror="window.hit = 1">');
    const script = document.createElement('script');
    script.textContent = 'window.hit = 1';
    document.body.append(script);
    return [await ends(() => fetch(url)), await ends(() => loads(new Image())), String('hit' in window)];
  }, baseURL!);
  expect(outcomes).toEqual(['refused', 'refused', 'false']);
});

it('a page without a run still works, and a page with a damaged run shows a notice', async ({ lab, page, context, files }) => {
  await goOffline(context);
  await page.goto(pathToFileURL(TEMPLATE).href);
  await lab.ready();
  await expect(lab.notice('This is a saved web page')).toContainText('contains no run');
  // A parameter sweep runs as a background job in the standalone page's embedded worker.
  await page.goto(`${pathToFileURL(TEMPLATE).href}#measure=window&values=1,4&warm-up=1s&span=1s&with=nodes=3`);
  await expect(page.getByRole('dialog', { name: 'Measure' }).getByRole('status')).toHaveText('All 2 values are measured.');
  const recorded = recordLesson();
  await page.goto(await files.page({ ...recorded, trace: recorded.trace.slice(0, recorded.trace.length / 2) }));
  await lab.ready();
  await expect(lab.notice('The run in this page was not opened')).toContainText('is incomplete');
});
