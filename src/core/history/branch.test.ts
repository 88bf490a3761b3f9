import { describe, expect, it } from 'vitest';
import { findDivergingInput } from './branch.ts';
import { restoreDeletedBranches } from './restore.ts';
import { drainGenerator } from './searching.ts';
import {
  applyUserInput,
  makeNodeCrashInput,
  makeTestTimeline,
  advanceTimeline,
  referenceDigest,
  makeTwiceForkedTimeline,
} from './testing.ts';

describe('branches', () => {
  it('an action in the past creates a fork and preserves the original branch', { tags: ['slow'] }, () => {
    const t = makeTestTimeline();
    advanceTimeline(t, 2500);
    const old = t.live.world.digest();
    t.seek(1200);
    applyUserInput(t, makeNodeCrashInput(2));
    advanceTimeline(t, 900);
    expect([...t.branches.all()].map((b) => [b.name, b.parent?.id ?? null, b.forkEvent])).toEqual([
      ['First run', null, 0],
      ['crash', 1, 1200],
    ]);
    const forked = t.live.world.digest();
    expect(forked).toBe(referenceDigest(t, 2101));
    expect(t.switchTo(1).ok).toBe(true);
    expect(t.live.world.digest()).toBe(old);
    advanceTimeline(t, 100);
    t.switchTo(2);
    expect(t.live.world.digest()).toBe(forked);
    t.seek(700);
    expect(t.shown.world.digest()).toBe(referenceDigest(t, 700));
  });

  it('an action is applied at the requested time, but no later than the next event', () => {
    const t = makeTestTimeline();
    advanceTimeline(t, 500);
    const { at } = t.shown;
    const next = t.nextAt()!;
    const done = t.act({ kind: 'heal' }, at + 1_000_000_000);
    expect(done.ok && done.value.entries[0]!.at).toBe(next);
    expect(t.forward()!.happening.kind).toBe('input');
  });

  it('undo switches to a branch without the action, and undoing a fork returns to its parent', { tags: ['slow'] }, () => {
    const t = makeTestTimeline();
    advanceTimeline(t, 800);
    applyUserInput(t, makeNodeCrashInput(1));
    advanceTimeline(t, 800);
    const with1 = t.live.world.digest();
    const undone = t.undo();
    expect(undone.ok && undone.value[0]?.input).toEqual(makeNodeCrashInput(1));
    expect([t.current.name, t.shown.event, t.lastAction()]).toEqual(['Without “crash”', 800, []]);
    advanceTimeline(t, 50);
    expect(t.live.world.digest()).toBe(referenceDigest(makeTestTimeline(), 850));
    t.switchTo(1);
    expect(t.live.world.digest()).toBe(with1);

    t.seek(300);
    applyUserInput(t, makeNodeCrashInput(3));
    advanceTimeline(t, 100);
    const back = t.undo();
    expect(back.ok && back.value[0]?.input).toEqual(makeNodeCrashInput(3));
    expect([t.current.id, t.shown.event, t.atTip]).toEqual([1, 300, false]);
  });

  it('an action with several inputs is undone as a unit, both at the tip and after a fork', () => {
    for (const past of [false, true]) {
      const t = makeTestTimeline();
      advanceTimeline(t, 200);
      applyUserInput(t, makeNodeCrashInput(3));
      advanceTimeline(t, 200);
      if (past) t.seek(300);
      const { event } = t.shown;
      for (const node of [1, 2]) {
        expect(t.act({ kind: 'pause', node }, t.shown.at, node === 2).ok).toBe(true);
        t.forward();
      }
      advanceTimeline(t, 50);
      const undone = t.undo();
      expect(undone.ok && undone.value.map((e) => e.input)).toEqual([1, 2].map((node) => ({ kind: 'pause', node })));
      expect(t.shown.event).toBe(event);
      expect(t.lastAction().map((e) => e.input)).toEqual([makeNodeCrashInput(3)]);
    }
  });

  it('repeated undo leaves no empty branches', () => {
    const t = makeTestTimeline();
    for (const node of [1, 2, 3]) {
      advanceTimeline(t, 200);
      applyUserInput(t, { kind: 'pause', node });
    }
    advanceTimeline(t, 10);
    for (const node of [3, 2, 1]) {
      const undone = t.undo();
      expect(undone.ok && undone.value[0]?.input).toEqual({ kind: 'pause', node });
    }
    expect(t.undo()).toEqual({ ok: true, value: [] });
    expect(t.branches.size).toBe(2);
    expect(t.current.parent?.id).toBe(1);
  });

  it('scripted inputs apply when reached and cannot be undone, and acting before them forks', () => {
    const script = [{ event: 600, at: 0, input: makeNodeCrashInput(1) }];
    const plain = makeTestTimeline();
    advanceTimeline(plain, 600);
    const at = plain.shown.at;
    const t = makeTestTimeline({}, {}, [{ ...script[0]!, at }]);
    advanceTimeline(t, 601);
    expect(t.live.world.node(1).status).toBe('crashed');
    expect(t.lastAction()).toEqual([]);
    const early = makeTestTimeline({}, {}, [{ ...script[0]!, at }]);
    advanceTimeline(early, 100);
    applyUserInput(early, makeNodeCrashInput(2));
    advanceTimeline(early, 900);
    expect(early.live.world.node(1).status).toBe('up');
    early.switchTo(1);
    advanceTimeline(early, 600);
    expect(early.live.world.node(1).status).toBe('crashed');
  });

  it('are renamed to unique names, and deleted with their descendants', () => {
    const t = makeTwiceForkedTimeline();
    expect(t.branches.rename(3, '  First run ').ok).toBe(true);
    expect(t.current.name).toBe('First run (2)');
    expect(t.branches.rename(9, 'x').ok || t.branches.rename(1, '  ').ok).toBe(false);
    expect(t.deleteBranchTree(1)).toMatchObject({
      ok: false,
      error: '“First run” is the first branch: all others leave from it, so it stays.',
    });
    expect(t.deleteBranchTree(9).ok).toBe(false);
    expect(t.deleteBranchTree(2).ok).toBe(true);
    expect([t.branches.size, t.current.id, t.atTip, t.tipEvent]).toEqual([1, 1, true, 300]);
  });

  it('are restored after deletion without changing the displayed state', () => {
    const t = makeTwiceForkedTimeline();
    advanceTimeline(t, 60);
    t.putBookmark({ branch: 3, event: 180, title: 'Look', text: 'Two are down.' });
    const original = t.run();
    const digests = [2, 3].map((id) => t.momentOf(t.branches.get(id)!, t.branches.get(id)!.tipEvent).world.digest());
    const pruned = t.deleteBranchTree(2);
    if (!pruned.ok) throw new Error(pruned.error);
    t.seek(77);
    const shown = t.shown.world.digest();
    expect(drainGenerator(restoreDeletedBranches(t, pruned.value))).toEqual({ ok: true, value: null });
    expect([t.current.id, t.shown.event, t.shown.world.digest()]).toEqual([1, 77, shown]);
    expect(t.run()).toEqual({ ...original, current: 1 });
    expect([2, 3].map((id) => t.momentOf(t.branches.get(id)!, t.branches.get(id)!.tipEvent).world.digest())).toEqual(digests);
    const again = t.deleteBranchTree(3);
    t.deleteBranchTree(2);
    expect(again.ok && drainGenerator(restoreDeletedBranches(t, again.value))).toMatchObject({
      ok: false,
      error: 'The branch that “crash (2)” left is not there any more.',
    });
  });

  it('diverge from their parent at their first input', () => {
    const t = makeTestTimeline();
    advanceTimeline(t, 300);
    t.seek(100);
    applyUserInput(t, makeNodeCrashInput(1));
    advanceTimeline(t, 100);
    const [first, second] = t.branches.all();
    expect(findDivergingInput(second!)).toMatchObject({ entry: { input: makeNodeCrashInput(1) }, without: false });
    expect(findDivergingInput(first!)).toBeNull();
  });
});
