import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { findBuiltInScenario } from '../../../core/scenario/built-in-scenarios.ts';
import { adaptChapterScenario } from '../../../core/scenario/chapter-scenario.ts';
import { loadAndSetUpScenario } from '../../../core/scenario/open-scenario.ts';
import { ONE_VALUE_CHAPTERS } from '../../../core/steps/story/one-value-chapters.ts';
import { openStory, pressNextUntil, stepOf, storyOf } from './story-testing.ts';

const SETTINGS = [
  { nodes: 3, syncMicros: 1_000 },
  { nodes: 1, syncMicros: 100 },
  { nodes: 4, syncMicros: 20_000 },
  { nodes: 9, syncMicros: 100_000 },
];

describe.each(ONE_VALUE_CHAPTERS)('the chapter $title', (chapter) => {
  eachByTier(
    it,
    { slow: ({ nodes }) => nodes === 1 || nodes === 4 },
    SETTINGS,
  )('leads from its introduction to its conclusion with %o', async (settings) => {
    const page = await openStory(chapter.scenario);
    const { title, text } = findBuiltInScenario(chapter.scenario)!;
    await page.request('open-scenario', { title, scenario: adaptChapterScenario(text, settings) });
    expect(stepOf(page)).toMatchObject(chapter.introduce());
    expect(storyOf(page).status).toBe('playing');
    const steps = await pressNextUntil(page);
    expect(steps.at(-1)).toMatchObject(chapter.conclude(steps.flatMap(({ claims }) => claims))!);
    expect(storyOf(page).status).toBe(chapter === ONE_VALUE_CHAPTERS.at(-1) ? 'finished' : 'waiting');
    expect(steps.flatMap(({ headline, sentences }) => [headline, ...sentences]).join(' ')).not.toMatch(
      /leader|heartbeat|client|no-op|slot/i,
    );
  });

  it('continues if the user makes its first proposal', async () => {
    const page = await openStory(chapter.scenario);
    await page.request('input', { input: { kind: 'propose', node: 4, value: 'tea' }, settles: true });
    expect(page.frame.frame.nodes[3]!.oneValue!.wantedValue).toBe('tea');
    expect(storyOf(page).status).toBe('playing');
  });

  it('draws no conclusion from a run in which the user has proposed first', { tags: ['slow'] }, async () => {
    const page = await openStory(chapter.scenario);
    await page.request('input', { input: { kind: 'propose', node: 5, value: 'milk' } });
    const steps = await pressNextUntil(page);
    expect(steps.filter(({ asserts }) => asserts !== undefined)).toEqual([]);
    expect(storyOf(page)).toMatchObject({ status: 'detour', next: ONE_VALUE_CHAPTERS.indexOf(chapter) });
  });
});

it.each(SETTINGS)('without backoff, the livelock’s last Accept is rejected too with %o', (settings) => {
  const text = `${adaptChapterScenario(findBuiltInScenario('livelock')!.text, settings)}\nrun until sent Reject to P2`;
  expect(loadAndSetUpScenario(text).ok).toBe(false);
  expect(loadAndSetUpScenario(text.replace('set backoff=yes\n', '')).ok).toBe(true);
});

describe('a run without further events', () => {
  const input = { kind: 'propose', node: 4, value: 'tea' } as const;

  it.each([false, true])('plays the next action unless the user has paused (%s)', async (pauses) => {
    const page = await openStory('two-proposers');
    await page.request('play', { speed: 1 });
    await page.advance(100);
    expect(page.frame.playing).toBe(false);
    if (pauses) await page.request('pause');
    await page.request('input', { input });
    await page.advance(1_000);
    expect(page.frame.playing).toBe(false);
    expect(page.frame.frame.nodes.every(({ oneValue }) => oneValue!.decision !== null)).toBe(!pauses);
  });
});

it('does not say that tea stays chosen if it had only one vote', async () => {
  const page = await openStory('late-proposer');
  await pressNextUntil(page, ({ kind }) => kind === 'value-selected');
  for (const { id, type, to } of page.frame.frame.flights)
    if (type === 'Accept' && to > 1) await page.request('input', { input: { kind: 'drop', flight: id } });
  await page.request('input', { input: { kind: 'crash', node: 4 } });
  await pressNextUntil(page);
  await page.request('input', { input: { kind: 'propose', node: 5, value: 'milk' } });
  const headlines = (await pressNextUntil(page)).map(({ headline }) => headline).join(' ');
  expect(headlines).toContain('in case tea is already chosen');
  expect(headlines).not.toContain('stays chosen');
});
