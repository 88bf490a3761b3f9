// Writes the scores into one column of a gradebook, and their feedback into its feedback column. No other cell changes, so the platform's own
// check for grades that were modified after the export keeps working.
import { applyCsvEdits, cellAt, parseGrade, splitColumnHeaderSuffix, type CsvEdit, type CsvRow, type DecimalSign } from './csv-document.ts';
import type { Gradebook, GradebookStudent, GradeColumn } from './read-gradebook.ts';
import { BREAKDOWN_PREFIX, feedbackOf, roundPoints, type Score } from './scores.ts';
import { indexBy, pluralize, groupBy } from '../../../../base/index.ts';

/** How a gradebook is filled in, as decided from the file and from the teacher's corrections. */
interface FillSettings {
  readonly column: GradeColumn;
  readonly feedbackIndex: number | null;
  /** The grade that full points give. */
  readonly maxGrade: number;
  readonly decimalSign: DecimalSign;
  /** The text that marks a locked row of a worksheet, or '' if no row is locked. */
  readonly lockedValue: string;
  /** Whether to replace grades and feedback that the file already has. */
  readonly replace: boolean;
}

export type FillChoices = { readonly [Key in Exclude<keyof FillSettings, 'column'>]?: FillSettings[Key] | undefined };

interface FillProblem {
  /** `file`: no setting helps, and the message says what to do. */
  readonly setting: 'maxGrade' | 'lockedValue' | 'file';
  readonly message: string;
}

export interface CompleteFillPlan extends FillSettings {
  /** A sentence that says where the maximum grade comes from. */
  readonly maxGradeSource: string;
  readonly problem: null;
}

/** A plan with a problem that the teacher has to solve before anything is written. */
interface IncompleteFillPlan extends Omit<CompleteFillPlan, 'maxGrade' | 'problem'> {
  readonly maxGrade: number | null;
  readonly problem: FillProblem;
}

export type FillPlan = CompleteFillPlan | IncompleteFillPlan;

const FORMAT_NAMES: Readonly<Record<Gradebook['format'], string>> = {
  'moodle-worksheet': 'Moodle grading worksheet',
  'moodle-gradebook': 'Moodle gradebook',
  canvas: 'Canvas gradebook',
};

export function describeGradebook({ format, students, document: { sheetName } }: Gradebook): string {
  const workbook =
    sheetName === '' ? '' : `, on the sheet “${sheetName}”. The filled gradebook is saved as CSV, which the platform imports`;
  return `${FORMAT_NAMES[format]} with ${pluralize(students.length, 'student')}${workbook}.`;
}

/** Moodle's import converts a decimal comma only for a grade item that already exists. */
export const requiresDecimalPoint = (gradebook: Gradebook, column: GradeColumn): boolean =>
  gradebook.format === 'moodle-gradebook' && isNewColumn(gradebook, column);

export function describeDecimalSign(gradebook: Gradebook, column: GradeColumn): string {
  if (requiresDecimalPoint(gradebook, column)) return 'Moodle needs a decimal point in a new column.';
  if (gradebook.decimalSign === null) return 'The file has no decimals. The platform accepts a point in every language.';
  return `The file uses a decimal ${gradebook.decimalSign === '.' ? 'point' : 'comma'}.`;
}

export const listFeedbackIndexes = ({ feedbackIndexes }: Gradebook, column: GradeColumn): readonly number[] =>
  feedbackIndexes.filter((index) => index !== column.index);

/** Returns the reason why comments cannot be imported with this grade column, or ''. */
export function findFeedbackProblem(gradebook: Gradebook, column: GradeColumn): string {
  if (gradebook.format === 'canvas') return 'Canvas does not import comments.';
  if (isNewColumn(gradebook, column)) return 'Moodle imports feedback only for an item that exists.';
  return listFeedbackIndexes(gradebook, column).length === 0 ? 'The file has no feedback column. Export it with feedback.' : '';
}

/** Moodle's import creates a grade item with the default maximum. */
const NEW_MOODLE_ITEM_MAX = 100;

