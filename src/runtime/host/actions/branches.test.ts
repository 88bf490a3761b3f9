// Tests comparing, removing and restoring branches, and saving them to storage and traces.
import { describe, expect, it } from 'vitest';
import type { ComparedRun, Pair } from '../../../core/compare/comparison.ts';
import { HostTestPage, TEST_SCENARIO } from '../testing.ts';

const CALM = `${TEST_SCENARIO}run until leader\n`;

/** Creates a run and a branch, forked at about event 200, in which the leader crashes. */
async function forked(): Promise<{ page: HostTestPage; ids: readonly [number, number]; fork: number }> {
  const page = await HostTestPage.open(undefined, { fallback: { title: 'Calm', scenario: CALM } });
  await page.request('run-until', { condition: 'acknowledged 6', speed: null });
  const fork = page.run.tipEvent - 60;
  await page.request('seek', { event: fork });
  const leader = (await frameOf(page)).leader!.node;
  const { forked: second } = await page.request('input', { input: { kind: 'crash', node: leader } });
  await page.request('run-until', { condition: 'leader', speed: null });
  return { page, ids: [page.run.branches[0]!.id, second!], fork };
}

async function frameOf(page: HostTestPage): Promise<HostTestPage['frame']['frame']> {
  await page.advance(100);
  return page.frame.frame;
}

const compare = (page: HostTestPage, branches: readonly [number, number]): Promise<Pair<ComparedRun>> =>
  page.request('compared-branches', { branches });

it('gives a comparison the name, inputs and end of each branch', async () => {
  const { page, ids, fork } = await forked();
  const [first, second] = await compare(page, ids);
  expect(first).toMatchObject({ name: 'First run', run: { events: page.run.branches[0]!.tipEvent } });
  expect(second).toMatchObject({ name: expect.stringMatching(/^Crash n\d$/), run: { events: page.run.tipEvent } });
  expect(second.run.journal).toMatchObject([...first.run.journal, { event: fork, input: { kind: 'crash' } }]);
  await expect(compare(page, [ids[0], 99])).rejects.toThrow('There is no branch 99.');
});

describe('removing branches', () => {
  it('removes descendants too, and restores them unchanged in memory and in storage', async () => {
    const { page, ids } = await forked();
    await page.request('seek', { event: page.run.tipEvent - 5 });
    await page.request('input', { input: { kind: 'heal' } });
    await page.request('step', { unit: 'commit', direction: 1 });
    const branches = page.run.branches;
    const tip = await page.request('digest');
    expect(branches.map((b) => [b.parent, b.did !== '', b.acts])).toEqual([
      [null, false, 0],
      [1, true, 1],
      [2, true, 1],
    ]);
    expect(await page.request('remove-branch', { branch: ids[1] })).toEqual({ removed: 2 });
    expect(page.run.branches.map((b) => [b.id, b.current])).toEqual([[1, true]]);
    await expect(page.request('remove-branch', { branch: 1 })).rejects.toThrow(/is the first branch/);
    await page.request('restore-branches');
    expect(page.run.branches.map((b) => ({ ...b, current: false }))).toEqual(branches.map((b) => ({ ...b, current: false })));
    await expect(page.request('restore-branches')).rejects.toThrow('There is no deleted branch to restore.');
    page.kill();
    const again = await HostTestPage.open(page.device);
    expect(again.notices).toEqual([]);
    await again.request('switch-branch', { branch: 3 });
    expect(await again.request('digest')).toEqual(tip);
  });

  it('preserves branch names, forks and actions exactly in a trace', async () => {
    const { page, ids } = await forked();
    await page.request('rename-branch', { branch: ids[1], name: 'Without its leader' });
    const { text } = await page.request('save');
    const compared = await compare(page, ids);
    const other = await HostTestPage.open();
    expect(await other.request('open-trace', { name: 'x', text })).toEqual({ note: null });
    expect(other.run.branches).toEqual(page.run.branches);
    expect(await compare(other, ids)).toEqual(compared);
  });
});
