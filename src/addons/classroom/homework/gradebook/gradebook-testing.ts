import { loadCsvFile, withEncoding, type CsvFile } from './csv-document.ts';
import {
  fillGradebook,
  findGradeColumn,
  listGradeColumns,
  planFill,
  type FillReport,
  type FillChoices,
  type FillPlan,
} from './fill-gradebook.ts';
import type { LegacyEncoding } from './legacy-encodings.ts';
import { readGradebook, type Gradebook } from './read-gradebook.ts';
import { maxPointsOf, NO_MARK, scoreClass, type ScoreInput } from './scores.ts';
import { identifyStudents } from '../submissions/student-identity.ts';
import { unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';

export const ASSIGNMENT = {
  title: 'Homework 1',
  question: '',
  goals: ['leader n1', 'crashed n2'],
  by: null,
  points: [1, 3],
  answerPoints: 4,
};

/** A student who reached only the second goal, which gives 3 of 8 points. */
export function submission(student: string, studentId: string, rest: Partial<ScoreInput> = {}, author = student): ScoreInput {
  const goals = [null, 5].map((event, i) => ({ goal: ASSIGNMENT.goals[i]!, event, at: event }));
  const grade = { author, verdict: 'failed' as const, acts: 1, goals, why: '' };
  const studentKey = studentId || student;
  const input = { name: student || author, student, studentId, studentKey, variantId: '', answer: '', mark: NO_MARK, grade, ...rest };
  const file = { ...input, uniqueStudent: student, author, path: '', contentKey: input.name + input.answer };
  return { ...input, owner: identifyStudents([file])[0]!.owner };
}

/** The feedback cell of a `submission`, before any comment. */
export const breakdownHtml = (mark = 0, remark = ' (empty)'): string =>
  `Points: ${3 + mark} of 8<br>Goal 1: 0 of 1 (not reached). n1 leads.<br>Goal 2: 3 of 3. n2 is down.<br>Written answer: ${mark} of 4${remark}`;

export const encode = (text: string): Uint8Array => new TextEncoder().encode(text);
export const csvFile = (text: string, name = 'g.csv'): CsvFile => ({
  name,
  sheets: [{ name: '', bytes: encode(text) }],
  encoding: 'utf-8',
});
export const read = (text: string): Gradebook => unwrapOrReject(readGradebook(csvFile(text)));

export async function load(bytes: Uint8Array, encoding: LegacyEncoding | null = null): Promise<Gradebook> {
  const loaded = unwrapOrReject(await loadCsvFile(bytes, 'g.csv'));
  return unwrapOrReject(readGradebook(unwrapOrReject(withEncoding(loaded, encoding, 'here'))));
}

interface FillOutcome extends FillReport {
  readonly plan: FillPlan;
  readonly bytes: Uint8Array;
  readonly text: string;
  /** The suggested students of each submission, or ''. */
  readonly suggested: readonly string[];
}

/** A day after the download times of the sample gradebooks. */
const NOW = new Date('2026-03-03');

/** A download time for tests that use the real clock. */
export const DOWNLOAD_TIME = String(Math.floor(Date.now() / 1000));

/** Fills in the assignment's column, or else a new column. Ignores the plan's problem, so that a test need not give every setting. */
export function fill(file: string | Gradebook, inputs: readonly ScoreInput[], choices: FillChoices = {}): FillOutcome {
  const gradebook = typeof file === 'string' ? read(file) : file;
  const column = findGradeColumn(gradebook, ASSIGNMENT.title) ?? listGradeColumns(gradebook, ASSIGNMENT.title).at(-1)!;
  const plan = planFill(gradebook, column, maxPointsOf(ASSIGNMENT), choices, NOW);
  const scores = scoreClass(inputs, ASSIGNMENT, gradebook);
  const { bytes, report } = fillGradebook(gradebook, scores, { ...plan, maxGrade: plan.maxGrade ?? maxPointsOf(ASSIGNMENT) });
  const text = new TextDecoder(gradebook.document.encoding, { ignoreBOM: true }).decode(bytes);
  return {
    ...report,
    plan,
    bytes,
    text,
    suggested: scores.map(({ suggestedStudents }) => suggestedStudents.map(({ name }) => name).join('; ')),
  };
}
