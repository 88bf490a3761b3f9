// Extracts the links, heading anchors and code spans of a Markdown page, as GitHub renders it.
import MarkdownIt from 'markdown-it';

export interface MarkdownPage {
  /** Targets of links and images, without external URLs. */
  readonly links: readonly string[];
  readonly anchors: readonly string[];
  readonly codeSpans: readonly string[];
}

const parser = new MarkdownIt();

export function parseMarkdownPage(source: string): MarkdownPage {
  const blocks = parser.parse(source, {});
  const inline = blocks.flatMap((block) => block.children ?? []);
  const slugs = blocks
    .filter((_, i) => blocks[i - 1]?.type === 'heading_open')
    .map((heading) => slugify((heading.children ?? []).map((token) => token.content).join('')));
  return {
    links: inline
      .flatMap((token) => token.attrGet('href') ?? token.attrGet('src') ?? [])
      .map((target) => decodeURIComponent(String(target)))
      .filter((target) => !/^[a-z]+:/.test(target)),
    // GitHub numbers repeated headings: `limits`, `limits-1`.
    anchors: slugs.map((slug, i) => {
      const repeats = slugs.slice(0, i).filter((earlier) => earlier === slug).length;
      return repeats === 0 ? slug : `${slug}-${repeats}`;
    }),
    codeSpans: inline.filter((token) => token.type === 'code_inline').map((token) => token.content),
  };
}

const slugify = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
