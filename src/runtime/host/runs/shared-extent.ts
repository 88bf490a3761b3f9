// Decides which branch and steps of the open run are shared. Events that the user has not played yet are executed on a copy.
import type { EventNumber } from '../../../base/index.ts';
import { pendingInputs, type Branch, storedEndOf } from '../../../core/history/branch.ts';
import { findLecture, findOpeningStop, findRunStart, isPlainRun, listStops, type Lecture } from '../../../core/history/lecture.ts';
import type { Bookmark, BranchPoint } from '../../../core/history/run-annotations.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import { parseAssignment } from '../../../core/scenario/assignment.ts';
import { isOldEngine } from '../../../core/sim/engines.ts';
import { scriptEndOf } from '../../../core/sim/script-mark.ts';
import { toMarker } from '../../../core/steps/display/project-board.ts';
import { BLOCK_EVENTS } from '../../../core/steps/step-detector.ts';
import type { StepIndex } from '../../../core/steps/step-index.ts';
import type { TraceFile } from '../../../core/trace/version.ts';
import type { StepMarker } from '../../../core/view/board/board-frame.ts';
import { attachStops, listLectureSteps } from '../../../core/view/board/sequence.ts';
import { LAST_STEP_INDEX } from '../../../core/view/board/step.ts';
import { executeAhead, prepareTraceExport } from './export-trace.ts';
import { wordIntroduction } from './introduction.ts';
import type { LiveRun } from '../live-run.ts';
import { StepCursor } from '../playback/step-cursor.ts';
import type { ShareScope } from '../protocol.ts';
import {
  countQuestions,
  isInRange,
  sharedCaptionOf,
  type CaptionedStep,
  type SharedExtent,
  type SharedSteps,
  type StepRange,
} from '../../../core/view/board/shared-steps.ts';

/** A run that has not settled about this many events after its last input, such as a livelock, counts as endless. */
const MAX_SETTLING_EVENTS = 2 * BLOCK_EVENTS;
/** An endless run is shared with this many steps after its last input, unless it has been played further. */
const STEPS_OF_ENDLESS_RUN = 40;

/** Beyond either limit, only the steps near the playhead are listed. */
const MAX_LISTED_STEPS = 400;
const MAX_SCANNED_EVENTS = 200_000;
/** Counting delays a link and a file, so it is limited to a part of the blocks that the step index caches. */
const MAX_COUNTED_EVENTS = 24 * BLOCK_EVENTS;

export type SharedSource = Pick<LiveRun, 'timeline' | 'steps' | 'isOld' | 'isAssignment'>;

/** For a stored run that is not open. */
export const toSharedSource = (timeline: Timeline): SharedSource => ({
  timeline,
  steps: new StepCursor(timeline),
  isOld: isOldEngine(timeline.header.config.engine),
  isAssignment: timeline.annotations.bookmarks().some(({ text }) => parseAssignment(text) !== null),
});

interface SharedBranch extends Omit<Lecture, 'branch'> {
  readonly branch: Branch;
  /** The branch's last event in a complete copy. */
  readonly tip: EventNumber;
}

function findSharedBranch(run: SharedSource, scope: ShareScope): SharedBranch {
  const { timeline } = run;
  const data = timeline.run();
  // The steps ahead would solve a part of an assignment.
  const isPlayedOnly = scope === 'played' || run.isAssignment;
  if (isPlayedOnly || scope === 'branch') {
    const { current } = timeline;
    const tip = isPlayedOnly ? current.tipEvent : findListedEnd(run, current);
    return { branch: current, stops: listStops(data, current.id), isSelection: false, end: undefined, tip };
  }
  const lecture = findLecture(data);
  const branch = timeline.branches.get(lecture.branch)!;
  const { end, isSelection } = lecture;
  const isOpenEnded = end === undefined || (isSelection && pendingInputs(branch).length > 0);
  const tip = isOpenEnded ? findListedEnd(run, branch) : Math.max(branch.tipEvent, end.event);
  return { ...lecture, branch, tip, end: isPlainRun(lecture) ? undefined : (end ?? { branch: branch.id, event: tip }) };
}

/** Returns the end that the lecture has now, whether or not it is stored. */
export function findLectureEnd(run: SharedSource): BranchPoint {
  const { branch, end, tip } = findSharedBranch(run, 'lecture');
  return end ?? { branch: branch.id, event: tip };
}

/**
 * Returns the event by which the planned inputs have taken effect. A run with clients never settles, so it ends with its plan,
 * but not before its first command.
 */
