// Browsers that keep their profile on disk, to test what a user finds after a restart.
import { chromium, type BrowserContext, type Fixtures, type PlaywrightTestOptions } from '@playwright/test';
import { CHROMIUM_OPTIONS } from '../playwright-config.ts';
import { expect, LabPage, watchErrors } from './lab.ts';

export interface RestartFixtures {
  /** Quits the user's browser, starts it with the same profile, and opens an address. */
  readonly restart: (url?: string, user?: string) => Promise<LabPage>;
}

export const RESTART_FIXTURES: Fixtures<RestartFixtures, object, PlaywrightTestOptions> = {
  restart: async ({ baseURL }, use, info) => {
    const browsers = new Map<string, BrowserContext>();
    const errors: string[][] = [];
    await use(async (url = '', user = 'student') => {
      await browsers.get(user)?.close();
      const options = { ...CHROMIUM_OPTIONS, serviceWorkers: 'block', reducedMotion: 'reduce' } as const;
      const browser = await chromium.launchPersistentContext(info.outputPath(`${user}-profile`), options);
      browsers.set(user, browser);
      const lab = new LabPage(await browser.newPage());
      errors.push(watchErrors(lab.page));
      await lab.page.goto(new URL(url, baseURL).href);
      await lab.ready();
      return lab;
    });
    for (const browser of browsers.values()) await browser.close();
    expect(errors.flat()).toEqual([]);
  },
};
