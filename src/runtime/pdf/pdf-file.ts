// A PDF file with vector graphics and searchable text, written with PDFKit.
import { encode } from 'fast-png';
import { flattenShapes } from '../../core/print/flatten-shapes.ts';
import { splitByColor, type PathShape, type RectShape, type TextShape, type VectorImage } from '../../core/view/drawing/shapes.ts';
import { ANCHOR_SHARES } from '../../core/view/drawing/text-width.ts';
import { shapePathData } from '../../core/view/drawing/to-svg.ts';
import { expandPng } from './expand-png.ts';
import { ANSWERS_KEYWORD, PDF_CREATOR } from './pdf-info.ts';
import { PdfTypesetter, SearchableDocument, type PdfFonts } from './pdf-text.ts';

/** A small file can hold a huge image. */
const MAX_EXPANDED_PIXELS = 25_000_000;

/** Writes one page for each image, of exactly the image's size. */
export function writeImagesPdf(title: string, images: Iterable<VectorImage>, fonts: PdfFonts, showsAnswers = false): Promise<Blob> {
  const file = new PdfFile(title, fonts, showsAnswers ? ANSWERS_KEYWORD : null);
  for (const image of images) {
    file.addPage(image.width, image.height);
    file.drawImage(image, 0, 0, 1);
  }
  return file.finish();
}

const decodeDataUrl = (url: string): Uint8Array => Uint8Array.from(atob(url.slice(url.indexOf(',') + 1)), (byte) => byte.charCodeAt(0));

interface PdfBitmap {
  readonly width: number;
  readonly height: number;
  readonly draw: (left: number, top: number, scale: number) => void;
}

export class PdfFile {
  readonly text: PdfTypesetter;
  readonly #pdf: SearchableDocument;

  constructor(title: string, fonts: PdfFonts, keyword: string | null = null) {
    // An empty font name keeps PDFKit from loading Helvetica, which is not bundled.
    const info = { Title: title, Creator: PDF_CREATOR, ...(keyword !== null && { Keywords: keyword }) };
    this.#pdf = new SearchableDocument({ autoFirstPage: false, font: '', pdfVersion: '1.7', displayTitle: true, info });
    this.text = new PdfTypesetter(this.#pdf, fonts);
  }

  /** The size is in points. */
  addPage(width: number, height: number): void {
    this.#pdf.addPage({ size: [width, height], margin: 0 });
  }

  drawImage({ shapes }: Pick<VectorImage, 'shapes'>, left: number, top: number, imageScale: number): void {
    const pdf = this.#pdf;
    for (const { shape, x, y, scale, opacity, clip } of flattenShapes(shapes, imageScale)) {
      pdf.save();
      if (clip !== undefined) pdf.rect(left + clip.x, top + clip.y, clip.w, clip.h).clip();
      pdf.transform(scale, 0, 0, scale, left + x, top + y);
      if (shape.kind === 'text') this.#drawText(shape, opacity);
      else this.#drawPath(shape, opacity * (shape.opacity ?? 1));
      pdf.restore();
    }
  }

  /** Returns null unless the data URL holds a PNG or JPEG image that can be embedded. Its size is in pixels. */
  openBitmap(dataUrl: string): PdfBitmap | null {
    const pdf = this.#pdf;
    if (!dataUrl.startsWith('data:')) return null;
    try {
      const { orientation = 1, image: png, ...stored } = pdf.openImage(dataUrl);
      const [width, height] = orientation > 4 ? [stored.height, stored.width] : [stored.width, stored.height];
      // PDFKit misreads some of the PNGs that are interlaced or have a transparent color, so it gets all of them as plain RGBA.
      const needsExpanding = png && (png.interlaceMethod !== 0 || Object.keys(png.transparency).length > 0);
      if (needsExpanding && (width * height > MAX_EXPANDED_PIXELS || (png.interlaceMethod !== 0 && png.bits < 8))) return null;
      const source = needsExpanding ? encode(expandPng(decodeDataUrl(dataUrl))).slice().buffer : dataUrl;
      const draw = (left: number, top: number, scale: number): void => void pdf.image(source, left, top, { width: width * scale });
      return { width, height, draw };
    } catch {
      return null;
    }
  }

  finish(): Promise<Blob> {
    const chunks: Uint8Array<ArrayBuffer>[] = [];
    return new Promise((resolve, reject) => {
      this.#pdf.on('data', (chunk: Uint8Array<ArrayBuffer>) => chunks.push(chunk));
      this.#pdf.on('end', () => resolve(new Blob(chunks, { type: 'application/pdf' })));
      this.#pdf.on('error', reject);
      this.#pdf.end();
    });
  }

  #drawText(shape: TextShape, opacity: number): void {
    const { text, x, y, size, weight = 400, anchor = 'start', halo, maxWidth = Infinity } = shape;
    const bold = weight >= 600;
    const width = anchor === 'start' && halo === undefined && maxWidth === Infinity ? 0 : this.text.measure([{ text, bold }], size);
    if (width > maxWidth) this.#pdf.scale(maxWidth / width, 1, { origin: [x, y] });
    let left = x - width * ANCHOR_SHARES[anchor];
    if (opacity < 1) this.#pdf.fillOpacity(opacity);
    // The halo is a rectangle, because outlined text would appear twice in searches.
    if (halo !== undefined) this.#pdf.rect(left - size * 0.1, y - size * 0.8, width + size * 0.2, size).fill(halo);
    for (const part of splitByColor(shape)) left = this.text.draw([{ text: part.text, bold }], left, y, size, part.fill);
  }

  #drawPath(shape: PathShape | RectShape, opacity: number): void {
    const pdf = this.#pdf;
    const { fill, stroke, width = 1, dash = [], round = false } = shape;
    if (opacity < 1) pdf.fillOpacity(opacity).strokeOpacity(opacity);
    if (fill !== undefined) pdf.fillColor(fill);
    if (stroke !== undefined) pdf.strokeColor(stroke).lineWidth(width);
    if (round) pdf.lineCap('round').lineJoin('round');
    if (dash.length > 0) pdf.addContent(`[${dash.map((length) => length.toFixed(2)).join(' ')}] 0 d`);
    pdf.path(shapePathData(shape));
    if (stroke === undefined) pdf.fill();
    else if (fill === undefined) pdf.stroke();
    else pdf.fillAndStroke();
  }
}
