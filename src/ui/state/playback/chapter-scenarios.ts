// Moves through a story whose chapters are separate runs.
import type { Frame } from '../../../core/view/frame.ts';
import { latestSimFrame } from '../engine/frame-source.ts';
import type { ChapterOptions } from '../runs/one-value-runs.ts';
import { useRunState } from '../engine/run-state.ts';
import { leadsToOtherPart } from '../lecture/lecture-mode.ts';
import { useSequenceGuide } from './sequence-guide.ts';
import { runTransition } from './transitions.ts';

export function findChapterScenario(which: 'current' | 'next'): string | undefined {
  const story = latestSimFrame()?.board?.story;
  return story?.chapters[story[which] ?? -1]?.scenario;
}

export const openChapterScenario = (scenario: string, options?: ChapterOptions): Promise<boolean> =>
  runTransition(async () => (await import('../runs/one-value-runs.ts')).openChapter(scenario, options));

/** Whether only another chapter can follow. A lecture, an assignment or a waiting message keeps the run going. */
export function isAtChapterEnd(frame: Frame | null): boolean {
  const isAtEnd =
    frame?.board?.later.length === 0 && frame.board.story?.status !== 'playing' && frame.flights.every(({ waits }) => waits === undefined);
  const isLed = useSequenceGuide.getState().guide !== null || leadsToOtherPart(1) || useRunState.getState().run?.bookmarks.length !== 0;
  return isAtEnd && !isLed;
}

/** Returns the chapter that Next or Play opens at the end of this run. */
export function findFollowingChapter(): string | undefined {
  const frame = latestSimFrame();
  return frame?.board?.story?.status === 'waiting' && isAtChapterEnd(frame) ? findChapterScenario('next') : undefined;
}
