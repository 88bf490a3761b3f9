import { drawFrameImage } from '../../../core/view/drawing/frame-image.ts';
import { toSvg, type VectorImage } from '../../../core/view/drawing/to-svg.ts';
import type { ExportedFile, ImageExportJob } from './export-types.ts';
import { makeCanvas, paintImage } from './paint-shapes.ts';

export async function exportImageFile(job: ImageExportJob, title: string): Promise<ExportedFile> {
  const { as, scale, frame, t, theme, log, logFromStart } = job;
  const picture = drawFrameImage(frame, { title, theme, log, t, logFromStart });
  return { file: await encodeImage(picture, as, scale), extension: `.${as}`, note: '' };
}

export async function encodeImage(picture: VectorImage, as: 'svg' | 'png', scale: number): Promise<Blob> {
  if (as === 'svg') return new Blob([toSvg(picture)], { type: 'image/svg+xml' });
  return rasterizeImage(picture, scale).canvas.convertToBlob({ type: 'image/png' });
}

export function rasterizeImage(picture: VectorImage, scale: number): ReturnType<typeof makeCanvas> {
  const target = makeCanvas(Math.round(picture.width * scale), Math.round(picture.height * scale));
  paintImage(target.context, picture, scale);
  return target;
}
