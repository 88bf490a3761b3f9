import { expect, it } from 'vitest';
import { GUIDED_SCENARIO } from '../../src/core/scenario/first-visit-scenarios.ts';
import { HostTestPage, PAINT_WAIT_MS } from '../../src/runtime/host/testing.ts';
import { recordFirstVisit } from './record-first-frame.ts';

it('records the frame that a first visit gets from the engine, and JSON loses nothing of it', async () => {
  const page = await HostTestPage.open(undefined, { fallback: { title: GUIDED_SCENARIO.title, scenario: GUIDED_SCENARIO.text } });
  await page.request('board', { view: 'both', slots: [] });
  await page.advance(2 * PAINT_WAIT_MS);
  expect(page.frame.frame.board?.step).toMatchObject({ event: 0, index: 0 });
  expect(JSON.parse(JSON.stringify((await recordFirstVisit()).frame))).toEqual(page.frame.frame);
});
