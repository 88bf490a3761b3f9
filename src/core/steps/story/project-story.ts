import type { Moment } from '../../history/moment.ts';
import type { InputJournalEntry, WorldConfig } from '../../sim/types.ts';
import { LAST_STEP_INDEX, type StepPosition } from '../../view/board/step.ts';
import type { StoryChapter, StoryFrame } from '../../view/board/story-frame.ts';
import type { StepIndex } from '../step-index.ts';
import { CHAPTER_IDS, chapterOf, chapterTitleOf, scriptOfChapter } from './chapters.ts';
import { findStoryProgress, listScriptSpans } from './progress.ts';

/** The chapters change only with the journal, and so does the index. */
const chaptersByIndex = new WeakMap<StepIndex, readonly StoryChapter[]>();

function listChapters(journal: readonly InputJournalEntry[], steps: StepIndex, config: WorldConfig): StoryChapter[] {
  const spans = listScriptSpans(journal);
  return CHAPTER_IDS.map((script, i) => {
    const span = spans.findLast(({ mark }) => mark.isChapter && chapterOf(mark.name) === script);
    const title = chapterTitleOf(span?.mark.name ?? scriptOfChapter(script), config);
    if (span === undefined) return { title, script, first: null, end: null };
    const start: StepPosition = { event: span.mark.start, index: i === 0 ? 0 : LAST_STEP_INDEX };
    const { event, index } = i === 0 ? start : (steps.after(start, 1)[0] ?? start);
    return { title, script, first: { event, index }, end: span.end };
  });
}

export function buildStoryFrame(moment: Moment, journal: readonly InputJournalEntry[], steps: StepIndex): StoryFrame {
  const chapters = chaptersByIndex.get(steps) ?? listChapters(journal, steps, moment.world.config);
  chaptersByIndex.set(steps, chapters);
  return { chapters, ...findStoryProgress(journal, moment) };
}