/** Returns the columns that can be filled. Gradebooks also offer a new last column, for which the platform creates a grade item. */
export function listGradeColumns({ format, columns, header }: Gradebook, title: string): readonly GradeColumn[] {
  const max = format === 'canvas' ? null : NEW_MOODLE_ITEM_MAX;
  const added = { index: header.cells.length, header: title.replace(/^[=+\-@\s]+/, '') || 'Homework', max, feedbackIndex: null };
  return format === 'moodle-worksheet' ? columns : [...columns, added];
}

export const isNewColumn = ({ header }: Gradebook, { index }: GradeColumn): boolean => index >= header.cells.length;

/** Returns the column that clearly belongs to the assignment, or null if the teacher has to choose. */
export function findGradeColumn({ format, columns }: Gradebook, title: string): GradeColumn | null {
  if (format === 'moodle-worksheet') return columns[0]!;
  const keyOf = (text: string): string => text.normalize('NFKC').toLowerCase().replace(/\s+/g, ' ').trim();
  const names = columns.map(({ header }) => keyOf(splitColumnHeaderSuffix(header).name));
  // Moodle puts the activity type before the title. Most languages separate them with a colon, and French with only a space.
  const mayLackColon = format === 'moodle-gradebook' && !names.some((name) => /^[^ :]+ ?:/.test(name));
  const activityType = mayLackColon ? /^$|: ?$|^\S+ $/ : /^$|: ?$/;
  const wanted = keyOf(title);
  const named = columns.filter((_, i) => names[i]!.endsWith(wanted) && activityType.test(names[i]!.slice(0, -wanted.length || undefined)));
  return named.length === 1 ? named[0]! : null;
}

/** The column holds Moodle's words for yes and no. Nothing but the word itself tells which is which. */
const NO = /^(no|nein|non|não|nee|nej|nei|ne|nie|nem|nu|ez|ei|hayır|нет|ні|όχι|لا|نہیں|いいえ|否|아니오)$/i;

export const listLockValues = ({ students, lockIndex = -1 }: Gradebook): readonly string[] =>
  [...new Set(students.map(({ row }) => cellAt(row, lockIndex)))].filter((value) => value !== '');

/** Canvas creates an assignment with the maximum that Synod writes into the row "Points Possible". */
const writesMax = (gradebook: Gradebook, column: GradeColumn): boolean =>
  isNewColumn(gradebook, column) && gradebook.pointsRow !== undefined;

/** This computer's clock may be behind that of the Moodle server. */
const CLOCK_TOLERANCE_MILLIS = 24 * 60 * 60 * 1000;

/**
 * Returns the reason why Moodle would stop the import, or ''. For an existing grade item, it requires every download time to be a whole
 * number of seconds within the past year (grade/import/csv/classes/load_data.php).
 */
function findDownloadTimeProblem(gradebook: Gradebook, column: GradeColumn, now: Date): string {
  const { downloadTimes } = gradebook;
  if (downloadTimes === undefined || isNewColumn(gradebook, column)) return '';
  const earliestMillis = new Date(now).setUTCFullYear(now.getUTCFullYear() - 1);
  const describeFault = (cell: string): string => {
    if (cell === '') return 'an empty cell';
    if (!Number.isInteger(Number(cell))) return `“${cell}” instead of a time in seconds`;
    if (1000 * Number(cell) < earliestMillis) return 'a time that is more than a year old';
    return 1000 * Number(cell) > now.getTime() + CLOCK_TOLERANCE_MILLIS ? 'a time in the future' : '';
  };
  const fault = downloadTimes.cells.map(describeFault).find((text) => text !== '');
  return fault === undefined
    ? ''
    : `Moodle would reject this gradebook, because its column “${downloadTimes.header}” has ${fault}. Download the gradebook again, and leave that column unchanged.`;
}

