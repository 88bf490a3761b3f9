// @module-tag slow
// Checks that every lesson is well formed, that its steps are reachable, and that playing it step by step matches its scenario.
import { describe, expect, it } from 'vitest';
import { parseCondition, type ScenarioCondition } from '../../../../core/scenario/condition.ts';
import type { ScenarioRunner } from '../../../../core/scenario/runner.ts';
import { USER_CLIENT_ID } from '../../../../base/index.ts';
import { glossaryOf } from '../../../../protocols/glossary.ts';
import { turnOf } from './lesson.ts';
import {
  findLessonsForQuestion,
  listBuiltInLessons,
  estimateLessonMinutes,
  COURSE_QUESTIONS,
  inlineToPlainText,
  optionDisplayOrder,
  type Lesson,
  type LessonStop,
} from './index.ts';
import { repliesBeforeSync } from '../../../../core/sim/config/config.ts';
import { simulateToLessonStop, type LessonStopState } from './testing.ts';

const condition = (text: string): ScenarioCondition => {
  const parsed = parseCondition(text, 9);
  if (!parsed.ok) throw new Error(parsed.error);
  return parsed.value;
};

const plainProseOf = (stops: readonly LessonStop[]): string => stops.flatMap((s) => s.prose.map(inlineToPlainText)).join(' ');

/** Mirrors the lesson player: applies the lesson stop's inputs, then executes events until its `until` condition holds. */
function playToStop(runner: ScenarioRunner, stop: LessonStop): void {
  for (const action of stop.actions) expect(runner.input(action)).toBeNull();
  if (stop.until !== null) expect(runner.runUntil(condition(stop.until), null)).toBeNull();
}

