// @module-tag slow
import { readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { findStamp, withStamp } from '../core/trace/document-stamp.ts';
import { readLectureFile, writeLectureFile } from '../core/trace/lecture-file.ts';
import { findEmbeddedTrace } from '../core/trace/standalone-page.ts';
import { makeLecture, PRIVATE_NOTE } from '../features/export/job/deck-testing.ts';
import { readTrace, writeTrace } from '../core/trace/trace-file.ts';
import { makeMarkedLecture } from '../runtime/traces/marker-testing.ts';
import { unwrapOrReject } from '../runtime/host/rejected-error.ts';
import { identifyTeacherFile } from './teacher-files.ts';
import { runCli, setUpTempFolder } from './testing.ts';

vi.mock('./built-page.ts', async (importOriginal) => ({
  ...(await importOriginal<object>()),
  resolveDistFile: () => 'tools/build/standalone/template.html',
}));

const { at } = setUpTempFolder();
const LECTURE = at('week.synod-lecture.json');
const countPages = (pdf: Buffer): number => pdf.toString('latin1').match(/\/Type \/Page\b/g)!.length;

beforeAll(() => writeFileSync(LECTURE, writeLectureFile(makeLecture())));

it.each([
  [['--answers'], 9, 'answer-slides', 'Includes the answer'],
  [['--question'], 7, null, 'Leaves out the answer'],
])('export %j writes all parts as one PDF of %i slides', async (flags, count, kind, message) => {
  const { code, err } = await runCli(['export', LECTURE, '--format', 'slides', '--out', at('week.pdf'), ...flags]);
  expect([code, err]).toEqual([0, expect.stringContaining(`${count} slides from 2 parts. ${message}`)]);
  const pdf = readFileSync(at('week.pdf'));
  expect([countPages(pdf), identifyTeacherFile(pdf)]).toEqual([count, kind]);
});

it.each([[[]], [['--teacher-copy']], [['--answers', '--question']]])('export %j demands one choice about the answers', async (flags) => {
  const { code, out, err } = await runCli(['export', LECTURE, '--format', 'slides', ...flags]);
  expect([code, out, err]).toEqual([2, '', expect.stringMatching(/--answers.*--question/)]);
});

it('a part without any selected step keeps one branch in the student copy', async () => {
  const branched = unwrapOrReject(readTrace(makeMarkedLecture()));
  const { lecture: _, ...run } = branched.run;
  const part = writeTrace({ ...run, bookmarks: [], privateNotes: '' }, branched.digests);
  writeFileSync(at('plain.json'), writeLectureFile({ title: 'Week', parts: [part] }));
  const { out } = await runCli(['export', at('plain.json'), '--format', 'html']);
  const [copy] = unwrapOrReject(readLectureFile(findEmbeddedTrace(out), 'The page')).parts;
  expect([run.branches.length, unwrapOrReject(readTrace(copy!)).run.branches.length]).toEqual([2, 1]);
});

it.each([
  [[], false],
  [['--teacher-copy'], true],
])('export %j writes a web page with all parts', async (flags, hasNotes) => {
  const { out, err } = await runCli(['export', LECTURE, '--format', 'html', ...flags]);
  const { title, parts } = unwrapOrReject(readLectureFile(findEmbeddedTrace(out), 'The page'));
  expect([title, parts.length, parts[0]!.includes(PRIVATE_NOTE)]).toEqual(['Consensus, week 3', 2, hasNotes]);
  expect(err.includes('Use --teacher-copy')).toBe(!hasNotes);
});

describe('a stamp', () => {
  const [document, partStamp] = ['week', 'part'].map((id) => ({ id, editor: 'teacher', revision: 3 }));
  const part = withStamp(makeLecture().parts[0]!, partStamp);
  const exportAs = async (text: string, options: string): Promise<string> =>
    (await runCli(['export', '-', '--format', ...options.split(' ')], text)).out;

  it.each(['html', 'html --notation names=S1', 'html --teacher-copy --notation names=S1'])('stays in the format %s', async (options) => {
    // Only the file as a whole loses a byte order mark when it is read.
    const page = await exportAs(writeLectureFile({ title: 'Week', document, parts: [`\ufeff${part}`] }), options);
    const lecture = unwrapOrReject(readLectureFile(findEmbeddedTrace(page), 'The page'));
    const traces = [...lecture.parts, findEmbeddedTrace(await exportAs(part, options))];
    expect([lecture.document, ...traces.map(findStamp)]).toEqual([document, partStamp, partStamp]);
  });

  it('is refused with the name of its file if it is invalid', async () => {
    writeFileSync(at('stamp.json'), part.replace('"id":"part"', '"id":"Part"'));
    const { code, err } = await runCli(['export', at('stamp.json'), '--format', 'html']);
    expect([code, err]).toEqual([3, expect.stringContaining('stamp.json: Line 1, at document.id: found "Part"; expected up to 32')]);
  });

  it('does not pass to a lesson, which is another document', async () => {
    const lesson = await exportAs(part, 'lesson');
    expect(lesson).toContain('# A failover');
    expect(lesson).toBe(await exportAs(withStamp(part, undefined), 'lesson'));
  });
});

it('show prints each part in its own notation', async () => {
  const { code, out } = await runCli(['show', LECTURE, '--steps']);
  const [heading, first, second] = out.split(/\nPart \d: /);
  expect([code, heading]).toEqual([0, 'Consensus, week 3\n2 parts\n']);
  expect(first).toMatch(/^A failover\n.*The leader n1 crashes/s);
  expect(second).toMatch(/^Other names\n.*The leader S1 crashes/s);
});

it('verify checks each part', async () => {
  const { out: trace } = await runCli(['run', 'world:leader-dies']);
  const changed = trace.replace(/"seed":\d+/, '"seed":1');
  writeFileSync(at('changed.json'), writeLectureFile({ title: 'Changed', parts: [trace, changed] }));
  const { code, out } = await runCli(['verify', at('changed.json')]);
  expect(code).not.toBe(0);
  expect(out).toMatch(/changed.json, part 1: equal.*\n.*changed.json, part 2: (?!equal)/);
});

it.each([
  ['export --format csv', 3, 'with the format slides or html'],
  ['export --format pdf', 3, 'with the format slides or html'],
  ['export --format html --event 3', 3, 'Leave out --event'],
  ['export --format slides --event 3', 2, '--event cannot be used with slides'],
  ['show --steps --json', 3, 'saves a single part'],
  ['show --branch main', 3, 'has no branches'],
])('%s refuses a lecture file, and says what to do', async (command, code, message) =>
  expect(await runCli([...command.split(' '), LECTURE])).toEqual({ code, out: '', err: expect.stringContaining(message) }),
);

it('names a damaged part before it writes anything', async () => {
  const { title, parts } = makeLecture();
  writeFileSync(at('damaged.json'), writeLectureFile({ title, parts: [parts[0]!, 'cluster 3'] }));
  for (const command of ['show', 'export --format slides', 'export --format html'])
    expect(await runCli([...command.split(' '), at('damaged.json')])).toEqual({
      code: 3,
      out: '',
      err: expect.stringContaining('part 2: '),
    });
});

it('does not replace a lecture file without --force', async () =>
  expect(await runCli(['run', 'world:calm', '--out', LECTURE])).toMatchObject({ code: 3, err: expect.stringContaining('--force') }));

it('export says how to shorten a run that has too many steps for slides', { tags: ['soak'] }, async () => {
  const failovers = 'crash n1\nrun 600ms\nrestart n1\nrun 300ms\ncrash n2\nrun 600ms\nrestart n2\nrun 300ms\n'.repeat(60);
  const { code, err } = await runCli(
    ['export', '-', '--format', 'slides', '--teacher-copy', '--out', at('long.pdf')],
    `cluster 3 clients=0\n${failovers}`,
  );
  expect([code, err]).toEqual([3, expect.stringMatching(/more than 200 steps.* select the steps to show under Teach/)]);
});
