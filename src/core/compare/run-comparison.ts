// A comparison of two runs: its stops, the stop at which the runs part, and the frame of each stop.
import { errorResult, formatInteger, ok, type Result } from '../../base/index.ts';
import { roleTraitsOf } from '../claims/claim-roles.ts';
import { vocabularyOf } from '../steps/display/render-step.ts';
import type { Step } from '../view/board/step.ts';
import { orderTopics, wordCaption, type StopFacts } from './caption.ts';
import { mapPair, type ComparedRun, type ComparisonFrame, type Pair } from './comparison.ts';
import type { Difference } from './difference.ts';
import { findDifferences, type SideState } from './find-differences.ts';
import { findComparisonOutcome } from './outcome.ts';
import { MAX_COMPARED_EVENTS, replayRuns, type ReplayedRuns } from './replay-runs.ts';
import { buildSideFrames, listNamedMessages, listOutlines } from './side-frames.ts';
import { plannedEventsOf } from './side-replay.ts';
import { findSharedStop, isSameStep, listStops, type Stop } from './stops.ts';

export class RunComparison {
  private readonly runs: ReplayedRuns;
  /** The stops after the shared past. */
  private readonly ownStops: readonly Stop[];
  /** The stops of the shared past that have been found, the latest first. */
  private readonly sharedStops: Stop[] = [];
  private hasAllSharedStops = false;
  /** The index in `ownStops` of stop 0, or null if the runs never differ. */
  private partingIndex: number | null = null;
  /** The differences of the latest frame. After Next, they are those of the previous stop. */
  private latest: { readonly stop: number; readonly differences: readonly Difference[] } | null = null;

  private constructor(runs: ReplayedRuns) {
    this.runs = runs;
    this.ownStops = listStops(runs);
  }

  /** Yields the progress, from 0 to 1. */
  static *open(sides: Pair<ComparedRun>): Generator<number, Result<RunComparison>> {
    const tooLong = sides.find(({ run }) => plannedEventsOf(run) > MAX_COMPARED_EVENTS);
    if (tooLong !== undefined)
      return errorResult(
        `“${tooLong.name}” has ${formatInteger(plannedEventsOf(tooLong.run))} events. Runs of at most ${formatInteger(MAX_COMPARED_EVENTS)} events can be compared.`,
      );
    const runs = mapPair(sides, ({ run }) => run);
    const comparison = new RunComparison(yield* replayRuns(runs, Math.min(...sides.map(({ until }) => until ?? Infinity))));
    for (const [index, stop] of comparison.ownStops.entries()) {
      if (hasOwnAction(stop) || findDifferences(comparison.statesAt(index)).length > 0) {
        comparison.partingIndex = index;
        break;
      }
      yield 1;
    }
    return ok(comparison);
  }

  /** Searches the shared past as far back as `stop`, and returns the nearest stop that exists. */
  *reach(stop: number): Generator<void, number> {
    const index = Math.min(stop + this.origin, this.ownStops.length - 1);
    while (!this.hasAllSharedStops && this.sharedStops.length < -index) {
      const found = findSharedStop(this.runs, this.sharedStops.at(-1) ?? null);
      if (found === null) this.hasAllSharedStops = true;
      else this.sharedStops.push(found);
      yield;
    }
    return Math.max(index, 0 - this.sharedStops.length) - this.origin;
  }

  /** Returns the differences at a stop that `reach` has returned, the most important first. */
  differencesAt(stop: number): readonly Difference[] {
    if (stop === this.latest?.stop) return this.latest.differences;
    return stop < 0 ? [] : findDifferences(this.statesAt(stop + this.origin));
  }

  /** `stop` is one that `reach` has returned. */
  frameAt(stop: number): ComparisonFrame {
    const index = stop + this.origin;
    const shown = this.stopAt(index);
    const states = this.statesAt(index);
    const moments = mapPair(states, ({ moment }) => moment);
    const lastStop = this.ownStops.length - 1 - this.origin;
    const everDiffers = this.partingIndex !== null;
    const facts: StopFacts = {
      steps: shown.steps,
      differences: stop < 0 ? [] : findDifferences(states),
      previous: this.differencesAt(stop - 1),
      parting: !everDiffers || stop < 0 ? 'before' : stop === 0 ? 'at' : 'after',
      end: stop < lastStop ? null : { ...findComparisonOutcome(states), isCut: !this.runs.isSettled },
    };
    this.latest = { stop, differences: facts.differences };
    const { lead, others } = orderTopics(facts);
    const frames = buildSideFrames(this.runs, shown, moments, [...(lead ?? []), ...others.flat()]);
    const captionFacts = {
      ...facts,
      terms: mapPair(moments, ({ world }) => vocabularyOf(world.config)),
      harms: mapPair(frames, ({ harms = [] }) => harms),
    };
    const isEarliestFound = index + this.sharedStops.length === 0;
    return {
      stop,
      lastStop,
      isFirst: isEarliestFound && (this.hasAllSharedStops || this.runs.sharedEvents < 0 || shown.events.includes(0)),
      everDiffers,
      at: shown.at,
      frames,
      outlines: listOutlines(facts.differences),
      namedMessages: listNamedMessages(facts.differences, lead ?? others[0] ?? []),
      captions: { beside: wordCaption(captionFacts, 'beside'), stacked: wordCaption(captionFacts, 'stacked') },
    };
  }

  /** The index of stop 0. The stops of the shared past have negative indexes. */
  private get origin(): number {
    return this.partingIndex ?? this.ownStops.length - 1;
  }

  private stopAt(index: number): Stop {
    return index < 0 ? this.sharedStops[-1 - index]! : this.ownStops[index]!;
  }

  private statesAt(index: number): Pair<SideState> {
    const { events, steps } = this.stopAt(index);
    return mapPair(this.runs.replays, (replay, side) => ({
      moment: replay.momentAt(events[side]),
      commands: replay.listCommands(events[side]),
      losses: replay.listLosses(this.runs.sharedEvents, events[side]),
      step: steps[side],
      isHalted: replay.ending === 'error' && events[side] === replay.events,
      isHarmAhead: precedesHarm(steps[side], this.runs.steps[side]),
    }));
  }
}

const precedesHarm = (step: Step | null, steps: readonly Step[]): boolean =>
  step !== null && steps.some(({ kind, event, index }) => kind === 'harm' && event === step.event && index > step.index);

/** Whether a side has an action that the other lacks. One that changes a setting or delays a message leaves the picture as it is. */
const hasOwnAction = ({ steps }: Stop): boolean =>
  !isSameStep(...steps) && steps.some((step) => step !== null && (roleTraitsOf(step).isFault || step.kind === 'input'));
