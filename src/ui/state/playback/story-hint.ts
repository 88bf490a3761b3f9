// Tells the user which chapter of the story comes next, or why none does.
import type { Frame } from '../../../core/view/frame.ts';
import { MIN_STORY_NODES, nameChapter, TOO_FEW_NODES_MESSAGE } from '../../../core/view/board/story-frame.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { isOldRun, selectOriginalRun, type RunState } from '../engine/run-state.ts';
import { leadsToOtherPart } from '../lecture/lecture-mode.ts';
import { isAtChapterEnd } from './chapter-scenarios.ts';
import { isUnguided } from './sequence-guide.ts';

export const hasTooFewNodes = ({ config, nodes }: Frame): boolean => modeOf(config).hasScriptedStory && nodes.length < MIN_STORY_NODES;

/** Returns the line for the last step before a chapter, or for the step at which Next stops after an experiment. */
export function selectStoryHint(state: RunState): string | undefined {
  const { frame } = state;
  if (frame?.board?.story === undefined || isOldRun(state) || !isUnguided() || leadsToOtherPart(1)) return undefined;
  const { story, later, omitsLaterSteps } = frame.board;
  if (story.status === 'playing' || story.next === null || omitsLaterSteps === true) return undefined;
  const chapter = nameChapter(story, story.next);
  const startsWithNext = later.length === 0 ? story.status === 'waiting' : later[0]!.event === story.chapters[story.next]!.first?.event;
  if (startsWithNext) return `Next starts ${chapter}`;
  // After “Break this line”, the story continues in the original run.
  if (!isAtChapterEnd(frame) || selectOriginalRun(state) !== undefined) return undefined;
  return hasTooFewNodes(frame) ? TOO_FEW_NODES_MESSAGE : `The story waits at ${chapter}`;
}
