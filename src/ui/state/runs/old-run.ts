// A run of an earlier engine whose events differ on the current one is read-only. Whatever would change it leads to one offer: to
// continue it as a new run.
import { ENGINE_VERSION } from '../../../core/sim/engines.ts';
import { isOldRun, useRunState, type NoticeAction } from '../engine/run-state.ts';
import { showNotice } from '../page/notices.ts';

export const OLD_RUN_TITLE = 'This run is read-only';
export const OLD_RUN_END_TITLE = 'End of the recorded run';

export const OLD_RUN_EXPLANATION = `It is from an earlier Synod, and today’s simulator, engine ${ENGINE_VERSION}, would give other events. You can still present and export it.`;

export const CONTINUE_OLD_RUN: NoticeAction = {
  label: `Continue on engine ${ENGINE_VERSION}`,
  run: () => void import('./continue-old-run.ts').then(({ continueOldRun }) => continueOldRun()),
};

/** Shows the offer and returns true if the open run is an old run. */
export function offerToContinueOldRun(title = OLD_RUN_TITLE): boolean {
  if (!isOldRun(useRunState.getState())) return false;
  showNotice({
    id: 'old-run',
    title,
    text: 'A new run can repeat its actions, and go on from there.',
    action: CONTINUE_OLD_RUN,
    showsInDialog: true,
  });
  return true;
}

/** Like `offerToContinueOldRun`, but only at the run's last event. */
export const offerAtEndOfOldRun = (): boolean => useRunState.getState().live && offerToContinueOldRun(OLD_RUN_END_TITLE);
