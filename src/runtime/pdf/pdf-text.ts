// Measures and draws single lines of text in a PDF, with font fallback and right-to-left scripts. DejaVu covers Latin, Greek, Cyrillic,
// Arabic and Hebrew. Other scripts come from the user's system.
import createBidi from 'bidi-js';
import { encode } from 'fast-png';
import { create as openFont, type Font } from 'fontkit';
import PDFDocument from 'pdfkit';
import { codePointRowsOf } from '../../core/print/code-point.ts';
import type { PrintSpan } from '../../core/print/document.ts';

type PdfFontStyle = 'regular' | 'bold' | 'mono';

export interface SystemFont {
  readonly bytes: Uint8Array;
  /** Selects the font if the file is a collection. */
  readonly postscriptName?: string;
}

/** Text as pixels. `width` and `ascent` are multiples of the font size. */
export interface TextBitmap {
  readonly rgba: Uint8ClampedArray;
  readonly pixelWidth: number;
  readonly pixelHeight: number;
  readonly width: number;
  readonly ascent: number;
}

export interface PdfFonts extends Readonly<Record<PdfFontStyle, Uint8Array>> {
  /** Finds a font for a character that DejaVu lacks. Only the CLI can read font files. */
  readonly findSystemFont?: (codePoint: number) => SystemFont | null;
  /** Draws text that no font covers. An emoji keeps its own colors. Only browsers have a canvas. */
  readonly rasterizeText?: (text: string, bold: boolean, color: string) => TextBitmap;
  /** Whether `rasterizeText` has a glyph for the character. By default, it has one for all. */
  readonly canRasterize?: (character: string) => boolean;
  /** Measures the text that `rasterizeText` draws, in multiples of the font size. */
  readonly measureText?: (text: string, bold: boolean) => number;
}

const bidi = createBidi();
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;
const CONTROL_CHARACTERS = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}]/gu;
/** These characters are part of the preceding character, so they use its font. */
const ATTACHED = /^[\p{Variation_Selector}\p{Join_Control}]/u;
/** Text with an emoji needs a color image. Other text is a mask with one bit per pixel, which is much smaller. */
const EMOJI = /[\p{Extended_Pictographic}\p{Emoji_Presentation}]/u;
/** One character, or an emoji with its skin tone and the emoji that are joined to it. */
const CLUSTERS = /\p{Extended_Pictographic}(?:\p{Emoji_Modifier}|\ufe0f|\u200d\p{Extended_Pictographic})+|./gsu;

/** Text in one font and direction. The font is null if no font has the characters. */
interface TextRun {
  text: string;
  readonly span: PrintSpan;
  readonly font: string | null;
  /** The embedding level of the Unicode bidirectional algorithm. Odd levels run from right to left. */
  readonly level: number;
}

interface EmbeddedBitmap extends Omit<TextBitmap, 'rgba'> {
  readonly image: OpenedImage;
}

export class PdfTypesetter {
  readonly #pdf: SearchableDocument;
  readonly #sources: PdfFonts;
  readonly #fonts = new Map<string, Font>();
  readonly #missing = new Set<number>();
  /** The embedded bitmaps by color, weight and text, because a footer repeats on every page. */
  readonly #bitmaps = new Map<string, EmbeddedBitmap>();

  constructor(pdf: SearchableDocument, fonts: PdfFonts) {
    this.#pdf = pdf;
    this.#sources = fonts;
    for (const style of ['regular', 'bold', 'mono'] as const) this.#register(style, fonts[style]);
  }

  measure(spans: readonly PrintSpan[], size: number): number {
    return this.#splitRuns(spans).reduce((sum, run) => sum + this.#runWidth(run, size), 0);
  }

  /** Draws a line that starts at `x`, with its baseline at `y`. Returns where it ends. */
  draw(spans: readonly PrintSpan[], x: number, y: number, size: number, color: string): number {
    let left = x;
    for (const run of inVisualOrder(this.#splitRuns(spans))) {
      const width = this.#runWidth(run, size);
      if (run.font === null) this.#drawWithoutFont(run, left, y, size, color);
      else {
        // A list of features makes PDFKit shape the whole run instead of each word, which keeps right-to-left words in order.
        const options = { oblique: run.span.italic ?? false, ...(run.level % 2 === 1 && { features: [] }) };
        this.#pdf.fillColor(color).text(shapedText(run), left, y, { lineBreak: false, baseline: 'alphabetic', ...options });
      }
      left += width;
    }
    return left;
  }

  #register(name: string, bytes: Uint8Array, postscriptName?: string): void {
    this.#fonts.set(name, openFont(bytes, postscriptName));
    this.#pdf.registerFont(name, bytes as Buffer, postscriptName);
  }

