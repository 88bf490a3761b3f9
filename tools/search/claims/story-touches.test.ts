// Touches both stories at every step. Each story must still reach its end, and the checker must confirm every claim on the way.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../src/base/tier-testing.ts';
import { assert, makeRandomStream, pickRandom, randomBelow, type RandomStream } from '../../../src/base/index.ts';
import { propertySeeds } from '../../../src/base/seed-testing.ts';
import { collectBranchInputs } from '../../../src/core/history/run.ts';
import { SCRIPT_IDS } from '../../../src/core/sim/script-mark.ts';
import type { SimulationInput } from '../../../src/core/sim/types.ts';
import { readTrace } from '../../../src/core/trace/trace-file.ts';
import type { Frame } from '../../../src/core/view/frame.ts';
import { finishStory, openStory, pressNextUntil, stepOf, storyOf } from '../../../src/runtime/host/story-testing.ts';
import type { HostTestPage } from '../../../src/runtime/host/testing.ts';
import { checkRun } from './check-run.ts';

function drawInput(stream: RandomStream, { nodes, flights }: Frame): SimulationInput {
  const { id: node, status } = pickRandom(stream, nodes);
  const micros = pickRandom(stream, [100, 20_000, 100_000, 500_000]);
  const inputs: SimulationInput[] = [
    { kind: 'set', field: 'syncMicros', value: micros },
    { kind: 'set-node-sync', node, micros },
    { kind: status === 'crashed' ? 'restart' : 'crash', node },
    { kind: 'partition', groups: [[node], nodes.map(({ id }) => id).filter((id) => id !== node)] },
    { kind: 'power-failure' },
  ];
  if (status === 'up') inputs.push({ kind: 'campaign', node }, { kind: 'pause', node }, { kind: 'checkpoint', node });
  if (flights.length > 0) {
    const flight = pickRandom(stream, flights).id;
    inputs.push({ kind: 'drop', flight }, { kind: 'duplicate', flight }, { kind: 'delay', flight, byMicros: micros });
  }
  return pickRandom(stream, inputs);
}

/** Drops a message that has just arrived from another node, or moves the fsync slider. */
async function touchWithRewind(page: HostTestPage, stream: RandomStream): Promise<void> {
  const { event, board } = page.frame.frame;
  const arrived = board?.step?.messages?.find(({ fate, from, to }) => fate === 'arrived' && from !== to);
  const inputs: SimulationInput[] = [{ kind: 'set', field: 'syncMicros', value: pickRandom(stream, [100, 20_000, 100_000]) }];
  if (arrived !== undefined) inputs.push({ kind: 'drop', flight: arrived.id });
  await page.request('input', { input: pickRandom(stream, inputs), rewindFrom: event });
}

async function touch(page: HostTestPage, stream: RandomStream): Promise<void> {
  const choice = randomBelow(stream, 13);
  if (choice === 0) await page.request('undo');
  else if (choice === 1) await page.request('show-step', { to: 'previous' });
  else if (choice < 4) await page.request('run-script', { script: pickRandom(stream, SCRIPT_IDS) });
  else if (choice === 12)
    await page.request('run-script', {
      script: pickRandom(stream, ['send', 'crash-leader', 'gap', 'checkpoint'] as const),
      asChapter: true,
    });
  else if (choice < 6) await touchWithRewind(page, stream);
  else {
    const input = drawInput(stream, page.frame.frame);
    await page.request('input', { input }).then(
      () => expect(stepOf(page), `the step of ${JSON.stringify(input)}`).not.toBeNull(),
      (error: Error) => expect(error.message).toContain('cannot take a'),
    );
  }
}

async function listRejectedClaims(page: HostTestPage): Promise<string[]> {
  const file = readTrace((await page.request('save')).text);
  assert(file.ok, 'the saved story opens', file);
  const { run } = file.value;
  const { rejected } = checkRun({ header: run.header, journal: collectBranchInputs(run, run.current), events: page.run.tipEvent });
  return rejected.map(({ explanation, ...rejection }) => `${explanation.text} ${JSON.stringify(rejection)}`);
}

describe.each(['story', 'raft-story'])('random touches in %s', (id) => {
  const cases = propertySeeds(6).flatMap((seed) => [1, 2, 3].map((first) => ({ seed, first })));
  eachByTier(
    it,
    { slow: 1 },
    cases,
  )('leave a true story that can be finished: seed $seed, every third step from $first', async ({ seed, first }) => {
    const { length } = await pressNextUntil(await openStory(id));
    for (let position = first - 1; position <= length; position += 3) {
      const stream = makeRandomStream(seed, `touches ${position}`);
      const page = await openStory(id);
      for (let i = 0; i < position; i++) await page.request('show-step', { to: 'next' });
      for (let touches = 1 + randomBelow(stream, 4); touches > 0; touches--) {
        await touch(page, stream);
        for (let presses = randomBelow(stream, 3); presses > 0; presses--) await page.request('show-step', { to: 'next' });
      }
      await finishStory(page);
      expect([storyOf(page).status, await listRejectedClaims(page)], `touched at step ${position}`).toEqual(['finished', []]);
    }
  });
});
