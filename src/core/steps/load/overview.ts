// The zoomed-out board: when it is shown, which step is its caption, and how fast it plays.
import type { Micros } from '../../../base/index.ts';
import type { Moment } from '../../history/moment.ts';
import { isSplitView, type BoardView } from '../../history/run-annotations.ts';
import { countAppliedInputs } from '../../history/running-script.ts';
import { LOAD_BIN_MICROS } from '../../metrics/load/load-bin.ts';
import type { InputJournalEntry } from '../../sim/types.ts';
import { isOverviewStep, stepSeconds, wordBesideChart, type Step } from '../../view/board/step.ts';
import type { StepIndex } from '../step-index.ts';

/** Virtual seconds per real second. A new caption gets reading time, and ten seconds still show a trend of about four. */
const RATE = { afterStep: 0.2, steady: 0.5 } as const;
const READING_MICROS: Micros = 750_000;

/** Whether the board shows the load as a whole, unless the user or a step asks for the single messages. */
export const canZoomOut = ({ load, world }: Moment, view: BoardView): boolean =>
  view === 'chart' ? load.isHeavy || (world.config.clients > 0 && !world.config.oneValue) : isSplitView(view) && load.isHeavy;

/** Returns the last input's step or the load's last report, whichever is later. Neither needs a search. */
export function findOverviewStep(
  { event, load }: Moment,
  journal: readonly InputJournalEntry[],
  steps: Pick<StepIndex, 'at'>,
): Step | null {
  const input = journal[countAppliedInputs(journal, event) - 1];
  // Until the first report, the election says more than the start without a leader.
  const isShown = (step: Step): boolean => isOverviewStep(step) || (load.latest === null && step.kind === 'elected');
  for (const at of [(input?.event ?? -1) + 1, load.latest?.event ?? load.disturbedAt, 0].sort((a, b) => b - a)) {
    const step = steps.at(at).findLast(isShown);
    if (step !== undefined) return step;
  }
  return null;
}

const isFaultStep = ({ kind, claims: [first] }: Step): boolean =>
  kind === 'crash' || kind === 'restart' || (first?.kind === 'input' && first.input.kind === 'power-failure');

export function overviewRate(now: Micros, caption: Step | null): number {
  if (caption === null || now - caption.at >= READING_MICROS) return RATE.steady;
  // The report at the end of the bin can replace the caption of a fault, which must have been read by then.
  const untilReport = LOAD_BIN_MICROS - (caption.at % LOAD_BIN_MICROS);
  if (!isFaultStep(caption) || now - caption.at >= untilReport) return RATE.afterStep;
  return Math.min(RATE.afterStep, untilReport / 1_000_000 / stepSeconds(wordBesideChart(caption)));
}
