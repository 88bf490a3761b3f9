// Handlers for inputs, undo and branch switching. Each change is persisted before the reply.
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

// Persists a branch change and moves the stored cut, so that the run reopens on the current branch.
export async function branchesChanged({ recorder, timeline }: LiveRun): Promise<void> {
  recorder.branchesDiffer();
  await recorder.keep(timeline);
}
