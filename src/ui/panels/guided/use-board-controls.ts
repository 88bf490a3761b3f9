import type { BoardScene } from '../../../core/view/board/board-scene.ts';
import { useLockReason } from '../../state/controls/locks.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { assignedBookmark } from '../../state/lecture/bookmark-queries.ts';
import { useUiState } from '../../state/ui-state.ts';
import { usePermission } from '../../state/page/permissions.ts';

/** Returns the parts of a scene that exist only where the picture has buttons. */
export function useBoardControls(): Required<Pick<BoardScene, 'repairs' | 'pointedFlight'>> {
  // In an assignment, finding the repair is part of the task.
  const isAssignment = useRunState((s) => assignedBookmark(s.run) !== undefined);
  const isOffered = usePermission('controlsRun') && !isAssignment;
  const canRestart = useLockReason('crashes') === undefined && isOffered;
  const canHeal = useLockReason('partitions') === undefined && isOffered;
  return { repairs: { canRestart, canHeal }, pointedFlight: useUiState((c) => c.hoverFlight) };
}
