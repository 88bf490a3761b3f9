// Next starts a chapter only if the user has done no more than send commands and change settings since the last chapter began.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { makeRandomStream, pickRandom, randomBelow, type RandomStream } from '../../../base/index.ts';
import { seedRangesByTier } from '../../../base/tier-testing.ts';
import type { SimulationInput } from '../../../core/sim/types.ts';
import { continueWithConsent, openStory, pressNextUntil, stepOf, storyOf } from './story-testing.ts';
import type { HostTestPage } from '../testing.ts';

/** Resolves to whether the action was possible. */
type Action = (page: HostTestPage, stream: RandomStream) => Promise<boolean>;

const succeeds = (request: Promise<unknown>): Promise<boolean> =>
  request.then(
    () => true,
    () => false,
  );
const apply = (page: HostTestPage, input: SimulationInput) => succeeds(page.request('input', { input }));
const press =
  (script: 'send' | 'crash-leader' | 'partition' | 'gap'): Action =>
  (page) =>
    page.request('run-script', { script }).then(
      ({ unapproved }) => unapproved === undefined,
      () => false,
    );

const crashOrRestart = (page: HostTestPage, node: number) =>
  apply(page, { kind: page.frame.frame.nodes[node - 1]!.status === 'up' ? 'crash' : 'restart', node });

async function dropMessage(page: HostTestPage, type?: string): Promise<boolean> {
  const flight = page.frame.frame.flights.find(({ content }) => type === undefined || content.name === type);
  return flight !== undefined && apply(page, { kind: 'drop', flight: flight.id });
}

const HARMLESS: readonly Action[] = [
  press('send'),
  (page, stream) => succeeds(page.request('run-script', { script: 'send', command: { to: 1 + randomBelow(stream, 3), kind: 'read' } })),
  (page, stream) => apply(page, { kind: 'set', field: 'syncMicros', value: 1000 + randomBelow(stream, 9000) }),
];

const EXPERIMENTS: readonly Action[] = [
  press('crash-leader'),
  press('partition'),
  press('gap'),
  (page) => dropMessage(page),
  (page) => apply(page, { kind: 'power-failure' }),
  (page, stream) => crashOrRestart(page, 1 + randomBelow(stream, 3)),
  (page, stream) => apply(page, { kind: 'checkpoint', node: 1 + randomBelow(stream, 3) }),
];

const listBegunChapters = (page: HostTestPage) => storyOf(page).chapters.map(({ first }) => first !== null);

async function pressNext(page: HostTestPage, count: number): Promise<void> {
  for (let i = 0; i < count; i++) {
    const { moved, chapter } = await page.request('show-step', { to: 'next' });
    expect(chapter?.unapproved, 'repairs that Next asks for').toBeUndefined();
    if (!moved) return;
  }
}

const settle = (page: HostTestPage) => pressNextUntil(page, ({ kind }) => kind === 'summary');

async function expectNoFurtherChapter(page: HostTestPage, before: readonly boolean[]): Promise<void> {
  await pressNext(page, 150);
  expect(listBegunChapters(page)).toEqual(before);
  expect(storyOf(page).status).not.toBe('waiting');
}

describe.each(['story', 'raft-story'])('in %s', (id) => {
  for (const { seeds, label, tags } of seedRangesByTier({ slow: 3, soak: 60 })) {
    it(`Next starts no chapter after an experiment, with ${label}`, { tags }, async () => {
      for (const seed of seeds) {
        const [page, stream] = [await openStory(id), makeRandomStream(seed, id)];
        await pressNext(page, randomBelow(stream, 30));
        const before = listBegunChapters(page);
        while (!(await pickRandom(stream, EXPERIMENTS)(page, stream)));
        for (let actions = randomBelow(stream, 5); actions > 0; actions--) {
          await pressNext(page, randomBelow(stream, 12));
          await pickRandom(stream, [...HARMLESS, ...EXPERIMENTS])(page, stream);
        }
        await expectNoFurtherChapter(page, before);
      }
    });

    it(`Next tells the whole story despite commands and settings, with ${label}`, { tags }, async () => {
      for (const seed of seeds) {
        const [page, stream] = [await openStory(id), makeRandomStream(seed, id)];
        for (let actions = 0; actions < 3; actions++) {
          await settle(page);
          const before = listBegunChapters(page);
          await pickRandom(stream, HARMLESS)(page, stream);
          expect(listBegunChapters(page), 'the chapters after a press of a button').toEqual(before);
          await pressNext(page, randomBelow(stream, 8));
        }
        await pressNext(page, 300);
        expect(storyOf(page).status, `seed ${seed}`).toBe('finished');
      }
    });
  }
});

it('Next starts no chapter after a checkpoint transfer that began with a crash', async () => {
  const page = await openStory('story');
  await settle(page);
  await crashOrRestart(page, 3);
  await page.request('run-script', { script: 'send' });
  await settle(page);
  await apply(page, { kind: 'checkpoint', node: 1 });
  await settle(page);
  await crashOrRestart(page, 3);
  await expectNoFurtherChapter(page, [true, false, false, false, false]);
  expect(page.frame.frame.nodes.map(({ status }) => status)).toEqual(['up', 'up', 'up']);
});

it('Next starts no chapter after a fault inside a chapter, and does again after Back to the story', async () => {
  const page = await openStory('story');
  await pressNextUntil(page, ({ kind }) => kind === 'propose');
  expect(await dropMessage(page, 'Accept')).toBe(true);
  await expectNoFurtherChapter(page, [true, true, false, false, false]);
  expect(stepOf(page).kind).toBe('summary');
  await continueWithConsent(page);
  await pressNext(page, 300);
  expect(storyOf(page).status).toBe('finished');
});
