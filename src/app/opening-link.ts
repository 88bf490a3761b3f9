// Tracks whether a link is opening its run. Until then the stores describe another run, which the page must neither show nor announce.
import { create } from 'zustand';
import { usePendingLesson } from '../addons/classroom/lessons/state/pending-lesson.ts';

export const useOpeningLink = create<{ readonly isOpening: boolean }>()(() => ({ isOpening: false }));

const links = { unfinished: 0 };

// A lesson's route only queues the lesson, which opens after the route has returned.
const update = (): void => useOpeningLink.setState({ isOpening: links.unfinished > 0 || usePendingLesson.getState().lesson !== null });
usePendingLesson.subscribe(update);

/** Hides the run until `open` has finished. Calls may overlap. */
export async function hideRunDuring<T>(open: () => Promise<T>): Promise<T> {
  links.unfinished++;
  update();
  try {
    return await open();
  } finally {
    links.unfinished--;
    update();
  }
}
