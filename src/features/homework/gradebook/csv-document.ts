// Edits cells of a CSV file in place. A gradebook goes back to its platform, so every other byte has to stay as it is. CSV libraries
// rewrite the quoting and need to know the encoding, so this module records the byte range of each cell instead.
import { errorResult, ok, type Result } from '../../../base/result.ts';
import { formatInteger } from '../../../base/units.ts';
import { describeBinaryFile, detectEncoding } from '../../../ui/state/file-text.ts';

export const MAX_CSV_BYTES = 10_000_000;
export const CSV_SEPARATORS = [',', ';', '\t'] as const;
/** A spreadsheet user may have added a title above the header. */
export const MAX_ROWS_ABOVE_HEADER = 5;

interface CsvSource {
  readonly bytes: Uint8Array;
  /** False for a legacy code page, which is read as Windows-1252. Only ASCII may be written into such a file. */
  readonly isUtf8: boolean;
}

export interface CsvRow {
  /** The cells without quotes and surrounding blanks. */
  readonly cells: readonly string[];
  /** The byte offset at which each cell ends. */
  readonly ends: readonly number[];
  readonly start: number;
}

export interface CsvDocument extends CsvSource {
  readonly separator: string;
  /** Blank rows are omitted. */
  readonly rows: readonly CsvRow[];
}

export interface CsvEdit {
  readonly row: CsvRow;
  /** A column beyond the end of the row extends the row. */
  readonly column: number;
  readonly text: string;
}

const [QUOTE, CR, LF, SPACE] = [0x22, 0x0d, 0x0a, 0x20];
const encode = (text: string): Uint8Array => new TextEncoder().encode(text);

/** UTF-16 is converted to UTF-8, which both platforms read by default. */
export function readCsvSource(bytes: Uint8Array, name: string): Result<CsvSource> {
  if (bytes.length > MAX_CSV_BYTES) return errorResult(`${name} is larger than the limit of ${formatInteger(MAX_CSV_BYTES)} bytes.`);
  if (describeBinaryFile(bytes, name) !== null) return errorResult(`${name} is not a text file; expected a CSV file. Export it as CSV.`);
  if (bytes.length === 0) return errorResult(`${name} is empty.`);
  const encoding = detectEncoding(bytes);
  if (encoding !== 'utf-8') return ok({ bytes: encode(`\uFEFF${new TextDecoder(encoding).decode(bytes)}`), isUtf8: true });
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return ok({ bytes, isUtf8: true });
  } catch {
    return ok({ bytes, isUtf8: false });
  }
}

/** Returns null if a quoted cell is not closed. */
export function parseCsv(source: CsvSource, separator: string): CsvDocument | null {
  const { bytes } = source;
  const decoder = new TextDecoder(source.isUtf8 ? 'utf-8' : 'windows-1252');
  const separatorByte = separator.charCodeAt(0);
  const rows: CsvRow[] = [];
  let at = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? 3 : 0;
  while (at < bytes.length) {
    const row = { cells: [] as string[], ends: [] as number[], start: at };
    do {
      const end = findCellEnd(bytes, at, separatorByte);
      if (end < 0) return null;
      row.cells.push(end === at ? '' : unquote(decoder.decode(bytes.subarray(at, end))));
      row.ends.push(end);
      at = end + 1;
    } while (bytes[at - 1] === separatorByte);
    if (row.cells.some((cell) => cell !== '')) rows.push(row);
  }
  return { ...source, separator, rows };
}

function findCellEnd(bytes: Uint8Array, start: number, separator: number): number {
  let at = start;
  while (bytes[at] === SPACE) at++;
  // A doubled quote closes the cell and opens it again.
  while (bytes[at] === QUOTE) {
    at = bytes.indexOf(QUOTE, at + 1) + 1;
    if (at === 0) return -1;
  }
  while (at < bytes.length && bytes[at] !== separator && bytes[at] !== CR && bytes[at] !== LF) at++;
  return at;
}

function unquote(raw: string): string {
  const text = raw.replaceAll('\u00a0', ' ').trim();
  return (
    text.length > 1 && text.startsWith('"') && text.endsWith('"') ? text.slice(1, -1).replaceAll('""', '"').trim() : text
  ).normalize();
}

/** Undoes a spreadsheet's number format, as in `40,042`, `40042.0` or `4.0042e+04`. Returns other text unchanged. */
export function plainInteger(text: string): string {
  if (/^\d{1,3}([.,'\s]\d{3})+$/.test(text)) return text.replace(/\D/g, '');
  return /^\d+([.,]0+|[.,]\d+e\+\d\d?)$/i.test(text) ? String(Number(text.replace(',', '.'))) : text;
}

/** Each cell may be edited at most once. */
export function applyCsvEdits({ bytes, separator }: CsvDocument, edits: readonly CsvEdit[]): Uint8Array<ArrayBuffer> {
  const parts: Uint8Array[] = [];
  const widths = new Map<CsvRow, number>();
  let copied = 0;
  for (const { row, column, text } of [...edits].sort((a, b) => a.row.start - b.row.start || a.column - b.column)) {
    const added = Math.max(0, column + 1 - (widths.get(row) ?? row.cells.length));
    if (added > 0) widths.set(row, column + 1);
    const end = row.ends[column] ?? row.ends.at(-1)!;
    const start = added > 0 ? end : column === 0 ? row.start : row.ends[column - 1]! + 1;
    const cell = text.includes(separator) || /["\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
    parts.push(bytes.subarray(copied, start), encode(separator.repeat(added) + cell));
    copied = end;
  }
  parts.push(bytes.subarray(copied));
  const result = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
  parts.reduce((offset, part) => (result.set(part, offset), offset + part.length), 0);
  return result;
}
