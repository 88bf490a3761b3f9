import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { GUIDED_SCENARIO } from '../../../core/scenario/first-visit-scenarios.ts';
import type { SimulationInput } from '../../../core/sim/types.ts';
import type { Step } from '../../../core/view/board/step.ts';
import type { EngineReplies, WriteTimeReport } from '../protocol.ts';
import { HostTestPage } from '../testing.ts';
import { countStorySteps, finishStory, openStory, storyOf } from './story-testing.ts';

async function open(scenario: string, title = 'A write'): Promise<HostTestPage> {
  const page = await HostTestPage.open(undefined, { fallback: { title, scenario } });
  await page.request('board', { view: 'both' });
  return page;
}

const setFsync = (value: number): SimulationInput => ({ kind: 'set', field: 'syncMicros', value });
const act = (page: HostTestPage, input: SimulationInput): Promise<EngineReplies['input']> =>
  page.request('input', { input, splices: true });
const report = (page: HostTestPage): Promise<WriteTimeReport | null> => page.request('write-time', { preview: null });
const preview = (page: HostTestPage, syncMicros: number): Promise<WriteTimeReport | null> =>
  page.request('write-time', { preview: { syncMicros } });
const runUntil = (page: HostTestPage, condition: string): Promise<unknown> => page.request('run-until', { condition, speed: null });
const stepOf = (page: HostTestPage): Step | null => page.frame.frame.board!.step;

/** The story's disks also need a few microseconds to transfer a record. */
const SLOW_STORY_WRITE = { micros: expect.closeTo(140_000, -2) as number };

async function nextUntil(page: HostTestPage, kind: Step['kind']): Promise<Step> {
  for (let i = 0; i < 20 && stepOf(page)?.kind !== kind; i++) await page.request('show-step', { to: 'next' });
  expect(stepOf(page)?.kind).toBe(kind);
  return stepOf(page)!;
}

describe.each([
  ['multi-paxos', 'Accept'],
  ['raft', 'AppendEntries'],
])('in %s', (protocol, accept) => {
  const openWrite = (rest: string, options = ''): Promise<HostTestPage> =>
    open(
      `cluster 3 exact protocol=${protocol} clients=0 delay=10ms sync=1ms ${options}\ntimeout n1\nrun 200ms\ncommand x=1 to n1\n${rest}`,
    );

  it.each([
    ['', { outcome: 'timed', micros: 41_000, needsElection: false }],
    ['set sync.n3=40ms', { micros: 41_000 }],
    ['set sync.n3=40ms\ncrash n2', { micros: 80_000 }],
    ['crash n1', { micros: 41_000, needsElection: true }],
    ['isolate n1\ncrash n2', { outcome: 'no-reply' }],
  ])('times a write after %j', async (lines, expected) => {
    const page = await openWrite(`run 100ms\n${lines}\nrun 1ms`);
    await page.request('seek-time', { at: 301_000 });
    expect(await report(page)).toMatchObject(expected);
  });

  it('changes only the future in the middle of a write, as previewed, and is undone at once', { tags: ['slow'] }, async () => {
    const page = await openWrite('');
    const { event } = await nextUntil(page, 'vote');
    const previewed = await preview(page, 100_000);
    expect(await act(page, setFsync(100_000))).toEqual({ forked: null });
    expect([page.frame.frame.event, previewed]).toMatchObject([event + 1, { micros: 140_000 }]);
    expect(stepOf(page)!.headline).toContain('takes about 140 ms');
    expect(await report(page)).toEqual(previewed);
    await page.request('undo');
    expect(await report(page)).toMatchObject({ micros: 41_000 });
  });

  it('keeps the later inputs, also those on messages', { tags: ['slow'] }, async () => {
    const page = await openWrite(`run 15ms\ndrop all ${accept} n1 -> n2\nrun 300ms\ncrash n2`, 'sync.n3=9ms');
    await page.request('seek-time', { at: 218_000 });
    await act(page, setFsync(2_000));
    await runUntil(page, 'acknowledged 1');
    expect(page.frame.frame.at).toBe(249_000);
    await runUntil(page, 'crashed n2');
    expect(page.frame.frame.at).toBe(515_000);
  });

  it('names no branch at the tip, even if it carries pending inputs over', async () => {
    const page = await openWrite('run 1s\ncrash n2');
    await page.request('seek-time', { at: 800_000 });
    expect((await act(page, setFsync(30_000))).keptBranch).toBe(1);
    expect((await act(page, setFsync(20_000))).keptBranch).toBeUndefined();
    await runUntil(page, 'crashed n2');
    expect(page.frame.frame.at).toBe(1_200_000);
  });

  it('predicts the next write in an idle cluster, and does not mention idle time that it leaves behind', async () => {
    const page = await openWrite('run 1s');
    await page.request('seek-time', { at: 800_000 });
    expect((await act(page, setFsync(30_000))).keptBranch).toBeUndefined();
    expect(await report(page)).toMatchObject({ micros: 70_000 });
  });

  it('drops a message that has arrived', async () => {
    const page = await openWrite('');
    const { id, to } = (await nextUntil(page, 'vote')).messages![0]!;
    const { written } = page.frame.frame.nodes[to - 1]!.disk;
    expect(await act(page, { kind: 'drop', flight: id })).toMatchObject({ wentBack: true });
    expect([stepOf(page)!.kind, page.frame.frame.nodes[to - 1]!.disk.written]).toEqual(['dropped', written - 1]);
    await expect(act(page, { kind: 'drop', flight: id })).rejects.toThrow('was lost');
  });

  it('never goes back before the start of an assignment', async () => {
    const page = await openWrite('');
    const { event, messages } = await nextUntil(page, 'vote');
    await page.request('put-bookmark', {
      bookmark: { branch: page.run.branches[0]!.id, event, title: 'Task', text: 'Elect n2.\n\ngoal leader n2' },
    });
    await expect(act(page, { kind: 'drop', flight: messages![0]!.id })).rejects.toThrow('before the assignment starts');
    expect((await act(page, setFsync(50_000))).forked).toBeNull();
  });
});

