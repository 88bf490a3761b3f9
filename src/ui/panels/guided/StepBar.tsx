// The playback controls and the bar of episodes.
import { Suspense, useLayoutEffect, type ReactNode } from 'react';
import { Maximize2 } from 'lucide-react';
import { type NearbySequence, mayHaveNextStep, sequenceUpToQuestion } from '../../../core/view/board/sequence.ts';
import { IconButton } from '../../kit/Button.tsx';
import { KeepLast } from '../../kit/KeepLast.tsx';
import { findAdjacentBookmark, bookmarksOnBranchPath } from '../../state/lecture/bookmark-queries.ts';
import { isUnanswered, useIsHiddenByQuestion } from '../../state/lecture/open-question.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { useSequenceGuide } from '../../state/playback/sequence-guide.ts';
import { useStepPlayback } from '../../state/playback/step-playback.ts';
import { setEmbedMode, useUiState } from '../../state/ui-state.ts';
import { PlaybackControls } from '../transport/PlaybackControls.tsx';
import { EpisodeBar } from './EpisodeBar.tsx';
import './step-bar.css';
import { useOpenPart } from '../../state/lecture/open-lecture.ts';
import { lazyComponent } from '../../state/page/lazy-component.ts';
import { leadsToOtherPart, useEditorShowsAnswers, useIsEditingCaption, useIsFollowingSelection } from '../../state/lecture/lecture-mode.ts';
import { useBookmarkResponses } from '../../state/lecture/responses.ts';

const PartMenu = lazyComponent(async () => (await import('./PartMenu.tsx')).PartMenu);

export function StepBar(): ReactNode {
  const frame = useRunState((s) => s.frame);
  const run = useRunState((s) => s.run);
  const { guide } = useSequenceGuide();
  const embed = useUiState((c) => c.embed);
  const hidesStepsAhead = useIsHiddenByQuestion('explanation') || guide?.hidesStepsAhead === true;
  // The arrow keys must move by steps as soon as the bar is visible. A passive effect could run after a key press.
  useLayoutEffect(() => {
    useStepPlayback.setState({ hasControls: true });
    return () => useStepPlayback.setState({ hasControls: false });
  }, []);
  const responses = useBookmarkResponses();
  const bookmarks = run === null ? [] : bookmarksOnBranchPath(run);
  const isEditing = useIsEditingCaption();
  const showsAnswers = useEditorShowsAnswers() && isEditing;
  const isFollowing = useIsFollowingSelection();
  const part = useOpenPart();
  const nearby = sequenceUpToQuestion(frame ?? { event: 0 }, bookmarks, (bookmark) => !showsAnswers && isUnanswered(bookmark, responses));
  const sequence = guide?.sequence ?? (isFollowing ? withOnlyStops(nearby) : nearby);
  const hasPrevious = isFollowing
    ? findAdjacentBookmark(run!, frame!, -1) !== undefined
    : !frame?.board?.recentStep || sequence.earlier.length > 0;
  return (
    <div className="step-bar" data-watchable>
      <PlaybackControls
        hasPrevious={guide?.hasPrevious ?? (hasPrevious || leadsToOtherPart(-1, part))}
        hasNext={guide?.hasNext ?? (sequence.later.length > 0 || mayHaveNextStep(frame?.board) || leadsToOtherPart(1, part))}
      >
        {embed && <IconButton icon={Maximize2} label="Open the full page" variant="quiet" onClick={() => setEmbedMode(false)} />}
      </PlaybackControls>
      <div className="step-progress">
        <Suspense>{part !== null && <PartMenu />}</Suspense>
        {/* The bar waits for the complete list of steps, so that its cells move only once. */}
        <KeepLast>
          {frame?.board?.isPartial !== true && (
            <EpisodeBar
              sequence={hidesStepsAhead ? { ...sequence, later: [] } : sequence}
              chapters={isFollowing ? [] : (frame?.board?.story?.chapters ?? [])}
              isTimed={guide?.sequence === undefined}
              isOpenEnded={frame?.board?.omitsLaterSteps === true && guide?.sequence === undefined}
            />
          )}
        </KeepLast>
      </div>
    </div>
  );
}

const withOnlyStops = ({ earlier, current, later }: NearbySequence): NearbySequence => ({
  earlier: earlier.filter(({ stop }) => stop !== null),
  current,
  later: later.filter(({ stop }) => stop !== null),
});
