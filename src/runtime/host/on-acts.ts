// Acts: inputs at the shown moment, undo, another branch. Each is safe in the store before it is answered.
import { describeInput } from '../../core/narration/say-input.ts';
import { changing, must } from './handler-context.ts';
import type { Handler } from './host.ts';
import { mayChange, type LiveRun } from './live-run.ts';

export const input: Handler<'input'> = (context, { input: wanted, joined = false }) =>
  changing(context, (run) => {
    const act = must(run.act(wanted, context.playhead.at(), joined));
    if (!context.playhead.playing) context.playhead.set(act.entry.at);
    return { forked: act.forked ? act.branch.id : null };
  });

export const undo: Handler<'undo'> = (context) =>
  changing(context, async (run) => {
    mayChange(run);
    await context.pump.pause();
    const act = must(run.timeline.undo());
    const [first] = act;
    if (first === undefined) return { undone: null };
    context.playhead.set(Math.max(run.timeline.shown.at, Math.min(first.at, run.timeline.nextAt() ?? first.at)));
    await branchesChanged(run);
    return { undone: act.map((e) => describeInput(e.input)).join('; ') };
  });

export const switchBranch: Handler<'switch-branch'> = (context, { branch }) =>
  changing(context, async (run) => {
    await context.pump.pause();
    must(run.timeline.switchTo(branch));
    context.playhead.set(run.timeline.shown.at);
    await branchesChanged(run);
    return null;
  });

// A change of branches moves the cut, so that the run is found again on the branch that is current.
export async function branchesChanged({ recorder, timeline }: LiveRun): Promise<void> {
  recorder.branchesDiffer();
  await recorder.keep(timeline);
}
