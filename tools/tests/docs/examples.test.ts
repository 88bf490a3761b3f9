// @module-tag slow
// The commands in the documentation print what the pages say. REWRITE=1 writes their output into the pages.
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { setUpTempFolder } from '../../../src/cli/testing.ts';
import { parseExampleBlocks, runExamples } from './examples.ts';

/** package.md starts with a program, which e2e/releases/package.spec.ts runs against the installed package. */
const FORMAT_PAGES = [
  'client-histories',
  'diagrams',
  'event-lines',
  'exports',
  'files',
  'grading',
  'lessons',
  'notation',
  'options',
  'rule-code',
  'scenarios',
  'tables',
  'trace-format',
];

const DOCS = readdirSync('docs', { recursive: true, encoding: 'utf8' }).map((path) => `docs/${path}`);
const PAGES = ['README.md', ...DOCS.filter((path) => path.endsWith('.md'))];

const { at } = setUpTempFolder();
const readPage = (path: string): string => readFileSync(path, 'utf8').replaceAll('\r\n', '\n');
const hasCommands = (page: string): boolean => parseExampleBlocks(page).some((block) => block.kind === 'transcript');

async function runInEmptyFolder(page: string): Promise<string> {
  const project = process.cwd();
  process.chdir(mkdtempSync(at('page-')));
  return runExamples(page).finally(() => process.chdir(project));
}

it.each(PAGES.filter((path) => hasCommands(readPage(path))))('%s shows the output of its commands', async (path) => {
  const actual = await runInEmptyFolder(readPage(path));
  if (process.env['REWRITE'] === '1') writeFileSync(path, actual);
  expect(actual).toBe(readPage(path));
});

it.each(FORMAT_PAGES)('%s.md starts with an example', (name) => {
  const page = readPage(`docs/reference/${name}.md`);
  // A file in an example may have headings of its own.
  const withoutFiles = parseExampleBlocks(page).reduce(
    (text, block) => (block.kind === 'file' ? text.replace(block.text, '') : text),
    page,
  );
  const [opening = ''] = withoutFiles.split(/^## (?!Example$)/m);
  expect(hasCommands(opening)).toBe(true);
});

it('replaces outdated output, and rejects an unexpected exit code', async () => {
  const pageWith = (transcript: string): string => `~~~text file=a b.txt\none\ntwo\nthree\n~~~\n\n~~~console\n${transcript}\n~~~\n`;
  const command = '$ cat "a b.txt" | grep t | head -1';
  expect(await runInEmptyFolder(pageWith(`${command}\nold\nlines`))).toBe(pageWith(`${command}\ntwo`));
  await expect(runInEmptyFolder(pageWith('$ synod show missing.txt'))).rejects.toThrow('exited with 3; expected 0');
});
