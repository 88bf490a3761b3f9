import { capitalize, pluralize } from '../../../base/format.ts';
import type { ExplorationState, ExplorationStartPoint } from '../state/exploration.ts';
import type { ExplorationReport, ExploredPath } from '../job/explore-types.ts';
import { formatInteger, formatTime } from '../../../base/units.ts';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';

type EndReason = ExplorationReport['end'];

/** Status text for screen readers. It changes only when the exploration enters another phase. */
export function describeExplorationStatus({ stage, frame, stopping }: ExplorationState): string {
  if (stopping) return 'Stopping.';
  if (stage === 'going') return 'Getting the run.';
  if (stage === 'exploring') return 'Trying every order.';
  return stage === 'done' ? `${describeExplorationEnd(frame!)} ${formatInteger(frame!.histories.length)} found.` : '';
}

export function describeExplorationEnd({ end }: ExplorationReport): string {
  switch (end) {
    case null:
      return 'Trying:';
    case 'every':
      return 'Complete: nothing else can come.';
    case 'violation':
      return 'A check can fail. It ended there.';
    case 'states':
    case 'asked':
      return 'Not complete: more may be possible.';
  }
}

export const describeExplorationStart = ({ event, at }: ExplorationStartPoint): string =>
  `From event ${formatInteger(event)}, at ${formatTime(at)} ms`;

export function describeSlotOutcomes(slot: number, entries: number, frame: ExplorationReport): string {
  const { end } = frame;
  const position = `${capitalize(protocolUiTextsOf(frame).slot)} ${slot}`;
  if (entries > 0) return `${position} can still hold`;
  return end === 'every' ? `${position} stays open` : `${position}: nothing found${end === null ? ' yet' : ''}`;
}

export function describeConditionOutcome(condition: string, reachable: boolean, end: EndReason): string {
  if (reachable) return `Can “${condition}” still come?`;
  return end === 'every' ? `“${condition}” cannot come any more` : `“${condition}” has not come${end === null ? ' yet' : ''}`;
}

export function describeInvariantOutcome(fails: boolean, end: EndReason): string {
  if (fails) return 'A check can fail';
  return end === 'every' ? 'No check can fail' : `No check has failed${end === null ? ' yet' : ''}`;
}

export const describeStepCount = (n: number): string => (n === 0 ? 'It is so already' : `after ${pluralize(n, 'step')}`);

export const describeUnconfirmedFindings = (n: number): string =>
  `${n === 1 ? 'One thing' : `${n} things`} more can come by the rules of the protocol, but not with the time-outs of this run.`;

export const exploredBranchName = ({ kind, slot, text, invariant }: ExploredPath, frame: ExplorationReport): string =>
  kind === 'chosen' ? `${capitalize(protocolUiTextsOf(frame).slot)} ${slot}: ${text}` : kind === 'violation' ? `${invariant} fails` : text;
