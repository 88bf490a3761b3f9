import { pluralize } from '../../../base/format.ts';
import type { ProgressCallback, RunCursor } from '../../../runtime/engines/engine.ts';
import { makeLectureFreezeFrames } from '../model/video-timing.ts';
import { drawLectureSlide } from '../../../core/view/drawing/cue-slide.ts';
import type { VectorImage } from '../../../core/view/drawing/to-svg.ts';
import type { ExportedFile, LectureSlidesJob } from './export-types.ts';
import { UserFacingError } from '../../../runtime/host/rejected-error.ts';
import { PdfFile } from './pdf.ts';
import { rasterizeImage, encodeImage } from './image-job.ts';
import { ZipWriter } from './zip-file.ts';

const SIZE = { width: 1280, height: 720 } as const;
/** Scale factor for rasterized slides, high enough for projectors and print. */
const SCALE = 2;

/** Collects slides into a PDF or ZIP file. */
interface SlideWriter {
  readonly extension: string;
  add(picture: VectorImage, number: string): void | Promise<void>;
  end(): Blob;
}

export async function exportLectureSlides(
  { as, theme, cues }: LectureSlidesJob,
  title: string,
  walk: RunCursor,
  report: ProgressCallback,
): Promise<ExportedFile> {
  if (cues.length === 0) throw new UserFacingError('This run has no cues. B makes one of the moment that is shown.');
  const count = cues.reduce((sum, cue) => sum + makeLectureFreezeFrames(cue).length, 0);
  const writer = as === 'pdf' ? makePdfWriter(title) : makeZipWriter(as);
  let slideNumber = 0;
  for (const cue of cues) {
    walk.to(cue.event, report);
    const frame = walk.frame();
    for (const { shown } of makeLectureFreezeFrames(cue)) {
      slideNumber++;
      await writer.add(drawLectureSlide(frame, shown, { ...SIZE, theme }), String(slideNumber).padStart(String(count).length, '0'));
      report('Drawing', slideNumber, count);
    }
  }
  const note = `${pluralize(count, 'slide')} from ${pluralize(cues.length, 'cue')}.`;
  return { file: writer.end(), extension: writer.extension, note };
}

function makePdfWriter(title: string): SlideWriter {
  const pdf = new PdfFile(title);
  return {
    extension: '.pdf',
    add(picture) {
      const { canvas, context } = rasterizeImage(picture, SCALE);
      pdf.add(context.getImageData(0, 0, canvas.width, canvas.height), SIZE.width, SIZE.height);
    },
    end: () => pdf.end(),
  };
}

function makeZipWriter(as: 'svg' | 'png'): SlideWriter {
  const zip = new ZipWriter();
  return {
    extension: '.zip',
    async add(picture, number) {
      const file = await encodeImage(picture, as, SCALE);
      zip.add(`${number}.${as}`, new Uint8Array(await file.arrayBuffer()), as === 'svg');
    },
    end: () => zip.end(),
  };
}