export function planFill(gradebook: Gradebook, column: GradeColumn, maxPoints: number, choices: FillChoices, now = new Date()): FillPlan {
  const { header, lockIndex = -1 } = gradebook;
  const lockValues = listLockValues(gradebook);
  const lockedValue = choices.lockedValue ?? lockValues.find((value) => NO.test(value));
  // Canvas allows 0 points possible, for extra credit, which does not say what full points are worth.
  const maxGrade = choices.maxGrade ?? (column.max || (writesMax(gradebook, column) ? maxPoints : null));
  const plan = {
    column,
    feedbackIndex: choices.feedbackIndex === undefined ? column.feedbackIndex : choices.feedbackIndex,
    maxGrade,
    decimalSign: requiresDecimalPoint(gradebook, column) ? '.' : (choices.decimalSign ?? gradebook.decimalSign ?? '.'),
    lockedValue: lockedValue ?? '',
    replace: choices.replace ?? false,
    maxGradeSource: describeMax(gradebook, column, choices.maxGrade),
  };
  const askFor = (setting: FillProblem['setting'], message: string): FillPlan => ({ ...plan, problem: { setting, message } });
  const timeProblem = findDownloadTimeProblem(gradebook, column, now);
  if (timeProblem !== '') return askFor('file', timeProblem);
  if (maxGrade === null) return askFor('maxGrade', `The gradebook does not state the maximum grade of “${column.header}”.`);
  if (maxGrade > (column.max || Infinity))
    return askFor('maxGrade', `The grade for full points cannot be above the column’s maximum of ${column.max}.`);
  if (lockedValue !== undefined || lockValues.length < 2) return { ...plan, maxGrade, problem: null };
  const values = lockValues.slice(0, 2).join('” and “');
  return askFor('lockedValue', `The column “${cellAt(header, lockIndex)}” has the values “${values}”. One of them locks a grade.`);
}

function describeMax(gradebook: Gradebook, column: GradeColumn, chosen: number | undefined): string {
  const { max } = column;
  if (max && isNewColumn(gradebook, column))
    return `Moodle creates the item with the maximum ${max}.${(chosen ?? max) < max ? ` Change that to ${chosen} after the import.` : ''}`;
  if (max) return `The file${gradebook.format === 'moodle-gradebook' ? '’s percentages give' : ' states'} the maximum ${max}.`;
  return writesMax(gradebook, column) ? 'Canvas creates the assignment with this maximum.' : 'The file states no maximum.';
}

interface Omission {
  readonly student: string;
  readonly why: string;
}

export interface FillReport {
  /** The grade that full points give. */
  readonly maxGrade: number;
  readonly filled: readonly { readonly student: string; readonly grade: number }[];
  /** Students with a submission whose grade cell is unchanged. */
  readonly skipped: readonly Omission[];
  readonly commentsNotWritten: readonly Omission[];
  /** The submissions without a row, including those for which students are suggested. */
  readonly notInGradebook: readonly string[];
  /** Omits the students who are suggested for a submission. */
  readonly withoutSubmission: readonly string[];
  /** The students in `skipped` who get a grade once their written answer is marked. */
  readonly unmarked: readonly string[];
  /** The students in `filled` whose grade of 0 Moodle may not import. `earlierGrade` is the cell that would then stay in effect. */
  readonly zeroGrades: readonly { readonly student: string; readonly earlierGrade: string | null }[];
}

export const ZERO_GRADES_ADVICE =
  'Moodle 5.3 and later do not import a grade of 0 from a worksheet. Enter these grades in Moodle after the upload';

export const describeZeroGrades = ({ zeroGrades }: FillReport): readonly string[] =>
  zeroGrades.map(({ student, earlierGrade }) => (earlierGrade === null ? student : `${student}, who otherwise keeps ${earlierGrade}`));

const isBlank = (cell: string): boolean => cell === '' || cell === '-';

const describeStudent = ({ name, identifier }: Pick<GradebookStudent, 'name' | 'identifier'>): string =>
  name === '' || identifier === '' || name === identifier ? name || identifier : `${name} (${identifier})`;

/** Includes all IDs, because the teacher may know only one of them. */
export const describeStudentInFull = ({ name, identifier, idCells }: GradebookStudent): string =>
  describeStudent({ name, identifier: [...new Set([identifier, ...idCells])].filter((id) => id !== '').join(', ') });

/** Returns a function that names a student, with the identifier if another student has the same name. */
function makeStudentLabeler(students: readonly GradebookStudent[]): (student: GradebookStudent) => string {
  const byName = groupBy(students, ({ name }) => name);
  return (student) => (byName.get(student.name)!.length > 1 ? describeStudent(student) : student.name || student.identifier);
}

