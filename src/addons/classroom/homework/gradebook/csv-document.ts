// Edits cells of a CSV file in place. A gradebook goes back to its platform, so every other byte has to stay as it is. CSV libraries
// rewrite the quoting and need to know the encoding, so this module records the byte range of each cell instead.
import { errorResult, ok, formatInteger, type Result } from '../../../../base/index.ts';
import { decodeStrictly, makeStrictDecoder } from '../../../../base/decode-strictly.ts';
import { decodeText, readByteOrderMark } from '../../../../runtime/files/decode-text.ts';
import { readWorkbook, sheetToCsv } from '../../../../runtime/files/workbook.ts';
import { isWorkbook } from '../../../../runtime/files/zip-format.ts';
import type { LegacyEncoding } from './legacy-encodings.ts';

export const MAX_CSV_BYTES = 10_000_000;
const MAX_ROWS = 200_000;
const MAX_COLUMNS = 2_000;
const SEPARATORS = [',', ';', '\t', ':'];
/** A spreadsheet user may have added a title above the header. */
const MAX_ROWS_ABOVE_HEADER = 5;

/** A CSV file, or a workbook whose sheets have been converted to CSV. */
export interface LoadedCsvFile {
  readonly name: string;
  /** A CSV file has one sheet, whose name is ''. */
  readonly sheets: readonly { readonly name: string; readonly bytes: Uint8Array }[];
  /** Null for a file in a code page, which only the user can name. */
  readonly encoding: 'utf-8' | LegacyEncoding | null;
}

export interface CsvFile extends LoadedCsvFile {
  /** Only ASCII may be written into a file that is not UTF-8, because `TextEncoder` writes no code page. */
  readonly encoding: 'utf-8' | LegacyEncoding;
}

export interface CsvRow {
  /** The cells without quotes and surrounding blanks. */
  readonly cells: readonly string[];
  /** The byte offset at which each cell ends. */
  readonly ends: readonly number[];
  readonly start: number;
}

