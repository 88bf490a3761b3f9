import { invariantNameOf } from '../../../protocols/help.ts';
import { capitalize, pluralize } from '../../../base/format.ts';
import type { ExplorationState, ExplorationStartPoint } from '../state/exploration.ts';
import type { ExplorationReport, ExploredPath } from '../job/explore-types.ts';
import { formatInteger, formatTime } from '../../../base/units.ts';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';
import { describeSearchEnd, describeSlotWithoutEntry } from '../model/verdict.ts';

/** Status text for screen readers. It changes only when the exploration enters another phase. */
export function describeExplorationStatus({ stage, frame, stopping }: ExplorationState): string {
  if (stopping) return 'Stopping.';
  if (stage === 'going') return 'Loading the run.';
  if (stage === 'exploring') return 'Trying every order.';
  return stage === 'done' ? `${describeSearchEnd(frame!)} Found ${pluralize(frame!.histories.length, 'outcome')}.` : '';
}

export const describeExplorationStart = ({ event, at }: ExplorationStartPoint): string =>
  `From event ${formatInteger(event)}, at ${formatTime(at)} ms`;

export function describeSlotOutcomes(slot: number, entries: number, frame: ExplorationReport): string {
  const position = `${capitalize(protocolUiTextsOf(frame).slot)} ${slot}`;
  return entries > 0 ? `${position} can still hold` : describeSlotWithoutEntry(frame, position, slot);
}

export const describeStepCount = (n: number): string => (n === 0 ? 'Already true' : `after ${pluralize(n, 'step')}`);

export const exploredBranchName = ({ kind, slot, text, invariant }: ExploredPath, frame: ExplorationReport): string =>
  kind === 'chosen'
    ? `${capitalize(protocolUiTextsOf(frame).slot)} ${slot}: ${text}`
    : kind === 'violation'
      ? `${invariantNameOf(invariant)} is violated`
      : text;
