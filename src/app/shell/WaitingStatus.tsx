// Says that a press on the recorded frame waits for the engine.
import { Status } from '../../ui/kit/Status.tsx';
import { isFrameRecorded, useRunState } from '../../ui/state/engine/run-state.ts';
import { useWaitingActions } from '../../ui/state/playback/transitions.ts';
import { useUiState } from '../../ui/state/ui-state.ts';

export function WaitingStatus() {
  const hasWaitingAction = useWaitingActions(({ count }) => count > 0);
  const boardView = useUiState((c) => c.boardView);
  const isWaiting = useRunState(
    (s) => isFrameRecorded(s) && (hasWaitingAction || s.pendingOpens > 0 || s.frame?.board?.view !== boardView),
  );
  return isWaiting && <Status className="shell-waiting">One moment: Synod is still loading.</Status>;
}
