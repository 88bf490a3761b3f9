// Captures screenshots. Each state is set up once per kind of window, then captured in every size and theme, checked, and compared with a
// baseline.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import { describeDifference } from './compare.ts';
import { browserContextOptions, SCREEN_GROUPS, PHONE_SCREENS, viewportOf, type ScreenshotVariant, type ScreenPreset } from './variants.ts';
import { checkPageLayout } from './layout-checks.ts';
import { waitForStablePage } from './settle.ts';
import { PageDriver, type ScreenshotSetup } from './page-driver.ts';

export interface CaptureOptions {
  readonly browser: Browser;
  readonly address: string;
  readonly out: string;
  readonly against: string;
  readonly forms: readonly ScreenshotVariant[];
}

export interface CaptureResult {
  readonly taken: number;
  readonly failures: readonly string[];
  /** Maps each problem found to the screenshot variants that show it. */
  readonly seen: ReadonlyMap<string, readonly string[]>;
  readonly differs: readonly string[];
}

/** Captures one UI state in every requested screen size and theme. */
export async function captureUiState(options: CaptureOptions, name: string, state: ScreenshotSetup): Promise<CaptureResult> {
  const failures: string[] = [];
  const differs: string[] = [];
  const seen = new Map<string, string[]>();
  const note = (problem: string, form: string): void => void seen.set(problem, [...(seen.get(problem) ?? []), form]);
  let taken = 0;
  for (const screens of SCREEN_GROUPS) {
    const forms = options.forms.filter((f) => screens.includes(f.screen));
    if (forms.length === 0) continue;
    const first = screens === PHONE_SCREENS ? 'phone' : forms[0]!.screen;
    const context = await options.browser.newContext({ ...browserContextOptions(first), baseURL: options.address });
    try {
      // Functions passed to the page call `__name`, a helper that the compiler inserts.
      await context.addInitScript('globalThis.__name = (f) => f;');
      const page = await context.newPage();
      page.setDefaultTimeout(60_000);
      page.on('pageerror', (e) => note(`error: ${e.message}`, first));
      page.on('console', (m) => m.type() === 'error' && note(`error: ${m.text()}`, first));
      const tour = new PageDriver(context, page, first);
      await state(tour);
      for (const form of forms) {
        const difference = await captureVariant(options, tour.page, name, form, note);
        if (difference !== '') differs.push(difference);
        taken++;
      }
    } catch (error) {
      failures.push(`${name} ${screens[0]}: ${error instanceof Error ? error.message.split('\n').slice(0, 3).join(' ') : String(error)}`);
    } finally {
      await context.close();
    }
  }
  return { taken, failures, seen, differs };
}

/** Returns a description of the difference from the baseline, or '' if there is none. */
async function captureVariant(
  options: CaptureOptions,
  page: Page,
  name: string,
  form: ScreenshotVariant,
  note: (problem: string, form: string) => void,
): Promise<string> {
  await resize(page, form.screen);
  await page.emulateMedia({ colorScheme: form.theme });
  await waitForStablePage(page);
  const file = `${name}-${form.name}.png`;
  const screenshot = await page.screenshot({ animations: 'disabled', caret: 'hide' });
  await writeFile(join(options.out, file), screenshot);
  for (const problem of await checkPageLayout(page, form)) note(problem, form.name);
  if (options.against === '') return '';
  const baseline = await readBaseline(join(options.against, file));
  const difference = baseline === null ? 'is new' : describeDifference(baseline, screenshot);
  return difference === null ? '' : `${file} ${difference}`;
}

async function resize(page: Page, screen: ScreenPreset): Promise<void> {
  const current = page.viewportSize();
  const target = viewportOf(screen);
  if (current?.width !== target.width || current.height !== target.height) await page.setViewportSize(target);
}

const readBaseline = (path: string): Promise<Buffer | null> =>
  readFile(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return null;
    throw error;
  });
