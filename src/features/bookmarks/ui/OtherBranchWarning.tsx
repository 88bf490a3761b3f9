// An action in the past, or Undo, leaves the later selected steps on another branch, where the lecture does not reach them.
import type { ReactNode } from 'react';
import { pluralize } from '../../../base/index.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { isOnCurrentBranchPath } from '../../../ui/state/bookmark-queries.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { goToBookmark } from '../../../ui/state/step-playback.ts';
import { closeDialog } from '../../../ui/state/ui-state.ts';

export function OtherBranchWarning(): ReactNode {
  const run = useRunState((s) => s.run);
  const missing = run?.bookmarks.filter((bookmark) => !bookmark.skipped && !isOnCurrentBranchPath(run, bookmark)) ?? [];
  if (run?.lecture === undefined || missing.length === 0) return null;
  const switchBranch = (): void => {
    closeDialog();
    void goToBookmark(missing.at(-1)!);
  };
  return (
    <div className="kit-row" role="note">
      <p className="kit-sentence" data-tone="bad">
        The lecture leaves out {pluralize(missing.length, 'step')} that you selected on another branch.
      </p>
      <Button size="sm" onClick={switchBranch}>
        Go there
      </Button>
    </div>
  );
}
