// Decides whether an assignment, another tab or an earlier engine disables a control.
import { useRunState, type RunState, type Permissions, isOldRun } from '../engine/run-state.ts';
import { CONTINUE_OLD_RUN, OLD_RUN_TITLE } from '../runs/old-run.ts';

/** Returns the reason why a control must be disabled, if there is one. */
export function findLockReason({ run, locks }: RunState, needs: Permissions | undefined): string | undefined {
  if (needs === undefined) return undefined;
  if (isOldRun({ run })) return `${OLD_RUN_TITLE}. To change it, press “${CONTINUE_OLD_RUN.label}”.`;
  if (run?.readOnly === true) return 'This run is read-only because it is open in another tab.';
  return [needs]
    .flat()
    .map((permission) => locks?.[permission])
    .find(Boolean);
}

export const useLockReason = (needs: Permissions | undefined): string | undefined => useRunState((s) => findLockReason(s, needs));
