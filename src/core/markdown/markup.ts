// Converts a lesson's Markdown to a tree of allowed elements. The page, the handouts and plain text are all rendered from this tree.
import { capitalize } from '../../base/index.ts';
import {
  MarkdownLimitError,
  parseBlockTokens,
  parseInlineTokens,
  type LinkDefinitions,
  type MarkdownTokenNode,
} from './markdown-parser.ts';

const PLAIN_TAGS = ['p', 'em', 'strong', 's', 'ul', 'li', 'table', 'thead', 'tbody', 'tr', 'hr', 'blockquote'] as const;

export interface MarkupElement {
  readonly tag: (typeof PLAIN_TAGS)[number] | 'a' | 'img' | 'code' | 'pre' | 'br' | 'ol' | 'th' | 'td' | 'h3' | 'h4';
  readonly attributes: Readonly<Partial<Record<'href' | 'target' | 'rel' | 'src' | 'alt' | 'start' | 'align', string>>>;
  readonly children: readonly MarkupNode[];
}

export type MarkupNode = string | MarkupElement;

export const isSafeLink = (url: string): boolean => /^(https?:\/\/|mailto:)/i.test(url);
/** Only embedded images are shown, because opening a lesson must not contact another host. */
export const isEmbeddedImage = (url: string): boolean => /^data:image\/(png|jpeg|gif|webp);base64,/i.test(url);
export const isVoidElement = ({ tag }: MarkupElement): boolean => tag === 'br' || tag === 'hr' || tag === 'img';

/** Parses block Markdown, such as a lesson's prose and answer feedback. */
export function parseBlockMarkdown(markdown: string): readonly MarkupNode[] {
  try {
    return tokensToMarkup(parseBlockTokens(markdown));
  } catch (error) {
    if (error instanceof MarkdownLimitError) return [element('pre', [markdown])];
    throw error;
  }
}

/** Parses inline Markdown: a question, option, task or label. Link definitions may follow after a blank line. */
export function parseInlineMarkdown(markdown: string): readonly MarkupNode[] {
  const { text, references } = splitInlineMarkdown(markdown);
  return tokensToMarkup(parseInlineTokens(text, references));
}

export function splitInlineMarkdown(markdown: string): { readonly text: string; readonly references: LinkDefinitions } {
  const [text = '', ...definitions] = markdown.split('\n\n');
  const references: LinkDefinitions = {};
  for (const definition of definitions) parseBlockTokens(definition, references);
  return { text, references };
}

function element(tag: MarkupElement['tag'], children: readonly MarkupNode[], attributes: MarkupElement['attributes'] = {}): MarkupElement {
  return { tag, attributes, children };
}

type LinkFilter = (href: string) => boolean;

/** Converts parsed Markdown. Only external links and those that `isAppLink` accepts stay links. */
export const tokensToMarkup = (nodes: readonly MarkdownTokenNode[], isAppLink: LinkFilter = () => false): readonly MarkupNode[] =>
  nodes.flatMap((node) => convert(node, isAppLink)).filter((node) => node !== '');

function convert(node: MarkdownTokenNode, isAppLink: LinkFilter): MarkupNode | readonly MarkupNode[] {
  const { token } = node;
  const children = tokensToMarkup(node.children, isAppLink);
  const attribute = (name: string): string => String(token.attrGet(name) ?? '');
  switch (token.type) {
    case 'text':
    case 'text_special':
      return token.content;
    case 'softbreak':
      return ' ';
    case 'hardbreak':
      return element('br', []);
    case 'code_inline':
      return element('code', [token.content]);
    case 'fence':
    case 'code_block':
      return element('pre', [element('code', [token.content.replace(/\n$/, '')])]);
    case 'link_open':
      return isAppLink(attribute('href')) ? element('a', children, { href: attribute('href') }) : link(attribute('href'), children);
    case 'image':
      return image(attribute('src'), markupToPlainText(children));
    case 'heading_open':
      // Start at h3, because h1 and h2 are reserved for the lesson title and its section titles.
      return element(token.tag <= 'h3' ? 'h3' : 'h4', children);
    case 'ordered_list_open':
      return element('ol', children, attribute('start') === '' ? {} : { start: attribute('start') });
    case 'th_open':
    case 'td_open':
      return element(token.tag as 'th' | 'td', children, { align: attribute('style').split(':')[1] ?? 'left' });
    case 'list_item_open':
      return element('li', replacePrefix(children, /^\[([ xX])\] /, checkbox));
    case 'blockquote_open':
      return element('blockquote', replacePrefix(children, /^\[!([a-z]+)\][+-]?/i, calloutLabel));
    default: {
      const tag = PLAIN_TAGS.find((t) => t === token.tag);
      return tag === undefined || token.hidden ? children : element(tag, children);
    }
  }
}

