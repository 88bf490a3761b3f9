// Opens the link of a lecture with several parts, which `buildLectureLink` makes.
import { openLectureText } from '../../../../ui/state/lecture/open-lecture-file.ts';
import { decompressLinkPayload } from '../../../../ui/state/sharing/share-link.ts';

const NAME = 'The linked lecture';

export async function openLectureLink(packed: string): Promise<boolean> {
  const text = await decompressLinkPayload(packed, NAME);
  return text.ok && (await openLectureText(NAME, text.value, 'link')).ok;
}
