// Writes parsed Markdown back as text. Only what markup.ts shows is written, so whatever the parser has discarded is absent from the result.
import {
  decodeMarkdown,
  normalizeLinkLabel,
  parseBlockStructure,
  parseInlineSource,
  printLinkDefinition,
  printLinkDestination,
  type LinkDefinitions,
  type MarkdownTokenNode,
} from './markdown-parser.ts';
import { isEmbeddedImage, isSafeLink, markupKeyOf, parseBlockMarkdown, splitInlineMarkdown } from './markup.ts';

/** An unused link definition without words. It keeps Markdown from merging the blocks around it, such as two lists. */
export const BLOCK_SEPARATOR = '[::]: #';

/** A run of anything but spaces and the punctuation that Markdown can write in several ways. */
const WORD = /[^\s\0\ufffd"#'()*+,\-.:<=>[\\\]_`{|}~•–—]+/g;

const listWords = (text: string): readonly string[] => decodeMarkdown(text).toLowerCase().toUpperCase().match(WORD) ?? [];

/** Whether `printed` has each word of `source` at least as often, so that the two differ only in their formatting. */
export function hasAllWordsOf(source: string, printed: string): boolean {
  const counts = new Map<string, number>();
  for (const word of listWords(printed)) counts.set(word, (counts.get(word) ?? 0) + 1);
  return listWords(source).every((word) => counts.set(word, (counts.get(word) ?? 0) - 1).get(word)! >= 0);
}

/** Indents all lines but the first, which follows the marker. */
export const printListItem = (marker: string, content: string): string =>
  `${marker} ${content.replace(/\n(?=.)/g, `\n${' '.repeat(marker.length + 1)}`)}`;

export const printQuote = (content: string): string => content.replace(/^.*$/gm, (line) => (line === '' ? '>' : `> ${line}`));

export function printCodeBlock(language: string, code: string): string {
  const length = (code.match(/`+/g) ?? []).reduce((longest, ticks) => Math.max(longest, ticks.length + 1), 3);
  return `${'`'.repeat(length)}${language}\n${code}${'`'.repeat(length)}`;
}

const isList = ({ token }: MarkdownTokenNode): boolean => token.type.endsWith('_list_open');

/** Prints the fragments of one document. Each fragment ends with its own link definitions; the document gets them from `printDefinitions`. */
export class MarkdownPrinter {
  /** The destination of each label that a printed link uses. */
  private readonly definitions = new Map<string, string>();
  /** The link definitions of the fragment that is being printed. */
  private references: LinkDefinitions = {};

  printDefinitions(): string {
    return Array.from(this.definitions, ([label, href]) => printLinkDefinition(label, href)).join('\n');
  }

  /** Set `showsLinks` to false for Markdown that is shown as plain text. */
  printInline(fragment: string, showsLinks = true): string {
    const { text, references } = splitInlineMarkdown(fragment);
    this.references = references;
    return this.printSpans(parseInlineSource(text, references), showsLinks);
  }

  /** Keeps the author's formatting if the fragment hides nothing. */
  printBlocks(fragment: string): string {
    this.references = {};
    const nodes = parseBlockStructure(fragment, this.references);
    const printed = this.printNodes(nodes, '\n\n');
    const source = fragment
      .split('\n')
      .slice(0, nodes.at(-1)?.token.map![1] ?? 0)
      .join('\n')
      .trimEnd();
    if (source === printed || !hasAllWordsOf(source, printed)) return printed;
    const used = Object.keys(this.references).filter((label) => this.definitions.has(label));
    const kept = [source, ...used.map((label) => printLinkDefinition(label, this.definitions.get(label)!))].join('\n\n');
    return markupKeyOf(parseBlockMarkdown(kept)) === markupKeyOf(parseBlockMarkdown(fragment)) ? source : printed;
  }

  private printNodes(nodes: readonly MarkdownTokenNode[], gap: string): string {
    const continuesList = (node: MarkdownTokenNode, before: MarkdownTokenNode | undefined): boolean =>
      before !== undefined && isList(before) && (node.token.markup === before.token.markup || node.token.type === 'code_block');
    return nodes
      .flatMap((node, i) => [...(continuesList(node, nodes[i - 1]) ? [`\n${BLOCK_SEPARATOR}`] : []), this.printNode(node)])
      .join(gap);
  }

  private printNode(node: MarkdownTokenNode): string {
    const { token, children } = node;
    switch (token.type) {
      case 'paragraph_open':
        return this.printContent(node);
      case 'heading_open':
        return token.markup.startsWith('#')
          ? `${token.markup} ${this.printContent(node)}`
          : `${this.printContent(node)}\n${token.markup.repeat(3)}`;
      case 'hr':
        return '___';
      case 'fence':
        // No output shows the language. A block without one could be taken for a scenario.
        return printCodeBlock(token.info.trim() === '' ? '' : 'text', token.content.replace(/(?<=[^\n])$/, '\n'));
      case 'code_block':
        return token.content.replace(/\n$/, '').replace(/^(?=.)/gm, '    ');
      case 'blockquote_open':
        return printQuote(this.printNodes(children, '\n\n'));
      case 'table_open':
        return this.printTable(children.flatMap((section) => section.children));
      default:
        return this.printList(children);
    }
  }

  private printList(items: readonly MarkdownTokenNode[]): string {
    const isLoose = items.some(({ children }) => children.some(({ token }) => token.type === 'paragraph_open' && !token.hidden));
    const gap = isLoose ? '\n\n' : '\n';
    // Only a blank line between two blocks makes a list loose.
    const ending = isLoose && items.length === 1 && items[0]!.children.length === 1 ? gap + BLOCK_SEPARATOR : '';
    return items.map(({ token, children }) => printListItem(token.info + token.markup, this.printNodes(children, gap) + ending)).join(gap);
  }

  private printTable(rows: readonly MarkdownTokenNode[]): string {
    const [head = [], ...body] = rows.map(({ children }) => children.map((cell) => this.printContent(cell).replaceAll('|', '\\|')));
    const rule = rows[0]!.children.map(({ token }) => {
      const align = String(token.attrGet('style') ?? '').split(':')[1];
      return `${align === 'left' || align === 'center' ? ':' : ''}---${align === 'right' || align === 'center' ? ':' : ''}`;
    });
    return [head, rule, ...body].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
  }

  /** Prints the text of a paragraph, heading or table cell. */
  private printContent({ children: [inline] }: MarkdownTokenNode): string {
    return this.printSpans(parseInlineSource(inline!.token.content, this.references), true);
  }

  private printSpans(nodes: readonly MarkdownTokenNode[], showsLinks: boolean): string {
    return nodes.map((node) => this.printSpan(node, showsLinks)).join('');
  }

  private printSpan(node: MarkdownTokenNode, showsLinks: boolean): string {
    const { type, content, markup } = node.token;
    switch (type) {
      case 'text':
        return content;
      case 'text_special':
        return markup;
      case 'softbreak':
        // At the start of a line, the text could begin another block.
        return ' ';
      case 'hardbreak':
        return '\\\n';
      case 'code_inline': {
        const padding = /^`|`$|^ .*\S.* $/.test(content) ? ' ' : '';
        return markup + padding + content + padding + markup;
      }
      case 'link_open':
      case 'image':
        return this.printLink(node, showsLinks);
      default:
        return markup + this.printSpans(node.children, showsLinks) + markup;
    }
  }

  /** A link whose destination is not shown keeps its brackets, because they affect the emphasis next to them. */
  private printLink({ token, children }: MarkdownTokenNode, showsLinks: boolean): string {
    const isImage = token.type === 'image';
    // An image's description is plain text. An image in a link loses its own link.
    const text = this.printSpans(children, showsLinks && !isImage && !isSafeLink(String(token.attrGet('href'))));
    if (token.markup === 'linkify') return text;
    if (token.markup === 'autolink') return `<${text}>`;
    const href = String(token.attrGet(isImage ? 'src' : 'href'));
    const isLinked = showsLinks && isSafeLink(href) && (isImage || text !== '');
    const start = `${isImage ? '!' : ''}[${text}]`;
    if (!isLinked && !(isImage && isEmbeddedImage(href))) return `${start}()`;
    const label = token.meta?.['label'];
    if (typeof label !== 'string') return `${start}(${printLinkDestination(href)})`;
    this.definitions.set(label, href);
    return `${start}[${normalizeLinkLabel(text) === label ? '' : label}]`;
  }
}
