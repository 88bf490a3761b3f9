// Shows the state of one node's disk, and offers its faults. Unlike the inspector, it is available in every view.
import { nodeName } from '../../../base/index.ts';
import { Dialog } from '../../kit/Dialog.tsx';
import { HiddenByQuestion } from '../../kit/HiddenByQuestion.tsx';
import { useRunState } from '../../state/engine/run-state.ts';
import { useUiState } from '../../state/ui-state.ts';
import { DiskDetails } from './DiskDetails.tsx';
import './inspector.css';

export function DiskDialog() {
  const id = useUiState((c) => c.diskNode);
  const frame = useRunState((s) => s.frame);
  const node = frame?.nodes.find((n) => n.id === id);
  return (
    <Dialog title={`Disk of ${nodeName(id)}`}>
      <HiddenByQuestion source="inspector">
        {frame !== null && node !== undefined && (
          <div className="kit-sections">
            <DiskDetails node={node} config={frame.config} />
          </div>
        )}
      </HiddenByQuestion>
    </Dialog>
  );
}
