// A run with its full history: the latest state, the displayed state, branches and snapshots. An input at the latest event extends the
// branch, and an input in the past forks it. Every state is derived by replaying the inputs. Synchronous and free of I/O: the caller
// persists an input between `act` and `forward`.
import { assert, errorResult, ok, withNotation, type Result, type EventNumber, type Micros } from '../../base/index.ts';
import type { Violation, AnyEventRecord, SimulationInput, InputJournalEntry, RunHeader } from '../sim/types.ts';
import { isActionInput } from '../sim/input-kinds.ts';
import { makeRunAnnotations, type Bookmark } from './run-annotations.ts';
import {
  explainBlockedBranch,
  makeBranchHalt,
  findInputError,
  actionStartOf,
  pendingInputs,
  inputsOfLastUserAction,
  isEmptyBranch,
  recordDigestIfDue,
  toReplayableBranch,
  toStoredBranch,
  uninheritedInputs,
  findForkParent,
  RunBranches,
  suggestBranchName,
  type Branch,
  type BranchIdAndName,
  type SavedBranchState,
} from './branch.ts';
import { KEYFRAME_SAVE_INTERVAL, KeyframeIndex, type Keyframe } from './keyframes.ts';
import { Moment } from './moment.ts';
import { FIRST_BRANCH_NAME, type DeletedBranches, type Run, type RunBranch } from './run.ts';
import type { JournaledAction, TimelineOptions } from './timeline-options.ts';
import { AnnotationStore } from './annotation-store.ts';

export type { JournaledAction, TimelineObserver, TimelineOptions } from './timeline-options.ts';

export class Timeline {
  readonly header: RunHeader;
  readonly annotations: AnnotationStore;
  readonly branches = new RunBranches();
  current: Branch;
  /** Simulation state after the last executed event of the current branch. */
  live: Moment;
  /** Number of scripted inputs that the run started with. They are not user actions. */
  private readonly scenarioInputCount: number;
  private pastMoment: Moment | null = null;
  private isRestoring = false;
  private readonly keyframes: KeyframeIndex;
  private readonly options: TimelineOptions;

  /** `script` holds inputs to apply as the run reaches them. `header.scripted`, if set, is how many of them are not user actions. */
  constructor(header: RunHeader, script: readonly InputJournalEntry[] = [], options: TimelineOptions = {}) {
    this.annotations = new AnnotationStore(options.annotations ?? makeRunAnnotations(''));
    this.options = options;
    this.keyframes = new KeyframeIndex(options.maxKeyframes);
    this.live = Moment.first(header);
    this.scenarioInputCount = Math.min(header.scripted ?? script.length, script.length);
    const { scripted: _, ...rest } = header;
    this.header = this.scenarioInputCount === 0 ? rest : { ...rest, scripted: this.scenarioInputCount };
    this.current = this.branches.add(options.rootBranch ?? { name: FIRST_BRANCH_NAME }, null, { event: 0, at: 0 }, script);
    this.keyframes.addFirst(this.current, this.live);
  }

  /** The displayed state. Owned by the timeline; do not mutate. */
  get shown(): Moment {
    return this.pastMoment ?? this.live;
  }

  get atTip(): boolean {
    return this.pastMoment === null;
  }

  get tipEvent(): EventNumber {
    return this.live.event;
  }

  /** Returns the time of the event after the displayed state. */
  nextAt(): Micros | null {
    return this.shown.nextAt(this.current.journal);
  }

  stopped(): string | null {
    return explainBlockedBranch(this.current, this.live);
  }

  get violation(): Violation | null {
    return this.live.violation;
  }

  /**
   * Returns a copy of the current branch's state after `event` events. Requires `0 <= event <= tip`. Replays at most one keyframe interval.
   */
  momentAt(event: EventNumber): Moment {
    assert(event >= 0 && event <= this.tipEvent, 'a moment lies between the beginning and the tip', { event, tip: this.tipEvent });
    const shown = this.shown;
    const nearest = this.keyframes.nearest(this.current, event);
    const from = shown.event <= event && shown.event >= nearest.event ? shown : nearest.moment();
    return this.runTo(from.clone(), this.current, event);
  }

  /** Returns a copy of the given branch's simulation state after `event` events. */
  momentOf(branch: Branch, event: EventNumber): Moment {
    if (branch === this.current) return this.momentAt(event);
    if (event === branch.tipEvent) return this.endOf(branch).clone();
    return this.replayFromKeyframe(branch, event);
  }

  /** Returns the simulation state after a branch's last executed event. Callers must not mutate the state. */
  endOf(branch: Branch): Moment {
    if (branch === this.current) return this.live;
    return (branch.end ??= this.replayFromKeyframe(branch, branch.tipEvent));
  }

