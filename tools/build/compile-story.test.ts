import { expect, it } from 'vitest';
import { DEFAULT_SCENARIO, GUIDED_SCENARIO } from '../../src/core/scenario/first-visit-scenarios.ts';
import type { CompiledStory, FallbackRun } from '../../src/runtime/host/protocol.ts';
import { HostTestPage } from '../../src/runtime/host/testing.ts';
import { compileStory } from './compile-story.ts';

const { title, text } = GUIDED_SCENARIO;

async function playAndSave(fallback: FallbackRun): Promise<unknown> {
  const page = await HostTestPage.open(undefined, { fallback });
  await page.request('board', { view: 'both', slots: [] });
  for (let step = 0; step < 5; step++) await page.request('show-step', { to: 'next' });
  return { frame: page.frame.frame, trace: await page.request('save') };
}

it('starts the same run as the scenario, without its text', async () => {
  const compiled = JSON.parse(JSON.stringify(compileStory(text))) as CompiledStory;
  expect(await playAndSave({ title, scenario: '', compiled })).toEqual(await playAndSave({ title, scenario: text }));
});

it.each([
  ['no story', DEFAULT_SCENARIO.text],
  ['events', `${text}\nrun until leader`],
])('refuses a scenario with %s', (_, scenario) => {
  expect(() => compileStory(scenario)).toThrow('must only name a story and its cluster');
});
