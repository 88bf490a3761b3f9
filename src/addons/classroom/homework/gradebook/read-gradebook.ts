// Recognizes the files that Moodle and Canvas export and import again.
import { indexBy, type Result } from '../../../../base/index.ts';
import {
  cellAt,
  findCsvTable,
  parseGrade,
  plainInteger,
  splitColumnHeaderSuffix,
  type CsvDocument,
  type CsvFile,
  type LoadedCsvFile,
  type CsvRow,
  type DecimalSign,
} from './csv-document.ts';
import { studentIdKey } from '../model/student-id.ts';

export interface GradebookStudent {
  readonly row: CsvRow;
  /** The name is empty under anonymous marking. */
  readonly name: string;
  /** The given name and the family name, or only the full name. */
  readonly nameParts: readonly string[];
  /** A cell that tells students with the same name apart, such as `Participant 11` or an email address. */
  readonly identifier: string;
  /** The number in the names of the student's downloaded files, or '' if the format lacks it. */
  readonly platformId: string;
  /** The keys of the IDs that the student may have entered: ID number, login, email address, and the address before the `@`. */
  readonly ids: readonly string[];
  /** The cells that hold these IDs. */
  readonly idCells: readonly string[];
}

export interface GradeColumn {
  readonly index: number;
  readonly header: string;
  /** Null if the file does not establish the maximum grade. */
  readonly max: number | null;
  readonly feedbackIndex: number | null;
}

/** What the reader of one format finds below a header. */
interface GradebookLayout {
  readonly format: 'moodle-worksheet' | 'moodle-gradebook' | 'canvas';
  readonly students: readonly GradebookStudent[];
  /** In a worksheet, the first is Moodle's grade column. */
  readonly columns: readonly GradeColumn[];
  /** The columns that the teacher may choose for the comments. */
  readonly feedbackIndexes: readonly number[];
  /** Null if no number in the file has a decimal sign. The grades then get points, which both platforms accept in every language. */
  readonly decimalSign: DecimalSign | null;
  /** Canvas only: the "Points Possible" row, and the sign that groups digits. */
  readonly pointsRow?: CsvRow | undefined;
  readonly groupSign?: DecimalSign;
  /** Worksheet only: the column "Grade can be changed". */
  readonly lockIndex?: number;
  /** Moodle gradebook only: the headers of the profile fields, and of those that hold the name. */
  readonly userFields?: readonly string[];
  readonly nameFields?: readonly string[];
  /** Moodle gradebook only: the column "Last downloaded from this course", and the distinct cells that the students have in it. */
  readonly downloadTimes?: { readonly header: string; readonly cells: readonly string[] };
}

export interface Gradebook extends GradebookLayout {
  readonly document: CsvDocument;
  readonly header: CsvRow;
  /** The teacher's decisions: for the owner of a submission, an index into `students`, or -1 for none of them. */
  readonly assignedRows: ReadonlyMap<string, number>;
}

const NOT_A_GRADEBOOK =
  'is not a gradebook; expected a grading worksheet or gradebook from Moodle, or a gradebook from Canvas, with at least one student. A worksheet that is not in English needs its columns in their original order';

/** `nameFields` are the headers of the name columns of a Moodle gradebook, if the teacher has chosen them. */
export const readGradebook = (file: CsvFile, nameFields: readonly string[] = []): Result<Gradebook> =>
  findCsvTable(file, NOT_A_GRADEBOOK, (document, header, body): Gradebook | string | null => {
    if (header.cells.length < 4 || header.cells[1] === '') return null;
    const layout = readCanvas(document, header, body) ?? readMoodle(header, body, nameFields);
    if (layout === null || typeof layout === 'string') return layout;
    const shifted = layout.students.find(({ row }) => row.cells.slice(header.cells.length).some((cell) => cell !== ''));
    if (shifted !== undefined) return `has more cells in the row that starts with “${shifted.row.cells[0]}” than in the header`;
    return layout.students.length === 0 ? null : { ...layout, document, header, assignedRows: new Map() };
  });

