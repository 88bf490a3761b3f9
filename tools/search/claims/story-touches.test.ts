// Touches both stories at every step, and plays freely in both protocols. No touch may remove an executed event from the displayed history
// unless it says so, no fault may be undone without consent, each story must still reach its end, and the checker must confirm every
// caption at the states under which it is shown.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../src/base/tier-testing.ts';
import { assert, formatDuration, makeRandomStream, pickRandom, randomBelow, type RandomStream } from '../../../src/base/index.ts';
import { propertySeeds } from '../../../src/base/seed-testing.ts';
import { collectBranchInputs } from '../../../src/core/history/run.ts';
import { SCRIPT_IDS, type ScriptId } from '../../../src/core/sim/script-mark.ts';
import type { SimulationInput } from '../../../src/core/sim/types.ts';
import { readTrace } from '../../../src/core/trace/trace-file.ts';
import type { Frame } from '../../../src/core/view/frame.ts';
import {
  countStorySteps,
  finishStory,
  openStory,
  pressNextUntil,
  stepOf,
  storyOf,
} from '../../../src/runtime/host/actions/story-testing.ts';
import { HostTestPage } from '../../../src/runtime/host/testing.ts';
import { checkRun, type RunResult, listFalseCaptions } from './check-run.ts';

function drawInput(stream: RandomStream, { nodes, flights, cuts }: Frame): SimulationInput {
  const { id: node, status } = pickRandom(stream, nodes);
  const micros = pickRandom(stream, [100, 20_000, 100_000, 500_000]);
  const inputs: SimulationInput[] = [
    { kind: status === 'crashed' ? 'restart' : 'crash', node },
    { kind: 'partition', groups: [[node], nodes.map(({ id }) => id).filter((id) => id !== node)] },
    { kind: 'power-failure' },
  ];
  if (cuts.length > 0) inputs.push({ kind: 'heal' }, { kind: 'heal' });
  if (status === 'up') inputs.push({ kind: 'campaign', node }, { kind: 'pause', node }, { kind: 'checkpoint', node });
  if (flights.length > 0) {
    const flight = pickRandom(stream, flights).id;
    inputs.push({ kind: 'drop', flight }, { kind: 'duplicate', flight }, { kind: 'delay', flight, byMicros: micros });
  }
  return pickRandom(stream, inputs);
}

/** Moves the fsync slider, or changes the speed of one disk. The caption and the figure beside the slider must give the same time. */
async function changeDiskSpeed(page: HostTestPage, stream: RandomStream): Promise<void> {
  const { event, nodes } = page.frame.frame;
  const isAtTip = event === page.run.tipEvent;
  const micros = pickRandom(stream, [100, 20_000, 100_000, 500_000]);
  const input = pickRandom<SimulationInput>(stream, [
    { kind: 'set', field: 'syncMicros', value: micros },
    { kind: 'set-node-sync', node: pickRandom(stream, nodes).id, micros },
  ]);
  const { keptBranch } = await page.request('input', { input, splices: true });
  if (isAtTip) expect(keptBranch, 'the notice at the tip').toBeUndefined();
  const trial = stepOf(page).claims.find((claim) => claim.kind === 'write-trial');
  assert(trial !== undefined, 'the caption says what follows from the setting', stepOf(page).headline);
  const figure = await page.request('write-time', { preview: null });
  if (trial.result.outcome === 'no-reply') expect(figure).toEqual(trial.result);
  if (trial.result.outcome === 'timed')
    expect(figure?.outcome === 'timed' && formatDuration(figure.micros)).toBe(formatDuration(trial.result.after));
}

/** Returns whether the reply says that the run went back. */
async function dropArrivedMessage(page: HostTestPage): Promise<boolean> {
  const arrived = page.frame.frame.board?.step?.messages?.find(({ fate, from, to }) => fate === 'arrived' && from !== to);
  if (arrived === undefined) return false;
  return (await page.request('input', { input: { kind: 'drop', flight: arrived.id }, splices: true })).wentBack === true;
}

/** Each event depends on all earlier ones, so the last few stand for the whole history. */
const COMPARED_EVENTS = 20;

async function readHistory(page: HostTestPage, end: number): Promise<string[]> {
  const from = Math.max(0, end - COMPARED_EVENTS);
  const events = end === 0 ? [] : await page.request('events', { from, count: end - from });
  return events.filter(({ event }) => event < page.frame.frame.event).map(({ event, at, text }) => `${event} ${at} ${text}`);
}

