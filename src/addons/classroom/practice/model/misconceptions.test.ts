// @module-tag slow
// Tests that exercises expose misconceptions, that feedback names the values of the situation, and that links keep their exercises.
import { beforeAll, describe, expect, it } from 'vitest';
import { jsonChecksum } from '../../../../base/index.ts';
import { propertySeeds, USES_DEFAULT_SEEDS } from '../../../../base/seed-testing.ts';
import { samplesByTier } from '../../../../base/tier-testing.ts';
import { formatBallot } from '../../../../consensus/ballot.ts';
import { formatEntry } from '../../../../consensus/entry.ts';
import { reportedVotesIn } from './proposer.ts';
import { applicableQuestions, computeCorrectAnswers, incomingMessage } from './decision.ts';
import { makeExercise, PRACTICE_LEVELS, type PracticeExercise } from './exercise.ts';
import { explainAnswer } from './explanations.ts';

/** Returns the questions about a slot in which different entries were reported, with the reports. */
const contestedSlotsOf = (exercise: PracticeExercise) =>
  exercise.steps.flatMap((step) =>
    applicableQuestions(step.questions, computeCorrectAnswers(step.situation, step.questions))
      .filter(({ id }) => id.startsWith('slot-'))
      .map(({ id }) => ({ step, id, reports: reportedVotesIn(step.situation, Number(id.slice('slot-'.length))) }))
      .filter(({ reports }) => new Set(reports.map(({ entry }) => formatEntry(entry))).size > 1),
  );

// Links name a level and a seed. If this test fails, undo the change or increment EXERCISE_EDITION.
it('keeps the node, the events, the choices and the answers of each level’s exercise', () => {
  const summaries = PRACTICE_LEVELS.map((level) => {
    const { node, steps } = makeExercise(level, 7);
    const choices = steps.map(({ situation, questions }) => [
      questions.map((question) => question.choices.map(({ id }) => id)),
      computeCorrectAnswers(situation, questions),
    ]);
    return `${level.id} n${node} ${steps.map((step) => step.situation.event).join(' ')} ${jsonChecksum(choices)}`;
  });
  expect(summaries).toMatchInlineSnapshot(`
    [
      "acceptor n2 44 202 234 414 765 954 1223 1759 0971a288cc3dbc",
      "follower n3 51 115 339 359 739 790 1907 2491 1ea432b4f4aa4f",
      "leader n2 1499 1575 1582 1650 2315 2378 2389 2441 191652355c3414",
      "node n2 1499 1732 2086 2353 2355 2389 2502 2519 100f0d0ae75f3a",
    ]
  `);
});

for (const { size, tags, expectsVariety } of samplesByTier({ slow: 2, soak: 5 }))
  describe(`with ${size} seeds for each level`, { tags }, () => {
    let exercises: readonly PracticeExercise[];
    let steps: PracticeExercise['steps'];
    beforeAll(() => {
      exercises = PRACTICE_LEVELS.flatMap((level) => propertySeeds(size).map((seed) => makeExercise(level, seed)));
      steps = exercises.flatMap((exercise) => exercise.steps);
    });

    describe('an exercise', () => {
      it('for a leader always has competing values', () => {
        for (const exercise of exercises.filter(({ level }) => level.id === 'leader' || level.id === 'node'))
          expect(contestedSlotsOf(exercise)).not.toEqual([]);
      });

      it('has several steps that expose a misconception, and an ordinary step', () => {
        for (const exercise of exercises) {
          const exposing = exercise.steps.filter((step) => step.misconceptions.length > 0);
          expect(exposing.length).toBeGreaterThanOrEqual(3);
          expect(exposing.length).toBeLessThan(exercise.steps.length);
          expect(new Set(exercise.steps.map((step) => step.situation.event)).size).toBe(exercise.steps.length);
        }
      });

      it.runIf(USES_DEFAULT_SEEDS)('does not keep the correct entry or ballot in one position', () => {
        const ballotQuestions = steps.filter((step) => step.decision === 'time-out').map((step) => ({ step, id: 'ballot' }));
        for (const questions of [exercises.flatMap(contestedSlotsOf), ballotQuestions]) {
          const positions = questions.map(({ step: { situation, questions }, id }) =>
            questions
              .find((question) => question.id === id)!
              .choices.findIndex((choice) => choice.id === computeCorrectAnswers(situation, questions)[id]![0]),
          );
          expect(new Set(positions).size).toBeGreaterThan(1);
        }
      });
    });

    describe('the feedback', () => {
      it('explains every choice of every question with a node, a slot or a ballot', () => {
        for (const step of steps) {
          const correct = computeCorrectAnswers(step.situation, step.questions);
          for (const { id, choices } of applicableQuestions(step.questions, correct))
            for (const choice of choices) {
              const text = explainAnswer(step, id, { ...correct, [id]: [choice.id] });
              expect(text).toMatch(/\d.*\.$/);
              expect(text).not.toMatch(/undefined|NaN|false|slots? [.,]/);
            }
        }
      });

      it('compares a rejected ballot with the promise', () => {
        const rejected = steps.filter(
          (s) => s.decision === 'accept' && computeCorrectAnswers(s.situation, s.questions)['answer']![0] === 'Reject',
        );
        if (expectsVariety) expect(rejected).not.toEqual([]);
        for (const step of rejected) {
          const { id, promised } = step.situation.node;
          const { ballot } = incomingMessage(step.situation, 'Accept')!;
          const expected = `n${id} promised ${formatBallot(promised)}, and ${formatBallot(ballot)} is lower`;
          expect(explainAnswer(step, 'answer', { answer: ['Accepted'] })).toContain(expected);
        }
      });

      it('lists the competing votes and names the entry that the simulated leader proposes', () => {
        for (const { step, id, reports } of exercises.flatMap(contestedSlotsOf)) {
          const text = explainAnswer(step, id, {}).replaceAll('a no-op', '∅').replace(/[“”]/g, '');
          for (const { entry, ballot } of reports) expect(text).toContain(`${formatEntry(entry)} in ${formatBallot(ballot)}`);
          expect(text).toContain(`proposes ${computeCorrectAnswers(step.situation, step.questions)[id]![0]}.`);
        }
      });
    });
  });
