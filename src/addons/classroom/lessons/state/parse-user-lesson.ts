// Parses the user's lessons for the lesson player, caching the result until the text changes.
import { openScenario, type OpenRunResult } from '../../../../ui/state/runs/open-run.ts';
import type { Lesson } from '../model/lesson.ts';
import { parseLesson, type LessonParseResult } from '../model/parse-lesson.ts';
import { scenarioUpToLessonStop } from '../model/stop-scenario.ts';
import { findUserLesson } from '../../../../ui/state/content/user-lessons.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { recordScratchRun } from '../../../../ui/state/runs/discard-run.ts';

const cache = new Map<string, LessonParseResult>();

/** Returns the parsed lesson, keeping the last valid version if the current text does not parse. Returns null if the ID is unknown. */
export function parseUserLesson(id: string): LessonParseResult | null {
  const own = findUserLesson(id);
  if (own === undefined) return null;
  const before = cache.get(id);
  if (before?.text === own.text) return before;
  const read = parseLesson(own.text);
  const lesson = read.lesson === null ? (before?.lesson ?? null) : { ...read.lesson, id };
  const now = { ...read, lesson };
  cache.set(id, now);
  return now;
}

/**
 * Returns the scenario up to the lesson stop. For a user's lesson, line numbers match the lesson text so that errors point to the right
 * line.
 */
export function getLessonStopScenario(lesson: Lesson, stop: number): string {
  const own = parseUserLesson(lesson.id);
  return own?.scenarios[stop] ?? scenarioUpToLessonStop(lesson, stop);
}

/** Opens the lesson's run at a lesson stop. With `confirm`, asks the user before replacing the open run. */
export function openLessonRun(lesson: Lesson, stop: number, confirm = true): Promise<OpenRunResult> {
  const afterOpening = (): Promise<null> => {
    recordScratchRun('lesson');
    return engine.request('pause');
  };
  return openScenario(lesson.title, getLessonStopScenario(lesson, stop), afterOpening, { confirm, forLesson: true });
}
