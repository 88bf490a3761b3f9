// Recognizes the CSV files that Moodle and Canvas export and import again. Moodle translates its headers, so its columns are found by their
// position and content. Canvas writes the headers of its student columns in English in every language.
import { errorResult, ok, type Result } from '../../../base/result.ts';
import { studentIdKey } from '../model/student-id.ts';
import {
  CSV_SEPARATORS,
  MAX_ROWS_ABOVE_HEADER,
  parseCsv,
  plainInteger,
  readCsvSource,
  type CsvDocument,
  type CsvRow,
} from './csv-document.ts';

export interface GradebookStudent {
  readonly row: CsvRow;
  /** The name is empty under anonymous marking. */
  readonly name: string;
  /** The number in the names of the student's downloaded files, or '' if the format lacks it. */
  readonly platformId: string;
  /** The keys of the IDs that the student may have entered: ID number, login, email address, and the address before the `@`. */
  readonly ids: readonly string[];
  readonly isLocked: boolean;
}

export interface GradeColumn {
  readonly index: number;
  readonly header: string;
  /** Null if the file does not state the maximum grade. */
  readonly max: number | null;
  readonly feedbackIndex: number | null;
}

export interface Gradebook {
  readonly format: 'moodle-worksheet' | 'moodle-gradebook' | 'canvas';
  readonly document: CsvDocument;
  readonly header: CsvRow;
  /** Canvas's "Points Possible" row. */
  readonly pointsRow: CsvRow | null;
  readonly students: readonly GradebookStudent[];
  readonly columns: readonly GradeColumn[];
  readonly hasDecimalComma: boolean;
}

export const GRADEBOOK_FORMAT_NAMES: Readonly<Record<Gradebook['format'], string>> = {
  'moodle-worksheet': 'Moodle grading worksheet',
  'moodle-gradebook': 'Moodle gradebook',
  canvas: 'Canvas gradebook',
};

type Layout = Pick<Gradebook, 'format' | 'pointsRow' | 'students' | 'columns'>;

const MAX_COLUMNS = 2_000;

export function readGradebook(bytes: Uint8Array, name: string): Result<Gradebook> {
  const source = readCsvSource(bytes, name);
  if (!source.ok) return source;
  let problem =
    'is not a gradebook; expected a grading worksheet or gradebook from Moodle, or a gradebook from Canvas, with at least one student and the columns in their original order';
  for (const separator of CSV_SEPARATORS) {
    const document = parseCsv(source.value, separator);
    if (document === null) problem = 'has a quoted cell that is not closed; expected a complete CSV file';
    for (const [i, header] of (document?.rows ?? []).slice(0, MAX_ROWS_ABOVE_HEADER + 1).entries()) {
      if (header.cells.length < 4 || header.cells.length > MAX_COLUMNS || header.cells[1] === '') continue;
      const body = document!.rows.slice(i + 1);
      const layout = readCanvas(header, body) ?? readMoodleWorksheet(header, body) ?? readMoodleGradebook(header, body);
      if (typeof layout === 'string') return errorResult(`${name} ${layout}.`);
      if (layout === null || layout.students.length === 0) continue;
      const shifted = layout.students.find(({ row }) => row.cells.slice(header.cells.length).some((cell) => cell !== ''));
      if (shifted !== undefined)
        return errorResult(`${name}: the row that starts with “${shifted.row.cells[0]}” has more cells than the header.`);
      return ok({ ...layout, document: document!, header, hasDecimalComma: usesDecimalComma(body, layout.columns) });
    }
  }
  return errorResult(`${name} ${problem}.`);
}