it('explains a setting in the middle of the story’s write, without a notice', { tags: ['slow'] }, async () => {
  const page = await open(GUIDED_SCENARIO.text, GUIDED_SCENARIO.title);
  const { episode } = await nextUntil(page, 'vote');
  expect((await act(page, setFsync(100_000))).keptBranch).toBeUndefined();
  expect(stepOf(page)).toMatchObject({ kind: 'input', episode });
  expect(await report(page)).toMatchObject(SLOW_STORY_WRITE);
  await nextUntil(page, 'crash');
});

it.each([1, 4, 9])('elects n1 at the first attempt in a new cluster of %i', async (nodes) => {
  const page = await open('cluster 3 clients=0');
  await page.request('open-config', { title: 'Resized', config: { ...page.frame.frame.config, nodes }, electsLeader: true });
  await runUntil(page, 'leader');
  expect(page.frame.frame.leader?.ballot.text).toBe('1.n1');
});

describe.each([
  ['story', 3],
  ['raft-story', 9],
])('the scenario %s', (id, firstInCi) => {
  const STRIDE = 12;

  eachByTier(
    it,
    { slow: (first) => first === firstInCi },
    Array.from({ length: STRIDE }, (_, i) => i),
  )(`can be finished after a dropped message and a setting at one step in ${STRIDE} from step %i`, async (first) => {
    const stepCount = await countStorySteps(id);
    for (let presses = first; presses < stepCount; presses += STRIDE) {
      const page = await openStory(id);
      for (let i = 0; i < presses; i++) await page.request('show-step', { to: 'next' });
      const arrived = stepOf(page)?.messages?.find(({ fate, from, to }) => fate === 'arrived' && from !== to);
      if (arrived !== undefined) await act(page, { kind: 'drop', flight: arrived.id });
      const previewed = await preview(page, 100_000);
      await act(page, setFsync(100_000));
      expect([previewed, await report(page)], `step ${presses}`).toMatchObject([SLOW_STORY_WRITE, SLOW_STORY_WRITE]);
      await finishStory(page);
      expect([presses, storyOf(page).status, page.frame.frame.config.syncMicros]).toEqual([presses, 'finished', 100_000]);
    }
  });
});
