import { cpSync, linkSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeXlsx } from 'hucre/xlsx';
import { beforeEach, expect, it } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { DOWNLOAD_TIME } from '../addons/classroom/homework/gradebook/gradebook-testing.ts';
import { runCli, setUpTempFolder, type CliResult } from './testing.ts';

const GRADE = 'grade @/task.txt @/class --column new --max-grade 10';
const { at } = setUpTempFolder();
let folder = '';

/** `@` stands for the test's folder. */
const synod = (command: string): Promise<CliResult> => runCli(command.split(' ').map((word) => word.replace('@', folder)));
const read = (name: string): string => readFileSync(join(folder, name), 'latin1');

function readAllFiles(): readonly (readonly [string, string])[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return names.filter((name) => statSync(join(folder, name)).isFile()).map((name) => [name, read(name)]);
}

beforeEach(async () => {
  folder = at(crypto.randomUUID());
  cpSync('src/cli/testdata/inputs', folder, { recursive: true });
  writeFileSync(join(folder, 'task.txt'), 'title Task\ngoal leader\nanswer-points 10\nfrom start.txt\n');
  writeFileSync(join(folder, 'class/essay.pdf'), '%PDF-1.7');
  cpSync(join(folder, 'marks.csv'), join(folder, 'class/marks.csv'));
  const rows = [
    ['First name', 'Last name', 'Email address', 'Quiz (Real)', 'Last downloaded from this course'],
    ['Ada', 'Lovelace', 'ada@example.edu', '-', DOWNLOAD_TIME],
  ];
  writeFileSync(join(folder, 'grades.xlsx'), await writeXlsx({ sheets: [{ name: 'Grades', rows }] }));
  symlinkSync('start.txt', join(folder, 'link.txt'));
  linkSync(join(folder, 'start.txt'), join(folder, 'hard-link.txt'));
  symlinkSync('course', join(folder, 'linked-course'));
});

eachByTier(it, { quick: 1, slow: 'all' }, [
  'explore @/passed.synod --out @/passed.synod',
  'run @/start.txt --out @/start.txt',
  'run @/start.txt --out @/hard-link.txt',
  'move @/passed.synod --out @/passed.synod',
  'scenario @/link.txt --out @/start.txt',
  'explore @/start.txt --scenario @/link.txt',
  'run @/start.txt --out @/link.txt',
  'run @/link.txt --out @/class/../start.txt',
  'run @/course/01-start.txt --out @/linked-course/01-start.txt',
  'scenario @/start.txt --json --out @/start.txt',
  'show @/passed.synod --out @/passed.synod',
  'export @/passed.synod --format events --out @/passed.synod',
  'export @/passed.synod --format svg --out @/passed.synod',
  'explore @/start.txt --out @/start.txt --scenario @/start.txt',
  'explore @/passed.synod --out @/new.synod --scenario @/passed.synod',
  'handout worksheet @/lesson.md --out @/lesson.md',
  `${GRADE} --gradebook @/grades.xlsx --out @/grades.xlsx`,
  `${GRADE} --gradebook @/canvas.csv --out @/canvas.csv`,
  `${GRADE} --gradebook @/canvas.csv --out @/task.txt`,
  `${GRADE} --gradebook @/canvas.csv --out @/start.txt`,
  `${GRADE} --gradebook @/canvas.csv --out @/class/kayacem_12_502_run.synod`,
  `${GRADE} --gradebook @/canvas.csv --out @/class/essay.pdf`,
  `${GRADE} --gradebook @/canvas.csv --out @/class/marks.csv`,
  `${GRADE} --gradebook @/canvas.csv --marks @/marks.csv --out @/marks.csv`,
])('refuses %s, and writes nothing', async (command) => {
  const before = readAllFiles();
  expect(await synod(command)).toEqual({
    code: 3,
    out: '',
    err: expect.stringMatching(/this command( reads)?\. Nothing was written.*--force/),
  });
  expect(readAllFiles()).toEqual(before);
});

it.each([
  ['move @/passed.synod', 'passed.synod'],
  ['scenario @/link.txt', 'start.txt'],
  ['explore @/passed.synod --states 10', 'passed.synod'],
  [`${GRADE} --gradebook @/canvas.csv`, 'canvas.csv'],
])('lets %s replace %s with --force', async (command, name) => {
  const { code } = await synod(`${command} --out @/copy`);
  expect(await synod(`${command} --out @/${name} --force`)).toMatchObject({ code });
  expect(read(name)).toBe(read('copy'));
});

it('replaces an earlier filled gradebook in the folder of submissions only with --force', async () => {
  await synod(`${GRADE} --gradebook @/canvas.csv --out @/class/filled.csv`);
  expect(read('class/filled.csv')).toContain('Points Possible');
  const again = `${GRADE} --gradebook @/grades.xlsx --out @/class/filled.csv`;
  expect(await synod(again)).toMatchObject({ code: 3 });
  await synod(`${again} --force`);
  expect(read('class/filled.csv')).toContain('First name');
});

it('follows links when it compares an exam with its key, and a course with its site', async () => {
  symlinkSync('start.txt', join(folder, 'start-key.txt'));
  expect((await synod('exam --format latex --out @/start.txt')).err).toContain('both the sheets and the answer key');
  expect((await synod('exam --out @/course/a.tex --key @/linked-course/a.tex')).err).toContain('both the sheets and the answer key');
  expect((await synod('site @/course --out @/linked-course')).err).toContain('is inside');
});
