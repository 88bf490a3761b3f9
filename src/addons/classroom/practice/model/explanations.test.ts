// @module-tag slow
import { expect, it } from 'vitest';
import { computeCorrectAnswers, gradePracticeAnswers } from './decision.ts';
import { makeExercise, PRACTICE_LEVELS } from './exercise.ts';
import { describeOtherAllowedAnswers } from './explanations.ts';

it('names only the question on which an allowed move differs from the simulator’s', () => {
  // The Accept of this move is a duplicate.
  const step = makeExercise(PRACTICE_LEVELS[0]!, 7).steps[3]!;
  const simulated = computeCorrectAnswers(step.situation, step.questions);
  const answers = { ...simulated, write: ['vote'] };
  expect(gradePracticeAnswers(step.situation, step.questions, answers)).toBeNull();
  expect(describeOtherAllowedAnswers(step, simulated)).toEqual([]);
  expect(describeOtherAllowedAnswers(step, answers)).toEqual([
    'The rules also allow another answer to “What does n2 write to disk before it replies?” The simulator chooses “Nothing”.',
  ]);
});
