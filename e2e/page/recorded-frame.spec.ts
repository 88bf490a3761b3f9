// The frame that a first visit shows while the engine downloads.
import type { Page } from '@playwright/test';
import type { EngineRequestMessage } from '../../src/runtime/host/protocol.ts';
import { FIRST_STEP_FILE } from '../../tools/benchmark/first-step.ts';
import { holdScripts } from '../support/hold-scripts.ts';
import { LabPage } from '../support/lab.ts';
import { expect, test } from '../support/new-user.ts';

const WAITING = 'Synod is still loading';
/** A scaled fallback font matches the width of Inter only on average. */
const MAX_SHIFT_PX = 8;

/** Opens the page, and returns the function that lets the engine load. */
async function openWithoutEngine(page: Page, url = '.'): Promise<() => Promise<void>> {
  const release = await holdScripts(page, 'worker-main-');
  await page.goto(url, { waitUntil: 'commit' });
  await expect(page.locator('.shell-main')).toBeAttached();
  return release;
}

test.describe('with reduced motion', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } });

  test('the engine changes neither the picture, the title nor the place of a control', async ({ lab, page }) => {
    // The frame must appear with only the files that the benchmark counts for the first step.
    const release = await holdScripts(page);
    await page.route(FIRST_STEP_FILE, (route) => route.continue());
    await page.goto('.', { waitUntil: 'commit' });
    await expect(page.locator('[aria-current=step]')).toBeVisible();
    const parts = [page.locator('.shell-run-title'), ...['Share', 'Play', 'Next', 'Checkpoint'].map((name) => lab.button(name))];
    const readTexts = (): Promise<unknown> =>
      Promise.all([page.locator('.board-picture').innerHTML(), parts[0]!.textContent(), lab.headline().textContent()]);
    const readPlaces = async (): Promise<number[]> =>
      (await Promise.all(parts.map((part) => part.boundingBox()))).flatMap((box) => [box!.x, box!.y]);
    const [texts, places] = [await readTexts(), await readPlaces()];
    await release();
    await lab.ready();
    await expect(page.locator('body')).toHaveCSS('font-family', /^"Inter Variable"/);
    expect(await readTexts()).toEqual(texts);
    for (const [i, place] of (await readPlaces()).entries()) expect(Math.abs(place - places[i]!)).toBeLessThanOrEqual(MAX_SHIFT_PX);
  });
});

test('a press shows that it waits, and then acts on the recorded step', async ({ lab, page }) => {
  const release = await openWithoutEngine(page);
  // The cells become buttons once the bar has been measured.
  const second = await page.locator('button.step-cell').nth(1).getAttribute('title');
  await lab.button('Next').click();
  await expect(lab.button('Next')).toHaveAttribute('aria-busy', 'true');
  await expect(page.getByRole('status').filter({ hasText: WAITING })).toBeVisible();
  await expect(page.getByTestId('spoken')).toContainText(WAITING);
  await release();
  await expect(lab.headline()).toHaveText(second!);
  await lab.waitUntilPaused();
  await expect(page.locator('[aria-busy=true], .shell-waiting')).toHaveCount(0);
});

test('a shortcut waits too, and Space plays', async ({ lab, page }) => {
  const release = await openWithoutEngine(page);
  await expect(lab.headline()).toBeVisible();
  await page.keyboard.press(']');
  await expect(page.locator('.shell-waiting')).toBeVisible();
  await page.keyboard.press('Space');
  await release();
  await expect(page.locator('.speed-value')).toHaveText('auto ×2');
  await expect.poll(async () => (await lab.frame()).event).toBeGreaterThan(0);
  await expect(lab.button('Pause')).toBeVisible();
});

test('left alone, the story starts with the time for which the step has been read', async ({ lab, page }) => {
  await page.clock.install();
  const release = await openWithoutEngine(page);
  await expect(lab.headline()).toBeVisible();
  const requests = await page.evaluateHandle(() => {
    const sent: EngineRequestMessage[] = [];
    const post = Reflect.get(Worker.prototype, 'postMessage') as (this: Worker, message: unknown) => void;
    Worker.prototype.postMessage = function (message: EngineRequestMessage) {
      sent.push(message);
      post.call(this, message);
    };
    return sent;
  });
  await page.clock.fastForward(30_000);
  await expect(page.getByRole('region', { name: 'Opening the run' })).toHaveCount(0);
  await release();
  await lab.ready();
  expect((await requests.jsonValue()).find((request) => request.type === 'play')?.readMillis).toBeGreaterThanOrEqual(30_000);
});

test('a failed download replaces the frame with the error', async ({ page }) => {
  const release = await openWithoutEngine(page);
  // The `lab` fixture would fail the test for the failed request.
  await new LabPage(page).button('Next').click();
  await page.route('**/worker-engine-*.js', (route) => route.fulfill({ status: 404 }));
  await release();
  await expect(page.getByRole('region', { name: 'The run could not be opened' })).toBeVisible();
  await expect(page.locator('.board-picture, .shell-waiting, [aria-busy=true]')).toHaveCount(0);
});

/** The panel of a slow start appears only after seconds without a frame. */
async function expectNoFrame(page: Page): Promise<void> {
  await expect(page.getByRole('region', { name: 'Opening the run' })).toBeVisible();
  await expect(page.locator('.board-picture')).toHaveCount(0);
}

test('a link, a preference and a stored run never show the frame', async ({ browser, baseURL }) => {
  const choose = (state: object) => (page: Page) =>
    page.addInitScript((text) => localStorage.setItem('synod.choices', text), JSON.stringify({ state: { view: 'guided', ...state } }));
  const keepOnlyDatabases = async (page: Page): Promise<void> => {
    await new LabPage(page).open(`${baseURL}#world=leader-dies`);
    await page.goto(`${baseURL}icon.svg`);
    await page.evaluate(async () => {
      for (const area of [localStorage, sessionStorage]) area.clear();
      for (const name of await caches.keys()) await caches.delete(name);
      const root = (await navigator.storage.getDirectory()) as FileSystemDirectoryHandle & { keys(): AsyncIterable<string> };
      for await (const name of root.keys()) await root.removeEntry(name, { recursive: true });
    });
  };
  const visits: readonly (readonly [fragment: string, prepare?: (page: Page) => Promise<unknown>])[] = [
    ['#world=leader-dies'],
    ['#embed'],
    ['', choose({ view: 'panels' })],
    ['', choose({ notation: 'names=S1' })],
    ['', keepOnlyDatabases],
  ];
  await Promise.all(
    visits.map(async ([fragment, prepare]) => {
      const page = await browser.newPage();
      await prepare?.(page);
      await openWithoutEngine(page, baseURL + fragment);
      await expectNoFrame(page);
      await page.close();
    }),
  );
});
