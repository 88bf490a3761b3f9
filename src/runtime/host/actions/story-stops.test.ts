// Where Next stops in the story, and presses that must not add a second fault.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { findBuiltInScenario } from '../../../core/scenario/built-in-scenarios.ts';
import type { SimulationInput } from '../../../core/sim/types.ts';
import { mayHaveNextStep } from '../../../core/view/board/sequence.ts';
import { openStory, pressNextUntil, stepOf, storyOf } from './story-testing.ts';
import type { HostTestPage } from '../testing.ts';

async function openWithNodes(id: string, nodes: number): Promise<HostTestPage> {
  const page = await openStory(id);
  const { title, text } = findBuiltInScenario(id)!;
  await page.request('open-scenario', { title, scenario: text.replace('cluster 3', `cluster ${nodes}`) });
  return page;
}

const finishWrites = (page: HostTestPage): Promise<unknown> =>
  pressNextUntil(page, ({ kind }) => kind === 'summary' && storyOf(page).current === 1);
const countDown = (page: HostTestPage): number => page.frame.frame.nodes.filter(({ status }) => status !== 'up').length;

async function expectStopBeforeCrashChapter(page: HostTestPage): Promise<void> {
  await pressNextUntil(page);
  expect(storyOf(page)).toMatchObject({ current: 1, status: 'detour', next: 2 });
  expect(mayHaveNextStep(page.frame.frame.board)).toBe(false);
  expect(await page.request('show-step', { to: 'next' })).toEqual({ moved: false });
}

const EXPERIMENTS: Readonly<Record<string, readonly SimulationInput[]>> = {
  'a crash and a restart': [
    { kind: 'crash', node: 3 },
    { kind: 'restart', node: 3 },
  ],
  'a broken rule': [{ kind: 'break-rule', name: 'skip-no-op' }],
};

it.each(Object.keys(EXPERIMENTS))('Next starts no chapter and asks for no repair after %s', async (name) => {
  const page = await openStory('story');
  await finishWrites(page);
  for (const input of EXPERIMENTS[name]!) await page.request('input', { input });
  await expectStopBeforeCrashChapter(page);
});

describe.each(['story', 'raft-story'])('in %s', (id) => {
  it.each([1, 2])('a cluster of %i stops after the write, and says that the story needs 3 nodes', async (nodes) => {
    const page = await openWithNodes(id, nodes);
    await expectStopBeforeCrashChapter(page);
    await expect(page.request('run-script', { script: 'crash-leader', asChapter: true })).rejects.toThrow('The story needs 3 nodes');
  });

  it.each([false, true])('a second press crashes no second leader (as a chapter: %s)', async (asChapter) => {
    const page = await openWithNodes(id, 5);
    await finishWrites(page);
    await page.request('run-script', { script: 'crash-leader', asChapter });
    await expect(page.request('run-script', { script: 'crash-leader', asChapter })).rejects.toThrow('Press Next or Play');
    expect(stepOf(page).kind).toBe('crash');
    await pressNextUntil(page, ({ kind }) => kind === 'summary');
    expect(countDown(page)).toBe(1);
  });
});

it('a crash that waits for the election is canceled if the user crashes the winner first', async () => {
  const page = await openWithNodes('story', 5);
  await page.request('run-script', { script: 'crash-leader' });
  await pressNextUntil(page, ({ kind }) => kind === 'elected');
  await page.request('run-script', { script: 'crash-leader' });
  await pressNextUntil(page);
  expect(countDown(page)).toBe(1);
});

it.each(['gap', 'checkpoint'] as const)('a second press does not start the demonstration %s again', async (script) => {
  const page = await openStory('story');
  await finishWrites(page);
  await page.request('run-script', { script });
  await expect(page.request('run-script', { script })).rejects.toThrow('already under way');
  const steps = [stepOf(page), ...(await pressNextUntil(page))];
  expect(steps.filter(({ kind }) => kind === 'crash')).toHaveLength(1);
});
