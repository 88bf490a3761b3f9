import { expect, it } from 'vitest';
import { notateProse, withNotation } from '../../../../base/index.ts';
import { COURSE_NOTATION, findDefaultNotation } from '../../../../base/notation/testing.ts';
import { readChallengeStartState } from '../../../../runtime/traces/grade.ts';
import { readGradingAssignment } from '../job/load-assignment.ts';
import { createVariant } from '../job/variants.ts';
import { BUILT_IN_ASSIGNMENTS, builtInAssignmentInNotation } from './assignments.ts';
import { assignmentProseInNotation } from './assignment-prose.ts';

it.each(BUILT_IN_ASSIGNMENTS)('a variant of $id has its prose in the course’s words', ({ id, text, isWarmUp }) => {
  const base = readGradingAssignment(id, text, () => '');
  const variant = isWarmUp ? base : createVariant(base, '4711');
  const { student, config } = readChallengeStartState(variant.scenario).header;
  expect(assignmentProseInNotation(variant, student, config.nodes)).toEqual({ question: variant.question, hints: variant.hints });
  withNotation(COURSE_NOTATION, () => {
    const { question, hints } = assignmentProseInNotation(variant, student, config.nodes);
    expect(question.match(/\d+/g)).toEqual(variant.question.match(/\d+/g));
    expect(findDefaultNotation([notateProse(builtInAssignmentInNotation(id).description), question, ...hints])).toEqual([]);
  });
});

it('keeps a paragraph that a teacher has edited', () => {
  const base = readGradingAssignment('copy', builtInAssignmentInNotation('one-vote-lost').text, () => '');
  const hints = ['Find a majority in which no node has voted for x=4.', 'Find a majority in which no node has voted for x=5.'];
  const worded = withNotation({ words: 'proposal' }, () =>
    assignmentProseInNotation({ ...base, question: 'Count the votes.', hints }, undefined, 5),
  );
  expect(worded).toEqual({ question: 'Count the votes.', hints: ['Find a majority in which no node has accepted x=4.', hints[1]] });
});
