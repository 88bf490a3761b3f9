// Reads the marks from the grades CSV that the page saves, so that the CLI can use them. The teacher may have edited it in a spreadsheet.
import { groupBy, indexBy, type Result } from '../../../../base/index.ts';
import { parsePoints } from '../../../../core/scenario/points.ts';
import { studentIdKey } from '../model/student-id.ts';
import { findBlackboardLogins, listStudentNames, type StudentIdentity, type Uploader } from '../submissions/student-identity.ts';
import { findCsvTable, plainInteger, parseGrade, type CsvFile, type CsvRow } from './csv-document.ts';
import type { Gradebook } from './read-gradebook.ts';
import { NO_MARK, type Mark } from './scores.ts';

interface MarkedSubmission extends Uploader, StudentIdentity {
  readonly answer: string;
  readonly variantId: string;
}

interface MarkRow {
  readonly name: string;
  readonly studentKey: string;
  readonly mark: Mark;
  /** Null if the file lacks the column. The mark then applies to every run of the student. */
  readonly answer: string | null;
  readonly variantId: string | null;
}

interface MarksFile {
  /** The rows that have a mark, a comment or an accepted ID, keyed by `runKeyOf`. */
  readonly rowsByRun: ReadonlyMap<string, readonly MarkRow[]>;
  readonly maxAnswerPoints: number;
  /** Names each comment that is ignored because another row has a different comment for the same answer. */
  readonly warnings: readonly string[];
}

const idKeyOf = (id: string): string => studentIdKey(plainInteger(id));
const studentKeyOf = (name: string, studentId: string): string =>
  studentId === '' ? `name ${name.normalize()}` : `ID ${idKeyOf(studentId)}`;

