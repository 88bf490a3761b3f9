import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { markupToPlainText, type MarkupNode } from '../../../core/markdown/markup.ts';
import { GLOSSARY_PAGE_ID, GUIDE_LINK_PREFIX, guidePages, parseGuidePage, parseReferencePages } from './guide-pages.ts';

const listLinks = (nodes: readonly MarkupNode[]): string[] =>
  nodes.flatMap((node) => (typeof node === 'string' ? [] : [node.attributes.href ?? [], listLinks(node.children)].flat()));

describe('the user guide', () => {
  it('has every file of docs/guide and the glossary', () => {
    const files = readdirSync('docs/guide').map((name) => name.replace(/\.md$/, ''));
    expect(
      guidePages()
        .map(({ id }) => id)
        .sort(),
    ).toEqual([...files, GLOSSARY_PAGE_ID].sort());
  });

  it('links only to pages and sections that exist', () => {
    const pages = [...guidePages(), ...parseReferencePages()];
    const targets = pages.flatMap(({ id, sections }) => [id, ...sections.map(({ anchor }) => `${id}/${anchor}`)]);
    const paths = listLinks(pages.flatMap(({ sections }) => sections.flatMap(({ body }) => body)))
      .filter((href) => href.startsWith(GUIDE_LINK_PREFIX))
      .map((href) => href.slice(GUIDE_LINK_PREFIX.length));
    expect(paths).not.toEqual([]);
    expect(paths.filter((path) => !targets.includes(path))).toEqual([]);
  });

  it('resolves relative links, and names the files that it does not include', () => {
    const links = '[a](runs.md#branches) [b](#limits) [c](https://example.org/) [d](../reference/cli.md#run) [e](../../README.md)';
    const { body } = parseGuidePage('tour', `# Title\n\n${links}`).sections[0]!;
    expect(listLinks(body)).toEqual(['#guide=runs/branches', '#guide=tour/limits', 'https://example.org/']);
    expect(markupToPlainText(body)).toBe('a b c d (docs/reference/cli.md) e (README.md)');
  });

  it('resolves the links of a reference page from its own folder', () => {
    const { body } = parseGuidePage('reference-steps', '# Title\n\n[a](tables.md#cells) [b](../guide/tables.md) [c](cli.md)').sections[0]!;
    expect(listLinks(body)).toEqual(['#guide=reference-tables/cells', '#guide=tables']);
    expect(markupToPlainText(body)).toBe('a b c (docs/reference/cli.md)');
  });

  it('gives search the text without file paths and table separators', () => {
    const markdown = '# Title\n\nSee [the CLI](../reference/cli.md).\n\n| Key | Effect |\n|---|---|\n| `X` | Crashes the leader. |';
    expect(parseGuidePage('tour', markdown).sections[0]!.paragraphs).toEqual(['See the CLI.', 'X: Crashes the leader.']);
  });

  it('derives anchors as GitHub does', () => {
    const { sections } = parseGuidePage('page', '# Title\n## Measure (`⇧ Q`)\n## Limits\n### Limits');
    expect(sections.map(({ anchor }) => anchor)).toEqual(['title', 'measure--q', 'limits', 'limits-1']);
  });
});
