import { copyFileSync, existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { makeMarkedLecture } from '../runtime/traces/marker-testing.ts';
import { COMMAND_NAMES, COMMANDS } from './commands.ts';
import { runCli, setUpTempFolder, type CliResult } from './testing.ts';

const { folder, at } = setUpTempFolder();
const INPUTS = 'src/cli/testdata/inputs';
const EXAM = 'exam raft:elected --variants 1';
const LECTURE = makeMarkedLecture();
const REFUSAL = { code: 3, out: '', err: expect.stringContaining('add --force') };

/** `@` stands for the test's folder. */
const synod = (command: string): Promise<CliResult> => runCli(command.split(' ').map((word) => word.replace('@', folder)));
const read = (name: string): string => readFileSync(at(name), 'latin1');

beforeAll(() => writeFileSync(at('rules.js'), 'function mayPromise() { return true; }'));

const WRITING_COMMANDS = [
  'explore @/talk.json --event 13 --states 10 --out',
  `run ${INPUTS}/start.txt --out`,
  'show world:calm --out',
  'export world:calm --format csv --out',
  'scenario world:calm --out',
  `explore ${INPUTS}/start.txt --states 10 --scenario`,
  'test @/rules.js --run',
  `move ${INPUTS}/passed.synod --out`,
  'handout worksheet leader-dies --out',
  `${EXAM} --format moodle --out`,
  `${EXAM} --out @/sheets.tex --key`,
  `grade ${INPUTS}/start.txt ${INPUTS}/class --gradebook ${INPUTS}/canvas.csv --out`,
];

it('covers every command that writes a file', () => {
  const writers = COMMAND_NAMES.filter((name) => name !== 'site' && ['out', 'run'].some((key) => key in COMMANDS[name].options));
  expect(new Set(WRITING_COMMANDS.map((command) => command.split(' ')[0]))).toEqual(new Set(writers));
});

it.each(WRITING_COMMANDS)('%s does not replace a lecture', async (command) => {
  writeFileSync(at('talk.json'), LECTURE);
  expect(await synod(`${command} @/talk.json`)).toEqual(REFUSAL);
  expect([readFileSync(at('talk.json'), 'utf8'), existsSync(at('sheets.tex'))]).toEqual([LECTURE, false]);
});

it.each<[string, (plain: string) => string | Buffer]>([
  ['a run with only notes', (plain) => plain.replace('"notes":""', '"notes":"For Monday"')],
  ['a lecture in UTF-16', () => Buffer.from(`\ufeff${LECTURE}`, 'utf16le')],
  ['a truncated lecture', () => LECTURE.slice(0, -30)],
  ['a backup', () => '{"format":"synod-backup","version":1}'],
])('replaces %s only with --force, also through a link', async (name, makeContent) => {
  const [file, link] = ['file', 'link'].map((suffix) => `${name.replaceAll(' ', '-')}.${suffix}`) as [string, string];
  const command = `run ${INPUTS}/start.txt --out`;
  const plain = (await synod(`${command} -`)).out;
  writeFileSync(at(file), makeContent(plain));
  symlinkSync(file, at(link));
  expect(await synod(`${command} @/${link}`)).toEqual(REFUSAL);
  expect(await synod(`${command} @/${file} --force`)).toMatchObject({ code: 0 });
  expect(read(file)).toBe(plain);
});

eachByTier(it, { quick: 1, slow: 'all' }, ['tex', 'pdf', 'xml'])('keeps an exam and its key in .%s files', async (extension) => {
  const names = extension === 'xml' ? ['a.xml'] : [`a.${extension}`, `a-key.${extension}`];
  const command = `${EXAM} --out @/${names[0]}`;
  await synod(command);
  const before = names.map(read);
  expect(await synod(command)).toEqual(REFUSAL);
  expect(names.map(read)).toEqual(before);
  for (const name of names) {
    copyFileSync(at(name), at('renamed'));
    expect(await synod('scenario world:calm --out @/renamed')).toEqual(REFUSAL);
  }
  expect(await synod(`${command} --force`)).toMatchObject({ code: 0 });
  expect(read(names.at(-1)!)).not.toBe(before.at(-1));
  if (extension === 'xml') return;
  rmSync(at(names[0]!));
  expect([await synod(command), existsSync(at(names[0]!))]).toEqual([REFUSAL, false]);
});

it('recognizes the unmarked sheets of an earlier release by their key', { tags: ['slow'] }, async () => {
  await synod(`${EXAM} --out @/old.pdf`);
  writeFileSync(at('old.pdf'), read('old.pdf').replace('synod:exam', ''), 'latin1');
  expect(await synod('scenario world:calm --out @/old.pdf')).toEqual(REFUSAL);
});

eachByTier(it, { quick: 1, slow: 'all' }, [
  `run ${INPUTS}/start.txt`,
  `explore ${INPUTS}/start.txt --states 10`,
  'export @/talk.json --format lesson',
  'export @/talk.json --format events',
  'export @/talk.json --format pdf',
  'handout notes leader-dies',
  'handout moodle leader-dies',
  'handout worksheet leader-dies --format latex',
])('%s replaces its earlier output', async (command) => {
  writeFileSync(at('talk.json'), LECTURE);
  for (let i = 0; i < 2; i++) expect(await synod(`${command} --out @/output`)).toMatchObject({ code: 0 });
});