  #findFont(codePoint: number, { bold, code }: PrintSpan): string | null {
    const preferred = code === true ? 'mono' : bold === true ? 'bold' : 'regular';
    if (this.#fonts.get(preferred)!.hasGlyphForCodePoint(codePoint)) return preferred;
    for (const [name, font] of this.#fonts) if (font.hasGlyphForCodePoint(codePoint)) return name;
    if (this.#missing.has(codePoint)) return null;
    this.#missing.add(codePoint);
    const found = this.#sources.findSystemFont?.(codePoint) ?? null;
    if (found === null) return null;
    const name = `system-${this.#fonts.size}`;
    this.#register(name, found.bytes, found.postscriptName);
    return name;
  }

  /** A sequence of emoji is one picture, so a font that lacks one of them draws none. */
  #findClusterFont(cluster: string, span: PrintSpan): string | null {
    const font = this.#findFont(cluster.codePointAt(0)!, span);
    if (font === null || cluster.length === 1) return font;
    const isDrawn = (character: string): boolean => ATTACHED.test(character) || this.#findFont(character.codePointAt(0)!, span) === font;
    return [...cluster].every(isDrawn) ? font : null;
  }

  #splitRuns(spans: readonly PrintSpan[]): TextRun[] {
    const texts = spans.map(({ text }) => text.replaceAll(CONTROL_CHARACTERS, ' '));
    const line = texts.join('');
    const levels = RIGHT_TO_LEFT.test(line) ? bidi.getEmbeddingLevels(line).levels : null;
    const runs: TextRun[] = [];
    let offset = 0;
    for (const [i, span] of spans.entries())
      for (const cluster of texts[i]!.match(CLUSTERS) ?? []) {
        const last = runs.at(-1);
        const level = levels?.[offset] ?? 0;
        const font = last !== undefined && ATTACHED.test(cluster) ? last.font : this.#findClusterFont(cluster, span);
        if (last?.span === span && last.font === font && last.level === level) last.text += cluster;
        else runs.push({ text: cluster, span, font, level });
        offset += cluster.length;
      }
    return runs;
  }

  /** Also selects the run's font. */
  #runWidth({ text, font, span }: TextRun, size: number): number {
    this.#pdf.font(font ?? 'regular').fontSize(size);
    if (font !== null) return this.#pdf.widthOfString(text);
    return size * (this.#canRasterize(text) ? this.#sources.measureText!(text, span.bold === true) : [...text].length);
  }

  #canRasterize(text: string): boolean {
    const { rasterizeText, canRasterize = () => true } = this.#sources;
    return rasterizeText !== undefined && [...text].every((character) => ATTACHED.test(character) || canRasterize(character));
  }

  /** Draws a bitmap, or else the code points. The run is searchable in both cases. */
  #drawWithoutFont(run: TextRun, x: number, y: number, size: number, color: string): void {
    const { text, span } = run;
    const pdf = this.#pdf;
    pdf.save().fillColor(color);
    if (!this.#canRasterize(text))
      for (const [i, character] of [...text].entries()) this.#drawCodePoint(character, x + i * size, y, size, color);
    else if (EMOJI.test(text)) {
      const { image, width, ascent } = this.#embedBitmap(text, span.bold === true, color);
      pdf.image(image as unknown as Buffer, x, y - ascent * size, { width: width * size });
    } else {
      const bitmap = this.#sources.rasterizeText!(text, span.bold === true, color);
      const pixel = (bitmap.width * size) / bitmap.pixelWidth;
      pdf.save().transform(pixel, 0, 0, pixel, x, y - bitmap.ascent * size);
      paintMask(pdf, bitmap);
      pdf.restore();
    }
    // Rendering mode 3 makes text invisible.
    pdf.addContent('3 Tr');
    const stretch = { horizontalScaling: Math.round((100 * this.#runWidth(run, size)) / pdf.widthOfString(text)) };
    pdf.withActualText(text, () => pdf.text(text, x, y, { lineBreak: false, baseline: 'alphabetic', ...stretch }));
    pdf.restore();
  }

  #embedBitmap(text: string, bold: boolean, color: string): EmbeddedBitmap {
    const key = `${color} ${bold} ${text}`;
    if (!this.#bitmaps.has(key)) {
      const { rgba, ...size } = this.#sources.rasterizeText!(text, bold, color);
      const png = encode({ width: size.pixelWidth, height: size.pixelHeight, data: rgba });
      this.#bitmaps.set(key, { ...size, image: this.#pdf.openImage(png.slice().buffer) });
    }
    return this.#bitmaps.get(key)!;
  }

  /** Draws a character that no font has as its code point in a box. The digits are paths, so text search does not find them. */
  #drawCodePoint(character: string, x: number, y: number, size: number, color: string): void {
    const pdf = this.#pdf;
    const font = this.#fonts.get('mono')!;
    // One unit is the font size, and the y axis points up.
    pdf.save().transform(size, 0, 0, -size, x, y);
    pdf.rect(0.04, -0.14, 0.92, 0.98).lineWidth(0.04).stroke(color);
    for (const [row, digits] of codePointRowsOf(character).entries())
      for (const [column, digit] of [...digits].entries()) {
        const { path, advanceWidth } = font.glyphForCodePoint(digit.codePointAt(0)!);
        const width = 0.76 / digits.length;
        pdf.save().transform(width / advanceWidth, 0, 0, 0.5 / font.unitsPerEm, 0.12 + column * width, 0.39 - 0.44 * row);
        pdf.path(path.toSVG()).fill(color);
        pdf.restore();
      }
    pdf.restore();
  }
}

