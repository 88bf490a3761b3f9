import { parseCondition } from '../../../../core/scenario/condition.ts';
import { describeCondition } from '../../../../core/scenario/describe-condition.ts';
import { findLevelOfGoal } from './level-goals.ts';
import type { Terms } from '../../../../base/index.ts';

export const formatPoints = (points: number): string => `${points} ${points === 1 ? 'point' : 'points'}`;

export function describeGoal(goal: string, t: Terms): string {
  const level = findLevelOfGoal(goal);
  if (level !== undefined) return `Level “${level.title}”`;
  const parsed = parseCondition(goal);
  return parsed.ok ? describeCondition(parsed.value, t) : goal;
}
