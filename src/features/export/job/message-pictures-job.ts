// Exports a ZIP with one numbered, captioned image per message in an event range, plus two index pages, in which all user-written text is
// escaped. Pictures are counted first so that an oversized export is rejected before drawing.
import { formatInteger, formatTime, type EventNumber } from '../../../base/index.ts';
import { isHeartbeat, type AnyEventRecord, type AnyInFlightMessage } from '../../../core/sim/index.ts';
import { drawPicture } from '../../../core/view/board/draw-slide.ts';
import { THEME_COLORS, type ImageTheme } from '../../../core/view/drawing/colors.ts';
import { escapeXml } from '../../../core/view/drawing/to-svg.ts';
import type { ProgressCallback, RunCursor } from '../../../runtime/traces/trace-operations.ts';
import { UserFacingError } from '../../../runtime/host/rejected-error.ts';
import { MAX_SLIDE_IMAGES } from '../model/video-timing.ts';
import type { ExportedFile, MessagePicturesJob } from './export-types.ts';
import { ImageZipWriter } from './image-job.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { isHandled } from '../../../core/sim/event-facts.ts';

export async function exportMessagePictures(
  job: MessagePicturesJob,
  title: string,
  cursor: RunCursor,
  report: ProgressCallback,
): Promise<ExportedFile> {
  cursor.to(job.from, report);
  let count = 0;
  for (const record of generateEvents(cursor.fork(), job.to)) {
    if (record.number % 500 === 0) report('Counting the messages', record.number - job.from, job.to - job.from);
    if (hasPicture(record, job.messages)) count++;
  }
  const maxPictures = MAX_SLIDE_IMAGES[job.as];
  if (count === 0)
    throw new UserFacingError(
      `No message ${job.messages === 'arrive' ? 'arrives' : 'is sent or arrives'} from event ${job.from} to event ${job.to}.`,
    );
  if (count > maxPictures)
    throw new UserFacingError(
      `There would be ${formatInteger(count)} pictures; expected at most ${formatInteger(maxPictures)} as ${job.as.toUpperCase()}. Choose fewer steps.`,
    );
  const zip = new ImageZipWriter(count, job.as, job.scale);
  const entries: SlideIndexEntry[] = [];
  for (const record of generateEvents(cursor, job.to)) {
    if (!hasPicture(record, job.messages)) continue;
    const frame = cursor.frame();
    const picture = drawPicture(frame, { title, theme: job.theme, view: job.showsLog ? 'both' : 'cluster' });
    const name = await zip.addImage(picture, `-event-${frame.event}`);
    entries.push({ name, event: frame.event, at: frame.at, sentence: frame.sentence });
    report('Drawing', entries.length, count);
  }
  zip.add('index.md', new TextEncoder().encode(renderMarkdownIndex(title, entries)), true);
  zip.add('index.html', new TextEncoder().encode(renderHtmlIndex(title, job.theme, entries)), true);
  return { file: zip.end(), extension: '.zip', note: `${formatInteger(count)} pictures, listed in index.html.` };
}

function* generateEvents(cursor: RunCursor, to: EventNumber): Generator<AnyEventRecord> {
  while (cursor.event < to) {
    const record = cursor.on();
    if (record === null) return;
    yield record;
  }
}

const isShownMessage = (f: AnyInFlightMessage): boolean => f.from !== f.to && !isHeartbeat(f.message);

/** Returns whether an event gets a picture. Heartbeats and messages from a node to itself are skipped. */
function hasPicture(record: AnyEventRecord, messages: MessagePicturesJob['messages']): boolean {
  const { happening: h } = record;
  const arrives = h.kind === 'deliver' && isShownMessage(h.flight) && isHandled(record);
  if (messages === 'arrive') return arrives;
  return arrives || (h.kind === 'lose' && isShownMessage(h.flight)) || record.sent.some(isShownMessage);
}

type SlideIndexEntry = Pick<Frame, 'event' | 'at' | 'sentence'> & { readonly name: string };

const nameOf = (title: string): string => (title === '' ? 'A run of Synod' : title);

export function renderMarkdownIndex(title: string, slides: readonly SlideIndexEntry[]): string {
  const header = `# ${escapeMarkdown(nameOf(title))}\n\n${slides.length} pictures, one for each message.\n`;
  const sections = slides.map(({ at, event, name, sentence }) => {
    const caption = escapeMarkdown(sentence);
    return `\n## ${formatTime(at)} ms, event ${event}\n\n![${caption}](${name})\n\n${caption}\n`;
  });
  return header + sections.join('');
}

const escapeMarkdown = (text: string): string => text.replaceAll(/[\\`*_[\]<>#|!]/g, (c) => `\\${c}`).replaceAll(/\s+/g, ' ');

export function renderHtmlIndex(title: string, theme: ImageTheme, slides: readonly SlideIndexEntry[]): string {
  const c = THEME_COLORS[theme];
  const name = escapeXml(nameOf(title));
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${name}</title>
<style>
  body { max-width: 76rem; margin: 2rem auto; padding: 0 1rem; overflow-wrap: break-word; background: ${c.surface}; color: ${c.ink}; font: 1rem/1.5 Inter, system-ui, sans-serif; }
  figure { margin: 2.5rem 0; break-inside: avoid; }
  img { display: block; width: 100%; height: auto; border: 1px solid ${c.line}; border-radius: 0.5rem; }
  figcaption { margin-top: 0.5rem; }
  small { color: ${c.ink3}; font-variant-numeric: tabular-nums; }
</style>
<h1>${name}</h1>
<p>${slides.length} pictures, one for each message.</p>
${slides.map(figure).join('\n')}
</html>
`;
}

const figure = (s: SlideIndexEntry): string =>
  `<figure id="event-${s.event}"><img src="${s.name}" loading="lazy" width="1280" height="720" alt="${escapeXml(s.sentence)}"><figcaption>${escapeXml(s.sentence)}<br><small>${formatTime(s.at)} ms, event ${s.event}</small></figcaption></figure>`;
