// Derives the story's progress from the marks on a branch's inputs.
import type { EventNumber } from '../../../base/index.ts';
import type { Moment } from '../../history/moment.ts';
import { countAppliedInputs, hasScriptBegun } from '../../history/running-script.ts';
import { isUnsafeConfig } from '../../sim/index.ts';
import { scriptEndOf, scriptGoalOf, type ScriptMark } from '../../sim/script-mark.ts';
import type { InputJournalEntry } from '../../sim/types.ts';
import type { StoryFrame } from '../../view/board/story-frame.ts';
import { CHAPTER_IDS, chapterOf, needsMoreNodes, type ChapterId } from './chapters.ts';
import { isSettingInput } from '../../sim/input-kinds.ts';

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

const hasReachedGoal = ({ mark, end }: ScriptSpan, event: EventNumber): boolean => Math.min(event, end) >= scriptGoalOf(mark);

/** Returns the chapters that have not made their point. The election is never among them, because every chapter elects a leader if needed. */
export function listUnfinishedChapters(journal: readonly InputJournalEntry[], event: EventNumber): ChapterId[] {
  const finished = listScriptSpans(journal).filter((span) => span.mark.isChapter && hasReachedGoal(span, event));
  return CHAPTER_IDS.filter((name) => name !== 'election' && !finished.some(({ mark }) => chapterOf(mark.name) === name));
}

const chapterIndexOf = (name: ChapterId | undefined): number | null => (name === undefined ? null : CHAPTER_IDS.indexOf(name));

/** The log is still empty after the election, so a visitor who has at most changed a setting gets the write without a press. */
const isOpeningInput = ({ input, script }: InputJournalEntry): boolean =>
  isSettingInput(input) || (script?.name === 'election' && script.role !== 'touch');

/** Any action of the user's except a command or a setting. Next starts no chapter if there has been one since the last chapter began. */
const isExperiment = ({ input, script }: InputJournalEntry): boolean =>
  (script === undefined || script.role === 'touch') && input.kind !== 'command' && !isSettingInput(input);

export function findStoryProgress(
  journal: readonly InputJournalEntry[],
  { event, violation, world }: Moment,
): Omit<StoryFrame, 'chapters'> {
  const begun = listScriptSpans(journal).filter(({ mark }) => hasScriptBegun(mark, event));
  const chapter = begun.findLast(({ mark }) => mark.isChapter);
  const unfinished = listUnfinishedChapters(journal, event);
  const next = chapterIndexOf(unfinished[0]);
  if (chapter === undefined) return { current: 0, status: 'detour', next };
  const current = CHAPTER_IDS.indexOf(chapterOf(chapter.mark.name));
  if (event < chapter.end && violation === null)
    return { current, status: 'playing', next: chapterIndexOf(unfinished.find((name) => name !== chapterOf(chapter.mark.name))) };
  if (next === null) return { current, status: 'finished', next };
  const sinceChapterBegan = journal.slice(countAppliedInputs(journal, chapter.mark.start), countAppliedInputs(journal, event));
  const hasExperimented = begun.at(-1) !== chapter || sinceChapterBegan.some(isExperiment);
  const suitsStory =
    violation === null &&
    world.config.clients === 0 &&
    !isUnsafeConfig(world.config) &&
    !needsMoreNodes(unfinished[0]!, world.nodes.length);
  if (!hasReachedGoal(chapter, event) || hasExperimented || !suitsStory) return { current, status: 'detour', next };
  const playsOn = chapter.mark.name === 'election' && event === chapter.end && journal.every(isOpeningInput);
  return { current, status: 'waiting', next, ...(playsOn && { playsOn }) };
}
