import { describe, expect, it } from 'vitest';
import { eachByTier, samplesByTier, seedRangesByTier } from '../../../../base/tier-testing.ts';
import { replayDemonstration } from '../../../tables/model/testing.ts';
import { tableSolverOf } from '../../../../core/table/table-solver.ts';
import { findCorrectOptions } from './answer-check-testing.ts';
import { generateVariants } from './exam.ts';
import { generatePracticeQuestion } from './generate-question.ts';
import { correctOptionOf, formatQuestionKind, listQuestionKinds, type ExamQuestion, type QuestionKind } from './question.ts';
import { beliefOf, listRecipes } from './recipes.ts';
import { describeShape } from './balanced-options.ts';
import { findFalseLines, isLineTrue } from './solution-check/testing.ts';

const KINDS = listQuestionKinds();
const NAMED_KINDS = KINDS.map((kind) => [formatQuestionKind(kind), kind] as const);
/** With 33 kinds, the tiers check 1,122 questions. */
const LAST_SEED = 34;

const MAX_REASON_LENGTH = 120;
const NEGATIVE_VERDICT = /^(Impossible|Not |Cannot|Too low|Safe)/;

const generated = new Map<string, ExamQuestion>();

function questionOf(kind: QuestionKind, seed: number): ExamQuestion {
  const key = `${formatQuestionKind(kind)} ${seed}`;
  if (!generated.has(key)) generated.set(key, generatePracticeQuestion(kind, seed));
  return generated.get(key)!;
}

function expectSoundQuestion(question: ExamQuestion, name: string): void {
  const { options, correctIndex, solution } = question;
  expect(findCorrectOptions(question), name).toEqual([correctIndex]);
  expect(new Set(options.map((option) => option.text)).size, name).toBe(4);
  const wrong = options.filter((_, index) => index !== correctIndex);
  expect(
    wrong.map((option) => option.misconception?.belief),
    name,
  ).toContain(question.misconception);
  expect(
    wrong.filter((option) => option.refutation.length < 30),
    name,
  ).toEqual([]);
  expect(solution.length, name).toBeGreaterThan(0);
  expect(new Set(solution.map((step) => step.label)).size, name).toBe(solution.length);
  for (const { reason, verdict } of solution) {
    expect(reason.length, `${name}: ${reason}`).toBeLessThanOrEqual(MAX_REASON_LENGTH);
    expect(reason, `${name}: ${verdict}`).not.toMatch(NEGATIVE_VERDICT.test(verdict) ? /and can win|may have/ : /^Only|\bonly n\d|cannot/);
  }
  expect(findFalseLines(question), name).toEqual([]);
  expect(JSON.stringify([options, solution.map((step) => step.reason)]), name).not.toMatch(/undefined|NaN|\b[A-Z]{1,2}\d+\b/);
}

function replayRuns({ solution }: ExamQuestion): void {
  for (const { table, claim } of solution.flatMap((step) => step.evidence ?? [])) replayDemonstration(tableSolverOf(table), table, claim);
}

eachByTier(
  describe,
  { quick: 3, slow: 'all' },
  NAMED_KINDS,
)('%s', (name, kind) => {
  for (const { seeds, label, tags } of seedRangesByTier({ quick: 1, soak: LAST_SEED }))
    it(`has the answer of an independent check, and runs that replay: ${label}`, { tags }, () => {
      for (const seed of seeds) {
        expectSoundQuestion(questionOf(kind, seed), `${name} seed ${seed}`);
        replayRuns(questionOf(kind, seed));
      }
    });
});

describe('the check of printed lines', () => {
  eachByTier(
    it,
    { quick: 1, slow: 'all' },
    NAMED_KINDS.filter(([, { topic, difficulty }]) => difficulty === 'medium' || topic === 'possible' || topic === 'gaps'),
  )('rejects any wrong number or verdict in %s', (_, kind) => {
    const question = questionOf(kind, 1);
    for (const line of question.solution) {
      const wrongNumbers = [...line.reason.matchAll(/\d+/g)].map(({ index }) => ({
        ...line,
        reason: `${line.reason.slice(0, index)}9${line.reason.slice(index)}`,
      }));
      const wrongVerdicts = question.solution.flatMap(({ verdict }) => (verdict === line.verdict ? [] : { ...line, verdict }));
      expect([line, ...wrongNumbers, ...wrongVerdicts].filter((each) => isLineTrue(question, each))).toEqual([line]);
    }
  });

  it('confirms that a solution for Figure 8 ends at the first advance of commitIndex', { tags: ['slow'] }, () => {
    const kind = { protocol: 'raft', topic: 'chosen', difficulty: 'medium', target: 'oldTermMajority' } as const;
    for (const question of [...generateVariants({ questions: [kind], variants: 30, seed: 1 })].flat()) {
      expect(findFalseLines(question)).toEqual([]);
      expect(question.solution.at(-1)!.label).toMatch(correctOptionOf(question).text.replace('commitIndex', 'gets index'));
    }
  });
});

