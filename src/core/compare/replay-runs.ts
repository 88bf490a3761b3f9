// Executes both runs of a comparison to a common end, and lists their steps after the shared past.
import { sameJson, type EventNumber, type Micros } from '../../base/index.ts';
import type { InputJournalEntry } from '../sim/index.ts';
import { blockIndexOfEvent } from '../steps/block-scan.ts';
import { BLOCK_EVENTS } from '../steps/step-detector.ts';
import { StepIndex } from '../steps/step-index.ts';
import { findBranchStory } from '../steps/story/stories.ts';
import type { FlattenedRun } from '../trace/exports/replay-events.ts';
import { isSteppedStep, LAST_STEP_INDEX, type Step } from '../view/board/step.ts';
import { mapPair, type Pair } from './comparison.ts';
import { plannedEventsOf, SideReplay } from './side-replay.ts';

/** A comparison executes at most this many events of each run before it looks for the end. */
export const MAX_COMPARED_EVENTS = 1_000_000;
/** A run counts as settling if its last step comes within this many steps and events after its end. */
const TO_SETTLE = { steps: 100, events: 25_000 } as const;
/** If a run does not settle, both go on for this many election timeouts after the later end, or for this many events if that is sooner. */
const UNSETTLED = { timeouts: 5, events: 50_000 } as const;
/** The share of the progress at which the replay is complete. Finding the steps takes the rest. */
const REPLAY_SHARE = 0.4;

export interface ReplayedRuns {
  readonly replays: Pair<SideReplay>;
  readonly indexes: Pair<StepIndex>;
  /** The runs are the same up to the state after this many events, or -1 if they start differently. */
  readonly sharedEvents: EventNumber;
  /** The steps after the shared past, up to the common end. */
  readonly steps: Pair<readonly Step[]>;
  /** False if the comparison ends at its limit, while something still happens. */
  readonly isSettled: boolean;
  /** The end that the caller has given, if it cuts the runs short. */
  readonly cutAt: Micros | null;
}

function countSharedEvents([left, right]: Pair<FlattenedRun>): EventNumber {
  if (!sameJson([left.header.config, left.header.disks], [right.header.config, right.header.disks])) return -1;
  const isShared = ({ event, at, input }: InputJournalEntry, other: InputJournalEntry | undefined): boolean =>
    event === other?.event && at === other.at && sameJson(input, other.input);
  const findOwnInput = (run: FlattenedRun, other: FlattenedRun): EventNumber =>
    run.journal.find((entry, i) => !isShared(entry, other.journal[i]))?.event ?? Infinity;
  const first = Math.min(findOwnInput(left, right), findOwnInput(right, left));
  return first === Infinity ? Math.max(plannedEventsOf(left), plannedEventsOf(right)) : first;
}

/** Lists no step after the time `until`. Yields the progress, from 0 to 1. */
export function* replayRuns(runs: Pair<FlattenedRun>, until: Micros): Generator<number, ReplayedRuns> {
  const replays = mapPair(runs, (run) => new SideReplay(run));
  const [left, right] = replays;
  const shared = countSharedEvents(runs);
  const planned = mapPair(runs, plannedEventsOf);
  function* advance(replay: SideReplay, events: EventNumber, at?: Micros): Generator<number, boolean> {
    const work = replay.advance(events, at);
    for (let next = work.next(); ; next = work.next()) {
      if (next.done === true) return next.value;
      yield REPLAY_SHARE * Math.min(1, (left.events + right.events) / (2 * Math.max(...planned) + 1));
    }
  }

  if (shared > 0) {
    yield* advance(left, shared);
    right.copyPast(left);
  }
  const sharedEvents = Math.min(shared, left.events);
  for (const side of [0, 1] as const) yield* advance(replays[side], planned[side]);

  // A story leaves out steps and rewords others, so the sides are comparable only if both tell it.
  const [story, otherStory] = mapPair(runs, ({ header, journal }) => findBranchStory(header, journal));
  const indexes = mapPair(replays, (replay) => new StepIndex(replay, story === otherStory ? story : undefined));
  const endAt = Math.max(left.timeOf(left.events), right.timeOf(right.events));
  const timeout = Math.max(left.config.electionTimeoutMicros, right.config.electionTimeoutMicros);
  const settledAt = mapPair(replays, (replay, side) => findSettlingTime(replay, indexes[side]));
  let lastAt = Math.min(until, Math.max(endAt, ...settledAt.map((at) => at ?? endAt + UNSETTLED.timeouts * timeout)));
  for (const replay of replays) {
    const reachesEnd = yield* advance(replay, MAX_COMPARED_EVENTS, Math.min(endAt, lastAt));
    if (!reachesEnd || !(yield* advance(replay, replay.events + UNSETTLED.events, lastAt))) lastAt = replay.timeOf(replay.events);
  }

  const steps: Pair<Step[]> = [[], []];
  for (const side of [0, 1] as const)
    for (const share of collectSteps(indexes[side], sharedEvents + 1, replays[side].lastEventAt(lastAt), steps[side]))
      yield REPLAY_SHARE + ((1 - REPLAY_SHARE) * (side + share)) / 2;
  const isSettled = settledAt.every((at) => at !== null && at <= lastAt);
  return { replays, indexes, sharedEvents, steps, isSettled, cutAt: !isSettled && lastAt === until ? until : null };
}

/** Adds the steps from event `from` through event `to`, and yields the share that is done. */
function* collectSteps(index: StepIndex, from: EventNumber, to: EventNumber, steps: Step[]): Generator<number, void> {
  for (let block = blockIndexOfEvent(from); from <= to && block <= blockIndexOfEvent(to); block++) {
    const [first, last] = [Math.max(from, block === 0 ? 0 : block * BLOCK_EVENTS + 1), Math.min(to, (block + 1) * BLOCK_EVENTS)];
    steps.push(...[...index.between(first, last, 'stepped')].filter(isSteppedStep));
    yield (last - from + 1) / (to - from + 1);
  }
}

/** Returns the time after which a side has no step, or null if it keeps going, as it does with simulated clients or in a livelock. */
function findSettlingTime(replay: SideReplay, index: StepIndex): Micros | null {
  const { events, config } = replay;
  if (config.clients > 0 && !config.oneValue && replay.ending === null) return null;
  const later = index.after({ event: events, index: LAST_STEP_INDEX }, TO_SETTLE.steps + 1, 2 * TO_SETTLE.events, 'stepped');
  const last = later.at(-1);
  if (last === undefined) return replay.timeOf(events);
  return later.length <= TO_SETTLE.steps && last.event <= events + TO_SETTLE.events && isSteppedStep(last) ? last.at : null;
}
