// Writes a line of plain text as Markdown that renders as the same text. Does not import the parser, so workers can write lessons without
// it.

/** Markdown ignores an underscore inside a word, and `&` or `<` before a space, so those are left unescaped for readability. */
const INLINE_MARKS = /[\\`*[\]~{$]|[<&](?! )|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|(?<!\S)#|(?<=%)%/gu;

export const escapeInlineMarkdown = (text: string): string =>
  text.replace(/\S+ ?/g, (word) => {
    const escaped = word.replace(INLINE_MARKS, '\\$&');
    // Backslash escapes do not work inside a bare URL, so keep Markdown from detecting an escaped word as a URL.
    return escaped === word ? word : escaped.replaceAll('://', '\\://');
  });

/** Keeps the start of a paragraph from being read as a list, quote, heading or rule. */
export const escapeMarkdownBlockStart = (markdown: string): string =>
  markdown
    .replace(/^(?:[-+>#]|\*(?= ))/, '\\$&')
    .replace(/^(\d+)([.)])(?!\S)/, '$1\\$2')
    .replace(/^[•–—]/, (bullet) => `&#${bullet.charCodeAt(0)};`);

export const escapeParagraph = (text: string): string => escapeMarkdownBlockStart(escapeInlineMarkdown(text));
