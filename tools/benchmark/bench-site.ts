// Gives a browser benchmark its own copy of the production build, which a later build cannot change, and a profile on a real disk.
import { once } from 'node:events';
import { cp, mkdtemp, rm } from 'node:fs/promises';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium, type Page } from '@playwright/test';
import { buildIfStale } from '../build/build-if-stale.mjs';

export async function withTempFolder<T>(work: (folder: string) => Promise<T>): Promise<T> {
  const folder = await mkdtemp(join(tmpdir(), 'synod-bench-'));
  try {
    return await work(folder);
  } finally {
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** Calls `work` with a temporary copy of the page that `npm start` serves. */
export function withProductionBuild<T>(work: (folder: string) => Promise<T>): Promise<T> {
  if (!buildIfStale()) throw new Error('The page could not be built.');
  return withCopyOfBuild(fileURLToPath(new URL('../../dist', import.meta.url)), work);
}

export function withCopyOfBuild<T>(builtPage: string, work: (folder: string) => Promise<T>): Promise<T> {
  return withTempFolder(async (folder) => {
    await cp(builtPage, folder, { recursive: true });
    return work(folder);
  });
}

/** Starts `server`, and opens its page in a new profile. The profile is persistent, because a private one keeps IndexedDB in memory. */
export function withServedPage<T>(executablePath: string, server: Server, work: (page: Page) => Promise<T>): Promise<T> {
  return withTempFolder(async (profile) => {
    const options = { executablePath, args: ['--no-sandbox'], viewport: { width: 1280, height: 800 } };
    const context = await chromium.launchPersistentContext(profile, { ...options, serviceWorkers: 'block' });
    try {
      await once(server.listen(0, '127.0.0.1'), 'listening');
      const page = context.pages()[0]!;
      page.setDefaultTimeout(120_000);
      await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
      return await work(page);
    } finally {
      await context.close();
      server.close();
    }
  });
}