/** Returns the decimal sign of the first number that `fraction` matches, searching the columns in the order of `indexes`. */
function findDecimalSign(rows: readonly CsvRow[], indexes: readonly number[], fraction = /([.,])\d+(e.*)?$/i): DecimalSign | null {
  for (const index of indexes) {
    const found = rows.find((row) => fraction.test(cellAt(row, index)) && parseGrade(cellAt(row, index)) !== null);
    if (found !== undefined) return fraction.exec(cellAt(found, index))![1] as DecimalSign;
  }
  return null;
}

const isGradeOrBlank = (cell: string): boolean => /^-?[\d.,]*$/.test(cell) || parseGrade(cell) !== null;

const findColumns = ({ cells }: CsvRow, test: (header: string, index: number) => boolean): readonly number[] =>
  cells.flatMap((header, index) => (test(header.normalize('NFKC'), index) ? [index] : []));

const idKeysOf = (row: CsvRow, indexes: readonly number[]): readonly string[] =>
  indexes
    .flatMap((index) => [plainInteger(cellAt(row, index)), cellAt(row, index).split('@').slice(0, -1)].flat())
    .map(studentIdKey)
    .filter((id) => id !== '');

const readIds = (row: CsvRow, indexes: readonly number[]): Pick<GradebookStudent, 'ids' | 'idCells'> => ({
  ids: idKeysOf(row, indexes),
  idCells: indexes.map((index) => plainInteger(cellAt(row, index))).filter((cell) => cell !== ''),
});

/** Canvas writes the headers of its student columns and totals in English in every language. */
function readCanvas({ separator }: CsvDocument, header: CsvRow, body: readonly CsvRow[]): GradebookLayout | null {
  const named = (pattern: RegExp): readonly number[] => findColumns(header, (text) => pattern.test(text));
  const [idIndex] = named(/^id$/i);
  const splitName = [...named(/^lastname$/i), ...named(/^firstname$/i)];
  const nameIndexes = splitName.length === 2 ? splitName : named(/^student$/i).slice(0, 1);
  if (idIndex === undefined || nameIndexes.length === 0 || named(/^section$/i).length === 0) return null;
  const holdsPoints = (row: CsvRow): boolean => cellAt(row, idIndex) === '' && row.cells.some((cell) => parseGrade(cell) !== null);
  const pointsRow = body.find((row) => /points possible/i.test(cellAt(row, nameIndexes[0]!))) ?? body.slice(0, 2).find(holdsPoints);
  const idIndexes = named(/^(SIS User |SIS Login |Integration )?ID$/i);
  // An assignment's header ends with its ID. A total's header may end with a grading period.
  const totals = named(/(Current|Final|Override) (Score|Points|Grade)/);
  const assignments = named(/\(\d+\)$/).filter((index) => !totals.includes(index));
  // Canvas writes two decimals and may group digits. It separates cells with semicolons in languages that have a decimal comma.
  const decimalSign = findDecimalSign(body, [...assignments, ...totals], /([.,])\d\d?(e.*)?$/i);
  const groupSign = (decimalSign === null ? separator === ';' : decimalSign === ',') ? '.' : ',';
  return {
    format: 'canvas',
    pointsRow,
    groupSign,
    decimalSign,
    feedbackIndexes: [],
    students: body
      .filter((row) => row !== pointsRow && idKeysOf(row, idIndexes).length > 0 && /^[\d.,]*$/.test(cellAt(row, idIndex)))
      .map((row) => {
        const name = nameIndexes.map((index) => cellAt(row, index)).join(', ');
        const platformId = plainInteger(cellAt(row, idIndex));
        return { row, name, nameParts: name.split(',').reverse(), identifier: platformId, platformId, ...readIds(row, idIndexes) };
      }),
    columns: assignments.map((index) => ({
      index,
      header: cellAt(header, index),
      max: pointsRow === undefined ? null : parseGrade(cellAt(pointsRow, index), groupSign),
      feedbackIndex: null,
    })),
  };
}

const isExportTime = (cell: string): boolean => /^1\d{9}$/.test(plainInteger(cell));
const holdsGrades = (body: readonly CsvRow[], index: number): boolean => body.every((row) => isGradeOrBlank(cellAt(row, index)));
const valuesOf = (body: readonly CsvRow[], index: number): readonly string[] => body.map((row) => cellAt(row, index)).filter(Boolean);
const findHeader = (header: CsvRow, pattern: RegExp): number | undefined => findColumns(header, (text) => pattern.test(text)).at(-1);

