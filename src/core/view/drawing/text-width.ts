// Fits text to a width. Text cannot be measured before the image is rendered, so widths are conservative estimates.

const NARROW_CHARACTERS = /[iljtfrI.,:;'’|!()[\]/ ]/;
const WIDE_CHARACTERS = /[mwMWQOGD@—…]/;

export function estimateTextWidth(content: string, size: number): number {
  let width = 0;
  for (const c of content) width += NARROW_CHARACTERS.test(c) ? 0.33 : WIDE_CHARACTERS.test(c) ? 0.84 : c >= 'A' && c <= 'Z' ? 0.67 : 0.6;
  return width * size;
}

/** Wraps text to `width`. Text that does not fit in `lines` lines is truncated with an ellipsis. */
export function wrapToWidth(content: string, size: number, width: number, lines: number): string[] {
  const wrapped: string[] = [];
  let currentLine = '';
  for (const word of content.split(' ')) {
    const longer = currentLine === '' ? word : `${currentLine} ${word}`;
    if (currentLine === '' || estimateTextWidth(longer, size) <= width) currentLine = longer;
    else {
      wrapped.push(currentLine);
      currentLine = word;
    }
  }
  if (currentLine !== '') wrapped.push(currentLine);
  if (wrapped.length <= lines) return wrapped.map((l) => truncateToWidth(l, size, width));
  return [...wrapped.slice(0, lines - 1), truncateToWidth(wrapped.slice(lines - 1).join(' '), size, width)];
}

/** Truncates text with an ellipsis so that it fits `width`. */
export function truncateToWidth(content: string, size: number, width: number): string {
  if (estimateTextWidth(content, size) <= width) return content;
  let end = content.length - 1;
  while (end > 1 && estimateTextWidth(`${content.slice(0, end)}…`, size) > width) end--;
  return `${content.slice(0, end).trimEnd()}…`;
}