/** Returns one line for each reason, with the students to whom it applies. */
export const describeOmissions = (omissions: readonly Omission[]): readonly string[] =>
  [...indexBy(omissions, ({ why }) => [why])].map(([why, group]) => `${group.map(({ student }) => student).join('; ')}: ${why}`);

const UNMARKED_REASON = 'The written answer has no mark yet.';
const EXCESS_MARK_REASON = 'The mark for the written answer exceeds the maximum.';

/** Returns the score to write, or the reason why the cell stays as it is. Of a student's several runs, the best counts. */
function chooseScore(scores: readonly Score[], isLocked: boolean): Score | string {
  if (scores[0]!.isRowContested) {
    const names = new Set(scores.filter(({ grade }) => grade.verdict !== 'refused').map(({ name }) => name));
    return `The submissions that match this row may be from different students: ${[...names].join('; ')}.`;
  }
  const [best] = scores.filter(({ points }) => points !== null).sort((a, b) => b.points! - a.points!);
  const manual = scores.filter(({ grade }) => grade.verdict === 'manual');
  // A run that must be marked by hand may be the best one, unless another has full points.
  if (manual.length > 0 && (best === undefined || best.points! < best.maxPoints)) return `Mark by hand. ${manual[0]!.grade.why}`;
  if (best === undefined) return scores[0]!.grade.why;
  if (best.maxPoints === 0) return 'The assignment is worth no points.';
  if (isLocked) return 'The grade is locked in Moodle.';
  const pending = scores.find(({ points, pendingPoints }) => pendingPoints > 0 && points! + pendingPoints > best.points!);
  return pending === undefined ? best : pending.hasExcessMark ? EXCESS_MARK_REASON : UNMARKED_REASON;
}

/** A maximum may have more than two decimals, and rounding must not exceed it. */
function scaleScore({ points, maxPoints }: Score, maxGrade: number): number {
  const grade = roundPoints((points! * maxGrade) / maxPoints);
  return grade > maxGrade ? roundPoints(grade - 0.01) : grade;
}

/** Moodle stores feedback as HTML. The text starts with the points, so a spreadsheet cannot read it as a formula. */
const toFeedbackHtml = (comment: string, isUtf8: boolean): string =>
  comment
    .trim()
    .replace(isUtf8 ? /[&<>]/g : /[&<>]|\P{ASCII}/gu, (character) => `&#${character.codePointAt(0)};`)
    .replace(/\r?\n/g, '<br>');

/** Points alone never replace feedback that the teacher has written on the platform. */
function mayWriteFeedback(cell: string, score: Score, replace: boolean, isUtf8: boolean): boolean {
  if (isBlank(cell) || [score.breakdown, feedbackOf(score)].some((text) => cell === toFeedbackHtml(text, isUtf8))) return true;
  return replace && (score.comment.trim() !== '' || cell.startsWith(BREAKDOWN_PREFIX));
}

