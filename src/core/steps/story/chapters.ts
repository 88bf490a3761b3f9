// The chapters of the story of Multi-Paxos and Raft.
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import type { ScriptName } from '../../sim/script-mark.ts';
import type { WorldConfig } from '../../sim/types.ts';
import { MIN_STORY_NODES } from '../../view/board/story-frame.ts';
import { protocolStepsOf } from '../step-context.ts';

export const CHAPTER_SCRIPTS: readonly ScriptName[] = ['election', 'send', 'crash-leader', 'gap', 'checkpoint'];

/** Returns the titles in the order of `CHAPTER_SCRIPTS`. */
export function listChapterTitles(config: WorldConfig): string[] {
  const repair = protocolStepsOf(config).choosesPrefix ? 'An overwritten entry' : 'A gap and a no-op';
  return ['Election', 'A write', 'The leader crashes', repair, `A ${termsOf(config).checkpoint.singular}`];
}

/** Whether the chapter crashes a leader that a cluster of this size cannot replace. */
export const needsMoreNodes = (chapter: ScriptName, nodeCount: number): boolean =>
  nodeCount < MIN_STORY_NODES && (chapter === 'crash-leader' || chapter === 'gap');
