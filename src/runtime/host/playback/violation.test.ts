// A violation is a step: Play pauses there once, and every further move or action goes on.
import { describe, expect, it } from 'vitest';
import { mayHaveNextStep } from '../../../core/view/board/sequence.ts';
import { isRunPlayedOut } from '../../../core/view/played-out.ts';
import { FakeBrowserStorage, HostTestPage, PAINT_WAIT_MS } from '../testing.ts';

const SETUP = 'cluster 3 seed=5 clients=0 pre-vote=no break=reply-early\ntimeout n1\nrun until leader n1\nrun 40ms\n';
const STOPPING = `${SETUP}open here\ncommand x=7 to n1\nrun 30ms\n`;
const GOING_ON = `${SETUP}go on\nopen here\ncommand x=7 to n1\nrun 30ms\ncrash n1\n`;

async function open(scenario: string, device = new FakeBrowserStorage()): Promise<HostTestPage> {
  const page = await HostTestPage.open(device, { fallback: { title: 'Broken', scenario } });
  await page.request('board', { view: 'cluster' });
  return page;
}

async function shownKind(page: HostTestPage): Promise<string | undefined> {
  await page.advance(PAINT_WAIT_MS);
  return page.frame.frame.board?.step?.kind;
}

async function openAtViolation(scenario = STOPPING, device?: FakeBrowserStorage): Promise<HostTestPage> {
  const page = await open(scenario, device);
  while ((await shownKind(page)) !== 'violation') expect(await page.request('show-step', { to: 'next' })).toEqual({ moved: true });
  return page;
}

async function countGoOn(page: HostTestPage): Promise<number> {
  const { text } = await page.request('save');
  return text.split('"go-on"').length - 1;
}

const crash = { kind: 'crash', node: 2, keeps: 0 } as const;

describe('at a violation', () => {
  it.each<[string, (page: HostTestPage) => Promise<unknown>]>([
    ['Next', (page) => page.request('show-step', { to: 'next' })],
    ['a step by one event', (page) => page.request('step', { unit: 'event', direction: 1 })],
    ['a step by one message', (page) => page.request('step', { unit: 'message', direction: 1 })],
    ['Run until', (page) => page.request('run-until', { condition: 'acknowledged x=7', speed: null })],
    ['Play', (page) => page.request('play', { speed: 1 }).then(() => page.advance(50))],
  ])('%s goes on, and is not the user’s work', async (_, move) => {
    const device = new FakeBrowserStorage();
    const page = await openAtViolation(STOPPING, device);
    await move(page);
    await page.request('pause');
    await page.advance(PAINT_WAIT_MS);
    expect(page.frame.frame.wentOn).toBe(true);
    expect([page.run.acts, page.run.canUndo, page.run.branches.length, await countGoOn(page)]).toEqual([0, false, 1, 1]);
    const { digest } = await page.request('digest');
    page.kill();
    expect(await (await HostTestPage.open(device)).request('digest')).toMatchObject({ digest });
  });

  it('Next shows what the cluster does next, and the same step after Back', async () => {
    const page = await openAtViolation();
    await page.request('show-step', { to: 'next' });
    const kind = await shownKind(page);
    expect([undefined, 'input']).not.toContain(kind);
    await page.request('show-step', { to: 'previous' });
    expect(await shownKind(page)).toBe('violation');
    await page.request('show-step', { to: 'next' });
    expect([await shownKind(page), page.run.branches.length, await countGoOn(page)]).toEqual([kind, 1, 1]);
  });

  it.each<[string, (page: HostTestPage) => Promise<unknown>]>([
    ['an input', (page) => page.request('input', { input: crash })],
    ['a spliced input', (page) => page.request('input', { input: crash, splices: true })],
    ['an action button', (page) => page.request('run-script', { script: 'crash-leader' })],
  ])('%s goes on, also after Back, and Undo reverts only that action', async (_, act) => {
    const page = await openAtViolation();
    const { event } = page.frame.frame;
    const countCrashed = (): number => page.frame.frame.nodes.filter(({ status }) => status === 'crashed').length;
    for (const acts of [1, 2]) {
      await page.request('seek', { event });
      await act(page);
      await page.advance(PAINT_WAIT_MS);
      expect([countCrashed(), page.run.acts, page.run.branches.length, await countGoOn(page)]).toEqual([1, acts, acts, 1]);
    }
    expect((await page.request('undo')).undone).toMatch(/^Crash n\d$/);
    await page.advance(PAINT_WAIT_MS);
    expect(countCrashed()).toBe(0);
  });

  it('Undo reverts the action that has led to it, although the run has gone on', async () => {
    const page = await open(SETUP);
    await page.request('run-script', { script: 'send' });
    await page.request('run-until', { condition: 'violation', speed: null });
    await page.request('step', { unit: 'message', direction: 1 });
    expect((await page.request('undo')).undone).toMatch(/^Send/);
    await page.advance(PAINT_WAIT_MS);
    expect(page.frame.frame.violation).toBeNull();
  });

  it('a refused action and playback that starts by itself record nothing', async () => {
    const page = await openAtViolation();
    await expect(page.request('input', { input: { kind: 'restart', node: 2 } })).rejects.toThrow();
    await page.request('play', { speed: 1, mayStand: true });
    expect(await countGoOn(page)).toBe(0);
  });

  it('Next forks a lecture, and the student’s copy stays unchanged', async () => {
    const page = await openAtViolation();
    await page.request('store-lecture-end', { session: page.run.session });
    const readWork = (): Promise<unknown> => page.request('identify-work', { run: page.run.id });
    const [work, end] = [await readWork(), page.run.tipEvent];
    await page.request('show-step', { to: 'next' });
    await page.advance(PAINT_WAIT_MS);
    expect(page.run.branches).toMatchObject([{ tipEvent: end }, { forkEvent: end, current: true }]);
    expect(await readWork()).toEqual(work);
    await page.request('input', { input: crash });
    expect(await readWork()).not.toEqual(work);
  });

  it('a read-only run says why it ends', async () => {
    const device = new FakeBrowserStorage();
    await openAtViolation(STOPPING, device);
    device.ownsRun = false;
    const other = await open(STOPPING, device);
    await expect(other.request('show-step', { to: 'next' })).rejects.toThrow(/ends at this violation.*another tab/);
  });
});

