// Builds the link that opens what this frame shows in another tab. That tab cannot read the frame's storage.
import { formatFragment } from '../../base/index.ts';
import { formatLessonFragment } from '../../addons/classroom/lessons/state/lesson-links.ts';
import { withLessonStamp } from '../../addons/classroom/lessons/model/stamp-lesson.ts';
import { isEdited } from '../../addons/classroom/lessons/state/lesson-work.ts';
import { findCopy } from '../../ui/state/documents/copies.ts';
import { findUserLesson } from '../../ui/state/content/user-lessons.ts';
import { engine } from '../../ui/state/engine/engine-client.ts';
import { compressLinkPayload } from '../../ui/state/sharing/share-link.ts';
import { useUiState } from '../../ui/state/ui-state.ts';
import { formatPageAddress } from '../url-sync.ts';
import { useNewTabPrompt } from './new-tab-prompt.ts';

/** Prefers an address to a copy of the run, because an address also resumes earlier work in the other tab. That tab is no embed. */
export async function buildNewTabFragment(): Promise<string> {
  const fragment = useNewTabPrompt.getState().linkFragment ?? formatPageAddress()?.slice(1);
  if (fragment !== undefined)
    return fragment
      .split('&')
      .filter((parameter) => parameter !== 'embed')
      .join('&');
  const lesson = findUserLesson(useUiState.getState().lesson);
  if (lesson !== undefined)
    return formatLessonFragment(withLessonStamp(lesson.text, isEdited(lesson) ? undefined : findCopy(lesson.id)?.document?.stamp));
  return formatFragment({ trace: await compressLinkPayload((await engine.request('save')).text) });
}
