import { formatTime } from '../../../base/units.ts';
import { termsOf } from '../../../core/sim/terms.ts';
import type { ExploringState, From } from '../state/exploring.ts';
import type { ExploringFrame, HistoryFrame } from '../job/explore-protocol.ts';
import { formatCount } from '../../../ui/kit/format.ts';

type End = ExploringFrame['end'];

/** Status text for screen readers. It changes only when the stage changes. */
export function sayStage({ stage, frame, stopping }: ExploringState): string {
  if (stopping) return 'Stopping.';
  if (stage === 'going') return 'Getting the run.';
  if (stage === 'exploring') return 'Trying every order.';
  return stage === 'done' ? `${sayEnd(frame!)} ${formatCount(frame!.histories.length)} found.` : '';
}

export function sayEnd({ end }: ExploringFrame): string {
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

export const sayFrom = ({ event, at }: From): string => `From event ${formatCount(event)}, at ${formatTime(at)} ms`;

export function saySlot(slot: number, entries: number, frame: ExploringFrame): string {
  const { end } = frame;
  const t = termsOf(frame);
  if (entries > 0) return t`Slot ${slot} can still hold`;
  return end === 'every' ? t`Slot ${slot} stays open` : t`Slot ${slot}: nothing found${end === null ? ' yet' : ''}`;
}

export function sayCondition(condition: string, isSo: boolean, end: End): string {
  if (isSo) return `Can “${condition}” still come?`;
  return end === 'every' ? `“${condition}” cannot come any more` : `“${condition}” has not come${end === null ? ' yet' : ''}`;
}

export function sayChecks(fails: boolean, end: End): string {
  if (fails) return 'A check can fail';
  return end === 'every' ? 'No check can fail' : `No check has failed${end === null ? ' yet' : ''}`;
}

export const saySteps = (n: number): string => (n === 0 ? 'It is so already' : `after ${formatCount(n)} ${n === 1 ? 'step' : 'steps'}`);

export const sayUnconfirmed = (n: number): string =>
  `${n === 1 ? 'One thing' : `${n} things`} more can come by the rules of the protocol, but not with the time-outs of this run.`;

export const branchName = ({ kind, slot, text, invariant }: HistoryFrame, frame: ExploringFrame): string =>
  kind === 'chosen' ? termsOf(frame)`Slot ${slot}: ${text}` : kind === 'violation' ? `${invariant} fails` : text;
