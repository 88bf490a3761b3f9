// @vitest-environment happy-dom
// @module-tag slow
// Reopens runs and assignments by every route.
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { makeRandomStream, pickRandom, randomBelow, shuffled } from '../base/index.ts';
import { seedRangesByTier } from '../base/tier-testing.ts';
import type { CourseItem } from '../addons/classroom/learn/model/course.ts';
import type { RunViewModel } from '../runtime/host/protocol.ts';
import { HostTestPage } from '../runtime/host/testing.ts';
import { resetBrowserProfile } from '../ui/state/persistence/storage-testing.ts';
import { quitBrowser, restartBrowser, type Browser } from './browser-testing.ts';

const START = 'cluster 5 exact election=lazy\ntimeout n1\nrun until leader n1\ncommand x=1\nrun until applied 1 everywhere\n';
const TASK = `title Elect n5\nquestion Who leads?\ngoal leader n5\nfrom below\n${START}`;
const VARIED_TASK = TASK.replace('from', 'variants nodes:21345\nfrom');

/** Returns the trace that a teacher saves. `captions` become the selected steps of a lecture. */
async function publish(text: string, ...captions: string[]): Promise<string> {
  const page = await HostTestPage.open();
  await page.request('open-trace', { name: 'file', text });
  for (const [i, title] of captions.entries())
    await page.request('put-bookmark', { bookmark: { branch: 1, event: 3 + 4 * i, title, text: '' } });
  if (captions.length > 0) await page.request('lecture', { lecture: 'steps' });
  return (await page.request('save')).text;
}

beforeEach(resetBrowserProfile);
afterEach(() => quitBrowser());

const MOVES = {
  next: ({ engine }: Browser) => engine.request('show-step', { to: 'next' }),
  back: ({ engine }: Browser) => engine.request('show-step', { to: 'previous' }),
  act: ({ engine }: Browser) => engine.request('input', { input: { kind: 'campaign', node: 5 } }),
  rewind: ({ engine, run }: Browser) => engine.request('seek', { event: run().tipEvent - 2 }),
  firstBranch: ({ engine }: Browser) => engine.request('switch-branch', { branch: 1 }),
  write: (browser: Browser) => browser.write('My answer'),
  rename: (browser: Browser) => browser.write(browser.run().notes, 'Отказ лидера'),
};

interface Material {
  readonly kind: CourseItem['kind'];
  readonly file: string;
  /** The event that its link has. */
  readonly start: (run: RunViewModel) => number;
}

const MATERIALS: Readonly<Record<string, () => Promise<Material>>> = {
  assignment: async () => ({ kind: 'Assignment', file: TASK, start: (run) => run.tipEvent }),
  lecture: async () => ({ kind: 'Run', file: await publish(`title Week 3\n${START}`, 'One', 'Two'), start: () => 3 }),
  run: async () => ({ kind: 'Run', file: await publish(`title 合意\n${START}`), start: (run) => run.tipEvent }),
};

async function expectSameWorkByEveryRoute(seed: number): Promise<void> {
  const { kind, file, start } = await Object.values(MATERIALS)[seed % 3]!();
  const text = await publish(file);
  const course = { title: 'Course', notation: '', items: [{ id: 'item', kind, title: 'Item', description: '', text }] };
  vi.stubGlobal('fetch', async () => Response.json(course));
  resetBrowserProfile();
  let browser = await restartBrowser();
  await browser.openFile(file);
  const link = (await browser.buildTraceLink('', text.replace(/\n/g, '\r\n'), start(browser.run()))).fragment;
  const routes: Readonly<Record<string, (run: RunViewModel, address: string) => Promise<unknown>>> = {
    'plain address': () => Promise.resolve(),
    'own address': (_, address) => browser.follow(address),
    'My runs': ({ id, title }) => browser.openStoredRun(id, title),
    file: () => browser.openFile(file),
    link: () => browser.follow(link),
    course: () => browser.follow('course=item'),
  };
  const random = makeRandomStream(seed, 'returns');
  for (const route of shuffled(random, Object.keys(routes))) {
    await MOVES.next(browser);
    for (let left = 2 + randomBelow(random, 5); left > 0; left--) await pickRandom(random, Object.values(MOVES))(browser);
    const [left, run, address] = [await browser.workAndPlace(), browser.run(), browser.formatPageHash()!];
    if (route !== 'plain address') await browser.openScenarioPaused(run.title, 'cluster 3');
    const count = (await browser.titles()).length;
    browser = await restartBrowser();
    await routes[route]!(run, address);
    expect(await browser.workAndPlace(), `seed ${seed}, ${route}`).toEqual(left);
    expect(await browser.titles(), `seed ${seed}, ${route}`).toHaveLength(count);
  }
  await quitBrowser();
}

