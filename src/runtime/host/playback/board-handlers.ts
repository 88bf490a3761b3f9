// Handlers for the board: its view, the log's visible slots, moving by steps, and the time of a write.
import { queueQuery, queuePausedMutation, type RequestHandlerMap, type HandlerContext } from '../handler-context.ts';
import { findStepBehindOpening } from '../runs/introduction.ts';
import { assertRunOwned, type LiveRun } from '../live-run.ts';
import type { EngineRequest } from '../protocol.ts';
import type { StepPosition } from '../../../core/view/board/step.ts';
import { UserFacingError } from '../rejected-error.ts';
import { previewWriteTime, reportWriteTime } from '../actions/measure-write.ts';
import { goPastViolation } from '../actions/apply-action.ts';
import { continueStory } from '../actions/script-handlers.ts';
import { findStoryProgress } from '../../../core/steps/story/progress.ts';
import { storedEndOf } from '../../../core/history/branch.ts';

/** A step's event lies at most this far beyond the end of the branch. */
const MAX_EVENTS_AHEAD = 100_000;
/** The page acknowledges a frame just before the browser draws it. Work during this time would compete with that. */
const PAINT_MS = 50;

export const boardHandlers = {
  board: (context, { view, onlyAtSteps = false, slots = [], recordAnchors }) => {
    context.sender.setBoard(view === null ? null : { view, onlyAtSteps, slots, recordAnchors });
  },

  view: (context, { firstSlot, slots }) => {
    if (firstSlot === context.sender.view.firstSlot && slots === context.sender.view.slots) return;
    context.sender.view = { firstSlot, slots };
    context.sender.scheduleUpdate(false);
  },

  painted: (context) => {
    context.sender.onFramePainted();
    workAfterPaint(context).catch(context.deps.failed);
  },

  zoom: (context, { to }) =>
    queueQuery(context, ({ steps }) => {
      steps.zoom(to);
      context.sender.scheduleUpdate(false);
      context.playbackLoop.wakeEarly();
    }),

  'display-notation': (context, { notation }) => context.sender.setNotation(notation),

  'frame-at': (context, { position, view, log, branch: id }) =>
    queueQuery(context, ({ steps, timeline }) => {
      const branch = timeline.branches.get(id ?? timeline.current.id);
      if (branch === undefined) throw new UserFacingError(`There is no branch ${id}.`);
      if (position.event > branch.tipEvent + MAX_EVENTS_AHEAD) throw new UserFacingError('That step lies too far ahead.');
      return steps.frameAt(position.event, { view, position, log }, branch);
    }),

  'steps-between': (context, { from, to }) => queueQuery(context, ({ steps }) => steps.between(from, to)),

  'show-step': (context, { to }) =>
    queuePausedMutation(context, async (run) => {
      const { timeline, steps } = run;
      const from = timeline.shown.event;
      if (to === 'next' && run.isAtLastStepOfViolation) goPastViolation(run);
      const target = findTarget(run, to);
      if (run.isOld && target !== undefined && target.event > storedEndOf(timeline.current)) return { moved: false };
      if (target === undefined) {
        const { shown, current } = timeline;
        const startsChapter = to === 'next' && run.isStory && findStoryProgress(current.journal, shown).status === 'waiting';
        if (!startsChapter) return { moved: false };
        const chapter = await continueStory(context, run);
        return { moved: chapter.unapproved === undefined, chapter };
      }
      if (target.event > timeline.tipEvent + MAX_EVENTS_AHEAD) throw new UserFacingError('That step lies too far ahead.');
      if (target.event > timeline.tipEvent) assertRunOwned(run);
      run.advanceTo(target.event);
      steps.select(target, from);
      context.playhead.set(timeline.shown.at);
      await run.recorder.commitAtTip(timeline);
      return { moved: true };
    }),

  'write-time': (context, { preview }) =>
    queueQuery(context, (run) => (preview === null ? reportWriteTime(run) : previewWriteTime(run, preview.syncMicros))),
} satisfies Partial<RequestHandlerMap>;

function findTarget(run: LiveRun, to: Extract<EngineRequest, { type: 'show-step' }>['to']): StepPosition | undefined {
  if (to === 'next') return findStepBehindOpening(run) ?? run.steps.next();
  if (to === 'previous') return run.steps.previous();
  return to === 'last' ? run.steps.last() : to;
}

/** Stores pending keyframes. While the user looks at a paused board, also prepares steps, until the user's next request. */
async function workAfterPaint(context: HandlerContext): Promise<void> {
  const { run, playhead, interactiveRequests } = context;
  if (run === null) return;
  const { past } = run.recorder.store;
  if (playhead.playing) return past.flush();
  await context.deps.sleep(PAINT_MS);
  void past.flush();
  const slice = context.queue.slice();
  const work = run.steps.prepare();
  while (context.run === run && context.interactiveRequests === interactiveRequests && work.next().done !== true)
    if (slice.over()) await slice.pause();
}