/** Parses a grade with a decimal point or comma. Both platforms write two decimals, so a separator before three digits groups thousands. */
export function parseGrade(cell: string): number | null {
  const text = cell.normalize('NFKC');
  if (/^\d([.,]\d+)?e[+-]\d\d?$/i.test(text)) return Number(text.replace(',', '.'));
  const [, whole, fraction = '0'] = /^(\d{1,3}(?:[.,'\s]\d{3})+|\d+)(?:[.,](\d+))?$/.exec(text) ?? [];
  return whole === undefined ? null : Number(`${whole.replace(/\D/g, '')}.${fraction}`);
}

// A file without any decimal number gets decimal points, which both platforms accept in every language.
const usesDecimalComma = (body: readonly CsvRow[], columns: readonly GradeColumn[]): boolean =>
  body.some(({ cells }) => cells.slice(columns[0]?.index ?? 0).some((cell) => /^[\d.]+,\d\d?$/.test(cell)));

const cellAt = ({ cells }: CsvRow, index: number): string => cells[index] ?? '';
const indexesOf = ({ cells }: CsvRow, test: (header: string, index: number) => boolean): readonly number[] =>
  cells.flatMap((header, index) => (test(header.normalize('NFKC'), index) ? [index] : []));

const idsOf = (row: CsvRow, indexes: readonly number[]): readonly string[] =>
  indexes
    .flatMap((index) => [plainInteger(cellAt(row, index)), cellAt(row, index).split('@').slice(0, -1)].flat())
    .map(studentIdKey)
    .filter((id) => id !== '');

/** Drops the columns in which students share a value, such as the department or the status. */
const keepIdColumns = (indexes: readonly number[], body: readonly CsvRow[]): readonly number[] =>
  indexes.filter((index) => {
    const values = body.map((row) => cellAt(row, index)).filter((value) => value !== '');
    return new Set(values).size >= 0.9 * values.length;
  });

function readCanvas(header: CsvRow, body: readonly CsvRow[]): Layout | null {
  const idIndex = /^student$/i.test(cellAt(header, 0)) ? 1 : /^lastname$/i.test(cellAt(header, 0)) ? 2 : -1;
  const [sectionIndex] = indexesOf(header, (text) => /^section$/i.test(text));
  if (!/^id$/i.test(cellAt(header, idIndex)) || sectionIndex === undefined) return null;
  const holdsPoints = (row: CsvRow): boolean => cellAt(row, idIndex) === '' && row.cells.some((cell) => parseGrade(cell) !== null);
  const pointsRow = body.find((row) => /points possible/i.test(cellAt(row, 0))) ?? body.slice(0, 2).find(holdsPoints) ?? null;
  const idIndexes = indexesOf(header, (text) => /^(SIS User |SIS Login |Integration )?ID$/i.test(text));
  // An assignment's header ends with its ID. A total's header may end with a grading period, but has no points possible.
  const isAssignment = (text: string, index: number): boolean =>
    index > sectionIndex && /\(\d+\)$/.test(text) && !/(Current|Final|Override) (Score|Points|Grade)/.test(text);
  return {
    format: 'canvas',
    pointsRow,
    students: body
      .filter((row) => row !== pointsRow && idsOf(row, idIndexes).length > 0 && /^[\d.,]*$/.test(cellAt(row, idIndex)))
      .map((row) => ({
        row,
        name: row.cells.slice(0, idIndex).join(', '),
        platformId: plainInteger(cellAt(row, idIndex)),
        ids: idsOf(row, idIndexes),
        isLocked: false,
      })),
    columns: indexesOf(header, isAssignment).map((index) => ({
      index,
      header: cellAt(header, index),
      max: pointsRow === null ? null : parseGrade(cellAt(pointsRow, index)),
      feedbackIndex: null,
    })),
  };
}

const isGradeOrBlank = (cell: string): boolean => /^-?[\d.,]*$/.test(cell) || parseGrade(cell) !== null;
const holdsGrades = (body: readonly CsvRow[], index: number): boolean => body.every((row) => isGradeOrBlank(cellAt(row, index)));

const PARTICIPANT = /^\D+?(\d+)$/;
const ENDS_WITH_PARENTHESES = /\([^()]+\)$/;
const NO = /^(no|nein|non|não|nee|nej|nei|ne|nie|nem|ez|ei|hayır|нет|ні|いいえ|否|아니오)$/i;

// The columns are: identifier, name, user fields, status, grade, maximum grade or scale, workflow state, grade can be changed,
// last modified (submission), online text, last modified (grade), feedback comments. Several of them are optional.
function readMoodleWorksheet(header: CsvRow, all: readonly CsvRow[]): Layout | string | null {
  const body = all.filter((row) => PARTICIPANT.test(cellAt(row, 0)));
  const [first] = body;
  const modifiedIndexes = indexesOf(header, (text) => ENDS_WITH_PARENTHESES.test(text));
  const modifiedIndex = modifiedIndexes.at(-1) ?? -1;
  if (first === undefined || 2 * body.length < all.length || modifiedIndex < 0) return null;
  const isConstantNumber = (index: number): boolean =>
    parseGrade(cellAt(first, index)) !== null && body.every((row) => parseGrade(cellAt(row, index)) === parseGrade(cellAt(first, index)));
  const submittedIndex = modifiedIndexes.at(-2) ?? modifiedIndex;
  const lockIndex = submittedIndex - 1;
  const maxIndex = [lockIndex - 1, lockIndex - 2].find((index) => index >= 3 && isConstantNumber(index) && holdsGrades(body, index - 1));
  if (maxIndex === undefined)
    return /^identifier$/i.test(cellAt(header, 0)) || cellAt(first, lockIndex - 1).includes('\n')
      ? describeUnreadableGrades(header, body)
      : null;
  const gradeIndex = maxIndex - 1;
  // Anonymous marking leaves only the status, and perhaps the group, between the identifier and the grade.
  const hasNames = gradeIndex > 2 && !/^(status|statut|stato|estado|estat)$/i.test(cellAt(header, 1));
  const userFields = indexesOf(header, (_, index) => index > 1 && index < gradeIndex - 1);
  const idIndexes = keepIdColumns(userFields, body);
  const feedbackIndex = cellAt(header, modifiedIndex + 1) === '' ? null : modifiedIndex + 1;
  return {
    format: 'moodle-worksheet',
    pointsRow: null,
    students: body.map((row) => ({
      row,
      name: hasNames ? cellAt(row, 1) : '',
      platformId: PARTICIPANT.exec(cellAt(row, 0))![1]!,
      ids: idsOf(row, idIndexes),
      isLocked: NO.test(cellAt(row, lockIndex)),
    })),
    columns: [{ index: gradeIndex, header: cellAt(header, gradeIndex), max: parseGrade(cellAt(first, maxIndex)), feedbackIndex }],
  };
}

function describeUnreadableGrades(header: CsvRow, body: readonly CsvRow[]): string {
  const [maxIndex = -1] = indexesOf(header, (text) => /^maximum grade$/i.test(text));
  const maxOf = (row: CsvRow): number | null => parseGrade(cellAt(row, maxIndex));
  const max = body.map(maxOf).find((value) => value !== null);
  const found = (row: CsvRow, index: number): string =>
    `has “${cellAt(row, index)}” in the column “${cellAt(header, index)}” of ${cellAt(row, 0)}`;
  const badGrade = body.find((row) => !isGradeOrBlank(cellAt(row, maxIndex - 1)));
  const badMax = body.find((row) => maxOf(row) !== max);
  if (max !== undefined && badGrade !== undefined) return `${found(badGrade, maxIndex - 1)}; expected a number or an empty cell`;
  if (max !== undefined && badMax !== undefined) return `${found(badMax, maxIndex)}; expected the same number in every row`;
  return 'lacks a column of numeric grades followed by the same maximum grade in every row; expected an assignment that is graded with points, not with a scale';
}

// The columns are: first name, last name, user fields, "ITEM (DISPLAY TYPE)" and "ITEM (Feedback)" for each item, and the export time.
function readMoodleGradebook(header: CsvRow, all: readonly CsvRow[]): Layout | null {
  const isTime = (cell: string): boolean => /^1\d{9}$/.test(plainInteger(cell));
  const timeIndex =
    all.find(({ cells }) => cells.some(isTime))?.cells.reduce((last, cell, index) => (isTime(cell) ? index : last), -1) ?? -1;
  const body = all.filter((row) => isTime(cellAt(row, timeIndex)));
  if (body.length === 0 || 2 * body.length < all.length || isTime(cellAt(header, timeIndex))) return null;
  const items = indexesOf(header, (text, index) => index > 2 && index < timeIndex && ENDS_WITH_PARENTHESES.test(text));
  if (items.length === 0) return null;
  const headerAt = (index: number): string => cellAt(header, index).normalize('NFKC');
  const itemName = (index: number): string => headerAt(index).replace(ENDS_WITH_PARENTHESES, '');
  const isFeedback = (index: number): boolean => /\((feedback|retroalimentación|commentaire)\)$/i.test(headerAt(index));
  // "Real" is the first display type of an item. The others are percentages and letters, which Moodle does not import as points.
  const holdsPoints = (index: number): boolean =>
    itemName(index) !== itemName(index - 1) &&
    !/\((percentage|letter)\)$|^(course|category) total/i.test(headerAt(index)) &&
    holdsGrades(body, index);
  const userFields = indexesOf(header, (_, index) => index > 1 && index < items[0]!);
  const idIndexes = keepIdColumns(userFields, body);
  return {
    format: 'moodle-gradebook',
    pointsRow: null,
    students: body.map((row) => ({
      row,
      name: `${cellAt(row, 0)} ${cellAt(row, 1)}`,
      platformId: '',
      ids: idsOf(row, idIndexes),
      isLocked: false,
    })),
    columns: items.filter(holdsPoints).map((index) => ({
      index,
      header: cellAt(header, index),
      max: null,
      feedbackIndex: items.find((other) => isFeedback(other) && itemName(other) === itemName(index)) ?? null,
    })),
  };
}
