// A worker starts with stubs for Raft, the table solvers and the deferred code. Whatever uses them must load them first.
import { afterEach, beforeEach, expect, it } from 'vitest';
import { DEFAULT_SCENARIO, GUIDED_SCENARIO } from '../../core/scenario/first-visit-scenarios.ts';
import { DEFAULT_CONFIG } from '../../core/sim/config.ts';
import { registerProtocols } from '../../protocols/on-demand.ts';
import * as stubs from '../../protocols/on-demand-stubs.ts';
import { PAXOS_NARRATION } from '../../protocols/paxos/narration.ts';
import { PAXOS_PRESENTATION } from '../../protocols/paxos/presentation.ts';
import { protocolStepsOf } from '../../protocols/steps.ts';
import { DEFERRED_HANDLERS } from '../host/deferred-handlers.ts';
import { makeEngineRouter } from '../host/router.ts';
import { sleep } from '../host/sleep.ts';
import { FakeBrowserStorage, HostTestPage, TEST_SCENARIO } from '../host/testing.ts';
import { makeJobServer } from '../jobs/serve-jobs.ts';
import { loadProtocols } from './load-protocols.ts';
import { requestHandlers } from '../host/host.ts';

const RAFT = 'cluster 3 protocol=raft\nrun until leader';
const TABLE = 'cluster 3\nholds n1 promised 1.n1, voted 1 1.n1 x=1';

function unload(): void {
  registerProtocols(stubs);
  for (const key of Object.keys(PAXOS_NARRATION)) Reflect.deleteProperty(PAXOS_PRESENTATION, key);
  for (const key of Object.keys(DEFERRED_HANDLERS)) Reflect.deleteProperty(requestHandlers, key);
}

const isLoaded = (): boolean => protocolStepsOf({ protocol: 'raft' }) !== null;
const openPage = (device = new FakeBrowserStorage(), start = {}): Promise<HostTestPage> =>
  HostTestPage.open(device, start, makeEngineRouter);

beforeEach(unload);
afterEach(loadProtocols);

it.each(['both', 'space-time', 'chart'] as const)('shows the first step in view %s without the deferred code', async (view) => {
  const page = await openPage(undefined, { fallback: { title: GUIDED_SCENARIO.title, scenario: GUIDED_SCENARIO.text } });
  await page.request('board', { view, steps: true });
  expect(page.frame.frame.board?.step).toMatchObject({ event: 0 });
  expect(PAXOS_PRESENTATION.narrator).toBeUndefined();
});

it('keeps the order of the requests that wait for the deferred code', async () => {
  const page = await openPage();
  unload();
  const replies: string[] = [];
  const requests = { speed: page.request('speed', { speed: 2 }), board: page.request('board', { view: null, steps: false }) };
  await Promise.all(Object.entries(requests).map(([type, reply]) => reply.then(() => replies.push(type))));
  expect(replies).toEqual(['speed', 'board']);
});

it.each([GUIDED_SCENARIO, DEFAULT_SCENARIO])('loads no protocol to step through or resume “$title”', async ({ title, text }) => {
  const page = await openPage(undefined, { fallback: { title, scenario: text } });
  await page.request('board', { view: 'cluster', steps: true });
  expect(await page.request('show-step', { to: 'next' })).toEqual({ moved: true });
  page.kill();
  unload();
  expect((await openPage(page.device)).frame.frame.event).toBeGreaterThan(0);
  expect(isLoaded()).toBe(false);
});

it.each([
  ['Raft', RAFT],
  ['a table', TABLE],
])('loads them for the scenario, the stored run and the trace of %s', async (_, scenario) => {
  const page = await openPage();
  await page.request('choose-engine', { scenarios: [scenario] });
  unload();
  await page.request('open-scenario', { title: 'Opened', scenario });
  const { digest } = await page.request('digest');
  const trace = { ...(await page.request('save')), event: null };
  page.kill();
  for (const [device, fallback] of [
    [page.device, { title: '', scenario: TEST_SCENARIO }],
    [undefined, { title: '', scenario: TEST_SCENARIO, trace }],
  ] as const) {
    unload();
    const reopened = await openPage(device, { fallback });
    expect(await reopened.request('digest')).toMatchObject({ digest });
    expect(isLoaded()).toBe(true);
  }
});

it('loads them for a new Raft cluster', async () => {
  const page = await openPage();
  await page.request('open-config', { title: 'New', config: { ...DEFAULT_CONFIG, protocol: 'raft' } });
  expect(page.frame.frame.config.protocol).toBe('raft');
});

it('loads them before any job', async () => {
  const loaders = { probe: async () => async () => isLoaded() };
  const reply = await new Promise((resolve) =>
    makeJobServer(loaders, resolve, { now: () => 0, sleep })({ type: 'run', id: 1, name: 'probe', input: null }),
  );
  expect(reply).toEqual({ type: 'result', id: 1, result: true });
});
