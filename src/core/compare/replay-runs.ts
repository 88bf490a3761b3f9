// Executes both runs of a comparison to a common end, and lists their steps after the shared past.
import { sameJson, type EventNumber, type Micros } from '../../base/index.ts';
import type { InputJournalEntry } from '../sim/index.ts';
import { blockIndexOfEvent } from '../steps/block-scan.ts';
import { BLOCK_EVENTS } from '../steps/step-detector.ts';
import { StepIndex } from '../steps/step-index.ts';
import { findBranchStory } from '../steps/story/stories.ts';
import type { FlattenedRun } from '../trace/exports/replay-events.ts';
import { isSteppedStep, type Step } from '../view/board/step.ts';
import { mapPair, type Pair } from './comparison.ts';
import { plannedEventsOf, SideReplay } from './side-replay.ts';

/** A comparison executes at most this many events of each run before it looks for the end. */
export const MAX_COMPARED_EVENTS = 1_000_000;
/** After the later run's end, both get this many timeouts to settle. If one never does, the comparison shows only the first few. */
const TIMEOUTS_AFTER_END = { toSettle: 20, unsettled: 4 } as const;
const MAX_EVENTS_AFTER_END = 50_000;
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

/** Yields the progress, from 0 to 1. */
export function* replayRuns(runs: Pair<FlattenedRun>): Generator<number, ReplayedRuns> {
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
  const endAt = Math.max(left.timeOf(left.events), right.timeOf(right.events));
  const timeout = Math.max(...replays.flatMap(({ config }) => [config.electionTimeoutMicros, config.clientTimeoutMicros]));
  const canSettle = replays.every(({ config }) => config.clients === 0);
  const unsettledEndAt = endAt + TIMEOUTS_AFTER_END.unsettled * timeout;
  let horizon = canSettle ? endAt + TIMEOUTS_AFTER_END.toSettle * timeout : unsettledEndAt;
  for (const replay of replays) {
    const reachesEnd = yield* advance(replay, MAX_COMPARED_EVENTS, Math.min(endAt, horizon));
    const reachesHorizon = reachesEnd && (yield* advance(replay, replay.events + MAX_EVENTS_AFTER_END, horizon));
    if (!reachesHorizon) horizon = replay.timeOf(replay.events);
  }

  // A story leaves out steps and rewords others, so the sides are comparable only if both tell it.
  const [story, otherStory] = mapPair(runs, ({ header, journal }) => findBranchStory(header, journal));
  const indexes = mapPair(replays, (replay) => new StepIndex(replay, story === otherStory ? story : undefined));
  const steps: Pair<Step[]> = [[], []];
  for (const side of [0, 1] as const)
    for (const share of collectSteps(indexes[side], sharedEvents + 1, replays[side].lastEventAt(horizon), steps[side]))
      yield REPLAY_SHARE + ((1 - REPLAY_SHARE) * (side + share)) / 2;

  const settledAt = mapPair(steps, (list, side) => findSettlingTime(list, replays[side]));
  const lastAt = Math.max(...settledAt.map((at) => at ?? unsettledEndAt));
  const shownSteps = mapPair(steps, (list) => list.filter(({ at }) => at <= lastAt));
  return { replays, indexes, sharedEvents, steps: shownSteps, isSettled: !settledAt.includes(null) };
}

/** Adds the steps from event `from` through event `to`, and yields the share that is done. */
function* collectSteps(index: StepIndex, from: EventNumber, to: EventNumber, steps: Step[]): Generator<number, void> {
  for (let block = blockIndexOfEvent(from); from <= to && block <= blockIndexOfEvent(to); block++) {
    const [first, last] = [Math.max(from, block === 0 ? 0 : block * BLOCK_EVENTS + 1), Math.min(to, (block + 1) * BLOCK_EVENTS)];
    steps.push(...[...index.between(first, last, 'stepped')].filter(isComparedStep));
    yield (last - from + 1) / (to - from + 1);
  }
}

/** A comparison goes past a violation by itself, so the input that does so is no step of it. */
export const isComparedStep = (step: Step): boolean =>
  isSteppedStep(step) && !step.claims.some((claim) => claim.kind === 'input' && claim.input.kind === 'go-on');

/** Returns the time of a side's last step if no other can follow, and otherwise null. */
function findSettlingTime(steps: readonly Step[], { ending }: SideReplay): Micros | null {
  const last = steps.at(-1);
  return last === undefined || last.kind === 'summary' || ending !== null ? (last?.at ?? 0) : null;
}
