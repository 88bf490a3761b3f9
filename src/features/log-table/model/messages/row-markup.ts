// Removes the markup from a row of messages. Unknown markup stays, so that the reader refuses the row.
import { latexToText } from '../../../../core/table/latex-table.ts';
import { catchRefusal } from '../../../../core/table/table-source.ts';

const EMPHASIS = /(?<![\p{L}\d*_])(\*{1,3}|_{1,3})([\p{L}\d](?:[^*|]{0,60}?[^\s*_|])??)\1(?![\p{L}\d*_])/gu;
const FONT_TAG = /<(b|strong|i|em|u|code|tt|sub)>(.{0,60}?)<\/\1>/gi;
const TABLE_BOUNDARY = /\\begin\{(?:tabular|array|longtable)\}(?:\[\w\])?\{(?:[^{}]|\{[^{}]*\})*\}|\\end\{\w+\}|\\\\(?:\[[^\]]{0,10}\])?/g;

/** Removes a final comment and the markup of Markdown, LaTeX and CSV. */
export function removeMarkup(text: string): string {
  const plain = removeSimpleMarkup(text);
  if (!/\\[a-z]/i.test(plain) && !text.includes('\\\\[')) return plain;
  const cells = text.replace(TABLE_BOUNDARY, ' ').split('&');
  const printed = catchRefusal(() => cells.map((cell) => latexToText(cell, 1, 1)).join(' & '));
  return printed.ok ? removeSimpleMarkup(printed.value) : plain;
}

/** Spaces replace the separators, so that the events keep their columns. */
const removeSimpleMarkup = (text: string): string =>
  text
    .normalize('NFKC')
    .replace(EMPHASIS, '$2')
    .replace(FONT_TAG, '$2')
    .replace(/\\(?:text|math)(?:tt|it|rm|bf|sf)?\b|_(?=\{|\d)|\*\*|[`${}\u200B\uFEFF]|(?<=\S) +(?:#|\/\/).*/g, '')
    .replace(/\\(?:\\|hline|q?quad|[,; ])|(?<![(,=] ?\w*)"|"(?! ?[)>⟩])|[\s|&│]/g, (markup) => ' '.repeat(markup.length));