/** False for a column in which students share a value, such as the department or the status. */
function holdsIds(body: readonly CsvRow[], index: number): boolean {
  const values = valuesOf(body, index);
  return values.length > 0 && new Set(values).size >= 0.9 * values.length;
}

/**
 * Moodle translates its headers, so columns are found by their position and content. English headers are recognized as well, which allows
 * any order of the columns. Returns a string if the file is from Moodle, but cannot be filled in.
 */
function readMoodle(header: CsvRow, rows: readonly CsvRow[], nameFields: readonly string[]): GradebookLayout | string | null {
  // A gradebook that starts with user names such as `s123` resembles a worksheet, and a worksheet's ID numbers may resemble times.
  const lastItemIndex = header.cells.findLastIndex((text) => splitColumnHeaderSuffix(text).suffix !== '');
  const endsWithTime = isExportTime(rows[0]?.cells[lastItemIndex + 1] ?? '') && lastItemIndex >= 0;
  return (endsWithTime ? null : readWorksheet(header, rows)) ?? readCourseGradebook(header, rows, nameFields);
}

const PARTICIPANT = /^\D+(\d+)$/;

// The columns are: identifier, name, user fields, status, grade, maximum grade or scale, workflow state, grade can be changed,
// last modified (submission), online text, last modified (grade), feedback comments. Several of them are optional.
function readWorksheet(header: CsvRow, rows: readonly CsvRow[]): GradebookLayout | string | null {
  const namedMax = findHeader(header, /^maximum grade$/i);
  const named = (pattern: RegExp): number | undefined => (namedMax === undefined ? undefined : findHeader(header, pattern));
  const identifierIndex = named(/^identifier$/i) ?? 0;
  const body = rows.filter((row) => PARTICIPANT.test(cellAt(row, identifierIndex)));
  const [first] = body;
  const modifiedIndexes = findColumns(header, (text) => /\)(<\/\w+>)?$/.test(text));
  if (first === undefined || 2 * body.length < rows.length || modifiedIndexes.length === 0) return null;
  const precedesModified = (index: number): boolean =>
    !modifiedIndexes.includes(index) && [2, 3].some((distance) => modifiedIndexes.includes(index + distance));
  const candidates = findColumns(header, (_, index) => index >= 3 && precedesModified(index));
  const maxIndex = namedMax ?? candidates.findLast((index) => parseGrade(cellAt(first, index)) !== null);
  if (maxIndex === undefined)
    return /^identifier$/i.test(cellAt(header, 0)) || candidates.some((index) => cellAt(first, index).includes('\n')) ? USES_SCALE : null;
  const gradeIndex = named(/^grade$/i) ?? maxIndex - 1;
  const problem = findWorksheetProblem(header, body, { identifierIndex, gradeIndex, maxIndex });
  // Without English headers, a constant column of numbers is the only sign that the file is a worksheet.
  if (problem !== null) return namedMax === undefined && !holdsGrades(body, maxIndex) ? null : problem;
  const lockIndex = named(/^grade can be changed$/i) ?? (modifiedIndexes.find((index) => index > maxIndex) ?? 0) - 1;
  // Anonymous marking leaves only the status, and perhaps the group, between the identifier and the grade.
  const hasNames =
    gradeIndex > 2 && !/^(status|statut|stato|estado|estat)$/i.test(cellAt(header, 1)) && 2 * new Set(valuesOf(body, 1)).size > body.length;
  const nameIndex = named(/^full name$/i) ?? (hasNames ? 1 : -1);
  const known = [identifierIndex, nameIndex, gradeIndex, maxIndex, lockIndex];
  const isUserField = (text: string, index: number): boolean =>
    (index > 1 && index < gradeIndex - 1) || /^(id number|email address|username)$/i.test(text);
  const idIndexes = findColumns(header, (text, index) => !known.includes(index) && isUserField(text, index) && holdsIds(body, index));
  const otherIndexes = findColumns(header, (text, i) => text !== '' && ![known, idIndexes, modifiedIndexes].some((l) => l.includes(i)));
  const following = otherIndexes.find((index) => index === modifiedIndexes.at(-1)! + 1);
  const feedbackIndex = named(/^feedback comments$/i) ?? following ?? null;
  const gradeIndexes = [gradeIndex, ...otherIndexes.filter((index) => index !== feedbackIndex && holdsGrades(body, index))];
  const max = parseGrade(cellAt(first, maxIndex));
  return {
    format: 'moodle-worksheet',
    lockIndex,
    feedbackIndexes: otherIndexes,
    decimalSign: findDecimalSign(body, [maxIndex, gradeIndex]),
    students: body.map((row) => {
      const [name, identifier] = [cellAt(row, nameIndex), cellAt(row, identifierIndex)];
      const platformId = PARTICIPANT.exec(identifier)![1]!;
      return { row, name, nameParts: splitFullName(name), identifier, platformId, ...readIds(row, idIndexes) };
    }),
    columns: gradeIndexes.map((index) => ({ index, header: cellAt(header, index), max, feedbackIndex })),
  };
}

