// Lays out a print document and writes it as a PDF. Blocks become rows of known height, which are then divided into pages.
import {
  boldText,
  columnFractions,
  figureScale,
  listMarker,
  optionLabel,
  pageLabel,
  paperSize,
  toSpans,
  PAGE_MARGIN,
  SIDE_FIGURE_GAP,
  type PrintBlock,
  type PrintDocument,
  type PrintText,
  type PrintSpan,
} from '../../core/print/document.ts';
import { PRINT_COLORS } from '../../core/print/figure-style.ts';
import { lineShape, rectShape, type ImageShape } from '../../core/view/drawing/shapes.ts';
import { truncateToWidth } from '../../core/view/drawing/text-width.ts';
import { PdfFile } from './pdf-file.ts';
import { EXAM_KEYWORD } from './pdf-info.ts';
import type { PdfFonts } from './pdf-text.ts';

const TEXT_SIZE = 10.5;
const COMPACT_TEXT_SIZE = 9;
const MARGIN_TEXT_SIZE = 8.5;
const HEADING_SCALES = [1.55, 1.2, 1];
const LINE_SPACING = 1.35;
const BLOCK_GAP = 6;
const POINTS_PER_PIXEL = 0.75;
const MAX_BITMAP_HEIGHT = 320;
const RULED_LINE_HEIGHT = 20;

interface Row {
  readonly height: number;
  /** Space above the row, except at the top of a page. */
  readonly gap: number;
  readonly keepWithNext: boolean;
  /** `top` is the row's distance from the top of the page. Null marks a page break. */
  readonly draw: ((top: number) => void) | null;
}

export function writeDocumentPdf(document: PrintDocument, fonts: PdfFonts): Promise<Blob> {
  const file = new PdfFile(document.title, fonts, document.isExam === true ? EXAM_KEYWORD : null);
  const { width, height } = paperSize(document);
  const layout = new BlockLayout(file, document, width - 2 * PAGE_MARGIN);
  const marginText = (text: string): string => truncateToWidth(text, MARGIN_TEXT_SIZE, width - 3 * PAGE_MARGIN);
  for (const [index, section] of document.sections.entries()) {
    const sectionRows = section.blocks.flatMap((block) => layout.rows(block));
    const pages = paginate(sectionRows, height - 2 * PAGE_MARGIN);
    for (const [i, rows] of pages.entries()) {
      file.addPage(width, height);
      file.text.draw([{ text: marginText(section.header ?? '') }], PAGE_MARGIN, PAGE_MARGIN - 16, MARGIN_TEXT_SIZE, PRINT_COLORS.ink3);
      for (const { row, top } of rows) row.draw?.(PAGE_MARGIN + top);
      const footer = [{ text: `${marginText(pageLabel(section))} ${i + 1} of ${pages.length}` }];
      const left = (width - file.text.measure(footer, MARGIN_TEXT_SIZE)) / 2;
      file.text.draw(footer, left, height - PAGE_MARGIN + 26, MARGIN_TEXT_SIZE, PRINT_COLORS.ink3);
    }
    if (document.duplex === true && pages.length % 2 === 1 && index < document.sections.length - 1) file.addPage(width, height);
  }
  return file.finish();
}

type Page = { readonly row: Row; readonly top: number }[];

function paginate(rows: readonly Row[], pageHeight: number): Page[] {
  // The height from the top of each row to the end of the rows that must stay with it.
  const needed = rows.map((row) => row.height);
  for (let i = rows.length - 2; i >= 0; i--) if (rows[i]!.keepWithNext) needed[i]! += rows[i + 1]!.gap + needed[i + 1]!;
  const pages: Page[] = [[]];
  let used = 0;
  for (const [i, row] of rows.entries()) {
    if (row.draw === null) {
      used = Infinity;
      continue;
    }
    // A group that is taller than a page also starts on a new page, so that its heading is not left behind.
    const startsGroup = rows[i - 1]?.keepWithNext !== true;
    if (pages.at(-1)!.length > 0 && used + row.gap + (startsGroup ? needed[i]! : row.height) > pageHeight) pages.push([]);
    const page = pages.at(-1)!;
    const top = page.length === 0 ? 0 : used + row.gap;
    page.push({ row, top });
    used = top + row.height;
  }
  return pages;
}