describe.each(listBuiltInLessons().map((l) => [l.title, l] as const))('%s', (_title, lesson: Lesson) => {
  it('starts each run without actions and has unique stop IDs', () => {
    const first = lesson.stops.filter((s, i) => i === 0 || s.scenario !== undefined);
    for (const s of first) expect([s.id, s.actions, s.until]).toEqual([s.id, [], null]);
    expect(lesson.stops[0]!.scenario).toBeUndefined();
    expect(new Set(lesson.stops.map((s) => s.id)).size).toBe(lesson.stops.length);
    expect(lesson.stops.length).toBeGreaterThanOrEqual(5);
  });

  it('has one right option per question and feedback for each option, and ends with an immediately answered question', () => {
    for (const { question } of lesson.stops) {
      if (question === null) continue;
      expect(question.options.filter((o) => o.right)).toHaveLength(1);
      for (const o of question.options) expect(o.feedback).toMatch(/[.]$/);
      expect(question.options.filter((o) => o.right)[0]!.feedback).toMatch(/^Right\./);
    }
    expect(lesson.stops.at(-1)!.question?.answered).toBe('at-once');
  });

  it('has conditions that parse', () => {
    for (const { until, task } of lesson.stops) {
      if (until !== null) condition(until);
      if (task !== null) condition(task.goal);
    }
  });

  // The simulation state at each lesson stop, memoized.
  const runAtStop = (
    (cache) =>
    (i: number): LessonStopState =>
      (cache[i] ??= simulateToLessonStop(lesson, i))
  )([] as LessonStopState[]);

  it('halts at a violation only if a rule is disabled and the stop waits for the violation', () => {
    lesson.stops.forEach((stop, i) => {
      const { runner, world, records } = runAtStop(i);
      const stops = runner.violation?.event === records.at(-1)?.number;
      expect([stop.id, stops]).toEqual([stop.id, /^violation/.test(stop.until ?? '')]);
      if (runner.violation !== null) expect(world.config.switches.length > 0 || repliesBeforeSync(world.config)).toBe(true);
    });
  });

  it("reaches each task's goal with the next stop's actions", () => {
    lesson.stops.forEach((stop, i) => {
      if (stop.task === null || turnOf(stop) !== null) return;
      const goal = condition(stop.task.goal);
      expect(runAtStop(i).runner.holds(goal, null)).toBe(false);
      // The lesson's own test carries out the task of its last stop.
      if (i === lesson.stops.length - 1) return;
      expect(lesson.stops[i + 1]!.scenario).toBeUndefined();
      expect(runAtStop(i + 1).runner.holds(goal, null)).toBe(true);
    });
  });

  it("continues each turn with the action that reaches the turn's goal", () => {
    lesson.stops.forEach((stop, i) => {
      const turn = turnOf(stop);
      if (turn === null) return;
      const { runner } = simulateToLessonStop(lesson, i);
      const action = runAtStop(i + 1).runner.journal.find(({ event }) => event === runner.events)!;
      expect(runner.holds(condition(turn.goal))).toBe(false);
      runner.input(action.input);
      expect(runner.holds(condition(turn.goal))).toBe(true);
    });
  });

  // In one session, a later request would turn the retry of an earlier one into a duplicate (rule S2).
  it('says that your requests have separate sessions, by the stop at which several are retried', () => {
    lesson.stops.forEach((stop, i) => {
      const notes = runAtStop(i).records.flatMap((r) => r.worldNotes);
      const retried = new Set(
        notes.flatMap((n) => (n.kind === 'invoke' && n.client === USER_CLIENT_ID && n.attempt > 1 ? [n.session] : [])),
      );
      if (retried.size > 1) expect(plainProseOf(lesson.stops.slice(0, i + 1)), stop.id).toContain('its own session');
    });
  });

  // Must run last because it mutates the memoized runs. Lesson stop i is still unmodified when step i - 1 is advanced to it.
  it('playing from stop to stop matches the scenario', () => {
    lesson.stops.forEach((stop, i) => {
      // Skip lesson stops that start a run or have a `script`, because the lesson player executes their scenario as a whole.
      if (i === 0 || stop.scenario !== undefined || stop.script !== undefined) return;
      const { runner, world } = runAtStop(i - 1);
      playToStop(runner, stop);
      expect([world.events, world.digest()]).toEqual([runAtStop(i).world.events, runAtStop(i).world.digest()]);
    });
  });

  it('has no straight apostrophes, exclamation marks or unclosed Markdown markers', () => {
    const texts = lesson.stops.flatMap((s) => [
      s.title,
      ...s.prose,
      ...(s.question === null ? [] : [s.question.ask, ...s.question.options.flatMap((o) => [o.text, o.feedback])]),
    ]);
    for (const text of texts) {
      expect(text).not.toMatch(/'|!/);
      expect(inlineToPlainText(text)).not.toMatch(/[`*]/);
    }
  });
});

describe('the course', () => {
  const findDefinitions = (term: string): string[] =>
    listBuiltInLessons().flatMap(({ stops }) =>
      stops.flatMap((s) => s.prose.filter((block) => block.includes(`*${term}*`)).map(inlineToPlainText)),
    );

  it('defines a gap in the words of the glossary', () => {
    const { definition } = glossaryOf('multi-paxos').find(({ term }) => term === 'gap')!;
    expect(findDefinitions('gap')).not.toEqual([]);
    for (const text of findDefinitions('gap')) expect(text).toContain(definition.split('.')[0]!.toLowerCase());
  });

  it('defines “chosen” by the votes of one ballot', () => {
    expect(findDefinitions('chosen')).not.toEqual([]);
    for (const text of findDefinitions('chosen')) expect(text).toMatch(/in (one attempt|the same ballot|ballot \d)/);
  });

  it('covers all twenty course questions', () => {
    expect(COURSE_QUESTIONS).toHaveLength(20);
    expect(COURSE_QUESTIONS.filter((q) => findLessonsForQuestion(q, listBuiltInLessons()).length === 0)).toEqual([]);
  });

  const rightPositionsByLesson = listBuiltInLessons().map((lesson) => [
    ...lesson.stops.flatMap(({ question }) =>
      question === null ? [] : [optionDisplayOrder(question).findIndex((option) => question.options[option]!.right)],
    ),
    ...(lesson.reviewQuestions ?? []).map((question) =>
      optionDisplayOrder(question).findIndex((option) => question.options[option]!.right),
    ),
  ]);

  it.each([0, 1, 2])('shows the right option at position %i in about a third of the questions', (position) => {
    const positions = rightPositionsByLesson.flat();
    expect(Math.abs(positions.filter((p) => p === position).length / positions.length - 1 / 3)).toBeLessThan(0.08);
  });

  it('does not let the position of an answer be inferred from the two answers before it', () => {
    const triples = rightPositionsByLesson.flatMap((all) => all.slice(2).map((third, i) => [all[i], all[i + 1], third]));
    const guesses = triples.filter(([first, second]) => first !== second);
    expect(Math.abs(guesses.filter((triple) => new Set(triple).size === 3).length / guesses.length - 1 / 3)).toBeLessThan(0.1);
  });

  it('lists only earlier lessons as prerequisites, and at least one except in the first lesson', () => {
    listBuiltInLessons().forEach((lesson, i) => {
      const before = listBuiltInLessons()
        .slice(0, i)
        .map((l) => l.id);
      expect([lesson.id, (lesson.buildsOn ?? []).filter((id) => !before.includes(id))]).toEqual([lesson.id, []]);
      expect([lesson.id, (lesson.buildsOn ?? []).length > 0]).toEqual([lesson.id, i > 0]);
    });
  });

  it('shuffles the options of every question', () => {
    const questions = listBuiltInLessons().flatMap(({ stops, reviewQuestions = [] }) => [
      ...stops.flatMap((s) => s.question ?? []),
      ...reviewQuestions,
    ]);
    expect(questions.filter(({ keepsOrder }) => keepsOrder)).toEqual([]);
  });

  it("estimates a lesson's duration from its text", () => {
    const { stops, ...rest } = listBuiltInLessons()[0]!;
    expect(estimateLessonMinutes(listBuiltInLessons()[0]!)).toBeGreaterThan(stops.length / 2);
    expect(estimateLessonMinutes({ ...rest, stops: [...stops, ...stops] })).toBeGreaterThan(
      1.8 * estimateLessonMinutes(listBuiltInLessons()[0]!),
    );
  });

  it('refers only to existing course questions', () => {
    expect(
      listBuiltInLessons()
        .flatMap((l) => l.teaches)
        .filter((t) => !COURSE_QUESTIONS.some((q) => q.id === t)),
    ).toEqual([]);
  });
});
