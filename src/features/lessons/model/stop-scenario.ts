// Converts a lesson to scenario text. Opening that text replays the lesson's run up to a stop, regardless of what the student did in
// between.
import { insertEngineLine } from '../../../core/scenario/engine-line.ts';
import { printDirective } from '../../../core/scenario/print-directive.ts';
import type { Lesson, LessonAction } from './lesson.ts';

/** Returns the scenario from the start of the stop's run up to the stop. */
export function scenarioForStop(lesson: Lesson, stop: number): string {
  const first = firstStopOfRun(lesson, stop);
  const parts = lesson.stops
    .slice(first + 1, stop + 1)
    .map((s) => s.script ?? [...s.acts.map(printLessonAction), ...(s.until === null ? [] : [`run until ${s.until}`])].join('\n'));
  const opening = lesson.stops[first]!.scenario ?? lesson.scenario;
  const text = [`title ${lesson.title}`, `about ${lesson.about}`, opening.trim(), ...parts].filter((p) => p !== '').join('\n\n') + '\n';
  return lesson.engine === undefined ? text : insertEngineLine(text, lesson.engine);
}

/** Returns the index of the stop that starts this stop's run. */
export const firstStopOfRun = (lesson: Lesson, stop: number): number =>
  Math.max(
    0,
    lesson.stops.findLastIndex((s, i) => i <= stop && s.scenario !== undefined),
  );

/** Returns the index of the last stop of each run in the lesson. */
export const lastStopOfEachRun = (lesson: Lesson): readonly number[] =>
  lesson.stops.flatMap((_, i) => (i + 1 === lesson.stops.length || lesson.stops[i + 1]!.scenario !== undefined ? [i] : []));

export const printLessonAction = (input: LessonAction): string => printDirective({ kind: 'input', input });
