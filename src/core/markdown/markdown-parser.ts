// markdown-it, configured for lessons: CommonMark with GFM tables, strikethrough and bare URLs. Raw HTML is not recognized, so it stays
// text.
import MarkdownIt, { type Env, type StateInline, type Token } from 'markdown-it';

export type LinkDefinitions = NonNullable<Env['references']>;

export interface MarkdownTokenNode {
  readonly token: Token;
  readonly children: MarkdownTokenNode[];
}

/** Maximum Markdown nesting depth. A list and its item count as two levels. */
const MAX_DEPTH = 24;
/** Short table rows are padded with empty cells, so a small text can describe millions of elements. */
const MAX_ELEMENTS = 50_000;

export class MarkdownLimitError extends Error {
  /** Index of the Markdown line that caused the error. */
  readonly index: number;

  constructor(index: number, message: string) {
    super(message);
    this.index = index;
  }
}

const parser = new MarkdownIt({ html: false, linkify: true, maxNesting: MAX_DEPTH + 1 });
// File names such as SPEC.md are not domains.
parser.linkify.set({ fuzzyLink: false, fuzzyEmail: false });
parser.normalizeLinkText = (url) => url;
// Accept every URL here, because markup.ts validates URLs later and keeps the text of a rejected link.
parser.validateLink = () => true;

// The rule `text_join` merges escapes and entities into the text around them, so this is the last chance to tell them apart.
parser.core.ruler.before('text_join', 'unescaped_text', ({ tokens }) => {
  for (const token of tokens)
    if (token.children !== null)
      unescapedTexts.set(
        token,
        token.children.flatMap(({ type, content }) => (type === 'text' ? [content] : [])),
      );
});

const unescapedTexts = new WeakMap<Token, readonly string[]>();

/** Returns the pieces of plain text between the markup, escapes and entities of an inline token. Other tokens have none. */
export const listUnescapedTexts = (token: Token): readonly string[] => unescapedTexts.get(token) ?? [];

// markdown-it silently drops text that is nested too deeply. Report the limit instead.
parser.block.State = class extends parser.block.State {
  private elements = 0;

  override push(type: string, tag: string, nesting: Token['nesting']): Token {
    if (nesting > 0 && this.level >= MAX_DEPTH)
      throw new MarkdownLimitError(this.line, 'Lists or quotes are nested too deeply here; expected at most 10 levels.');
    if (nesting > 0 && ++this.elements > MAX_ELEMENTS)
      throw new MarkdownLimitError(this.line, `Found too many paragraphs, list items and table cells; expected at most ${MAX_ELEMENTS}.`);
    return super.push(type, tag, nesting);
  }
};

const CJK = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]/u;

// CommonMark needs a space after emphasis that ends in punctuation, but Chinese, Japanese and Korean text has no such space.
parser.inline.State = class extends parser.inline.State {
  override scanDelims(start: number, canSplitWord: boolean): ReturnType<StateInline['scanDelims']> {
    const run = super.scanDelims(start, canSplitWord);
    const neighbors = this.src.charAt(start - 1) + this.src.charAt(start + run.length);
    return canSplitWord && CJK.test(neighbors) && /^\S\S$/.test(neighbors) ? { ...run, can_open: true, can_close: true } : run;
  }
};

/** Parses a document and adds its link definitions to `references`. @throws MarkdownLimitError */
export const parseBlockTokens = (text: string, references: LinkDefinitions = {}): MarkdownTokenNode[] =>
  nest(parser.parse(text, { references }));

/** Like `parseBlockTokens`, but leaves the inline content unparsed. The text must have only LF line endings. */
export function parseBlockStructure(text: string, references: LinkDefinitions): MarkdownTokenNode[] {
  const tokens: Token[] = [];
  parser.block.parse(text, parser, { references }, tokens);
  return nest(tokens.filter(({ type }) => type !== 'reference_definition'));
}

export const parseInlineTokens = (text: string, references: LinkDefinitions): MarkdownTokenNode[] =>
  nest(parser.parseInline(text, { references }));

/** Like `parseInlineTokens`, but each escape and entity is a token of its own, with its source in `markup`. */
export function parseInlineSource(text: string, references: LinkDefinitions): MarkdownTokenNode[] {
  const tokens: Token[] = [];
  parser.inline.parse(text, parser, { references }, tokens);
  return nest(tokens);
}

/** Turns opening and closing tokens into a tree. Emphasis beyond the depth limit is flattened, which bounds every recursive walk. */
function nest(tokens: readonly Token[]): MarkdownTokenNode[] {
  const open: MarkdownTokenNode[][] = [[]];
  for (const token of tokens) {
    const siblings = open.at(-1)!;
    if (token.nesting < 0) open.pop();
    else if (token.nesting > 0 && open.length > MAX_DEPTH) open.push(siblings);
    else {
      const children = nest(token.children ?? []);
      siblings.push({ token, children });
      if (token.nesting > 0) open.push(children);
    }
  }
  return open[0]!;
}

/** Visits the nodes and their descendants in document order. */
export function visitMarkdownTokens(nodes: readonly MarkdownTokenNode[], visit: (token: Token) => void): void {
  for (const { token, children } of nodes) {
    visit(token);
    visitMarkdownTokens(children, visit);
  }
}

/** Appends the link definitions that a fragment uses, after a blank line, so that it can be rendered without its document. */
export function appendLinkDefinitions(fragment: string, references: LinkDefinitions): string {
  const labels = Array.from(fragment.matchAll(/\[((?:\\.|[^\\[\]]){1,200})\]/g), (m) => normalizeLinkLabel(m[1]!));
  const definitions = [...new Set(labels)]
    .filter((label) => Object.hasOwn(references, label))
    .map((label) => printLinkDefinition(label, references[label]!.href));
  return [fragment, ...definitions].join('\n\n');
}

export const printLinkDestination = (href: string): string => `<${href.replaceAll('&', '&amp;')}>`;

export const printLinkDefinition = (label: string, href: string): string => `[${label}]: ${printLinkDestination(href)}`;

export const normalizeLinkLabel = (label: string): string => parser.utils.normalizeReference(label);

/** Resolves backslash escapes, entities and the percent-encoding of URLs. */
export const decodeMarkdown = (text: string): string => parser.utils.lib.mdurl.decode(parser.utils.unescapeAll(text));
