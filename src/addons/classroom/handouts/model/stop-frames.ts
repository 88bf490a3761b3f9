// The frames from which a handout draws the figures of a lesson's stops.
import type { Slot } from '../../../../base/index.ts';
import { Moment } from '../../../../core/history/moment.ts';
import type { BoardView } from '../../../../core/history/run-annotations.ts';
import type { ScenarioRunner } from '../../../../core/scenario/runner.ts';
import { nodeStateReaderOf } from '../../../../core/sim/index.ts';
import { modeOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { buildBoardFrame, type BoardRequest } from '../../../../core/steps/display/project-board.ts';
import { sequentialStepSource, StepIndex, type StepSource } from '../../../../core/steps/step-index.ts';
import { findBranchStory } from '../../../../core/steps/story/stories.ts';
import type { BoardFrame } from '../../../../core/view/board/board-frame.ts';
import type { Frame } from '../../../../core/view/frame.ts';
import { buildViewFrame } from '../../../../core/view/project-frame.ts';
import type { LessonStop } from '../../lessons/model/lesson.ts';
import { hiddenAtLessonStop } from '../../lessons/model/stop-question.ts';

/** The number of slots in a figure, unless the step highlights more. */
export const FIGURE_SLOTS = 4;
const FRAME_SLOTS = 16;

export const isLectureStep = ({ boardStep }: LessonStop): boolean => boardStep !== undefined;
export const highlightedSlots = ({ highlights }: LessonStop): Slot[] => highlights.flatMap(({ slots = [] }) => slots);
export const highlightedView = ({ highlights }: LessonStop): BoardView | undefined => highlights[0]?.view;

/** Builds the frames of one run, at each stop that its runner reaches. */
export class StopFrameBuilder {
  private readonly runner: ScenarioRunner;
  /** Serves only states that the runner has passed, which later inputs cannot change. */
  private readonly source: StepSource;
  /** The steps for the journal's first `inputCount` inputs. */
  private indexed: { readonly inputCount: number; readonly steps: StepIndex } | null = null;

  constructor(runner: ScenarioRunner) {
    const { header, journal } = runner;
    const past = sequentialStepSource(Moment.first(header), journal);
    this.runner = runner;
    this.source = { journal, momentAt: (event) => past.momentAt(Math.min(event, runner.events)) };
  }

  /** Returns the frame of `stop`, at which the runner is. Finding steps is slow, so only a figure that depends on them gets a board. */
  build(stop: LessonStop): Frame {
    const { world, checks, violation } = this.runner;
    const slots = highlightedSlots(stop);
    const firstSlot = slots.length === 0 ? null : Math.max(1, Math.min(...slots) - FIGURE_SLOTS);
    const log = { firstSlot, slots: FRAME_SLOTS };
    // The brackets and the commands' bars need a replay. A question that hides anything hides the brackets too.
    const hasBars = world.sessions.some(({ answers }) => answers.length > 0);
    const needsReplay = stop.question !== null && (hasBars || hiddenAtLessonStop(stop).length === 0);
    const frame = buildViewFrame(world, log, checks, '', { violation, ...(needsReplay && { moment: this.source.momentAt(world.events) }) });
    if (stop.question === null || stop.worksheet?.mode === 'no figure') return frame;
    const view = highlightedView(stop);
    if (isLectureStep(stop)) return { ...frame, board: this.buildBoard({ view: view ?? 'both', position: stop.boardStep }, true) };
    const hidesDecisions = hiddenAtLessonStop(stop).includes('decisions');
    if (view === 'records' || view === 'space-time' || view === 'chart')
      return { ...frame, board: { ...this.buildBoard({ view }, hidesDecisions), step: null } };
    if (!hidesDecisions || !mayEndPhaseOne(this.runner)) return frame;
    return { ...frame, board: { ...this.buildBoard({ view: 'log', log }, true), step: null } };
  }

  private buildBoard(request: BoardRequest, hasSteps: boolean): BoardFrame {
    const { events } = this.runner;
    const steps = this.indexSteps();
    // A figure shows no later event.
    const source = { ...this.source, endEvent: events };
    return buildBoardFrame(source.momentAt(events), source, hasSteps ? steps : null, { ...request, diagramSteps: steps });
  }

  private indexSteps(): StepIndex {
    const { indexed, runner } = this;
    const { header, journal } = runner;
    if (indexed?.inputCount === journal.length) return indexed.steps;
    const steps = new StepIndex(this.source, findBranchStory(header, journal));
    if (indexed !== null) steps.reuseBlocks(indexed.steps, journal[indexed.inputCount]!.event);
    this.indexed = { inputCount: journal.length, steps };
    return steps;
  }
}

/**
 * A new leader proposes in the event that ends its phase 1, and `withoutAnswers` needs that event's steps to hide the proposals. Without
 * a leader, and with rule code, only the steps identify that event.
 */
function mayEndPhaseOne({ world, last }: ScenarioRunner): boolean {
  if (!modeOf(world.config).hasLeader || world.config.rules !== undefined) return true;
  return (
    last !== null &&
    nodeStateReaderOf(world)
      .common(last)
      .notes.some(({ kind }) => kind === 'elected')
  );
}
