// The open run: its timeline, its timeline markers and its persistence. Accessed only from the engine host's task queue.
import { errorResult, ok, type Result, type EventNumber } from '../../base/index.ts';
import { isOldEngine } from '../../core/sim/engines.ts';
import { findForkParent, type Branch, storedEndOf } from '../../core/history/branch.ts';
import type { Moment } from '../../core/history/moment.ts';
import type { DeletedBranches } from '../../core/history/run.ts';
import type { Timeline, JournaledAction, TimelineObserver, TimelineOptions } from '../../core/history/timeline.ts';
import { describeAllowed, describeAllowWord, hasRuleOffAt, listAllowedWords } from '../../core/scenario/allowed-actions.ts';
import type { AnyEventRecord, InputJournalEntry, SimulationInput } from '../../core/sim/types.ts';
import type { KeyframeStore } from '../storage/keyframe-store.ts';
import { nameAction } from '../../core/narration/name-action.ts';
import type { RunPersister } from './persistence/recorder.ts';
import { UserFacingError } from './rejected-error.ts';
import { TimelineMarkerCollector } from './playback/time-track.ts';
import { StepCursor } from './playback/step-cursor.ts';
import type { Bookmark } from '../../core/history/run-annotations.ts';
import { findRunningScript } from '../../core/history/running-script.ts';
import { findTimelineStory } from '../../core/steps/story/stories.ts';
import { modeOf } from '../../core/sim/protocol/protocol-catalog.ts';
import { toBookmarkViewModel } from './queries/bookmark-view-model.ts';
import { allowWordOf, isActionInput, isInputAllowed } from '../../core/sim/input-kinds.ts';

const READ_ONLY_MESSAGE = 'The run is open in another tab, so it is read-only in this tab.';
const OLD_RUN_MESSAGE = 'The run is from an earlier engine, so it is read-only. Continue it as a new run to change it.';

/** Collects timeline markers, and forwards simulation events to `RunPersister` once one is attached. */
export class RunObserver extends TimelineMarkerCollector {
  recorder: RunPersister | null = null;
  keyframeStore: KeyframeStore | null = null;
  /** Optional listener for newly executed events at the end of a branch. */
  extraListener: TimelineObserver['onEvent'] | null = null;

  override onEvent(branch: Branch, record: AnyEventRecord, moment: Moment): void {
    super.onEvent(branch, record, moment);
    this.recorder?.observe(record);
    this.extraListener?.(branch, record, moment);
  }
}

export interface TimelineWithObserver {
  readonly timeline: Timeline;
  readonly observer: RunObserver;
}

export const makeTimelineOptions = (runObserver: RunObserver): TimelineOptions => ({
  observer: runObserver,
  nameAction,
  persist: (t, occasion) => {
    runObserver.keyframeStore?.add(t, t.current, runObserver.of(t.current));
    // When a branch is left, `workAfterPaint` flushes instead, so that the write does not delay the user's action.
    if (occasion === 'interval') void runObserver.keyframeStore?.flush();
  },
});

/** Call before changing the run's annotations or the names of its branches. */
export function assertRunOwned({ recorder }: LiveRun): void {
  if (recorder.readOnly) throw new UserFacingError(READ_ONLY_MESSAGE);
}

/** Call before changing the run's events. */
export function assertRunWritable({ readOnlyReason }: LiveRun): void {
  if (readOnlyReason !== null) throw new UserFacingError(readOnlyReason);
}

const isAtOrAfter = (bookmark: Bookmark, branch: Branch, event: EventNumber): boolean =>
  bookmark.event <= event && findForkParent(branch, bookmark.event).id === bookmark.branch;

/** Whether more follows the displayed event than idle time, the story's chapters and the rest of the running script. */
function hasNotableFuture({ shown, live, current: { journal } }: Timeline): boolean {
  const later = journal.filter(({ event, input }) => event >= shown.event && isActionInput(input));
  if (later.some(({ script }) => script === undefined || script.role === 'touch' || (!script.isChapter && script.start >= shown.event)))
    return true;
  if (later.length > 0 || findRunningScript(journal, shown.event) !== undefined) return false;
  if (shown.world.config.clients > 0) return true;
  return (['acknowledged', 'appliedUpTo', 'phase1', 'phase2', 'elections'] as const).some(
    (name) => live.counters[name] !== shown.counters[name],
  );
}

export class LiveRun {
  readonly timeline: Timeline;
  readonly observer: RunObserver;
  readonly recorder: RunPersister;
  readonly steps: StepCursor;
  /** The most recently removed branches, kept so that they can be restored. `actsAfter` is the number of user actions left. */
  lastDeletedBranches: (DeletedBranches & { readonly actsAfter: number }) | null = null;
  /** The number of inputs that playback has recorded by itself since the run was opened. */
  playedInputCount = 0;

  constructor(timeline: Timeline, runObserver: RunObserver, recorder: RunPersister) {
    this.timeline = timeline;
    this.observer = runObserver;
    this.recorder = recorder;
    this.steps = new StepCursor(timeline);
    runObserver.recorder = recorder;
    runObserver.keyframeStore = recorder.store.past;
    runObserver.keyframeStore.stored = () => recorder.commit(timeline);
    runObserver.extraListener = null;
  }

  /** Whether an earlier engine replays the run, because its events differ on the current one. */
  get isOld(): boolean {
    return isOldEngine(this.timeline.header.config.engine);
  }

