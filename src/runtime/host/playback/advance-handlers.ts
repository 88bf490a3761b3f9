// Handlers that pause playback, and move to a kind of event or run until a condition holds.
import { formatInteger, type EventNumber } from '../../../base/units.ts';
import { findStepBackTarget, findStepForwardTarget, type EventPredicate } from '../../../core/history/searching.ts';
import { isSlotNewlyChosen, isDelivery, isAnyEvent, isPhaseStart } from '../../../core/steps/step-units.ts';
import { conditionHolds, parseCondition, type ScenarioCondition } from '../../../core/scenario/condition.ts';
import { findConditionWarnings } from '../../../core/scenario/warnings.ts';
import { describeEvent } from '../../../core/narration/describe.ts';
import { queueMutation, queueQuery, queuePausedMutation, type HandlerContext, type RequestHandlerMap } from '../handler-context.ts';
import { goPastViolation } from '../actions/apply-action.ts';
import type { LiveRun } from '../live-run.ts';
import { UserFacingError, unwrapOrReject } from '../rejected-error.ts';
import type { EngineReplies, StepGranularity } from '../protocol.ts';
import { EVENTS_PER_CLOCK_READ } from '../serial-queue.ts';

/** Maximum number of events that one `step` request scans for its target event. */
const MAX_STEP_EVENTS = 20_000;
const MAX_RUN_UNTIL_EVENTS = 100_000;

const STEP_TARGETS: Readonly<Record<StepGranularity, { readonly name: string; readonly matches: EventPredicate }>> = {
  event: { name: 'event', matches: isAnyEvent },
  message: { name: 'message delivery', matches: isDelivery },
  commit: { name: 'new commit', matches: isSlotNewlyChosen },
  phase: { name: 'phase change', matches: isPhaseStart },
  landmark: { name: 'key event', matches: (record, world) => describeEvent(record, world).interest === 'landmark' },
};

export const advanceHandlers = {
  step: (context, { unit, direction }) => {
    const generation = context.cancelGeneration;
    return queuePausedMutation(context, async (run) => {
      const { timeline } = run;
      const from = { event: timeline.shown.event, at: Math.floor(context.playhead.at()) };
      if (direction === 1) await stepToNextTarget(context, run, unit, generation);
      else timeline.seek(await context.queue.drive(findStepBackTarget(timeline, STEP_TARGETS[unit].matches)));
      context.playhead.set(timeline.shown.at);
      await run.recorder.commitAtTip(timeline);
      return from;
    });
  },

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
      await context.playbackLoop.pause();
      const ended = (reached: boolean): EngineReplies['run-until'] => ({ reached, event: run.timeline.shown.event });
      if (from === undefined ? holdsNow(condition, run, null) : await heldSince(context, run, condition, from, generation))
        return { reply: ended(true) };
      if (run.timeline.shown.stops(run.timeline.current.journal)) {
        goPastViolation(run);
        if (holdsNow(condition, run)) return { reply: ended(true) };
      }
      if (at === null) return { reply: ended(await runUntilUnpaced(context, run, condition, generation)) };
      const reply = new Promise<EngineReplies['run-until']>((resolve) =>
        context.playbackLoop.play(at, {
          until: { holds: () => holdsNow(condition, run), done: (reached) => resolve(ended(reached)), maxEvents: MAX_RUN_UNTIL_EVENTS },
        }),
      );
      return { reply };
    });
    context.sender.flush(true);
    const reply = await waiting.reply;
    return context.queue.run(() => reply); // Reply only after the playback loop's pending writes to browser storage.
  },
} satisfies Partial<RequestHandlerMap>;

// Finds the target before advancing, so that a failed search leaves the run unchanged.
async function stepToNextTarget(context: HandlerContext, run: LiveRun, unit: StepGranularity, generation: number): Promise<void> {
  const { timeline } = run;
  if (timeline.shown.stops(timeline.current.journal)) {
    goPastViolation(run);
    if (unit === 'event') return;
  }
  const stuck = run.blockedReason();
  if (stuck !== null) throw new UserFacingError(stuck);
  const { name, matches } = STEP_TARGETS[unit];
  const to = await context.queue.drive(findStepForwardTarget(timeline, matches, MAX_STEP_EVENTS));
  if (to === null)
    throw new UserFacingError(`No ${name} within the next ${formatInteger(MAX_STEP_EVENTS)} events. The run has not advanced.`);
  await advanceUntil(context, run, () => timeline.shown.event >= to, generation, MAX_STEP_EVENTS);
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
  if (seen === from) return holdsNow(condition, run, null);
  timeline.seek(from);
  const held =
    holdsNow(condition, run, null) || (await advanceUntil(context, run, () => holdsNow(condition, run), generation, seen - from));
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

/** A null `record` checks only the displayed state. A condition that refers to an event then needs a later event to match. */
function holdsNow(condition: ScenarioCondition, { timeline }: LiveRun, record = timeline.shown.record): boolean {
  const { world, violation, checks } = timeline.shown;
  return conditionHolds(condition, record, world, violation, checks);
}
