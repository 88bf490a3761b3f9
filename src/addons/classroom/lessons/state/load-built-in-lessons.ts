// A component that needs all built-in lessons awaits this before it renders, because parsing them in one task would block the page.
import { sleep } from '../../../../runtime/host/sleep.ts';
import { BUILT_IN_LESSON_IDS, getBuiltInLesson } from '../model/index.ts';

/** Parses the lessons one by one, and lets the page handle input in between. */
export async function loadBuiltInLessons(): Promise<void> {
  for (const id of BUILT_IN_LESSON_IDS) {
    getBuiltInLesson(id);
    await sleep(0);
  }
}
