import { parseCondition } from '../../../core/scenario/condition.ts';
import { describeCondition } from '../../../core/scenario/describe-condition.ts';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';
import type { ProtocolUiStrings } from '../../../core/narration/protocol-texts.ts';
import type { GradeRow } from './grade-rows.ts';

export const formatPoints = (points: number): string => `${points} ${points === 1 ? 'point' : 'points'}`;

export function describeGoal(goal: string, t: ProtocolUiStrings, reword?: (text: string) => string): string {
  const parsed = parseCondition(goal);
  return parsed.ok ? describeCondition(parsed.value, t, reword) : goal;
}

/** Describes the assignment's goals in the terms of the submissions' protocol (Multi-Paxos or Raft). */
export function describeGradingGoals(
  goals: readonly string[],
  rows: readonly GradeRow[],
  reword?: (text: string) => string,
): readonly string[] {
  const gradedRow = rows.find((r) => r.graded !== null && r.graded.grade.verdict !== 'refused');
  return goals.map((goal) => describeGoal(goal, protocolUiTextsOf(gradedRow?.graded ?? undefined), reword));
}
