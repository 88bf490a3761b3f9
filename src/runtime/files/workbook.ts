// Reads the sheets of an Excel workbook (.xlsx) as rows of text, for the readers that otherwise take CSV. The parser loads on demand.
import { dsvFormat } from 'd3-dsv';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import type { CellValue, MergeRange, Sheet } from 'hucre';
import { errorResult, ok, formatInteger, type Result } from '../../base/index.ts';

export interface WorkbookSheet {
  readonly name: string;
  /** Starts at cell A1 and keeps empty rows and cells, so row `i` is line `i + 1`. All rows have the same length. */
  readonly rows: readonly (readonly string[])[];
  /**
   * The cells that are stored as a date, a time or a number with a fraction. A spreadsheet converts text as it is typed: `1:2` becomes a
   * time, `1-2` a date, and `2.10` the number 2.1. A reader that expects such text must refuse these cells or report them.
   */
  readonly convertedCells: readonly ConvertedCell[];
  /** Only the first cell of a range has its value in `rows`. A range may reach beyond `rows`. */
  readonly mergedRanges: readonly MergeRange[];
  /** Indexes into `rows`, which includes the hidden cells. */
  readonly hiddenRows: ReadonlySet<number>;
  readonly hiddenColumns: ReadonlySet<number>;
  /** The cells in which some text is struck through. */
  readonly struckCells: readonly CellPosition[];
}

interface CellPosition {
  /** Such as `B3`. */
  readonly address: string;
  /** Indexes into `rows`. */
  readonly row: number;
  readonly column: number;
}

interface ConvertedCell extends CellPosition {
  readonly type: 'date' | 'time' | 'decimal';
}

export const MAX_WORKBOOK_BYTES = 10_000_000;
const MAX_UNPACKED_BYTES = 50_000_000;
/** Summed over the sheets, each from A1 to its last row and column with content, because the parser allocates that whole rectangle. */
const MAX_CELLS = 1_000_000;

/** The parts that hold values and number formats. Pictures, charts and comments are not unpacked. */
const VALUE_PARTS = /^(\[Content_Types\]\.xml|_rels\/\.rels|xl\/(_rels\/|worksheets\/|chartsheets\/)?[^/]+\.(xml|rels))$/;
/** A cell that has only a format. Without its address, it would still be needed to position the cells after it. */
const EMPTY_CELL = /<(?:\w+:)?c\s(?=[^<>]*\br=)[^<>]*(?:\/>|><\/(?:\w+:)?c>)/g;
const CELL_ADDRESS = /<(?:\w+:)?c\s[^<>]*?\br=["']([A-Z]+)(\d+)/g;
/** Spreadsheets show 15 significant digits. Further digits are rounding errors. */
const SIGNIFICANT_DIGITS = 15;
/** A time without a date is stored as a time on the first day of the workbook's calendar, which is in 1904 at the latest. */
const LAST_EPOCH_YEAR = 1904;

/** Returns the visible sheets that have content, in order. There is at least one. `name` is used in error messages. */
export async function readWorkbook(bytes: Uint8Array, name: string): Promise<Result<readonly WorkbookSheet[]>> {
  if (bytes.length > MAX_WORKBOOK_BYTES) return overLimit(name, MAX_WORKBOOK_BYTES, 'bytes');
  const { readXlsx } = await import('hucre/xlsx');
  try {
    const values = extractValueParts(bytes, name);
    if (!values.ok) return values;
    const { sheets } = await readXlsx(values.value, { readStyles: true, sheets: (sheet) => !sheet.hidden && !sheet.veryHidden });
    const filled = sheets.map(toTextSheet).filter(({ rows }) => rows.some((row) => row.some((cell) => cell !== '')));
    return filled.length > 0 ? ok(filled) : errorResult(`${name} has no visible sheet with content.`);
  } catch {
    return errorResult(`${name} is a damaged workbook. Open it in a spreadsheet program, and save it again as .xlsx or CSV.`);
  }
}

/** A cell with a line break is quoted and takes several lines, as in any CSV file. */
export const sheetToCsv = ({ rows }: Pick<WorkbookSheet, 'rows'>, delimiter = ','): string =>
  `${dsvFormat(delimiter).formatRows(rows.map((row) => [...row]))}\n`;

const overLimit = (name: string, limit: number, unit: string): Result<never> =>
  errorResult(
    `${name} is larger than the limit of ${formatInteger(limit)} ${unit} for a workbook. Copy the cells that you need to a new one.`,
  );

/** Checks the limits, and returns a workbook that has only the values and their formats. */
function extractValueParts(bytes: Uint8Array, name: string): Result<Uint8Array> {
  let unpackedBytes = 0;
  const parts = unzipSync(bytes, {
    filter(entry) {
      if (!VALUE_PARTS.test(entry.name)) return false;
      unpackedBytes += entry.originalSize;
      return unpackedBytes <= MAX_UNPACKED_BYTES;
    },
  });
  if (unpackedBytes > MAX_UNPACKED_BYTES) return overLimit(name, MAX_UNPACKED_BYTES, 'unpacked bytes');
  let cells = 0;
  for (const [path, content] of Object.entries(parts)) {
    const xml = strFromU8(content);
    // The parser rejects a sheet that is a chart. Declared as a worksheet, it is an empty one.
    if (path.endsWith('.rels')) parts[path] = strToU8(xml.replaceAll('relationships/chartsheet', 'relationships/worksheet'));
    if (!xml.includes('sheetData')) continue;
    const values = xml.replaceAll(EMPTY_CELL, '');
    const { rows, columns } = measureSheet(values);
    cells += rows * columns;
    if (cells > MAX_CELLS) return overLimit(`${name}, with a sheet that reaches ${toAddress(rows - 1, columns - 1)},`, MAX_CELLS, 'cells');
    parts[path] = strToU8(values);
  }
  return ok(zipSync(parts, { level: 0 }));
}

function measureSheet(xml: string): { readonly rows: number; readonly columns: number } {
  let rows = 0;
  let columns = 0;
  for (const [, letters, digits] of xml.matchAll(CELL_ADDRESS)) {
    rows = Math.max(rows, Number(digits));
    columns = Math.max(columns, toColumnNumber(letters!));
  }
  return { rows, columns };
}

const toColumnNumber = (letters: string): number => Array.from(letters).reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0);
export const toColumnLetters = (column: number): string =>
  column < 0 ? '' : toColumnLetters(Math.floor(column / 26) - 1) + String.fromCharCode(65 + (column % 26));
