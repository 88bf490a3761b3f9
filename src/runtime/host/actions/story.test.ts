import { describe, expect, it, onTestFinished } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { MAX_BRANCHES } from '../../../core/history/branch.ts';
import { findBuiltInScenario } from '../../../core/scenario/built-in-scenarios.ts';
import type { Step } from '../../../core/view/board/step.ts';
import { continueWithConsent, finishStory, openStory, pressNextUntil, stepOf, storyOf } from './story-testing.ts';
import type { HostTestPage } from '../testing.ts';
import { setCurrentNotation } from '../../../base/index.ts';

const textOf = ({ headline, sentences }: Step): string => [headline, ...sentences].join(' ');
const readAll = async (page: HostTestPage): Promise<Step[]> => [stepOf(page), ...(await pressNextUntil(page))];
const goTo = (page: HostTestPage, kind: Step['kind']): Promise<Step[]> => pressNextUntil(page, (step) => step.kind === kind);
const setSync = (page: HostTestPage, value: number): Promise<unknown> =>
  page.request('input', { input: { kind: 'set', field: 'syncMicros', value } });

describe.each([
  ['story', 'fill'],
  ['raft-story', 'replaced'],
] as const)('the scenario %s', (id, repairKind) => {
  /** For behavior whose code is the same in both protocols. */
  const sharedTags = [id === 'story' ? 'slow' : 'soak'];

  it('has five short chapters, which Next alone goes through', async () => {
    const page = await openStory(id);
    expect(storyOf(page).chapters.map(({ first }) => first !== null)).toEqual([true, false, false, false, false]);
    const steps = await readAll(page);
    const { chapters, status } = storyOf(page);
    expect([status, page.run.branches.length]).toEqual(['finished', 1]);
    expect([...new Set(steps.map(({ episode }) => episode))]).toEqual(chapters.map(({ title }) => title));
    for (const { title, first, end } of chapters) {
      const own = steps.filter(({ episode }) => episode === title);
      expect(own.length).toBeLessThanOrEqual(13);
      expect([own[0], own.at(-1)]).toMatchObject([first, { kind: 'summary', event: end }]);
    }
    expect(steps.map(({ kind }) => kind)).toEqual(
      expect.arrayContaining(['handled', 'acknowledgment-sent', 'follower-learned', 'dropped', repairKind, 'checkpoint-installed']),
    );
    for (const step of steps) expect(step.sentences.join(' ').length, textOf(step)).toBeLessThanOrEqual(130);
  });

  it('uses plain values in a course that has them', { tags: ['slow'] }, async () => {
    const page = await openStory(id);
    onTestFinished(() => setCurrentNotation({}));
    await page.request('display-notation', { notation: 'values=plain' });
    const text = (await readAll(page)).map(textOf).join('\n');
    expect(storyOf(page).status).toBe('finished');
    expect(text).toContain('its own variable to add');
    expect(text).not.toMatch(/\b[vxyz]\b/);
  });

  it('neither forks nor repeats after Back, or after a long idle time', { tags: sharedTags }, async () => {
    const page = await openStory(id);
    const closing = (await goTo(page, 'summary')).at(-1)!;
    await page.request('show-step', { to: { event: 20_000, index: 0 } });
    for (const request of [
      () => page.request('continue-story'),
      () => page.request('show-step', { to: 'next' }),
      () => page.request('continue-story'),
    ]) {
      await page.request('show-step', { to: 'previous' });
      expect([stepOf(page), storyOf(page).status]).toEqual([closing, 'waiting']);
      await request();
      expect(stepOf(page)).toMatchObject({ kind: 'request', event: storyOf(page).chapters[1]!.first!.event });
    }
    expect([page.run.branches.length, page.run.acts]).toEqual([1, 3]);
  });

  it('continues a chapter after a setting, a reload, an undo, and saving as a file', { tags: sharedTags }, async () => {
    const first = await openStory(id);
    await goTo(first, 'dropped');
    expect(await setSync(first, 20_000)).toEqual({ forked: null });
    expect(stepOf(first).kind).toBe('input');
    const { text } = await first.request('save');
    first.kill();
    const page = await openStory(id, first.device);
    expect(page.notices).toEqual([]);
    for (const request of [() => page.request('undo'), () => page.request('open-trace', { name: 'story', text })]) {
      await request();
      expect(storyOf(page)).toMatchObject({ current: 3, status: 'playing' });
      expect((await goTo(page, 'summary')).map(({ kind }) => kind)).toContain(repairKind);
    }
  });

  it('undoes a whole chapter at once', { tags: sharedTags }, async () => {
    const page = await openStory(id);
    await goTo(page, repairKind);
    await page.request('undo');
    expect(storyOf(page)).toMatchObject({ current: 2, status: 'waiting', next: 3 });
  });

  it('returns to an unfinished chapter after a detour', { tags: sharedTags }, async () => {
    const page = await openStory(id);
    await goTo(page, 'dropped');
    await page.request('run-script', { script: 'partition' });
    expect(storyOf(page)).toMatchObject({ status: 'detour', next: 3 });
    expect((await continueWithConsent(page)).preparation?.kind).toBe('repeated-chapter');
    expect((await goTo(page, 'summary')).map(({ kind }) => kind)).toContain(repairKind);
  });

  it('can be finished when a slow disk makes every election fail', { tags: sharedTags }, async () => {
    const page = await openStory(id);
    await goTo(page, 'summary');
    await page.request('input', { input: { kind: 'power-failure' } });
    await setSync(page, 500_000);
    await finishStory(page);
    expect(storyOf(page).status).toBe('finished');
  });

  it(
    'shows two more writes in three steps, and says how long one takes with slow disks, as the slider then shows',
    { tags: ['slow'] },
    async () => {
      const page = await openStory(id);
      await goTo(page, 'follower-learned');
      expect((await goTo(page, 'summary')).map(textOf)).toEqual([
        expect.stringMatching(/a second write, y=2, without another (Prepare|election)/),
        expect.stringMatching(/A third write, z=3.*Set fsync to 100 ms, and a write takes about 140 ms/),
        expect.stringMatching(/Multi-Paxos.*one round trip between the nodes.*would need two/),
      ]);
      await setSync(page, 100_000);
      expect(stepOf(page).headline).toBe('An fsync now takes 100 ms, so a new write takes about 140 ms instead of 41 ms.');
    },
  );

  it('keeps the conclusion about its writes if the user adds one', { tags: sharedTags }, async () => {
    const page = await openStory(id);
    await goTo(page, 'vote');
    await page.request('run-script', { script: 'send' });
    expect((await goTo(page, 'summary')).at(-1)!.asserts).toBe('one-election');
  });

  it('leaves the settled slots and the earlier commands out of view while it repairs the log', { tags: ['slow'] }, async () => {
    const page = await openStory(id);
    const [repaired] = (await goTo(page, repairKind)).at(-1)!.slots!;
    expect(repaired).toBeGreaterThan(4);
    const { board, answers } = page.frame.frame;
    expect(board!.log.first).toBe(repaired! - 1);
    expect(answers.map(({ since }) => since < board!.commandsSince!)).toEqual([true, true, true, true]);
  });

  it('names the lost command that the client sent again', { tags: ['slow'] }, async () => {
    const page = await openStory(id);
    await goTo(page, repairKind);
    await goTo(page, 'retry');
    expect(textOf(stepOf(page))).toContain('send y=5 again');
  });

  it('skips to a later chapter, and then offers the ones that it has skipped', { tags: sharedTags }, async () => {
    const page = await openStory(id);
    await page.request('run-script', { script: 'checkpoint', asChapter: true });
    await goTo(page, 'summary');
    expect(storyOf(page)).toMatchObject({ current: 4, status: 'waiting', next: 1 });
    expect(textOf(stepOf(page))).not.toContain('whole story');
    const episodes = new Set((await pressNextUntil(page)).map(({ episode }) => episode));
    expect([...episodes]).toEqual(
      storyOf(page)
        .chapters.slice(1, 4)
        .map(({ title }) => title),
    );
    expect(storyOf(page).status).toBe('finished');
  });

  it('sends at once to a leader in a minority, and completes the write at the next leader', { tags: ['slow'] }, async () => {
    const page = await openStory(id);
    await goTo(page, 'summary');
    for (const script of ['partition', 'send'] as const) await page.request('run-script', { script });
    expect(stepOf(page).headline).toBe('You send x=1 to n1.');
    expect((await goTo(page, 'answered')).map(({ kind }) => kind).join()).toMatch(/^propose.*elected.*answered$/);
  });

  it('goes back to an earlier state if the cluster is beyond repair', { tags: sharedTags }, async () => {
    const page = await openStory(id);
    await goTo(page, 'vote');
    for (const node of [2, 3]) for (const kind of ['crash', 'lose-disk'] as const) await page.request('input', { input: { kind, node } });
    expect(storyOf(page).status).toBe('detour');
    expect((await page.request('continue-story')).unapproved).toEqual([{ kind: 'rewind' }]);
    expect((await continueWithConsent(page)).forked).not.toBeNull();
    await pressNextUntil(page);
    expect(storyOf(page).status).toBe('finished');
  });

  eachByTier(it, { quick: 1, slow: 'all' }, [false, true])(
    'sends four distinct commands for four fast presses before the election (playing: %s)',
    async (isPlaying) => {
      const page = await openStory(id);
      if (isPlaying) await page.request('play', { speed: 0.01 });
      await Promise.all([1, 2, 3, 4].map(() => page.request('run-script', { script: 'send' })));
      expect(page.frame.playing).toBe(isPlaying);
      await goTo(page, 'summary');
      expect((await page.request('save')).text.match(/(?<="value":")\d/g)).toEqual(['1', '2', '3', '4']);
    },
  );

  eachByTier(
    it,
    { slow: 1 },
    id === 'story' ? [9, 4, 5] : [4, 5, 9],
  )('can be told with %i nodes', async (nodes) => {
    const page = await openStory(id);
    const { title, text } = findBuiltInScenario(id)!;
    await page.request('open-scenario', { title, scenario: text.replace('cluster 3', `cluster ${nodes}`) });
    await goTo(page, 'summary');
    expect(page.frame.frame.counters.phase1, 'one candidate’s requests and their replies').toBe(2 * (nodes - 1));
    expect((await readAll(page)).map(({ kind }) => kind)).toEqual(expect.arrayContaining([repairKind, 'checkpoint-installed']));
  });
});

it('deletes no branch at the limit, but refuses an action in the past', { tags: ['soak'] }, async () => {
  const page = await openStory('story');
  await goTo(page, 'summary');
  const changeThePast = async (value: number) => {
    const { event } = page.frame.frame;
    for (const offset of [2, 1]) await page.request('show-step', { to: { event: event + offset, index: 0 } });
    return setSync(page, value);
  };
  for (let i = 1; i < MAX_BRANCHES; i++) await changeThePast(2_000 + i);
  await expect(changeThePast(3_000)).rejects.toThrow('at most 100 branches');
  page.kill();
  const reopened = await openStory('story', page.device);
  expect(reopened.run.branches).toHaveLength(MAX_BRANCHES);
  await pressNextUntil(reopened);
  expect(storyOf(reopened).status).toBe('finished');
});

it('shows the adopted vote at the election whose caption explains it, and the no-op one step later', { tags: ['slow'] }, async () => {
  const page = await openStory('story');
  const proposals = (await goTo(page, 'fill')).slice(-2).map(({ takeover }) => takeover!.proposals.map(({ reason }) => reason));
  expect(proposals).toEqual([['reported'], ['none reported', 'reported']]);
});

it('begins the story in a file that was saved before the first event', async () => {
  const page = await openStory('story');
  await page.request('open-trace', await page.request('save'));
  expect(storyOf(page)).toMatchObject({ current: 0, status: 'playing' });
});

it.each(['intro', 'raft-intro'])(
  'opens the scenario %s at its start, with captions and without chapters',
  { tags: ['slow'] },
  async (id) => {
    const page = await openStory(id);
    const steps = await readAll(page);
    expect(storyOf(page)).toBeUndefined();
    expect(steps.length).toBeLessThanOrEqual(20);
    expect(steps.map(textOf).join(' ')).toMatch(/^3 nodes must agree.*Nodes are servers.*fsync saves.*apply it only once.*has settled/);
  },
);

it('explains a command that a slow disk puts into the log twice', { tags: ['slow'] }, async () => {
  const page = await openStory('story');
  await pressNextUntil(page, ({ episode, kind }) => episode === 'The leader crashes' && kind === 'summary');
  await page.request('input', { input: { kind: 'set', field: 'syncMicros', value: 100_000 } });
  const steps = await pressNextUntil(page, ({ headline }) => headline === 'The no-op has unblocked the log.');
  expect(page.frame.frame.log.truth.filter((cell) => cell?.text === 'z=6')).toHaveLength(2);
  expect(steps.flatMap(({ claims }) => claims.map(({ kind }) => kind))).toContain('duplicate-skipped');
});

it.each(['story', 'raft-story'])('shows the same steps of %s whether or not it has scanned to the end', { tags: ['slow'] }, async (id) => {
  const page = await openStory(id);
  const shown = await readAll(page);
  for (const script of ['partition', 'send'] as const) {
    await page.request('run-script', { script });
    shown.push(stepOf(page));
  }
  const markers = await page.request('steps-between', { from: 0, to: shown.at(-1)!.event });
  expect(markers).toMatchObject(shown.map(({ event, index, headline }) => ({ event, index, headline })));
});
