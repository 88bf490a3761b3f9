// The number of nodes. Changing it starts a new cluster, and is not a membership change.
import { Minus, Plus } from 'lucide-react';
import { MAX_INITIAL_NODES } from '../../../core/sim/config/node-limits.ts';
import { ToolButton } from '../../kit/Button.tsx';
import { useDraftValue } from '../../kit/use-draft-value.ts';
import { assignedBookmark } from '../../state/lecture/bookmark-queries.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import './cluster-settings.css';
import { useMode } from '../../state/engine/run-mode.ts';
import { openResizedCluster } from './resize-cluster.ts';

export function NodeCountControl() {
  const { hasMembershipChanges, terms } = useMode();
  const current = useRunState(({ frame }) => (hasMembershipChanges ? frame?.nodes.length : frame?.config.nodes));
  const noun = terms.member.plural;
  const isAssignment = useRunState((s) => assignedBookmark(s.run) !== undefined);
  const { draft, commitSoon } = useDraftValue(openResizedCluster);
  if (current === undefined || isAssignment) return null;
  const count = draft ?? current;
  const common = { needs: 'editing', tooltip: 'Starts a new cluster of that size.' } as const;
  return (
    <div className="node-count" role="group" aria-label={`Number of ${noun}`}>
      <span>{noun}</span>
      <ToolButton
        {...common}
        icon={Minus}
        label={`Fewer ${noun}`}
        disabled={count <= 1}
        onClick={() => commitSoon(Math.min(count - 1, MAX_INITIAL_NODES))}
      />
      <b>{count}</b>
      <ToolButton
        {...common}
        icon={Plus}
        label={`More ${noun}`}
        disabled={count >= MAX_INITIAL_NODES}
        onClick={() => commitSoon(count + 1)}
      />
    </div>
  );
}