const splitFullName = (name: string): readonly string[] => name.split(/ (?=\S+$)/);

const USES_SCALE =
  'lacks a column of numeric grades followed by the same maximum grade in every row; expected an assignment that is graded with points, not with a scale';

function findWorksheetProblem(
  header: CsvRow,
  body: readonly CsvRow[],
  { identifierIndex, gradeIndex, maxIndex }: Readonly<Record<'identifierIndex' | 'gradeIndex' | 'maxIndex', number>>,
): string | null {
  const maxOf = (row: CsvRow): number | null => parseGrade(cellAt(row, maxIndex));
  const max = body.map(maxOf).find((value) => value !== null);
  const found = (row: CsvRow, index: number): string =>
    `has “${cellAt(row, index)}” in the column “${cellAt(header, index)}” of ${cellAt(row, identifierIndex)}`;
  const badGrade = body.find((row) => !isGradeOrBlank(cellAt(row, gradeIndex)));
  const badMax = body.find((row) => maxOf(row) !== max);
  if (!max) return USES_SCALE;
  if (badGrade !== undefined) return `${found(badGrade, gradeIndex)}; expected a number or an empty cell`;
  return badMax === undefined ? null : `${found(badMax, maxIndex)}; expected the same number in every row`;
}

/** One column of a grade item. Its header is `NAME (TYPE)`, where the type is a display type or the word for feedback. */
interface ItemColumn {
  readonly index: number;
  readonly name: string;
  readonly suffix: string;
}

const SAMPLE_ROWS = 20;

/** The rows of a Moodle gradebook's students, and the column after its grade items. */
interface StudentRows {
  readonly body: readonly CsvRow[];
  readonly timeIndex: number;
}

function findTimedRows(header: CsvRow, rows: readonly CsvRow[]): StudentRows | null {
  const timedRow = rows.slice(0, SAMPLE_ROWS).find(({ cells }) => cells.some(isExportTime));
  const timeIndex = timedRow?.cells.findLastIndex(isExportTime) ?? -1;
  const body = rows.filter((row) => isExportTime(cellAt(row, timeIndex)));
  const areMostRowsTimed = body.length > 0 && 2 * body.length >= rows.length;
  return areMostRowsTimed && !isExportTime(cellAt(header, timeIndex)) ? { body, timeIndex } : null;
}

/** A student has two names, or a name and an ID. A row of totals has only a label. */
const isStudentRow = (row: CsvRow, userIndexes: readonly number[]): boolean =>
  userIndexes.filter((index) => cellAt(row, index) !== '').length >= 2;

/** English headers identify a gradebook whose times were changed or removed. Moodle imports it if the whole column is gone. */
function findRowsByHeader(header: CsvRow, rows: readonly CsvRow[]): StudentRows | null {
  if (findHeader(header, /\(real\)$/i) === undefined) return null;
  const timeIndex = findHeader(header, /^last downloaded from this course$/i) ?? header.cells.length;
  const userIndexes = findColumns(header, (text, index) => index < timeIndex && splitColumnHeaderSuffix(text).suffix === '');
  return { body: rows.filter((row) => isStudentRow(row, userIndexes)), timeIndex };
}

