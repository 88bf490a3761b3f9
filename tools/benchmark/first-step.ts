// Loads a build as a first visit does, presses a button at the first step, and records what the browser fetches. The size test and the
// benchmark share it. The server limits the network itself, so that the limit also applies to the worker's requests.
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import type { Browser } from '@playwright/test';
import { CONTENT_TYPES } from '../../src/cli/static-server.ts';

interface Device {
  readonly viewport: { readonly width: number; readonly height: number };
  readonly bytesPerSecond: number;
  readonly latencyMillis: number;
  /** Chromium slows only the page's thread, not its workers. */
  readonly cpuSlowdown: number;
}

export const SLOW_PHONE: Device = { viewport: { width: 390, height: 664 }, bytesPerSecond: 1.6e6 / 8, latencyMillis: 150, cpuSlowdown: 4 };

export const FIRST_STAGE_BUDGET = { bytes: 625_000, requests: 15 } as const;
/** The part of the first stage that draws the recorded frame: the HTML, and the page's styles and static imports. */
export const FIRST_STEP_FILE = /^index\.html$|assets\/(page|shared|rolldown-runtime)-[\w-]{8}\.(js|css)$/;
export const FIRST_STEP_BUDGET_BYTES = 260_000;

interface FetchedFile {
  readonly name: string;
  /** The size of the response body, which is gzipped unless it is a font. */
  readonly bytes: number;
}

/** Each time lasts from the start of the navigation until the browser has painted. */
export interface FirstVisitTimes {
  readonly firstPaintMillis: number;
  /** The first step is shown, and the button is enabled. */
  readonly firstStepMillis: number;
  /** The button, pressed at that moment, has changed the caption. */
  readonly responseMillis: number;
}

export interface FirstVisit extends FirstVisitTimes {
  /** Every request until the response, except those of the second stage. The offline cache is turned off. */
  readonly files: readonly FetchedFile[];
}

export const FIRST_BUTTONS = ['Next', 'Crash the leader'] as const;

interface VisitOptions {
  readonly device: Device;
  readonly button: (typeof FIRST_BUTTONS)[number];
  /** Never answers the requests for the second stage. */
  readonly withholdsSecondStage?: boolean;
}

const PACKET_BYTES = 1460;
const SECOND_STAGE = /second-stage-/;

export const sumBytes = (files: readonly FetchedFile[]): number => files.reduce((sum, { bytes }) => sum + bytes, 0);

export const selectFirstStepFiles = (files: readonly FetchedFile[]): FetchedFile[] =>
  files.filter(({ name }) => FIRST_STEP_FILE.test(name));

export async function makeFirstVisit(browser: Browser, folder: string, options: VisitOptions): Promise<FirstVisit> {
  const { device, button } = options;
  const files: FetchedFile[] = [];
  const server = serveSlowly(folder, options, (file) => files.push(file)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const storageState = { cookies: [], origins: [] };
  // With reduced motion, the story starts paused, so only the press changes the caption.
  const context = await browser.newContext({ viewport: device.viewport, reducedMotion: 'reduce', serviceWorkers: 'block', storageState });
  try {
    const page = await context.newPage();
    page.setDefaultTimeout(120_000);
    await (await context.newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: device.cpuSlowdown });
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`, { waitUntil: 'commit' });
    const times = await (await page.waitForFunction(pressAtFirstStep, button)).jsonValue();
    return { ...times, files: files.filter(({ name }) => !SECOND_STAGE.test(name)) };
  } finally {
    await context.close();
    server.close();
  }
}

/** Runs in the page. An animation frame precedes its paint, and a high-priority task that it posts runs right after the paint. */
async function pressAtFirstStep(label: string): Promise<FirstVisitTimes> {
  const headlineSelector = '[aria-label="Explanation"] h2';
  let button: HTMLButtonElement | undefined;
  while (button === undefined || document.querySelector('[aria-current=step]') === null) {
    await new Promise(requestAnimationFrame);
    const enabled = document.querySelectorAll<HTMLButtonElement>('button:enabled:not([aria-disabled=true])');
    button = [...enabled].find(({ textContent }) => textContent === label);
  }
  const firstStepMillis = await scheduler.postTask(() => performance.now(), { priority: 'user-blocking' });
  const headline = document.querySelector(headlineSelector)?.textContent;
  button.click();
  do await new Promise(requestAnimationFrame);
  while (document.querySelector(headlineSelector)?.textContent === headline);
  const responseMillis = await scheduler.postTask(() => performance.now(), { priority: 'user-blocking' });
  return { firstPaintMillis: performance.getEntriesByName('first-contentful-paint')[0]!.startTime, firstStepMillis, responseMillis };
}

/** A static HTTP/1.1 server with compression and caching. Each response waits for the latency, and all responses share the bandwidth. */
function serveSlowly(
  folder: string,
  { device, withholdsSecondStage = false }: VisitOptions,
  onRequest: (file: FetchedFile) => void,
): Server {
  let linkFreeAt = 0;
  async function respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const firstByteAt = performance.now() + device.latencyMillis;
    const name = new URL(request.url ?? '/', 'http://localhost').pathname.slice(1) || 'index.html';
    if (withholdsSecondStage && SECOND_STAGE.test(name)) return;
    const content = await readFile(join(folder, name)).catch(() => null);
    const isFont = extname(name) === '.woff2';
    const body = content === null || isFont ? content : gzipSync(content);
    onRequest({ name, bytes: body?.length ?? 0 });
    await sleep(Math.max(0, firstByteAt - performance.now()));
    if (body === null) return void response.writeHead(404).end();
    response.writeHead(200, {
      'content-type': CONTENT_TYPES[extname(name)],
      'content-encoding': isFont ? 'identity' : 'gzip',
      'cache-control': 'max-age=600',
    });
    for (let start = 0; start < body.length; start += PACKET_BYTES) {
      const packet = body.subarray(start, start + PACKET_BYTES);
      // The schedule ignores the current time, so that a timer that fires late does not lower the bandwidth.
      linkFreeAt = Math.max(linkFreeAt, firstByteAt) + (1000 * packet.length) / device.bytesPerSecond;
      if (linkFreeAt > performance.now()) await sleep(linkFreeAt - performance.now());
      response.write(packet);
    }
    response.end();
  }
  return createServer((request, response) => void respond(request, response));
}