const link = (href: string, children: readonly MarkupNode[]): readonly MarkupNode[] =>
  isSafeLink(href) && children.length > 0
    ? [element('a', withoutLinks(children), { href, target: '_blank', rel: 'noopener noreferrer' })]
    : children;

const image = (src: string, alt: string): readonly MarkupNode[] =>
  isEmbeddedImage(src) ? [element('img', [], { src, alt })] : link(src, [imageLabel(alt)]);

const imageLabel = (alt: string): string => (alt === '' ? '[Image]' : `[Image: ${alt}]`);

const checkbox = (mark: string): readonly MarkupNode[] => [mark === ' ' ? '☐ ' : '☑ '];
const calloutLabel = (kind: string): readonly MarkupNode[] => [element('strong', [`${capitalize(kind.toLowerCase())}:`])];

/** Replaces a prefix of the first paragraph that matches the pattern. `replace` receives the first capture group. */
function replacePrefix(
  nodes: readonly MarkupNode[],
  pattern: RegExp,
  replace: (group: string) => readonly MarkupNode[],
): readonly MarkupNode[] {
  const [first = '', ...rest] = nodes;
  if (typeof first !== 'string')
    return first.tag === 'p' ? [element('p', replacePrefix(first.children, pattern, replace)), ...rest] : nodes;
  const match = pattern.exec(first);
  return match === null ? nodes : [...replace(match[1]!), first.slice(match[0].length), ...rest];
}

/** Replaces links with their text, for use inside a button or another link. */
export const withoutLinks = (nodes: readonly MarkupNode[]): readonly MarkupNode[] =>
  nodes.flatMap((node) => {
    if (typeof node === 'string') return node;
    return node.tag === 'a' ? node.children : { ...node, children: withoutLinks(node.children) };
  });

/** Returns a key that is equal for nodes that look the same, however their text is divided. */
export const markupKeyOf = (nodes: readonly MarkupNode[]): string =>
  nodes
    .map((node) =>
      typeof node === 'string'
        ? node.replaceAll('<', '<<')
        : `<${node.tag}${JSON.stringify(node.attributes)}>${markupKeyOf(node.children)}</>`,
    )
    .join('');

export const inlineToPlainText = (markdown: string): string => markupToPlainText(parseInlineMarkdown(markdown)).replaceAll('\n', ' ');

/** Block Markdown as plain text, with a line for each paragraph, list item and table row. */
export const blocksToPlainText = (markdown: string): string => markupToPlainText(parseBlockMarkdown(markdown));

const BLOCK_TAGS: readonly MarkupElement['tag'][] = ['p', 'ul', 'ol', 'pre', 'blockquote', 'table', 'tbody', 'tr', 'h3', 'h4', 'hr'];
const isBlock = (node: MarkupNode | undefined): boolean => typeof node === 'object' && BLOCK_TAGS.includes(node.tag);

export const markupToPlainText = (nodes: readonly MarkupNode[]): string =>
  nodes.map((node, i) => (i > 0 && (isBlock(node) || isBlock(nodes[i - 1])) ? '\n' : '') + nodeText(node)).join('');

function nodeText(node: MarkupNode): string {
  if (typeof node === 'string') return node;
  const { tag, attributes, children } = node;
  if (tag === 'br') return '\n';
  if (tag === 'img') return imageLabel(attributes.alt!);
  if (tag === 'tr') return children.map(nodeText).join(' | ');
  if (tag !== 'ul' && tag !== 'ol') return markupToPlainText(children);
  const marker = (i: number): string => (tag === 'ul' ? '•' : `${Number(attributes.start ?? 1) + i}.`);
  return children.map((item, i) => `${marker(i)} ${nodeText(item).replaceAll('\n', '\n  ')}`).join('\n');
}
