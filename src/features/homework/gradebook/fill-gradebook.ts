// Writes the scores into one column of a gradebook, and comments into its feedback column. No other cell changes, so the platform's own
// check for grades that were modified after the export keeps working.
import { applyCsvEdits, type CsvEdit, type CsvRow } from './csv-document.ts';
import { parseGrade, type Gradebook, type GradebookStudent, type GradeColumn } from './read-gradebook.ts';
import { roundPoints, type Score } from './scores.ts';

export interface FillOptions {
  readonly column: GradeColumn;
  /** Whether to replace grades and feedback that the file already has. */
  readonly replace: boolean;
  /** The maximum grade, if the file does not state it. Null writes the points without scaling. */
  readonly maxGrade: number | null;
}

export interface FillReport {
  /** The grade that full points give. */
  readonly maxGrade: number;
  readonly filled: readonly { readonly student: string; readonly grade: number }[];
  /** Students with a submission whose grade cell is unchanged. */
  readonly skipped: readonly { readonly student: string; readonly why: string }[];
  readonly notInGradebook: readonly string[];
  readonly withoutSubmission: readonly string[];
  /** Students whose grade counts their unmarked written answer as 0 points. */
  readonly unmarked: readonly string[];
}

/** Returns the columns that can be filled. Gradebooks also offer a new last column, for which the platform creates a grade item. */
export function listGradeColumns({ format, columns, header }: Gradebook, title: string): readonly GradeColumn[] {
  const added = { index: header.cells.length, header: title.replace(/^[=+\-@\s]+/, '') || 'Homework', max: null, feedbackIndex: null };
  return format === 'moodle-worksheet' ? columns : [...columns, added];
}

export const isNewColumn = ({ header }: Gradebook, { index }: GradeColumn): boolean => index >= header.cells.length;

/** Returns the column that clearly belongs to the assignment, or null if the teacher has to choose. */
export function findGradeColumn({ format, columns }: Gradebook, title: string): GradeColumn | null {
  const itemName = ({ header }: GradeColumn): string => header.replace(/\s*[(（][^()（）]*[)）]$/, '').toLowerCase();
  const wanted = title.toLowerCase();
  const named = columns.filter((column) => itemName(column) === wanted || itemName(column).endsWith(`: ${wanted}`));
  return format === 'moodle-worksheet' ? columns[0]! : named.length === 1 ? named[0]! : null;
}

const isBlank = (cell: string): boolean => cell === '' || cell === '-';
const labelOf = ({ name, row }: GradebookStudent): string => name || row.cells[0]!;

/** Returns the score to write, or the reason why the cell stays as it is. Of a student's several runs, the best counts. */
function chooseScore(student: GradebookStudent, scores: readonly Score[]): Score | string {
  const [best, ...others] = scores.filter(({ points }) => points !== null).sort((a, b) => b.points! - a.points!);
  if (best === undefined) return scores[0]!.grade.why;
  if (others.some(({ owner }) => owner !== best.owner)) return 'The submissions of several students match this row.';
  if (best.maxPoints === 0) return 'The assignment is worth no points.';
  return student.isLocked ? 'The grade is locked in Moodle.' : best;
}

/** Moodle stores feedback as HTML. Entities also keep a spreadsheet from reading the text as a formula. */
const toFeedbackHtml = (comment: string, isUtf8: boolean): string =>
  comment
    .trim()
    .replace(isUtf8 ? /[&<>]|^[=+\-@]/g : /[&<>]|^[=+\-@]|\P{ASCII}/gu, (character) => `&#${character.codePointAt(0)};`)
    .replace(/\r?\n/g, '<br>');

export function fillGradebook(
  gradebook: Gradebook,
  scores: readonly Score[],
  { column, replace, maxGrade }: FillOptions,
): { readonly bytes: Uint8Array<ArrayBuffer>; readonly report: FillReport } {
  const { document, students, hasDecimalComma } = gradebook;
  const formatGrade = (grade: number): string => grade.toFixed(2).replace('.', hasDecimalComma ? ',' : '.');
  const scoresByStudent = new Map(students.map((student): [GradebookStudent, Score[]] => [student, []]));
  for (const score of scores) if (score.gradebookStudent !== null) scoresByStudent.get(score.gradebookStudent)!.push(score);
  const maxPoints = scores[0]?.maxPoints ?? 0;
  // Canvas allows 0 points possible, for extra credit.
  const max = column.max || maxGrade || maxPoints;
  const gradeCells = new Map<CsvRow, string>(isNewColumn(gradebook, column) ? document.rows.map((row) => [row, ''] as const) : []);
  if (isNewColumn(gradebook, column)) {
    gradeCells.set(gradebook.header, document.isUtf8 ? column.header : column.header.replace(/\P{ASCII}/gu, '_'));
    if (gradebook.pointsRow !== null) gradeCells.set(gradebook.pointsRow, formatGrade(max));
  }
  const edits: CsvEdit[] = [];
  const filled: FillReport['filled'][number][] = [];
  const skipped: FillReport['skipped'][number][] = [];
  const unmarked: string[] = [];
  for (const [student, own] of scoresByStudent) {
    if (own.length === 0) continue;
    const { row } = student;
    const score = chooseScore(student, own);
    const grade = typeof score === 'string' ? 0 : roundPoints((score.points! * max) / maxPoints);
    const problem = typeof score === 'string' ? score : findConflict(row.cells[column.index] ?? '', grade, replace);
    if (typeof score === 'string' || problem !== '') {
      skipped.push({ student: labelOf(student), why: problem });
      continue;
    }
    gradeCells.set(row, formatGrade(grade));
    filled.push({ student: labelOf(student), grade });
    if (score.needsMark) unmarked.push(labelOf(student));
    const { feedbackIndex } = column;
    if (feedbackIndex !== null && score.comment.trim() !== '' && (replace || isBlank(row.cells[feedbackIndex] ?? '')))
      edits.push({ row, column: feedbackIndex, text: toFeedbackHtml(score.comment, document.isUtf8) });
  }
  for (const [row, text] of gradeCells) edits.push({ row, column: column.index, text });
  const notInGradebook = [...new Set(scores.filter(({ gradebookStudent }) => gradebookStudent === null).map(({ name }) => name))];
  const withoutSubmission = students.filter((student) => scoresByStudent.get(student)!.length === 0).map(labelOf);
  return { bytes: applyCsvEdits(document, edits), report: { maxGrade: max, filled, skipped, notInGradebook, withoutSubmission, unmarked } };
}

function findConflict(cell: string, grade: number, replace: boolean): string {
  if (/^EX$/i.test(cell)) return 'The student is excused.';
  if (cell === 'N/A') return 'Canvas has exported N/A: the assignment is hidden from this student, or is graded anonymously.';
  return replace || isBlank(cell) || parseGrade(cell) === grade
    ? ''
    : `The gradebook already has the grade ${cell}; Synod computed ${grade}.`;
}
