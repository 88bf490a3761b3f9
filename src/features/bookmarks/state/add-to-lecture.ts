import { openDrawerAndFocus } from '../../../ui/kit/focus.ts';
import { addOpenRun } from '../../../ui/state/lecture/edit-lecture.ts';
import { useOpenLecture } from '../../../ui/state/lecture/open-lecture.ts';

/** The command has no menu of lectures, so it adds the run to the open one, and shows the result. */
export function addToOpenLecture(): void {
  addOpenRun(useOpenLecture.getState().lecture?.storedId ?? null);
  openDrawerAndFocus('notes');
}