const withGap = (rows: readonly Row[], gap: number): Row[] =>
  rows.map((row, i) => (i === 0 ? { ...row, gap: Math.max(gap, row.gap) } : row));
const keptTogether = (rows: readonly Row[]): Row[] => rows.map((row, i) => (i < rows.length - 1 ? { ...row, keepWithNext: true } : row));

/** Draws several columns of rows side by side, line by line. */
function sideBySide(columns: readonly (readonly Row[])[]): Row[] {
  const longest = columns.reduce((a, b) => (b.length > a.length ? b : a), []);
  return keptTogether(longest.map((row, i) => ({ ...row, draw: (top) => columns.forEach((column) => column[i]?.draw?.(top)) })));
}

class BlockLayout {
  readonly #file: PdfFile;
  readonly #document: PrintDocument;
  readonly #width: number;
  readonly #size: number;

  constructor(file: PdfFile, document: PrintDocument, width: number) {
    this.#file = file;
    this.#document = document;
    this.#width = width;
    this.#size = document.compact === true ? COMPACT_TEXT_SIZE : TEXT_SIZE;
  }

  rows(block: PrintBlock): Row[] {
    switch (block.kind) {
      case 'heading': {
        const lines = this.#text(boldText(block.text), 0, this.#width, this.#size * HEADING_SCALES[block.level - 1]!);
        return withGap(lines, 2 * BLOCK_GAP).map((row) => ({ ...row, keepWithNext: true }));
      }
      case 'paragraph':
        return withGap(this.#text(block.text, 0, this.#width), BLOCK_GAP);
      case 'figure': {
        const { image } = block;
        const scale = figureScale(this.#document, image);
        const draw = (top: number): void => this.#file.drawImage(image, PAGE_MARGIN + (this.#width - image.width * scale) / 2, top, scale);
        return [{ height: image.height * scale, gap: BLOCK_GAP, keepWithNext: false, draw }];
      }
      case 'sideFigure': {
        const { image } = block;
        const column = new BlockLayout(this.#file, this.#document, this.#width - image.width - SIDE_FIGURE_GAP);
        const rows = block.blocks.flatMap((inner) => column.rows(inner));
        const textHeight = rows.reduce((sum, row) => sum + row.gap + row.height, 0);
        const draw = (top: number): void => this.#file.drawImage(image, PAGE_MARGIN + this.#width - image.width, top, 1);
        const figure = { height: 0, gap: BLOCK_GAP / 2, keepWithNext: true, draw };
        return keptTogether([figure, ...rows, this.#shapes(Math.max(0, image.height - textHeight), [])]);
      }
      case 'bitmap': {
        const bitmap = this.#file.openBitmap(block.dataUrl);
        if (bitmap === null) return this.rows({ kind: 'paragraph', text: block.alt });
        const scale = Math.min(POINTS_PER_PIXEL, this.#width / bitmap.width, MAX_BITMAP_HEIGHT / bitmap.height);
        return [
          { height: bitmap.height * scale, gap: BLOCK_GAP, keepWithNext: false, draw: (top) => bitmap.draw(PAGE_MARGIN, top, scale) },
        ];
      }
      case 'options': {
        const box = this.#shapes(0, [rectShape(1, this.#size - 7.5, 8, 8, 0, { stroke: PRINT_COLORS.ink, width: 0.6 })]);
        return block.options.flatMap((option, i) =>
          withGap(sideBySide([this.#text(option, 35, this.#width - 35), this.#text(optionLabel(i), 15, Infinity), [box]]), 3),
        );
      }
      case 'list':
        return block.items.flatMap((item, i) =>
          withGap(sideBySide([this.#text(item, 20, this.#width - 20), this.#text(listMarker(block.start, i), 2, Infinity)]), 3),
        );
      case 'table': {
        const edges = [0];
        for (const fraction of columnFractions(block)) edges.push(edges.at(-1)! + fraction * this.#width);
        const rows = block.rows.flatMap((row, i) => {
          const cells = row.map((cell, k) => this.#text(i === 0 ? boldText(cell) : cell, edges[k]!, edges[k + 1]! - edges[k]! - 6));
          return keptTogether([...sideBySide(cells), this.#shapes(4, [rule(0, this.#width, 2)])]);
        });
        return withGap(rows, BLOCK_GAP);
      }
      case 'answerSpace':
        return Array.from({ length: block.lines }, (_, i) => this.#blanks([i === 0 ? (block.label ?? '') : '']));
      case 'fields':
        return [{ ...this.#blanks(block.labels), gap: BLOCK_GAP }];
      case 'group':
        return withGap(keptTogether(block.blocks.flatMap((inner) => this.rows(inner))), 2 * BLOCK_GAP);
      case 'pageBreak':
        return [{ height: 0, gap: 0, keepWithNext: false, draw: null }];
    }
  }

  #text(text: PrintText, indent: number, width: number, size = this.#size): Row[] {
    const typesetter = this.#file.text;
    const lines = wrapText(text, width, (spans) => typesetter.measure(spans, size));
    return lines.map((line, i) => ({
      height: size * LINE_SPACING,
      gap: 0,
      // Neither the first nor the last line of a paragraph is alone on a page.
      keepWithNext: i < lines.length - 1 && (i === 0 || i === lines.length - 2),
      draw: (top) => typesetter.draw(line, PAGE_MARGIN + indent, top + size, size, PRINT_COLORS.ink),
    }));
  }

  #shapes(height: number, shapes: readonly ImageShape[]): Row {
    return { height, gap: 0, keepWithNext: false, draw: (top) => this.#file.drawImage({ shapes }, PAGE_MARGIN, top, 1) };
  }

  /** A ruled line, divided equally among the labels. */
  #blanks(labels: readonly string[]): Row {
    const gap = 12;
    const step = (this.#width + gap) / labels.length;
    const y = RULED_LINE_HEIGHT - 2;
    const shapes = labels.flatMap((text, i): ImageShape[] => {
      const labelWidth = text === '' ? 0 : this.#file.text.measure([{ text }], this.#size) + 4;
      return [
        { kind: 'text', x: i * step, y, text, size: this.#size, fill: PRINT_COLORS.ink },
        rule(i * step + labelWidth, (i + 1) * step - gap, y + 1),
      ];
    });
    return this.#shapes(RULED_LINE_HEIGHT, shapes);
  }
}

const rule = (from: number, to: number, y: number): ImageShape =>
  lineShape(from, y, to, y, { stroke: PRINT_COLORS.lineStrong, width: 0.4 });

/** A newline, a space, an East Asian character, or a word. A line may end after each of the first three. */
const TOKEN = /\n| |[\u2e80-\ua4cf][、。，！？」]?|[^\n \u2e80-\ua4cf]+/gu;
const ENDS_WORD = /[\n \u2e80-\ua4cf，！？]$/u;

/** Breaks styled text into lines. */
function wrapText(text: PrintText, width: number, measure: (spans: readonly PrintSpan[]) => number): PrintSpan[][] {
  const lines: PrintSpan[][] = [[]];
  let used = 0;
  const add = (word: readonly PrintSpan[]): void => {
    const wordWidth = measure(word.map((span, i) => (i === word.length - 1 ? { ...span, text: span.text.trimEnd() } : span)));
    const characters = wordWidth > width ? word.flatMap((span) => [...span.text].map((c) => [{ ...span, text: c }])) : [];
    if (characters.length > 1) return characters.forEach(add);
    if (used > 0 && used + wordWidth > width) {
      lines.push([]);
      used = 0;
    }
    for (const span of word) append(lines.at(-1)!, span);
    used += measure(word);
  };
  // A word can consist of several spans, such as code followed by a comma.
  let word: PrintSpan[] = [];
  for (const span of toSpans(text))
    for (const token of span.text.match(TOKEN) ?? []) {
      if (token !== '\n') word.push({ ...span, text: token });
      if (!ENDS_WORD.test(token)) continue;
      add(word);
      word = [];
      if (token !== '\n') continue;
      lines.push([]);
      used = 0;
    }
  add(word);
  return lines;
}

function append(line: PrintSpan[], span: PrintSpan): void {
  const last = line.at(-1);
  if (last !== undefined && last.bold === span.bold && last.italic === span.italic && last.code === span.code)
    line[line.length - 1] = { ...last, text: last.text + span.text };
  else line.push(span);
}
