// What Moodle questions and printed pages share: the markup of lessons as HTML, and the picture of a moment.
import { strToU8 } from 'fflate';
import { isVoidElement, parseBlocks, parseInline, type MarkupElement, type MarkupNode } from '../../../core/markdown/markup.ts';
import { toBase64url } from '../../../core/trace/packed.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { pictureOf } from '../../../core/view/picture/draw-picture.ts';
import { escape, toSvg } from '../../../core/view/picture/to-svg.ts';

const CELL_STYLE = 'border:1px solid #8b94a2;padding:0.2em 0.6em';
/** Inline styles, because a Moodle question has no style sheet of its own. */
const STYLES: Readonly<Partial<Record<MarkupElement['tag'], string>>> = {
  table: 'border-collapse:collapse;margin:0 0 0.8em',
  th: CELL_STYLE,
  td: CELL_STYLE,
  blockquote: 'margin:0 0 0.8em;padding-left:0.8em;border-left:3px solid #8b94a2',
  pre: 'padding:0.5em;border:1px solid #d8dde4;white-space:pre-wrap',
  img: 'width:auto;max-width:100%',
};

function render(node: MarkupNode): string {
  if (typeof node === 'string') return escape(node);
  const attributes = Object.entries({ ...node.attributes, style: STYLES[node.tag] })
    .map(([name, value]) => (value === undefined ? '' : ` ${name}="${escape(value)}"`))
    .join('');
  return isVoidElement(node)
    ? `<${node.tag}${attributes} />`
    : `<${node.tag}${attributes}>${node.children.map(render).join('')}</${node.tag}>`;
}

/** Inline Markdown as HTML. */
export const htmlOf = (markdown: string): string => parseInline(markdown).map(render).join('');

/** Block Markdown as HTML. */
export const paragraphs = (blocks: readonly string[]): string => blocks.flatMap(parseBlocks).map(render).join('\n');

/** Like `paragraphs`, but the first paragraph has no `<p>`, so it continues the line before it. */
export const runInParagraphs = (blocks: readonly string[]): string =>
  blocks
    .flatMap(parseBlocks)
    .flatMap((node, i) => (i === 0 && typeof node !== 'string' && node.tag === 'p' ? node.children : node))
    .map(render)
    .join('');

export interface Picture {
  /** An SVG file, in base64. */
  readonly data: string;
  /** The picture in sentences. */
  readonly says: string;
}

export function pictureAt(frame: Frame, title: string): Picture {
  const picture = pictureOf(frame, { title, theme: 'light', log: true });
  return { data: toBase64(toSvg(picture)), says: picture.says };
}

/** Base64 with its padding (RFC 4648 §4), of the text in UTF-8. */
export function toBase64(text: string): string {
  const digits = toBase64url(strToU8(text)).replaceAll('-', '+').replaceAll('_', '/');
  return digits.padEnd(Math.ceil(digits.length / 4) * 4, '=');
}