const listFaults = ({ nodes, cuts, config }: Frame): string[] => [
  ...nodes.flatMap(({ id, status }) => (status === 'up' ? [] : [`n${id} ${status}`])),
  ...cuts.map((cut) => `cut ${cut.join()}`),
  ...config.nodeSyncMicros.flatMap((micros, i) => (micros === null ? [] : [`fsync n${i + 1} ${micros}`])),
  `fsync ${config.syncMicros}`,
];

/** A user who knows their faults only from the picture, and never agrees to a repair. */
class Student {
  private faults: string[] = [];
  private readonly page: HostTestPage;
  private readonly stream: RandomStream;

  constructor(page: HostTestPage, stream: RandomStream) {
    this.page = page;
    this.stream = stream;
  }

  pressNext(): Promise<void> {
    return this.act(() => this.page.request('show-step', { to: 'next' }));
  }

  touch(): Promise<void> {
    const { page, stream } = this;
    const choice = randomBelow(stream, 18);
    if (choice === 0) return this.act(() => page.request('undo'), { goesBack: true });
    if (choice === 1) return this.act(() => page.request('show-step', { to: 'previous' }), { goesBack: true });
    if (choice === 2 && page.frame.frame.board!.story !== undefined)
      return this.act(() =>
        page
          .request('run-script', { script: pickRandom(stream, ['send', 'crash-leader', 'gap', 'checkpoint'] as const), asChapter: true })
          .catch((error: Error) => expect(error.message).toContain('already under way')),
      );
    if (choice === 3) {
      const command = { to: 1 + randomBelow(stream, 3), kind: pickRandom(stream, ['write', 'read'] as const) };
      return this.act(() => page.request('run-script', { script: 'send', command }));
    }
    if (choice < 8) return this.pressButton(pickRandom(stream, SCRIPT_IDS));
    if (choice === 8) return this.act(() => dropArrivedMessage(page), { mayRepair: true });
    if (choice < 12) return this.act(() => changeDiskSpeed(page, stream), { mayRepair: true, causesFaults: true });
    const input = drawInput(stream, page.frame.frame);
    const apply = (): Promise<void> =>
      page.request('input', { input }).then(
        () => expect(stepOf(page), `the step of ${JSON.stringify(input)}`).not.toBeNull(),
        (error: Error) => expect(error.message).toContain('cannot take a'),
      );
    return this.act(apply, { mayRepair: true, causesFaults: true });
  }

  private async pressButton(script: ScriptId): Promise<void> {
    const { page } = this;
    const hasLeader = page.frame.frame.nodes.some(({ role, status }) => role === 'leader' && status === 'up');
    const press = (): Promise<unknown> =>
      page
        .request('run-script', { script })
        .catch((error: Error) => expect(error.message).toMatch(/^There is no leader|already (cut off|under way)/));
    // A paused leader that is crashed is no longer paused.
    await this.act(press, {
      causesFaults: script === 'crash-leader' || script === 'partition',
      mayRepair: script === 'crash-leader' && page.frame.frame.nodes.some(({ role, status }) => role === 'leader' && status === 'paused'),
    });
    if (script === 'send') expect(stepOf(page).kind).toBe('request');
    if (script === 'crash-leader' && hasLeader) expect(stepOf(page).kind).toBe('crash');
  }

  /** An action that resolves to true has told the user that it went back. */
  private async act(action: () => Promise<unknown>, { mayRepair = false, causesFaults = false, goesBack = false } = {}): Promise<void> {
    const { page } = this;
    const { event } = page.frame.frame;
    const [before, history] = [listFaults(page.frame.frame), await readHistory(page, event)];
    const wentBack = (await action()) === true || goesBack;
    const after = listFaults(page.frame.frame);
    if (!wentBack) expect(await readHistory(page, event), stepOf(page)?.headline).toEqual(history);
    if (!wentBack && !mayRepair) expect(after, stepOf(page)?.headline).toEqual(expect.arrayContaining(this.faults));
    this.faults = after.filter((fault) => this.faults.includes(fault) || (causesFaults && !before.includes(fault)));
  }
}

