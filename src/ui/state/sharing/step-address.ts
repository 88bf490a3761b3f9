// The parameters of an address that name a step within its event, such as `step-index=1&substep=3`.
import { parseEventNumber, type FragmentParams } from '../../../base/index.ts';
import { MAX_SUBSTEPS, type PositionInEvent } from '../../../core/history/step-position.ts';
import { FIRST_STEP } from '../../../core/view/board/step.ts';

/** The first whole step needs no parameter. */
export const toStepParams = ({ index, substep }: PositionInEvent = FIRST_STEP): Record<string, number | null> => ({
  'step-index': index || null,
  substep: substep ?? null,
});

/** Returns undefined if the address names no step. An invalid substep leaves the whole step. */
export function parseStepParams(params: FragmentParams): PositionInEvent | undefined {
  const index = parseEventNumber(params.get('step-index'));
  const substep = parseEventNumber(params.get('substep')) ?? 0;
  if (substep >= 1 && substep <= MAX_SUBSTEPS) return { index: index ?? 0, substep };
  return index === null ? undefined : { index };
}