/** Returns the reason if the file has a gradebook's layout, but the column after its last grade item is empty. */
function describeMissingTimes(header: CsvRow, rows: readonly CsvRow[]): string | null {
  const lastIndex = header.cells.length - 1;
  const isItem = (index: number): boolean => splitColumnHeaderSuffix(cellAt(header, index)).suffix !== '';
  const followsItem = isItem(lastIndex - 1) && !isItem(lastIndex) && cellAt(header, lastIndex) !== '';
  if (!followsItem || rows.length === 0 || valuesOf(rows, lastIndex).length > 0) return null;
  return `has no download times in its last column, “${cellAt(header, lastIndex)}”; expected them in a Moodle gradebook that is not in English. Download the gradebook again`;
}

// The columns are: user fields, the display types and the feedback of each item, and the export time.
function readCourseGradebook(
  header: CsvRow,
  rows: readonly CsvRow[],
  chosenNameFields: readonly string[],
): GradebookLayout | string | null {
  const found = findTimedRows(header, rows) ?? findRowsByHeader(header, rows);
  if (found === null) return describeMissingTimes(header, rows);
  const { body, timeIndex } = found;
  const itemColumns = findItemColumns(header, timeIndex);
  const isItem = new Set(itemColumns.map(({ index }) => index));
  const userIndexes = findColumns(header, (text, index) => text !== '' && index !== timeIndex && !isItem.has(index));
  if (itemColumns.length === 0 || userIndexes.length === 0) return null;
  const chosen = chosenNameFields.flatMap((field) => userIndexes.find((index) => cellAt(header, index) === field) ?? []);
  const nameIndexes = chosen.length > 0 ? chosen : findNameColumns(header, body, userIndexes);
  // A column after the export time has been added later, and may hold grades.
  const isAdded = (index: number): boolean => index > timeIndex && itemColumns[0]!.index < timeIndex;
  const idIndexes = userIndexes.filter((index) => !nameIndexes.includes(index) && !isAdded(index) && holdsIds(body, index));
  const columns = findGradeColumns(header, body, itemColumns);
  const gradeIndexes = columns.map(({ index }) => index);
  // `body` omits a student whose time is missing.
  const timedRows = [...body, ...rows.filter((row) => isStudentRow(row, [...nameIndexes, ...idIndexes]))];
  const downloadTimes = { header: cellAt(header, timeIndex), cells: [...new Set(timedRows.map((row) => cellAt(row, timeIndex)))] };
  return {
    format: 'moodle-gradebook',
    ...(downloadTimes.header !== '' && { downloadTimes }),
    userFields: userIndexes.map((index) => cellAt(header, index)),
    nameFields: nameIndexes.map((index) => cellAt(header, index)),
    feedbackIndexes: [...isItem].filter((index) => !gradeIndexes.includes(index)),
    decimalSign: findDecimalSign(body, gradeIndexes),
    students: body.map((row) => {
      const nameParts = nameIndexes.map((index) => cellAt(row, index));
      const identifier = idIndexes.map((index) => cellAt(row, index)).findLast(Boolean) ?? '';
      return { row, name: nameParts.join(' '), nameParts, identifier, platformId: '', ...readIds(row, idIndexes) };
    }),
    columns,
  };
}

/** A user field may also end with parentheses, as `Apellido(s)` does. The items are those with a type that occurs next to the time. */
function findItemColumns(header: CsvRow, timeIndex: number): readonly ItemColumn[] {
  const all = header.cells.map((text, index) => ({ ...splitColumnHeaderSuffix(text), index }));
  const outwards = [...all.slice(0, timeIndex).reverse(), ...all.slice(timeIndex)];
  const types = new Set<string>();
  for (const { suffix } of outwards) {
    if (suffix !== '') types.add(suffix);
    else if (types.size > 0) break;
  }
  return all.filter(({ suffix }) => types.has(suffix));
}

