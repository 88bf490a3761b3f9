// @module-tag slow
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { openStory, pressNextUntil, stepOf } from '../../../runtime/host/actions/story-testing.ts';
import type { HostTestPage } from '../../../runtime/host/testing.ts';
import type { Step } from '../../view/board/step.ts';
import { openSteppedScenario } from '../testing.ts';

const END = 1000;
const STAGES = ['propose', 'vote', 'acknowledgment-sent'];
const WRITE = ['request', ...STAGES, 'learned', 'answered'];
const kindsOf = (steps: readonly Step[]): string[] => steps.map(({ kind }) => kind);

describe.each(['multi-paxos', 'raft'])('the details of a write in %s', (protocol) => {
  function listSteps(...lines: string[]): Step[] {
    const scenario = [`cluster 3 exact protocol=${protocol}`, 'timeout n1', 'run 100ms', ...lines, 'run 300ms'];
    return [...openSteppedScenario(scenario.join('\n')).index.between(0, END, 'stepped')];
  }

  it('follow the other steps of their event, and repeat none', () => {
    const steps = listSteps('command a=1 to n1');
    const { event } = steps.find(({ kind }) => kind === 'acknowledgment-sent')!;
    expect(steps.filter((step) => step.event === event)).toMatchObject([
      { kind: 'chosen-unknown', index: 0 },
      { kind: 'acknowledgment-sent', index: 1, foldedInto: event },
    ]);
    expect(kindsOf(steps).filter((kind) => kind === 'vote')).toHaveLength(1);
  });

  it('include the proposal of every write of a burst', () => {
    const steps = listSteps(...Array.from({ length: 10 }, (_, i) => `command k${i}=1 to n1\nrun 1ms`));
    const slots = steps.flatMap(({ claims: [claim], slots }) => (claim!.kind === 'propose' && !claim!.isRecovery ? slots : []));
    expect(new Set(slots).size).toBe(10);
  });

  it('are absent for a read', () => {
    expect(kindsOf(listSteps('command get a to n1'))).not.toContain('acknowledgment-sent');
  });
});

async function stepThroughWrite(page: HostTestPage): Promise<Step[]> {
  await page.request('run-script', { script: 'send' });
  return [stepOf(page), ...(await pressNextUntil(page, ({ kind }) => kind === 'answered'))];
}

it('gives details to a write of the user in the middle of a scenario, and to none of the scenario’s', async () => {
  const page = await openStory('failover');
  const markers = await page.request('steps-between', { from: 0, to: END });
  expect(markers.filter(({ foldedInto, event }) => foldedInto === event)).toEqual([]);
  const { event, index } = markers.find(({ kind }) => kind === 'answered')!;
  await page.request('show-step', { to: { event, index } });
  expect(kindsOf(await stepThroughWrite(page))).toEqual(expect.arrayContaining(WRITE));
});

const endsChapter = ({ kind }: Step): boolean => kind === 'summary';

describe.each(['five-chapters', 'raft-five-chapters'])('Next and Back in %s', (id) => {
  eachByTier(
    it,
    { slow: 1 },
    [2, 10],
  )('stop at each part of %i writes after the chapter about a write', async (writes) => {
    const page = await openStory(id);
    await pressNextUntil(page, endsChapter);
    await pressNextUntil(page, endsChapter);
    for (let i = 0; i < writes; i++) {
      const steps = await stepThroughWrite(page);
      expect(kindsOf(steps)).toEqual(WRITE);
      for (const { event, index } of steps.slice(0, -1).reverse()) {
        await page.request('show-step', { to: 'previous' });
        expect(stepOf(page)).toMatchObject({ event, index });
      }
      await pressNextUntil(page, ({ kind }) => kind === 'answered');
    }
  });

  it('stop at each part of a write within a chapter', async () => {
    const page = await openStory(id);
    await pressNextUntil(page, ({ kind }) => kind === 'answered');
    expect(kindsOf(await stepThroughWrite(page)).filter((kind) => WRITE.includes(kind))).toEqual(WRITE);
  });

  it('stop at the recovery of a write whose leader crashes', async () => {
    const page = await openStory(id);
    await pressNextUntil(page, endsChapter);
    await pressNextUntil(page, endsChapter);
    await page.request('run-script', { script: 'send' });
    await pressNextUntil(page, ({ kind }) => kind === 'propose');
    await page.request('run-script', { script: 'crash-leader' });
    await pressNextUntil(page, ({ kind }) => kind === 'elected');
    const steps = await pressNextUntil(page, endsChapter);
    // A new Raft leader commits the write through a no-op, and does not send it again.
    const recovery = [...(id === 'five-chapters' ? ['adopt', ...STAGES] : ['propose']), 'learned', 'retry'];
    expect(kindsOf(steps).slice(0, recovery.length)).toEqual(recovery);
    expect(kindsOf(steps).slice(-3)).toEqual(['stored-reply', 'answered', 'summary']);
  });

  it('stop at no detail of the undisturbed story, and at each part of a write after it', async () => {
    const page = await openStory(id);
    expect((await pressNextUntil(page)).filter(({ foldedInto }) => foldedInto !== undefined)).toEqual([]);
    for (let i = 0; i < 2; i++) expect(kindsOf(await stepThroughWrite(page)).filter((kind) => WRITE.includes(kind))).toEqual(WRITE);
  });
});
