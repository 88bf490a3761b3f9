// Handlers that rename, remove, restore and compare branches. Removals and restores are persisted before the reply.
import { graft } from '../../core/history/restore.ts';
import { beginComparison, type CompareProgress } from './comparing.ts';
import { changing, looking, must } from './handler-context.ts';
import type { HandlerContext, Handler } from './host.ts';
import { mayChange } from './live-run.ts';
import { branchesChanged } from './on-acts.ts';
import type { Comparison } from './protocol.ts';
import { Refused } from './refused.ts';

const SAY_EVERY_MILLIS = 150;

export const renameBranch: Handler<'rename-branch'> = (context, { branch, name }) =>
  changing(context, async (run) => {
    mayChange(run);
    must(run.timeline.rename(branch, name));
    await branchesChanged(run);
    return null;
  });

export const removeBranch: Handler<'remove-branch'> = (context, { branch }) =>
  changing(context, async (run) => {
    mayChange(run);
    const before = run.timeline.current;
    const pruned = must(run.timeline.prune(branch));
    run.pruned = pruned;
    if (run.timeline.current !== before) await goTo(context, run.timeline.shown.at);
    if (pruned.bookmarks.length > 0) run.recorder.aboutDiffers();
    await branchesChanged(run);
    return { removed: pruned.branches.length };
  });

// Moves the playhead after the displayed branch has been removed.
async function goTo(context: HandlerContext, at: number): Promise<void> {
  await context.pump.pause();
  context.playhead.set(at);
}

export const restoreBranches: Handler<'restore-branches'> = (context) =>
  changing(context, async (run) => {
    mayChange(run);
    const { pruned } = run;
    if (pruned === null) throw new Refused('No branch was removed that could be had back.');
    await context.pump.pause();
    must(await context.queue.drive(graft(run.timeline, pruned)));
    run.pruned = null;
    run.recorder.branchesBack(pruned);
    return null;
  });

/** Works on copies outside the queue, so the run can continue during the comparison. */
export const compareBranches: Handler<'compare-branches'> = async (context, { branches: [first, second] }) => {
  const turn = ++context.comparisons;
  const work = await looking(context, ({ timeline }) => {
    const [a, b] = [timeline.branches.get(first), timeline.branches.get(second)];
    if (a === undefined || b === undefined) throw new Refused(`There is no branch ${a === undefined ? first : second}.`);
    if (a === b) throw new Refused(`“${a.name}” was to be compared with itself; expected two branches.`);
    return beginComparison(timeline, a, b);
  });
  return drive(context, work, turn);
};

async function drive(context: HandlerContext, work: Generator<CompareProgress, Comparison>, turn: number): Promise<Comparison> {
  const slice = context.queue.slice();
  let said = context.deps.now();
  for (;;) {
    const piece = work.next();
    if (piece.done === true) return piece.value;
    if (slice.over()) await slice.pause();
    if (context.comparisons !== turn) throw new Refused('The comparison was stopped.');
    if (context.deps.now() - said < SAY_EVERY_MILLIS) continue;
    said = context.deps.now();
    context.deps.post({ type: 'comparing', ...piece.value });
  }
}

export const stopComparing: Handler<'stop-comparing'> = (context) => {
  context.comparisons++;
  return Promise.resolve(null);
};
