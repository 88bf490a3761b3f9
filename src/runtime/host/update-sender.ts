// Pushes view data, run updates and notices to the page. During playback, view data is built only after the page paints the previous one,
// so a slow page gets fewer updates, never stale ones. A message is sent only after the state it describes is stored.
import { DEFAULT_NOTATION, setCurrentNotation, printNotation, notationOf, sameJson, type Micros } from '../../base/index.ts';
import { termsOf } from '../../core/sim/protocol/protocol-catalog.ts';
import { computeRecentMetrics } from '../../core/metrics/counters.ts';
import type { Timeline } from '../../core/history/timeline.ts';
import type { Frame } from '../../core/view/frame.ts';
import { buildViewFrame } from '../../core/view/project-frame.ts';
import type { Branch } from '../../core/history/branch.ts';
import type { LiveRun } from './live-run.ts';
import type { EngineWorkerMessage, Notice, RunLoadProgress, RunViewModel, BranchViewModel } from './protocol.ts';
import { describeLatestEvent } from './queries/describe-checked-event.ts';
import type { BoardOptions } from './playback/step-cursor.ts';
import type { EngineHostDeps } from './handler-context.ts';
import type { LogViewport } from '../../core/view/project-log.ts';
import { listFirstProposals } from '../../core/steps/display/project-board.ts';
import type { Playhead } from './playback/playhead.ts';
import { rewordViolation } from './queries/reword-violations.ts';
import { describeDivergence, formatBranchName } from './queries/branch-names.ts';
import { findOpeningCaption, loadIntroductionWording, needsIntroductionWording, wordIntroduction } from './runs/introduction.ts';
import { describePosition } from './runs/position.ts';
import { toBookmarkViewModel } from './queries/bookmark-view-model.ts';
import { summarizeWork } from '../storage/summarize-content.ts';

/** Summarizes a timeline branch for the page: its fork point, its last event and the input that made it diverge. */
const summarizeBranchForUi = (t: Timeline, b: Branch): BranchViewModel => ({
  id: b.id,
  name: formatBranchName(t, b),
  parent: b.parent?.id ?? null,
  forkEvent: b.forkEvent,
  forkAt: b.forkAt,
  tipEvent: b.tipEvent,
  tipAt: b.tipAt,
  current: b === t.current,
  did: describeDivergence(t, b),
  acts: t.userInputCountOf(b),
  stops: b.halt !== null ? 'halt' : b.violated ? 'violation' : null,
});

/** Minimum interval between run updates during playback. */
const RUN_UPDATE_INTERVAL_MS = 200;
const MAX_SPEED_WITH_STEPS = 0.2;

export class PageUpdateSender {
  view: LogViewport = { firstSlot: null, slots: 16 };
  /** Null unless the page shows the board. */
  board: BoardOptions | null = null;
  private readonly deps: EngineHostDeps;
  private readonly playhead: Playhead;
  private run: LiveRun | null = null;
  private notationLine = printNotation(DEFAULT_NOTATION);
  private isFrameDue = false;
  private isAwaitingPaint = false;
  private wasBoardPartial = false;
  /** Set while outgoing messages wait for the state they describe to be stored. */
  private pendingCommit: Promise<void> | null = null;
  /** The `playing` value sent with the latest view data. */
  private wasPlayingInLastFrame = false;
  private isRunUpdateDue = false;
  private runSentAtMs = Number.NEGATIVE_INFINITY;
  private openingSentAtMs = Number.NEGATIVE_INFINITY;

  constructor(deps: EngineHostDeps, playhead: Playhead) {
    this.deps = deps;
    this.playhead = playhead;
  }

  setRun(run: LiveRun): void {
    this.run = run;
    // The page learns of the run's own notation only with the first frame, which should already have it.
    this.setNotation(printNotation({ ...notationOf(this.notationLine), ...notationOf(run.timeline.annotations.notation) }));
  }

  /** Sends no update if the options are unchanged. The page repeats them for each new run, and a second render would delay the first Next. */
  setBoard(board: BoardOptions | null): void {
    if (this.wasBoardPartial || !sameJson(board, this.board)) this.scheduleUpdate(false);
    this.board = board;
  }

  /** Sets the notation of this thread, and sends the view again if it has changed. */
  setNotation(line: string): void {
    setCurrentNotation(notationOf(line));
    if (line !== this.notationLine) this.scheduleUpdate(true);
    this.notationLine = line;
    if (this.run !== null && needsIntroductionWording(this.run)) void this.resendWithIntroductionWording();
  }

