// Lesson links: `#lesson=leader-dies&step=3` names a built-in lesson, and `#lesson-text=…` contains a lesson's text. `step` is optional.
import { formatFragment, parseEventNumber, type FragmentParams } from '../../../../base/index.ts';
import { compressLinkPayload } from '../../../../ui/state/sharing/share-link.ts';

export const formatLessonFragment = async (text: string): Promise<string> =>
  formatFragment({ 'lesson-text': await compressLinkPayload(text) });

/** Returns the index of the stop that a link names. */
export function findLinkedStop(params: FragmentParams): number | undefined {
  const step = parseEventNumber(params.get('step'));
  return step === null ? undefined : Math.max(0, step - 1);
}
