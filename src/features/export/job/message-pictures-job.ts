// Exports a ZIP with one numbered, captioned image per message in an event range, plus two index pages. Pictures are counted first so that an
// oversized export is rejected before drawing.
import { strToU8 } from 'fflate';
import type { ProgressCallback, RunCursor } from '../../../runtime/engines/engine.ts';
import { isHeartbeat, type AnyEventRecord, type AnyInFlightMessage } from '../../../core/sim/index.ts';
import { MAX_SLIDE_IMAGES } from '../model/video-timing.ts';
import { drawPicture } from '../../../core/view/board/draw-slide.ts';
import { formatInteger } from '../../../base/index.ts';
import type { ExportedFile, MessagePicturesJob } from './export-types.ts';
import { UserFacingError } from '../../../runtime/host/rejected-error.ts';
import { renderHtmlIndex, renderMarkdownIndex, type SlideIndexEntry } from './index-pages.ts';
import { ImageZipWriter } from './image-job.ts';

export async function exportMessagePictures(
  job: MessagePicturesJob,
  title: string,
  cursor: RunCursor,
  report: ProgressCallback,
): Promise<ExportedFile> {
  cursor.to(job.from, report);
  const count = countPictures(cursor.fork(), job, report);
  const maxPictures = MAX_SLIDE_IMAGES[job.as];
  if (count === 0)
    throw new UserFacingError(
      `No message ${job.messages === 'arrive' ? 'arrives' : 'is sent or arrives'} from event ${job.from} to event ${job.to}.`,
    );
  if (count > maxPictures)
    throw new UserFacingError(
      `There would be ${formatInteger(count)} pictures; expected at most ${formatInteger(maxPictures)} as ${job.as.toUpperCase()}. Choose fewer events.`,
    );
  const zip = new ImageZipWriter(count, job.as, job.scale);
  const entries: SlideIndexEntry[] = [];
  while (cursor.event < job.to) {
    const record = cursor.on();
    if (record === null) break;
    if (!hasPicture(record, job.messages)) continue;
    const frame = cursor.frame();
    const picture = drawPicture(frame, { title, theme: job.theme, view: job.log ? 'both' : 'cluster' });
    const name = await zip.addImage(picture, `-event-${frame.event}`);
    entries.push({ name, event: frame.event, at: frame.at, sentence: frame.sentence });
    report('Drawing', entries.length, count);
  }
  zip.add('index.md', strToU8(renderMarkdownIndex(title, entries)), true);
  zip.add('index.html', strToU8(renderHtmlIndex(title, job.theme, entries)), true);
  return { file: zip.end(), extension: '.zip', note: `${formatInteger(count)} pictures, listed in index.html.` };
}

function countPictures(cursor: RunCursor, job: MessagePicturesJob, report: ProgressCallback): number {
  let count = 0;
  while (cursor.event < job.to) {
    if (cursor.event % 500 === 0) report('Counting the messages', cursor.event - job.from, job.to - job.from);
    const record = cursor.on();
    if (record === null) break;
    if (hasPicture(record, job.messages)) count++;
  }
  return count;
}

const isShownMessage = (f: AnyInFlightMessage): boolean => f.from !== f.to && !isHeartbeat(f.message);

/** Returns whether an event gets a picture. Heartbeats and messages from a node to itself are skipped. */
function hasPicture(record: AnyEventRecord, messages: MessagePicturesJob['messages']): boolean {
  const { happening: h } = record;
  const waits = record.worldNotes.some((n) => n.kind === 'deferred' || n.kind === 'busy');
  const arrives = h.kind === 'deliver' && isShownMessage(h.flight) && !waits;
  if (messages === 'arrive') return arrives;
  return arrives || (h.kind === 'lose' && isShownMessage(h.flight)) || record.sent.some(isShownMessage);
}
