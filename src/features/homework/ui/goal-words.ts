import { parseCondition } from '../../../core/scenario/condition.ts';
import { sayCondition } from '../../../core/scenario/say-condition.ts';
import { termsOf, type Terms } from '../../../core/sim/terms.ts';
import type { Row } from './rows.ts';

export function goalInWords(goal: string, t: Terms): string {
  const read = parseCondition(goal);
  return read.ok ? sayCondition(read.value, t) : goal;
}

/** Describes the goals in the terminology of the protocol that the submissions use. */
export function goalsOfClass(goals: readonly string[], rows: readonly Row[]): readonly string[] {
  const judged = rows.find((r) => r.graded !== null && r.graded.grade.verdict !== 'refused');
  return goals.map((goal) => goalInWords(goal, termsOf(judged?.graded ?? undefined)));
}
