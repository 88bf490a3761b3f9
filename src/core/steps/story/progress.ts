// Derives the story's progress from the marks on a branch's inputs.
import type { EventNumber } from '../../../base/index.ts';
import type { Moment } from '../../history/moment.ts';
import { hasChapters, hasScriptBegun } from '../../history/running-script.ts';
import { scriptEndOf, scriptGoalOf, type ScriptMark } from '../../sim/script-mark.ts';
import type { InputJournalEntry } from '../../sim/types.ts';
import type { StoryFrame } from '../../view/board/story-frame.ts';
import { CHAPTER_SCRIPTS } from './chapters.ts';
import type { Timeline } from '../../history/timeline.ts';

/** A branch can lack the first chapter, if the user prevented it. */
export const isStoryRun = ({ current, branches }: Timeline): boolean =>
  hasChapters(current.journal) || hasChapters(branches.first().journal);

/** One execution of a script on a branch. */
export interface ScriptSpan {
  /** The script's latest plan. */
  readonly mark: ScriptMark;
  /** The end of that plan, or the event at which another action ended the script. */
  readonly end: EventNumber;
}

export function listScriptSpans(journal: readonly InputJournalEntry[]): ScriptSpan[] {
  return journal.flatMap(({ script: mark }, i) => {
    const next = journal[i + 1];
    if (mark === undefined || next?.script?.start === mark.start) return [];
    return [{ mark, end: Math.min(mark.nextInput ?? scriptEndOf(mark), next?.script?.start ?? next?.event ?? Infinity) }];
  });
}

/** Returns the events after which a chapter has its closing step. */
export const listChapterEnds = (journal: readonly InputJournalEntry[]): EventNumber[] =>
  listScriptSpans(journal).flatMap(({ mark, end }) => (mark.isChapter && end === scriptEndOf(mark) ? [end] : []));

export interface StoryProgress extends Omit<StoryFrame, 'chapters'> {
  /** The number of chapters that have made their point. The election always counts, because every chapter elects a leader if needed. */
  readonly completed: number;
}

export function findStoryProgress(journal: readonly InputJournalEntry[], { event, violation }: Moment): StoryProgress {
  const begun = listScriptSpans(journal).filter(({ mark }) => hasScriptBegun(mark, event));
  const chapter = begun.findLast(({ mark }) => mark.isChapter);
  if (chapter === undefined) return { current: 0, completed: 1, status: 'detour', next: 1 };
  const current = CHAPTER_SCRIPTS.indexOf(chapter.mark.name);
  const hasReachedGoal = Math.min(event, chapter.end) >= scriptGoalOf(chapter.mark);
  const completed = hasReachedGoal ? current + 1 : Math.max(1, current);
  if (event < chapter.end && violation === null)
    return { current, completed, status: 'playing', next: current + 1 < CHAPTER_SCRIPTS.length ? current + 1 : null };
  if (completed === CHAPTER_SCRIPTS.length) return { current, completed, status: 'finished', next: null };
  const hasOtherScript = begun.some(({ mark }) => mark.start > chapter.mark.start && mark.name !== 'send');
  const isDetour = !hasReachedGoal || hasOtherScript || violation !== null;
  return { current, completed, status: isDetour ? 'detour' : 'waiting', next: completed };
}
