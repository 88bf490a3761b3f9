// End-to-end tests run against the built app, served statically under a subpath. The storage contract runs on the development server.
import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import { BROWSER_ENV_VAR } from '../tools/setup/browser.mjs';
import { findExternalProgram, EXTERNAL_PROGRAMS } from '../tools/setup/other-programs.mjs';

export const APP_BASE_PATH = '/courses/paxos/';
/** Each server listens on a free port and prints it. Playwright copies the port into the environment before the first test. */
export const APP_PORT = Number(process.env['SYNOD_APP_PORT']);
export const DEV_PORT = Number(process.env['SYNOD_DEV_PORT']);
export const APP_URL = `http://127.0.0.1:${APP_PORT}${APP_BASE_PATH}`;

/** Chromium needs `--no-sandbox` when run as root. The other flags disable its background network traffic. */
export const CHROMIUM_OPTIONS = {
  // Set by global-setup.ts before the first test. This file must load without a browser, because the linter imports it.
  executablePath: process.env[BROWSER_ENV_VAR]!,
  args: ['--no-sandbox', '--disable-background-networking', '--disable-component-update', '--disable-sync', '--no-first-run'],
};

/** Only guards against hangs. Generous, because a busy machine can be many times slower. SYNOD_TIMEOUT_SECONDS makes a broken test fail sooner. */
export const STEP_TIMEOUT_MS = 1000 * Number(process.env['SYNOD_TIMEOUT_SECONDS'] ?? 120);

const ALL_PANELS_PREFERENCE = { name: 'synod.choices', value: JSON.stringify({ state: { view: 'panels' }, version: 0 }) };

export default defineConfig({
  testDir: '.',
  globalSetup: './global-setup.ts',
  outputDir: '../test-results/journeys',
  // A playing page keeps about two cores busy, but a test often waits, so a third worker pays off even on two cores.
  workers: Math.max(3, Math.floor(availableParallelism() / 2)),
  retries: 0,
  forbidOnly: true,
  timeout: 8 * STEP_TIMEOUT_MS,
  expect: { timeout: STEP_TIMEOUT_MS, toPass: { timeout: STEP_TIMEOUT_MS } },
  use: {
    baseURL: APP_URL,
    viewport: { width: 1280, height: 800 },
    navigationTimeout: STEP_TIMEOUT_MS,
    actionTimeout: STEP_TIMEOUT_MS,
    // SYNOD_PAUSE adds a delay after each action, to expose tests that depend on timing.
    launchOptions: { ...CHROMIUM_OPTIONS, slowMo: Number(process.env['SYNOD_PAUSE'] ?? 0) },
    // Runs start paused, and each step appears at once. new-user.ts enables the motion.
    contextOptions: { reducedMotion: 'reduce' },
    screenshot: 'only-on-failure',
    // Most tests are about the full set of panels. new-user.ts starts from an empty profile instead.
    storageState: {
      cookies: [],
      origins: Number.isNaN(APP_PORT) ? [] : [{ origin: new URL(APP_URL).origin, localStorage: [ALL_PANELS_PREFERENCE] }],
    },
    // Filling the offline cache costs more than loading the page, so only the tests of that cache allow it.
    serviceWorkers: 'block',
  },
  projects: [
    // One worker keeps the order of these tests fixed (shared-page.ts).
    { name: 'chromium-shared', grep: /@shared/, workers: 1, use: { storageState: { cookies: [], origins: [] } } },
    {
      name: 'chromium',
      grepInvert: /@shared/,
      fullyParallel: true,
      testIgnore: Object.values(EXTERNAL_PROGRAMS).map((program) => program.specs),
    },
    ...Object.entries(EXTERNAL_PROGRAMS).flatMap(([name, { specs }]) => (findExternalProgram(name) ? [{ name, testMatch: specs }] : [])),
  ],
  webServer: [
    { command: `node ../tools/tests/serve.mjs ${APP_BASE_PATH}`, wait: { stdout: /on port (?<synod_app_port>\d+) / } },
    {
      // Vite would refuse to start beside `npm run dev`, or before the server of the previous test run has exited.
      command: 'node ../node_modules/vite/bin/vite.js --config vite-config.ts --bypass-lock',
      wait: { stdout: /http:\/\/127\.0\.0\.1:(?<synod_dev_port>\d+)\// },
    },
  ],
});
