// Invisible buttons over the disks of the zoomed-out board.
import { memo } from 'react';
import { nodeName } from '../../../base/index.ts';
import type { BoardDrawing } from '../../../core/view/board/draw-board.ts';
import { showRecordsOnClick } from '../records/show-records.ts';
import { usePermission } from '../../state/page/permissions.ts';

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
        title={`Show the records of ${nodeName(node)}`}
        aria-label={`Records of ${nodeName(node)}`}
        data-disk={node}
        style={{ left: x - w / 2, top: y - h / 2, width: w, height: h }}
        onClick={showRecordsOnClick}
      />
    ));
  },
  (a, b) => JSON.stringify(a) === JSON.stringify(b),
);

export function DiskTargets({ disks }: DiskTargetsProps) {
  return usePermission('controlsRun') && <MemoizedTargets disks={disks} />;
}
