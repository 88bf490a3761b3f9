// Opens the link of a lecture with several parts, which `buildLectureLink` makes.
import { readLectureFile } from '../../../../core/trace/lecture-file.ts';
import { loadLectureFile } from '../../../../ui/state/lecture/open-lecture-file.ts';
import { resumeLecture } from '../../../../ui/state/lecture/show-part.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { decompressLinkPayload } from '../../../../ui/state/sharing/share-link.ts';

const NAME = 'The linked lecture';

export async function openLectureLink(packed: string): Promise<boolean> {
  const text = await decompressLinkPayload(packed, NAME);
  if (!text.ok) return false;
  const file = readLectureFile(text.value, NAME);
  if (!file.ok) showNotice({ id: 'open', tone: 'error', title: `${NAME} was not opened`, text: file.error });
  return file.ok && (await loadLectureFile(file.value, NAME)).ok && resumeLecture();
}
