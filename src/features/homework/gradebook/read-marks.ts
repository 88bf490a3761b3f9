// Reads the marks from the grades CSV that the page saves, so that the CLI can use them. The teacher may have edited it in a spreadsheet.
import { errorResult, ok, type Result } from '../../../base/result.ts';
import { parsePoints } from '../../../core/scenario/assignment.ts';
import { studentIdKey } from '../model/student-id.ts';
import { CSV_SEPARATORS, MAX_ROWS_ABOVE_HEADER, parseCsv, plainInteger, readCsvSource, type CsvRow } from './csv-document.ts';
import type { Mark } from './scores.ts';

interface MarkedSubmission {
  readonly name: string;
  /** The learning platform's ID, or ''. */
  readonly studentId: string;
  readonly answer: string;
  readonly variantId: string;
}

interface MarkRow {
  readonly name: string;
  readonly mark: Mark;
  /** Null if the file lacks the column. The mark then applies to every run of the student. */
  readonly answer: string | null;
  readonly variantId: string | null;
}

export interface MarksFile {
  /** The rows that have a mark, a comment or an accepted ID, keyed by `studentKeyOf`. */
  readonly rowsByStudent: ReadonlyMap<string, readonly MarkRow[]>;
  readonly maxAnswerPoints: number;
}

const idKeyOf = (id: string): string => studentIdKey(plainInteger(id));
const studentKeyOf = (name: string, studentId: string): string =>
  studentId === '' ? `name ${name.normalize()}` : `ID ${idKeyOf(studentId)}`;

/** Spreadsheets change line ends and blanks, and the page puts an apostrophe before text that looks like a formula. */
const answerKeyOf = (text: string): string => text.normalize().replace(/\s+/g, '').replace(/^'+/, '');

/** As in the page, a mark applies only to the answer that the teacher has read. */
export function findMarkRow({ rowsByStudent }: MarksFile, { name, studentId, answer, variantId }: MarkedSubmission): MarkRow | null {
  const rows = [studentKeyOf(name, studentId), studentKeyOf(name, '')]
    .flatMap((key) => rowsByStudent.get(key) ?? [])
    .filter((row) => answerKeyOf(row.answer ?? answer) === answerKeyOf(answer))
    .filter((row) => idKeyOf(row.variantId ?? variantId) === idKeyOf(variantId));
  return rows.find(({ mark }) => mark.points !== null) ?? rows[0] ?? null;
}

const columnKeyOf = (header: string): string => header.toLowerCase();
const isHeader = ({ cells }: CsvRow): boolean => ['student', 'answer points'].every((column) => cells.map(columnKeyOf).includes(column));

/** Returns the header and the rows below it. */
function readTable(bytes: Uint8Array, name: string): Result<readonly CsvRow[]> {
  const source = readCsvSource(bytes, name);
  if (!source.ok) return source;
  let problem = 'lacks the columns “student” and “answer points”; expected the CSV of Grade submissions';
  for (const separator of CSV_SEPARATORS) {
    const rows = parseCsv(source.value, separator)?.rows;
    if (rows === undefined) problem = 'has a quoted cell that is not closed; expected a complete CSV file';
    const headerIndex = rows?.slice(0, MAX_ROWS_ABOVE_HEADER + 1).findIndex(isHeader) ?? -1;
    if (headerIndex >= 0) return ok(rows!.slice(headerIndex));
  }
  return errorResult(`${name} ${problem}.`);
}

/** `defaultMax` is the maximum mark if the file does not state a maximum. */
export function readMarksFile(bytes: Uint8Array, name: string, defaultMax: number): Result<MarksFile> {
  const table = readTable(bytes, name);
  if (!table.ok) return table;
  const [header, ...rows] = table.value;
  const columns = header!.cells.map(columnKeyOf);
  const cellAt = (cells: readonly string[], column: string): string =>
    (cells[columns.indexOf(columnKeyOf(column))] ?? '').replace(/^'(?=[=+\-@])/, '');
  const maxAnswerPoints =
    rows.map(({ cells }) => parsePoints(cellAt(cells, 'max answer points'))).find((max) => max !== null) ?? defaultMax;
  const rowsByStudent = new Map<string, MarkRow[]>();
  for (const { cells } of rows) {
    const cell = (column: string): string => cellAt(cells, column);
    const optionalCell = (column: string): string | null => (columns.includes(columnKeyOf(column)) ? cell(column) : null);
    const points = parsePoints(cell('answer points'));
    const found = `${name}: the mark of ${cell('student') || 'a row without a student'} is “${cell('answer points')}”`;
    if (cells.slice(columns.length).some((text) => text !== ''))
      return errorResult(`${name}: the row that starts with “${cells[0]}” has more cells than the header. Put a decimal comma in quotes.`);
    if (points === null && cell('answer points') !== '') return errorResult(`${found}; expected a number.`);
    if (points !== null && points > maxAnswerPoints)
      return errorResult(`${found}; expected at most ${maxAnswerPoints}. The column “max answer points” sets the maximum.`);
    const mark = { points, comment: cell('comment'), idAccepted: cell('ID check').toLowerCase() === 'accepted' };
    if (points === null && mark.comment === '' && !mark.idAccepted) continue;
    const key = studentKeyOf(cell('student'), cell('student ID'));
    const row = { name: cell('student'), mark, answer: optionalCell('written answer'), variantId: optionalCell('variant ID') };
    const own = rowsByStudent.get(key) ?? [];
    // A student's runs with the same answer share a mark, so the page repeats it in each of their rows.
    const twin = own.find((other) => other.answer === row.answer && other.variantId === row.variantId);
    if (twin === undefined) own.push(row);
    else if (twin.mark.points === null) own[own.indexOf(twin)] = row;
    else if (points !== null && points !== twin.mark.points)
      return errorResult(`${found}, but another row has ${twin.mark.points}; expected one mark.`);
    rowsByStudent.set(key, own);
  }
  return ok({ rowsByStudent, maxAnswerPoints });
}
