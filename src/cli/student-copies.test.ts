// @module-tag slow
// Plants a marker in every private field, and searches for it in everything that the CLI exports or publishes.
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it, vi } from 'vitest';
import { HANDOUT_FORMATS } from '../addons/classroom/handouts/model/handouts.ts';
import { makeMarkedSubmission, WORK_MARKERS } from '../addons/classroom/homework/job/marked-submission-testing.ts';
import { toStudentTrace } from '../core/documents/student-copy.ts';
import { findMarkers, makeMarkedLecture, MARKED_CHALLENGE, MARKED_LESSON, RUN_MARKERS } from '../runtime/traces/marker-testing.ts';
import { CLI_EXPORT_FORMAT_IDS } from './commands.ts';
import { runCli, setUpTempFolder } from './testing.ts';

const { at } = setUpTempFolder();

vi.mock('./built-page.ts', async (importOriginal) => ({
  ...(await importOriginal<object>()),
  resolveDistFile: () => 'tools/build/standalone/template.html',
  resolveCurrentDist: () => at('dist'),
}));

interface ExpectedExport {
  readonly inTeacherCopy?: readonly string[];
  /** Absent if Synod does not open the file. */
  readonly opensIn?: string;
}

const EXPORTS: Readonly<Record<(typeof CLI_EXPORT_FORMAT_IDS)[number], ExpectedExport>> = {
  events: { opensIn: 'synod check' },
  shiviz: { opensIn: 'open it in the page' },
  chrome: {},
  mermaid: { opensIn: 'synod table' },
  history: { opensIn: 'synod check' },
  edn: { opensIn: 'synod check' },
  itf: {},
  csv: {},
  svg: {},
  // The text of a PDF is encoded as glyphs. It is drawn from the same shapes as TikZ.
  pdf: {},
  tikz: {},
  slides: {},
  html: { inTeacherCopy: RUN_MARKERS },
  lesson: { inTeacherCopy: ['note'], opensIn: 'synod lesson' },
};

beforeAll(() => {
  for (const folder of ['course', 'dist']) mkdirSync(at(folder));
  copyFileSync('index.html', at('dist/index.html'));
  writeFileSync(at('course/lecture.synod.json'), makeMarkedLecture());
  writeFileSync(at('course/work.synod.json'), makeMarkedSubmission());
  writeFileSync(at('course/lesson.md'), MARKED_LESSON);
  writeFileSync(at('course/homework.txt'), MARKED_CHALLENGE);
});

async function exportFile(name: string, format: string, ...flags: string[]): Promise<{ markers: string[]; namesOmission: boolean }> {
  if (format === 'slides') flags.push('--answers');
  const { code, err } = await runCli(['export', at(`course/${name}`), '--format', format, '--out', at(format), ...flags]);
  expect(code, err).toBe(0);
  return { markers: findMarkers(readFileSync(at(format))), namesOmission: err.includes('Use --teacher-copy') };
}

it.each(CLI_EXPORT_FORMAT_IDS)('the %s export has notes only on request, and no command misreads it', async (format) => {
  const { inTeacherCopy = [], opensIn } = EXPORTS[format];
  const studentCopy = { markers: [], namesOmission: inTeacherCopy.includes('note') };
  expect(await exportFile('lecture.synod.json', format, '--teacher-copy')).toEqual({ markers: inTeacherCopy, namesOmission: false });
  expect(await exportFile('lecture.synod.json', format)).toEqual(studentCopy);
  for (const command of ['show', 'verify', 'run', 'table', 'check', 'lesson'].filter((name) => opensIn !== `synod ${name}`)) {
    if (command === 'table' && format === 'lesson') continue; // A lesson may contain a table.
    const { code, out, err } = await runCli([command, at(format)]);
    if (opensIn === undefined) expect.soft(command === 'lesson' ? [1, 3] : [3], command).toContain(code);
    else
      expect.soft(out + err, command).toContain(command === 'table' && format === 'mermaid' ? 'Is this sequence possible? Yes' : opensIn);
  }
});

