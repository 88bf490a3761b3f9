// CSV exports for teachers: one row per submission with the virtual time of each goal, or one row per lesson answer option with the
// students who chose it.
import { tallyClassAnswers, type LessonAnswersFile } from '../../lessons/state/answers.ts';
import { formatCsv, type CsvDecimalStyle, type CsvCell } from '../../../../ui/kit/csv.ts';
import { feedbackOf, inNotationOf } from '../gradebook/scores.ts';
import type { GradingCriteria } from '../job/grading.ts';
import { describeGradingGoals, type GradeRow } from './grade-rows.ts';
import { hasLevelGoals } from '../../../../core/scenario/level-goal.ts';
import { isGoalReached } from '../model/goal-results.ts';

const VERDICTS = { passed: 'passed', failed: 'not all goals', refused: 'cannot be judged', manual: 'mark by hand' } as const;

/** Keeps a list of similar submissions small enough for a spreadsheet cell. */
export const MAX_NAMES_PER_CSV_CELL = 300;

type Column = readonly [heading: string, cellOf: (row: GradeRow) => CsvCell | undefined];

export function formatGradesCsv(rows: readonly GradeRow[], assignment: GradingCriteria, decimals: CsvDecimalStyle): string {
  const { goals, answerPoints = 0 } = assignment;
  const goalHeadings = goals.map((_, i) => inNotationOf(assignment, () => describeGradingGoals(assignment, rows)[i]!));
  const millisOf = (at: number | null = null): number | null => (at === null ? null : at / 1000);
  const timeColumn = (heading: string, i: number): Column => [`${heading} (ms)`, (r) => millisOf(r.graded?.grade.goals[i]?.at)];
  const levelColumn = (heading: string, i: number): Column => [heading, (r) => (isGoalReached(r.graded?.grade.goals[i]) ? 'passed' : '')];
  const columns: readonly Column[] = [
    ['student', (r) => r.name],
    ['name in the file', (r) => r.graded?.grade.author],
    ['file', (r) => r.path],
    ['late', (r) => (r.late ? 'late' : '')],
    ['verdict', (r) => VERDICTS[r.graded?.grade.verdict ?? 'refused']],
    ['goals reached', (r) => (r.graded?.grade.verdict === 'manual' ? null : (r.graded?.grade.goals.filter(isGoalReached).length ?? 0))],
    ['goals', () => goals.length],
    ...goalHeadings.map(hasLevelGoals(assignment) ? levelColumn : timeColumn),
    ['acts', (r) => r.graded?.grade.acts],
    ['same run as', (r) => [...r.sameFile, ...r.sameRun].join(', ')],
    ['same first acts as', (r) => r.sameStart.join(', ')],
    ['same answer as', (r) => r.sameAnswer.join(', ')],
    ['assignment changed', (r) => (r.graded?.altered === true ? 'yes' : '')],
    ['written answer', (r) => r.graded?.answer],
    ['why', (r) => r.graded?.grade.why ?? r.refusal],
    ['student ID', (r) => r.studentId],
    ['other files', (r) => r.otherFiles.join(', ')],
    ['variant ID', (r) => r.graded?.variantId],
    ['ID check', (r) => r.score?.idCheck],
    ['solvers used', (r) => r.graded?.solversUsed?.join(', ')],
    ['empty answer', (r) => (r.graded?.answer.trim() === '' ? 'yes' : '')],
    ['goal points', (r) => r.score?.goalPoints],
    ['answer points', (r) => r.score?.answerPoints],
    ['max answer points', () => answerPoints],
    ['points', (r) => r.score?.points],
    ['max points', (r) => r.score?.maxPoints],
    ['comment', (r) => r.mark.comment],
    ['changed settings', (r) => r.graded?.grade.changedSettings?.join(', ')],
    ['feedback', (r) => r.score && feedbackOf(r.score)],
  ];
  return formatCsv([columns.map(([heading]) => heading), ...rows.map((row) => columns.map(([, cellOf]) => cellOf(row) ?? null))], decimals);
}

export function formatLessonAnswersCsv(answers: readonly LessonAnswersFile[], decimals: CsvDecimalStyle): string {
  const head = ['lesson', 'question', 'answer', 'right', 'chosen by', 'of', 'students'];
  const lines = tallyClassAnswers(answers).flatMap(({ lesson, question, students, options }) =>
    options.map((o) => [lesson, question, o.text, o.right ? 'right' : 'wrong', o.chosenBy.length, students, o.chosenBy.join(', ')]),
  );
  return formatCsv([head, ...lines], decimals);
}
