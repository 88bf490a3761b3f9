// Validates a lesson by running it: every lesson stop must be reachable, and no task's goal may already hold. This simulates all of the
// lesson's runs, so it can be slow.
import type { Result } from '../../../../base/index.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import { errorToDiagnostic } from './lesson-scenarios.ts';
import type { LessonParseResult } from './parse-lesson.ts';
import { lastLessonStopPerRun } from './stop-scenario.ts';
import { findStudentCopyError } from './student-lesson.ts';
import type { LessonDiagnostic } from './diagnostics.ts';

/** Returns what prevents sharing: the errors of the text or, if there are none, those found by running the scenarios with `open`. */
export function checkLesson(
  { text, lesson, errors, sharingErrors, scenarios, stopLines }: LessonParseResult,
  open: (scenario: string) => Result<unknown> = loadAndSetUpScenario,
): readonly LessonDiagnostic[] {
  if (lesson === null || errors.length + sharingErrors.length > 0) return [...sharingErrors, ...errors].sort((a, b) => a.line - b.line);
  const copyError = findStudentCopyError(text);
  if (copyError !== null) return [copyError];
  const found = lastLessonStopPerRun(lesson).flatMap((last): LessonDiagnostic[] => {
    const opened = open(scenarios[last]!);
    return opened.ok ? [] : [errorToDiagnostic(opened.error)];
  });
  if (found.length > 0) return found;
  return lesson.stops.flatMap(({ task }, stop): LessonDiagnostic[] => {
    if (task === null || !open(`${scenarios[stop]!}\nexpect ${task.goal}`).ok) return [];
    return [
      { line: stopLines[stop]!, message: `The goal “${task.goal}” is already met when this step opens, so the student has nothing to do.` },
    ];
  });
}