/** A site chooses its user fields. User names are lowercase, and other IDs have digits or an `@`. */
function findNameColumns(header: CsvRow, body: readonly CsvRow[], userIndexes: readonly number[]): readonly number[] {
  const named = [/^first name$/i, /^(last name|surname)$/i].flatMap((pattern) => findHeader(header, pattern) ?? []);
  const isName = (text: string): boolean => /[\p{Lu}\p{Lo}]/u.test(text) && !/[\d@]/.test(text);
  const likely = userIndexes.filter((index) => 2 * valuesOf(body, index).filter(isName).length > body.length);
  return [named, likely, userIndexes].find((indexes) => indexes.length >= 2)?.slice(0, 2) ?? userIndexes;
}

function findGradeColumns(header: CsvRow, body: readonly CsvRow[], itemColumns: readonly ItemColumn[]): readonly GradeColumn[] {
  const has = ({ index }: ItemColumn, pattern: RegExp): boolean => body.some((row) => pattern.test(cellAt(row, index)));
  const holdsPercentages = (column: ItemColumn): boolean => has(column, /\d ?%$/) && !has(column, /\p{L}/u);
  const percentageTypes = new Set(itemColumns.filter(holdsPercentages).map(({ suffix }) => suffix));
  const holdsPoints = ({ index, suffix }: ItemColumn): boolean =>
    !percentageTypes.has(suffix) && !/^(percentage|letter|feedback)$/i.test(suffix) && holdsGrades(body, index);
  // Two items may have the same name, so a repeated header starts the next item.
  const twins = indexBy(itemColumns, ({ index }) => [cellAt(header, index)]);
  const itemKeyOf = (column: ItemColumn): string => `${twins.get(cellAt(header, column.index))!.indexOf(column)} ${column.name}`;
  const items = [...indexBy(itemColumns, (column) => [itemKeyOf(column)]).values()].flatMap((columns) => {
    const candidates = columns.filter(holdsPoints);
    const points = candidates.find((column) => has(column, /./)) ?? candidates[0];
    return points === undefined ? [] : [{ points, others: columns.filter((column) => column !== points) }];
  });
  // Every display type has `-` for a missing grade and is never empty. Feedback is empty if it is missing, with or without a grade.
  const showsFeedback = (grade: string, cell: string): boolean => (cell === '' ? grade !== '' : grade === '-' && cell !== '-');
  const feedbackColumns = items.flatMap(({ points, others }) =>
    others.filter(({ index }) => body.some((row) => showsFeedback(cellAt(row, points.index), cellAt(row, index)))),
  );
  const feedbackTypes = new Set(feedbackColumns.map(({ suffix }) => suffix));
  const isFeedback = (column: ItemColumn): boolean =>
    feedbackTypes.has(column.suffix) || !has(column, /./) || /^(feedback|retroalimentación|commentaire)$/i.test(column.suffix);
  return items
    .filter(({ points }) => !/^(course|category) total/i.test(points.name))
    .map(({ points: { index }, others }) => ({
      index,
      header: cellAt(header, index),
      max: deriveMax(body, index, others.find(holdsPercentages)?.index ?? -1),
      feedbackIndex: others.findLast(isFeedback)?.index ?? null,
    }));
}

/** Returns the whole number of which every grade is its stated percentage, if there is one. */
function deriveMax(body: readonly CsvRow[], gradeIndex: number, percentageIndex: number): number | null {
  const estimates = body.flatMap((row) => {
    const percentage = parseGrade(cellAt(row, percentageIndex).replace(/ ?%$/, '')) ?? 0;
    // Rounding distorts the estimate of a small percentage.
    return percentage < 20 ? [] : [(100 * (parseGrade(cellAt(row, gradeIndex)) ?? 0)) / percentage];
  });
  const max = Math.round(estimates[0] ?? 0);
  return max > 0 && estimates.every((estimate) => Math.abs(estimate - max) < 0.05) ? max : null;
}

/** The layout does not depend on the code page, so for a file without an encoding, one in which every byte is valid stands in. */
export const isGradebook = (file: LoadedCsvFile): boolean => readGradebook({ ...file, encoding: file.encoding ?? 'windows-1252' }).ok;