for (const { seeds, label, tags } of seedRangesByTier({ slow: 1, soak: 12 }))
  it(`finds the same work at the same place by every route, with ${label}`, { tags, timeout: 600_000 }, async () => {
    for (const seed of seeds) await expectSameWorkByEveryRoute(seed);
  });

describe('an address', () => {
  it('opens only its own run, and one without a key still opens a run by its title', async () => {
    const browser = await restartBrowser();
    await browser.openScenarioPaused('Twin', START);
    const [first, address] = [browser.run().id, browser.formatPageHash()!.replace(/event=\d+&now/, 'event=5')];
    await browser.openScenarioPaused('Twin', START);
    const second = browser.run().id;
    await browser.follow(address);
    expect(await browser.workAndPlace()).toMatchObject({ id: first, event: 5 });
    await browser.write('', 'Renamed');
    await browser.follow('world=twin&event=7');
    expect(await browser.workAndPlace()).toMatchObject({ id: second, event: 7 });
    await browser.engine.request('remove-run', { run: first });
    await browser.follow(address);
    expect(await browser.workAndPlace()).toMatchObject({ id: second, event: 7 });
    expect(browser.notice()?.title).toContain('is not stored in this browser');
  });

  it('shows the event that a link names, on the link’s branch', async () => {
    const browser = await restartBrowser();
    const text = await publish(`title Week 3\n${START}`);
    await browser.follow((await browser.buildTraceLink('', text, 5)).fragment);
    await MOVES.act(browser);
    const { id } = browser.run();
    await browser.follow((await browser.buildTraceLink('', text, 9)).fragment);
    expect(await browser.workAndPlace()).toMatchObject({ id, acts: 1, branch: 1, event: 9 });
  });
});

describe('an assignment', () => {
  it('continues the latest attempt, and never a preview', async () => {
    const browser = await restartBrowser();
    const { makeVariantFile } = await import('../addons/classroom/homework/job/assignment-jobs.ts');
    const trace = await publish(VARIED_TASK);
    const variant = { name: 'variant', text: makeVariantFile({ trace, student: 'ada' }) };
    await browser.openFile(trace);
    for (const notes of ['First attempt', '']) {
      await (await import('../addons/classroom/homework/state/attempts.ts')).openAttempt(variant.name, variant.text);
      if (notes !== '') await browser.write(notes);
      const { id } = browser.run();
      await browser.openTraceFile({ name: 'preview', text: trace });
      await browser.write('Preview');
      await browser.openFile(trace);
      expect(browser.run()).toMatchObject({ id, notes, student: 'ada' });
    }
  });

  it('continues if it is built in', async () => {
    const browser = await restartBrowser();
    await browser.follow('world=first-leader&assignment');
    await browser.write('Mine');
    const { id } = browser.run();
    await browser.openScenarioPaused(browser.run().title, START);
    await browser.follow('world=first-leader&assignment');
    expect(browser.run().id).toBe(id);
  });

  it('opens a submission with exactly its content, and continues it only after further work', async () => {
    const browser = await restartBrowser();
    await browser.openFile(TASK);
    await browser.write('Draft');
    const { text: draft } = await browser.engine.request('save');
    await browser.write('Final');
    for (let i = 0; i < 2; i++) await browser.openFile(draft);
    expect([browser.run().notes, await browser.titles()]).toEqual(['Draft', ['Elect n5', 'Elect n5']]);
    await browser.openFile(TASK);
    expect(browser.run().notes).toBe('Final');
    await browser.openFile(draft);
    await browser.write('Second draft');
    await browser.openFile(draft);
    expect(browser.run().notes).toBe('Draft');
    await browser.openFile(TASK);
    expect(browser.run().notes).toBe('Second draft');
  });

  it('opens as a new copy in an embedded frame', async () => {
    const browser = await restartBrowser();
    await browser.openFile(TASK);
    await browser.write('Mine');
    browser.setEmbedMode(true);
    await browser.openFile(TASK);
    expect(browser.run().notes).toBe('');
  });
});

