// Exports a ZIP with one numbered, captioned image per message in an event range, plus two index pages. Slides are counted first so that an
// oversized export is rejected before drawing.
import { strToU8 } from 'fflate';
import type { Say, Walker } from '../../../runtime/engines/engine.ts';
import type { AnyFlight, AnyRecord } from '../../../core/sim/events.ts';
import { isHeartbeat } from '../../../core/sim/messages/table.ts';
import { SLIDE_PICTURES } from '../model/film.ts';
import { pictureOf } from '../../../core/view/picture/draw-picture.ts';
import { grouped } from '../../../base/units.ts';
import type { SlidesJob } from './export-protocol.ts';
import { Refused } from '../../../runtime/host/refused.ts';
import { indexHtml, indexMarkdown, type Slide } from './index-pages.ts';
import { printPicture } from './picture-job.ts';
import type { Made } from './text-job.ts';
import { ZipFile } from './zip-file.ts';

export async function slidesJob(job: SlidesJob, title: string, walk: Walker, say: Say): Promise<Made> {
  walk.to(job.from, say);
  const count = countSlides(walk.fork(), job, say);
  const most = SLIDE_PICTURES[job.as];
  if (count === 0)
    throw new Refused(
      `No message ${job.messages === 'arrive' ? 'arrives' : 'is sent or arrives'} from event ${job.from} to event ${job.to}.`,
    );
  if (count > most)
    throw new Refused(
      `There would be ${grouped(count)} pictures; expected at most ${grouped(most)} as ${job.as.toUpperCase()}. Choose fewer events.`,
    );
  const zip = new ZipFile();
  const slides: Slide[] = [];
  while (walk.event < job.to) {
    const record = walk.on();
    if (record === null) break;
    if (!isSlide(record, job.messages)) continue;
    const frame = walk.frame();
    const name = `${String(slides.length + 1).padStart(String(count).length, '0')}-event-${frame.event}.${job.as}`;
    const picture = pictureOf(frame, { title, theme: job.theme, log: job.log });
    zip.add(name, new Uint8Array(await (await printPicture(picture, job.as, job.scale)).arrayBuffer()), job.as === 'svg');
    slides.push({ name, event: frame.event, at: frame.at, sentence: frame.sentence });
    say('Drawing', slides.length, count);
  }
  zip.add('index.md', strToU8(indexMarkdown(title, slides)), true);
  zip.add('index.html', strToU8(indexHtml(title, job.theme, slides)), true);
  return { file: zip.end(), extension: '.zip', note: `${grouped(count)} pictures, listed in index.html.` };
}

function countSlides(walk: Walker, job: SlidesJob, say: Say): number {
  let count = 0;
  while (walk.event < job.to) {
    if (walk.event % 500 === 0) say('Counting the messages', walk.event - job.from, job.to - job.from);
    const record = walk.on();
    if (record === null) break;
    if (isSlide(record, job.messages)) count++;
  }
  return count;
}

const counts = (f: AnyFlight): boolean => f.from !== f.to && !isHeartbeat(f.message);

/** Returns whether an event gets a slide. Heartbeats and messages from a node to itself are skipped. */
export function isSlide(record: AnyRecord, messages: SlidesJob['messages']): boolean {
  const { happening: h } = record;
  const waits = record.worldNotes.some((n) => n.kind === 'deferred' || n.kind === 'busy');
  const arrives = h.kind === 'deliver' && counts(h.flight) && !waits;
  if (messages === 'arrive') return arrives;
  return arrives || (h.kind === 'lose' && counts(h.flight)) || record.sent.some(counts);
}
