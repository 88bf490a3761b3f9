// The gradebook options of `synod grade`: chooses the column, and writes the filled gradebook.
import { pluralize } from '../base/format.ts';
import { fillGradebook, findGradeColumn, listGradeColumns, type FillReport } from '../features/homework/gradebook/fill-gradebook.ts';
import type { Gradebook, GradeColumn } from '../features/homework/gradebook/read-gradebook.ts';
import type { Score } from '../features/homework/gradebook/scores.ts';
import { UserFacingError } from '../runtime/host/rejected-error.ts';
import type { GradebookOptions } from './command-line.ts';
import { writeOutput } from './output.ts';
import { withProgress } from './progress-reporter.ts';

interface GradebookResult extends FillReport {
  readonly format: Gradebook['format'];
  readonly column: string;
  readonly out: string;
}

/** `name` is the value of `--column`: a header, or `new`. */
export function chooseGradeColumn(gradebook: Gradebook, title: string, name: string | undefined): GradeColumn {
  const columns = listGradeColumns(gradebook, title);
  const added = columns[gradebook.columns.length];
  const column =
    name === undefined ? findGradeColumn(gradebook, title) : name === 'new' ? added : columns.find(({ header }) => header === name);
  if (column !== undefined && column !== null) return column;
  const choices = [...gradebook.columns.map(({ header }) => `"${header}"`), ...(added === undefined ? [] : ['new'])];
  throw new UserFacingError(`The gradebook has no column "${name ?? title}"; expected --column with one of ${choices.join(', ')}.`);
}

export async function writeGradebook(
  gradebook: Gradebook,
  column: GradeColumn,
  scores: readonly Score[],
  { replace = false, maxGrade, out }: GradebookOptions & { readonly out: string },
): Promise<GradebookResult> {
  const { bytes, report } = fillGradebook(gradebook, scores, { column, replace, maxGrade: maxGrade ?? null });
  await withProgress(out, false, (pace) => writeOutput(out, [bytes], pace));
  return { format: gradebook.format, column: column.header, out, ...report };
}

export function formatGradebookResult(result: GradebookResult): string {
  const list = (heading: string, names: readonly string[]): string => (names.length === 0 ? '' : `${heading}: ${names.join('; ')}\n`);
  return [
    `\nWrote ${pluralize(result.filled.length, 'grade')} into the column "${result.column}" of ${result.out}. Full points give the grade ${result.maxGrade}.\n`,
    ...result.skipped.map(({ student, why }) => `Not filled in: ${student}: ${why}\n`),
    list('Submitted, but not in the gradebook', result.notInGradebook),
    list('In the gradebook, but no submission', result.withoutSubmission),
    list('Written answer not marked, counted as 0', result.unmarked),
  ].join('');
}
