// The page's part of the Records view: the targets over the drawing, the selected record, and the footer.
import { memo } from 'react';
import type { BoardArea } from '../../../core/view/board/board-scene.ts';
import { CommandButton } from '../../kit/CommandButton.tsx';
import { useRunState } from '../../state/engine/run-state.ts';
import { selectStorageStatus } from '../../state/persistence/storage-status.ts';
import { useUiState } from '../../state/ui-state.ts';
import { describeRecordStorage } from './describe-storage.ts';
import { RecordDetails } from './RecordDetails.tsx';
import { RecordTargets, type RecordTargetsProps } from './RecordTargets.tsx';
import { usePermission } from '../../state/page/permissions.ts';
import './records.css';

interface RecordControlsProps extends RecordTargetsProps {
  readonly area: BoardArea;
}

export const RecordControls = memo(function RecordControls({ layout, frame, area }: RecordControlsProps) {
  const takesInput = usePermission('controlsRun');
  const offersFaults = useUiState((c) => !c.hidesBallots) && takesInput;
  const storage = useRunState((state) => {
    // A substep of a recovery shows the disk as it was before the event.
    const isLatest = state.live && state.frame?.board?.step?.substep === undefined;
    return state.run && describeRecordStorage(state.run, selectStorageStatus(state), isLatest);
  });
  return (
    <>
      {takesInput && <RecordTargets layout={layout} frame={frame} />}
      <RecordDetails layout={layout} bottom={area.height} />
      <div className="records-footer" style={{ left: layout.x, width: layout.width, height: area.controls?.footerHeight }}>
        {takesInput && <p>{storage}</p>}
        {offersFaults && <CommandButton command="powerFailure" size="sm" />}
      </div>
    </>
  );
});
