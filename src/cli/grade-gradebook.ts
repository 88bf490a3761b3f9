// Applies the gradebook options of `synod grade`, writes the filled gradebook, and reports how it was read and filled in.
import { decodeStrictly } from '../base/decode-strictly.ts';
import { pluralize } from '../base/index.ts';
import { cellAt, loadCsvFile, withEncoding, type CsvFile } from '../addons/classroom/homework/gradebook/csv-document.ts';
import {
  describeDecimalSign,
  describeGradebook,
  describeOmissions,
  describeStudent,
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
import {
  isGradebook,
  readGradebook,
  type Gradebook,
  type GradebookStudent,
} from '../addons/classroom/homework/gradebook/read-gradebook.ts';
import type { Score } from '../addons/classroom/homework/gradebook/scores.ts';
import { studentIdKey } from '../addons/classroom/homework/model/student-id.ts';
import { UserFacingError, unwrapOrReject } from '../runtime/host/rejected-error.ts';
import { UsageError } from './arguments.ts';
import { FILL_OPTIONS, type CommandOptions } from './commands.ts';
import { readInputBytes } from './files.ts';
import { printStderr, writeOutput } from './output.ts';
import { isZip } from '../runtime/files/zip-format.ts';
import { isSameFile, type FormatTest } from './input-protection.ts';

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
  const { userFields, students } = gradebook;
  for (const name of nameColumns) {
    if (userFields === undefined) throw new UserFacingError('--name-column applies only to a Moodle gradebook.');
    if (!userFields.includes(name)) throwUnknownChoice(`The gradebook has no user column "${name}"`, '--name-column', userFields);
  }
  const findRow = (text: string): number => {
    const isMeant = ({ name, identifier, platformId, ids }: GradebookStudent): boolean =>
      [name, identifier, platformId].includes(text) || ids.includes(studentIdKey(text));
    const found = students.filter(isMeant);
    if (found.length === 1) return students.indexOf(found[0]!);
    const count = pluralize(found.length, 'student');
    throw new UserFacingError(`--match: "${text}" matches ${count} in the gradebook; expected the name, ID or email address of one.`);
  };
  const assignedRows = new Map(matches.map(({ submission, student }) => [submission, student === 'none' ? -1 : findRow(student)]));
  return { ...gradebook, assignedRows };
}

export function checkMatchedSubmissions({ match: matches }: CommandOptions<'grade'>, scores: readonly Score[]): void {
  const unknown = matches.find(({ submission }) => !scores.some(({ name }) => name === submission));
  if (unknown !== undefined) throw new UserFacingError(`--match: no submission has the name "${unknown.submission}".`);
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
  const option = plan.problem.setting === 'lockedValue' ? '--locked' : scaleTo === null ? '--max-grade' : '--scale-to';
  throw new UserFacingError(`${plan.problem.message} Give the right value with ${option}.`);
}

/** Accepts the gradebook unless it is a workbook, and the output of an earlier call that was saved among the submissions. */
export function makeGradebookFormatTest({ gradebook, marks }: CommandOptions<'grade'>): FormatTest {
  return (path) => {
    const bytes = readInputBytes(path);
    if (isZip(bytes) || (marks !== null && isSameFile(path, marks))) return false;
    if (gradebook !== null && isSameFile(path, gradebook)) return true;
    return isGradebook({ name: path, sheets: [{ name: '', bytes }], encoding: decodeStrictly(bytes) === null ? null : 'utf-8' });
  };
}

/** Returns the result for the JSON output, and as text. */
export async function writeGradebook(
  gradebook: Gradebook,
  plan: CompleteFillPlan,
  scores: readonly Score[],
  out: string,
  isCsvGradebook: FormatTest,
): Promise<{ readonly result: GradebookResult; readonly summary: string }> {
  const { bytes, report } = fillGradebook(gradebook, scores, plan);
  await writeOutput(out, [bytes], isCsvGradebook);
  if (/\.xlsx$/i.test(out))
    printStderr('The filled gradebook is CSV, although --out ends in .xlsx. Rename it to .csv before you import it.');
  const suggestions = [...new Map(scores.flatMap(({ name, suggestedStudent: student }) => (student === null ? [] : [[name, student]])))];
  const result: GradebookResult = {
    format: gradebook.format,
    column: plan.column.header,
    out,
    feedbackColumn: plan.feedbackIndex === null ? null : cellAt(gradebook.header, plan.feedbackIndex),
    decimalSign: plan.decimalSign,
    encoding: gradebook.document.encoding,
    ...report,
    inexactMatches: suggestions.map(([submission, { name, identifier }]) => ({ submission, student: name, id: identifier || name })),
  };
  return { result, summary: formatSummary(gradebook, plan, result) };
}

/** A student's name may contain characters that a shell interprets between double quotes. */
const quoteArgument = (text: string): string => (/["$`\\!]/.test(text) ? `'${text.replaceAll("'", "'\\''")}'` : `"${text}"`);

function formatSummary(gradebook: Gradebook, plan: CompleteFillPlan, result: GradebookResult): string {
  const { nameFields, lockIndex } = gradebook;
  const list = (heading: string, names: readonly string[]): readonly string[] =>
    names.length === 0 ? [] : [`${heading}: ${names.join('; ')}`];
  const quoted = (text: string | null): string => (text ? `"${text}"` : 'none');
  const inexact = new Set(result.inexactMatches.map(({ submission }) => submission));
  const unmatched = result.notInGradebook.filter((name) => !inexact.has(name));
  const lines = [
    describeGradebook(gradebook),
    `Wrote ${pluralize(result.filled.length, 'grade')} into the column "${result.column}" of ${result.out}. Full points give the grade ${result.maxGrade}.`,
    `  Maximum (${gradebook.format !== 'moodle-gradebook' && plan.column.max ? '--scale-to' : '--max-grade'}): ${plan.maxGradeSource}`,
    `  Feedback column (--feedback-column): ${quoted(result.feedbackColumn)}`,
    `  Decimal sign (--decimal): ${plan.decimalSign === '.' ? 'point' : 'comma'}. ${describeDecimalSign(gradebook, plan.column)}`,
    ...list('  Name columns (--name-column)', nameFields?.map(quoted) ?? []),
    ...list('  Value that locks a grade (--locked)', lockIndex === undefined ? [] : [quoted(plan.lockedValue)]),
    ...result.inexactMatches.map(
      ({ submission, student, id }) =>
        `Not filled in, because the names differ: ${submission} may be ${describeStudent({ name: student, identifier: id })}. To confirm, add --match ${quoteArgument(`${submission}=${id}`)}`,
    ),
    ...result.skipped.map(({ student, why }) => `Not filled in: ${student}: ${why}`),
    ...describeOmissions(result.commentsNotWritten).map((line) => `Comment not written: ${line}`),
    ...list('Submitted, but not in the gradebook', unmatched),
    ...(unmatched.length > 0 && result.withoutSubmission.length > 0 ? ['  To assign a submission, add --match "SUBMISSION=STUDENT".'] : []),
    ...list('In the gradebook, but no submission', result.withoutSubmission),
    ...(result.unmarked.length > 0 ? ['To add the marks of the written answers, give --marks.'] : []),
    ...list(ZERO_GRADES_ADVICE, describeZeroGrades(result)),
  ];
  return `\n${lines.join('\n')}\n`;
}
