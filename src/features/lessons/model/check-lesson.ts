// Whether a lesson can be taken as it is written: its runs are executed to each stop, and what is to be tried must be left to try. Takes as long as the runs do.
import type { Result } from '../../../base/result.ts';
import { openScenario } from '../../../core/scenario/open-scenario.ts';
import { mistakeOf } from './lesson-scenarios.ts';
import type { Mistake, ReadLesson } from './parse-lesson.ts';
import { lastStops } from './script.ts';

/** Returns the parser's mistakes or, if there are none, those found by running the scenarios with `open`. */
export function checkLesson(
  { lesson, mistakes, scenarios, stopLines }: ReadLesson,
  open: (scenario: string) => Result<unknown> = openScenario,
): readonly Mistake[] {
  if (lesson === null || mistakes.length > 0) return mistakes;
  const found = lastStops(lesson).flatMap((last): Mistake[] => {
    const opened = open(scenarios[last]!);
    return opened.ok ? [] : [mistakeOf(opened.error)];
  });
  if (found.length > 0) return found;
  return lesson.stops.flatMap(({ task }, stop): Mistake[] => {
    if (task === null || !open(`${scenarios[stop]!}\nexpect ${task.goal}`).ok) return [];
    return [
      { line: stopLines[stop]!, says: `The goal “${task.goal}” holds as soon as this stop is shown; expected something to bring about.` },
    ];
  });
}
