/// <reference types="vite/types/importMeta.d.ts" />
// Converts the Markdown files of docs/guide and the glossary to pages with sections and working links.
import { parseBlockTokens, parseInlineTokens, type MarkdownTokenNode } from '../../../core/markdown/markdown-parser.ts';
import { isSafeLink, markupToPlainText, tokensToMarkup, type MarkupNode } from '../../../core/markdown/markup.ts';
import { glossaryEntries, type GlossaryEntry } from '../../../protocols/glossary.ts';
import { termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { withNotation, once } from '../../../base/index.ts';

export interface GuideSection {
  readonly heading: string;
  /** 1 for the page's title. */
  readonly level: number;
  /** The heading's anchor, as GitHub derives it. */
  readonly anchor: string;
  readonly body: readonly MarkupNode[];
  /** The body as text for search, without the paths of linked files. */
  readonly paragraphs: readonly string[];
}

export interface GuidePage {
  readonly id: string;
  readonly title: string;
  readonly sections: readonly GuideSection[];
}

export const GUIDE_LINK_PREFIX = '#guide=';
export const GLOSSARY_PAGE_ID = 'glossary';

const FILES = import.meta.glob<string>('../../../../docs/guide/*.md', { query: '?raw', import: 'default', eager: true });
/** The reference pages that the guide's links open in the page. The others would only enlarge every standalone page. */
const REFERENCE_FILES = import.meta.glob<string>('../../../../docs/reference/{grading,invariants,tables}.md', {
  query: '?raw',
  import: 'default',
  eager: true,
});
const REFERENCE_ID_PREFIX = 'reference-';

const toPageId = (path: string): string => (path.includes('docs/reference/') ? REFERENCE_ID_PREFIX : '') + path.replace(/^.*\/|\.md$/g, '');

/** These pages come first. The others follow in alphabetical order. */
const FIRST_PAGES: readonly string[] = ['first-steps', 'experiments'];
/** The pictures show the page itself, and would enlarge the offline copy and every standalone page, so the guide leaves them out. */
const PICTURE_LINE = /^!\[.*\)$/gm;

const toAnchor = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

export function parseGuidePage(id: string, markdown: string): GuidePage {
  const sections: (GuideSection & { readonly body: MarkupNode[]; readonly paragraphs: string[] })[] = [];
  for (const block of parseBlockTokens(markdown.replaceAll(PICTURE_LINE, ''))) {
    const paragraphs = tokensToMarkup([block]).flatMap(listParagraphs);
    rewriteLinks([block], id);
    const markup = tokensToMarkup([block], (href) => href.startsWith(GUIDE_LINK_PREFIX));
    if (block.token.type === 'heading_open') {
      const heading = markupToPlainText(markup);
      const repeats = sections.filter((section) => section.heading === heading).length;
      const anchor = toAnchor(repeats === 0 ? heading : `${heading} ${repeats}`);
      sections.push({ heading, level: Number(block.token.tag.slice(1)), anchor, body: [], paragraphs: [] });
    } else {
      sections.at(-1)?.body.push(...markup);
      sections.at(-1)?.paragraphs.push(...paragraphs);
    }
  }
  return { id, title: sections[0]?.heading ?? id, sections };
}

/** Each row of a table's body becomes a paragraph that starts with its first cell. */
function listParagraphs(node: MarkupNode): readonly string[] {
  if (typeof node === 'string') return [node];
  if (node.tag === 'thead') return [];
  if (node.tag === 'table' || node.tag === 'tbody') return node.children.flatMap(listParagraphs);
  if (node.tag !== 'tr') return [markupToPlainText([node])];
  const [first, ...others] = node.children.flatMap(listParagraphs);
  return [`${first}: ${others.join(' — ')}`];
}

/** Resolves a path that is relative to a page's file. */
function toRepositoryPath(path: string, pageId: string): string {
  if (path.startsWith('../')) return path.replace(/^\.\.\/\.\.\//, '').replace(/^\.\.\//, 'docs/');
  return `docs/${pageId.startsWith(REFERENCE_ID_PREFIX) ? 'reference' : 'guide'}/${path}`;
}

const isBundled = (path: string): boolean => [FILES, REFERENCE_FILES].some((files) => `../../../../${path}` in files);

/** Points links between bundled pages at `#guide=`. A link to another file of the repository gets the file's path. */
function rewriteLinks(blocks: readonly MarkdownTokenNode[], pageId: string): void {
  for (const { token, children } of blocks) {
    rewriteLinks(children, pageId);
    const href = String(token.attrGet('href') ?? '');
    if (token.type !== 'link_open' || isSafeLink(href)) continue;
    const [file = '', anchor] = href.split('#');
    const path = toRepositoryPath(file, pageId);
    if (file !== '' && !isBundled(path)) children.push(...parseInlineTokens(` (\`${path}\`)`, {}));
    else token.attrSet('href', `${GUIDE_LINK_PREFIX}${file === '' ? pageId : toPageId(path)}${anchor === undefined ? '' : `/${anchor}`}`);
  }
}

export const glossaryHeading = ({ term, protocol }: GlossaryEntry): string =>
  protocol === undefined || term.includes(termsOf({ protocol }).family) ? term : `${term} (${termsOf({ protocol }).family})`;

const glossaryMarkdown = (): string =>
  ['# Glossary', ...withNotation({}, glossaryEntries).map((entry) => `## ${glossaryHeading(entry)}\n${entry.definition}`)].join('\n\n');

const orderOf = ({ id }: GuidePage): number => (FIRST_PAGES.includes(id) ? FIRST_PAGES.indexOf(id) : FIRST_PAGES.length);

export const guidePages = once((): readonly GuidePage[] => [
  ...Object.entries(FILES)
    .map(([path, markdown]) => parseGuidePage(toPageId(path), markdown))
    .toSorted((a, b) => orderOf(a) - orderOf(b)),
  parseGuidePage(GLOSSARY_PAGE_ID, glossaryMarkdown()),
]);

/** Only links lead to these pages: the list of pages and the search leave them out. */
export const parseReferencePages = (): GuidePage[] =>
  Object.entries(REFERENCE_FILES).map(([path, markdown]) => parseGuidePage(toPageId(path), markdown));
