// Inserts an input into a run, and keeps the inputs that follow it. The original events stay on their branch.
import type { Micros } from '../../../base/index.ts';
import type { Moment } from '../../../core/history/moment.ts';
import { drainGenerator, findPreviousEvent, type EventPredicate } from '../../../core/history/searching.ts';
import type { InFlightMessageAction, SimulationInput } from '../../../core/sim/types.ts';
import { applyInputs, goPastViolation, withEarlierFork, type AppliedAction } from './apply-action.ts';
import type { LiveRun } from '../live-run.ts';
import { MAX_REPLAY_EVENTS, planReplay } from './plan-replay.ts';
import { UserFacingError } from '../rejected-error.ts';

interface SplicedAction extends AppliedAction {
  readonly wentBack?: boolean;
}

function replayWith(run: LiveRun, start: Moment, input: SimulationInput, at: Micros): AppliedAction {
  const plan = planReplay(run, start, input, at).filter(({ event }) => event >= start.event);
  return applyInputs(run, [input], { at, event: start.event, plan });
}

/** Applies the input at the displayed state. Only an action on a message that has arrived goes back, to just before the arrival. */
export function spliceInput(run: LiveRun, input: SimulationInput, at: Micros): SplicedAction {
  if ('flight' in input) return actOnMessage(run, input, at);
  const passed = goPastViolation(run);
  const { shown, atTip } = run.timeline;
  const action = replayWith(run, shown.clone(), input, at);
  // At the tip, a fork only carries the pending inputs over, so the old branch has nothing that the new one lacks.
  return withEarlierFork(atTip ? { ...action, keptBranch: undefined } : action, passed);
}

function actOnMessage(run: LiveRun, input: InFlightMessageAction, at: Micros): SplicedAction {
  const { timeline } = run;
  const isInFlight = ({ world }: Moment): boolean => world.flights().some(({ id }) => id === input.flight);
  if (isInFlight(timeline.shown)) return applyInputs(run, [input], { at });
  const delivers: EventPredicate = ({ happening }) => happening.kind === 'deliver' && happening.flight.id === input.flight;
  const earliest = Math.max(0, timeline.shown.event - MAX_REPLAY_EVENTS);
  let start = timeline.shown;
  // A message that waited for a busy or paused node has several delivery events.
  while (!isInFlight(start)) {
    const arrival = drainGenerator(findPreviousEvent(timeline, start.event, delivers, earliest));
    if (arrival === null) throw new UserFacingError('This message was lost, or arrived too long ago. Go back to where it is in flight.');
    start = timeline.momentAt(arrival);
  }
  return { ...replayWith(run, start, input, start.world.nextAt()!), wentBack: true };
}
