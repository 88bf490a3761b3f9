// A browser starts without the released algorithms, and a world of engine 4 or 5 cannot be created until they are loaded.
import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { parseScenario } from '../../core/scenario/parse-scenario.ts';
import { BUILT_IN_SCENARIOS } from '../../core/scenario/built-in-scenarios.ts';
import { defaultConfigOf } from '../../core/sim/config/config.ts';
import { ENGINE_VERSION } from '../../core/sim/engines.ts';
import { makeAnyWorld } from '../../core/sim/world.ts';
import { releasedAlgorithms, setReleasedAlgorithms } from '../../protocols/released-algorithms.ts';
import { FakeBrowserStorage, HostTestPage, TEST_SCENARIO } from '../host/testing.ts';
import { loadReleasedAlgorithms } from './load-released.ts';
import { ENGINE_4_ONLY_SCENARIO } from './testing.ts';
import { unwrapOrReject } from '../host/rejected-error.ts';

const TRACE = readFileSync('compat/released/engine-5/world-calm.synod', 'utf8');
const NOT_LOADED = 'The released algorithms are loaded before';

const unload = (): void => setReleasedAlgorithms(null);
const openPage = (device = new FakeBrowserStorage(), start = {}): Promise<HostTestPage> => HostTestPage.open(device, start);
const engineOf = (page: HostTestPage): number => page.frame.frame.config.engine;

beforeEach(unload);
afterEach(loadReleasedAlgorithms);

it('refuses to create a world of a released engine before loading', () => {
  expect(() => makeAnyWorld({ config: defaultConfigOf(5) })).toThrow(NOT_LOADED);
});

it('loads nothing for a run of the current engine', async () => {
  const page = await openPage();
  await page.request('open-scenario', { title: '', scenario: 'cluster 3 protocol=raft\nrun until leader' });
  expect(engineOf(page)).toBe(ENGINE_VERSION);
  expect(releasedAlgorithms).toThrow(NOT_LOADED);
});

// Eviction and the scenario list run these without a loading step.
it('is not needed by a built-in scenario', () => {
  for (const { id, text } of BUILT_IN_SCENARIOS) expect(unwrapOrReject(parseScenario(text)).config.engine, id).toBe(ENGINE_VERSION);
});

it.each([
  ['a trace', TRACE, 5],
  ['a scenario that names its engine', 'engine 4\ncluster 3 protocol=raft', 4],
  ['a scenario that falls back', ENGINE_4_ONLY_SCENARIO, 4],
  ['a scenario with a retired switch', 'cluster 3 break=adopt-stale-stop', 5],
  ['a challenge', 'title Task\ngoal leader\nengine 5\nfrom world:calm', 5],
  ['a challenge that starts from a trace', `title Task\ngoal leader\nfrom below\n${TRACE}`, 5],
])('loads them for %s', async (_, text, engine) => {
  const page = await openPage();
  await page.request('open-trace', { name: 'file', text });
  expect(engineOf(page)).toBe(engine);
});

it('loads them for a new cluster, and again when its stored run is resumed or exported', async () => {
  const page = await openPage();
  await page.request('open-config', { title: 'Old', config: defaultConfigOf(5) });
  page.kill();
  unload();
  const resumed = await openPage(page.device);
  expect(engineOf(resumed)).toBe(5);
  await resumed.request('open-scenario', { title: '', scenario: TEST_SCENARIO });
  unload();
  const { id } = (await resumed.request('runs')).find(({ title }) => title === 'Old')!;
  expect((await resumed.request('save-run', { run: id })).text).toContain('"engine":5');
});

it('loads them for the trace of a link or a standalone page', async () => {
  const fallback = { title: '', scenario: TEST_SCENARIO, trace: { name: 'link', text: TRACE, event: null } };
  expect(engineOf(await openPage(undefined, { fallback }))).toBe(5);
});