  /** A run that has only played has none, so nothing asks the user to keep it. */
  get userInputCount(): number {
    return Math.max(0, this.timeline.userInputCount - this.playedInputCount);
  }

  /** Why the run takes no input, or null. */
  get readOnlyReason(): string | null {
    if (this.recorder.readOnly) return READ_ONLY_MESSAGE;
    return this.isOld ? OLD_RUN_MESSAGE : null;
  }

  /** Why the current branch gets no further events, or null. An old run still applies the inputs that it has stored. */
  get endReason(): string | null {
    return this.isOld && !this.recorder.readOnly && this.timeline.tipEvent < storedEndOf(this.timeline.current)
      ? null
      : this.readOnlyReason;
  }

  /** Returns why the run cannot advance from the displayed state, or null if it can. */
  blockedReason(): string | null {
    const { timeline: t } = this;
    if (!t.atTip) return null;
    if (this.isWaitingForUser)
      return t.live.world.flights().length > 0 ? 'Click a waiting message to deliver it.' : 'Nothing more happens until a proposer acts.';
    return t.stopped() ?? this.endReason ?? (t.nextAt() === null ? 'The run is over, because no more events are scheduled.' : null);
  }

  /** Whether the branch ends at the displayed violation, and no later step of its event remains to be shown. */
  get isAtLastStepOfViolation(): boolean {
    const { shown, current } = this.timeline;
    return shown.stops(current.journal) && this.steps.next() === undefined;
  }

  /** Paxos for one value has no heartbeats, so it runs out of events whenever it waits for the user. */
  get isWaitingForUser(): boolean {
    const { timeline } = this;
    return timeline.header.config.oneValue && !this.recorder.readOnly && timeline.stopped() === null && timeline.nextAt() === null;
  }

  /** Advances by one event. Returns null if the run is blocked; `blockedReason` says why. */
  forward(): AnyEventRecord | null {
    return this.timeline.atTip && this.endReason !== null ? null : this.timeline.forward();
  }

  /** Advances to the state after `event` events, or as far as the run can go. */
  advanceTo(event: EventNumber): void {
    this.timeline.seek(event);
    while (this.timeline.shown.event < event) if (this.forward() === null) break;
  }

  /** Records checked inputs as one action at the displayed state, without executing them. */
  record(inputs: readonly InputJournalEntry[], joined = false): Result<JournaledAction & { readonly keptBranch: number | undefined }> {
    if (this.readOnlyReason !== null) return errorResult(this.readOnlyReason);
    const keptBranch = hasNotableFuture(this.timeline) ? this.timeline.current.id : undefined;
    const stepsBefore = this.steps.index;
    const action = this.timeline.record(inputs, joined);
    if (!action.ok) return action;
    this.recorder.recordAction(action.value);
    this.steps.index.reuseBlocks(stepsBefore, this.timeline.shown.event);
    this.steps.select(null);
    if (!joined) this.steps.zoomForAction(inputs);
    return ok({ ...action.value, keptBranch: action.value.forked ? keptBranch : undefined });
  }

  get isStory(): boolean {
    return findTimelineStory(this.timeline)?.usesScripts === true && !this.isAssignment;
  }

  get isAssignment(): boolean {
    return this.assignmentBookmarks().length > 0;
  }

  /** A branch that forks before an assignment's start cannot be handed in, so no script or replay may create one. */
  assertNotBeforeAssignment(event: EventNumber): void {
    if (this.isBeforeAssignment(event))
      throw new UserFacingError('This would change the run before the assignment starts. Go to the start of the assignment first.');
  }

  isBeforeAssignment(event: EventNumber): boolean {
    return this.isAssignment && !this.assignmentBookmarks().some((bookmark) => isAtOrAfter(bookmark, this.timeline.current, event));
  }

  private assignmentBookmarks(): Bookmark[] {
    return this.timeline.annotations.bookmarks().filter((bookmark) => toBookmarkViewModel(bookmark).assignment !== undefined);
  }

  /** Returns why an assignment forbids one of the inputs after `event`, or null. An assignment applies from its bookmark on. */
  forbiddenReason(
    inputs: readonly SimulationInput[],
    branch: Branch = this.timeline.current,
    event: EventNumber = this.timeline.shown.event,
  ): string | null {
    for (const bookmark of this.timeline.annotations.bookmarks()) {
      if (!isAtOrAfter(bookmark, branch, event)) continue;
      const { assignment } = toBookmarkViewModel(bookmark);
      if (assignment === undefined) continue;
      const { allowed } = assignment;
      const words = listAllowedWords(allowed, hasRuleOffAt(this.timeline.header, branch.journal, bookmark.event));
      const forbidden = inputs.find((input) => !isInputAllowed(words, input));
      if (forbidden !== undefined)
        return `This assignment does not allow you to ${describeAllowWord(allowWordOf(forbidden)!, modeOf(this.timeline.header.config))}.${allowed === undefined ? '' : ` ${describeAllowed(allowed, modeOf(this.timeline.header.config))}`}`;
    }
    return null;
  }

  /** Returns why the simulator would refuse one of the inputs at the displayed state, or null. */
  rejectionReason(inputs: readonly SimulationInput[]): string | null {
    const world = this.timeline.shown.world.clone();
    try {
      const refused = inputs.flatMap((input) => world.apply(input, world.now).worldNotes).find((n) => n.kind === 'refused');
      return refused?.kind === 'refused' ? refused.why : null;
    } catch {
      return null; // An exception here is an engine bug. Accept the input so that the actual run halts on the same exception.
    }
  }
}
