import { describe, expect, it } from 'vitest';
import { findBuiltInScenario } from '../../../core/scenario/built-in-scenarios.ts';
import { executeScenario } from '../../../core/scenario/execute-scenario.ts';
import { readScenario, writeScenarioJson } from '../../../core/scenario/scenario-json.ts';
import { toStudentTrace } from '../../../core/documents/student-copy.ts';
import { settingsAddedAfter } from '../../../core/sim/config/config.ts';
import { STORY_IDS } from '../../../core/sim/story-id.ts';
import { readTrace, TRACE_FILE_VERSION } from '../../../core/trace/trace-file.ts';
import { encodeMetaRecord, type StoredHeader } from '../../storage/store-layout.ts';
import { makeRunCursor } from '../../traces/run-walker.ts';
import { unwrapOrReject } from '../rejected-error.ts';
import { openStory, pressNextUntil, stepOf, storyOf } from './story-testing.ts';
import { HostTestPage } from '../testing.ts';

const TITLE = 'Why one phase is not enough';
const BORROWED_TITLE = `title ${TITLE}\ncluster 3 exact one-value=yes proposers=2\npropose n4 red\nrun 100ms\n`;

const textOf = (id: string): string => findBuiltInScenario(id)!.text;
const textWithoutStoryLine = (id: string): string => textOf(id).replace(/^story .*\n/m, '');
const execute = (text: string): ReturnType<typeof executeScenario> => executeScenario(unwrapOrReject(readScenario(text)));
const storyIdOfTrace = (text: string): string | undefined => unwrapOrReject(readTrace(text)).run.header.storyId;
const headerLineOf = (trace: string): unknown => JSON.parse(trace.split('\n')[0]!);
const VERSION_8_FIELDS = new RegExp(`"(${['storyId', ...Object.keys(settingsAddedAfter(7))].join('|')})":[^,]+,`, 'g');
const toVersion7 = (trace: string): string => trace.replace(/"version":\d+/, '"version":7').replace(VERSION_8_FIELDS, '');
const save = async (page: HostTestPage): Promise<string> => (await page.request('save')).text;
const rename = (page: HostTestPage, title: string): Promise<unknown> => page.request('rename-run', { run: page.run.id, title });
const openText = (scenario: string): Promise<HostTestPage> => HostTestPage.open(undefined, { fallback: { title: '', scenario } });

/** The text of the first slide. */
function firstCaptionOf(text: string): string {
  const { headline, sentences } = makeRunCursor({ name: 'run', text }).board!('both', { index: 0 }).step!;
  return [headline, ...sentences].join(' ');
}

async function reload(page: HostTestPage): Promise<HostTestPage> {
  page.kill();
  const reloaded = await HostTestPage.open(page.device);
  await reloaded.request('board', { view: 'both' });
  await reloaded.request('seek', { event: 0 });
  return reloaded;
}

describe.each(STORY_IDS)('the story %s', (id) => {
  it('is told by its scenario under any title and as JSON, but only with the story line', () => {
    const retitled = textOf(id).replace(/^title .*/m, 'title Week 3');
    for (const text of [retitled, writeScenarioJson(unwrapOrReject(readScenario(retitled)))])
      expect(execute(text)).toMatchObject({ opened: { header: { storyId: id } }, refusals: [] });
    expect(execute(textWithoutStoryLine(id)).opened.header.storyId).toBeUndefined();
  });

  const tags = id === 'one-phase' ? [] : ['slow'];

  it('keeps its captions after renaming, a reload and a link', { tags }, async () => {
    const page = await openStory(id);
    const first = stepOf(page);
    await rename(page, 'Week 3');
    const reloaded = await reload(page);
    expect([reloaded.run.title, reloaded.run.storyId, stepOf(reloaded)]).toEqual(['Week 3', id, first]);
    const { text } = await reloaded.request('link');
    expect(headerLineOf(text)).toMatchObject({ version: TRACE_FILE_VERSION, storyId: id });
    await reloaded.request('open-trace', { name: 'link', text });
    await reloaded.request('seek', { event: 0 });
    expect(stepOf(reloaded)).toEqual(first);
  });

  it('is inferred for an older trace and an older store, and then survives renaming', { tags }, async () => {
    const page = await openStory(id);
    expect(storyIdOfTrace(toVersion7(await save(page)))).toBe(id);
    const { meta } = page.device.tables;
    const { storyId, ...older } = JSON.parse(meta.get('header')!.text) as StoredHeader;
    expect(storyId).toBe(id);
    meta.set('header', encodeMetaRecord('header', older));
    const upgraded = await reload(page);
    await rename(upgraded, 'Week 3');
    expect((await reload(upgraded)).run).toMatchObject({ title: 'Week 3', storyId: id });
  });
});

