// Handlers for the board: its view, moving by steps, and the guided view's two experiments.
import { measureCommitLatency } from '../../core/metrics/commit-latency.ts';
import { planCrashMidWrite } from '../../core/steps/crash-mid-write.ts';
import { queueQuery, queuePausedMutation, type RequestHandlerMap } from './handler-context.ts';
import { assertRunWritable } from './live-run.ts';
import { UserFacingError, unwrapOrReject } from './rejected-error.ts';

/** A step's event lies at most this far beyond the end of the branch. */
const MAX_EVENTS_AHEAD = 100_000;

export const boardHandlers = {
  board: (context, { view, onlyAtSteps = false, slots = [] }) => {
    context.sender.board = view === null ? null : { view, onlyAtSteps, slots };
    context.sender.changed(false);
  },

  'frame-at': (context, { event, view, stepIndex, log }) =>
    queueQuery(context, ({ steps }) => steps.frameAt(event, { view, stepIndex, log })),

  'steps-between': (context, { from, to }) => queueQuery(context, ({ steps }) => steps.between(from, to)),

  'show-step': (context, { to }) =>
    queuePausedMutation(context, async (run) => {
      const { timeline, steps } = run;
      const target = to === 'next' ? steps.next() : to === 'previous' ? steps.previous() : to;
      if (target === undefined) return { moved: false };
      if (target.event > timeline.tipEvent + MAX_EVENTS_AHEAD) throw new UserFacingError('That step lies too far ahead.');
      if (target.event > timeline.tipEvent) assertRunWritable(run);
      const from = timeline.shown.event;
      timeline.seek(target.event);
      while (timeline.shown.event < target.event) if (run.forward() === null) break;
      steps.select({ event: target.event, index: target.index }, from);
      context.playhead.set(timeline.shown.at);
      await run.recorder.commitAtTip(timeline);
      return { moved: true };
    }),

  'crash-mid-write': (context) =>
    queuePausedMutation(context, async (run) => {
      const { timeline } = run;
      let forked: number | null = null;
      const plan = unwrapOrReject(planCrashMidWrite(timeline.shown.world));
      const forbidden = run.forbiddenReason(plan.map(({ input }) => input));
      if (forbidden !== null) throw new UserFacingError(forbidden);
      for (const [i, { event, at, input }] of plan.entries()) {
        while (timeline.shown.event < event)
          if (run.forward() === null) throw new UserFacingError(run.blockedReason() ?? 'The run has ended.');
        const action = unwrapOrReject(run.act(input, at, i > 0));
        if (action.forked) forked = action.branch.id;
      }
      context.playhead.set(timeline.shown.at);
      await run.recorder.commitAtTip(timeline);
      return { forked };
    }),

  'commit-latency': (context, { syncMicros }) =>
    queueQuery(context, ({ timeline }) => ({ micros: measureCommitLatency({ ...timeline.shown.world.config, syncMicros }) })),
} satisfies Partial<RequestHandlerMap>;
