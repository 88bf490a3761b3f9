// Tests reading submissions in the layouts that learning platforms, operating systems and students produce.
import * as fc from 'fast-check';
import { deflateSync, strToU8, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { samplesByTier } from '../../../../base/tier-testing.ts';
import { toBase64url } from '../../../../core/trace/compression.ts';
import { writeAnswersFile } from '../../lessons/state/answers.ts';
import { buildRoster, mergeSubmissions } from './submission-roster.ts';
import { SUBMISSION_LIMITS, readSubmissions, type SubmissionInputFile, type SubmissionFile } from './read-submissions.ts';
import { blobSource } from './zip-reader.ts';

type Files = Readonly<Record<string, string | Uint8Array>>;

const run = (author = ''): string => `{"format":"synod-trace","version":4,"author":"${author}"}\n{"type":"end"}\n`;
const RUN = run();
const PDF = '%PDF-1.\0';
const ANSWERS = writeAnswersFile({
  author: 'Ada',
  lesson: 'Quorums',
  answers: [{ question: 'Why?', options: [{ text: 'So', right: true }], chosen: 0 }],
});
const linkTo = (text: string): string => `https://example.org/#trace=${toBase64url(deflateSync(strToU8(text)))}&amp;event=3`;

const bytesOf = (content: string | Uint8Array): Uint8Array => (typeof content === 'string' ? strToU8(content) : content);
const zip = (files: Files, level: 0 | 1 = 1): Uint8Array =>
  zipSync(Object.fromEntries(Object.entries(files).map(([path, content]) => [path, bytesOf(content)])), { level, mtime: '2026-01-01' });
const toInputFiles = (files: Files): SubmissionInputFile[] =>
  Object.entries(files).map(([path, content]) => ({ path, source: blobSource(new Blob([new Uint8Array(bytesOf(content))])) }));
const read = (files: Files): Promise<readonly SubmissionFile[]> => readSubmissions(toInputFiles(files));
const students = async (files: Files): Promise<readonly string[]> => buildRoster(await read(files)).submissions.map((h) => h.student);
const replaceBytes = (archive: Uint8Array, from: string, to: Buffer): Uint8Array =>
  Buffer.from(Buffer.from(archive).toString('latin1').replaceAll(from, to.toString('latin1')), 'latin1');

describe('identifying students', () => {
  it.each([
    ['Ada Lovelace_4711_assignsubmission_file_/run.synod.json', 'Ada Lovelace', '4711'],
    ['all/Zoë van den Berg_4711_assignsubmission_file_run.synod.json', 'Zoë van den Berg', '4711'],
    ['Default group_assignsubmission_file/run.json', 'Default group', ''],
    ['451 - Systems - Fall 2026/Ada_7_assignsubmission_file/bo_1_2_run.json', 'Ada', '7'],
    ['451-01 - Systems - Fall 2026/Ada_7_assignsubmission_file/run.json', 'Ada', '7'],
    ['451 - Systems - 2026-27/run.json', '', ''],
    ['Homework 3_alovelace_attempt_2026-03-01-12-00-00_run.synod.json', 'alovelace', 'alovelace'],
    ['Home_work_alovelace_attempt_2026-03-01-12-00-00.txt', 'Home_work_alovelace', ''],
    ['12345-67890 - Ada Lovelace - Mar 1, 2026 1200 PM/run.synod.json', 'Ada Lovelace', '12345-67890'],
    ['12345-67890 - Anne-Marie Duff - Mar 1, 2026 1200 PM - run.synod.json', 'Anne-Marie Duff', '12345-67890'],
    ['12345-67890 - Ada Lovelace - 2026-03-01 1200/run.synod.json', 'Ada Lovelace', '12345-67890'],
    ['lovelaceada_LATE_12345_67890_run.synod.json', 'lovelaceada', '12345'],
    ['lovelaceada_12345_67890_my_run-1.synod.json', 'lovelaceada', '12345'],
    ['team_red_12_text.html', 'team_red', '12'],
    ['LATE_anon_12345_link.html', 'anon_12345', '12345'],
    ['Ada L. - Make n3 the leader.synod.json', '', ''],
    ['my_run_2.synod.json', '', ''],
    ['Screenshot_2026_03_01.png', '', ''],
    ['cs_451_2026_fall/run.json', '', ''],
  ])('%s', async (path, student, studentId) => expect(await read({ [path]: RUN })).toMatchObject([{ student, studentId }]));

  it('reads the late flag in Canvas file names', async () => {
    const files = await read({ LATE_anon_aB3dE_2_run: RUN, ada_LATE_1_2_run: RUN, bo_3_4_TOO_LATE_1_2_run: RUN });
    expect(files.map((h) => h.late)).toEqual([true, true, false]);
  });

  it.each<[string, Files, string[]]>([
    ['a folder each', { 'all/Ada/r': RUN, 'all/Ben/r': RUN }, ['Ada', 'Ben']],
    ['one folder for all', { 'all/a': RUN, 'all/b': RUN }, ['', '']],
    ['a folder and a loose file', { 'all/Ada/r': RUN, 'all/b': RUN }, ['Ada', '']],
    ['equal subfolders', { 'Ada/x/r': RUN, 'Ben/x/r': PDF }, ['Ada', 'Ben']],
    ['sections', { 'Mon/a': run('A'), 'Mon/b': run('B'), 'Tue/c': run('C'), 'Tue/d': PDF }, ['', '', '', '']],
    ['a folder for late work', { 'all/a': run('A'), 'all/late/b': run('B'), 'all/late/c': PDF }, ['', '', '']],
    ['namesakes in sections', { 'Mon/Ada/r': RUN, 'Mon/Bo/r': RUN, 'Tue/Ada/r': PDF, 'Tue/Cy/r': RUN }, ['Ada #1', 'Bo', 'Ada #2', 'Cy']],
    ['an archive each', { 'all.zip': zip({ 'Ada.zip': zip({ r: RUN }), 'Ben.zip': zip({ r: PDF }) }) }, ['Ada', 'Ben']],
    ['two class archives', { 'cs_1_2_a.zip': zip({ a: RUN, b: PDF }), 'cs_1_2_b.zip': zip({ c: RUN }) }, ['', '', '']],
    ['Canvas archives', { 'ada_1_2_w.zip': zip({ a: RUN, b: PDF }), 'bo_3_4_w.zip': zip({ c: RUN }) }, ['ada', 'bo']],
    ['names that resemble Canvas’s', { cs_1_2026_a: run('A'), cs_1_2026_b: run('B'), cs_1_2026_c: PDF }, ['', '', '']],
    ['the assignment’s name in place of a Canvas student', { hw_1_2026_a: run('A'), hw_1_2026_b: PDF }, ['', '']],
    [
      'Canvas archives with several folders or runs',
      { 'all/ada_1_2_w.zip': zip({ 'x/a': RUN, 'y/b': PDF }), 'all/bo_3_4_w.zip': zip({ c: RUN, d: RUN }) },
      ['ada', 'bo', 'bo'],
    ],
    [
      'two courses in a folder',
      { 'all/cs_1_2_a.zip': zip({ a: RUN, b: RUN }), 'all/cs_3_2_a.zip': zip({ c: RUN, d: RUN }) },
      ['', '', '', ''],
    ],
    [
      'subfolders that every student has',
      { 's1/part1/r': run('A'), 's1/part2/r': run('A'), 's2/part1/r': run('B'), 's2/part2/r': PDF, 's3/part1/r': PDF },
      ['s1', 's1', 's2', 's3'],
    ],
    ['namesakes who typed different names', { 'Mon/Ada/r': run('Ada L'), 'Tue/Ada/r': run('Ada B') }, ['Ada #1', 'Ada #2']],
    ['a README beside the class’s folder', { 'all.zip': zip({ 'CS451/a': run('A'), 'CS451/b': PDF, README: 'x' }) }, ['', '', '']],
    ['tutorials', { 'Tutorial A/a': run('A'), 'Tutorial A/b': PDF, 'Tutorial B/c': run('C') }, ['', '', '']],
    ['Gradescope', { 'all/submission_101/r': RUN, 'all/submission_102/r': PDF }, ['submission_101', 'submission_102']],
  ])('%s', async (_, files, expected) => expect(await students(files)).toEqual(expected));

  it.each([
    [
      ['Homework_jane', 'Homework_jane_smith', 'Quiz_a_li'],
      ['jane', 'jane_smith', ''],
    ],
    [
      ['Homework_jane_doe', 'Homework_jane_smith'],
      ['', ''],
    ],
    [
      ['HW_1_ada', 'HW_1_cy'],
      ['', ''],
    ],
  ])('takes a Blackboard login only if the title before it is certain: %j', async (names, ids) => {
    const files = await read(Object.fromEntries(names.map((name) => [`${name}_attempt_2026-03-01-12-00-00_run`, RUN])));
    expect(files.map(({ studentId }) => studentId).sort()).toEqual(ids.toSorted());
  });

  it('keeps two students’ files of the same name, but not the same file twice', async () => {
    const [ada, ben] = await Promise.all([read({ 'run.json': run('Ada') }), read({ 'run.json': run('Ben') })]);
    expect(mergeSubmissions(mergeSubmissions(ada, ben), ben)).toEqual([...ada, ...ben]);
  });
});

describe('archives', () => {
  it('opens inner archives, and lists attachments and system files apart from the runs', async () => {
    const archive = zip({
      'Ada_1_assignsubmission_file/run.json': RUN,
      'Ada_1_assignsubmission_file/essay.txt': 'The leader fills the gap.',
      'Ben_2_assignsubmission_file/mine.zip': zip({ 'run.json': RUN, '__MACOSX/._run.json': 'x' }),
      'Cy_3_assignsubmission_file/run.pdf': PDF,
      'index.html': '<html>',
    });
    const { submissions, otherFiles } = buildRoster(await read({ 'all.zip': archive }));
    expect(submissions).toMatchObject([
      { student: 'Ada', text: RUN, refusal: '' },
      { student: 'Ben', text: RUN, refusal: '' },
      { student: 'Cy', text: null, refusal: expect.stringContaining('run.pdf is not UTF-8 text; expected a .synod.json file') },
    ]);
    expect(otherFiles).toMatchObject([
      { refusal: 'essay.txt is not a Synod run; expected a .synod.json file from “Save submission”.' },
      { kind: 'system' },
      { kind: 'system' },
    ]);
  });

  it.each([
    ['UTF-8', 'Zoë 李', '5a6fc3ab20e69d8e'],
    ['code page 850', 'S%9Bren Wei%E1', '539b72656e20576569e1'],
    ['Shift JIS', '%8ER%93c %94%5C%8Eq', '8e52936320945c8e71'],
  ])('reads a name in %s as %s', async (_, name, hex) => {
    const placeholder = 'Q'.repeat(hex.length / 2);
    const archive = zip({ [`${placeholder}_1_assignsubmission_file/run`]: RUN });
    expect(await students({ 'all.zip': replaceBytes(archive, placeholder, Buffer.from(hex, 'hex')) })).toEqual([name]);
  });

  it('takes a backslash in a path for a slash', async () =>
    expect(await students({ 'all.zip': zip({ 'Zoë_1_assignsubmission_file\\run': RUN }) })).toEqual(['Zoë']));

  it('prefers the Unicode Path field', async () => {
    const nameCrc = [0x80, 0xd4, 0x18, 0x4e];
    const extra = { 0x7075: Uint8Array.of(1, ...nameCrc, ...strToU8('Νίκος')) };
    expect(await read({ 'a.zip': zipSync({ _____: [strToU8(RUN), { extra }] }) })).toMatchObject([{ path: 'a.zip/Νίκος' }]);
  });

  it('keeps entries with equal names, and ignores bytes after the end', async () => {
    const archive = replaceBytes(zip({ run1: run('Ada'), run2: run('Ben') }), 'run2', Buffer.from('run1'));
    expect(await read({ 'a.zip': Uint8Array.of(...archive, 10) })).toMatchObject([{ text: run('Ada') }, { text: run('Ben') }]);
  });

  it('gives a reason for a truncated or empty archive, and for one damaged entry', async () => {
    const intact = zip({ a: RUN, b: RUN });
    const files = await read({ 'cut.zip': intact.subarray(0, -30), 'empty.zip': zip({}), 'one.zip': intact.with(31, 0xff) });
    expect(files.map((h) => h.refusal.split(/[:;]/)[0])).toEqual([
      'cut.zip cannot be unpacked',
      'empty.zip is an empty archive',
      'a cannot be unpacked',
      '',
    ]);
  });

  it.each([{ files: 1 }, { fileBytes: 10 }, { textBytes: 10 }, { readBytes: 10 }])('reports an exceeded limit: %o', async (limit) => {
    const [first] = await readSubmissions(toInputFiles({ 'a.zip': zip({ a: RUN, b: RUN }) }), { ...SUBMISSION_LIMITS, ...limit });
    expect(first).toMatchObject({ text: null, refusal: expect.stringContaining('the limit of') });
  });

  it('reads a class whose PDFs add up to 300 MB, without unpacking them', { tags: ['slow'] }, async () => {
    const entries = Array.from({ length: 30 }, (_, i) => [
      [`s_${i}_1_run`, RUN],
      [`s_${i}_2_a.pdf`, PDF.repeat(20_000)],
    ]);
    const archive = Buffer.from(zip(Object.fromEntries(entries.flat()) as Files));
    // The ZIP directory overstates the size of each PDF, so fully decompressing a PDF would fail.
    for (let at = 0; (at = archive.indexOf('PK\x01\x02', at + 1)) > 0;)
      if (archive.readUInt32LE(at + 24) > RUN.length) archive.writeUInt32LE(10_000_000, at + 24);
    const { submissions, otherFiles } = buildRoster(await read({ 'all.zip': archive }));
    expect(submissions.map((h) => h.text)).toEqual(Array(30).fill(RUN));
    expect(otherFiles.filter((h) => h.refusal.includes('is not UTF-8 text'))).toHaveLength(30);
  });
});

describe('text and link submissions', () => {
  const link = linkTo(RUN);
  it.each([
    ['ada_1_link.html', `<html><head><meta http-equiv="Refresh" content="0; url=${link}"></head><body><a href="${link}">Go</a></body>`],
    ['ada_1_text.html', `<body><h1>Task</h1><p>See <a href="${link}">${link.slice(0, 40)}…</a>.</p></body>`],
    [
      'ada_1_text.html',
      `<body><h1>Task</h1><div>\n  <p><span>${RUN.replaceAll('"', '&quot;').replaceAll('\n', '<br />')}</span></p></div>`,
    ],
    ['ada_1_assignsubmission_onlinetext/onlinetext.html', `<pre>${RUN.replaceAll('"', '&#x22;')}</pre>`],
    ['ada_1_assignsubmission_onlinetext/onlinetext.html', `<html><body><p>${RUN.trim().replaceAll('\n', '</p><p>')}</p></body></html>`],
    ['ada_1_2_run.url', `[InternetShortcut]\r\nURL=${link}\r\n`],
  ])('finds the run in %s', async (path, text) => expect(await read({ [path]: text })).toMatchObject([{ student: 'ada', text: RUN }]));

  it('finds a pasted run that has a line separator', async () => {
    const text = run('Ada\u2028Lovelace');
    expect(await read({ 'ada_1_text.html': `<body>\n<pre>${text}</pre>` })).toMatchObject([{ text }]);
  });

  it.each([
    ['ada_1_link.html', '<a href="https://example.org/run.json">', /“https:\/\/example.org\/run.json”\. Synod does not download/],
    ['ada_1_link.html', `<a href="${link.slice(0, 50)}">`, /cannot be unpacked/],
    ['ada_1_text.html', '<p>n3 &gt; n1</p>', /without a run: “n3 > n1”/],
  ])('explains why %s has no run', async (path, text, expectedError) =>
    expect((await read({ [path]: text }))[0]!.refusal).toMatch(expectedError),
  );
});

describe('properties', () => {
  const CONTENTS: Readonly<Record<string, (author: string) => string | Uint8Array>> = {
    'run.json': run,
    'work.zip': (author) => zip({ 'x/run.json': run(author) }, 0),
    'link.txt': (author) => linkTo(run(author)),
    'a.pdf': () => PDF,
    'a.docx': () => zip({ '[Content_Types].xml': 'x' }, 0),
    'mine.txt': () => 'from world:calm\ngoal leader\n',
    empty: () => '',
    'index.html': () => '<p>',
  };
  const LAYOUTS: readonly ((name: string, id: number, file: string) => string)[] = [
    (name, id, file) => `${name}_${id}_assignsubmission_file/${file}`,
    (_, id, file) => `Participant_${id}_assignsubmission_file_${file}`,
    (name, id, file) => `${name.toLowerCase()}_${id}_9${id}_${file}`,
    (_, id, file) => `LATE_anon_aB${id}_9_${file}`,
    (name, id, file) => `Task_${id}_${name}_attempt_2026-03-01-12-00-00_${file}`,
    (name, id, file) => `${id}-5 - ${name} - Mar 1, 2026 1200 PM/${file}`,
    (name, id, file) => `${name} ${id}/${file}`,
    (_, id, file) => `${id}-${file}`,
  ];
  const classes = fc.record({
    people: fc.array(
      fc.record({ name: fc.constantFrom('Ada', 'Zoë', '李'), files: fc.subarray(Object.keys(CONTENTS), { minLength: 1, maxLength: 3 }) }),
      { minLength: 2, maxLength: 5 },
    ),
    layout: fc.constantFrom(...LAYOUTS),
    root: fc.constantFrom('all.zip', 'CS_451_2026_Fall.zip', 'cs_451_2026_fall.zip', 'cs_451_2026_fall'),
    wrapper: fc.constantFrom('', 'Paxos/', 'cs_1_2_x/Monday/'),
    separator: fc.constantFrom('/', '\\'),
  });

  for (const { size, tags } of samplesByTier({ slow: 50, soak: 200 }))
    it(`every file is listed once, every student has a row, and no two students are merged (${size} classes)`, { tags }, () =>
      fc.assert(
        fc.property(classes, async ({ people, layout, root, wrapper, separator }) => {
          const submitted = people.flatMap(({ name, files }, id) =>
            files.map((file) => ({ id, path: wrapper + layout(name, id, file), content: CONTENTS[file]!(name) })),
          );
          const files = (rename: (path: string) => string): Files =>
            Object.fromEntries(submitted.map(({ path, content }) => [rename(path), content]));
          const given = root.endsWith('.zip')
            ? {
                [root]: zip(
                  files((path) => path.replaceAll('/', separator)),
                  0,
                ),
              }
            : files((path) => `${root}/${path}`);
          const { submissions, otherFiles } = buildRoster(await read(given));
          const all = [...submissions, ...otherFiles];
          const sourceOf = ({ path }: SubmissionFile) => submitted.find((file) => `${path}/`.startsWith(`${root}/${file.path}/`))!;

          expect(all.map((file) => sourceOf(file).path).sort()).toEqual(submitted.map(({ path }) => path).sort());
          expect(all.filter((file) => file.refusal === '' && (file.text === null || otherFiles.includes(file)))).toEqual([]);
          expect(new Set(submissions.map((file) => sourceOf(file).id)).size).toBe(people.length);
          for (const a of all.filter(({ student }) => student !== ''))
            for (const b of all) if (a.student === b.student || a.studentKey === b.studentKey) expect(sourceOf(b).id).toBe(sourceOf(a).id);
        }),
        { numRuns: size },
      ),
    );

  const samples = [
    zip({ 'Zoë_1_assignsubmission_file/run': RUN.repeat(20), 'Ben/mine.zip': zip({ a: RUN }) }),
    strToU8(ANSWERS),
    strToU8(`<body><p>&#34;&#x22;<a href="${linkTo(RUN)}">x</a></p>`),
  ];
  const changes = fc.array(fc.tuple(fc.nat(1_000), fc.nat(255)), { minLength: 1, maxLength: 6 });

  for (const { size, tags } of samplesByTier({ slow: 75, soak: 300 }))
    it(`returns text or an error message for a corrupted file (${size} files)`, { tags }, () =>
      fc.assert(
        fc.property(fc.constantFrom(...samples), changes, async (sample, edits) => {
          const files = await read({ 'a.html': edits.reduce((bytes, [at, byte]) => bytes.with(at % bytes.length, byte), sample) });
          expect(files.length).toBeGreaterThan(0);
          for (const { text, refusal } of files) {
            if (text === null) expect(refusal).toMatch(/\.$/);
            expect(refusal).not.toContain('cannot be read:');
          }
        }),
        { numRuns: size },
      ),
    );
});
