// A deck of slides, independent of its file format. The slides are produced one at a time, because each needs a replay of its run.
import { currentNotation, setCurrentNotation, type Notation } from '../../../base/index.ts';
import { hasPrivateNote, type Audience } from '../../../core/documents/student-copy.ts';
import { drawLectureSlide, type LectureSlideContent, type LectureSlideOptions } from '../../../core/view/board/draw-slide.ts';
import { drawTitleSlide, type TitleSlideContent } from '../../../core/view/board/draw-title-slide.ts';
import type { SlideFooter } from '../../../core/view/board/slide-text.ts';
import type { VectorImage } from '../../../core/view/drawing/shapes.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { ProgressCallback, RunCursor } from '../../../runtime/traces/trace-operations.ts';
import { describeSlides } from '../model/export-plan.ts';
import type { SlidesOptions } from './export-types.ts';
import { seekToPause, type PauseOnBoard } from './lecture-pauses.ts';

/** The slides of one run. */
export interface DeckPart {
  readonly title: string;
  readonly cursor: RunCursor;
  readonly notation: Notation;
  readonly pauses: readonly PauseOnBoard[];
  /** Replaces the title in the footer of the last slide, unless it is empty. */
  readonly endNote: string;
  /** The title slides that precede the steps. */
  readonly titleSlides: readonly TitleSlideContent[];
}

export interface Deck {
  readonly title: string;
  readonly parts: readonly DeckPart[];
  /** Tells the user what the deck contains. */
  readonly description: string;
}

interface TitleSlide extends TitleSlideContent {
  readonly kind: 'title';
  readonly footer: SlideFooter;
}

interface StepSlide extends Pick<LectureSlideOptions, 'view' | 'progress'> {
  readonly kind: 'step';
  readonly footer: SlideFooter;
  readonly frame: Frame;
  readonly shown: LectureSlideContent;
  readonly privateNote: string;
}

export type Slide = TitleSlide | StepSlide;

export const toRunDeck = (part: DeckPart, audience: Audience): Deck => ({
  title: part.title,
  parts: [part],
  description: `${describeSlides({ items: part.pauses, isComplete: true }, audience)} ${part.endNote}`.trimEnd(),
});

export const countDeckSlides = (parts: readonly DeckPart[]): number =>
  parts.flatMap(({ titleSlides, pauses }) => [...titleSlides, ...pauses.flatMap(({ stills }) => stills)]).length;

export const showsAnswers = ({ parts }: Deck): boolean =>
  parts.some(({ pauses }) => pauses.some(({ stills }) => stills.some(({ shown }) => shown.question !== null && shown.revealed)));

/** Yields the slides of a part. Its notation is the current one until the caller asks for the slide after the last. */
export function* listPartSlides(deck: Deck, part: DeckPart, report: ProgressCallback): Generator<Slide> {
  const { title, cursor, pauses, endNote } = part;
  const count = countDeckSlides(deck.parts);
  let number = countDeckSlides(deck.parts.slice(0, deck.parts.indexOf(part)));
  const lastNumber = number + countDeckSlides([part]);
  const outerNotation = currentNotation();
  setCurrentNotation(part.notation);
  try {
    for (const content of part.titleSlides)
      yield {
        kind: 'title',
        ...content,
        footer: { title: content.title === deck.title ? '' : deck.title, page: `${++number} / ${count}` },
      };
    for (const pause of pauses) {
      const frame = seekToPause(cursor, pause, report);
      const privateNote = pause.stop !== null && hasPrivateNote(pause.stop) ? pause.stop.text : '';
      for (const { shown } of pause.stills) {
        const footer = { title: (++number === lastNumber && endNote) || title, page: `${number} / ${count}` };
        yield { kind: 'step', frame, shown, view: pause.view, footer, progress: number / count, privateNote };
        report('Drawing', number, count);
      }
    }
  } finally {
    setCurrentNotation(outerNotation);
  }
}

export function* drawDeck(
  deck: Deck,
  { theme, isBoardOnly = false }: Pick<SlidesOptions, 'theme' | 'isBoardOnly'>,
  report: ProgressCallback,
): Generator<VectorImage> {
  for (const part of deck.parts)
    for (const slide of listPartSlides(deck, part, report))
      yield slide.kind === 'title'
        ? drawTitleSlide(slide, theme, slide.footer)
        : drawLectureSlide(slide.frame, slide.shown, { ...slide, theme, isBoardOnly });
}