export interface CsvDocument extends Pick<CsvFile, 'encoding'> {
  readonly bytes: Uint8Array;
  readonly sheetName: string;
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
export async function loadCsvFile(bytes: Uint8Array, name: string): Promise<Result<LoadedCsvFile>> {
  if (bytes.length > MAX_CSV_BYTES) return errorResult(`${name} is larger than the limit of ${formatInteger(MAX_CSV_BYTES)} bytes.`);
  if (isWorkbook(bytes)) {
    const workbook = await readWorkbook(bytes, name);
    if (!workbook.ok) return workbook;
    const sheets = workbook.value.map((sheet) => ({ name: sheet.name, bytes: encode(`\uFEFF${sheetToCsv(sheet)}`) }));
    const isTooLarge = sheets.reduce((sum, sheet) => sum + sheet.bytes.length, 0) > MAX_CSV_BYTES;
    if (isTooLarge) return errorResult(`${name} has more text than the limit of ${formatInteger(MAX_CSV_BYTES)} bytes.`);
    return ok({ name, sheets, encoding: 'utf-8' });
  }
  if (bytes.length === 0) return errorResult(`${name} is empty.`);
  const text = decodeText(bytes);
  const mark = readByteOrderMark(bytes);
  // Text in a code page has no byte-order mark and no NUL.
  if (text === null && (mark !== null || bytes.includes(0)))
    return errorResult(`${name} is neither UTF-8 text nor an .xlsx workbook. Save it as CSV in UTF-8, or as .xlsx without a password.`);
  const utf8 = mark === null || mark === 'utf-8' ? bytes : encode(`\uFEFF${text}`);
  return ok({ name, sheets: [{ name: '', bytes: utf8 }], encoding: text === null ? null : 'utf-8' });
}

/** Applies the `chosen` encoding to a file in a code page. `control` tells the user where to choose it, as in “with --encoding”. */
export function withEncoding(file: LoadedCsvFile, chosen: LegacyEncoding | null, control: string): Result<CsvFile> {
  if (file.encoding !== null) return ok({ ...file, encoding: file.encoding });
  if (chosen !== null && decodeStrictly(file.sheets[0]!.bytes, chosen) !== null) return ok({ ...file, encoding: chosen });
  return errorResult(`${file.name} is not ${chosen ?? 'UTF-8'} text. Choose its encoding ${control}, or save it as CSV in UTF-8.`);
}

/**
 * Calls `read` with each sheet, separator and header row, until it returns something other than null. A string from `read` is a problem.
 * Like `notFound`, it follows the file's name in the error.
 */
export function findCsvTable<T extends object>(
  { name, sheets, encoding }: CsvFile,
  notFound: string,
  read: (document: CsvDocument, header: CsvRow, body: readonly CsvRow[]) => T | string | null,
): Result<T> {
  let problem: string | null = null;
  for (const { name: sheetName, bytes } of sheets)
    for (const separator of sheetName === '' ? SEPARATORS : [',']) {
      const rows = parseCsv(bytes, encoding, separator);
      if (typeof rows === 'string') {
        problem ??= rows;
        continue;
      }
      for (const [i, header] of rows.slice(0, MAX_ROWS_ABOVE_HEADER + 1).entries()) {
        const table = read({ bytes, sheetName, encoding, separator, rows }, header, rows.slice(i + 1));
        if (table !== null) return typeof table === 'string' ? errorResult(`${name} ${table}.`) : ok(table);
      }
    }
  return errorResult(`${name} ${problem ?? notFound}.`);
}

/** Stops at the first row or cell past a limit. A string result is an error message that follows the file's name. The bytes must be valid. */
function parseCsv(bytes: Uint8Array, encoding: string, separator: string): readonly CsvRow[] | string {
  const decode = makeStrictDecoder(encoding);
  // This string has one character for each byte. Slicing it is much faster than decoding each cell.
  const ascii = new TextDecoder('latin1').decode(bytes);
  const readCell = (start: number, end: number): string => {
    const text = ascii.slice(start, end);
    return /[^ !#-~]/.test(text) ? unquote(decode(bytes.subarray(start, end), true)!) : text.trim();
  };
  const separatorByte = separator.charCodeAt(0);
  const rows: CsvRow[] = [];
  let at = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? 3 : 0;
  while (at < bytes.length) {
    const start = at;
    const cells: string[] = [];
    const ends: number[] = [];
    do {
      const end = findCellEnd(bytes, at, separatorByte);
      if (end < 0) return 'has a quoted cell that is not closed; expected a complete CSV file';
      if (cells.length === MAX_COLUMNS) return `has more columns than the limit of ${formatInteger(MAX_COLUMNS)}`;
      cells.push(readCell(at, end));
      ends.push(end);
      at = end + 1;
    } while (bytes[at - 1] === separatorByte);
    // The copies have no spare capacity, which would take most of the memory of a short row.
    if (cells.some((cell) => cell !== '')) rows.push({ cells: cells.slice(), ends: ends.slice(), start });
    if (rows.length > MAX_ROWS) return `has more rows than the limit of ${formatInteger(MAX_ROWS)}`;
  }
  return rows;
}

export const cellAt = ({ cells }: CsvRow, index: number): string => cells[index] ?? '';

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
    parts.push(bytes.subarray(copied, start), new TextEncoder().encode(separator.repeat(added) + cell));
    copied = end;
  }
  parts.push(bytes.subarray(copied));
  const result = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
  parts.reduce((offset, part) => (result.set(part, offset), offset + part.length), 0);
  return result;
}

export type DecimalSign = '.' | ',';

/**
 * Parses a grade with any decimal sign. `1.000` and `1,000` are ambiguous: they are 1,000 only if their separator is `groupSign`. Moodle
 * needs none, because it writes up to five decimals and never groups digits.
 */
export function parseGrade(cell: string, groupSign = ''): number | null {
  const text = cell.normalize('NFKC').replace(/[٫۔]/, '.');
  const plain = /^\d+(?:([.,])\d+)?(?:e[+-]?\d\d?)?$/i.exec(text);
  const grouped = /^([1-9]\d{0,2}([.,'\s])\d{3}(?:\2\d{3})*)(?:[.,](\d+))?$/.exec(text);
  if (plain !== null && (grouped === null || plain[1] !== groupSign)) return Number(text.replace(',', '.'));
  return grouped === null ? null : Number(`${grouped[1]!.replace(/\D/g, '')}.${grouped[3] ?? 0}`);
}

/** Splits a header such as `Essay (Real)` or `Essay (7)`. The suffix is '' if the header does not end with parentheses. */
export function splitColumnHeaderSuffix(header: string): { readonly name: string; readonly suffix: string } {
  const text = header.normalize('NFKC');
  const found = /\(([^()]+)\)$/.exec(text);
  return { name: text.slice(0, found?.index).trim(), suffix: found?.[1] ?? '' };
}
