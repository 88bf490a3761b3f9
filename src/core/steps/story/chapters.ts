// The chapters of the story of Multi-Paxos and Raft.
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import type { ScriptId, ScriptName } from '../../sim/script-mark.ts';
import type { WorldConfig } from '../../sim/types.ts';
import { MIN_STORY_NODES } from '../../view/board/story-frame.ts';
import { protocolStepsOf } from '../step-context.ts';

/** A chapter has the ID of the button with the same subject. Its script can do more than that button. */
export type ChapterId = 'election' | ScriptId;

export const CHAPTER_IDS: readonly ChapterId[] = ['election', 'send', 'crash-leader', 'gap', 'checkpoint'];

/** Returns the script with which the chapter starts. */
export function scriptOfChapter(chapter: ChapterId): ScriptName {
  if (chapter === 'send') return 'three-writes';
  if (chapter === 'crash-leader') return 'failover';
  return chapter;
}

/** Returns the chapter that a script counts as. Stored runs have the shorter scripts `send` and `crash-leader` as chapters. */
export function chapterOf(script: ScriptName): ChapterId {
  if (script === 'three-writes') return 'send';
  if (script === 'failover') return 'crash-leader';
  return script;
}

export function chapterTitleOf(script: ScriptName, config: WorldConfig): string {
  switch (script) {
    case 'election':
      return 'Election';
    case 'send':
      return 'A write';
    case 'three-writes':
      return 'Three writes';
    case 'crash-leader':
    case 'failover':
      return 'The leader crashes';
    case 'gap':
      return protocolStepsOf(config).choosesPrefix ? 'An overwritten entry' : 'A gap and a no-op';
    case 'checkpoint':
      return `A ${termsOf(config).checkpoint.singular}`;
    case 'partition':
      return 'A partition';
  }
}

/** Whether the chapter crashes a leader that a cluster of this size cannot replace. */
export const needsMoreNodes = (chapter: ChapterId, nodeCount: number): boolean =>
  nodeCount < MIN_STORY_NODES && (chapter === 'crash-leader' || chapter === 'gap');
