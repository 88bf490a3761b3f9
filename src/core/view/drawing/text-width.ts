// Fits text to a width, and keeps texts apart. Text cannot be measured before the image is rendered, so widths are conservative estimates.

const NARROW_CHARACTERS = /[iljtfrI.,:;'’|!()[\]/ ]/;
const WIDE_CHARACTERS = /[mwMWQOGD@—…жфшщыюЖМФШЩЫЮ]/;
/** East Asian characters and emoji, which are one em wide. */
const FULL_WIDTH_CHARACTERS = /[\u{1100}-\u{11ff}\u{2e80}-\u{d7ff}\u{f900}-\u{faff}\u{ff00}-\u{ff60}\u{1f000}-\u{3ffff}]/u;
const CAPITAL_LETTERS = /\p{Lu}/u;

/** Bold text is this much wider than the estimate. */
export const BOLD_WIDTH_FACTOR = 1.08;

function estimateCharacterWidth(c: string): number {
  if (NARROW_CHARACTERS.test(c)) return 0.33;
  if (WIDE_CHARACTERS.test(c)) return 0.84;
  if (c > '\u10ff' && FULL_WIDTH_CHARACTERS.test(c)) return 1;
  return CAPITAL_LETTERS.test(c) ? 0.67 : 0.6;
}

/** Precomputed, because the board measures its labels on every animation frame. */
const ASCII_WIDTHS = Array.from({ length: 128 }, (_, code) => estimateCharacterWidth(String.fromCharCode(code)));

const characterWidth = (c: string): number => ASCII_WIDTHS[c.charCodeAt(0)] ?? estimateCharacterWidth(c);

export function estimateTextWidth(content: string, size: number): number {
  let width = 0;
  for (const c of content) width += characterWidth(c);
  return width * size;
}

/** Splits text into pieces that fit `width`. Every piece has at least one character. */
function splitToWidth(content: string, size: number, width: number): string[] {
  const pieces = [''];
  let used = 0;
  for (const c of content) {
    if (used > 0 && (used + characterWidth(c)) * size > width) {
      pieces.push('');
      used = 0;
    }
    pieces[pieces.length - 1] += c;
    used += characterWidth(c);
  }
  return pieces;
}

/** Wraps text to `width`, inside a word if the word is too wide. Text that does not fit in `lines` lines is truncated with an ellipsis. */
export function wrapToWidth(content: string, size: number, width: number, lines: number): string[] {
  const wrapped: string[] = [];
  let currentLine = '';
  for (const word of content.split(' ')) {
    const longer = currentLine === '' ? word : `${currentLine} ${word}`;
    if (estimateTextWidth(longer, size) <= width) currentLine = longer;
    else {
      if (currentLine !== '') wrapped.push(currentLine);
      for (const piece of splitToWidth(word, size, width)) wrapped.push(piece);
      currentLine = wrapped.pop()!;
    }
  }
  if (currentLine !== '') wrapped.push(currentLine);
  if (wrapped.length <= lines) return wrapped;
  return [...wrapped.slice(0, lines - 1), truncateToWidth(wrapped.slice(lines - 1).join(' '), size, width)];
}

export function truncateToWidth(content: string, size: number, width: number): string {
  if (estimateTextWidth(content, size) <= width) return content;
  return `${splitToWidth(content, size, width - estimateTextWidth('…', size))[0]!.trimEnd()}…`;
}

/** Like `truncateToWidth`, but also keeps the end of the text, where values such as `SET_x=1` and `SET_y=2` differ. */
export function truncateMiddleToWidth(content: string, size: number, width: number): string {
  if (estimateTextWidth(content, size) <= width) return content;
  const reverse = (text: string): string => [...text].toReversed().join('');
  const end = reverse(splitToWidth(reverse(content), size, (width - estimateTextWidth('…', size)) * 0.6)[0]!);
  const shortened = truncateToWidth(content, size, width - estimateTextWidth(end, size)) + end;
  return estimateTextWidth(shortened, size) <= width ? shortened : truncateToWidth(content, size, width);
}

export type TextBox = Readonly<Record<'left' | 'right' | 'top' | 'bottom', number>>;

/** The share of a text's width that lies to the left of its anchor. */
export const ANCHOR_SHARES = { start: 0, middle: 0.5, end: 1 } as const;

/** `gap` is the horizontal distance that the boxes must keep. */
export const boxesOverlap = (a: TextBox, b: TextBox, gap = 0): boolean =>
  a.left < b.right + gap && b.left < a.right + gap && a.top < b.bottom && b.top < a.bottom;
