// Handlers for playing, stepping, seeking and running until a condition holds. Stepping and seeking pause playback.
import { formatInteger, type EventNumber } from '../../base/units.ts';
import { findStepBackTarget, findStepForwardTarget, type EventPredicate } from '../../core/history/searching.ts';
import { isSlotNewlyChosen, isDelivery, isAnyEvent, isPhaseStart } from '../../core/steps/step-units.ts';
import { conditionHolds, parseCondition, type ScenarioCondition } from '../../core/scenario/condition.ts';
import { describeEvent } from '../../core/narration/describe.ts';
import { queueMutation, queueQuery } from './handler-context.ts';
import type { HandlerContext, RequestHandlerMap } from './host.ts';
import type { LiveRun } from './live-run.ts';
import { UserFacingError, unwrapOrReject } from './rejected-error.ts';
import type { EngineReplies, StepGranularity } from './protocol.ts';
import { MAX_RUN_UNTIL_EVENTS, type PlaybackStopCondition } from './playback-loop.ts';
import { EVENTS_PER_CLOCK_READ } from './serial-queue.ts';
import { findConditionWarnings } from '../../core/scenario/warnings.ts';

/** Maximum number of events that one `step` request scans for its target event. */
const MAX_STEP_EVENTS = 20_000;

const STEP_PREDICATES: Readonly<Record<StepGranularity, EventPredicate>> = {
  event: isAnyEvent,
  message: isDelivery,
  commit: isSlotNewlyChosen,
  phase: isPhaseStart,
  landmark: (record, world) => describeEvent(record, world).interest === 'landmark',
};

const NOT_FOUND_MESSAGES: Readonly<Record<StepGranularity, string>> = {
  event: 'No event',
  message: 'No message delivery',
  commit: 'No new commit',
  phase: 'No phase change',
  landmark: 'No key event',
};

export const playbackHandlers = {
  play: (context, { speed: at, toTip = false, until, mayStand = false }) =>
    queueMutation(context, (run) => {
      const stuck = run.blockedReason();
      if (stuck !== null && mayStand) return null;
      if (stuck !== null) throw new UserFacingError(stuck);
      const { atTip, shown } = run.timeline;
      const atUntil = until !== undefined && until > shown.event ? stopWhen((r) => r.timeline.shown.event >= until) : null;
      context.pump.play(at, atUntil ?? (toTip && !atTip ? stopWhen((r) => r.timeline.atTip) : null));
      return null;
    }),

  pause: (context) =>
    queueMutation(context, async () => {
      await context.pump.pause();
      return null;
    }),

  speed: (context, { speed: at }) => {
    context.pump.setSpeed(at);
    return Promise.resolve(null);
  },

  step: (context, { unit, direction }) => {
    const generation = context.cancelGeneration;
    return queueMutation(context, async (run) => {
      await context.pump.pause();
      const { timeline } = run;
      const from = { event: timeline.shown.event, at: Math.floor(context.playhead.at()) };
      if (direction === 1) await stepToNextTarget(context, run, unit, generation);
      else timeline.seek(await context.queue.drive(findStepBackTarget(timeline, STEP_PREDICATES[unit])));
      context.playhead.set(timeline.shown.at);
      await run.recorder.commitAtTip(timeline);
      return from;
    });
  },

  seek: (context, { event, at = null }) => seekBy(context, (run) => run.timeline.seek(event), at),

  'seek-time': (context, { at }) => seekBy(context, (run) => run.timeline.seekTime(at), at),

  holds: (context, { condition: text }) =>
    queueQuery(context, (run) => {
      const condition = parseRunCondition(run, text);
      const { header, current } = run.timeline;
      return { holds: holdsNow(condition, run), warnings: findConditionWarnings(condition, { header, journal: current.journal }) };
    }),

  /** Replies when the condition is met or playback is interrupted. The task queue is not blocked during playback. */
  'run-until': async (context, { condition: text, speed: at, from }) => {
    const generation = context.cancelGeneration;
    const waiting = await queueMutation(context, async (run) => {
      const condition = parseRunCondition(run, text);
      await context.pump.pause();
      const ended = (reached: boolean): EngineReplies['run-until'] => ({ reached, event: run.timeline.shown.event });
      if (from === undefined ? holdsInState(condition, run) : await heldSince(context, run, condition, from, generation))
        return { reply: ended(true) };
      if (at === null) return { reply: ended(await runUntilUnpaced(context, run, condition, generation)) };
      const reply = new Promise<EngineReplies['run-until']>((resolve) =>
        context.pump.play(at, {
          holds: (_record, r) => holdsNow(condition, r),
          done: (reached) => resolve(ended(reached)),
          maxEvents: MAX_RUN_UNTIL_EVENTS,
          events: 0,
        }),
      );
      return { reply };
    });
    context.sender.flush(true);
    const reply = await waiting.reply;
    return context.queue.run(() => reply); // Reply only after the playback loop's pending writes to browser storage.
  },
} satisfies Partial<RequestHandlerMap>;

