import { expect, it } from 'vitest';
import { generateVariants } from '../../../src/addons/classroom/exam/model/exam.ts';
import { QUESTION_DIFFICULTIES, type ExamQuestion, type QuestionDifficulty } from '../../../src/addons/classroom/exam/model/question.ts';
import { meanOf, scoreStrategy } from './strategies.ts';
import { TABLE_TRICKS } from './table-tricks.ts';

function scoreBestTrick(difficulty: QuestionDifficulty, variants: number): number {
  const generate = (seed: number): ExamQuestion[] =>
    [...generateVariants({ questions: [{ protocol: 'multi-paxos', topic: 'possible', difficulty }], variants, seed })].flat();
  const taken = generate(2);
  return Math.max(...Object.values(TABLE_TRICKS['multi-paxos:possible']!(generate(1))).map((trick) => meanOf(scoreStrategy(trick, taken))));
}

it.each(QUESTION_DIFFICULTIES)('finds no trick that solves more than half of the %s questions', { tags: ['slow'] }, (difficulty) => {
  expect(scoreBestTrick(difficulty, 40)).toBeLessThanOrEqual(0.5);
});
