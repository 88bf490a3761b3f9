// @module-tag slow
// Keys and links name a seed and an edition. If a snapshot differs, undo the change or increment QUESTION_EDITION.
import { expect, it } from 'vitest';
import { groupBy, jsonChecksum } from '../../../../base/index.ts';
import { examCodeOf } from './exam-code.ts';
import { standardQuestions, type QuestionSettings } from './exam-request.ts';
import { generateVariants } from './exam.ts';
import { generatePracticeQuestion } from './generate-question.ts';
import { listQuestionKinds, type ExamQuestion } from './question.ts';

const lettersOf = (questions: readonly ExamQuestion[]): string => questions.map(({ correctIndex }) => 'abcd'[correctIndex]).join('');

/** Returns the exam code, and the correct letters of each variant. */
function summarizeExam(questions: readonly QuestionSettings[]): string {
  const variants = [...generateVariants({ questions, variants: 2, seed: 2027 })];
  return [examCodeOf({ questions }, variants), ...variants.map(lettersOf)].join(' ');
}

it('keeps the exam of a seed, for each kind of question', () => {
  const exams = groupBy(listQuestionKinds(), ({ protocol, difficulty }) => `${protocol}:${difficulty}`);
  expect([...exams].map(([name, kinds]) => `${name} ${summarizeExam(kinds)}`)).toMatchInlineSnapshot(`
    [
      "multi-paxos:easy 6D5583 dbabbb dccdbb",
      "multi-paxos:medium 4DD759 acdadb aabdac",
      "multi-paxos:hard 748BC1 aaaacb acadda",
      "raft:easy BCCE2B bcddb acaca",
      "raft:medium 8747FC cdbbc cbcac",
      "raft:hard 47D8C0 cadcc adaba",
    ]
  `);
});

it('keeps the exam of a seed with a repeated, a redrawn and a targeted question', () => {
  const kind = standardQuestions('raft', 'easy')[2]!;
  expect(summarizeExam([kind, kind, kind, { ...kind, draw: 2 }, { ...kind, target: 'anyServer' }])).toMatchInlineSnapshot(
    `"B7B53A dacdb aacaa"`,
  );
});

it('keeps the practice questions of a seed', () => {
  const questions = listQuestionKinds().flatMap((kind) => (kind.difficulty === 'easy' ? generatePracticeQuestion(kind, 7) : []));
  const content = questions.map(({ table, options }) => [table, options.map(({ text }) => text)]);
  expect(`${jsonChecksum(content)} ${lettersOf(questions)}`).toMatchInlineSnapshot(`"0023c12a42d34b abddcabdcca"`);
});