it.each(CLI_EXPORT_FORMAT_IDS)('the %s export has the work on an assignment only on request', async (format) => {
  const { code, out, err } = await runCli(['export', at('course/work.synod.json'), '--format', format]);
  expect(findMarkers(Buffer.from(out + err))).toEqual([]);
  expect([code, err]).toEqual(
    format === 'html' || format === 'lesson' ? [0, expect.any(String)] : [3, expect.stringContaining('--teacher-copy')],
  );
  const { markers } = await exportFile('work.synod.json', format, '--teacher-copy');
  expect(markers).toEqual(format === 'html' ? WORK_MARKERS : expect.not.arrayContaining(['id']));
});

it.each([...HANDOUT_FORMATS.map(({ id }) => `handout ${id}`), 'handout worksheet --format latex', 'lesson'])(
  '%s prints none of a lesson’s comments',
  async (command) => {
    const { code, out, err } = await runCli([...command.split(' '), at('course/lesson.md')]);
    expect([code, out, findMarkers(Buffer.from(out + err))]).toEqual([0, expect.stringContaining('Quorums'), []]);
  },
);

it.each<[string, (lecture: string) => string, readonly string[]]>([
  ['a student copy with the rest of the run', (lecture) => toStudentTrace(lecture, 'run'), ['branch', 'input']],
  ['a file without notes from before version 8', (lecture) => toStudentTrace(lecture, 'run').replace(/"version":\d+/, '"version":7'), []],
  ['a lecture without a selection', (lecture) => toStudentTrace(lecture, 'run').replace('"lecture":"bookmarks",', ''), []],
])('the web page of %s has other branches only if the teacher chose them', async (_, convert, markers) => {
  writeFileSync(at('course/converted.synod.json'), convert(makeMarkedLecture()));
  expect((await exportFile('converted.synod.json', 'html', '--notation', 'names=S1')).markers).toEqual(markers);
});

it('exports a run whose header has line and paragraph separators', async () => {
  writeFileSync(at('course/pasted.synod.json'), makeMarkedLecture().replace('"notes":"', '"notes":"One\u2028two\u2029three '));
  expect((await exportFile('pasted.synod.json', 'html')).markers).toEqual([]);
});

it.each(['lesson.md', 'homework.txt'])('the web page of %s has nothing private', async (name) => {
  expect(await exportFile(name, 'html')).toEqual({ markers: [], namesOmission: false });
});

it('the teacher copy of a lesson keeps its comments', async () => {
  expect((await exportFile('lesson.md', 'html', '--teacher-copy')).markers).toEqual(findMarkers(Buffer.from(MARKED_LESSON)));
});

it('refuses to open a web page at an event after the end of its run', async () => {
  const { code, err } = await runCli(['export', at('course/lecture.synod.json'), '--format', 'html', '--event', '999999']);
  expect([code, err]).toEqual([3, expect.stringContaining('--event is 999999; expected at most')]);
});

it('a site has nothing private, also in the web pages of its material', async () => {
  const names = ['lecture.synod.json', 'lesson.md', 'homework.txt'];
  for (const name of names) await runCli(['export', at(`course/${name}`), '--format', 'html', '--out', at(`course/${name}.html`)]);
  writeFileSync(at('course/course.txt'), `# SECRETsetting\n${names.map((name) => `publish ${name}\npublish ${name}.html\n`).join('')}`);
  const { code, out, err } = await runCli(['site', at('course'), '--out', at('site')]);
  expect(code, out + err).toBe(0);
  expect(err).not.toContain('warning');
  const files = readdirSync(at('site'), { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const contents = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name)));
  for (const text of ['Who leads?', 'n1 leads.', 'Make n3 the leader.']) expect(contents.join()).toContain(text);
  expect(contents.flatMap(findMarkers)).toEqual([]);
});

it.each(['lecture.synod.json', 'lesson.md', 'work.synod.json'])('a site stops at the teacher copy of the web page of %s', async (name) => {
  await runCli(['export', at(`course/${name}`), '--format', 'html', '--teacher-copy', '--out', at('course/page.html')]);
  writeFileSync(at('course/course.txt'), 'publish page.html\n');
  const { code, err } = await runCli(['site', at('course'), '--out', at('stopped')]);
  expect([code, err, existsSync(at('stopped'))]).toEqual([1, expect.stringContaining('but it contains'), false]);
});
