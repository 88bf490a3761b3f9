// Invisible buttons over the disks of the zoomed-out board.
import { memo } from 'react';
import type { BoardDrawing } from '../../../core/view/board/draw-board.ts';
import { openDiskDialog, useUiState } from '../../state/ui-state.ts';

interface DiskTargetsProps {
  readonly disks: NonNullable<BoardDrawing['disks']>;
}

const MemoizedTargets = memo(
  function Targets({ disks }: DiskTargetsProps) {
    return disks.map(({ node, box: { x, y, w, h } }) => (
      <button
        key={node}
        type="button"
        className="board-target"
        title={`Show the stored rows of n${node}`}
        aria-label={`Stored rows of n${node}`}
        aria-haspopup="dialog"
        data-disk={node}
        style={{ left: x - w / 2, top: y - h / 2, width: w, height: h }}
        onClick={() => openDiskDialog(node)}
      />
    ));
  },
  (a, b) => JSON.stringify(a) === JSON.stringify(b),
);

export function DiskTargets({ disks }: DiskTargetsProps) {
  // The projector's window has no engine that could supply the stored rows.
  return useUiState((c) => c.lecture === 'projector') ? null : <MemoizedTargets disks={disks} />;
}
