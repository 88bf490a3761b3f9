// Handlers for playing, stepping, seeking and running until a condition holds. Stepping and seeking pause playback.
import type { EventNumber } from '../../base/units.ts';
import { stepBack, stepForward } from '../../core/history/searching.ts';
import { isChoice, isDelivery, isEvent, isPhase, type Wanted } from '../../core/history/units.ts';
import { holds as conditionHolds, parseCondition, type Condition } from '../../core/scenario/condition.ts';
import { describe } from '../../core/narration/describe.ts';
import { changing, looking, must } from './handler-context.ts';
import type { HandlerContext, Handler } from './host.ts';
import type { LiveRun } from './live-run.ts';
import { Refused } from './refused.ts';
import type { Replies, StepUnit } from './protocol.ts';
import { MAX_UNTIL_EVENTS, type Until } from './pump.ts';
import { LOOK_EVERY } from './serial-queue.ts';

/** Maximum events searched for the target of one step. */
const MAX_STEP_EVENTS = 20_000;

const WANTED: Readonly<Record<StepUnit, Wanted>> = {
  event: isEvent,
  message: isDelivery,
  commit: isChoice,
  phase: isPhase,
  landmark: (record, world) => describe(record, world).interest === 'landmark',
};

const SOUGHT: Readonly<Record<StepUnit, string>> = {
  event: 'No event',
  message: 'No delivery',
  commit: 'No slot newly chosen',
  phase: 'No change of phase',
  landmark: 'Nothing out of the ordinary',
};

export const play: Handler<'play'> = (context, { speed: at, toTip = false, until, mayStand = false }) =>
  changing(context, (run) => {
    const stuck = run.stuck();
    if (stuck !== null && mayStand) return null;
    if (stuck !== null) throw new Refused(stuck);
    const { atTip, shown } = run.timeline;
    if (until !== undefined && until > shown.event)
      context.pump.play(
        at,
        standing((r) => r.timeline.shown.event >= until),
      );
    else context.pump.play(at, toTip && !atTip ? standing((r) => r.timeline.atTip) : null);
    return null;
  });

/** Builds a stop condition with no event limit, for targets that are already recorded. */
const standing = (there: (run: LiveRun) => boolean): Until => ({
  holds: (_record, run) => there(run),
  done: () => undefined,
  most: Infinity,
  events: 0,
});

export const pause: Handler<'pause'> = (context) =>
  changing(context, async () => {
    await context.pump.pause();
    return null;
  });

export const speed: Handler<'speed'> = (context, { speed: at }) => {
  context.pump.setSpeed(at);
  return Promise.resolve(null);
};

export const step: Handler<'step'> = (context, { unit, direction }) => {
  const wish = context.wishes;
  return changing(context, async (run) => {
    await context.pump.pause();
    const { timeline } = run;
    const from = { event: timeline.shown.event, at: Math.floor(context.playhead.at()) };
    if (direction === 1) await forwards(context, run, unit, wish);
    else timeline.seek(await context.queue.drive(stepBack(timeline, WANTED[unit])));
    context.playhead.set(timeline.shown.at);
    await run.recorder.keep(timeline);
    return from;
  });
};

// Finds the target before advancing, so that a failed search leaves the run unchanged.
async function forwards(context: HandlerContext, run: LiveRun, unit: StepUnit, wish: number): Promise<void> {
  const stuck = run.stuck();
  if (stuck !== null) throw new Refused(stuck);
  const to = await context.queue.drive(stepForward(run.timeline, WANTED[unit], MAX_STEP_EVENTS));
  if (to === null)
    throw new Refused(`${SOUGHT[unit]} within the next ${MAX_STEP_EVENTS.toLocaleString('en')} events; the run was left where it is.`);
  await goForward(context, run, () => run.timeline.shown.event >= to, wish, MAX_STEP_EVENTS);
}