describe('other content with the same title', () => {
  const CORRECTED = TASK.replace('Who leads?', 'Which node leads?');

  it.each([
    ['update', CORRECTED, 1, ['Elect n5']],
    ['update', TASK.replace('x=1', 'x=2'), 0, ['Elect n5', 'Elect n5 (earlier version)']],
    ['keep-both', CORRECTED, 0, ['Elect n5', 'Elect n5']],
  ] as const)('loses no work with the choice %s (%#)', async (choice, text, acts, titles) => {
    const browser = await restartBrowser();
    await browser.openFile(TASK);
    await MOVES.act(browser);
    await browser.openFile(text, 'cancel');
    await browser.openFile(text, choice);
    const { id } = browser.run();
    expect([browser.run().acts, await browser.titles()]).toEqual([acts, titles]);
    if (choice === 'keep-both') await browser.openFile(TASK);
    else if (titles.length > 1) browser.notice()!.action!.run();
    await vi.waitFor(() => expect(browser.run().acts).toBe(1), { timeout: 60_000 });
    await browser.openFile(text);
    expect(browser.run().id).toBe(id);
  });

  it('updates a lecture, and keeps the student’s branch and place', async () => {
    const browser = await restartBrowser();
    const lecture = (caption: string): Promise<string> => publish(`title Week 3\n${START}`, 'One', caption);
    await browser.openFile(await lecture('Tpyo'));
    for (const move of [MOVES.act, MOVES.next, MOVES.next, MOVES.back]) await move(browser);
    const { id: _, ...left } = await browser.workAndPlace();
    await browser.openFile(await lecture('Typo'), 'update');
    expect(await browser.workAndPlace()).toMatchObject(left);
    expect([browser.run().bookmarks.map(({ title }) => title), await browser.titles()]).toEqual([['One', 'Typo'], ['Week 3']]);
  });

  it('asks nothing if the copy was only watched, or has a default title', async () => {
    const browser = await restartBrowser();
    await browser.openFile(await publish(`title Week 3\n${START}`));
    await MOVES.next(browser);
    await browser.openFile(await publish('title Week 3\ncluster 3'));
    await browser.openFile(START);
    await MOVES.act(browser);
    await browser.openFile('cluster 3');
    expect(await browser.titles()).toEqual(['A scenario', 'A scenario', 'Week 3', 'Week 3']);
  });
});

it('keeps the answers to a lecture’s questions through a restart and an update', async () => {
  const question = {
    ask: 'Who leads?',
    answers: [
      { text: 'n1', right: true },
      { text: 'n2', right: false },
    ],
    why: '',
  };
  const page = await HostTestPage.open();
  await page.request('open-trace', { name: 'file', text: await publish(`title Week 3\n${START}`) });
  const versions: string[] = [];
  for (const title of ['Tpyo', 'Typo']) {
    await page.request('put-bookmark', { bookmark: { branch: 1, event: 3, title, text: '', question } });
    versions.push((await page.request('save')).text);
  }
  let browser = await restartBrowser();
  await browser.openFile(versions[0]!);
  await vi.dynamicImportSettled();
  browser.respondToBookmark(browser.run().bookmarks[0]!, 1);
  await browser.write('Mine');
  browser = await restartBrowser();
  await browser.openFile(versions[1]!, 'update');
  browser = await restartBrowser();
  await vi.dynamicImportSettled();
  expect(Object.values(browser.getBookmarkResponses())).toEqual([1]);
});

it('says that a changed copy is open, and offers the file itself', async () => {
  const browser = await restartBrowser();
  const text = await publish(`title Week 3\n${START}`, 'One');
  await browser.openFile(text);
  await browser.write('Changed');
  await browser.openFile(text);
  expect(browser.notice()).toMatchObject({ title: 'Your copy of this run is open', action: { label: 'Open a new copy' } });
  browser.notice()!.action!.run();
  await vi.waitFor(() => expect(browser.run().notes).toBe(''), { timeout: 60_000 });
});

it('leads back from a broken rule after a restart, while the original is stored', async () => {
  let browser = await restartBrowser();
  await browser.openScenarioPaused('Original', START);
  await MOVES.back(browser);
  const left = await browser.workAndPlace();
  const { openBrokenRun } = await import('../addons/verification/search/state/break-line.ts');
  await openBrokenRun({ trace: await publish(`title Broken\n${START}`), start: 2 } as never);
  const broken = browser.run().id;
  browser = await restartBrowser();
  const wayBack = () => browser.selectOriginalRun(browser.useRunState.getState());
  await vi.waitUntil(wayBack, { timeout: 60_000 });
  wayBack()!.open();
  await vi.waitFor(async () => expect(await browser.workAndPlace()).toEqual(left), { timeout: 60_000 });
  await browser.openStoredRun(broken, 'Broken');
  await browser.deleteRunWithUndo((await browser.engine.request('runs')).find(({ id }) => id === left.id)!);
  await vi.waitUntil(() => wayBack() === undefined, { timeout: 60_000 });
});