  private async resendWithIntroductionWording(): Promise<void> {
    // If the file cannot be loaded, the introduction keeps the default vocabulary.
    await loadIntroductionWording().catch(() => undefined);
    this.scheduleUpdate(true);
    this.flush(true);
  }

  sendNotice(notice: Notice): void {
    this.deps.post({ type: 'notice', notice });
  }

  /** Reports replay progress for a run that is being opened. Throttled. */
  reportOpeningProgress(progress: RunLoadProgress): void {
    const tick = this.deps.now();
    if (tick - this.openingSentAtMs < RUN_UPDATE_INTERVAL_MS) return;
    this.openingSentAtMs = tick;
    this.deps.post({ type: 'opening', progress });
  }

  reportOpened(): void {
    this.deps.post({ type: 'opening', progress: null });
  }

  /** Schedules sending new view data and, if `full` is true, an update of the run-level state. */
  scheduleUpdate(full: boolean): void {
    this.isFrameDue = true;
    this.isRunUpdateDue ||= full;
  }

  onFramePainted(): void {
    // The complete board follows only now, so that its scan and its rendering do not delay the paint of the partial one.
    this.isFrameDue ||= this.wasBoardPartial;
    this.isAwaitingPaint = false;
    this.flush(false);
  }

  /** Resolves once the current state has been sent, even if the page is not painting. Forces no extra view updates during playback. */
  async waitUntilSent(): Promise<void> {
    const keepsPlaying = (): boolean => this.wasPlayingInLastFrame && this.playhead.playing;
    while (this.pendingCommit !== null && !keepsPlaying()) await this.pendingCommit;
    if (keepsPlaying()) this.flush(true);
    else await this.sendNow();
  }

  /** Resolves once the current state has been sent, without waiting for the page to paint the previous one. */
  async sendNow(): Promise<void> {
    while (this.pendingCommit !== null) await this.pendingCommit;
    if (this.isFrameDue) this.isAwaitingPaint = false;
    this.flush(true);
    await this.pendingCommit;
  }

  /** Sends the pending messages that are ready. `now` bypasses the throttle on updates of the run-level state. */
  flush(now: boolean): void {
    const { run } = this;
    if (now) this.runSentAtMs = Number.NEGATIVE_INFINITY;
    if (run === null || this.pendingCommit !== null) return;
    const messages = this.takeDueMessages(run);
    if (messages.length === 0) return;
    const send = (): void => messages.forEach((message) => this.deps.post(message()));
    const { recorder, timeline } = run;
    if (recorder.isSafe && !recorder.busy) return send();
    this.pendingCommit = recorder
      .commit(timeline)
      .then(() => {
        this.pendingCommit = null;
        send();
        this.flush(false);
      })
      .catch((error: unknown) => {
        this.pendingCommit = null;
        this.deps.failed(error);
      });
  }

  // Builds the pending messages from the current state. The playhead position is read later, when each message is sent.
  private takeDueMessages(run: LiveRun): (() => EngineWorkerMessage)[] {
    const messages: (() => EngineWorkerMessage)[] = [];
    const tick = this.deps.now();
    const hasFrame = this.isFrameDue && !this.isAwaitingPaint;
    if (this.isRunUpdateDue && tick - this.runSentAtMs >= RUN_UPDATE_INTERVAL_MS) {
      this.isRunUpdateDue = false;
      this.runSentAtMs = tick;
      const full = runFrame(run);
      messages.push(() => ({
        type: 'run',
        run: { ...full, storage: run.recorder.state() },
        precedesFrame: hasFrame,
      }));
    }
    if (!hasFrame) return messages;
    this.isFrameDue = false;
    this.isAwaitingPaint = true;
    const boardPart = this.boardOf(run);
    const openingCaption = findOpeningCaption(run, boardPart.board);
    const frame = {
      ...buildDisplayedFrame(run.timeline, this.view),
      ...(openingCaption && { openingCaption }),
      ...boardPart,
    };
    this.wasBoardPartial = frame.board?.isPartial === true;
    const motion = run.steps.takeMotion(frame.board);
    const live = run.timeline.atTip;
    const { playing, speed, tempo, rate } = this.playhead;
    const position = describePosition(run, frame, Math.floor(clampToFrame(frame, this.playhead.at())), playing);
    messages.push(() => {
      this.wasPlayingInLastFrame = playing;
      return {
        type: 'frame',
        frame,
        ...(motion && { motion }),
        shownAt: clampToFrame(frame, this.playhead.at()),
        playing,
        speed,
        ...(tempo !== null && { automatic: { tempo, rate } }),
        live,
        ...(!run.recorder.readOnly && { resumeAt: { run: run.recorder.id, position } }),
      };
    });
    return messages;
  }

