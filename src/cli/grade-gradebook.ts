// Applies the gradebook options of `synod grade`, writes the filled gradebook, and reports how it was read and filled in.
import { groupBy, pluralize } from '../base/index.ts';
import { cellAt, loadCsvFile, withEncoding, type CsvFile } from '../addons/classroom/homework/gradebook/csv-document.ts';
import {
  describeDecimalSign,
  describeGradebook,
  describeOmissions,
  describeStudentInFull,
  describeZeroGrades,
  fillGradebook,
  findGradeColumn,
  listFeedbackIndexes,
  listGradeColumns,
  listLockValues,
  planFill,
  requiresDecimalPoint,
  ZERO_GRADES_ADVICE,
  type FillReport,
  type CompleteFillPlan,
} from '../addons/classroom/homework/gradebook/fill-gradebook.ts';
import { readGradebook, type Gradebook, type GradebookStudent } from '../addons/classroom/homework/gradebook/read-gradebook.ts';
import type { Score } from '../addons/classroom/homework/gradebook/scores.ts';
import { studentIdKey } from '../addons/classroom/homework/model/student-id.ts';
import { listStudentNames, type StudentIdentity } from '../addons/classroom/homework/submissions/student-identity.ts';
import { UserFacingError, unwrapOrReject } from '../runtime/host/rejected-error.ts';
import { UsageError } from './arguments.ts';
import { FILL_OPTIONS, type CommandOptions } from './commands.ts';
import { readInputBytes } from './files.ts';
import { printStderr, writeOutput } from './output.ts';

interface GradebookResult extends FillReport, Pick<CompleteFillPlan, 'decimalSign'> {
  readonly format: Gradebook['format'];
  readonly column: string;
  readonly out: string;
  readonly feedbackColumn: string | null;
  readonly encoding: string;
  /** `id` identifies the student for `--match`. */
  readonly inexactMatches: readonly { readonly submission: string; readonly student: string; readonly id: string }[];
}

export function checkGradebookUsage({ gradebook, out, nameColumn, match, givenKeys }: CommandOptions<'grade'>): void {
  if (out === '-') throw new UsageError('--out cannot be standard output, which receives the grades; expected a file.');
  if ((out !== null || givenKeys.some((key) => key in FILL_OPTIONS)) && (gradebook === null || out === null))
    throw new UsageError('To fill in a gradebook, give both --gradebook and --out.');
  if (gradebook === null && (nameColumn.length > 0 || match.length > 0))
    throw new UsageError('--match and --name-column need --gradebook.');
}

export async function readCsvArgument(path: string, { encoding }: CommandOptions<'grade'>): Promise<CsvFile> {
  const loaded = unwrapOrReject(await loadCsvFile(readInputBytes(path), path));
  return unwrapOrReject(withEncoding(loaded, encoding, 'with --encoding (such as windows-1252 for Western European)'));
}

function throwUnknownChoice(problem: string, option: string, choices: readonly string[], keyword?: string): never {
  const all = [...choices.map((choice) => `"${choice}"`), ...(keyword === undefined ? [] : [keyword])];
  throw new UserFacingError(`${problem}; expected ${option} with one of ${all.join(', ')}.`);
}

export function readGradebookWithOptions(file: CsvFile, { nameColumn: nameColumns, match: matches }: CommandOptions<'grade'>): Gradebook {
  const gradebook = unwrapOrReject(readGradebook(file, nameColumns));
  const { userFields } = gradebook;
  for (const name of nameColumns) {
    if (userFields === undefined) throw new UserFacingError('--name-column applies only to a Moodle gradebook.');
    if (!userFields.includes(name)) throwUnknownChoice(`The gradebook has no user column "${name}"`, '--name-column', userFields);
  }
  // Grading may take long, so report an unknown student first.
  for (const { student } of matches) findStudentIndex(gradebook, student);
  return gradebook;
}

function findStudentIndex({ students }: Gradebook, text: string): number {
  if (text === 'none') return -1;
  const isMeant = ({ name, identifier, platformId, ids }: GradebookStudent): boolean =>
    [name, identifier, platformId].includes(text) || ids.includes(studentIdKey(text));
  const found = students.filter(isMeant);
  if (found.length === 1) return students.indexOf(found[0]!);
  const count = pluralize(found.length, 'student');
  throw new UserFacingError(`--match: "${text}" matches ${count} in the gradebook; expected the name, ID or email address of one.`);
}

