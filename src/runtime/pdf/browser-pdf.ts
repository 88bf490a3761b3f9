// Creates PDF files in a worker. Import this module on demand, because it loads the PDF library. The standalone page is built with
// browser-pdf-unavailable.ts in its place.
import type { PrintDocument } from '../../core/print/document.ts';
import { UserFacingError } from '../host/rejected-error.ts';
import { writeDocumentPdf } from './document-pdf.ts';
import { writeImagesPdf } from './pdf-file.ts';
import type { PdfFonts, TextBitmap } from './pdf-text.ts';
import type { VectorImage } from '../../core/view/drawing/shapes.ts';

export const createDocumentPdf = async (document: PrintDocument): Promise<Blob> => writeDocumentPdf(document, await loadFonts());

export const createImagesPdf = async (title: string, images: Iterable<VectorImage>, showsAnswers = false): Promise<Blob> =>
  writeImagesPdf(title, images, await loadFonts(), showsAnswers);

async function loadFonts(): Promise<PdfFonts> {
  const [regular, bold, mono] = await Promise.all([
    fetchFont(new URL('../../../node_modules/dejavu-fonts-ttf/ttf/DejaVuSansCondensed.ttf', import.meta.url)),
    fetchFont(new URL('../../../node_modules/dejavu-fonts-ttf/ttf/DejaVuSansCondensed-Bold.ttf', import.meta.url)),
    fetchFont(new URL('../../../node_modules/dejavu-fonts-ttf/ttf/DejaVuSansMono.ttf', import.meta.url)),
  ]);
  return { regular, bold, mono, ...(typeof OffscreenCanvas === 'undefined' ? {} : { rasterizeText, canRasterize, measureText }) };
}

async function fetchFont(url: URL): Promise<Uint8Array> {
  const response = await fetch(url).catch(() => null);
  if (response?.ok !== true) throw new UserFacingError('The fonts for the PDF could not be loaded. Check the network connection.');
  return new Uint8Array(await response.arrayBuffer());
}

const BITMAP_FONT_PIXELS = 128;
const [ASCENT, DESCENT] = [1.1, 0.4];

function makeTextContext(width: number, bold: boolean): OffscreenCanvasRenderingContext2D {
  const context = new OffscreenCanvas(width, Math.round(BITMAP_FONT_PIXELS * (ASCENT + DESCENT))).getContext('2d')!;
  context.font = `${bold ? 700 : 400} ${BITMAP_FONT_PIXELS}px sans-serif`;
  return context;
}

const measureText = (text: string, bold: boolean): number => makeTextContext(1, bold).measureText(text).width / BITMAP_FONT_PIXELS;

function rasterizeText(text: string, bold: boolean, color = '#000000'): TextBitmap {
  const width = Math.max(1, Math.ceil(measureText(text, bold) * BITMAP_FONT_PIXELS));
  const context = makeTextContext(width, bold);
  context.fillStyle = color;
  context.fillText(text, 0, BITMAP_FONT_PIXELS * ASCENT);
  const { data, height } = context.getImageData(0, 0, width, context.canvas.height);
  return { rgba: data, pixelWidth: width, pixelHeight: height, width: width / BITMAP_FONT_PIXELS, ascent: ASCENT };
}

/** No font has a glyph for this noncharacter, so it shows the browser's replacement glyph. */
const NONCHARACTER = '\u{10ffff}';
const hasGlyphByCharacter = new Map<string, boolean>();

function canRasterize(character: string): boolean {
  if (!hasGlyphByCharacter.has(character)) {
    const [own, replacement] = [rasterizeText(character, false).rgba, rasterizeText(NONCHARACTER, false).rgba];
    hasGlyphByCharacter.set(character, own.length !== replacement.length || own.some((value, i) => value !== replacement[i]));
  }
  return hasGlyphByCharacter.get(character)!;
}
