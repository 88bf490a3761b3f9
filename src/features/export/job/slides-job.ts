// Exports the steps of a run, or of all parts of a lecture, as slides.
import { currentNotation } from '../../../base/index.ts';
import type { VectorImage } from '../../../core/view/drawing/shapes.ts';
import type { ProgressCallback, RunCursor } from '../../../runtime/traces/trace-operations.ts';
import type { DeckJob, ExportedFile, LectureSlidesJob, SlidesOptions } from './export-types.ts';
import { encodeImage, encodePdf, ImageZipWriter } from './image-job.ts';
import { listPauses } from './lecture-pauses.ts';
import { planLectureDeck } from './plan-deck.ts';
import { countDeckSlides, drawDeck, showsAnswers, toRunDeck, type Deck } from './slide-deck.ts';

/** Scale factor for rasterized slides, high enough for projectors and print. */
const RASTER_SCALE = 2;

export function exportLectureSlides(
  job: LectureSlidesJob,
  title: string,
  cursor: RunCursor,
  report: ProgressCallback,
): Promise<ExportedFile> {
  const { source, audience, endNote = '' } = job;
  const pauses = listPauses(source, cursor, audience);
  return writeDeck(toRunDeck({ title, cursor, notation: currentNotation(), pauses, endNote, titleSlides: [] }, audience), job, report);
}

export function exportDeck(job: DeckJob, report: ProgressCallback): Promise<ExportedFile> {
  const hasTitleSlides = job.isBoardOnly !== true || job.as === 'pptx';
  const parts = job.lecture.parts.map((text, i) => ({ name: `Part ${i + 1}`, text }));
  return writeDeck(planLectureDeck(job.lecture.title, parts, { ...job, hasTitleSlides }, report), job, report);
}

async function writeDeck(deck: Deck, options: SlidesOptions, report: ProgressCallback): Promise<ExportedFile> {
  const { as } = options;
  const note = deck.description;
  if (as === 'pdf')
    return { file: await encodePdf(deck.title, drawDeck(deck, options, report), showsAnswers(deck)), extension: '.pdf', note };
  if (as === 'pptx') {
    const { writePptx } = await import('./pptx/write-pptx.ts');
    const encodePng = (image: VectorImage): Promise<Blob> => encodeImage(image, 'png', RASTER_SCALE);
    return { file: await writePptx(deck, options, encodePng, report), extension: '.pptx', note };
  }
  const zip = new ImageZipWriter(countDeckSlides(deck.parts), as, RASTER_SCALE);
  for (const slide of drawDeck(deck, options, report)) await zip.addImage(slide);
  return { file: zip.end(), extension: '.zip', note };
}
