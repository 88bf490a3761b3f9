// Opens the page in a new profile, and returns what one action of the user has cost.
import { join } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import { sum } from 'd3-array';
import type {} from '../../../src/app/console.ts';
import { serveFolder } from '../../../src/cli/static-server.ts';
import { findBrowser } from '../../setup/browser.mjs';
import { withServedPage } from '../bench-site.ts';
import { findLongestTaskMillis, type TraceEvent } from './longest-task.ts';
import type { CallContext, Cost } from './timed-call.ts';

export interface PageAction {
  /** Brings the page to the state before the action. It is not measured. */
  readonly prepare?: (page: Page, context: CallContext) => Promise<unknown>;
  readonly act: (page: Page, context: CallContext) => Promise<unknown>;
}

const EXPORT_TIMEOUT_MS = 600_000;

export async function measurePage({ prepare, act }: PageAction, context: CallContext): Promise<Cost> {
  const executablePath = await findBrowser();
  if (executablePath === null) throw new Error('No Chromium or Chrome was found.');
  return withServedPage(executablePath, serveFolder(join(context.packageFolder, 'dist')), async (page) => {
    await page.waitForFunction(() => window.synod?.ready());
    await page.evaluate(() => window.synod.pause());
    await prepare?.(page, context);
    await waitUntilIdle(page);
    const browser = page.context().browser()!;
    await browser.startTracing(page, { categories: ['toplevel'] });
    const before = await readCpuSeconds(browser);
    await act(page, context);
    await waitUntilIdle(page);
    const cpuSeconds = (await readCpuSeconds(browser)) - before;
    const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as { traceEvents: TraceEvent[] };
    return { cpuSeconds, longestTaskMillis: findLongestTaskMillis(traceEvents) };
  });
}

/** Runs an action that saves a file, and waits for the file. */
export async function waitForDownload(page: Page, action: () => Promise<void>): Promise<void> {
  const [download] = await Promise.all([page.waitForEvent('download', { timeout: EXPORT_TIMEOUT_MS }), action()]);
  await download.path();
}

const waitUntilIdle = (page: Page): Promise<unknown> =>
  page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve, { timeout: 1000 })));

/** Returns the CPU time of all of the browser's processes so far. */
async function readCpuSeconds(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  return sum(processInfo, ({ cpuTime }) => cpuTime);
}
