import { isViolationAhead } from './board/board-frame.ts';
import { listShownHarms } from './board/shown-harms.ts';
import type { Frame } from './frame.ts';

/** Whether a run with a rule off has shown what comes of it: a harm, or everything up to its summary. */
export function isRunPlayedOut(frame: Frame): boolean {
  const { board, violation, wentOn, config } = frame;
  if (isViolationAhead(frame)) return false;
  if (listShownHarms({ frame }).length > 0) return true;
  // Without steps, or with simulated clients, no end is known.
  if (!board?.recentStep || config.clients > 0 || board.omitsLaterSteps === true) return violation !== null;
  if (board.recentStep.kind === 'summary') return board.later.length === 0;
  return violation !== null && wentOn === true && board.isPartial !== true && board.later.every(({ kind }) => kind === 'summary');
}