export const toAddress = (row: number, column: number): string => `${toColumnLetters(column)}${row + 1}`;

function toTextSheet({ name, rows, cells, merges = [], rowDefs, columns = [] }: Sheet): WorkbookSheet {
  const struckCells: CellPosition[] = [];
  const convertedCells: ConvertedCell[] = [];
  const textRows = rows.map((values, row) =>
    values.map((value, column) => {
      const details = cells?.get(`${row},${column}`);
      // A program that writes a formula does not always compute it. The cell must not look empty.
      if (value === null && details?.formula !== undefined) return `=${details.formula}`;
      const fonts = details?.richText?.map(({ font }) => font ?? details.style?.font) ?? [details?.style?.font];
      if (value !== null && value !== '' && fonts.some((font) => font?.strikethrough))
        struckCells.push({ address: toAddress(row, column), row, column });
      const type = conversionOf(value);
      if (type !== null) convertedCells.push({ address: toAddress(row, column), row, column, type });
      return formatCell(value, details?.style?.numFmt ?? '');
    }),
  );
  const hiddenRows = new Set([...(rowDefs ?? [])].flatMap(([row, { hidden, height }]) => (hidden || height === 0 ? row : [])));
  const hiddenColumns = new Set(columns.flatMap(({ hidden, width }, column) => (hidden || width === 0 ? column : [])));
  return { name, rows: textRows, convertedCells, mergedRanges: merges, hiddenRows, hiddenColumns, struckCells };
}

function conversionOf(value: CellValue): ConvertedCell['type'] | null {
  if (value instanceof Date) return value.getUTCFullYear() <= LAST_EPOCH_YEAR ? 'time' : 'date';
  return typeof value === 'number' && !Number.isInteger(withoutRoundingError(value)) ? 'decimal' : null;
}

const withoutRoundingError = (value: number): number => Number(value.toPrecision(SIGNIFICANT_DIGITS));

function formatCell(value: CellValue, numberFormat: string): string {
  if (typeof value === 'number') return formatNumber(value, numberFormat);
  if (typeof value === 'boolean') return value ? 'TRUE' : 'FALSE';
  if (!(value instanceof Date)) return value ?? '';
  const [date, time] = value.toISOString().split(/[T.]/);
  return conversionOf(value) === 'time' ? time! : `${date} ${time}`.replace(' 00:00:00', '');
}

/** Writes a decimal point and no grouping. Keeps a format's percent sign and its leading and trailing zeros, but never rounds. */
function formatNumber(value: number, numberFormat: string): string {
  if (/[0#] ?%/.test(numberFormat)) return `${withoutRoundingError(value * 100)}%`;
  const text = String(withoutRoundingError(value));
  const zeros = /^(0+)(?:\.(0+))?$/.exec(numberFormat);
  const digits = /^(\d+)(?:\.(\d+))?$/.exec(text);
  if (zeros === null || digits === null) return text;
  const fraction = (digits[2] ?? '').padEnd(zeros[2]?.length ?? 0, '0');
  return digits[1]!.padStart(zeros[1]!.length, '0') + (fraction === '' ? '' : `.${fraction}`);
}
