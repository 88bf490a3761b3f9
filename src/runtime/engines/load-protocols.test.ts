// A thread starts with only a part of the protocols. Each test imports new modules, as a new worker or page does.
// @module-tag slow
import { afterAll, expect, it, vi } from 'vitest';
import { makeWorld } from '../../api/index.ts';
import { GUIDED_SCENARIO } from '../../core/scenario/first-visit-scenarios.ts';
import { DEFAULT_CONFIG } from '../../core/sim/config/config.ts';
import { ENGINE_4_ONLY_SCENARIO } from '../../old-runs/testing.ts';
import { sleep } from '../host/sleep.ts';
import { FakeBrowserStorage, HostTestPage, TEST_SCENARIO } from '../host/testing.ts';
import { PROTOCOL_NAMES } from '../../core/sim/protocol/protocol-registry.ts';
import { loadAndSetUpScenario } from '../../core/scenario/open-scenario.ts';
import { unwrapOrReject } from '../host/rejected-error.ts';

const OLD_RUN = ['an old run', `engine 4\n${ENGINE_4_ONLY_SCENARIO}`];
const SCENARIOS = [
  ['Raft', 'cluster 3 protocol=raft\nrun until leader'],
  ['a table', 'cluster 3\nholds n1 promised 1.n1, voted 1 1.n1 x=1'],
];

async function startWorker() {
  vi.resetModules();
  await import('../../protocols/register/default-protocol.ts');
}

async function openPage(device = new FakeBrowserStorage(), start = {}) {
  await startWorker();
  return HostTestPage.open(device, start, (await import('../host/host.ts')).makeHost);
}

const listLoadedProtocols = async () => (await import('../../core/sim/protocol/protocol.ts')).PROTOCOL_SIMULATIONS.names();

afterAll(() => void vi.resetModules());

it('loads no protocol to step through or resume the compiled story', async () => {
  const { title, text } = GUIDED_SCENARIO;
  const { config, storyId } = unwrapOrReject(loadAndSetUpScenario(text)).header;
  const page = await openPage(undefined, { fallback: { title, scenario: text, compiled: { config, storyId } } });
  await page.request('board', { view: 'cluster' });
  expect(await page.request('show-step', { to: 'next' })).toEqual({ moved: true });
  expect(await listLoadedProtocols()).toEqual(['multi-paxos']);
  page.kill();
  expect((await openPage(page.device)).frame.frame.event).toBeGreaterThan(0);
  expect(await listLoadedProtocols()).toEqual(['multi-paxos']);
});

it.each([...SCENARIOS, OLD_RUN])('loads the code for the scenario, the stored run and the trace of %s', async (_, scenario) => {
  const page = await openPage();
  await page.request('open-scenario', { title: 'Opened', scenario });
  const { digest } = await page.request('digest');
  const trace = { ...(await page.request('save')), event: null };
  page.kill();
  for (const [device, fallback] of [
    [page.device, { title: '', scenario: TEST_SCENARIO }],
    [undefined, { title: '', scenario: TEST_SCENARIO, trace }],
  ] as const) {
    const reopened = await openPage(device, { fallback });
    expect(await reopened.request('digest')).toMatchObject({ digest });
  }
});

it.each([
  ['a note', 'The goal is a leader.', undefined],
  ['an assignment', 'Elect a leader.\n\ngoal leader', ['leader']],
])('resumes a run with %s, and loads the parser only for goals', async (_, text, goals) => {
  const page = await openPage(undefined, { fallback: { title: '', scenario: 'cluster 3 clients=0' } });
  await page.request('put-bookmark', { bookmark: { branch: 1, event: 0, title: 'Start', text } });
  page.kill();
  const reopened = await openPage(page.device);
  expect(reopened.run.bookmarks.map(({ assignment }) => assignment?.goals)).toEqual([goals]);
  expect(await listLoadedProtocols()).toEqual(goals === undefined ? ['multi-paxos'] : PROTOCOL_NAMES);
});

