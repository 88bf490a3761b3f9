import { restorePrunedBranches } from '../../core/history/restore.ts';
import { findForkParent } from '../../core/history/branches.ts';
import { queueMutation, unwrapOrReject } from './handler-context.ts';
import type { RequestHandler } from './host.ts';
import { assertRunWritable } from './live-run.ts';
import { persistBranchChange } from './action-handlers.ts';
import { RejectedError } from './rejected-error.ts';

/**
 * Adds an externally computed history as a new branch, executes it up to `tip` and shows its fork point. Existing branches are unchanged.
 */
export const handleAddBranch: RequestHandler<'add-branch'> = (context, { branch, event, name, journal, tip }) =>
  queueMutation(context, async (run) => {
    assertRunWritable(run);
    const { timeline: t } = run;
    const from = t.branches.get(branch);
    if (from === undefined || from.tipEvent < event) throw new RejectedError('The moment that this begins from is not there any more.');
    await context.pump.pause();
    const id = t.branches.next;
    const newBranch = { id, name: t.branches.uniqueName(name), parent: findForkParent(from, event).id, forkEvent: event, tip };
    const pruned = { branches: [newBranch], journal: new Map([[id, journal]]), bookmarks: [] };
    unwrapOrReject(await context.queue.drive(restorePrunedBranches(t, pruned)));
    run.recorder.recordRestoredBranches(pruned);
    unwrapOrReject(t.switchTo(id));
    t.seek(event);
    context.playhead.set(t.shown.at);
    await persistBranchChange(run);
    return { branch: id };
  });
