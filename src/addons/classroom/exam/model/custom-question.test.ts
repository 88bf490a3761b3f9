import { expect, it } from 'vitest';
import { withNotation } from '../../../../base/index.ts';
import { tableSolverOf } from '../../../../core/table/table-solver.ts';
import { replayDemonstration, tableFromText } from '../../../tables/model/testing.ts';
import { adoptedValue, majoritiesOf, noOpSlots, numbersIn, toVotes } from './answer-check-testing.ts';
import { makeCustomQuestion } from './custom-question.ts';
import { renderExamMoodleXml } from './exam-moodle.ts';
import { DEFAULT_EXAM, findCustomTableProblem, type QuestionSettings } from './exam-request.ts';
import { generateVariants } from './exam.ts';
import { correctOptionOf, type QuestionTopic } from './question.ts';
import { nodesIn } from './solution-check/line-testing.ts';

const GAP = 'promised 1 2 3\n1 1:a 1:b 1:c\n1 1:a - 1:c\n1 - - -';
const TWO_VALUES = 'promised 1\n1 1:a\n1 1:b\n1 -';
const FIGURE_8 = 'term 1 2 3\n4 1 2 4\n4 1 2\n4 1 2\n4 1\n3 1 3';

function settingsOf(text: string, topic: QuestionTopic): QuestionSettings {
  const table = tableFromText(text);
  return { protocol: table.protocol, topic, difficulty: 'medium', isOpen: true, table };
}

function keyOf(text: string, topic: QuestionTopic): string {
  const question = makeCustomQuestion(settingsOf(text, topic), tableFromText(text));
  return question.ok ? correctOptionOf(question.value).text : `Refused: ${question.error}`;
}

it.each([
  ['possible', 'Possible.', GAP],
  ['possible', 'Impossible.', TWO_VALUES],
  ['chosen', 'Chosen: slot 1 (a), slot 3 (c).', GAP],
  ['chosen', 'Depends on the history: slot 1 (x).', 'promised 1\n1 1:x\n3 3:x\n3 -'],
  ['proposed', 'Must propose: slot 1 (a), slot 3 (c). May propose: slot 2 (b). May write a new entry: slot 2.', GAP],
  ['lost', 'Can be lost: slot 2 (b).', GAP],
  ['gaps', 'No-op possible: slot 2.', GAP],
  ['gaps', 'None.', 'promised 1 2\n1 1:a 1:b\n1 - -\n1 - -'],
  ['chosen', 'Committed: index 1 (term 1).', FIGURE_8],
  ['elected', 'Can be elected: n1, n2, n3, n5.', FIGURE_8],
  ['lost', 'Can be lost: index 2 (term 3), index 2 (term 2), index 3 (term 4).', FIGURE_8],
] as const)('answers %s with “%s”', (topic, key, text) => {
  expect(keyOf(text, topic)).toBe(key);
});

it.each([
  ['chosen', 'The state is impossible.', TWO_VALUES],
  ['lost', 'The solver has no definite answer for slot 1 (no-op).', 'promised 1 2\n2 2:no-op 1:a\n2 - 1:a\n2 - 1:a'],
  ['chosen', 'The logs are empty', 'promised 1\n1 -\n1 -\n1 -'],
  ['chosen', 'The table has 21 columns', `n1 ${'1:a '.repeat(21)}\nn2 1:a\nn3 1:a`],
] as const)('refuses %s: %s', (topic, reason, text) => {
  expect(keyOf(text, topic)).toContain(`Refused: ${reason}`);
});

it('refuses quorums that the question does not state', () => {
  expect(findCustomTableProblem({ ...tableFromText(GAP), quorums: { quorum1: 3, quorum2: 1, witnesses: 0 } })).toContain('quorum1=3');
});

it('agrees with a brute-force search and with the engine on each line about no-ops', { tags: ['slow'] }, () => {
  const kind = { protocol: 'multi-paxos', topic: 'gaps', difficulty: 'hard' } as const;
  for (const { table } of [...generateVariants({ questions: [kind, { ...kind, difficulty: 'easy' }], variants: 10, seed: 3 })].flat()) {
    const [question] = [...generateVariants({ questions: [{ ...kind, table }], variants: 1, seed: 0 })].flat();
    const rows = toVotes(table);
    const expected = new Set(majoritiesOf(rows).flatMap(noOpSlots));
    expect(new Set(numbersIn(correctOptionOf(question!).text))).toEqual(expected);
    for (const [index, { reason, isInAnswer }] of question!.solution.entries()) {
      const slot = index + 1;
      expect(isInAnswer).toBe(expected.has(slot));
      if (isInAnswer) {
        const quorum = nodesIn(reason.split(' promise ')[0]!).map((node) => rows[node - 1]!);
        expect(noOpSlots(quorum), reason).toContain(slot);
        expect(adoptedValue(quorum, slot)).toBe(reason.endsWith('a gap.') ? 'free' : 'no-op');
        replayDemonstration(tableSolverOf(table), table, { kind: 'noOp', slot });
      } else {
        const named = [...(/propose (.+) in slot/.exec(reason)?.[1]!.split(' or ') ?? []), ...(reason.includes('no vote') ? ['free'] : [])];
        expect(new Set(named), reason).toEqual(new Set(majoritiesOf(rows).map((quorum) => adoptedValue(quorum, slot))));
      }
    }
  }
});

it('leaves the generated questions as they are', () => {
  const content = { questions: [{ protocol: 'raft', topic: 'elected', difficulty: 'easy' }], variants: 2, seed: 9 } as const;
  const mixed = [...generateVariants({ ...content, questions: [settingsOf(GAP, 'gaps'), ...content.questions] })];
  expect(mixed.map((variant) => variant.slice(1))).toEqual([...generateVariants(content)]);
});

it('exports one essay to Moodle, marks unknown promises, and keeps a value that looks like a node', () => {
  withNotation({ names: 'S1' }, () => {
    const request = { ...DEFAULT_EXAM, seed: 1, questions: [settingsOf('node promised 1\nn1 1 1:n2\nn2 1 1:n2\nn3 ? -', 'possible')] };
    const xml = renderExamMoodleXml(request, [...generateVariants(request)]);
    expect(xml.match(/type="(essay|multichoice)"/g)).toEqual(['type="essay"']);
    expect(xml).toMatch(/S1.*n2 in 1.*S3.*\?/);
    expect(xml).not.toMatch(/<li>|&lt;li/);
    expect(keyOf('promised 1\n1 1:n2\n1 1:n2\n1 -', 'chosen')).toBe('Chosen: slot 1 (n2).');
  });
});
