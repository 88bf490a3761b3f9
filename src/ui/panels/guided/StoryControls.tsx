// The way on from the caption: the story's next chapter, the way back to the story, or things to try at a summary.
import { Suspense } from 'react';
import { MIN_STORY_NODES } from '../../../core/view/board/story-frame.ts';
import { Button } from '../../kit/Button.tsx';
import { assignedBookmark } from '../../state/bookmark-queries.ts';
import { lazyComponent } from '../../state/lazy-component.ts';
import { selectOriginalRun, useRunState } from '../../state/run-state.ts';
import { continueStory, restartStory } from '../../state/scripts.ts';
import { useSequenceGuide } from '../../state/sequence-guide.ts';
import { isRoutineStep } from '../../../core/view/board/step.ts';
import { CommandButton } from '../../kit/CommandButton.tsx';
import { modeOf } from '../../../core/sim/protocol-catalog.ts';

const ThingsToTry = lazyComponent(async () => (await import('./ThingsToTry.tsx')).ThingsToTry);

export function StoryControls() {
  const frame = useRunState((state) => state.frame);
  const isAssignment = useRunState((state) => assignedBookmark(state.run) !== undefined);
  const hasGuide = useSequenceGuide((state) => state.guide !== null);
  const canReturnToOriginal = useRunState((state) => selectOriginalRun(state) !== undefined);
  if (frame?.board === undefined || isAssignment || hasGuide) return null;
  const { story, step, recentStep, later } = frame.board;
  const { hasScriptedStory } = modeOf(frame.config);
  if (story !== undefined && hasScriptedStory && frame.config.nodes < MIN_STORY_NODES)
    return <StoryButton label="Back to the story" onClick={() => restartStory(MIN_STORY_NODES)} />;
  if (story?.status === 'playing') return null;
  // After “Break this line”, the story continues in the original run, to which the banner leads.
  if (story !== undefined && story.next !== null && !canReturnToOriginal) {
    const label = story.status === 'detour' ? 'Back to the story' : `Chapter ${story.next + 1}: ${story.chapters[story.next]!.action}`;
    // The button would cut short what the user has started, so it stands out only after that.
    const hasMore = frame.config.clients > 0 || later.some((ahead) => ahead.kind !== 'summary' && !isRoutineStep(ahead));
    const isBusy = story.status === 'detour' && hasMore;
    return <StoryButton label={label} isProminent={!isBusy} onClick={continueStory} />;
  }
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

interface StoryButtonProps {
  readonly label: string;
  readonly isProminent?: boolean;
  readonly onClick: () => Promise<unknown>;
}

function StoryButton({ label, isProminent = true, onClick }: StoryButtonProps) {
  return (
    <div className="story-controls" role="group" aria-label="Story">
      <Button variant={isProminent ? 'primary' : 'plain'} needs="commands" onClick={() => void onClick()}>
        {label}
      </Button>
    </div>
  );
}
