import { expect, it } from 'vitest';
import { notate, withNotation } from '../../../base/index.ts';
import { COURSE_NOTATION, findDefaultNotation } from '../../../base/notation/testing.ts';
import { parseChallenge } from '../../../core/scenario/challenge.ts';
import { BUILT_IN_ASSIGNMENTS, wordAssignmentText } from './assignments.ts';
import { renameNodesInText } from '../job/rename-start.ts';

it.each(BUILT_IN_ASSIGNMENTS)('a variant of $id has its prose in the course’s words', ({ id, description, text }) => {
  const parsed = parseChallenge(text, id);
  if (!parsed.ok) throw new Error(parsed.error);
  const prose = [description, parsed.value.question, ...(parsed.value.hints ?? [])].map((each) => renameNodesInText([3, 1, 2, 5, 4], each));
  expect(prose.join(' ')).not.toContain('|');
  expect(findDefaultNotation(withNotation(COURSE_NOTATION, () => prose.map((each) => notate(wordAssignmentText(each)))))).toEqual([]);
});