/** Paints the bitmap's opaque pixels in the fill color, as an inline image mask. One unit is one pixel. */
function paintMask(pdf: SearchableDocument, { rgba, pixelWidth, pixelHeight }: TextBitmap): void {
  const rows = Array.from({ length: pixelHeight }, (_, y) => {
    const isBlank = (x: number): number => Number(x >= pixelWidth || rgba[(y * pixelWidth + x) * 4 + 3]! < 128);
    const digit = (x: number): string => (isBlank(x) * 8 + isBlank(x + 1) * 4 + isBlank(x + 2) * 2 + isBlank(x + 3)).toString(16);
    return Array.from({ length: 2 * Math.ceil(pixelWidth / 8) }, (_, i) => digit(4 * i)).join('');
  });
  pdf.transform(pixelWidth, 0, 0, -pixelHeight, 0, pixelHeight);
  pdf.addContent(`BI /W ${pixelWidth} /H ${pixelHeight} /IM true /F /AHx ID\n${rows.join('\n')}>\nEI`);
}

/** Fontkit reverses text in a right-to-left script, but it neither mirrors brackets nor reverses a run of only punctuation. */
function shapedText({ text, level }: TextRun): string {
  if (level % 2 === 0) return text;
  const characters = [...text].map((c) => bidi.getMirroredCharacter(c) ?? c);
  return (RIGHT_TO_LEFT.test(text) ? characters : characters.toReversed()).join('');
}

/** Rule L2 of the bidirectional algorithm: from the highest level down, reverses each sequence of runs at that level or higher. */
function inVisualOrder(runs: readonly TextRun[]): readonly TextRun[] {
  let ordered = runs;
  for (let level = runs.reduce((most, run) => Math.max(most, run.level), 0); level > 0; level--) {
    const next: TextRun[] = [];
    let start = 0;
    for (const run of ordered) {
      if (run.level >= level) next.splice(start, 0, run);
      else start = next.push(run);
    }
    ordered = next;
  }
  return ordered;
}

interface OpenedImage {
  readonly width: number;
  readonly height: number;
  /** The EXIF orientation of a JPEG. From 5 on, the stored rows are displayed as columns. */
  readonly orientation?: number;
  /** The header of a PNG that is not embedded yet. */
  readonly image?: { readonly bits: number; readonly interlaceMethod: number; readonly transparency: object } | null;
}

/** A PDFKit document that can attach the actual text to glyphs that do not identify their characters. */
export class SearchableDocument extends PDFDocument {
  #actualText: string | null = null;
  /** The type definitions lack this documented method. `image` accepts its result. */
  declare openImage: (source: string | ArrayBuffer) => OpenedImage;

  /** Readers search and copy `text` in place of the glyphs that `draw` writes. */
  withActualText(text: string, draw: () => void): void {
    this.#actualText = text;
    draw();
    this.#actualText = null;
  }

  // The marks must be inside the text object. Outside it, PDFKit has restored the font and coordinates, and Poppler drops the text.
  override addContent(data: string): this {
    const actual = this.#actualText;
    if (actual !== null && data === 'ET') this.endMarkedContent();
    super.addContent(data);
    if (actual !== null && data === 'BT') this.markContent('Span', { actual });
    return this;
  }
}
