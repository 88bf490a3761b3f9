// Replays a run for image exports: seeks forward to an event, then steps event by event. Reports progress because a seek can take a long
// time.
import { assert, type EventNumber, type Micros } from '../../base/index.ts';
import type { ProgressCallback, TraceOperationInput, RunCursor } from '../engines/engine.ts';
import { Moment } from '../../core/history/moment.ts';
import type { AnyEventRecord } from '../../core/sim/types.ts';
import type { FlattenedRun } from '../../core/trace/exports/replay-events.ts';
import type { DescribedEvent } from '../../core/narration/described-event.ts';
import type { Frame } from '../../core/view/frame.ts';
import { buildViewFrame } from '../../core/view/project-frame.ts';
import { UserFacingError } from '../host/rejected-error.ts';
import { describeEventWithViolation, describeLatestEvent } from '../host/describe-checked-event.ts';
import { openTraceOrScenario } from './open-source.ts';
import type { Step } from '../../core/view/board/step.ts';
import type { BoardView } from '../../core/history/run-annotations.ts';
import type { BoardFrame } from '../../core/view/board/board-frame.ts';
import { buildBoardFrame, buildMotion } from '../../core/steps/project-board.ts';
import { findStory } from '../../core/steps/story.ts';
import type { Motion } from '../../core/view/board/motion.ts';
import type { LogViewport } from '../../core/view/project-log.ts';
import { sequentialStepSource, StepIndex, type StepSource } from '../../core/steps/step-index.ts';

const MAX_LOG_SLOTS = 16;
const EVENTS_PER_REPORT = 500;

export function makeRunCursor(source: TraceOperationInput): RunCursor {
  const { title, course } = openTraceOrScenario(source);
  return new RunWalker(title, course);
}

class RunWalker implements RunCursor {
  readonly title: string;
  readonly course: FlattenedRun;
  readonly moment: Moment;
  private stepData: { readonly source: StepSource; readonly index: StepIndex } | null = null;

  constructor(title: string, course: FlattenedRun, moment = Moment.first(course.header)) {
    this.title = title;
    this.course = course;
    this.moment = moment;
  }

  get event(): EventNumber {
    return this.moment.event;
  }

  get at(): Micros {
    return this.moment.at;
  }

  get end(): EventNumber {
    return this.course.events;
  }

  to(event: EventNumber, report: ProgressCallback): void {
    assert(event >= this.event, 'a walk goes on, never back', { event, at: this.event });
    while (this.event < event) {
      if (this.event % EVENTS_PER_REPORT === 0) report('Replaying the run', this.event, event);
      if (this.on() === null) throw new UserFacingError(`The run ends at event ${this.event}; expected at least ${event} events.`);
    }
  }

  on(): AnyEventRecord | null {
    return this.moment.step(this.course.journal);
  }

  said(): DescribedEvent | null {
    const { moment } = this;
    return moment.record === null ? null : describeEventWithViolation(moment.record, moment);
  }

  nextAt(): Micros | null {
    return this.moment.nextAt(this.course.journal);
  }

  frame(): Frame {
    const { world, checks, violation } = this.moment;
    const sentence = describeLatestEvent(this.moment);
    return { ...buildViewFrame(world, { firstSlot: null, slots: MAX_LOG_SLOTS }, checks, sentence, { violation }), nextAt: this.nextAt() };
  }

  steps(from: EventNumber, to: EventNumber): Iterable<Step> {
    return this.loadSteps().index.between(from, Math.min(to, this.end));
  }

  board(view: BoardView, stepIndex: number | null, log?: LogViewport): BoardFrame {
    const { source, index } = this.loadSteps();
    return buildBoardFrame(this.moment, source, stepIndex === null ? null : index, { view, stepIndex: stepIndex ?? 0, log });
  }

  motion(from: EventNumber, board: BoardFrame): Motion | undefined {
    return buildMotion(this.loadSteps().source, from, this.event, board);
  }

  private loadSteps(): NonNullable<RunWalker['stepData']> {
    if (this.stepData !== null) return this.stepData;
    const source = sequentialStepSource(Moment.first(this.course.header), this.course.journal);
    return (this.stepData = { source, index: new StepIndex(source, findStory(this.title)) });
  }

  fork(): RunCursor {
    return new RunWalker(this.title, this.course, this.moment.clone());
  }
}
