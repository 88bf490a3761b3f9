// Exports a run's steps and bookmarks as slides.
import { drawLectureSlide } from '../../../core/view/board/draw-slide.ts';
import type { VectorImage } from '../../../core/view/drawing/shapes.ts';
import type { ProgressCallback, RunCursor } from '../../../runtime/traces/trace-operations.ts';
import { describeSlides } from '../model/export-plan.ts';
import type { ExportedFile, LectureSlidesJob } from './export-types.ts';
import { encodePdf, ImageZipWriter } from './image-job.ts';
import { listPauses, seekToPause } from './lecture-pauses.ts';

/** Scale factor for rasterized slides, high enough for projectors and print. */
const RASTER_SCALE = 2;

export async function exportLectureSlides(
  { as, theme, source, audience, isBoardOnly = false, endNote }: LectureSlidesJob,
  title: string,
  cursor: RunCursor,
  report: ProgressCallback,
): Promise<ExportedFile> {
  const pauses = listPauses(source, cursor, audience);
  const count = pauses.reduce((sum, pause) => sum + pause.stills.length, 0);
  function* drawSlides(): Generator<VectorImage> {
    let drawn = 0;
    for (const pause of pauses)
      for (const { shown } of pause.stills) {
        const footer = { title: (drawn + 1 === count && endNote) || title, page: `${drawn + 1} / ${count}` };
        yield drawLectureSlide(seekToPause(cursor, pause, report), shown, {
          theme,
          view: pause.view,
          footer,
          progress: (drawn + 1) / count,
          isBoardOnly,
        });
        report('Drawing', ++drawn, count);
      }
  }
  const note = `${describeSlides({ items: pauses, isComplete: true }, audience)} ${endNote ?? ''}`.trimEnd();
  const showsAnswers = pauses.some(({ stills }) => stills.some(({ shown }) => shown.question !== null && shown.revealed));
  if (as === 'pdf') return { file: await encodePdf(title, drawSlides(), showsAnswers), extension: '.pdf', note };
  const zip = new ImageZipWriter(count, as, RASTER_SCALE);
  for (const slide of drawSlides()) await zip.addImage(slide);
  return { file: zip.end(), extension: '.zip', note };
}
