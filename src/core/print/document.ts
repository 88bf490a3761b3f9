// A printable document as plain data. `toLatex` and the PDF writer in runtime/pdf render it.
import type { VectorImage } from '../view/drawing/shapes.ts';

export interface PrintSpan {
  readonly text: string;
  readonly bold?: boolean;
  readonly italic?: boolean;
  readonly code?: boolean;
}

/** Literal text, never markup. A newline starts a new line. */
export type PrintText = string | readonly (string | PrintSpan)[];

export interface PrintTable {
  readonly kind: 'table';
  /** The first row is the header. */
  readonly rows: readonly (readonly PrintText[])[];
  /** The relative width of each column. By default, the columns are equally wide. */
  readonly widths?: readonly number[];
}

export type PrintBlock =
  /** A heading stays on the same page as the block after it. */
  | { readonly kind: 'heading'; readonly level: 1 | 2 | 3; readonly text: PrintText }
  | { readonly kind: 'paragraph'; readonly text: PrintText }
  /** One unit of the image is one point. An image larger than the page is scaled down. */
  | { readonly kind: 'figure'; readonly image: VectorImage }
  /** Blocks with a narrow figure to their right. */
  | { readonly kind: 'sideFigure'; readonly blocks: readonly PrintBlock[]; readonly image: VectorImage }
  /** An embedded image. PDF shows PNG and JPEG images. Other formats, and LaTeX, print the text `alt`. */
  | { readonly kind: 'bitmap'; readonly dataUrl: string; readonly alt: string }
  /** Answer options, each with a check box and a letter: (a), (b), … */
  | { readonly kind: 'options'; readonly options: readonly PrintText[] }
  /** A bulleted list, or a numbered list if `start` is given. */
  | { readonly kind: 'list'; readonly items: readonly PrintText[]; readonly start?: number }
  | PrintTable
  /** Ruled lines for a written answer. */
  | { readonly kind: 'answerSpace'; readonly lines: number; readonly label?: string }
  /** Labeled blanks on one line, such as Name and Date. */
  | { readonly kind: 'fields'; readonly labels: readonly string[] }
  /** Blocks that stay on one page if they fit on a page. */
  | { readonly kind: 'group'; readonly blocks: readonly PrintBlock[] }
  | { readonly kind: 'pageBreak' };

/** A section starts on a new page and has its own page numbers. */
export interface PrintSection {
  /** One line at the top of every page. */
  readonly header?: string;
  /** Precedes the page number, as in "Variant 7, page 1 of 2". */
  readonly footer?: string;
  readonly blocks: readonly PrintBlock[];
}

export interface PrintDocument {
  /** The title in the file's metadata. It is not printed. */
  readonly title: string;
  /** Set for the sheets of an exam, which a PDF file records in its metadata. */
  readonly isExam?: boolean;
  /** Defaults to A4. */
  readonly paper?: 'a4' | 'letter';
  /** Adds blank pages so that every section starts on a new sheet when printed on both sides. */
  readonly duplex?: boolean;
  /** Uses 9 pt text instead of 10.5 pt (in LaTeX, 9 pt instead of 11 pt). */
  readonly compact?: boolean;
  readonly sections: readonly PrintSection[];
}

/** Page margin in points (22 mm). */
export const PAGE_MARGIN = 62;
/** The space between a side figure and the text, in points. */
export const SIDE_FIGURE_GAP = 14;
const PAPER_SIZES = { a4: { width: 595.28, height: 841.89 }, letter: { width: 612, height: 792 } } as const;

export const paperSize = ({ paper = 'a4' }: PrintDocument): { readonly width: number; readonly height: number } => PAPER_SIZES[paper];

/** Returns the factor, at most 1, that makes the image fit within the margins. */
export function figureScale(document: PrintDocument, image: VectorImage): number {
  const { width, height } = paperSize(document);
  return Math.min(1, (width - 2 * PAGE_MARGIN) / image.width, (height - 3 * PAGE_MARGIN) / image.height);
}

export function columnFractions({ rows, widths = [] }: PrintTable): number[] {
  const weights = Array.from({ length: rows.reduce((most, row) => Math.max(most, row.length), 1) }, (_, k) => widths[k] ?? 1);
  const total = weights.reduce((sum, weight) => sum + weight);
  return weights.map((weight) => weight / total);
}

export const toSpans = (text: PrintText): readonly PrintSpan[] =>
  typeof text === 'string' ? [{ text }] : text.map((span) => (typeof span === 'string' ? { text: span } : span));

export const boldText = (text: PrintText): PrintText => toSpans(text).map((span) => ({ ...span, bold: true }));

/** Returns `(a)` for index 0. Options after the 26th are numbered. */
export const optionLabel = (index: number): string => `(${index < 26 ? String.fromCharCode(97 + index) : index + 1})`;

export const listMarker = (start: number | undefined, index: number): string => (start === undefined ? '•' : `${start + index}.`);

export const pageLabel = ({ footer = '' }: PrintSection): string => (footer === '' ? 'Page' : `${footer}, page`);