function findListedEnd({ timeline, steps, isOld }: SharedSource, branch: Branch): EventNumber {
  if (isOld) return storedEndOf(branch);
  const { journal, tipEvent } = branch;
  if (branch.halt !== null || timeline.endOf(branch).load.isHeavy) return tipEvent;
  const last = journal.at(-1);
  const lastInputEnd = last === undefined ? 0 : last.event + 1;
  const plannedEnd = Math.max(tipEvent, lastInputEnd, last?.script === undefined ? 0 : scriptEndOf(last.script));
  const planned = steps.momentOf(branch, plannedEnd);
  if (planned.event < plannedEnd) return planned.event;
  if (planned.world.config.clients > 0) return Math.max(plannedEnd, findFirstAppliedEvent(steps.indexOf(branch)));
  const later = steps.indexOf(branch).after({ event: lastInputEnd, index: 0 }, Infinity, MAX_SETTLING_EVENTS);
  // A harm can follow the violation in the same event.
  const final = later.findLast(({ kind, event }) => kind !== 'harm' && event === later.at(-1)!.event);
  if (final?.kind === 'summary' || final?.kind === 'violation') return Math.max(plannedEnd, final.event);
  return Math.max(plannedEnd, later.slice(0, STEPS_OF_ENDLESS_RUN).findLast(({ kind }) => kind !== 'time-passes')?.event ?? 0);
}

const findFirstAppliedEvent = (index: StepIndex): EventNumber =>
  index.after({ event: 0, index: 0 }, STEPS_OF_ENDLESS_RUN, 0).find(({ kind }) => kind === 'applied')?.event ?? 0;

export function findSharedExtent(run: LiveRun, scope: ShareScope): SharedExtent {
  const { branch, stops, isSelection, end, tip } = findSharedBranch(run, scope);
  const index = run.steps.indexOf(branch);
  const endEvent = end?.event ?? tip;
  const outerSteps = isSelection
    ? [...new Set([stops[0]!.event, endEvent])].flatMap((event) => index.at(event, 'all'))
    : [...index.at(0), ...index.upTo({ event: endEvent, index: LAST_STEP_INDEX }, 1, 0, 'whole')];
  const items = attachStops(outerSteps, stops)
    .filter(({ stop }) => !isSelection || stop !== null)
    .map(({ step, stop, ...position }): CaptionedStep => ({ ...position, caption: sharedCaptionOf(step, stop) }));
  const start = { event: 0, index: 0, caption: 'The start of the run.' };
  const first = isSelection || items[0]?.event === 0 ? items[0]! : start;
  const range = { first, last: items.at(-1) ?? start };
  const skipsSteps = run.timeline.annotations.lecture === 'bookmarks' && stops.length > 0;
  const presented = { ...run.timeline.run(), current: branch.id };
  const caption = wordIntroduction(run);
  return {
    ...range,
    branch: branch.id,
    startEvent: findRunStart(presented).event,
    opening: caption && findOpeningStop(presented, caption),
    endEvent,
    isSelection,
    isPlain: end === undefined,
    stepCount: skipsSteps ? stops.length : countLectureSteps(index, range, stops),
    questionCount: countQuestions(stops),
  };
}

function countLectureSteps(index: StepIndex, range: StepRange, stops: readonly Bookmark[]): number | null {
  const { first, last } = range;
  if (last.event - first.event > MAX_COUNTED_EVENTS) return null;
  const steps = [...index.between(first.event, last.event, 'all')].filter((step) => isInRange(range, step));
  return listLectureSteps(steps, stops).length;
}

/** Returns the complete run. Its current branch is the shared one, executed to the end of its listed steps. */
export function prepareSharedTrace(run: SharedSource, scope: ShareScope, maxDigests: number): TraceFile {
  const { timeline } = run;
  const { branch, end, tip } = findSharedBranch(run, scope);
  // A draft stays one, and is tied to the shared branch.
  const lectureEnd = findLecture(timeline.run()).end ?? (end && { branch: end.branch });
  const file = executeAhead(timeline, prepareTraceExport(timeline, maxDigests, lectureEnd ?? null), { branch: branch.id, event: tip });
  return { ...file, run: { ...file.run, current: branch.id } };
}

/** Lists the steps of an extent, and yields after each block of events. */
export function* listSharedSteps(run: LiveRun, extent: SharedExtent): Generator<void, SharedSteps> {
  const { branch, first, last } = extent;
  const index = run.steps.indexOf(run.timeline.branches.get(branch)!);
  const listBetween = (from: EventNumber, to: EventNumber): StepMarker[] =>
    [...index.between(Math.max(from, first.event), Math.min(to, last.event), 'all')]
      .filter((step) => isInRange(extent, step))
      .map(toMarker);
  const steps: StepMarker[] = [];
  const isTooLong = (): boolean => last.event - first.event > MAX_SCANNED_EVENTS || steps.length > MAX_LISTED_STEPS;
  for (let from = first.event; from <= last.event && !isTooLong(); from += BLOCK_EVENTS) {
    steps.push(...listBetween(from, from + BLOCK_EVENTS - 1));
    yield;
  }
  if (!isTooLong()) return { steps, isPartial: false };
  const center = Math.max(first.event, Math.min(run.timeline.shown.event, last.event));
  return { steps: listBetween(center - BLOCK_EVENTS, center + BLOCK_EVENTS), isPartial: true };
}
