// Loads a build as a first visit does, until the first step is usable, and records what the browser fetches. The size test and the
// benchmark share it. The server limits the network itself, so that the limit also applies to the worker's requests.
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import type { Browser } from '@playwright/test';
import { CONTENT_TYPES } from '../../src/cli/static-server.mjs';

interface Device {
  readonly viewport: { readonly width: number; readonly height: number };
  readonly bytesPerSecond: number;
  readonly latencyMillis: number;
  /** Chromium slows only the page's thread, not its workers. */
  readonly cpuSlowdown: number;
}

export const SLOW_PHONE: Device = { viewport: { width: 390, height: 664 }, bytesPerSecond: 1.6e6 / 8, latencyMillis: 150, cpuSlowdown: 4 };

export const FIRST_STEP_BUDGET = { bytes: 625_000, requests: 30 } as const;

interface FetchedFile {
  readonly name: string;
  /** The size of the response body, which is gzipped unless it is a font. */
  readonly bytes: number;
}

export interface FirstStepLoad {
  /** The time from the start of navigation until the step has been painted with Next enabled. */
  readonly millis: number;
  /** Every request until a press of Next has shown the second step. The offline cache, which fills afterwards, is turned off. */
  readonly files: readonly FetchedFile[];
}

const PACKET_BYTES = 1460;
const HEADLINE = '[aria-label="Explanation"] h2';

export const sumBytes = (files: readonly FetchedFile[]): number => files.reduce((sum, { bytes }) => sum + bytes, 0);

export async function loadFirstStep(browser: Browser, folder: string, device: Device): Promise<FirstStepLoad> {
  const files: FetchedFile[] = [];
  const server = serveSlowly(folder, device, (file) => files.push(file)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const storageState = { cookies: [], origins: [] };
  const context = await browser.newContext({ viewport: device.viewport, serviceWorkers: 'block', storageState });
  try {
    const page = await context.newPage();
    page.setDefaultTimeout(120_000);
    await (await context.newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: device.cpuSlowdown });
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`, { waitUntil: 'commit' });
    const shown = await page.waitForFunction((selector) => {
      const headline = document.querySelector(selector)?.textContent;
      const next = [...document.querySelectorAll('button')].find((button) => button.textContent === 'Next');
      const isStep = document.querySelector('[aria-current=step]') !== null;
      if (!isStep || !next?.matches(':enabled:not([aria-disabled=true])')) return false;
      // Playwright polls in an animation frame, before the paint. A high-priority task reads the time right after the paint.
      return scheduler.postTask(() => ({ headline, millis: performance.now() }), { priority: 'user-blocking' });
    }, HEADLINE);
    const { headline, millis } = (await shown.jsonValue()) as { headline: string; millis: number };
    await page.getByRole('button', { name: 'Next', exact: true }).click();
    await page.locator(HEADLINE).filter({ hasNotText: headline }).waitFor();
    return { millis, files: [...files] };
  } finally {
    await context.close();
    server.close();
  }
}

/** A static HTTP/1.1 server with compression and caching. Each response waits for the latency, and all responses share the bandwidth. */
function serveSlowly(folder: string, device: Device, onRequest: (file: FetchedFile) => void): Server {
  let linkFreeAt = 0;
  async function respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const firstByteAt = performance.now() + device.latencyMillis;
    const name = new URL(request.url ?? '/', 'http://localhost').pathname.slice(1) || 'index.html';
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
