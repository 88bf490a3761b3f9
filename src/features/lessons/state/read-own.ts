// A person’s own lessons as the player takes them: read from their texts, once for each text.
import type { Lesson } from '../model/lesson.ts';
import { parseLesson, type ReadLesson } from '../model/parse-lesson.ts';
import { scenarioAt } from '../model/script.ts';
import { ownLesson } from './own-lessons.ts';

interface ReadOwn extends ReadLesson {
  readonly text: string;
}

const known = new Map<string, ReadOwn>();

/** The lesson as it is written now; where there is none in the text, as it was last. Null: no such lesson is kept here. */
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

/** The scenario that ends at the stop. Of a person’s own lesson each line is where they wrote it, and a refusal names that line. */
export function scenarioOf(lesson: Lesson, stop: number): string {
  const own = readOwn(lesson.id);
  return own?.scenarios[stop] ?? scenarioAt(lesson, stop);
}
