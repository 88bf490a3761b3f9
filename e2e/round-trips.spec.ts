// Save/load round trips must give the same digests in the browser as in Node. SYNOD_ROUND_TRIPS sets the number of random runs (1000 for
// the full check).
import { expect, test } from '@playwright/test';
import { READY, tripOfReady, tripOfSeed } from '../tools/round-trip.ts';
import { DEV_PORT } from './playwright-config.ts';
import type {} from './round-trips.ts';

const SEEDS = Number(process.env['SYNOD_ROUND_TRIPS'] ?? 20);

test('round trips are the same in Node and in this browser', { tag: '@soak' }, async ({ page }) => {
  test.setTimeout(test.info().timeout + 1_000 * SEEDS);
  await page.goto(`http://127.0.0.1:${DEV_PORT}/e2e/round-trips.html?seeds=${SEEDS}`);
  const here = [...READY.map(tripOfReady), ...Array.from({ length: SEEDS }, (_, i) => tripOfSeed(i + 1))];
  await page.waitForFunction(() => window.roundTrips !== undefined, undefined, { timeout: 0 });
  const there = await page.evaluate(() => window.roundTrips!);
  expect(there.filter((t) => t.wrong !== null)).toEqual([]);
  expect(there).toEqual(here);
});
