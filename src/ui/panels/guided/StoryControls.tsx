// The line below the caption: the story's next chapter, or things to try at a summary.
import { Suspense } from 'react';
import { assignedBookmark } from '../../state/lecture/bookmark-queries.ts';
import { lazyComponent } from '../../state/page/lazy-component.ts';
import { selectOriginalRun, useRunState, isOldRun } from '../../state/engine/run-state.ts';
import { useSequenceGuide } from '../../state/playback/sequence-guide.ts';
import { selectStoryHint } from '../../state/playback/story-hint.ts';
import { useDetour } from '../../state/runs/detour.ts';
import { CommandButton } from '../../kit/CommandButton.tsx';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';

const ThingsToTry = lazyComponent(async () => (await import('./ThingsToTry.tsx')).ThingsToTry);

export function StoryControls() {
  const frame = useRunState((state) => state.frame);
  const hint = useRunState(selectStoryHint);
  const isAssignment = useRunState((state) => assignedBookmark(state.run) !== undefined);
  const hasGuide = useSequenceGuide((state) => state.guide !== null);
  const canReturnToOriginal = useRunState((state) => selectOriginalRun(state) !== undefined);
  const isOld = useRunState(isOldRun);
  const isOnDetour = useDetour() !== undefined;
  if (frame?.board === undefined || isOld || isAssignment || hasGuide) return null;
  if (hint !== undefined) return <p className="story-next">{hint}</p>;
  const { story, step, recentStep } = frame.board;
  const hasChaptersLeft = story !== undefined && story.next !== null && !canReturnToOriginal;
  if (isOnDetour || hasChaptersLeft || story?.status === 'playing') return null;
  if (!modeOf(frame.config).hasScriptedStory)
    return (
      story?.status === 'finished' && (
        <div className="story-controls" data-watchable role="group" aria-label="Story">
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
