// Runs the project's scripts: npm test -- scripts. That command installs the browser and builds dist/ first, so these tests only read it.
import { defineConfig } from '@playwright/test';
import { CHROMIUM_OPTIONS, STEP_TIMEOUT_MS } from '../../../e2e/playwright-config.ts';

export default defineConfig({
  testDir: '.',
  globalSetup: '../../../e2e/global-setup.ts',
  outputDir: '../../../test-results/scripts',
  workers: 2,
  fullyParallel: true,
  forbidOnly: true,
  timeout: 8 * STEP_TIMEOUT_MS,
  expect: { timeout: STEP_TIMEOUT_MS },
  use: { launchOptions: CHROMIUM_OPTIONS, serviceWorkers: 'block' },
});
