// The steps of the open run's current branch, and which of the displayed event's steps is selected.
import { currentNotation, printNotation, type EventNumber } from '../../../base/index.ts';
import { type Branch, storedEndOf } from '../../../core/history/branch.ts';
import { findKeyframeState } from '../../../core/history/keyframes.ts';
import type { Moment } from '../../../core/history/moment.ts';
import { showsPlainState } from '../../../core/history/step-position.ts';
import { tryToAdvance } from '../../../core/steps/block-scan.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import { StepIndex, type StepSource, type StepDetail } from '../../../core/steps/step-index.ts';
import type { Inquiry } from '../../../core/steps/why/inquiry.ts';
import {
  compareStepPositions,
  isSteppedStep,
  LAST_STEP_INDEX,
  positionOf,
  selectsStep,
  type Step,
  type StepPosition,
} from '../../../core/view/board/step.ts';
import type { BoardFrame, BoardZoom, StepMarker } from '../../../core/view/board/board-frame.ts';
import type { Motion } from '../../../core/view/board/motion.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { buildViewFrame } from '../../../core/view/project-frame.ts';
import { buildBoardFrame, buildMotion, toMarker, type BoardRequest } from '../../../core/steps/display/project-board.ts';
import { canZoomOut, overviewRate } from '../../../core/steps/load/overview.ts';
import { PlayingOverview } from '../../../core/steps/load/playing-overview.ts';
import { isSplitView, type BoardView, type Bookmark } from '../../../core/history/run-annotations.ts';
import { captionSeconds, idleSeconds, planScreenSecondsPerState } from '../../../core/steps/display/pace.ts';
import type { InputJournalEntry } from '../../../core/sim/types.ts';
import { rewordViolation } from '../queries/reword-violations.ts';
import { findStoryProgress } from '../../../core/steps/story/progress.ts';
import { findBranchStory, findTimelineStory, type Story } from '../../../core/steps/story/stories.ts';
import { isOldEngine } from '../../../core/sim/engines.ts';
import { leadsToQuestion } from '../../../core/view/board/sequence.ts';
import { listPathBookmarks, type BranchLink } from '../../../core/history/lecture.ts';

export type BoardOptions = Omit<BoardRequest, 'position' | 'zoom'> & { readonly onlyAtSteps: boolean };

/** Fast playback has no steps, because they would change faster than anyone can read. */
export type BoardPace = 'paused' | 'playing' | 'fast';

/** `between` and `last` look at no more events than this, so that they answer quickly. */
const MAX_LISTED_EVENTS = 8_192;
/** The zoomed-out board shows no single message, so a motion that leaves it animates only this many events. */
const MAX_ZOOM_IN_EVENTS = 4;

interface BranchSteps {
  readonly branch: Branch;
  /** A new action changes the last input, even if it replaces pending inputs. */
  readonly lastInput: InputJournalEntry | undefined;
  /** The notation for which the steps are worded. */
  readonly notation: string;
  readonly story: Story | undefined;
  readonly source: StepSource;
  readonly index: StepIndex;
  readonly overview: PlayingOverview;
}

export class StepCursor {
  private readonly timeline: Timeline;
  private cache: BranchSteps | null = null;
  /** The steps of the lecture's branch, while the user is on a detour. */
  private otherBranchCache: BranchSteps | null = null;
  private selected: StepPosition | null = null;
  /** Set after an action, whose event is shown from its first substep. The substep is found only when a step is needed. */
  private entered: { readonly event: EventNumber; readonly detail: StepDetail } | null = null;
  private screenTimePlan: { readonly step: Step; readonly seconds: readonly number[] } | null = null;
  private move: Pick<Motion, 'from' | 'to'> | null = null;
  /** Set while the user follows single messages under load. */
  private isZoomedIn = false;
  /** Whether the last board that the page has received was zoomed out. */
  private wasZoomedOut = false;

  constructor(timeline: Timeline) {
    this.timeline = timeline;
  }

  /** The displayed position. After a seek, that is the event's first whole step, or its violation. */
  get position(): StepPosition {
    const { event, violation } = this.timeline.shown;
    if (this.selected?.event === event) return this.selected;
    if (this.entered?.event === event) return this.firstPositionOf(event, this.entered.detail);
    // A seek also reaches a lecture's stop at the first step, whose question the violation could answer.
    const showsViolation =
      violation?.event === event - 1 &&
      !this.listBookmarks(this.timeline.current).some((stop) => stop.event === event && showsPlainState(stop));
    return { event, index: showsViolation ? LAST_STEP_INDEX : 0 };
  }

  /** The position that a move has selected, or null if the displayed event was reached in another way. */
  get selection(): StepPosition | null {
    return this.isSelected ? this.selected : null;
  }

  /** Returns the event's first step, or that step's first substep if `detail` lists it. */
  firstPositionOf(event: EventNumber, detail: StepDetail): StepPosition {
    const [first] = this.index.at(event, detail);
    return first?.index === 0 ? positionOf(first) : { event, index: 0 };
  }

