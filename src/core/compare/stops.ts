// Merges the steps of two runs into the stops of their comparison.
import { groupBy, type EventNumber, type Micros } from '../../base/index.ts';
import { compareStepPositions, LAST_STEP_INDEX, type Step, type StepPosition } from '../view/board/step.ts';
import { mapPair, type Pair } from './comparison.ts';
import type { ReplayedRuns } from './replay-runs.ts';

export interface Stop {
  readonly at: Micros;
  /** At least one side has a step, except at an end that the caller has given. */
  readonly steps: Pair<Step | null>;
  /** The state of each side, as its number of events. */
  readonly events: Pair<EventNumber>;
}

type StepPair = Stop['steps'];

/** Whether a viewer would call two steps of the same time the same. Their claims differ in event numbers and message IDs even then. */
export const isSameStep = (a: Step | null, b: Step | null): boolean =>
  a !== null && b !== null && a.kind === b.kind && a.headline === b.headline;

/** Pairs the steps of one instant, keeping the order of each side. Equal steps are paired first, and the others by their order. */
function pairSteps(left: readonly Step[], right: readonly Step[]): StepPair[] {
  const pairs: StepPair[] = [];
  let [i, j] = [0, 0];
  const takeUpTo = (leftEnd: number, rightEnd: number): void => {
    while (i < leftEnd || j < rightEnd) pairs.push([i < leftEnd ? left[i++]! : null, j < rightEnd ? right[j++]! : null]);
  };
  for (const [index, step] of left.entries()) {
    const match = right.findIndex((other, k) => k >= j && isSameStep(step, other));
    if (match < 0) continue;
    takeUpTo(index, match);
    takeUpTo(index + 1, match + 1);
  }
  takeUpTo(left.length, right.length);
  return pairs;
}

/** Returns the stops after the shared past, in the order of virtual time and then of steps. */
export function listStops({ steps, replays, sharedEvents, cutAt }: ReplayedRuns): Stop[] {
  const byTime = mapPair(steps, (list) => groupBy(list, ({ at }) => at));
  const times = [...new Set([...byTime[0].keys(), ...byTime[1].keys()])].sort((a, b) => a - b);
  const taken = [0, 0];
  let previous: Pair<EventNumber> = [Math.max(0, sharedEvents), Math.max(0, sharedEvents)];
  const stops = times.flatMap((at) =>
    pairSteps(byTime[0].get(at) ?? [], byTime[1].get(at) ?? []).map((pair): Stop => {
      const before = mapPair(replays, (replay) => replay.lastEventAt(at - 1));
      // A side without a step goes only as far into the instant as the other side, so that equal runs show equal states.
      const depth = pair[0] === null ? pair[1]!.event - before[1] : pair[0].event - before[0];
      previous = mapPair(pair, (step, side) => {
        if (step !== null) return steps[side][taken[side]!++]!.event;
        const beforeNextStep = (steps[side][taken[side]!]?.event ?? Infinity) - 1;
        return Math.max(previous[side], Math.min(before[side] + depth, replays[side].lastEventAt(at), beforeNextStep));
      });
      return { at, steps: pair, events: previous };
    }),
  );
  if (cutAt !== null) stops.push({ at: cutAt, steps: [null, null], events: mapPair(replays, (replay) => replay.lastEventAt(cutAt)) });
  return stops;
}

/** Returns the stop of the shared past that precedes `later`, or the last one if `later` is null. It finds only the steps near that stop. */
export function findSharedStop({ indexes, sharedEvents }: ReplayedRuns, later: Stop | null): Stop | null {
  if (sharedEvents < 0) return null;
  const end: StepPosition = later?.steps.find((step) => step !== null) ?? { event: sharedEvents, index: LAST_STEP_INDEX };
  const candidates = mapPair(indexes, (index) =>
    index.upTo(end, 2, Infinity, 'stepped').findLast((step) => compareStepPositions(step, end) < 0),
  );
  const latest = candidates
    .filter((step) => step !== undefined)
    .toSorted(compareStepPositions)
    .at(-1);
  if (latest === undefined) return null;
  const steps = mapPair(candidates, (step) => (step !== undefined && compareStepPositions(step, latest) === 0 ? step : null));
  return { at: latest.at, steps, events: [latest.event, latest.event] };
}