  private boardOf({ steps }: LiveRun): Pick<Frame, 'board'> {
    const { board } = this;
    const { playing, speed, tempo } = this.playhead;
    const followsSteps = playing ? tempo !== null : steps.isSelected;
    if (board === null || (board.onlyAtSteps && !followsSteps)) return {};
    const pace = !playing ? 'paused' : tempo === null && speed > MAX_SPEED_WITH_STEPS ? 'fast' : 'playing';
    return { board: steps.board({ ...board, allowsPartial: !this.wasBoardPartial }, pace) };
  }
}

export function buildDisplayedFrame(t: Timeline, view: LogViewport): Frame {
  const { shown } = t;
  const { world, record } = shown;
  const violation = rewordViolation(t, shown);
  const { answers, before, changedAt, ...counted } = shown.counters;
  const counters = {
    ...counted,
    changedAt,
    recent: computeRecentMetrics({ answers }, world.now),
    before: computeRecentMetrics({ answers: before }, changedAt),
  };
  const sentence = describeLatestEvent({ record, world, violation });
  return {
    ...buildViewFrame(world, view, shown.checks, sentence, { violation, counters, moment: shown }),
    nextAt: t.nextAt(),
    wentOn: shown.wentOn,
    ...(world.config.oneValue && { firstProposals: listFirstProposals(t.current.journal) }),
  };
}

const clampToFrame = (frame: Frame, at: Micros): Micros => Math.max(frame.at, Math.min(at, frame.nextAt ?? at));

function runFrame(run: LiveRun): RunViewModel {
  const { timeline: t, observer, recorder, isStory, lastDeletedBranches: deleted } = run;
  // The suggestions describe the scenario's run, and do not apply to a branch that omits a part of it.
  const suggestions = run.steps.hasAllScenarioInputs ? (wordIntroduction(run)?.suggestions ?? []) : [];
  return {
    id: recorder.id,
    token: recorder.store.token,
    title: t.annotations.title,
    author: t.annotations.author,
    notes: t.annotations.notes,
    ...(t.annotations.notation !== '' && { notation: t.annotations.notation }),
    ...(t.header.student !== undefined && { student: t.header.student }),
    ...(t.annotations.lecture && { lecture: t.annotations.lecture }),
    ...(t.annotations.lectureEnd && { lectureEnd: t.annotations.lectureEnd }),
    ...(t.annotations.submittedCode !== '' && { submittedCode: t.annotations.submittedCode }),
    ...(t.annotations.privateNotes !== '' && { privateNotes: t.annotations.privateNotes }),
    ...(t.annotations.introduction && { introduction: { event: t.annotations.introduction.event } }),
    ...(suggestions.length > 0 && { suggestions }),
    bookmarks: t.annotations.bookmarks().map(toBookmarkViewModel),
    session: recorder.session,
    tipEvent: t.tipEvent,
    tipAt: t.live.at,
    branches: [...t.branches.all()].map((b) => summarizeBranchForUi(t, b)),
    ...observer.frameOf(t.current, termsOf(t.header.config), rewordViolation(t, t.live)),
    storage: recorder.state(),
    readOnly: recorder.readOnly,
    ...(run.isOld && { oldEngine: t.header.config.engine }),
    canUndo: !run.isOld && t.lastAction().length > 0,
    ...(deleted && { deletedBranch: { name: deleted.branches[0]!.name, isLatest: deleted.actsAfter === t.userInputCount } }),
    ...(t.header.storyId && { storyId: t.header.storyId }),
    ...(t.header.subject && { subject: t.header.subject }),
    isStory,
    acts: run.userInputCount,
    ...summarizeWork(t.run()),
    halted: t.current.halt === null ? null : t.stopped(),
    ...(t.current.halt?.ruleFailure && { ruleFailure: t.current.halt.ruleFailure }),
  };
}
