// The settings of the action bar: the fsync latency, group commit under load, the load and the number of nodes.
import { useMode } from '../../state/engine/run-mode.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { FsyncControl } from './FsyncControl.tsx';
import { LoadControl } from './LoadControl.tsx';
import { NodeCountControl } from './NodeCountControl.tsx';
import { GroupCommitSwitch } from './GroupCommitSwitch.tsx';

export function ClusterSettings() {
  const { hasClients } = useMode();
  const policy = useRunState(({ frame }) => (frame !== null && frame.config.clients > 0 ? frame.config.syncPolicy : null));
  return (
    <div className="cluster-settings">
      <FsyncControl />
      {hasClients && policy !== null && (
        <div className="group-commit">
          <GroupCommitSwitch policy={policy} />
        </div>
      )}
      {hasClients && <LoadControl />}
      <NodeCountControl />
    </div>
  );
}
