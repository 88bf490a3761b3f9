// Parses the user's lessons for the lesson player, caching the result until the text changes.
import type { Lesson } from '../model/lesson.ts';
import { parseLesson, type ReadLesson } from '../model/parse-lesson.ts';
import { scenarioAt } from '../model/script.ts';
import { ownLesson } from './own-lessons.ts';

interface ReadOwn extends ReadLesson {
  readonly text: string;
}

const known = new Map<string, ReadOwn>();

/** Returns the parsed lesson, keeping the last valid version if the current text does not parse. Returns null if the ID is unknown. */
export function readOwn(id: string): ReadOwn | null {
  const own = ownLesson(id);
  if (own === undefined) return null;
  const before = known.get(id);
  if (before?.text === own.text) return before;
  const read = parseLesson(own.text);
  const lesson = read.lesson === null ? (before?.lesson ?? null) : { ...read.lesson, id };
  const now = { ...read, lesson, text: own.text };
  known.set(id, now);
  return now;
}

/** Returns the scenario up to the stop. For a user's lesson, line numbers match the lesson text so that errors point to the right line. */
export function scenarioOf(lesson: Lesson, stop: number): string {
  const own = readOwn(lesson.id);
  return own?.scenarios[stop] ?? scenarioAt(lesson, stop);
}