  /** Returns the state of a branch after the last event at or before virtual time `at`. */
  momentOfTime(branch: Branch, at: Micros): Moment {
    if (at >= branch.tipAt) return this.momentOf(branch, branch.tipEvent);
    const moment = this.keyframes.nearest(branch, Infinity, Math.max(0, at)).moment().clone();
    for (let next = moment.nextAt(branch.journal); next !== null && next <= at; next = moment.nextAt(branch.journal))
      moment.step(branch.journal);
    return moment;
  }

  /** Returns the event number of the current branch's last state snapshot before `event`, or 0. */
  keyframeBefore(event: EventNumber): EventNumber {
    return event <= 0 ? 0 : this.keyframes.nearest(this.current, event - 1).event;
  }

  /** Returns the latest matching state snapshot up to the displayed event, or else the first snapshot. Do not mutate the result. */
  findLatestKeyframeState(matches: (moment: Moment) => boolean): Moment {
    return this.keyframes.findLatestState(this.current, this.shown.event, matches);
  }

  /** Displays the state after `event` events. */
  seek(event: EventNumber): void {
    const target = Math.max(0, Math.min(event, this.tipEvent));
    if (target === this.tipEvent) this.pastMoment = null;
    else if (this.pastMoment !== null && this.pastMoment.event <= target && target - this.pastMoment.event <= this.keyframes.interval)
      this.runTo(this.pastMoment, this.current, target);
    else this.pastMoment = this.momentAt(target);
  }

  /** Displays the state after the last event at or before virtual time `at`. */
  seekTime(at: Micros): void {
    this.pastMoment = at >= this.live.at ? null : this.momentOfTime(this.current, at);
  }

  /** Advances by one event, replaying a past event or executing a new one. Returns null if none is scheduled or the run stopped. */
  forward(): AnyEventRecord | null {
    if (this.pastMoment === null) return this.advance();
    const record = this.pastMoment.step(this.current.journal);
    if (this.pastMoment.event >= this.tipEvent) this.pastMoment = null;
    return record;
  }

  // Executes a new event at the end of the current branch.
  private advance(): AnyEventRecord | null {
    if (this.current.halt !== null || this.live.stops(this.current.journal)) return null;
    const { event } = this.live;
    let record: AnyEventRecord | null;
    try {
      record = this.live.step(this.current.journal);
    } catch (error) {
      this.halt(event, error);
      return null;
    }
    if (record !== null) this.recordTipEvent(record);
    return record;
  }

  private recordTipEvent(record: AnyEventRecord): void {
    const { current, live } = this;
    current.tipEvent = live.event;
    current.tipAt = live.at;
    current.violated = live.violation !== null;
    this.keyframes.addIfDue(current, live, this.branches.all());
    recordDigestIfDue(current, live);
    this.annotations.resolveTime(current.id, live.event, live.at);
    this.options.observer?.onEvent(current, record, live);
    if (live.event % KEYFRAME_SAVE_INTERVAL === 0) this.options.persist?.(this, 'interval');
  }

  // The failed event left the simulation state partly updated, so rebuild the state by replaying up to that event.
  private halt(event: EventNumber, error: unknown): void {
    this.current.halt = makeBranchHalt(event, error);
    this.live = this.replayFromKeyframe(this.current, event);
  }

  private replayFromKeyframe(branch: Branch, event: EventNumber): Moment {
    return this.runTo(this.keyframes.nearest(branch, event).moment().clone(), branch, event);
  }

  private runTo(moment: Moment, branch: Branch, event: EventNumber): Moment {
    while (moment.event < event) {
      assert(moment.step(branch.journal) !== null, 'what happened once happens again', { event, at: moment.event });
      this.keyframes.addIfDue(branch, moment, this.branches.all());
    }
    return moment;
  }

  /** Returns the time closest to `at` at which an input can follow the displayed event. */
  clampInputTime(at: Micros): Micros {
    return Math.max(this.shown.at, Math.min(at, this.shown.world.nextAt() ?? at));
  }

  /** Records one input at the displayed event. */
  act(input: SimulationInput, at: Micros, joined = false): Result<JournaledAction> {
    return this.record([{ event: this.shown.event, at: this.clampInputTime(at), input }], joined);
  }

