// @module-tag slow
// Membership changes in the middle of the story.
import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../base/index.ts';
import type { SimulationInput } from '../../../core/sim/types.ts';
import type { HostTestPage } from '../testing.ts';
import { finishStory, openStory, pressNextUntil, storyOf } from './story-testing.ts';

const reconfigure = (members: readonly NodeId[]): SimulationInput => ({ kind: 'reconfigure', members, policy: 'alpha-window' });

async function openAfterWrites(id: string): Promise<HostTestPage> {
  const page = await openStory(id);
  await pressNextUntil(page, () => storyOf(page).current === 1 && storyOf(page).status === 'waiting');
  return page;
}

it('a join writes its 63 no-ops in one step and one column, and the story continues with four members', async () => {
  const page = await openAfterWrites('five-chapters');
  await page.request('input', { input: { kind: 'add-node' }, followedBy: [reconfigure([1, 2, 3, 4])] });
  const ranges = new Set<string>();
  const steps = await pressNextUntil(page, () => {
    const range = page.frame.frame.board!.foldedLog?.noOpRange;
    if (range !== undefined) ranges.add(`${range.first}–${range.last}`);
    return false;
  });
  expect(steps.filter(({ kind }) => kind === 'window').map(({ slots }) => slots?.length)).toEqual([63]);
  expect([...ranges]).toEqual(['5–67']);
  expect(steps.length).toBeLessThan(16);
  await finishStory(page);
  expect([storyOf(page).status, page.frame.frame.members]).toEqual(['finished', [1, 2, 3, 4]]);
});

it.each(['five-chapters', 'raft-five-chapters'])('%s offers to go back when two members are left', async (id) => {
  const page = await openAfterWrites(id);
  await page.request('input', { input: reconfigure([2, 3]) });
  await pressNextUntil(page);
  expect(page.frame.frame.members).toEqual([2, 3]);
  expect(await page.request('continue-story')).toMatchObject({ unapproved: [{ kind: 'rewind' }] });
});

describe.each(['five-chapters', 'raft-five-chapters'])('in %s, a join is in effect', (id) => {
  const join = (page: HostTestPage): Promise<unknown> =>
    page.request('input', { input: { kind: 'add-node' }, followedBy: [reconfigure([1, 2, 3, 4])] });

  it('before the chapter that it has interrupted ends', async () => {
    const page = await openStory(id);
    await pressNextUntil(page, () => page.frame.frame.answers.length === 3);
    await join(page);
    await pressNextUntil(page, () => page.frame.frame.board!.step?.kind === 'summary');
    expect(page.frame.frame.members).toEqual([1, 2, 3, 4]);
  });

  it('before the next chapter crashes the leader', async () => {
    const page = await openAfterWrites(id);
    await join(page);
    await page.request('continue-story');
    await pressNextUntil(page, () => page.frame.frame.nodes.some(({ status }) => status === 'crashed'));
    expect(page.frame.frame.members).toEqual([1, 2, 3, 4]);
  });
});
