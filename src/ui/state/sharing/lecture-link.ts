// The link of a lecture with several parts: `#lecture=…` contains the whole lecture file. Loaded on demand.
import { formatFragment } from '../../../base/index.ts';
import { revealsCode } from '../../../core/syntax/has-rule-code.ts';
import { writeLectureFile, type LectureFile } from '../../../core/trace/lecture-file.ts';
import { compressLinkPayload } from './share-link.ts';
import type { LinkContent } from './share.ts';

/** `lecture` is already the copy for the link's audience. */
export async function buildLectureLink(lecture: LectureFile): Promise<LinkContent> {
  const text = writeLectureFile(lecture);
  return {
    title: lecture.title,
    fragment: formatFragment({ lecture: await compressLinkPayload(text) }),
    page: { trace: text, event: null, fragment: '' },
    supportsEmbedMode: true,
    includesCode: lecture.parts.some(revealsCode),
  };
}
