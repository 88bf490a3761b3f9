// The settings of the action bar: the fsync latency, group commit under load, the load and the number of nodes.
import { Suspense } from 'react';
import { lazyComponent } from '../../state/page/lazy-component.ts';
import { useMode } from '../../state/engine/run-mode.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { FsyncControl } from './FsyncControl.tsx';
import { LoadControl } from './LoadControl.tsx';
import { NodeCountControl } from './NodeCountControl.tsx';

const GroupCommitSwitch = lazyComponent(async () => (await import('./GroupCommitSwitch.tsx')).GroupCommitSwitch);

export function ClusterSettings({ isHidden }: { readonly isHidden: boolean }) {
  const { hasClients } = useMode();
  const policy = useRunState(({ frame }) => (frame !== null && frame.config.clients > 0 ? frame.config.syncPolicy : null));
  if (isHidden) return null;
  return (
    <div className="cluster-settings">
      <FsyncControl />
      {hasClients && policy !== null && (
        <div className="group-commit">
          <Suspense>
            <GroupCommitSwitch policy={policy} />
          </Suspense>
        </div>
      )}
      {hasClients && <LoadControl />}
      <NodeCountControl />
    </div>
  );
}