  /**
   * Records inputs from the displayed event on, as one action or `joined` to the previous one. Forks if the branch has later events, pending
   * inputs or the stored end of a lecture. Only the pending inputs of the user's last script are replaced.
   */
  record(inputs: readonly InputJournalEntry[], joined = false): Result<JournaledAction> {
    const { input } = inputs[0]!;
    const rejection = findInputError(input, this.current, this.atTip ? this.live : null);
    if (rejection !== null) return errorResult(rejection);
    const pending = pendingInputs(this.current);
    const isReplaceable = pending.length <= this.addedInputsOf(this.current).length && pending.every(({ script }) => script !== undefined);
    const forked = !this.atTip || !isReplaceable || this.hasLectureEnd;
    if (forked) {
      const forkResult = this.fork(this.pastMoment ?? this.live.clone(), this.nameOf(input, this.shown, false));
      if (!forkResult.ok) return forkResult;
    } else this.current.journal.length -= pending.length;
    // An input's caption needs the state before it. Under load, replaying up to that state would delay the response.
    if (!forked && this.live.load.isHeavy) this.keyframes.add(this.current, this.live, this.branches.all());
    const entries = inputs.map((entry, i): InputJournalEntry => (joined || i > 0 ? { ...entry, joined: true } : entry));
    this.current.journal.push(...entries);
    return ok({ entries, branch: this.current, forked, replacedFrom: forked ? null : (pending[0]?.event ?? null) });
  }

  /** Whether the current branch has the stored end of a lecture, and therefore takes no further input. */
  get hasLectureEnd(): boolean {
    const { lectureEnd } = this.annotations;
    return lectureEnd?.branch === this.current.id && lectureEnd.event !== undefined;
  }

  get userInputCount(): number {
    return [...this.branches.all()].reduce((sum, b) => sum + this.userInputCountOf(b), 0);
  }

  /** Number of user inputs on one branch, excluding inherited ones. */
  userInputCountOf(b: Branch): number {
    return this.addedInputsOf(b).filter(({ input }) => isActionInput(input)).length;
  }

  private addedInputsOf(b: Branch): readonly InputJournalEntry[] {
    return b.journal.slice(b.parent === null ? this.scenarioInputCount : b.inherited);
  }

  /** Returns the inputs of the last user action, which `undo` would revert. Empty if a scenario script supplied the action. */
  lastAction(): readonly InputJournalEntry[] {
    const action = inputsOfLastUserAction(this.current);
    const position = action[0] === undefined || this.scenarioInputCount === 0 ? -1 : this.branches.first().journal.indexOf(action[0]);
    return position >= 0 && position < this.scenarioInputCount ? [] : action;
  }

  /**
   * Undoes the last user action and displays the point where it occurred. Returns to the parent branch if the action created a fork, and
   * otherwise forks without the action. The original branch is kept.
   */
  undo(): Result<readonly InputJournalEntry[]> {
    const action = this.lastAction();
    const [first] = action;
    if (first === undefined) return ok(action);
    const { current } = this;
    const start = actionStartOf(first);
    if (current.parent !== null && current.journal[current.inherited] === first && start === current.forkEvent) {
      this.switchTo(current.parent.id);
      this.seek(start);
      return ok(action);
    }
    const forkResult = this.fork(this.momentAt(start), this.nameOf(first.input, this.momentAt(Math.min(first.event, this.tipEvent)), true));
    return forkResult.ok ? ok(action) : forkResult;
  }

  /** Switches to a history branch and moves to its latest event. */
  switchTo(id: number): Result<null> {
    const target = this.branches.get(id);
    if (target === undefined) return errorResult(`There is no branch ${id}.`);
    this.pastMoment = null;
    if (target === this.current) return ok(null);
    const end = this.endOf(target);
    this.leaveCurrentBranch();
    this.current = target;
    this.live = end;
    target.end = null;
    return ok(null);
  }

  /** Deletes a branch and its descendants, and returns their data for undo. Switches to the parent if the current branch is deleted. */
  deleteBranchTree(id: number): Result<DeletedBranches> {
    const found = this.branches.get(id);
    if (found === undefined) return errorResult(`There is no branch ${id}.`);
    if (found.parent === null) return errorResult(`“${found.name}” is the first branch: all others leave from it, so it stays.`);
    const deleted = this.branches.subtree(found);
    const bookmarks = this.annotations.bookmarks().filter((m) => deleted.some((b) => b.id === m.branch));
    const pruned = {
      branches: deleted.map(toReplayableBranch),
      journal: new Map(deleted.map((b) => [b.id, uninheritedInputs(b)])),
      bookmarks,
    };
    if (deleted.includes(this.current)) this.switchTo(found.parent.id);
    for (const b of deleted.reverse()) if (this.branches.get(b.id) === b) this.deleteBranch(b);
    return ok(pruned);
  }