  /**
   * Shows the event of an action from its first substep, so that Next leads through the others. Under load, the board stays zoomed out,
   * except for a recovery in a paused run.
   */
  enterShownEvent(isPlaying: boolean): void {
    const { event, load, record } = this.timeline.shown;
    this.entered = load.isHeavy ? null : { event, detail: isPlaying ? 'played' : 'stepped' };
    const input = record?.happening.kind === 'input' ? record.happening.input : null;
    if (!load.isHeavy || isPlaying || (input?.kind !== 'power-failure' && input?.kind !== 'restart')) return;
    const first = this.firstPositionOf(event, 'stepped');
    if (first.substep !== undefined) this.select(first);
  }

  /** Call after a seek, which shows a whole step. */
  leaveEnteredEvent(): void {
    this.entered = null;
  }

  get index(): StepIndex {
    return this.steps().index;
  }

  indexOf(branch: Branch): StepIndex {
    return this.steps(branch).index;
  }

  /** Returns a copy of a branch's state, even beyond its tip. If the run stops earlier, returns its last state. */
  momentOf(branch: Branch, event: EventNumber): Moment {
    const moment = this.steps(branch).source.momentAt(event);
    while (moment.event < event) if (!tryToAdvance(moment, branch.journal)) break;
    return moment;
  }

  /** Whether the displayed event was reached by a move to a step or at the automatic speed. */
  get isSelected(): boolean {
    return this.selected?.event === this.timeline.shown.event;
  }

  /** Whether a step is at the displayed position, which otherwise lies between two steps. */
  get isAtStep(): boolean {
    return this.index.upTo(this.position, 1, Infinity, 'all')[0]?.event === this.position.event;
  }

  /** `from` is the event at which a motion to the position starts. */
  select(position: StepPosition | null, from?: EventNumber): void {
    this.selected = position && positionOf(position);
    this.entered = null;
    this.move = position === null || from === undefined ? null : { from, to: position.event };
  }

  zoom(to: BoardZoom): void {
    this.isZoomedIn = to === 'in';
    if (to === 'out') this.select(null);
  }

  /** Zooms to where the effect of an action is seen: in for a command or a demonstration, and out for a setting or a fault. */
  zoomForAction(inputs: readonly InputJournalEntry[]): void {
    const { input, script } = inputs[0]!;
    const isDemonstration = script?.role !== 'touch' && (script?.name === 'gap' || script?.name === 'checkpoint');
    this.isZoomedIn = this.timeline.shown.load.isHeavy && (isDemonstration || input.kind === 'command');
  }

  /** Returns the rate of the automatic speed if it plays the view zoomed out, and otherwise null. */
  overviewRate(view: BoardView | undefined): number | null {
    const { shown } = this.timeline;
    return view !== undefined && this.playsZoomedOut(view) ? overviewRate(shown.at, this.steps().overview.findCaption(shown)) : null;
  }

  private playsZoomedOut(view: BoardView): boolean {
    return !(this.isZoomedIn && isSplitView(view)) && canZoomOut(this.timeline.shown, view);
  }

  /** Returns the motion to the displayed board, once. */
  takeMotion(board: BoardFrame | undefined): Motion | undefined {
    const { move, timeline, wasZoomedOut } = this;
    this.move = null;
    this.wasZoomedOut = board?.zoom === 'out';
    if (board === undefined || move?.to !== timeline.shown.event || move.from > timeline.tipEvent) return undefined;
    const { from, to } = move;
    const firstShown = wasZoomedOut ? Math.max(to - MAX_ZOOM_IN_EVENTS, Math.min(from, to + MAX_ZOOM_IN_EVENTS)) : from;
    const motion = buildMotion(this.steps().source, firstShown, to, board);
    return motion && { ...motion, from };
  }

  next(detail: StepDetail = 'stepped'): Step | undefined {
    return this.index.after(this.position, 1, Infinity, detail)[0];
  }

  previous(): Step | undefined {
    const latest = this.index.upTo(this.position, 2, Infinity, 'stepped');
    const last = latest.at(-1);
    return last !== undefined && selectsStep(this.position, last) ? latest.at(-2) : last;
  }

  /** Returns the last step within `MAX_LISTED_EVENTS` of the current position. */
  last(): Step | undefined {
    return this.index.after(this.position, Infinity, MAX_LISTED_EVENTS, 'stepped').at(-1);
  }

  between(from: EventNumber, to: EventNumber): StepMarker[] {
    return [...this.index.between(from, Math.min(to, from + MAX_LISTED_EVENTS), 'all')].map(toMarker);
  }

  /** Whether no step other than a summary follows the displayed event, up to `end`. */
  isIdleUntil(end: EventNumber): boolean {
    const later = this.index.after({ event: this.position.event, index: LAST_STEP_INDEX }, 3, Infinity, 'whole');
    return later.every(({ kind, event }) => kind === 'summary' || event > end);
  }

  /** Returns the step that Play shows next, if it belongs to the displayed event. */
  nextOfSameEvent(): Step | undefined {
    const { position } = this;
    return this.index.at(position.event, 'played').find((step) => compareStepPositions(step, position) > 0 && isSteppedStep(step));
  }

