// A fault stays until the user repairs it, or agrees that a demonstration does.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import type { SimulationInput } from '../../../core/sim/types.ts';
import type { Step } from '../../../core/view/board/step.ts';
import { openStory, pressNextUntil, stepOf, storyOf } from './story-testing.ts';
import type { HostTestPage } from '../testing.ts';

const goTo = (page: HostTestPage, kind: Step['kind']) => pressNextUntil(page, (step) => step.kind === kind);
const kindsOf = (steps: readonly Step[]) => steps.map(({ kind }) => kind);
const listDown = (page: HostTestPage) => page.frame.frame.nodes.filter(({ status }) => status !== 'up').map(({ id }) => id);
const crash = (node: number) => ({ kind: 'crash', node }) as const;
const restart = (node: number) => ({ kind: 'restart', node }) as const;

async function openWith(id: string, ...inputs: SimulationInput[]) {
  const page = await openStory(id);
  await goTo(page, 'summary');
  for (const input of inputs) await page.request('input', { input });
  return page;
}

describe.each(['story', 'raft-story'])('in %s', (id) => {
  eachByTier(it, { slow: id === 'story' ? 'all' : 1 }, [{ down: [2, 3] }, { down: [1, 2] }, { down: [1, 2, 3] }])(
    'a write waits while the nodes $down are down, until the user restarts them',
    async ({ down }) => {
      const page = await openWith(id, ...down.map(crash));
      await page.request('run-script', { script: 'send' });
      expect(stepOf(page).sentences.join(' ')).toMatch(/cannot complete a write|no new write can complete/);
      expect(kindsOf(await pressNextUntil(page))).not.toContain('answered');
      expect(listDown(page)).toEqual(down);
      for (const node of down.slice(1)) await page.request('input', { input: restart(node) });
      expect(kindsOf(await goTo(page, 'summary'))).toContain('answered');
    },
  );

  it('Crash the leader takes the last majority away, and then says why no leader follows', async () => {
    const page = await openWith(id, crash(3));
    await page.request('run-script', { script: 'crash-leader' });
    expect(listDown(page)).toEqual([1, 3]);
    await expect(page.request('run-script', { script: 'crash-leader' })).rejects.toThrow('needs 2 of the 3 nodes. Only 1 is running');
  });

  it('Crash the leader waits for an election that can succeed, even if the user sends meanwhile', async () => {
    const page = await openWith(id, crash(1), restart(1));
    expect((await page.request('run-script', { script: 'crash-leader' })).preparation?.kind).toBe('waiting-crash');
    await page.request('run-script', { script: 'send' });
    expect(kindsOf(await pressNextUntil(page)).join()).toMatch(/elected.*crash/);
    expect(listDown(page)).toHaveLength(1);
  });

  it('a chapter that continues after a fault says which command it sends itself', async () => {
    const page = await openStory(id);
    await page.request('run-script', { script: 'send', asChapter: true });
    await page.request('input', { input: crash(3) });
    await page.request('run-script', { script: 'send' });
    const sentences = [stepOf(page), ...(await pressNextUntil(page, ({ kind }) => kind === 'summary'))]
      .filter(({ kind }) => kind === 'request')
      .map((step) => step.sentences.includes('The story continues, and sends this command for you.'));
    expect(sentences).toEqual([false, true, true, true]);
  });

  it.each(['gap', 'checkpoint'] as const)('the demonstration %s changes nothing until the user agrees', async (script) => {
    const page = await openWith(id, crash(3));
    const before = await page.request('digest');
    const { unapproved } = await page.request('run-script', { script });
    expect([unapproved, await page.request('digest')]).toEqual([[restart(3)], before]);
    await page.request('run-script', { script, approved: unapproved });
    await goTo(page, 'summary');
    expect(listDown(page)).not.toContain(3);
  });

  it('consent covers no later fault', async () => {
    const page = await openWith(id, crash(3), crash(2));
    expect((await page.request('run-script', { script: 'gap', approved: [restart(3)] })).unapproved).toEqual([restart(2), restart(3)]);
  });

  it('Back to the story asks before it restarts a leader that the user has crashed', async () => {
    const page = await openWith(id);
    await goTo(page, 'summary');
    await page.request('run-script', { script: 'crash-leader' });
    expect((await pressNextUntil(page)).at(-1)!.headline).toContain('The run has settled');
    expect((await page.request('continue-story')).unapproved).toEqual([restart(1)]);
  });

  it('a node gets the write and the read that are sent to it', async () => {
    const page = await openWith(id);
    await page.request('run-script', { script: 'send', command: { to: 3, kind: 'write' } });
    expect(stepOf(page).headline).toBe('You send x=1 to n3.');
    await page.request('run-script', { script: 'send', command: { to: 2, kind: 'read' } });
    expect(stepOf(page).headline).toBe('You send a read of x to n2.');
  });

  it('a chapter has no fixed caption after a fault', async () => {
    const page = await openStory(id);
    await goTo(page, 'elected');
    for (const node of [2, 3]) await page.request('input', { input: crash(node) });
    expect((await pressNextUntil(page)).filter(({ asserts }) => asserts !== undefined)).toEqual([]);
  });
});

describe('Make a gap', () => {
  it('has the story’s captions and keeps chapter 1, even as the first action', async () => {
    const page = await openStory('story');
    await page.request('run-script', { script: 'gap' });
    expect((await goTo(page, 'fill')).length).toBeLessThan(9);
    expect(stepOf(page).sentences[0]).toContain('does nothing');
    expect(storyOf(page).chapters[0]!.first).not.toBeNull();
  });

  it('ends without a no-op if the old leader returns with its vote', async () => {
    const page = await openStory('story');
    await goTo(page, 'gap');
    await goTo(page, 'crash');
    const { id: node } = page.frame.frame.nodes.find(({ status }) => status === 'crashed')!;
    for (const input of [restart(node), { kind: 'campaign', node } as const]) await page.request('input', { input });
    expect(kindsOf(await goTo(page, 'summary'))).not.toContain('fill');
    expect(stepOf(page).headline).not.toContain('no-op');
    expect(storyOf(page)).toMatchObject({ status: 'detour', next: 4 });
  });

  it('leaves the client waiting if the new leader skips the no-op', async () => {
    const page = await openWith('story', { kind: 'break-rule', name: 'skip-no-op' });
    await page.request('run-script', { script: 'gap' });
    expect(kindsOf(await goTo(page, 'summary'))).not.toContain('answered');
    expect(stepOf(page).sentences.join(' ')).toContain('no reply');
  });

  it('reaches a violation if nodes apply past a gap', async () => {
    const page = await openWith('story', { kind: 'break-rule', name: 'apply-past-gap' });
    await page.request('run-script', { script: 'gap' });
    expect((await pressNextUntil(page)).map(({ kind }) => kind)).toContain('violation');
  });
});