/** @throws UserFacingError unless each `--match` names the submissions of exactly one student */
export function withMatchOptions(
  gradebook: Gradebook,
  submissions: readonly StudentIdentity[],
  { match }: CommandOptions<'grade'>,
): Gradebook {
  const assigned = match.map(({ submission, student }) => {
    const found = submissions.filter(({ aliases }) => aliases.some((alias) => alias.normalize() === submission));
    if (found.length === 0) throw new UserFacingError(`--match: no submission has the name "${submission}".`);
    const names = listStudentNames(found);
    if (names.length > 1) throwUnknownChoice(`Several submissions have the name "${submission}"`, '--match', names);
    return [found[0]!.owner, findStudentIndex(gradebook, student)] as const;
  });
  return { ...gradebook, assignedRows: new Map(assigned) };
}

/** @throws UserFacingError if a setting would be a guess. The message names the option that gives it. */
export function planFillWithOptions(
  gradebook: Gradebook,
  title: string,
  maxPoints: number,
  options: CommandOptions<'grade'>,
): CompleteFillPlan {
  const { column: name, feedbackColumn, maxGrade, scaleTo, decimal, locked, replace } = options;
  const columns = listGradeColumns(gradebook, title);
  const added = columns[gradebook.columns.length];
  const headers = gradebook.columns.map(({ header }) => header);
  const column =
    (name === null ? findGradeColumn(gradebook, title) : name === 'new' ? added : columns.find(({ header }) => header === name)) ??
    throwUnknownChoice(`The gradebook has no single column for "${name ?? title}"`, '--column', headers, added && 'new');
  const feedbackIndexes = listFeedbackIndexes(gradebook, column);
  const feedbackHeaders = feedbackIndexes.map((index) => cellAt(gradebook.header, index));
  const findFeedbackIndex = (header: string): number =>
    feedbackIndexes[feedbackHeaders.indexOf(header)] ??
    throwUnknownChoice(`The gradebook has no feedback column "${header}"`, '--feedback-column', feedbackHeaders, 'none');
  if (locked !== null && ![...listLockValues(gradebook), 'none'].includes(locked))
    throwUnknownChoice(`No row has the value "${locked}"`, '--locked', listLockValues(gradebook), 'none');
  const statesMax = gradebook.format !== 'moodle-gradebook' && Boolean(column.max);
  if (statesMax && (maxGrade ?? column.max) !== column.max)
    printStderr(`--max-grade is ignored, because the gradebook states the maximum ${column.max}. For a lower grade, use --scale-to.`);
  if (decimal === 'comma' && requiresDecimalPoint(gradebook, column))
    printStderr(`--decimal comma is ignored. ${describeDecimalSign(gradebook, column)}`);
  const plan = planFill(gradebook, column, maxPoints, {
    replace,
    decimalSign: decimal === null ? undefined : decimal === 'point' ? '.' : ',',
    maxGrade: scaleTo ?? (statesMax ? undefined : (maxGrade ?? undefined)),
    feedbackIndex: feedbackColumn === null ? undefined : feedbackColumn === 'none' ? null : findFeedbackIndex(feedbackColumn),
    lockedValue: locked === 'none' ? '' : (locked ?? undefined),
  });
  if (plan.problem === null) return plan;
  if (plan.problem.setting === 'file') throw new UserFacingError(plan.problem.message);
  const option = plan.problem.setting === 'lockedValue' ? '--locked' : scaleTo === null ? '--max-grade' : '--scale-to';
  throw new UserFacingError(`${plan.problem.message} Give the right value with ${option}.`);
}