// Advances until `isTarget` holds, `bound` events have passed or a newer request cancels. Returns whether the target was reached.
async function goForward(context: HandlerContext, run: LiveRun, there: () => boolean, wish: number, bound: number): Promise<boolean> {
  const slice = context.queue.slice();
  for (let n = 1; n <= bound && context.wishes === wish; n++) {
    if (run.forward() === null) return false;
    if (there()) return true;
    if (n % LOOK_EVERY === 0 && slice.over()) await slice.pause();
  }
  return false;
}

export const seek: Handler<'seek'> = (context, { event, at = null }) => seekBy(context, (run) => run.timeline.seek(event), at);

export const seekTime: Handler<'seek-time'> = (context, { at }) => seekBy(context, (run) => run.timeline.seekTime(at), at);

// The latest seek wins: a superseded seek is skipped.
function seekBy(context: HandlerContext, go: (run: LiveRun) => void, at: number | null): Promise<null> {
  const wish = context.wishes;
  return changing(context, async (run) => {
    await context.pump.pause();
    if (context.wishes !== wish) return null;
    go(run);
    const { shown } = run.timeline;
    context.playhead.set(at === null ? shown.at : Math.max(shown.at, Math.min(at, run.timeline.nextAt() ?? at)));
    return null;
  });
}

export const holds: Handler<'holds'> = (context, { condition: text }) => looking(context, (run) => ({ holds: isSo(read(run, text), run) }));

/** Replies when the condition holds or the wait is interrupted. The queue stays free during playback. */
export const runUntil: Handler<'run-until'> = async (context, { condition: text, speed: at, from }) => {
  const wish = context.wishes;
  const waiting = await changing(context, async (run) => {
    const condition = read(run, text);
    await context.pump.pause();
    const ended = (reached: boolean): Replies['run-until'] => ({ reached, event: run.timeline.shown.event });
    if (from === undefined ? isSoAlready(condition, run) : await wasSo(context, run, condition, from, wish)) return { reply: ended(true) };
    if (at === null) return { reply: ended(await atOnce(context, run, condition, wish)) };
    const reply = new Promise<Replies['run-until']>((answer) =>
      context.pump.play(at, {
        holds: (_record, r) => isSo(condition, r),
        done: (reached) => answer(ended(reached)),
        most: MAX_UNTIL_EVENTS,
        events: 0,
      }),
    );
    return { reply };
  });
  context.sender.flush(true);
  const reply = await waiting.reply;
  return context.queue.run(() => reply); // Reply after the playback loop's pending writes.
};

/** Checks the displayed state only. A condition on an event can only be met by a later event. */
function isSoAlready(condition: Condition, { timeline }: LiveRun): boolean {
  const { world, violation } = timeline.shown;
  return conditionHolds(condition, null, world, violation);
}

// Replays the events after `from` and stops at the first one where the condition held. Returns whether there was one.
async function wasSo(context: HandlerContext, run: LiveRun, condition: Condition, from: EventNumber, wish: number): Promise<boolean> {
  const { timeline } = run;
  const seen = timeline.shown.event;
  if (seen === from) return isSoAlready(condition, run);
  timeline.seek(from);
  const so = isSoAlready(condition, run) || (await goForward(context, run, () => isSo(condition, run), wish, seen - from));
  if (so || seen < from) context.playhead.set(timeline.shown.at);
  return so;
}

async function atOnce(context: HandlerContext, run: LiveRun, condition: Condition, wish: number): Promise<boolean> {
  const reached = await goForward(context, run, () => isSo(condition, run), wish, MAX_UNTIL_EVENTS);
  context.playhead.set(run.timeline.shown.at);
  await run.recorder.keep(run.timeline);
  return reached;
}

const read = (run: LiveRun, text: string): Condition => must(parseCondition(text, run.timeline.shown.world.nodes.length));

function isSo(condition: Condition, { timeline }: LiveRun): boolean {
  const { record, world, violation } = timeline.shown;
  return conditionHolds(condition, record, world, violation);
}