/** Spreadsheets change line ends and blanks, and the page puts an apostrophe before text that looks like a formula. */
const answerKeyOf = (text: string): string => text.normalize().replace(/\s+/g, '').replace(/^'+/, '');

const runKeyOf = (studentKey: string, answer: string | null, variantId: string | null): string =>
  JSON.stringify([studentKey, answer && answerKeyOf(answer), variantId && idKeyOf(variantId)]);

/** As in the page, a mark applies only to the answer that the teacher has read. */
const findRows = ({ rowsByRun }: MarksFile, studentKeys: readonly string[], { answer, variantId }: MarkedSubmission): readonly MarkRow[] =>
  [...new Set(studentKeys)]
    .flatMap((student) => [answer, null].flatMap((text) => [variantId, null].map((id) => runKeyOf(student, text, id))))
    .flatMap((key) => rowsByRun.get(key) ?? []);

interface AssignedMarks {
  /** One mark for each submission, in order. */
  readonly marks: readonly Mark[];
  /** Gives the reason for each mark that is not used. */
  readonly warnings: readonly string[];
}

/** Gives each row's mark to the one student whom it fits. The gradebook helps to find the login in a Blackboard file name. */
export function assignMarks(file: MarksFile, submissions: readonly MarkedSubmission[], gradebook: Gradebook | null): AssignedMarks {
  const rows = [...file.rowsByRun.values()].flat();
  const idKey = (id: string): string => studentKeyOf('', id);
  const knownIds = new Set([
    ...rows.map(({ studentKey }) => studentKey),
    ...(gradebook?.students ?? []).flatMap(({ ids }) => ids.map(idKey)),
  ]);
  const logins = findBlackboardLogins(submissions, (id) => knownIds.has(idKey(id)));
  const fits = submissions.map((submission, i) => {
    const { login, known } = logins[i]!;
    const assigned = gradebook?.students[gradebook.assignedRows.get(submission.owner) ?? -1];
    const id = submission.studentId || (known.find((each) => assigned?.ids.includes(studentIdKey(each))) ?? login);
    const possible = id === '' ? findRows(file, known.map(idKey), submission) : [];
    const keys = [...(id === '' ? [] : [idKey(id)]), ...submission.aliases.map((name) => studentKeyOf(name, ''))];
    // One student may be in several downloads.
    const student = { ...submission, owner: submission.studentId || submission.owner };
    // The same written answer confirms a login that the file name leaves open.
    return { student, possible, certain: [...findRows(file, keys, submission), ...possible.filter(({ answer }) => Boolean(answer))] };
  });
  const indexStudents = (kind: 'certain' | 'possible'): ((row: MarkRow) => readonly string[]) => {
    const byRow = groupBy(
      fits.flatMap((fit) => fit[kind].map((row) => ({ row, ...fit.student }))),
      ({ row }) => row,
    );
    return (row) => listStudentNames(byRow.get(row) ?? []);
  };
  const [listCertain, listPossible] = [indexStudents('certain'), indexStudents('possible')];
  const used = fits.map(({ certain }) => {
    const own = certain.filter((row) => listCertain(row).length === 1);
    return own.find(({ mark }) => mark.points !== null) ?? own[0];
  });
  const usedRows = new Set(used);
  const warnings = rows.flatMap((row) => (usedRows.has(row) ? [] : [describeUnusedMark(row, listCertain(row), listPossible(row))]));
  return { marks: used.map((row) => row?.mark ?? NO_MARK), warnings };
}

function describeUnusedMark({ name }: MarkRow, certain: readonly string[], possible: readonly string[]): string {
  const start = `The mark of ${name} is not used, because`;
  if (certain.length === 1) return `${start} another row has the mark of ${certain[0]}.`;
  const candidates = [...certain, ...possible].map((candidate) => `“${candidate}”`);
  return candidates.length === 0
    ? `${start} no submission has that student, variant and written answer.`
    : `${start} its student is uncertain. Enter ${candidates.join(' or ')} in the column “student”, and no student ID.`;
}

/** A spreadsheet may write a mark with an exponent, as in `1.50E+00`. */
const parseMark = (text: string): number | null => parsePoints(/e/i.test(text) ? String(parseGrade(text)) : text.normalize('NFKC'));

/** `defaultMax` is the maximum mark if the file does not state a maximum. */
export const readMarksFile = (file: CsvFile, defaultMax: number): Result<MarksFile> =>
  findCsvTable(file, 'lacks the columns “student” and “answer points”; expected the CSV of Grade submissions', (_, header, rows) => {
    const columns = header.cells.map((text) => text.toLowerCase());
    return columns.includes('student') && columns.includes('answer points') ? readMarks(columns, rows, defaultMax) : null;
  });

/** A string result is an error message that follows the file's name. */
function readMarks(columns: readonly string[], rows: readonly CsvRow[], defaultMax: number): MarksFile | string {
  const indexes = new Map(columns.map((column) => [column, columns.indexOf(column)]));
  const cellOf = ({ cells }: CsvRow, column: string): string => (cells[indexes.get(column) ?? -1] ?? '').replace(/^'(?=[=+\-@])/, '');
  const maxAnswerPoints = rows.map((row) => parseMark(cellOf(row, 'max answer points'))).find((max) => max !== null) ?? defaultMax;
  const distinctRows = new Map<string, MarkRow>();
  const warnings: string[] = [];
  for (const row of rows) {
    const cell = (column: string): string => cellOf(row, column);
    const optionalCell = (column: string): string | null => (indexes.has(column) ? cell(column) : null);
    const [name, comment, points] = [cell('student'), cell('comment'), parseMark(cell('answer points'))];
    const who = name || 'a row without a student';
    const found = `has the mark “${cell('answer points')}” for ${who}`;
    if (row.cells.slice(columns.length).some((text) => text !== ''))
      return `has more cells in the row that starts with “${row.cells[0]}” than in the header. Put a decimal comma in quotes`;
    if (points === null && cell('answer points') !== '') return `${found}; expected a number with at most two decimals`;
    if (points !== null && points > maxAnswerPoints)
      return `${found}; expected at most ${maxAnswerPoints}. The column “max answer points” sets the maximum`;
    const idAccepted = cell('id check').toLowerCase() === 'accepted';
    if (points === null && comment === '' && !idAccepted) continue;
    const studentKey = studentKeyOf(name, cell('student id'));
    const run = { studentKey, answer: optionalCell('written answer'), variantId: optionalCell('variant id') };
    // A student's runs with the same answer share a mark, so the page repeats it in each of their rows.
    const key = JSON.stringify(run);
    const twin = distinctRows.get(key)?.mark ?? NO_MARK;
    if (points !== null && (twin.points ?? points) !== points) return `${found}, but another row has ${twin.points}; expected one mark`;
    const [used, ignored] = twin.points === null ? [comment, twin.comment] : [twin.comment, comment];
    if (used !== '' && ignored !== '' && used !== ignored)
      warnings.push(`The marks have two comments on one answer of ${who}. “${used}” is used, and “${ignored}” is ignored.`);
    const mark = { points: points ?? twin.points, comment: used || ignored, idAccepted: idAccepted || twin.idAccepted };
    distinctRows.set(key, { ...run, name, mark });
  }
  const rowsByRun = indexBy([...distinctRows.values()], (row) => [runKeyOf(row.studentKey, row.answer, row.variantId)]);
  return { rowsByRun, maxAnswerPoints, warnings };
}
