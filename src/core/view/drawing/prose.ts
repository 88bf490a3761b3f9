// Wraps and draws text that a user can write, such as a caption. Unlike a label of the board, it is never shortened, and it can consist of
// any characters. Its widths are therefore upper bounds, and not the averages of text-width.ts.
import { BOLD_FACTOR, CHARACTER_WIDTHS } from './character-widths.ts';
import { textShape, type TextShape } from './shapes.ts';

export interface ProseStyle {
  /** The distance between two baselines, as a multiple of the font size. */
  readonly lineHeight: number;
  readonly isBold?: boolean | undefined;
}

/** Text in lines of one font size. */
export interface WrappedProse {
  readonly lines: readonly string[];
  readonly size: number;
  /** No line is wider. */
  readonly width: number;
  readonly height: number;
  /** The distance between two baselines. */
  readonly step: number;
}

const EMOJI_WIDTH = 1.3;
const EMOJI = /[\p{Emoji_Presentation}\ufe0f]/u;
const ZERO_WIDTH = /[\p{Mn}\p{Me}\p{Cf}]/u;

/** In multiples of the font size. A character that is not in the table is assumed to be as wide as a Chinese one. */
function widthOf(text: string): number {
  let width = 0;
  for (const c of text) width += CHARACTER_WIDTHS.get(c.codePointAt(0)!) ?? (EMOJI.test(c) ? EMOJI_WIDTH : ZERO_WIDTH.test(c) ? 0 : 1);
  return width;
}

/** Replaces line breaks, tabs and other control characters with a space. A no-break space stays. */
export const toProseLine = (text: string): string => text.replace(/[ \p{Cc}\p{Zl}\p{Zp}]+/gu, ' ').trim();

/** A space, an East Asian character with the punctuation that cannot start a line, or a word. */
const WORDS = / |[\u2e80-\ua4cf][、。，．：；！？）」』》”]*|[^ \u2e80-\ua4cf]+/gu;
/** A character with its accents, a flag, or a sequence of emoji that is one picture. */
const CLUSTERS = /\p{Regional_Indicator}{2}|.(?:[\p{M}\p{Emoji_Modifier}]|\u200d.){0,10}/gsu;

/** `maxWidth` is a multiple of the font size. A word that is wider than a line is broken. */
function breakLines(text: string, maxWidth: number): string[] {
  const lines = [''];
  let used = 0;
  for (const word of toProseLine(text).match(WORDS) ?? [])
    for (const piece of widthOf(word) > maxWidth ? word.match(CLUSTERS)! : [word]) {
      const width = widthOf(piece);
      if (used > 0 && used + width > maxWidth && piece !== ' ') {
        lines.push('');
        used = 0;
      }
      lines[lines.length - 1] += piece;
      used += width;
    }
  return lines.map((line) => line.trimEnd()).filter((line) => line !== '');
}

export function wrapProse(text: string, size: number, width: number, { lineHeight, isBold = false }: ProseStyle): WrappedProse {
  const lines = breakLines(text, width / size / (isBold ? BOLD_FACTOR : 1));
  return { lines, size, width, height: lines.length * size * lineHeight, step: size * lineHeight };
}

/** Wraps text at the largest font size up to `maxSize` at which all of it fits in a box. */
export function fitProse(text: string, maxSize: number, box: { readonly w: number; readonly h: number }, style: ProseStyle): WrappedProse {
  let wrapped = wrapProse(text, maxSize, box.w, style);
  while (wrapped.size > 1 && wrapped.height > box.h) wrapped = wrapProse(text, wrapped.size * 0.97, box.w, style);
  return wrapped;
}

/** `baseline` is that of the first line. */
export function drawProse(
  { lines, size, width, step }: WrappedProse,
  x: number,
  baseline: number,
  fill: string,
  weight: NonNullable<TextShape['weight']> = 400,
): TextShape[] {
  return lines.map((line, i) => textShape(x, baseline + i * step, line, size, fill, { weight, maxWidth: width }));
}
