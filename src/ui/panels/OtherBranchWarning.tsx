// Warns that the lecture does not reach some of its selected steps, and offers to return to their branch.
import type { ReactNode } from 'react';
import { pluralize } from '../../base/index.ts';
import { Button } from '../kit/Button.tsx';
import { closeAudiencePrompt } from '../state/audience-prompt.ts';
import { listUnreachedSteps } from '../state/bookmark-queries.ts';
import { useRunState } from '../state/run-state.ts';
import { goToBookmark } from '../state/step-playback.ts';
import { closeDialog } from '../state/ui-state.ts';

export function OtherBranchWarning(): ReactNode {
  const missing = listUnreachedSteps(useRunState((s) => s.run));
  if (missing.length === 0) return null;
  const switchBranch = (): void => {
    closeAudiencePrompt();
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