export function fillGradebook(
  gradebook: Gradebook,
  scores: readonly Score[],
  settings: FillSettings,
): { readonly bytes: Uint8Array<ArrayBuffer>; readonly report: FillReport } {
  const { document, students, lockIndex = -1, groupSign } = gradebook;
  const { column, feedbackIndex, maxGrade, decimalSign, lockedValue, replace } = settings;
  const isUtf8 = document.encoding === 'utf-8';
  const formatGrade = (grade: number): string => grade.toFixed(2).replace('.', decimalSign);
  const scoresByStudent = groupBy(scores, ({ gradebookStudent }) => gradebookStudent);
  const gradeCells = new Map<CsvRow, string>(isNewColumn(gradebook, column) ? document.rows.map((row) => [row, ''] as const) : []);
  if (isNewColumn(gradebook, column)) {
    gradeCells.set(gradebook.header, isUtf8 ? column.header : column.header.replace(/\P{ASCII}/gu, '_'));
    if (gradebook.pointsRow !== undefined) gradeCells.set(gradebook.pointsRow, formatGrade(maxGrade));
  }
  const edits: CsvEdit[] = [];
  const filled: FillReport['filled'][number][] = [];
  const skipped: Omission[] = [];
  const zeroGrades: FillReport['zeroGrades'][number][] = [];
  const labelOf = makeStudentLabeler(students);
  const counted = new Map<GradebookStudent | null, Score>();
  for (const student of students.filter((each) => scoresByStudent.has(each))) {
    const { row } = student;
    const score = chooseScore(scoresByStudent.get(student)!, lockedValue !== '' && cellAt(row, lockIndex) === lockedValue);
    const grade = typeof score === 'string' ? 0 : scaleScore(score, maxGrade);
    const cell = cellAt(row, column.index);
    const problem = typeof score === 'string' ? score : findConflict(cell, grade, replace || parseGrade(cell, groupSign) === grade);
    if (typeof score === 'string' || problem !== '') {
      skipped.push({ student: labelOf(student), why: problem });
      continue;
    }
    gradeCells.set(row, formatGrade(grade));
    filled.push({ student: labelOf(student), grade });
    counted.set(student, score);
    if (gradebook.format === 'moodle-worksheet' && grade === 0 && parseGrade(cell, groupSign) !== 0)
      zeroGrades.push({ student: labelOf(student), earlierGrade: isBlank(cell) ? null : cell });
    if (feedbackIndex !== null && mayWriteFeedback(cellAt(row, feedbackIndex), score, replace, isUtf8))
      edits.push({ row, column: feedbackIndex, text: toFeedbackHtml(feedbackOf(score), isUtf8) });
  }
  for (const [row, text] of gradeCells) edits.push({ row, column: column.index, text });
  const submitterOf = ({ gradebookStudent, name }: Score): string => (gradebookStudent === null ? name : labelOf(gradebookStudent));
  const commented = indexBy(scores, (score) => (score.comment.trim() === '' ? [] : [`${submitterOf(score)}\n${score.comment}`]));
  const commentsNotWritten = [...commented.values()].flatMap(([score]) => {
    const why = findCommentProblem(gradebook, settings, score!, counted.get(score!.gradebookStudent));
    return why === '' ? [] : [{ student: submitterOf(score!), why }];
  });
  const notInGradebook = [...new Set(scoresByStudent.get(null)?.map(({ name }) => name))];
  const suggested = new Set(scores.flatMap(({ suggestedStudents }) => suggestedStudents));
  const withoutSubmission = students.filter((student) => !scoresByStudent.has(student) && !suggested.has(student)).map(labelOf);
  const unmarked = skipped.filter(({ why }) => why === UNMARKED_REASON || why === EXCESS_MARK_REASON).map(({ student }) => student);
  return {
    bytes: applyCsvEdits(document, edits),
    report: { maxGrade, filled, skipped, commentsNotWritten, notInGradebook, withoutSubmission, unmarked, zeroGrades },
  };
}

function findConflict(cell: string, grade: number, mayReplace: boolean): string {
  if (/^EX$/i.test(cell)) return 'The student is excused.';
  if (cell === 'N/A') return 'Canvas has exported N/A: the assignment is hidden from this student, or is graded anonymously.';
  return mayReplace || isBlank(cell) ? '' : `The gradebook already has the grade ${cell}; Synod computed ${grade}.`;
}

/** Returns the reason why the filled gradebook lacks a comment, or ''. `counted` is the score that the student's row has received. */
function findCommentProblem(gradebook: Gradebook, settings: FillSettings, { comment, gradebookStudent }: Score, counted?: Score): string {
  const { column, feedbackIndex, replace } = settings;
  if (gradebookStudent === null) return 'The submission is not matched to a student.';
  if (counted === undefined) return 'The grade is not filled in.';
  if (counted.comment !== comment) return 'Another run of this student counts.';
  if (feedbackIndex === null) return findFeedbackProblem(gradebook, column) || 'No feedback column is chosen.';
  const cell = cellAt(counted.gradebookStudent!.row, feedbackIndex);
  const isUtf8 = gradebook.document.encoding === 'utf-8';
  return mayWriteFeedback(cell, counted, replace, isUtf8) || cell === toFeedbackHtml(comment, isUtf8)
    ? ''
    : 'The gradebook already has feedback.';
}
