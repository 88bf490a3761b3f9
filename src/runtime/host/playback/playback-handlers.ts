// Handlers for playing, pausing and seeking. Seeking pauses playback.
import { isPlayedLogDiagram } from '../../../core/sim/config/directed-run.ts';
import { compareStepPositions, LAST_STEP_INDEX, type StepPosition } from '../../../core/view/board/step.ts';
import { queueMutation, queuePausedMutation, type HandlerContext, type RequestHandlerMap } from '../handler-context.ts';
import { goPastViolation } from '../actions/apply-action.ts';
import type { LiveRun } from '../live-run.ts';
import type { EngineRequest } from '../protocol.ts';
import { UserFacingError } from '../rejected-error.ts';
import type { PlaybackStopCondition } from './playback-loop.ts';

const DIAGRAM_ENDED_MESSAGE = 'The diagram has ended. Press Home to go back to its start.';

export const playbackHandlers = {
  play: (context, request) =>
    queueMutation(context, (run) => {
      const { speed, tempo = null, mayStand = false, pastSummary = false, readMillis = 0, until } = request;
      // Playback leaves the event unless it goes through another of its steps, and would then miss a stop within the event.
      const isStopInEvent = until?.event === run.timeline.shown.event && compareStepPositions(until, run.steps.position) > 0;
      if (isStopInEvent && (tempo === null || run.steps.nextOfSameEvent() === undefined)) return run.steps.select(until);
      const { shown, current, header } = run.timeline;
      // Playback that starts by itself records nothing.
      if (!mayStand && shown.stops(current.journal) && (tempo === null || run.isAtLastStepOfViolation)) goPastViolation(run);
      const canPlay = run.isWaitingForUser || (tempo !== null && run.steps.nextOfSameEvent() !== undefined);
      const requestedStop = makeStopCondition(context, run, request);
      const diagramEnd = requestedStop === null && !pastSummary ? makeDiagramEndCondition(context, run) : null;
      const ended = diagramEnd?.holds() === true ? DIAGRAM_ENDED_MESSAGE : null;
      const stuck = canPlay ? null : (run.blockedReason() ?? ended);
      if (stuck !== null && mayStand) return;
      if (stuck !== null) throw new UserFacingError(stuck);
      if (run.isWaitingForUser && !mayStand && run.steps.nextOfSameEvent() === undefined)
        context.sender.sendNotice({ id: 'waiting', tone: 'info', title: 'The run waits for you', text: run.blockedReason()! });
      // A story, a lesson and a lecture have their own stops.
      const pausesAtViolation = until === undefined && !pastSummary && header.storyId === undefined;
      context.playbackLoop.play(speed, { until: requestedStop ?? diagramEnd, tempo, readMillis, pausesAtViolation });
    }),

  pause: (context) => queueMutation(context, () => context.playbackLoop.pause()),

  speed: (context, { speed, tempo = null }) => context.playbackLoop.setSpeed(speed, tempo),

  seek: (context, { event, at = null }) => seekBy(context, (run) => run.timeline.seek(event), at),

  'seek-time': (context, { at }) => seekBy(context, (run) => run.timeline.seekTime(at), at),
} satisfies Partial<RequestHandlerMap>;

/** A stop belongs to the history that was ahead when playback began, so an action cancels it. */
function makeStopCondition(
  { playhead, sender }: HandlerContext,
  { timeline, steps }: LiveRun,
  { toTip = false, until: requested }: Extract<EngineRequest, { type: 'play' }>,
): PlaybackStopCondition | null {
  const tip = toTip && !timeline.atTip ? { event: timeline.tipEvent, index: LAST_STEP_INDEX } : null;
  const stop = requested !== undefined && compareStepPositions(requested, steps.position) > 0 ? requested : tip;
  if (stop === null) return null;
  const branch = timeline.current;
  const lastInput = branch.journal.at(-1);
  return {
    holds: () => {
      if (timeline.current !== branch || branch.journal.at(-1) !== lastInput || timeline.shown.event < stop.event) return false;
      const passesSteps = playhead.tempo === null || steps.overviewRate(sender.board?.view) !== null;
      return passesSteps || compareStepPositions(steps.position, stop) >= 0 || steps.nextOfSameEvent() === undefined;
    },
    // A fixed speed or the zoomed-out board does not go through the steps of an event.
    done: (reached) => reached && stop === requested && steps.select(stop),
  };
}

/** Pauses at a played diagram's summary, because no step explains later events. A user's action adds steps before the summary. */
function makeDiagramEndCondition({ playhead, sender }: HandlerContext, { timeline, steps }: LiveRun): PlaybackStopCondition | null {
  if (!isPlayedLogDiagram(timeline.shown.world.config)) return null;
  const eventEnd = (): StepPosition => ({ event: timeline.shown.event, index: LAST_STEP_INDEX });
  return {
    holds: () => {
      if (sender.board === null || timeline.shown.world.config.clients > 0) return false;
      return steps.index.after(playhead.tempo === null ? eventEnd() : steps.position, 1, Infinity, 'stepped').length === 0;
    },
    done: (reached) => reached && steps.select(eventEnd()),
  };
}

// A seek request is skipped if a newer request has superseded it.
function seekBy(context: HandlerContext, go: (run: LiveRun) => void, at: number | null): Promise<void> {
  const generation = context.cancelGeneration;
  return queuePausedMutation(context, (run) => {
    if (context.cancelGeneration !== generation) return;
    go(run);
    run.steps.leaveEnteredEvent();
    const { shown } = run.timeline;
    context.playhead.set(at === null ? shown.at : Math.max(shown.at, Math.min(at, run.timeline.nextAt() ?? at)));
  });
}
