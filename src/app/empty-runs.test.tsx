// @vitest-environment happy-dom
// @module-tag slow
// Which runs stay stored when a control replaces the open run with a new one.
import 'fake-indexeddb/auto';
import { act, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import type { RunViewModel } from '../runtime/host/protocol.ts';
import { openResizedCluster } from '../ui/panels/guided/resize-cluster.ts';
import { initContentStore } from '../ui/state/content/content.ts';
import { crashNode } from '../ui/state/controls/actions.ts';
import { executeCommand } from '../ui/state/controls/commands.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { useRunState, type PageNotice } from '../ui/state/engine/run-state.ts';
import type { CommandId } from '../ui/state/feature-registry.ts';
import { storeLecture } from '../ui/state/lecture/stored-lectures.ts';
import { showStep } from '../ui/state/playback/step-playback.ts';
import { closePage, currentFrame, openScenario, renderPage } from './page-testing.tsx';

const openRun = (): RunViewModel => useRunState.getState().run!;
const resizedNotice = (): PageNotice => useRunState.getState().notices.find(({ id }) => id === 'resized')!;

async function perform(action: () => unknown): Promise<void> {
  await act(async () => {
    await action();
    await engine.request('pause');
  });
}

const press = (command: CommandId): Promise<void> => perform(() => executeCommand(command));
const resize = (nodes: number): Promise<void> => perform(() => openResizedCluster(nodes));

let earlierRuns: ReadonlySet<string>;

/** Lists the runs that the test has added, most recently used first. */
const listAddedRuns = async (): Promise<string[]> =>
  (await engine.request('runs')).map(({ id }) => id).filter((id) => !earlierRuns.has(id));

beforeAll(async () => {
  await initContentStore(Promise.resolve(false));
  await renderPage('cluster 3 clients=0');
});
afterAll(closePage);
beforeEach(async () => {
  await openScenario('cluster 3 clients=0', 'guided');
  earlierRuns = new Set((await engine.request('runs')).map(({ id }) => id));
});

it('keeps only the last of several cluster sizes, and the run that no control has made', async () => {
  for (const nodes of [4, 5, 6]) await resize(nodes);
  expect(await engine.request('runs')).toHaveLength(earlierRuns.size + 1);
  expect(resizedNotice().text).not.toContain('My runs');
});

it.each<[string, CommandId[]]>([
  ['New run', ['newRun', 'newRun', 'newRun']],
  ['other seeds and settings', ['newRun', 'reseed', 'rerun', 'enlargeWindow', 'useRaft']],
  ['the stories', ['useOneValue', 'usePaxos', 'useRaft']],
])('keeps only the last run of %s', async (_, commands) => {
  for (const command of commands) await press(command);
  expect(await listAddedRuns()).toEqual([openRun().id]);
});

it.each<[string, (run: RunViewModel) => unknown]>([
  ['acted on', () => crashNode(2)],
  ['named', ({ id }) => engine.request('rename-run', { run: id, title: 'Five nodes' })],
  ['annotated', ({ title }) => engine.request('about', { title, author: '', notes: 'Ask about quorums.' })],
  ['added to a lecture', ({ id }) => storeLecture('week-3', { title: 'Week 3', parts: [id], created: 0 })],
])('keeps a run that the user has %s', async (_, work) => {
  await resize(5);
  const run = openRun();
  await perform(() => work(run));
  await resize(7);
  expect(await listAddedRuns()).toEqual([openRun().id, run.id]);
  expect(resizedNotice().text).toContain('stays in My runs');

  // Returning to the run does not make it one of the control's.
  act(() => void resizedNotice().action!.run());
  await waitFor(async () => expect(await listAddedRuns()).toEqual([run.id]));
  await resize(3);
  expect(await listAddedRuns()).toEqual([openRun().id, run.id]);
});

it('keeps settings that the next run does not take over', async () => {
  await press('reseed');
  const { id } = openRun();
  await press('newRun');
  expect(await listAddedRuns()).toEqual([openRun().id, id]);
});

it('returns to a deleted run at its displayed event with Undo', async () => {
  await resize(5);
  for (let i = 0; i < 3; i++) await perform(() => showStep('next'));
  const [{ title }, before] = [openRun(), await engine.request('digest')];
  expect(before.event).toBeGreaterThan(0);
  await resize(7);
  act(() => void resizedNotice().action!.run());
  await waitFor(() => expect([openRun().title, useRunState.getState().pendingOpens]).toEqual([title, 0]));
  expect([await engine.request('digest'), currentFrame().nodes.length]).toEqual([before, 5]);
  await resize(3);
  expect(await listAddedRuns()).toEqual([openRun().id]);
});
