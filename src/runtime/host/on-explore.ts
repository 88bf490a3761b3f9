import { graft } from '../../core/history/restore.ts';
import { leaves } from '../../core/history/branches.ts';
import { changing, must } from './handler-context.ts';
import type { Handler } from './host.ts';
import { mayChange } from './live-run.ts';
import { branchesChanged } from './on-acts.ts';
import { Refused } from './refused.ts';

/**
 * Adds an externally computed history as a new branch, executes it up to `tip` and shows its fork point. Existing branches are unchanged.
 */
export const addBranch: Handler<'add-branch'> = (context, { branch, event, name, journal, tip }) =>
  changing(context, async (run) => {
    mayChange(run);
    const { timeline: t } = run;
    const from = t.branches.get(branch);
    if (from === undefined || from.tipEvent < event) throw new Refused('The moment that this begins from is not there any more.');
    await context.pump.pause();
    const id = t.branches.next;
    const made = { id, name: t.branches.unused(name), parent: leaves(from, event).id, forkEvent: event, tip };
    const pruned = { branches: [made], journal: new Map([[id, journal]]), bookmarks: [] };
    must(await context.queue.drive(graft(t, pruned)));
    run.recorder.branchesBack(pruned);
    must(t.switchTo(id));
    t.seek(event);
    context.playhead.set(t.shown.at);
    await branchesChanged(run);
    return { branch: id };
  });