  /** Whether the automatic speed starts the story's next chapter after the displayed step. It adds no chapter to a lecture. */
  playsOnIntoChapter(): boolean {
    const { shown, current, annotations } = this.timeline;
    if (this.steps().story?.usesScripts !== true || findStoryProgress(current.journal, shown).playsOn !== true) return false;
    return annotations.bookmarks().length === 0 && this.next() === undefined;
  }

  /** Returns how long the automatic speed shows the displayed state. */
  screenSeconds(): number {
    const { source, index } = this.steps();
    const [[step], next] = [index.upTo(this.position, 1, Infinity, 'all'), this.next('played')];
    if (step !== undefined && this.playsOnIntoChapter()) return captionSeconds(step);
    if (step === undefined || next === undefined) return idleSeconds(this.timeline.shown, source);
    if (this.screenTimePlan?.step !== step) this.screenTimePlan = { step, seconds: planScreenSecondsPerState(source, step, next) };
    return this.screenTimePlan.seconds[this.position.event - step.event] ?? 0;
  }

  board(request: BoardOptions, pace: BoardPace): BoardFrame {
    const { shown } = this.timeline;
    const { source, index, overview } = this.steps();
    const playsOverview = pace === 'playing' && shown.load.isHeavy && this.playsZoomedOut(request.view);
    const board = {
      ...buildBoardFrame(shown, source, pace === 'fast' || playsOverview ? null : index, {
        ...request,
        position: this.position,
        zoom: this.isZoomedIn && isSplitView(request.view) ? 'in' : this.isSelected ? undefined : 'out',
      }),
      ...(playsOverview && overview.listSteps(shown, request.view)),
    };
    const story = findTimelineStory(this.timeline)?.buildFrame?.(shown, this.position, source, index);
    return story === undefined ? board : { ...board, story };
  }

  /** Returns the frame and its board at any event of a branch, without moving the playhead. */
  frameAt(event: EventNumber, request: BoardRequest, branch = this.timeline.current): Frame {
    const { index } = this.steps(branch);
    const source = { journal: branch.journal, momentAt: (wanted: EventNumber) => this.momentOf(branch, wanted) };
    const moment = source.momentAt(event);
    const frame = buildViewFrame(moment.world, { firstSlot: null, slots: 1 }, moment.checks, '', { violation: moment.violation, moment });
    return { ...frame, violation: rewordViolation(this.timeline, moment, source), board: buildBoardFrame(moment, source, index, request) };
  }

  /** Prepares the steps that the user's next move needs. Ends early if the journal or the displayed event changes. */
  *prepare(): Generator<void, void> {
    const { index, timeline } = this;
    const { event } = timeline.shown;
    const work = index.prepare(event);
    while (this.index === index && timeline.shown.event === event && work.next().done !== true) yield;
  }

  inquiry(): Inquiry {
    const { source, index, story } = this.steps();
    // An answer may need a step that the story leaves out.
    return { moment: this.timeline.shown, source, steps: story === undefined ? index : new StepIndex(source) };
  }

  private steps(branch = this.timeline.current): BranchSteps {
    if (branch === this.timeline.current) return (this.cache = this.refresh(this.cache, branch));
    return (this.otherBranchCache = this.refresh(this.otherBranchCache, branch));
  }

  /** A branch that forks within the scenario has only the scenario's inputs before the fork. */
  private countScenarioInputs({ parent, inherited }: Branch): number {
    return parent === null ? (this.timeline.header.scripted ?? 0) : Math.min(inherited, this.countScenarioInputs(parent));
  }

  /** False on a branch that has forked before the scenario's last input. */
  get hasAllScenarioInputs(): boolean {
    return this.countScenarioInputs(this.timeline.current) === (this.timeline.header.scripted ?? 0);
  }

  private listBookmarks(branch: Branch): Bookmark[] {
    const branches: BranchLink[] = [];
    for (let link: Branch | null = branch; link !== null; link = link.parent)
      branches.push({ id: link.id, parent: link.parent?.id ?? null, forkEvent: link.forkEvent });
    return listPathBookmarks({ bookmarks: this.timeline.annotations.toAnnotations().bookmarks, branches }, branch.id);
  }

  private refresh(cached: BranchSteps | null, branch: Branch): BranchSteps {
    const { timeline } = this;
    const notation = printNotation(currentNotation());
    if (cached?.branch === branch && cached.notation === notation && cached.lastInput === branch.journal.at(-1)) return cached;
    const momentAt = (event: EventNumber): Moment => timeline.momentOf(branch, Math.min(event, branch.tipEvent));
    const source: StepSource = {
      journal: branch.journal,
      leadsToQuestion: (position) => leadsToQuestion(position, this.listBookmarks(branch)),
      scenarioInputCount: this.countScenarioInputs(branch),
      ...(isOldEngine(timeline.header.config.engine) && { endEvent: storedEndOf(branch) }),
      momentAt,
      keyframeStateAt: (event) => findKeyframeState(branch, event),
    };
    const story = findBranchStory(timeline.header, branch.journal);
    const index = new StepIndex(source, story);
    return { branch, lastInput: branch.journal.at(-1), notation, story, source, index, overview: new PlayingOverview(source, index) };
  }
}