  /** Adds a bookmark, or replaces the bookmark at the same point. */
  putBookmark(bookmark: Bookmark): Result<Bookmark> {
    const { branch: id, event } = bookmark;
    const branch = this.branches.get(id);
    if (branch === undefined) return errorResult(`There is no branch ${id}.`);
    if (event > branch.tipEvent) return errorResult(`“${branch.name}” has ${branch.tipEvent} events; event ${event} is not among them.`);
    const owner = findForkParent(branch, event);
    const put = { ...bookmark, branch: owner.id, at: this.timeOf(owner, event) };
    const done = this.annotations.put(put);
    return done.ok ? ok(put) : done;
  }

  private timeOf(branch: Branch, event: EventNumber): Micros {
    const known =
      this.annotations.bookmarkAt(branch.id, event) ?? (branch === this.current && this.shown.event === event ? this.shown : undefined);
    return known?.at ?? this.momentOf(branch, event).at;
  }

  /** Returns the run as plain data. */
  run(): Run {
    const all = [...this.branches.all()];
    return {
      ...this.annotations.toAnnotations(),
      header: this.header,
      branches: all.map(toStoredBranch),
      journal: new Map(all.map((b) => [b.id, uninheritedInputs(b)])),
      current: this.current.id,
    };
  }

  /** Adds a stored history branch and moves to its fork point, for `restore.ts`. The parent must have reached that event. */
  addRestoredBranch(identity: Required<BranchIdAndName>, parent: Branch, fork: EventNumber, own: readonly InputJournalEntry[]): void {
    this.isRestoring = true;
    this.switchTo(parent.id);
    this.startBranch(identity, this.momentAt(fork), own);
    this.isRestoring = false;
  }

  /** Adds a branch from saved state without switching to it, for `restore.ts`. The root branch already exists and is updated. */
  addSavedBranch(identity: RunBranch, own: readonly InputJournalEntry[], { facts, keyframe }: SavedBranchState): void {
    const { event, at, forkAt, halt, violated, digests, bookmarks, seen } = facts;
    const parent = identity.parent === null ? null : this.branches.get(identity.parent)!;
    const branch = parent === null ? this.current : this.branches.add(identity, parent, { event: identity.forkEvent, at: forkAt }, own);
    Object.assign(branch, { tipEvent: event, tipAt: at, halt, violated, digests: [...digests] });
    this.keyframes.addPersisted(branch, [keyframe]);
    if (branch === this.current) this.live = keyframe.moment().clone();
    for (const [position, time] of bookmarks) this.annotations.resolveTime(identity.id, position, time);
    this.options.observer?.onBranchRestored?.(branch, seen);
  }

  addPersistedKeyframes(branch: Branch, keyframes: readonly Keyframe[]): void {
    this.keyframes.addPersisted(branch, keyframes);
  }

  /** Switches to the end of a history branch while restoring a run, without deleting or persisting the previous branch. */
  switchWhileRestoring(id: number): void {
    this.isRestoring = true;
    this.switchTo(id);
    this.isRestoring = false;
  }

  // The new history branch takes ownership of the simulation state passed in, so the caller must not reuse that state.
  private fork(moment: Moment, name: string): Result<null> {
    const capacity = this.branches.checkCapacity();
    if (!capacity.ok) return capacity;
    this.startBranch({ name: this.branches.uniqueName(name) }, moment);
    return ok(null);
  }

  private startBranch(identity: BranchIdAndName, moment: Moment, own: readonly InputJournalEntry[] = []): void {
    const parent = findForkParent(this.current, moment.event);
    const child = this.branches.add(identity, parent, moment, own);
    this.options.observer?.onFork(child, parent);
    this.leaveCurrentBranch();
    this.pastMoment = null;
    this.current = child;
    this.live = moment;
    child.violated = moment.violation !== null;
    this.keyframes.addFirst(child, moment);
  }

  // Deletes the outgoing history branch if it is empty, and otherwise persists it.
  private leaveCurrentBranch(): void {
    const left = this.current;
    left.end = this.live;
    if (this.isRestoring) return;
    const isUnused = this.branches.subtree(left).length === 1 && this.annotations.lectureEnd?.branch !== left.id;
    if (isEmptyBranch(left) && isUnused) this.deleteBranch(left);
    else this.options.persist?.(this, 'leaving');
  }

  private deleteBranch(branch: Branch): void {
    this.keyframes.removeBranch(branch);
    this.annotations.removeBranchBookmarks(branch.id);
    this.branches.drop(branch);
    this.options.observer?.onBranchDeleted(branch);
  }

  private nameOf(action: SimulationInput, { world }: Moment, without: boolean): string {
    // The name is stored, so it has the default notation.
    const name = withNotation({}, () => this.options.nameAction?.(action, world));
    return name === undefined ? `Branch ${this.branches.next}` : suggestBranchName(name, without);
  }
}