it.each([
  ['stops there', STOPPING, null],
  ['stops there', STOPPING, 4],
  ['goes on', GOING_ON, null],
  ['goes on', GOING_ON, 4],
])('Play pauses once at the violation of a scenario that %s (%#)', async (_, scenario, tempo) => {
  const page = await open(scenario);
  const play = async (): Promise<void> => {
    await page.request('play', { speed: 0.1, tempo });
    await page.advance(tempo === null ? 600 : 6_000);
  };
  await play();
  expect([page.frame.playing, await shownKind(page)]).toEqual([false, 'violation']);
  const { event } = page.frame.frame;
  await play();
  expect([page.frame.playing, page.frame.frame.event > event + 1]).toEqual([true, true]);
  await page.request('pause');
});

it.each([STOPPING, GOING_ON])('a run is played out only after its violation (%#)', async (scenario) => {
  const page = await openAtViolation(scenario);
  expect(isRunPlayedOut(page.frame.frame)).toBe(false);
  while ((await shownKind(page)) !== 'summary') await page.request('show-step', { to: 'next' });
  expect(isRunPlayedOut(page.frame.frame)).toBe(true);
});

it('Next stays enabled if the violating event also does harm', async () => {
  const page = await openAtViolation('cluster 3 exact protocol=raft break=vote-twice\ncut n1 -> n3\ncut n3 -> n1\ntimeout n1\ntimeout n3');
  await page.request('show-step', { to: 'next' });
  expect([await shownKind(page), page.frame.frame.wentOn, mayHaveNextStep(page.frame.frame.board)]).toEqual(['harm', false, true]);
});

it('a spliced input keeps the inputs that follow the violation', async () => {
  const page = await open(GOING_ON);
  await page.request('seek', { event: 1 });
  await page.request('input', { input: { kind: 'set', field: 'syncMicros', value: 2_000 }, splices: true });
  await page.request('run-until', { condition: 'violation', speed: null });
  await page.request('run-until', { condition: `event ${page.run.tipEvent + 40}`, speed: null });
  await page.advance(PAINT_WAIT_MS);
  expect(page.frame.frame.nodes[0]!.status).toBe('crashed');
});