/** The arguments of a solution that need more than counting a majority, and the answer that is wrong for each misconception. */
function describeReasoning({ solution, exposedMisconceptions, misconception, table }: ExamQuestion): string {
  const subtleArguments = [
    /but from the old term/,
    /committed together/,
    /but differ at index/,
    /may have won/,
    /in the same ballot/,
    /No ballot shows a majority/,
    /only one value in a slot/,
    /every higher ballot must/,
    /Every majority includes/,
    /has the higher ballot/,
    /which rules out/,
    /is a gap/,
    /stays free/,
    /report is no-op/,
  ];
  const used = subtleArguments.filter((pattern) => solution.some(({ reason }) => pattern.test(reason)));
  return JSON.stringify([misconception, exposedMisconceptions.toSorted(), used.map(String), table.rows.length]);
}

eachByTier(
  describe,
  { slow: ([, { topic, difficulty }]) => difficulty === 'easy' && topic !== 'chosen' },
  NAMED_KINDS,
)('the variants of %s', (name, kind) => {
  const recipes = listRecipes(kind);
  for (const [tag, variants] of [
    ['slow', 2],
    ['soak', 30],
  ] as const)
    it(`need the same reasoning and have the answer of an independent check: ${variants} for each misconception`, { tags: [tag] }, () => {
      expect(recipes).not.toEqual([]);
      for (const recipe of recipes) {
        const questions = [...generateVariants({ questions: [{ ...kind, target: recipe.target }], variants, seed: 77 })].flat();
        for (const question of questions) expectSoundQuestion(question, `${name} ${recipe.target}`);
        replayRuns(questions[0]!);
        expect([...new Set(questions.map(describeReasoning))], recipe.target).toHaveLength(1);
        expect(questions[0]!.misconception).toBe(beliefOf(recipe));
        expect(questions[0]!.exposedMisconceptions).toHaveLength(recipe.exposed.length);
        const answers = questions.map((question) => correctOptionOf(question).text);
        expect(answers.filter((answer, index) => answer === answers[index + 1])).toEqual([]);
        // Two easy Raft questions have fewer than 30 different tables.
        const distinctShare = kind.protocol === 'raft' && kind.difficulty === 'easy' ? 0.7 : 0.8;
        expect(new Set(questions.map(describeShape)).size, recipe.target).toBeGreaterThan(distinctShare * variants);
      }
    });
});

eachByTier(
  it,
  { slow: ({ difficulty }) => difficulty === 'medium' },
  KINDS.filter(({ protocol }) => protocol === 'multi-paxos'),
)('has no value that looks like the name of a node: $topic, $difficulty', (kind) => {
  const question = questionOf(kind, 1);
  for (const entry of question.table.rows.flatMap((row) => row.entries)) expect(entry?.value ?? 'no-op').toMatch(/^([a-z]{3}|no-op)$/);
});

it('needs the rule about old terms in every variant that tests it', { tags: ['slow'] }, () => {
  const questions = [{ protocol: 'raft', topic: 'chosen', difficulty: 'medium', target: 'oldTermMajority' }] as const;
  for (const question of [...generateVariants({ questions, variants: 6, seed: 1 })].flat()) {
    expectSoundQuestion(question, 'Figure 8');
    expect(question.solution.map((step) => step.reason).join('\n')).toMatch(/but from the old term.*\n.*from the leader’s own term\.$/);
  }
});

it('gives the same question for the same seed, and another for another seed', () => {
  const kind: QuestionKind = { protocol: 'raft', topic: 'elected', difficulty: 'hard' };
  expect(generatePracticeQuestion(kind, 7)).toEqual(generatePracticeQuestion(kind, 7));
  expect(generatePracticeQuestion(kind, 8).table).not.toEqual(generatePracticeQuestion(kind, 7).table);
});

const questionsOf = (prefix: string, seeds: number): ExamQuestion[] =>
  KINDS.filter((kind) => formatQuestionKind(kind).startsWith(prefix)).flatMap((kind) =>
    Array.from({ length: seeds }, (_, index) => questionOf(kind, index + 1)),
  );

for (const { size, tags } of samplesByTier({ slow: 2, soak: 10 }))
  it(`never offers an option that separates two Raft servers with the same log (${size} seeds)`, { tags }, () => {
    for (const { table, options } of questionsOf('raft:elected:', size))
      for (const { text } of options.filter((option) => option.misconception === null)) {
        const logsOf = (isListed: boolean): string[] =>
          table.rows.flatMap((row, index) => (text.includes(`n${index + 1}`) === isListed ? [JSON.stringify(row.entries)] : []));
        const dependsOnTerms = options.some((option) => option.misconception?.belief === 'The highest current term wins');
        expect(dependsOnTerms ? [] : logsOf(true).filter((log) => logsOf(false).includes(log)), text).toEqual([]);
      }
  });

it.each(['multi-paxos:chosen', 'multi-paxos:lost', 'raft:elected'])('marks the steps that the correct option lists: %s', (topic) => {
  const question = questionOf(
    KINDS.find((kind) => formatQuestionKind(kind) === `${topic}:medium`)!,
    1,
  );
  const marked = question.solution.filter((step) => step.isInAnswer).map((step) => step.label);
  expect(marked.join().match(/\d/g)).toEqual(correctOptionOf(question).text.match(/\d/g));
  expect(question.prompt).toMatch(/and no others\.$/);
});