it.each([
  ['its configuration', 'cluster 3 clients=8\nrun 2s'],
  ['an input', 'cluster 3 clients=0\nrun until leader\nset clients=8\nrun 2s'],
])('resumes a run that has clients from %s, with the same report of its load', async (_, scenario) => {
  const readCaption = async (page: HostTestPage) => {
    await page.request('board', { view: 'both' });
    return page.frame.frame.board?.recentStep;
  };
  const page = await openPage(undefined, { fallback: { title: '', scenario } });
  const caption = await readCaption(page);
  page.kill();
  expect(caption?.kind).toBe('load');
  expect(await readCaption(await openPage(page.device))).toEqual(caption);
});

it('executes no old run before the earlier engines are loaded', async () => {
  await startWorker();
  const scenarios = await import('../../core/scenario/open-scenario.ts');
  const { loadCodeForText } = await import('./load-old-runs.ts');
  await loadCodeForText('engine 7\nrun 1ms');
  expect(() => scenarios.loadAndSetUpScenario('engine 6\nrun 1ms')).toThrow('an earlier engine is loaded before');
  await loadCodeForText('goal leader\nfrom below\nengine 6\nrun 1ms');
  expect(scenarios.loadAndSetUpScenario('engine 6\nrun 1ms').ok).toBe(true);
});

it('loads Raft for a new cluster', async () => {
  const page = await openPage();
  await page.request('open-config', { title: 'New', config: { ...DEFAULT_CONFIG, protocol: 'raft' } });
  expect(page.frame.frame.config.protocol).toBe('raft');
});

it('loads every part of every protocol before any job', async () => {
  await startWorker();
  const { makeJobServer } = await import('../jobs/serve-jobs.ts');
  const registries = [
    (await import('../../core/sim/protocol/protocol.ts')).PROTOCOL_SIMULATIONS,
    (await import('../../core/view/protocol-view.ts')).FRAME_BUILDERS,
    (await import('../../core/steps/step-context.ts')).PROTOCOL_STEPS,
    (await import('../../core/table/table-solver.ts')).TABLE_SOLVERS,
    (await import('../../addons/verification/model/search/protocol-search.ts')).PROTOCOL_SEARCHES,
  ];
  const probe = async () => ({
    names: registries.map((registry) => registry.names()),
  });
  const reply = await new Promise((resolve) =>
    makeJobServer({ probe: async () => probe }, resolve, { now: () => 0, sleep })({ type: 'run', id: 1, name: 'probe', input: null }),
  );
  expect(reply).toEqual({ type: 'result', id: 1, result: { names: registries.map(() => PROTOCOL_NAMES) } });
});

it.each(SCENARIOS)('lets the page read the trace of %s, and run it only after loading', async (_, scenario) => {
  vi.resetModules();
  await import('../../protocols/register/definitions.ts');
  const { readTrace } = await import('../../core/trace/trace-file.ts');
  const { makeAnyWorld } = await import('../../core/sim/world.ts');
  const trace = readTrace(makeWorld(scenario).trace());
  if (!trace.ok) throw new Error(trace.error);
  const { header } = trace.value.run;
  expect(() => makeAnyWorld(header)).toThrow(`The simulation of ${header.config.protocol} is not loaded`);
  await (await import('./load-protocols.ts')).loadProtocols();
  expect(makeAnyWorld(header).nodes).toHaveLength(3);
});

it.each(SCENARIOS)('lets the page check a lesson that starts from %s', async (_, scenario) => {
  vi.resetModules();
  await import('../../protocols/register/definitions.ts');
  const { parseLesson } = await import('../../addons/classroom/lessons/model/parse-lesson.ts');
  const text = ['# Lesson', 'A summary.', '## Start', `~~~scenario\n${scenario}\n~~~`, 'Look at the logs.'].join('\n\n');
  expect(parseLesson(text).errors).toEqual([]);
});
