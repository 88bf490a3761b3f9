// Writes images as files: one image, a PDF, or a ZIP.
import { Zip, ZipDeflate, ZipPassThrough } from 'fflate';
import { toSvg } from '../../../core/view/drawing/to-svg.ts';
import type { ExportedFile, ImageExportJob } from './export-types.ts';
import { makeCanvas, paintImage } from '../../../runtime/paint-shapes.ts';
import type { VectorImage } from '../../../core/view/drawing/shapes.ts';

/** Browsers limit the size of a canvas, so a long diagram gets a lower resolution. */
const MAX_PNG_HEIGHT_PIXELS = 16_000;

export async function exportImageFile({ as, scale: wantedScale, pages }: ImageExportJob): Promise<ExportedFile> {
  const picture = pages[0]!;
  const scale = Math.min(wantedScale, MAX_PNG_HEIGHT_PIXELS / picture.height);
  if (as === 'pdf') return { file: await encodePdf(picture.title, pages), extension: '.pdf', note: '' };
  if (as !== 'tikz') return { file: await encodeImage(picture, as, scale), extension: `.${as}`, note: '' };
  const { toTikz } = await import('../../../core/print/to-tikz.ts');
  return { file: new Blob([toTikz(...pages)], { type: 'application/x-tex' }), extension: '.tex', note: '' };
}

export const encodePdf = async (title: string, pages: Iterable<VectorImage>, showsAnswers = false): Promise<Blob> =>
  (await import('../../../runtime/pdf/browser-pdf.ts')).createImagesPdf(title, pages, showsAnswers);

export async function encodeImage(picture: VectorImage, as: 'svg' | 'png', scale: number): Promise<Blob> {
  if (as === 'svg') return new Blob([toSvg(picture)], { type: 'image/svg+xml' });
  const { canvas, context } = makeCanvas(Math.round(picture.width * scale), Math.round(picture.height * scale));
  paintImage(context, picture, scale);
  return canvas.convertToBlob({ type: 'image/png' });
}

/** Writes a ZIP of numbered images. It streams, so that the images are never all in memory at once. */
export class ImageZipWriter {
  private readonly style: { readonly digits: number; readonly as: 'svg' | 'png'; readonly scale: number };
  private written = 0;
  private readonly chunks: Blob[] = [];
  private readonly zip = new Zip((error, data) => {
    if (error !== null) throw error;
    this.chunks.push(new Blob([data as Uint8Array<ArrayBuffer>]));
  });

  constructor(count: number, as: 'svg' | 'png', scale: number) {
    this.style = { digits: String(count).length, as, scale };
  }

  /** Returns the name of the image's file. */
  async addImage(image: VectorImage, suffix = ''): Promise<string> {
    const { digits, as, scale } = this.style;
    const name = `${String(++this.written).padStart(digits, '0')}${suffix}.${as}`;
    this.add(name, new Uint8Array(await (await encodeImage(image, as, scale)).arrayBuffer()), as === 'svg');
    return name;
  }

  add(name: string, bytes: Uint8Array, compress: boolean): void {
    const entry = compress ? new ZipDeflate(name, { level: 6 }) : new ZipPassThrough(name);
    // A fixed timestamp makes the archive reproducible.
    entry.mtime = '1980-01-01T12:00:00';
    this.zip.add(entry);
    entry.push(bytes, true);
  }

  end(): Blob {
    this.zip.end();
    return new Blob(this.chunks, { type: 'application/zip' });
  }
}
