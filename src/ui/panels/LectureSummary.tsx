// Names the first and the last step of what is shared, and warns of selected steps that the lecture does not reach.
import type { ReactNode } from 'react';
import { pluralize } from '../../base/index.ts';
import type { SharedExtent } from '../../core/view/board/shared-steps.ts';
import { Button } from '../kit/Button.tsx';
import { closeShareDialog } from '../state/sharing/share.ts';
import { listStopsOfBranch, listUnreachedSteps } from '../state/lecture/bookmark-queries.ts';
import { useConcealment, visibleCaptionOf } from '../state/lecture/concealment.ts';
import { useIsHiddenByQuestion } from '../state/lecture/open-question.ts';
import { useRunState } from '../state/engine/run-state.ts';
import { goToBookmark } from '../state/playback/step-playback.ts';
import { closeDialog, openDrawer } from '../state/ui-state.ts';
import { defaultShareScope } from '../state/sharing/shared-run.ts';
import './lecture-summary.css';

interface LectureSummaryProps {
  readonly extent: SharedExtent | null;
  /** A part without a selection omits the steps that prepare its scenario. */
  readonly startsAtOpening?: boolean;
}

export function LectureSummary({ extent, startsAtOpening = false }: LectureSummaryProps): ReactNode {
  // The caption of a lesson's last step could answer its open question.
  const isHidden = useIsHiddenByQuestion('explanation') && defaultShareScope() === 'played';
  const run = useRunState((s) => s.run);
  const concealment = useConcealment(extent === null ? [] : listStopsOfBranch(run, extent.branch));
  return (
    extent !== null &&
    !isHidden && (
      <dl className="lecture-summary">
        <dt>First step</dt>
        <dd>{startsAtOpening ? 'Where the scenario opens.' : visibleCaptionOf(concealment, extent.first)}</dd>
        <dt>Last step</dt>
        <dd>{visibleCaptionOf(concealment, extent.last)}</dd>
      </dl>
    )
  );
}

export function OtherBranchWarning(): ReactNode {
  const missing = listUnreachedSteps(useRunState((s) => s.run));
  if (missing.length === 0) return null;
  const showBranch = (): void => {
    closeShareDialog();
    closeDialog();
    openDrawer('notes');
    void goToBookmark(missing.at(-1)!);
  };
  return (
    <div className="kit-row" role="note">
      <p className="kit-sentence" data-tone="bad">
        The lecture leaves out {pluralize(missing.length, 'step')} that you selected on another branch.
      </p>
      <Button size="sm" onClick={showBranch}>
        Go there
      </Button>
    </div>
  );
}
