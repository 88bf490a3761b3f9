// The settings of the action bar: the fsync latency, group commit under load or while it is off, the load and the number of nodes.
import { useState } from 'react';
import { useMode } from '../../state/engine/run-mode.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { FsyncControl } from './FsyncControl.tsx';
import { LoadControl } from './LoadControl.tsx';
import { NodeCountControl } from './NodeCountControl.tsx';
import { GroupCommitSwitch } from './GroupCommitSwitch.tsx';

export function ClusterSettings() {
  const { hasClients } = useMode();
  const policy = useRunState(({ frame }) => frame?.config.syncPolicy);
  const hasLoad = useRunState(({ frame }) => frame !== null && frame.config.clients > 0);
  // The switch must not vanish under the press that turns it on.
  const [hasFocus, setHasFocus] = useState(false);
  return (
    <div className="cluster-settings">
      <FsyncControl />
      {hasClients && policy !== undefined && (hasLoad || policy === 'each' || hasFocus) && (
        <div className="group-commit" onFocus={() => setHasFocus(true)} onBlur={() => setHasFocus(false)}>
          <GroupCommitSwitch policy={policy} />
        </div>
      )}
      {hasClients && <LoadControl />}
      <NodeCountControl />
    </div>
  );
}
