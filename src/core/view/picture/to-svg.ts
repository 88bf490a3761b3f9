// Serializes shapes to a standalone SVG file with no style sheets, variables or external references. Text stays text. Avoids SVG 2 features
// so that drawing and presentation programs render the file as browsers do.
import { short, type GroupMark, type Mark, type PathMark, type TextMark } from './marks.ts';

/** Line wrapping assumes Inter. `system-ui` is omitted because on Linux it can be a much wider font that overflows the image. */
export const FONT = "'Inter Variable', Inter, 'Segoe UI', Roboto, 'Helvetica Neue', Arial, 'DejaVu Sans', sans-serif";
export const MONO = "'JetBrains Mono Variable', 'JetBrains Mono', Consolas, Menlo, 'DejaVu Sans Mono', monospace";

export interface SvgFile {
  readonly width: number;
  readonly height: number;
  readonly title: string;
  /** Alt text for the image. */
  readonly says: string;
  readonly marks: readonly Mark[];
}

export function toSvg({ width, height, title, says, marks }: SvgFile): string {
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" aria-labelledby="title says" font-family="${escape(FONT)}">`,
    `<title id="title">${escape(title)}</title>`,
    `<desc id="says">${escape(says)}</desc>`,
    ...marks.map(print),
    '</svg>\n',
  ].join('\n');
}

function print(mark: Mark): string {
  if (mark.kind === 'path') return printPath(mark);
  return mark.kind === 'text' ? printText(mark) : printGroup(mark);
}

function printGroup({ x, y, scale = 1, clip, opacity, says, marks }: GroupMark): string {
  const moves = [x === 0 && y === 0 ? '' : `translate(${short(x)} ${short(y)})`, scale === 1 ? '' : `scale(${scale.toFixed(4)})`];
  const transform = moves.filter((m) => m !== '').join(' ');
  const place = transform === '' ? '' : ` transform="${transform}"`;
  const title = says === undefined ? '' : `<title>${escape(says)}</title>\n`;
  return `<g${place}${opacity === undefined ? '' : ` opacity="${short(opacity)}"`}>\n${title}${clipped(marks.map(print).join('\n'), clip)}\n</g>`;
}

// Clips with a nested `<svg>`, which unlike `<clipPath>` needs no ID.
function clipped(inner: string, clip: GroupMark['clip']): string {
  if (clip === undefined) return inner;
  const [x, y, w, h] = [clip.x, clip.y, clip.w, clip.h].map(short);
  return `<svg x="${x}" y="${y}" width="${w}" height="${h}" viewBox="${x} ${y} ${w} ${h}">\n${inner}\n</svg>`;
}

function printPath(p: PathMark): string {
  const stroke =
    p.stroke === undefined
      ? ''
      : ` stroke="${p.stroke}" stroke-width="${short(p.width ?? 1)}"${p.dash === undefined ? '' : ` stroke-dasharray="${p.dash.map(short).join(' ')}"`}${p.round === true ? ' stroke-linecap="round" stroke-linejoin="round"' : ''}`;
  const opacity = p.opacity === undefined ? '' : ` opacity="${short(p.opacity)}"`;
  return `<path d="${p.d}" fill="${p.fill ?? 'none'}"${stroke}${opacity}/>`;
}

// The halo is a separate text element underneath, because renderers without `paint-order` would draw it over the glyphs.
function printText(t: TextMark): string {
  const looks = [
    `x="${short(t.x)}" y="${short(t.y)}" font-size="${short(t.size)}"`,
    t.weight === undefined || t.weight === 400 ? '' : `font-weight="${t.weight}"`,
    t.anchor === undefined || t.anchor === 'start' ? '' : `text-anchor="${t.anchor}"`,
    t.mono === true ? `font-family="${escape(MONO)}"` : '',
  ].filter((s) => s !== '');
  const open = `<text ${looks.join(' ')}`;
  const halo =
    t.halo === undefined
      ? ''
      : `${open} fill="none" stroke="${t.halo}" stroke-width="${short(t.size * 0.36)}" stroke-linejoin="round" aria-hidden="true">${escape(t.text)}</text>\n`;
  return `${halo}${open} fill="${t.fill}">${escape(t.text)}</text>`;
}

/** Escapes text for an XML element or attribute and removes characters that XML forbids. */
export const escape = (s: string): string =>
  [...s].filter(isXml).join('').replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');

const isXml = (c: string): boolean => (c >= ' ' && c !== '\uFFFE' && c !== '\uFFFF' && !isHalf(c)) || c === '\n' || c === '\t';

const isHalf = (c: string): boolean => c.length === 1 && c >= '\uD800' && c <= '\uDFFF';
