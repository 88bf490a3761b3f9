// Links and file names in the documentation must resolve, both in the repository and in the npm package.
import { execSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseMarkdownPage } from './markdown-page.ts';

const FOLDERS = ['.ci', 'docs', 'e2e', 'public', 'src', 'tools'];
const listFolder = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => `${folder}/${path.replaceAll('\\', '/')}`);
const REPOSITORY_PATHS = [...readdirSync('.'), ...FOLDERS.flatMap(listFolder)];

const isPage = (path: string): boolean => /^(README|CONTRIBUTING|docs\/.+|src\/.+\/SPEC)\.md$/.test(path);
const PAGES = new Map(REPOSITORY_PATHS.filter(isPage).map((path) => [path, parseMarkdownPage(readFileSync(path, 'utf8'))]));

function findBrokenLinks(page: string, links: readonly string[], available: readonly string[]): string[] {
  return links.filter((link) => {
    const [file = '', anchor] = link.split('#');
    const target = file === '' ? page : posix.join(posix.dirname(page), file).replace(/\/$/, '');
    return !available.includes(target) || (anchor !== undefined && PAGES.get(target)?.anchors.includes(anchor) !== true);
  });
}

/** `*`, `<anything>`, and the words N, X, ID and NAME stand for any part of a file name. */
const PLACEHOLDER = /\*+|<[^>]+>|\b(?:N|X|ID|NAME)\b/;

/** Checks code spans that start with a top-level folder, and those that name a TypeScript file with any part of its path. */
function findMissingPaths(codeSpans: readonly string[]): string[] {
  return codeSpans.filter((span) => {
    const isRooted = FOLDERS.some((folder) => span.startsWith(`${folder}/`));
    if (/\s/.test(span) || !(isRooted || /(?<!\.d)\.tsx?$/.test(span))) return false;
    const literals = span.replace(/\/$/, '').split(PLACEHOLDER);
    const pattern = literals.map((literal) => literal.replace(/[^\w/-]/g, '\\$&')).join('.+');
    const matcher = new RegExp(`${isRooted ? '^' : '(^|/)'}${pattern}$`);
    return !REPOSITORY_PATHS.some((path) => matcher.test(path));
  });
}

describe.each([...PAGES])('%s', (path, { links, codeSpans }) => {
  it('has no broken links', () => expect(findBrokenLinks(path, links, REPOSITORY_PATHS)).toEqual([]));
  it('names only files that exist', () => expect(findMissingPaths(codeSpans)).toEqual([]));
});

it('the index of the manual lists every guide and reference page', () => {
  const listed = PAGES.get('docs/README.md')!.links.map((link) => `docs/${link}`);
  expect([...PAGES.keys()].filter((path) => /^docs\/(guide|reference)\//.test(path) && !listed.includes(path))).toEqual([]);
});

it('pages in the npm package link only to packed files, apart from the pictures', { tags: ['slow'] }, () => {
  const output = execSync('npm pack --dry-run --json --ignore-scripts', { encoding: 'utf8', stdio: 'pipe' });
  const [{ files }] = JSON.parse(output) as [{ readonly files: readonly { readonly path: string }[] }];
  const packed = files.map((file) => file.path);
  expect(packed).toEqual(expect.arrayContaining([...PAGES.keys()]));
  const broken = [...PAGES].flatMap(([page, { links }]) => findBrokenLinks(page, links, packed).map((link) => `${page}: ${link}`));
  expect(broken.filter((link) => !link.includes('images/'))).toEqual([]);
});

it('detects broken links, images, anchors and paths', () => {
  const { links, codeSpans } = parseMarkdownPage(`
[file](cli.md) [anchor](cli.md#exit-codes) [external](https://example.org/a.md)
[file](none.md) [anchor](cli.md#none) [same page](#none) ![image](none.png)
\`src/protocols/*/SPEC.md\` \`src/old-runs/testdata/engine-N/\` \`links.test.ts\` \`src/none\` \`none.ts\``);
  expect(findBrokenLinks('docs/reference/cli.md', links, REPOSITORY_PATHS)).toEqual(['none.md', 'cli.md#none', '#none', 'none.png']);
  expect(findMissingPaths(codeSpans)).toEqual(['src/none', 'none.ts']);
});
