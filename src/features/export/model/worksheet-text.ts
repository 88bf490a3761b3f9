// Writes the text that a worksheet prints before a lecture's first question, from the teacher's captions and those of faults and
// elections. This happens during the export, because a lesson file does not record a caption's author or its kind of step.
import { endSentence } from '../../../base/index.ts';
import type { Bookmark } from '../../../core/history/run-annotations.ts';
import { composeSlide, hasGeneratedCaption, type CaptionSource } from '../../../core/view/board/draw-slide.ts';
import { roleTraitsOf } from '../../../core/claims/claim-roles.ts';

const NO_CAPTIONS_TEXT = 'The figure shows the current state.';

export interface BookmarkWithFrame {
  readonly bookmark: Bookmark;
  readonly frame: CaptionSource;
}

/** `stops` end at the first question that the lesson asks. The steps after an earlier question are left out, because they could answer it. */
export function writeWorksheetText(stops: readonly BookmarkWithFrame[]): string {
  const firstQuestion = stops.findIndex(({ bookmark }) => bookmark.question !== undefined);
  const captions = stops.filter((_, i) => i <= firstQuestion || i === stops.length - 1).flatMap(selectCaption);
  return captions.map(endSentence).join(' ') || NO_CAPTIONS_TEXT;
}

function selectCaption({ bookmark, frame }: BookmarkWithFrame): string[] {
  const step = frame.board?.step ?? null;
  const slide = composeSlide(step, bookmark, false);
  const isSituation = bookmark.question === undefined && step !== null && roleTraitsOf(step).setsSituation;
  return isSituation || !hasGeneratedCaption(slide, frame) ? [slide.sentence] : [];
}
