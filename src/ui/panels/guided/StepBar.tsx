// The footer of the guided view: the playback controls and the bar of episodes.
import { useLayoutEffect, type ReactNode } from 'react';
import { Maximize2, SkipBack } from 'lucide-react';
import { mayHaveNextStep, sequenceUpToQuestion } from '../../../core/view/board/sequence.ts';
import { IconButton } from '../../kit/Button.tsx';
import { bookmarksOnBranchPath } from '../../state/bookmark-queries.ts';
import { isUnanswered, useBookmarkResponses, useIsHiddenByQuestion } from '../../state/open-question.ts';
import { useRunState } from '../../state/run-state.ts';
import { useSequenceGuide } from '../../state/sequence-guide.ts';
import { showStep, useStepPlayback } from '../../state/step-playback.ts';
import { setEmbedMode, useUiState } from '../../state/ui-state.ts';
import { PlaybackControls } from '../transport/PlaybackControls.tsx';
import { EpisodeBar } from './EpisodeBar.tsx';
import './step-bar.css';
import { useLayoutMode } from '../../kit/layout-mode.ts';

export function StepBar(): ReactNode {
  const frame = useRunState((s) => s.frame);
  const run = useRunState((s) => s.run);
  const { guide } = useSequenceGuide();
  const isPhone = useLayoutMode() === 'phone';
  const embed = useUiState((c) => c.embed);
  const hidesStepsAhead = useIsHiddenByQuestion('explanation') || guide?.hidesStepsAhead === true;
  // The arrow keys must move by steps as soon as the bar is visible. A passive effect could run after a key press.
  useLayoutEffect(() => {
    useStepPlayback.setState({ hasControls: true });
    return () => useStepPlayback.setState({ hasControls: false });
  }, []);
  const responses = useBookmarkResponses();
  const bookmarks = run === null ? [] : bookmarksOnBranchPath(run);
  const sequence =
    guide?.sequence ?? sequenceUpToQuestion(frame ?? { event: 0 }, bookmarks, (bookmark) => isUnanswered(bookmark, responses));
  return (
    <div className="step-bar">
      <PlaybackControls
        hasPrevious={guide?.hasPrevious ?? (!frame?.board?.recentStep || sequence.earlier.length > 0)}
        hasNext={guide?.hasNext ?? (sequence.later.length > 0 || mayHaveNextStep(frame?.board))}
      />
      {!isPhone && (
        <IconButton
          icon={SkipBack}
          label="Go to the start"
          keys="start"
          variant="quiet"
          onClick={() => void showStep({ event: 0, index: 0 })}
        />
      )}
      <EpisodeBar
        sequence={hidesStepsAhead ? { ...sequence, later: [] } : sequence}
        chapters={frame?.board?.story?.chapters ?? []}
        isTimed={guide?.sequence === undefined}
      />
      {embed && <IconButton icon={Maximize2} label="Open the full page" variant="quiet" onClick={() => setEmbedMode(false)} />}
    </div>
  );
}
