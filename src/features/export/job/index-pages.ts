// Markdown and HTML index pages for a ZIP of pictures. All user-written text is escaped.
import { formatTime, type EventNumber, type Micros } from '../../../base/index.ts';
import { THEME_COLORS, type ImageTheme } from '../../../core/view/drawing/colors.ts';
import { escapeXml } from '../../../core/view/drawing/to-svg.ts';

export interface SlideIndexEntry {
  readonly name: string;
  readonly event: EventNumber;
  readonly at: Micros;
  readonly sentence: string;
}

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
  body { max-width: 76rem; margin: 2rem auto; padding: 0 1rem; background: ${c.surface}; color: ${c.ink}; font: 1rem/1.5 Inter, system-ui, sans-serif; }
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
