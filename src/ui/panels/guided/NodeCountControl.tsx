// The number of members. While the log is empty, a press starts a new cluster. Later, it opens a menu that offers a membership change first.
import { Minus, Plus } from 'lucide-react';
import { MAX_INITIAL_NODES } from '../../../core/sim/config/node-limits.ts';
import { ToolButton } from '../../kit/Button.tsx';
import { Menu } from '../../kit/Menu.tsx';
import { useDraftValue } from '../../kit/use-draft-value.ts';
import { assignedBookmark } from '../../state/lecture/bookmark-queries.ts';
import { useLockReason } from '../../state/controls/locks.ts';
import { latestSimFrame } from '../../state/engine/frame-source.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import './cluster-settings.css';
import { useMode } from '../../state/engine/run-mode.ts';
import { countClusterNodes, listResizeItems, openResizedCluster, type ResizeDirection } from './resize-cluster.ts';

export function NodeCountControl() {
  const { hasMembershipChanges, terms } = useMode();
  const current = useRunState(({ frame }) => (frame === null ? undefined : countClusterNodes(frame)));
  const hasEntry = useRunState(({ frame }) => frame !== null && frame.log.last > 0);
  const isAssignment = useRunState((s) => assignedBookmark(s.run) !== undefined);
  const isLocked = useLockReason('editing') !== undefined;
  const { draft, commitSoon } = useDraftValue(openResizedCluster);
  if (current === undefined || isAssignment) return null;
  const noun = terms.member.plural;
  const count = draft ?? current;
  // A burst of presses continues even if the first entry arrives during it.
  const hasMenu = hasMembershipChanges && hasEntry && draft === null && !isLocked;
  const renderButton = (direction: ResizeDirection) => {
    const isMore = direction === 1;
    const listItems = () => listResizeItems(latestSimFrame()!, direction);
    return (
      <Menu items={hasMenu ? listItems : null} align="end">
        <ToolButton
          needs="editing"
          icon={isMore ? Plus : Minus}
          label={`${isMore ? 'More' : 'Fewer'} ${noun}`}
          tooltip={hasMenu ? 'Changes the members of this cluster, or starts a new one.' : 'Starts a new cluster of that size.'}
          disabled={isMore ? !hasMenu && count >= MAX_INITIAL_NODES : count <= 1}
          onClick={hasMenu ? undefined : () => commitSoon(Math.min(count + direction, MAX_INITIAL_NODES))}
        />
      </Menu>
    );
  };
  return (
    <div className="node-count" role="group" aria-label={`Number of ${noun}`}>
      <span>{noun}</span>
      {renderButton(-1)}
      <b>{count}</b>
      {renderButton(1)}
    </div>
  );
}
