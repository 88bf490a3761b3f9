// The line below the caption: the story's next chapter, or things to try at a summary.
import { Suspense } from 'react';
import { assignedBookmark } from '../../state/lecture/bookmark-queries.ts';
import { lazyComponent } from '../../state/page/lazy-component.ts';
import { selectOriginalRun, useRunState, isOldRun } from '../../state/engine/run-state.ts';
import { useSequenceGuide } from '../../state/playback/sequence-guide.ts';
import { CommandButton } from '../../kit/CommandButton.tsx';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';

const ThingsToTry = lazyComponent(async () => (await import('./ThingsToTry.tsx')).ThingsToTry);

export function StoryControls() {
  const frame = useRunState((state) => state.frame);
  const isAssignment = useRunState((state) => assignedBookmark(state.run) !== undefined);
  const hasGuide = useSequenceGuide((state) => state.guide !== null);
  const canReturnToOriginal = useRunState((state) => selectOriginalRun(state) !== undefined);
  const isOld = useRunState(isOldRun);
  if (frame?.board === undefined || isOld || isAssignment || hasGuide) return null;
  const { story, step, recentStep, later, omitsLaterSteps } = frame.board;
  const { hasScriptedStory } = modeOf(frame.config);
  if (story?.status === 'playing') return null;
  // After “Break this line”, the story continues in the original run, to which the banner leads.
  if (story !== undefined && story.next !== null && !canReturnToOriginal)
    return (
      later.length === 0 &&
      omitsLaterSteps !== true && (
        <p className="story-next">{`Next starts chapter ${story.next + 1}: ${story.chapters[story.next]!.action}`}</p>
      )
    );
  if (!hasScriptedStory)
    return (
      story?.status === 'finished' && (
        <div className="story-controls" role="group" aria-label="Story">
          <CommandButton command="startOver" label="Try it yourself" />
          <CommandButton command="usePaxos" label="Go on to Multi-Paxos" variant="primary" />
        </div>
      )
    );
  if ((step ?? recentStep)?.kind !== 'summary') return null;
  return (
    <Suspense>
      <ThingsToTry frame={frame} />
    </Suspense>
  );
}
