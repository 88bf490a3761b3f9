// Shows whether the playhead is at the end of the branch. If not, warns that an action would create a new branch, and offers to jump to the
// end.
import { GitBranch } from 'lucide-react';
import { useRunState } from '../../state/run-state.ts';
import { Tooltip } from '../../kit/Tooltip.tsx';
import { CommandButton } from '../../kit/CommandButton.tsx';

export function LiveIndicator({ short }: { readonly short: boolean }) {
  const live = useRunState((s) => s.live);
  const readOnly = useRunState((s) => s.run?.readOnly ?? false);
  const shown = useRunState((s) => s.frame !== null);
  if (!shown) return null;
  if (live)
    return (
      <Tooltip text="The end of this branch: playing makes new events.">
        <span className="moment" tabIndex={0}>
          <span className="moment-dot" aria-hidden />
          now
        </span>
      </Tooltip>
    );
  return (
    <div className="kit-row moment-past">
      {!short && !readOnly && (
        <Tooltip text="What happened after this moment is kept as a branch below the time track.">
          <span className="moment" data-past="" tabIndex={0}>
            <GitBranch className="kit-icon" aria-hidden />
            <span className="moment-word">past: </span>acting here forks
          </span>
        </Tooltip>
      )}
      <CommandButton command="tip" size="sm" {...(short ? { label: 'Now' } : {})} />
    </div>
  );
}