/** Returns the result for the JSON output, and as text. */
export async function writeGradebook(
  gradebook: Gradebook,
  plan: CompleteFillPlan,
  scores: readonly Score[],
  out: string,
): Promise<{ readonly result: GradebookResult; readonly summary: string }> {
  const { bytes, report } = fillGradebook(gradebook, scores, plan);
  await writeOutput(out, [bytes]);
  if (/\.xlsx$/i.test(out))
    printStderr('The filled gradebook is CSV, although --out ends in .xlsx. Rename it to .csv before you import it.');
  const students = [...groupBy(scores, ({ owner }) => owner).values()].map(([score]) => score!);
  const result: GradebookResult = {
    format: gradebook.format,
    column: plan.column.header,
    out,
    feedbackColumn: plan.feedbackIndex === null ? null : cellAt(gradebook.header, plan.feedbackIndex),
    decimalSign: plan.decimalSign,
    encoding: gradebook.document.encoding,
    ...report,
    inexactMatches: students.flatMap(({ name: submission, suggestedStudents }) =>
      suggestedStudents.map((student) => ({ submission, student: student.name, id: matchIdOf(student) })),
    ),
  };
  return { result, summary: formatSummary(gradebook, plan, result, students) };
}

/** A student's name may contain characters that a shell interprets between double quotes. */
const quoteArgument = (text: string): string => (/["$`\\!]/.test(text) ? `'${text.replaceAll("'", "'\\''")}'` : `"${text}"`);

const matchIdOf = ({ identifier, name }: GradebookStudent): string => identifier || name;

function describeSuggestions({ name, suggestedStudents }: Score): readonly string[] {
  const optionFor = (student: GradebookStudent): string => `--match ${quoteArgument(`${name}=${matchIdOf(student)}`)}`;
  if (suggestedStudents.length < 2)
    return suggestedStudents.map(
      (student) =>
        `Not filled in, because the match is uncertain: ${name} may be ${describeStudentInFull(student)}. To confirm, add ${optionFor(student)}`,
    );
  return [
    `Not filled in, because several students fit: ${name}`,
    ...suggestedStudents.map((student) => `  For ${describeStudentInFull(student)}, add ${optionFor(student)}`),
  ];
}

/** `students` has one score of each owner. */
function formatSummary(gradebook: Gradebook, plan: CompleteFillPlan, result: GradebookResult, students: readonly Score[]): string {
  const { nameFields, lockIndex } = gradebook;
  const list = (heading: string, names: readonly string[]): readonly string[] =>
    names.length === 0 ? [] : [`${heading}: ${names.join('; ')}`];
  const quoted = (text: string | null): string => (text ? `"${text}"` : 'none');
  const inexact = new Set(result.inexactMatches.map(({ submission }) => submission));
  const unmatched = result.notInGradebook.filter((name) => !inexact.has(name));
  const mayAssign = (unmatched.length > 0 && result.withoutSubmission.length > 0) || students.some(({ isRowContested }) => isRowContested);
  const lines = [
    describeGradebook(gradebook),
    `Wrote ${pluralize(result.filled.length, 'grade')} into the column "${result.column}" of ${result.out}. Full points give the grade ${result.maxGrade}.`,
    `  Maximum (${gradebook.format !== 'moodle-gradebook' && plan.column.max ? '--scale-to' : '--max-grade'}): ${plan.maxGradeSource}`,
    `  Feedback column (--feedback-column): ${quoted(result.feedbackColumn)}`,
    `  Decimal sign (--decimal): ${plan.decimalSign === '.' ? 'point' : 'comma'}. ${describeDecimalSign(gradebook, plan.column)}`,
    ...list('  Name columns (--name-column)', nameFields?.map(quoted) ?? []),
    ...list('  Value that locks a grade (--locked)', lockIndex === undefined ? [] : [quoted(plan.lockedValue)]),
    ...students.flatMap(describeSuggestions),
    ...result.skipped.map(({ student, why }) => `Not filled in: ${student}: ${why}`),
    ...describeOmissions(result.commentsNotWritten).map((line) => `Comment not written: ${line}`),
    ...list('Submitted, but not in the gradebook', unmatched),
    ...(mayAssign ? ['  To assign a submission, add --match "SUBMISSION=STUDENT".'] : []),
    ...list('In the gradebook, but no submission', result.withoutSubmission),
    ...(result.unmarked.length > 0 ? ['To add the marks of the written answers, give --marks.'] : []),
    ...list(ZERO_GRADES_ADVICE, describeZeroGrades(result)),
  ];
  return `\n${lines.join('\n')}\n`;
}
