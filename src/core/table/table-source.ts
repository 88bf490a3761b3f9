// The lines and rows of a table's text, and the error with which every stage of the reader refuses a text.
import { truncateText } from '../../base/format.ts';

export interface SourceLine {
  /** Counts from 1. In a workbook, it is the number of the row. */
  readonly line: number;
  readonly text: string;
}

export interface TextRow extends SourceLine {
  readonly cells: readonly string[];
  /** In a row of words, the start and the end of each cell within the line. */
  readonly spans?: readonly (readonly [number, number])[];
  /** The text of a cell that spans several rows or columns, which only a heading or a remark may do. */
  readonly mergedCell?: string | undefined;
}

export interface SplitText {
  readonly format: 'markdown' | 'spreadsheet' | 'words';
  readonly rows: readonly TextRow[];
  readonly ignored: readonly SourceLine[];
  readonly notes: readonly string[];
}

export class TableTextError extends Error {}

const MAX_QUOTED_CHARACTERS = 40;

export const quote = (text: string): string => `“${truncateText(text.trim(), MAX_QUOTED_CHARACTERS)}”`;

/** `place` is a line number, or a text such as `3, column 2`. */
export function refuse(place: number | string, found: string, expected: string): never {
  throw new TableTextError(`Line ${place}: found ${found}; expected ${expected}.`);
}

export const countLineBreaks = (text: string): number => text.split('\n').length - 1;
