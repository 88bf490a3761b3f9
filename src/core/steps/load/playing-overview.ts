// The steps of the zoomed-out board while it plays. Under load, scanning one block for steps takes longer than a control may take to
// respond, and looking ahead would execute every event twice. The caption and the markers therefore come from the load summary.
import type { EventNumber } from '../../../base/index.ts';
import type { Moment } from '../../history/moment.ts';
import type { BoardView } from '../../history/run-annotations.ts';
import { countAppliedInputs } from '../../history/running-script.ts';
import type { BoardFrame } from '../../view/board/board-frame.ts';
import { LAST_STEP_INDEX, wordBesideChart, type Step } from '../../view/board/step.ts';
import { isCaptionStillTrue } from '../display/caption-lifetime.ts';
import { listLoadChanges, makeLoadStep } from './load-steps.ts';
import { findOverviewStep } from './overview.ts';
import { toMarker } from '../display/project-board.ts';
import { StepDetector } from '../step-detector.ts';
import type { StepIndex, StepSource } from '../step-index.ts';
import { isSettingInput } from '../../sim/input-kinds.ts';

type PlayingSteps = Pick<BoardFrame, 'recentStep' | 'isCaptionPast' | 'earlier' | 'omitsLaterSteps'>;

/** Create a new instance when the journal changes, as for `StepIndex`. */
export class PlayingOverview {
  private readonly source: StepSource;
  private readonly index: StepIndex;
  /** The steps of the event that was asked for last. Many frames share one caption. */
  private latest: { readonly event: EventNumber; readonly steps: readonly Step[] } | null = null;

  constructor(source: StepSource, index: StepIndex) {
    this.source = source;
    this.index = index;
  }

  findCaption(moment: Moment): Step | null {
    return findOverviewStep(moment, this.source.journal, { at: (event) => this.stepsAt(event, moment) });
  }

  listSteps(moment: Moment, view: BoardView): PlayingSteps {
    const caption = this.findCaption(moment);
    const changes = listLoadChanges(moment, moment.event + 1, LAST_STEP_INDEX);
    const isListed = caption === null || caption.foldedInto !== undefined || changes.at(-1)?.event === caption.event;
    return {
      recentStep: view === 'records' ? caption : wordBesideChart(caption),
      ...(caption !== null && !isCaptionStillTrue(caption, moment, this.source) && { isCaptionPast: true }),
      earlier: (isListed ? changes : [...changes, caption]).map(toMarker),
      omitsLaterSteps: true,
    };
  }

  private stepsAt(event: EventNumber, moment: Moment): readonly Step[] {
    if (this.latest?.event === event) return this.latest.steps;
    const steps = moment.load.isHeavy ? this.findWithoutScan(event, moment) : null;
    if (steps === null) return this.index.at(event);
    this.latest = { event, steps };
    return steps;
  }

  /** Returns null unless the event has a report or changes a setting. Neither step depends on earlier events. */
  private findWithoutScan(event: EventNumber, moment: Moment): readonly Step[] | null {
    const { journal } = this.source;
    const report = moment.load.latest?.event === event ? makeLoadStep(moment.load.latest, moment, LAST_STEP_INDEX) : null;
    if (report !== null) return [report];
    const entry = journal[countAppliedInputs(journal, event) - 1];
    if (entry?.event !== event - 1 || !isSettingInput(entry.input)) return null;
    const start = this.source.momentAt(entry.event);
    const detector = new StepDetector(start, journal);
    detector.observe(start.step(journal)!);
    return detector.steps.filter((step) => step.event === event);
  }
}
