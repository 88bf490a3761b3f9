// Journeys in a real Chromium: on the built app, served as plain files under a path; the storage contract on the development server.
import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import { findBrowser } from '../tools/browser.mjs';
import { findOther, OTHERS } from '../tools/other-programs.mjs';

export const BASE = '/courses/paxos/';
/** Each server takes a port that is free. Playwright puts the one that it prints into the environment, before the first journey. */
export const APP_PORT = Number(process.env['SYNOD_APP_PORT']);
export const DEV_PORT = Number(process.env['SYNOD_DEV_PORT']);
export const APP = `http://127.0.0.1:${APP_PORT}${BASE}`;

const executablePath = await findBrowser();
if (executablePath === null) throw new Error('No Chromium was found. `npm test` installs one; SYNOD_BROWSER names one.');

/** As root Chromium needs --no-sandbox; the rest keeps it from asking the network for things of its own. */
export const BROWSER = {
  executablePath,
  args: ['--no-sandbox', '--disable-background-networking', '--disable-component-update', '--disable-sync', '--no-first-run'],
};

/** Against hanging only: a busy machine may be many times slower. */
export const STEP_MILLIS = 120_000;

export default defineConfig({
  testDir: '.',
  outputDir: '../test-results/journeys',
  // A playing page keeps about two cores busy.
  workers: Math.max(2, Math.floor(availableParallelism() / 2)),
  retries: 0,
  forbidOnly: true,
  timeout: 8 * STEP_MILLIS,
  expect: { timeout: STEP_MILLIS, toPass: { timeout: STEP_MILLIS } },
  use: {
    baseURL: APP,
    viewport: { width: 1280, height: 800 },
    actionTimeout: STEP_MILLIS,
    // A pause after each action finds the journeys that pass only because they are quick.
    launchOptions: { ...BROWSER, slowMo: Number(process.env['SYNOD_PAUSE'] ?? 0) },
    screenshot: 'only-on-failure',
    // Each journey begins with an empty browser: keeping all files a hundred times shows nothing. offline.spec.ts allows it.
    serviceWorkers: 'block',
  },
  projects: [
    { name: 'chromium', fullyParallel: true, testIgnore: Object.values(OTHERS).map((other) => other.journeys) },
    ...Object.entries(OTHERS).flatMap(([name, { journeys }]) => (findOther(name) === null ? [] : [{ name, testMatch: journeys }])),
  ],
  webServer: [
    { command: `node ../tools/serve.mjs ${BASE}`, wait: { stdout: /on port (?<synod_app_port>\d+) / } },
    {
      command: 'node ../node_modules/vite/bin/vite.js --config vite-config.ts',
      wait: { stdout: /http:\/\/127\.0\.0\.1:(?<synod_dev_port>\d+)\// },
    },
  ],
});
