// Exports a single image as SVG or PNG.
import { drawFrameImage, type FrameImageOptions } from '../../../core/view/drawing/frame-image.ts';
import { toSvg, type VectorImage } from '../../../core/view/drawing/to-svg.ts';
import type { ImageExportJob } from './export-types.ts';
import { makeCanvas, paintImage } from './paint-shapes.ts';
import type { ExportedFile } from './text-job.ts';

export async function exportImageFile(
  { as, scale, frame, t, theme, log, logFromStart }: ImageExportJob,
  title: string,
): Promise<ExportedFile> {
  const options: FrameImageOptions = { title, theme, log, t, logFromStart };
  return { file: await encodeImage(drawFrameImage(frame, options), as, scale), extension: `.${as}`, note: '' };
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
