// Prepares a part of the page that lists or searches all built-in lessons.
import { sleep } from '../../../../runtime/host/sleep.ts';
import { BUILT_IN_LESSON_IDS, getBuiltInLesson } from '../model/index.ts';

/** Parses each lesson in a task of its own, so that the page keeps responding. */
export async function loadBuiltInLessons(): Promise<void> {
  for (const id of BUILT_IN_LESSON_IDS) {
    getBuiltInLesson(id);
    await sleep(0);
  }
}
