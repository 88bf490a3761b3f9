// The chapters of the story, and which runs tell it.
import { termsOf } from '../../sim/protocol-catalog.ts';
import type { ScriptName } from '../../sim/script-mark.ts';
import type { SimulationInput, WorldConfig } from '../../sim/types.ts';
import type { StoryChapter } from '../../view/board/story-frame.ts';
import { protocolStepsOf } from '../step-context.ts';

export const CHAPTER_SCRIPTS: readonly ScriptName[] = ['election', 'send', 'crash-leader', 'gap', 'checkpoint'];

/** Returns the names in the order of `CHAPTER_SCRIPTS`. */
export function nameChapters(config: WorldConfig): Pick<StoryChapter, 'title' | 'action'>[] {
  const { checkpoint } = termsOf(config);
  return [
    { title: 'Election', action: 'Elect a leader' },
    { title: 'A write', action: 'Send a command' },
    { title: 'The leader crashes', action: 'Crash the leader' },
    protocolStepsOf(config).choosesPrefix
      ? { title: 'An overwritten entry', action: 'Overwrite an entry' }
      : { title: 'A gap and a no-op', action: 'Make a gap' },
    { title: `A ${checkpoint.singular}`, action: `Take ${checkpoint.withArticle}` },
  ];
}

/** A new run with one of these titles and no inputs begins the story. */
export const isStoryTitle = (title: string): boolean => ['Multi-Paxos in five chapters', 'Raft in five chapters'].includes(title);

/** The scenarios `intro` and `raft-intro` have fixed inputs and no chapters, but use the story's captions. */
export const isIntroTitle = (title: string): boolean => ['Multi-Paxos for beginners', 'Raft for beginners'].includes(title);

export const isSettingInput = ({ kind }: SimulationInput): boolean => kind === 'set' || kind === 'set-node-sync';