async function checkPage(page: HostTestPage): Promise<RunResult> {
  const file = readTrace((await page.request('save')).text);
  assert(file.ok, 'the saved story opens', file);
  const { run } = file.value;
  return checkRun({ header: run.header, journal: collectBranchInputs(run, run.current), events: page.run.tipEvent });
}

async function listRejectedClaims(page: HostTestPage): Promise<string[]> {
  const { rejected, record } = await checkPage(page);
  return [
    ...rejected.map(({ explanation, ...rejection }) => `${explanation.text} ${JSON.stringify(rejection)}`),
    ...listFalseCaptions(record),
  ];
}

it.each(['story', 'raft-story', 'late-proposer'])('the undisturbed %s has only true captions', async (id) => {
  const page = await openStory(id);
  await pressNextUntil(page);
  const { record } = await checkPage(page);
  expect(listFalseCaptions(record)).toEqual([]);
});

/** Divides each seed's steps among `stride` tests. The test that starts in the middle of the stride comes first. */
const listSweeps = (seedCount: number, stride: number): { seed: number; first: number; stride: number }[] =>
  propertySeeds(seedCount).flatMap((seed) =>
    Array.from({ length: stride }, (_, i) => ({ seed, first: (stride / 2 + i) % stride, stride })),
  );

describe.each(['one-phase', 'late-proposer', 'livelock'])('random touches in %s', (id) => {
  eachByTier(
    it,
    { slow: 1 },
    listSweeps(8, 8),
  )('leave only true captions: seed $seed, one step in $stride from step $first', async ({ seed, first, stride }) => {
    const length = await countStorySteps(id);
    for (let position = first; position <= length; position += stride) {
      const stream = makeRandomStream(seed, `touches ${position}`);
      const page = await openStory(id);
      for (let i = 0; i < position; i++) await page.request('show-step', { to: 'next' });
      const inputs: SimulationInput[] = [
        ...page.frame.frame.flights.map(({ id: flight }) => ({ kind: 'drop', flight }) as const),
        { kind: 'crash', node: 1 + randomBelow(stream, 4) },
        { kind: 'set', field: 'backoff', value: true },
      ];
      for (const input of [...inputs.filter(() => randomBelow(stream, 2) === 0), { kind: 'propose', node: 5, value: 'milk' } as const])
        await page.request('input', { input }).catch((error: Error) => expect.soft(error.message).toMatch(/violat|is down already/));
      let presses = 0;
      await pressNextUntil(page, () => ++presses === 40);
      expect.soft(await listRejectedClaims(page), `touched at step ${position}`).toEqual([]);
    }
  });
});

describe.each(['story', 'raft-story'])('random touches in %s', (id) => {
  eachByTier(
    it,
    { slow: 1 },
    listSweeps(6, 12),
  )('leave a true story that can be finished: seed $seed, one step in $stride from step $first', async ({ seed, first, stride }) => {
    const length = await countStorySteps(id);
    for (let position = first; position <= length; position += stride) {
      const stream = makeRandomStream(seed, `touches ${position}`);
      const page = await openStory(id);
      for (let i = 0; i < position; i++) await page.request('show-step', { to: 'next' });
      const student = new Student(page, stream);
      for (let touches = 1 + randomBelow(stream, 4); touches > 0; touches--) {
        await student.touch();
        for (let presses = touches === 1 ? 30 : randomBelow(stream, 3); presses > 0; presses--) await student.pressNext();
      }
      await finishStory(page);
      expect.soft([storyOf(page).status, await listRejectedClaims(page)], `touched at step ${position}`).toEqual(['finished', []]);
    }
  });
});

describe.each(['multi-paxos', 'raft'])('random touches in a cluster of %s', (protocol) => {
  eachByTier(
    it,
    { slow: 1 },
    propertySeeds(60),
  )('keep the history, and leave only true captions: seed %i', async (seed) => {
    const stream = makeRandomStream(seed, 'touches');
    const scenario = `cluster ${pickRandom(stream, [3, 3, 5])} seed=${seed} clients=0 protocol=${protocol}\nrun until leader`;
    const page = await HostTestPage.open(undefined, { fallback: { title: 'A cluster', scenario } });
    await page.request('board', { view: 'both' });
    const student = new Student(page, stream);
    for (let touches = 0; touches < 12; touches++) {
      await student.touch();
      for (let presses = randomBelow(stream, 5); presses > 0; presses--) await student.pressNext();
    }
    expect(await listRejectedClaims(page)).toEqual([]);
  });
});
