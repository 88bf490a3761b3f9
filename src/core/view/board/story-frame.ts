// The story's progress at the displayed position, for the page.
import type { EventNumber } from '../../../base/units.ts';
import type { StepPosition } from './step.ts';
import type { ScriptId } from '../../sim/script-mark.ts';

export interface StoryChapter {
  readonly title: string;
  /** A chapter is either a script that continues this run, or a built-in scenario that opens as a new run. */
  readonly script?: 'election' | ScriptId;
  readonly scenario?: string;
  /** The chapter's first step, and the event at which it ends. Null if the branch does not have the chapter yet. */
  readonly first: StepPosition | null;
  readonly end: EventNumber | null;
}

export interface StoryFrame {
  readonly chapters: readonly StoryChapter[];
  /** The index of the last chapter that has begun. */
  readonly current: number;
  /**
   * `waiting` is the time between two chapters, in which Next and Play start the next one. In a `detour`, the user has ended a chapter early
   * or has started something else, and the story continues only on request.
   */
  readonly status: 'playing' | 'waiting' | 'detour' | 'finished';
  /** The index of the chapter that comes next, or null if none remains. */
  readonly next: number | null;
  /** Set at a closing step from which the automatic speed goes on into the next chapter, instead of pausing. */
  readonly playsOn?: true;
}

export const nameChapter = ({ chapters }: StoryFrame, index: number): string => `chapter ${index + 1}: ${chapters[index]!.title}`;

/** A smaller cluster cannot replace a crashed leader. */
export const MIN_STORY_NODES = 3;

export const TOO_FEW_NODES_MESSAGE = `The story needs ${MIN_STORY_NODES} nodes: with fewer, one crash leaves no majority.`;