describe('a run that borrows a title', () => {
  it('has ordinary captions', async () => {
    const trace = await save(await openText(BORROWED_TITLE));
    expect(headerLineOf(trace)).toMatchObject({ title: TITLE });
    expect(firstCaptionOf(textOf('one-phase'))).toMatch(/Tea or milk.*shortcut/);
    for (const text of [BORROWED_TITLE, trace]) expect(firstCaptionOf(text)).not.toMatch(/tea|milk|shortcut/i);
  });

  it('gets no story from saving or reloading, even with the story’s cluster and inputs', { tags: ['slow'] }, async () => {
    const page = await openText(textWithoutStoryLine('one-phase').replace(TITLE, 'Mine'));
    await rename(page, TITLE);
    const reloaded = await reload(page);
    const text = await save(reloaded);
    expect(headerLineOf(text)).toMatchObject({ version: TRACE_FILE_VERSION, storyId: null });
    await reloaded.request('open-trace', { name: 'mine', text });
    const { run } = await reload(reloaded);
    expect([run.id, run.storyId]).toEqual([reloaded.run.id, undefined]);
  });

  it('gets no story in an older trace with other proposals', async () => {
    const page = await openText(textWithoutStoryLine('one-phase').replace('P1 tea', 'P1 red'));
    expect(storyIdOfTrace(toVersion7(await save(page)))).toBeUndefined();
  });
});

it.each([
  ['one-phase', 'P1 tea', 'P1 red'],
  ['late-proposer', 'timeout=1s', 'timeout=1s break=own-value'],
  ['late-proposer', 'timeout=1s', 'timeout=1s sync-policy=early'],
  ['late-proposer', 'propose P2 milk', ''],
  ['livelock', 'backoff=no', 'backoff=yes'],
  ['intro', 'seed=7', 'seed=7 protocol=raft'],
  ['story', '600ms', '600ms\ncrash n1'],
])('a copy of %s with “%s” changed to “%s” tells no story', (id, before, after) => {
  const [current, released] = [textOf(id), textWithoutStoryLine(id)].map((text) => execute(text.replace(before, after)));
  expect([current!.opened.header.storyId, released!.opened.header.storyId]).toEqual([undefined, undefined]);
  expect(current!.refusals).toContainEqual(expect.stringContaining(`“story ${id}” has no effect`));
});

it('script marks identify the story of a renamed older trace', async () => {
  const page = await openStory('raft-story');
  await pressNextUntil(page, ({ kind }) => kind === 'elected');
  await rename(page, 'Week 3');
  expect(storyIdOfTrace(toVersion7(await save(page)))).toBe('raft-story');
});

it('a story of scripts starts again in a new cluster', async () => {
  const page = await openStory('story');
  await page.request('open-config', { title: 'Week 3', config: { ...page.frame.frame.config, seed: 6 }, storyId: 'story' });
  expect(storyOf(page)).toMatchObject({ current: 0, status: 'playing' });
});

it('a student copy has the story, and an assignment has none', async () => {
  const page = await openStory('one-phase');
  await page.request('seek', { event: page.run.tipEvent });
  expect(storyIdOfTrace((await page.request('assignment', { title: TITLE, text: 'goal chosen 1' })).text)).toBeUndefined();
  await rename(page, 'Week 3');
  await page.request('put-bookmark', { bookmark: { branch: 1, event: 1, title: 'Look', text: 'A private note' } });
  expect(firstCaptionOf(toStudentTrace(await save(page)))).toContain('Tea or milk?');
});

it.each([6, 7])('a challenge and a lesson on engine %i start at the end of a story’s scenario', { tags: ['slow'] }, async (engine) => {
  const page = await HostTestPage.open();
  const scenario = `engine ${engine}\n${textOf('intro')}`;
  const { startEvent } = execute(scenario).opened;
  await page.request('open-trace', { name: 'a.txt', text: `engine ${engine}\ngoal leader n3\nfrom world:intro` });
  expect([page.run.storyId, page.run.bookmarks[0]!.event]).toEqual([undefined, startEvent]);
  await page.request('open-scenario', { title: 'A lesson', scenario, ignoresStory: true });
  expect([page.run.storyId, page.frame.frame.event]).toEqual([undefined, startEvent]);
});

it('an upgrade to the current engine keeps the story', { tags: ['slow'] }, async () => {
  const page = await HostTestPage.open();
  await page.request('open-scenario', { title: 'Week 3', scenario: `engine 6\n${textOf('intro')}` });
  expect(headerLineOf(await save(page))).toMatchObject({ engine: 7, storyId: 'intro' });
});

it('rejects an unknown story, a second one, and one of another protocol', async () => {
  const trace = await save(await openStory('one-phase'));
  const results = [
    readScenario('story mine'),
    readScenario('story intro\nstory livelock'),
    readTrace(trace.replace('"one-phase"', '"mine"')),
    readTrace(trace.replace('"one-phase"', '"raft-story"')),
  ];
  expect(results).toMatchObject(
    ['found “mine”', 'a second story line', 'storyId', 'found the story “raft-story”'].map((text) => ({
      error: expect.stringContaining(text),
    })),
  );
});
