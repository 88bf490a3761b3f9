import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { detectTraceEngine } from '../../engines/trace-engine.ts';
import { ENGINE_3_ONLY_SCENARIO } from '../../engines/testing.ts';
import { parseAssignment } from '../../../core/scenario/assignment.ts';
import { readTrace } from '../../../core/trace/trace-file.ts';
import { FakeBrowserStorage, HostTestPage, TEST_SCENARIO } from '../testing.ts';
import { ENGINE_VERSION } from '../../../core/sim/engines.ts';
import { unwrapOrReject } from '../rejected-error.ts';

const openPage = (device = new FakeBrowserStorage()): Promise<HostTestPage> => HostTestPage.open(device);
const engineOfRun = async (page: HostTestPage): Promise<number> => detectTraceEngine((await page.request('save')).text);

it('opens a scenario on the fallback engine with a notice, and keeps that engine after a reload', { tags: ['slow'] }, async () => {
  const page = await openPage();
  expect(await page.request('open-trace', { name: 'old.txt', text: ENGINE_3_ONLY_SCENARIO })).toEqual({ note: null });
  expect(await page.request('open-scenario', { title: 'Old', scenario: ENGINE_3_ONLY_SCENARIO })).toBeNull();
  expect([await engineOfRun(page), page.run.title, page.notices]).toEqual([3, 'Old', ['engine', 'engine']]);
  const digest = await page.request('digest');
  page.kill();
  const reloaded = await openPage(page.device);
  expect(await reloaded.request('digest')).toEqual(digest);
  await reloaded.request('open-trace', { name: 'new.txt', text: TEST_SCENARIO });
  expect([await engineOfRun(reloaded), reloaded.notices]).toEqual([ENGINE_VERSION, []]);
});

it('opens a scenario on its named engine without a notice, and keeps the run if the next engine is unknown', async () => {
  const page = await openPage();
  await page.request('open-trace', { name: 'a.txt', text: 'engine 3\nrun until leader' });
  const { id } = page.run;
  await expect(page.request('open-trace', { name: 'b.txt', text: 'engine 99' })).rejects.toThrow('Engine 99 is unknown');
  expect([await engineOfRun(page), page.run.id, page.notices]).toEqual([3, id, []]);
});

it('gives a legacy engine only conditions that the current parser understands', async () => {
  const page = await openPage();
  await page.request('open-scenario', { title: 'Old', scenario: 'engine 3\ncluster 3 exact\ntimeout n1' });
  expect(await page.request('run-until', { condition: 'arrival Promise from n2 to n1', speed: null })).toMatchObject({ reached: true });
  await expect(page.request('holds', { condition: 'sent Accept 1 2' })).rejects.toThrow('found');
  await expect(page.request('holds', { condition: 'sent Accept 1..2' })).rejects.toThrow('slot ranges');
});

eachByTier(it, { quick: 1, slow: 'all' }, [
  ['needs the fallback', `from below\n${ENGINE_3_ONLY_SCENARIO}`],
  ['names the engine', 'engine 3\nfrom world:calm'],
  ['names the engine in its scenario', 'from below\nengine 3\nrun until leader'],
  ['starts from an old trace', `from below\n${readFileSync('compat/released/engine-3/world-calm.synod', 'utf8')}`],
])('opens a challenge that %s, with its goals at the start', async (_, start) => {
  const page = await openPage();
  await page.request('open-trace', { name: 'challenge.txt', text: `title Cut\ngoal leader n2\n${start}` });
  const { run } = unwrapOrReject(readTrace((await page.request('save')).text));
  const bookmark = run.bookmarks.find((b) => b.title === 'Cut')!;
  expect([run.header.config.engine, bookmark.event, parseAssignment(bookmark.text)?.goals]).toEqual([3, page.run.tipEvent, ['leader n2']]);
});

it('numbers an error after “from below” by the lines of the challenge', async () => {
  const text = 'goal leader\nfrom below\n\ncluster 3\ntimeout n1 oops';
  await expect((await openPage()).request('open-trace', { name: 'c.txt', text })).rejects.toThrow('Line 5:');
});
