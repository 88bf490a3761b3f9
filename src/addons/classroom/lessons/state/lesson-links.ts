// Lesson links: `#lesson=leader-dies&step=3` names a built-in lesson, and `#lesson-text=…` contains a lesson's text. `step` is optional.
import { formatFragment, parseEventNumber, type FragmentParams } from '../../../../base/index.ts';
import { compressLinkPayload, decompressLinkPayload } from '../../../../ui/state/sharing/share-link.ts';
import { queueLessonImport } from './pending-lesson.ts';

const LINKED_LESSON_NAME = 'The linked lesson';

export const formatLessonFragment = async (text: string): Promise<string> =>
  formatFragment({ 'lesson-text': await compressLinkPayload(text) });

/** Returns the index of the stop that a link names. */
export function findLinkedStop(params: FragmentParams): number | undefined {
  const step = parseEventNumber(params.get('step'));
  return step === null ? undefined : Math.max(0, step - 1);
}

export function openCourseLessonLink(id: string, params: FragmentParams): boolean {
  queueLessonImport({ kind: 'course', id, stop: findLinkedStop(params) });
  return true;
}

export async function openPackedLessonLink(packed: string, params: FragmentParams): Promise<boolean> {
  const text = await decompressLinkPayload(packed, LINKED_LESSON_NAME);
  if (text.ok) queueLessonImport({ kind: 'text', name: LINKED_LESSON_NAME, text: text.value, linked: true, stop: findLinkedStop(params) });
  return text.ok;
}
