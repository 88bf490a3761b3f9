// @module-tag slow
import { describe, expect, it } from 'vitest';
import { listLoadInputs } from '../../../core/sim/config/client-load.ts';
import type { SimulationInput, WorldConfig } from '../../../core/sim/types.ts';
import type { EngineReplies } from '../protocol.ts';
import { continueWithConsent, finishStory, openStory, pressNextUntil, stepOf, storyOf } from './story-testing.ts';
import type { HostTestPage } from '../testing.ts';

const configOf = (page: HostTestPage): WorldConfig => page.frame.frame.config;
const set = (field: keyof WorldConfig, value: number | string): SimulationInput => ({ kind: 'set', field, value }) as SimulationInput;

function setLoad(page: HostTestPage, perSecond: number): Promise<EngineReplies['input']> {
  const [input, ...followedBy] = listLoadInputs(configOf(page), { clients: 3, load: 'open', openPerSecond: perSecond / 3, readPercent: 0 });
  return page.request('input', { input: input!, followedBy });
}

async function runFor(page: HostTestPage, micros: number): Promise<void> {
  const end = page.frame.frame.at + micros;
  await pressNextUntil(page, ({ at }) => at >= end);
}

async function openOverloaded(id: string, syncMicros = 10_000): Promise<HostTestPage> {
  const page = await openStory(id);
  await pressNextUntil(page, ({ kind }) => kind === 'summary');
  await page.request('input', { input: set('syncMicros', syncMicros) });
  await setLoad(page, 180);
  await page.request('input', { input: set('syncPolicy', 'each') });
  await runFor(page, 4_000_000);
  return page;
}

// Each overload takes a second or two to build up, so CI divides the cases between the protocols.
describe.each([
  { id: 'five-chapters', ciCases: [100_000, 'gap'] },
  { id: 'raft-five-chapters', ciCases: ['in place', 'crash-leader', 'checkpoint'] },
])('load in $id', ({ id, ciCases }) => {
  const tagsOf = (testCase: number | string): string[] => (ciCases.includes(testCase) ? [] : ['soak']);

  it('is one step and one action, and ends the running chapter', async () => {
    const page = await openStory(id);
    await page.request('show-step', { to: 'next' });
    await setLoad(page, 180);
    expect(stepOf(page)).toMatchObject({ kind: 'input', headline: 'The clients now send 180 writes per second.', sentences: [] });
    expect(page.frame.frame.board!.earlier.filter(({ kind }) => kind === 'input')).toEqual([]);
    expect(storyOf(page).status).toBe('detour');
    await page.request('undo');
    expect(configOf(page)).toMatchObject({ clients: 0, load: 'closed' });
    expect(storyOf(page).status).toBe('playing');
  });

  for (const micros of [10_000, 100_000])
    it(
      `asks to stop an overload with an fsync of ${micros} µs, and continues with the story’s captions`,
      { tags: tagsOf(micros) },
      async () => {
        const page = await openOverloaded(id, micros);
        expect(storyOf(page).status).toBe('detour');
        expect((await page.request('continue-story')).unapproved).toEqual([set('clients', 0), set('syncPolicy', 'group')]);
        await continueWithConsent(page);
        const steps = await pressNextUntil(page, ({ kind }) => kind === 'summary');
        expect(steps.filter(({ asserts }) => asserts !== undefined).length).toBeGreaterThan(2);
        await finishStory(page);
        expect(storyOf(page).status).toBe('finished');
        expect(configOf(page)).toMatchObject({ clients: 0, syncMicros: micros });
      },
    );

  it('changes the fsync latency of an overloaded cluster in place', { tags: tagsOf('in place') }, async () => {
    const page = await openOverloaded(id);
    const { event } = page.frame.frame;
    await page.request('run-script', { script: 'send' });
    const reply = await page.request('input', { input: set('syncMicros', 2_000), splices: true });
    expect([reply.forked, page.frame.frame.event]).toEqual([null, event + 2]);
    await runFor(page, 100_000);
    expect(await page.request('write-time', { preview: { syncMicros: 5_000 } })).toBeNull();
  });

  for (const script of ['send', 'crash-leader', 'partition'] as const)
    it(`keeps the load for the action ${script}`, { tags: tagsOf(script) }, async () => {
      const page = await openOverloaded(id);
      const { event } = page.frame.frame;
      expect((await page.request('run-script', { script })).unapproved).toBeUndefined();
      expect([configOf(page).clients, page.frame.frame.event, storyOf(page).status]).toEqual([3, event + 1, 'detour']);
    });

  for (const script of ['gap', 'checkpoint'] as const)
    it(`demonstrates a ${script} under overload, or asks to stop the load`, { tags: tagsOf(script) }, async () => {
      const page = await openOverloaded(id);
      const { unapproved = [] } = await page.request('run-script', { script });
      expect([[], [set('clients', 0), set('syncPolicy', 'group')]]).toContainEqual(unapproved);
      if (unapproved.length > 0) await page.request('run-script', { script, approved: unapproved });
      const lastKind = script === 'gap' ? 'elected' : 'restart';
      const steps = await pressNextUntil(page, ({ kind }) => kind === lastKind);
      expect(steps.at(-1)!.kind).toBe(lastKind);
    });
});
