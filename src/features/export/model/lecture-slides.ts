// Decides which slides the items of a sequence become, in a presentation and in a student copy.
import { verbatim } from '../../../base/index.ts';
import type { Bookmark } from '../../../core/history/run-annotations.ts';
import type { BoardFrame, StepMarker } from '../../../core/view/board/board-frame.ts';
import { composeSlide, type LectureSlideContent } from '../../../core/view/board/draw-slide.ts';
import { attachStops, type SequenceItem } from '../../../core/view/board/sequence.ts';
import { readingSeconds, stepSeconds, type Step } from '../../../core/view/board/step.ts';
import type { LogViewport } from '../../../core/view/project-log.ts';

export type SlidesAudience = 'presenter' | 'students';

/** A slide, and how long a video shows it. */
interface Still {
  readonly shown: LectureSlideContent;
  readonly seconds: number;
}

/** A position at which slides or a video pause. A question has a second still for its answer. */
export interface LecturePause extends SequenceItem<Bookmark, Step> {
  readonly stills: readonly Still[];
  /** Whether the teacher left out the item before this one. */
  readonly followsSkipped: boolean;
}

/** The teacher's changes to a lecture. Items are identified by `slideKeyOf`. */
export interface SlideEdits {
  readonly skipped: readonly string[];
  /** An empty caption means the original one. */
  readonly captions: Readonly<Record<string, string>>;
  /** The slots that every slide shows, or null to follow the steps. */
  readonly slots: LogViewport | null;
}

export const NO_SLIDE_EDITS: SlideEdits = { skipped: [], captions: {}, slots: null };

/** The step's kind is part of the key, so that an edit rarely applies to another branch's step at the same position. */
export const slideKeyOf = ({ event, index, step }: SequenceItem): string => `${event} ${index} ${step?.kind ?? ''}`;

/** After a question, a student copy omits the steps and the next bookmark, which usually show the outcome, unless that bookmark asks too. */
export function listLectureItems<T extends StepMarker>(
  steps: readonly T[],
  bookmarks: readonly Bookmark[],
  audience: SlidesAudience,
  { captions }: SlideEdits = NO_SLIDE_EDITS,
): SequenceItem<Bookmark, T>[] {
  // A part of a routine write gets a slide only if the teacher has added something to it, or the lecture ends within the write.
  const isShown = (item: SequenceItem<Bookmark, T>): boolean =>
    item.step?.foldedInto === undefined || item.step.foldedInto > steps.at(-1)!.event || item.stop !== null || slideKeyOf(item) in captions;
  const items = attachStops(steps, bookmarks).filter(isShown);
  let followsQuestion = false;
  return items.filter(({ stop }) => {
    const asks = stop?.question !== undefined;
    const showsOutcome = followsQuestion && !asks;
    if (stop !== null) followsQuestion = asks;
    return audience === 'presenter' || !showsOutcome;
  });
}

/** A student copy has no answer slides. */
export function listLecturePauses(
  steps: readonly Step[],
  bookmarks: readonly Bookmark[],
  audience: SlidesAudience,
  edits = NO_SLIDE_EDITS,
): LecturePause[] {
  const items = listLectureItems(steps, bookmarks, audience, edits);
  const isSkipped = items.map((item) => edits.skipped.includes(slideKeyOf(item)));
  return items.flatMap((item, i) => {
    if (isSkipped[i]) return [];
    const stills = listStills(item, edits).slice(0, audience === 'students' ? 1 : undefined);
    return [{ ...item, stills, followsSkipped: isSkipped[i - 1] === true }];
  });
}

export function listStills(item: SequenceItem<Bookmark, Step>, { captions }: SlideEdits): Still[] {
  const { step, stop } = item;
  const caption = captions[slideKeyOf(item)]?.trim() ?? '';
  const shown = { ...composeSlide(step, stop, false), ...(caption !== '' && { sentence: verbatim(caption) }) };
  const { sentence, reason = '', question } = shown;
  if (question === null)
    return [{ shown, seconds: stop === null ? stepSeconds(step!) : readingSeconds([sentence, reason].filter(Boolean)) }];
  return [
    { shown, seconds: readingSeconds([sentence, question.ask, ...question.answers.map((a) => a.text)]) },
    { shown: { ...shown, revealed: true }, seconds: readingSeconds([question.why, reason].filter(Boolean)) },
  ];
}

/**
 * Whether the board's step is an election after which the leader proposes the reported votes again. The leader proposes in the same event,
 * so the event's plain state already shows the proposals, and a question slide must show this step instead.
 */
export const precedesProposals = ({ step }: BoardFrame): boolean => step?.takeover?.reports.some(({ votes }) => votes.length > 0) === true;
