// @module-tag slow
// Plants a marker in every private field, and searches for it in everything that the CLI exports or publishes.
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it, vi } from 'vitest';
import { toStudentTrace } from '../core/scenario/student-copy.ts';
import { findMarkers, makeMarkedLecture, MARKED_CHALLENGE, MARKED_LESSON, RUN_MARKERS } from '../runtime/traces/marker-testing.ts';
import { CLI_EXPORT_FORMAT_IDS } from './commands.ts';
import { runCli, useTempFolder } from './testing.ts';

const { at } = useTempFolder();

vi.mock('./built-page.ts', async (importOriginal) => ({
  ...(await importOriginal<object>()),
  resolveDistFile: () => 'tools/build/standalone/template.html',
  resolveCurrentDist: () => at('dist'),
}));

/** A trace that stores no end of its lecture keeps every branch. */
const BRANCH_MARKERS = ['branch', 'input'];

interface ExpectedExport {
  readonly inTeacherCopy?: readonly string[];
  readonly inStudentCopy?: readonly string[];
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
  html: { inTeacherCopy: RUN_MARKERS, inStudentCopy: BRANCH_MARKERS },
  lesson: { inTeacherCopy: ['note'], opensIn: 'synod lesson' },
};

beforeAll(() => {
  for (const folder of ['course', 'dist']) mkdirSync(at(folder));
  copyFileSync('index.html', at('dist/index.html'));
  writeFileSync(at('course/lecture.synod.json'), makeMarkedLecture());
  writeFileSync(at('course/lesson.md'), MARKED_LESSON);
  writeFileSync(at('course/homework.txt'), MARKED_CHALLENGE);
  writeFileSync(at('course/course.txt'), '# SECRETsetting\npublish lecture.synod.json\npublish lesson.md\npublish homework.txt\n');
});

async function exportFile(name: string, format: string, ...flags: string[]): Promise<{ markers: string[]; namesOmission: boolean }> {
  const { code, err } = await runCli(['export', at(`course/${name}`), '--format', format, '--out', at(format), ...flags]);
  expect(code, err).toBe(0);
  return { markers: findMarkers(readFileSync(at(format))), namesOmission: err.includes('Use --teacher-copy') };
}

it.each(CLI_EXPORT_FORMAT_IDS)('the %s export has notes only on request, and no command misreads it', async (format) => {
  const { inTeacherCopy = [], inStudentCopy = [], opensIn } = EXPORTS[format];
  const studentCopy = { markers: inStudentCopy, namesOmission: inTeacherCopy.includes('note') };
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

it('accepts --student-copy, but not together with --teacher-copy', async () => {
  expect((await exportFile('lecture.synod.json', 'lesson', '--student-copy')).markers).toEqual([]);
  const both = await runCli(['export', at('course/lecture.synod.json'), '--format', 'lesson', '--student-copy', '--teacher-copy']);
  expect(both).toMatchObject({ code: 2, out: '' });
});

it('a site has no notes or comments, and other branches only with a warning', async () => {
  const publish = async (): Promise<{ markers: string[]; warns: boolean }> => {
    const { code, out, err } = await runCli(['site', at('course'), '--out', at('site')]);
    expect(code, out + err).toBe(0);
    const files = readdirSync(at('site'), { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const contents = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name)));
    for (const text of ['Who leads?', 'n1 leads.', 'Make n3 the leader.']) expect(contents.join()).toContain(text);
    return { markers: contents.flatMap(findMarkers), warns: err.includes('students can see its 2 branches') };
  };
  expect(await publish()).toEqual({ markers: BRANCH_MARKERS, warns: true });
  writeFileSync(at('course/lecture.synod.json'), toStudentTrace(makeMarkedLecture(), 'lecture'));
  expect(await publish()).toEqual({ markers: [], warns: false });
});
