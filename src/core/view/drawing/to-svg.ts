// Serializes shapes to a standalone SVG file with no style sheets, variables or external references. Text stays text. Avoids SVG 2 features
// so that drawing and presentation programs render the file as browsers do.
import {
  roundCoordinate,
  splitByColor,
  type GroupShape,
  type ImageShape,
  type PathShape,
  type RectShape,
  type TextShape,
  type VectorImage,
} from './shapes.ts';

/** Line wrapping assumes Inter. `system-ui` is omitted because on Linux it can be a much wider font that overflows the image. */
export const IMAGE_FONT_FAMILY = "'Inter Variable', Inter, 'Segoe UI', Roboto, 'Helvetica Neue', Arial, 'DejaVu Sans', sans-serif";

export function toSvg({ width, height, title, description, shapes }: VectorImage): string {
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" aria-labelledby="title says" font-family="${escapeXml(IMAGE_FONT_FAMILY)}">`,
    `<title id="title">${escapeXml(title)}</title>`,
    `<desc id="says">${escapeXml(description)}</desc>`,
    ...shapes.map(printShape),
    '</svg>\n',
  ].join('\n');
}

function printShape(shape: ImageShape): string {
  if (shape.kind === 'path' || shape.kind === 'rect') return printPath(shape);
  return shape.kind === 'text' ? printText(shape) : printGroup(shape);
}

function printGroup({ x, y, scale = 1, clip, opacity, shapes }: GroupShape): string {
  const transforms = [
    x === 0 && y === 0 ? '' : `translate(${roundCoordinate(x)} ${roundCoordinate(y)})`,
    scale === 1 ? '' : `scale(${scale.toFixed(4)})`,
  ];
  const transform = transforms.filter((m) => m !== '').join(' ');
  const place = transform === '' ? '' : ` transform="${transform}"`;
  return `<g${place}${opacityAttribute(opacity)}>\n${clipped(shapes.map(printShape).join('\n'), clip)}\n</g>`;
}

// Clips with a nested `<svg>`, which unlike `<clipPath>` needs no ID.
function clipped(inner: string, clip: GroupShape['clip']): string {
  if (clip === undefined) return inner;
  const [x, y, w, h] = [clip.x, clip.y, clip.w, clip.h].map(roundCoordinate);
  return `<svg x="${x}" y="${y}" width="${w}" height="${h}" viewBox="${x} ${y} ${w} ${h}">\n${inner}\n</svg>`;
}

export function shapePathData(shape: PathShape | RectShape): string {
  if (shape.kind === 'path') return shape.d;
  const { x, y, w, h, r } = shape;
  const c = Math.max(0, Math.min(r, w / 2, h / 2));
  if (c === 0)
    return `M${roundCoordinate(x)} ${roundCoordinate(y)}H${roundCoordinate(x + w)}V${roundCoordinate(y + h)}H${roundCoordinate(x)}Z`;
  const [a, left, right, top, bottom] = [c, x, x + w, y, y + h].map(roundCoordinate);
  const [l, r1, t, b] = [x + c, x + w - c, y + c, y + h - c].map(roundCoordinate);
  const arc = (to: string): string => `A${a} ${a} 0 0 1 ${to}`;
  return `M${l} ${top}H${r1}${arc(`${right} ${t}`)}V${b}${arc(`${r1} ${bottom}`)}H${l}${arc(`${left} ${b}`)}V${t}${arc(`${l} ${top}`)}Z`;
}

const opacityAttribute = (value = 1): string => (value === 1 ? '' : ` opacity="${roundCoordinate(value)}"`);

function printPath(p: PathShape | RectShape): string {
  const stroke =
    p.stroke === undefined
      ? ''
      : ` stroke="${p.stroke}" stroke-width="${roundCoordinate(p.width ?? 1)}"${p.dash === undefined ? '' : ` stroke-dasharray="${p.dash.map(roundCoordinate).join(' ')}"`}${p.round === true ? ' stroke-linecap="round" stroke-linejoin="round"' : ''}`;
  return `<path d="${shapePathData(p)}" fill="${p.fill ?? 'none'}"${stroke}${opacityAttribute(p.opacity)}/>`;
}

// The halo is a separate text element underneath, because renderers without `paint-order` would draw it over the glyphs.
function printText(t: TextShape): string {
  const attributes = [
    `x="${roundCoordinate(t.x)}" y="${roundCoordinate(t.y)}" font-size="${roundCoordinate(t.size)}"`,
    t.weight === undefined || t.weight === 400 ? '' : `font-weight="${t.weight}"`,
    t.anchor === undefined || t.anchor === 'start' ? '' : `text-anchor="${t.anchor}"`,
  ].filter((s) => s !== '');
  const open = `<text ${attributes.join(' ')}`;
  const halo =
    t.halo === undefined
      ? ''
      : `${open} fill="none" stroke="${t.halo}" stroke-width="${roundCoordinate(t.size * 0.36)}" stroke-linejoin="round" aria-hidden="true">${escapeXml(t.text)}</text>\n`;
  const parts = splitByColor(t).map(({ text, fill }) =>
    fill === t.fill ? escapeXml(text) : `<tspan fill="${fill}">${escapeXml(text)}</tspan>`,
  );
  return `${halo}${open} fill="${t.fill}">${parts.join('')}</text>`;
}

/** Escapes text for an XML element or attribute and removes characters that XML forbids. Those that separate words become spaces. */
export const escapeXml = (s: string): string =>
  [...s.replace(/[\v\f\r]/g, ' ')]
    .filter(isXmlCharacter)
    .join('')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');

const isXmlCharacter = (c: string): boolean =>
  (c >= ' ' && c !== '\uFFFE' && c !== '\uFFFF' && !isLoneSurrogate(c)) || c === '\n' || c === '\t';

const isLoneSurrogate = (c: string): boolean => c.length === 1 && c >= '\uD800' && c <= '\uDFFF';