/** Builds a playback stop condition with no event limit, for a target that is already in the recorded history. */
const stopWhen = (isTarget: (run: LiveRun) => boolean): PlaybackStopCondition => ({
  holds: (_record, run) => isTarget(run),
  done: () => undefined,
  maxEvents: Infinity,
  events: 0,
});

// Finds the target before advancing, so that a failed search leaves the run unchanged.
async function stepToNextTarget(context: HandlerContext, run: LiveRun, unit: StepGranularity, generation: number): Promise<void> {
  const stuck = run.blockedReason();
  if (stuck !== null) throw new UserFacingError(stuck);
  const to = await context.queue.drive(findStepForwardTarget(run.timeline, STEP_PREDICATES[unit], MAX_STEP_EVENTS));
  if (to === null)
    throw new UserFacingError(
      `${NOT_FOUND_MESSAGES[unit]} within the next ${formatInteger(MAX_STEP_EVENTS)} events. The run has not advanced.`,
    );
  await advanceUntil(context, run, () => run.timeline.shown.event >= to, generation, MAX_STEP_EVENTS);
}

// Advances until `isTarget` is true, `bound` events have run or a newer request cancels. Returns true on reaching the target.
async function advanceUntil(
  context: HandlerContext,
  run: LiveRun,
  isTarget: () => boolean,
  generation: number,
  bound: number,
): Promise<boolean> {
  const slice = context.queue.slice();
  for (let n = 1; n <= bound && context.cancelGeneration === generation; n++) {
    if (run.forward() === null) return false;
    if (isTarget()) return true;
    if (n % EVENTS_PER_CLOCK_READ === 0 && slice.over()) await slice.pause();
  }
  return false;
}

// A seek request is skipped if a newer request has superseded it.
function seekBy(context: HandlerContext, go: (run: LiveRun) => void, at: number | null): Promise<null> {
  const generation = context.cancelGeneration;
  return queueMutation(context, async (run) => {
    await context.pump.pause();
    if (context.cancelGeneration !== generation) return null;
    go(run);
    const { shown } = run.timeline;
    context.playhead.set(at === null ? shown.at : Math.max(shown.at, Math.min(at, run.timeline.nextAt() ?? at)));
    return null;
  });
}

/** Checks the condition against the displayed state only. A condition that refers to an event needs a later event to match. */
function holdsInState(condition: ScenarioCondition, { timeline }: LiveRun): boolean {
  const { world, violation, checks } = timeline.shown;
  return conditionHolds(condition, null, world, violation, checks);
}

// Replays the events after `from` and stops at the first event that meets the condition. Returns whether any event did.
async function heldSince(
  context: HandlerContext,
  run: LiveRun,
  condition: ScenarioCondition,
  from: EventNumber,
  generation: number,
): Promise<boolean> {
  const { timeline } = run;
  const seen = timeline.shown.event;
  if (seen === from) return holdsInState(condition, run);
  timeline.seek(from);
  const held = holdsInState(condition, run) || (await advanceUntil(context, run, () => holdsNow(condition, run), generation, seen - from));
  if (held || seen < from) context.playhead.set(timeline.shown.at);
  return held;
}

async function runUntilUnpaced(context: HandlerContext, run: LiveRun, condition: ScenarioCondition, generation: number): Promise<boolean> {
  const reached = await advanceUntil(context, run, () => holdsNow(condition, run), generation, MAX_RUN_UNTIL_EVENTS);
  context.playhead.set(run.timeline.shown.at);
  await run.recorder.commitAtTip(run.timeline);
  return reached;
}

const parseRunCondition = (run: LiveRun, text: string): ScenarioCondition =>
  unwrapOrReject(parseCondition(text, run.timeline.shown.world.nodes.length));

function holdsNow(condition: ScenarioCondition, { timeline }: LiveRun): boolean {
  const { record, world, violation, checks } = timeline.shown;
  return conditionHolds(condition, record, world, violation, checks);
}
