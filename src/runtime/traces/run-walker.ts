// Replays a run for image exports: seeks forward to an event, then steps event by event. Reports progress because a seek can take a long
// time.
import { assert } from '../../base/index.ts';
import type { TraceOperationInput, RunCursor } from './trace-operations.ts';
import { Moment } from '../../core/history/moment.ts';
import type { FlattenedRun } from '../../core/trace/exports/replay-events.ts';
import { buildViewFrame } from '../../core/view/project-frame.ts';
import { UserFacingError } from '../host/rejected-error.ts';
import { describeEventWithViolation, describeLatestEvent } from '../host/queries/describe-checked-event.ts';
import { openTraceOrScenario } from './open-source.ts';
import { buildBoardFrame, buildMotion, type BoardRequest } from '../../core/steps/display/project-board.ts';
import { sequentialStepSource, StepIndex, type StepSource } from '../../core/steps/step-index.ts';
import { findBranchStory } from '../../core/steps/story/stories.ts';
import { collectHistory } from '../../core/steps/diagram/collect-history.ts';
import { MAX_DIAGRAM_EVENTS } from '../../core/view/row-diagram/model.ts';
import type { BoardFrame } from '../../core/view/board/board-frame.ts';
import type { PositionInEvent } from '../../core/view/board/step.ts';

const MAX_LOG_SLOTS = 16;
const EVENTS_PER_REPORT = 500;

export function makeRunCursor(source: TraceOperationInput): RunCursor {
  const { title, course } = openTraceOrScenario(source);
  return makeCursorAt(title, course, Moment.first(course.header));
}

function makeCursorAt(title: string, course: FlattenedRun, moment: Moment): RunCursor {
  const { header, journal, events: end, scenarioInputCount = header.scripted ?? 0 } = course;
  const source: StepSource = { ...sequentialStepSource(Moment.first(header), journal), scenarioInputCount };
  let index: StepIndex | undefined;
  const indexSteps = (): StepIndex => (index ??= new StepIndex(source, findBranchStory(header, journal)));
  const buildBoard = (position: PositionInEvent | null, request: BoardRequest): BoardFrame =>
    buildBoardFrame(moment, source, position && indexSteps(), { ...request, position: position ?? undefined, diagramSteps: indexSteps() });

  return {
    title,
    course,
    moment,
    end,
    get event() {
      return moment.event;
    },
    get at() {
      return moment.at;
    },
    to(event, report) {
      assert(event >= moment.event, 'a cursor moves only forward', { event, at: moment.event });
      while (moment.event < event) {
        if (moment.event % EVENTS_PER_REPORT === 0) report('Replaying the run', moment.event, event);
        if (moment.step(journal) === null)
          throw new UserFacingError(`The run ends at event ${moment.event}; expected at least ${event} events.`);
        source.observe?.(moment);
      }
    },
    on: () => moment.step(journal),
    said: () => moment.record && describeEventWithViolation(moment.record, moment),
    nextAt: () => moment.nextAt(journal),
    frame() {
      const { world, checks, violation } = moment;
      const frame = buildViewFrame(world, { firstSlot: null, slots: MAX_LOG_SLOTS }, checks, describeLatestEvent(moment), {
        violation,
        moment,
      });
      // The usual picture of Paxos for one value includes the diagram, whose data is part of the board.
      const board = world.config.oneValue && buildBoardFrame(moment, source, null, { view: 'both' });
      return { ...frame, ...(board && { board }), nextAt: moment.nextAt(journal) };
    },
    steps: (from, to) => indexSteps().between(from, Math.min(to, end), 'all'),
    board: (view, position, log) => buildBoard(position, { view, log }),
    pictureBoard: (view, position, log) => buildBoard(position, { view, log, isPicture: true }),
    diagram: (extent) => collectHistory(source, indexSteps(), { ...extent, to: moment.event, maxEvents: MAX_DIAGRAM_EVENTS }),
    motion: (from, board) => buildMotion(source, from, moment.event, board),
    fork: () => makeCursorAt(title, course, moment.clone()),
  };
}
