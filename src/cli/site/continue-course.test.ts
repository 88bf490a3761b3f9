// @module-tag slow
// Publishes a course again into the folder of its earlier site.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { CourseSchema, findByCourseId, findItemStamp, listCopiedItems, type Course } from '../../addons/classroom/learn/model/course.ts';
import { withLessonStamp } from '../../addons/classroom/lessons/model/stamp-lesson.ts';
import { withStamp, type DocumentStamp } from '../../core/trace/document-stamp.ts';
import { readLectureFile, writeLectureFile } from '../../core/trace/lecture-file.ts';
import { parseJsonWithSchema } from '../../core/trace/schema.ts';
import { writeTrace } from '../../core/trace/trace-file.ts';
import { unwrapOrReject } from '../../runtime/host/rejected-error.ts';
import { readTraceOrThrow } from '../../runtime/traces/open-source.ts';
import { runCli, setUpTempFolder } from '../testing.ts';

vi.mock('../built-page.ts', async (importOriginal) => ({ ...(await importOriginal<object>()), resolveCurrentDist: () => at('app') }));

const { at } = setUpTempFolder();
const START = 'cluster 3 exact\ntimeout n1\nrun until leader n1\n';
const LESSON = `# Majorities\n\nTwo of three.\n\n## One leader\n\n\`\`\`scenario\n${START}\`\`\`\n\nn1 leads.\n`;
const CHALLENGE = `title Elect\nquestion Make n3 the leader.\ngoal leader n3\nfrom below\n${START}`;
let recorded: string;

beforeAll(async () => {
  mkdirSync(at('app'));
  for (const name of ['index.html', 'offline.js']) writeFileSync(at(`app/${name}`), '<head>');
  recorded = (await runCli(['run', '-'], START)).out;
});

const stampOf = (id?: string): DocumentStamp | undefined => (id === undefined ? undefined : { id, editor: 'teacher', revision: 1 });

function retitle(text: string, title: string, id?: string, notes?: string): string {
  const { run, digests } = readTraceOrThrow({ name: title, text });
  return withStamp(writeTrace({ ...run, title, notes: notes ?? run.notes }, digests), stampOf(id));
}

const runOf = (title: string, content: string, id?: string): string => retitle(recorded, title, id, content);
const lectureOf = (parts: readonly string[], id?: string): string => writeLectureFile({ title: 'Week', document: stampOf(id), parts });

interface Publication {
  readonly course: Course;
  readonly warning: string | undefined;
  /** Returns the ID of the entry that an address opens. */
  readonly open: (address: string) => string | undefined;
  /** By the ID of the item or lecture. */
  readonly documentIds: Readonly<Record<string, string | undefined>>;
}

/** Each call of the result publishes the files to the same folder, and checks that publishing them again changes nothing. */
function makeSite(earlier?: string): (files: Readonly<Record<string, string>>) => Promise<Publication> {
  const [folder, out] = [at(crypto.randomUUID()), at(crypto.randomUUID())];
  for (const path of [folder, out]) mkdirSync(path);
  writeFileSync(join(out, '.synod-site'), 'course.json');
  if (earlier !== undefined) writeFileSync(join(out, 'course.json'), earlier);
  const publishOnce = async (): Promise<{ json: string; warning: string | undefined }> => {
    const { code, err } = await runCli(['site', folder, '--out', out]);
    expect([code, err]).toEqual([0, expect.any(String)]);
    return { json: readFileSync(join(out, 'course.json'), 'utf8'), warning: /^warning: (.*)/m.exec(err)?.[1] };
  };
  return async (files) => {
    const list = Object.keys(files).map((name) => `publish ${name}`);
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    writeFileSync(join(folder, 'course.txt'), list.join('\n'));
    const { json, warning } = await publishOnce();
    expect(await publishOnce()).toEqual({ json, warning: undefined });
    const course = unwrapOrReject(parseJsonWithSchema(CourseSchema, 'The course', json));
    const lectures = course.lectures ?? [];
    return {
      course,
      warning,
      open: (address) => findByCourseId([...course.items, ...lectures], address)?.id,
      documentIds: Object.fromEntries([
        ...listCopiedItems(course).map((item) => [item.id, findItemStamp(item)?.id] as const),
        ...lectures.map(({ id, document }) => [id, document?.id] as const),
      ]),
    };
  };
}

it('keeps the stamp of a lesson, follows it through a rename and an edit, and gives its duplicate another ID', async () => {
  const publish = makeSite();
  const original = withLessonStamp(`${LESSON}<!-- private -->\n`, stampOf('a'));
  await publish({ 'old.md': original });
  const edited = original.replace('n1 leads', 'n1 has won');
  expect((await publish({ 'new.md': edited })).open('old')).toBe('new');
  const { course, documentIds } = await publish({ 'copy.md': edited.replace('Majorities', 'Week 2'), 'new.md': edited });
  expect(documentIds).toEqual({ new: 'a', copy: expect.stringMatching(/^\w{2,}$/) });
  expect(JSON.stringify(course)).not.toContain('private');
});

describe('a renamed part', () => {
  it('keeps all its addresses, also if it is edited', async () => {
    const publish = makeSite();
    for (const title of ['Calm', 'Vote']) await publish({ 'w.json': lectureOf([runOf(title, title, 'a')]) });
    const { course, warning } = await publish({ 'w.json': lectureOf([runOf('Election', 'edited', 'a')]) });
    expect([course.items, warning]).toMatchObject([[{ id: 'w--election', aliases: ['w--vote', 'w--calm'] }], undefined]);
    const restored = await publish({ 'w.json': lectureOf([runOf('Calm', 'edited', 'a')]) });
    expect(restored.course.items).toMatchObject([{ id: 'w--calm', aliases: ['w--election', 'w--vote'] }]);
  });

  it('is recognized by its content in the site of release 0.6.0', async () => {
    const read = (name: string): string => readFileSync(`e2e/releases/testdata/0.6.0/${name}`, 'utf8');
    const { parts } = unwrapOrReject(readLectureFile(read('published/week-1.synod-lecture.json'), 'The lecture'));
    const stamped = parts.map((part, i) => retitle(part, `New ${i + 1}`, `p${i}`));
    const { open, warning } = await makeSite(read('course.json'))({ 'week-2.json': lectureOf(stamped, 'w') });
    const addresses = ['week-1', 'week-1--published-in-parts-1', 'week-1--published-in-parts-2'];
    expect(addresses.map(open)).toEqual(['week-2', 'week-2--new-1', 'week-2--new-2']);
    expect(warning).not.toContain('week-1');
  });

  it('without a stamp keeps its alias through a later correction, but is lost if renamed and edited at once', async () => {
    const publish = makeSite();
    for (const title of ['Calm', 'Vote']) await publish({ 'w.json': lectureOf([runOf(title, '1')]) });
    expect((await publish({ 'w.json': lectureOf([runOf('Vote', '2')]) })).open('w--calm')).toBe('w--vote');
    const { warning } = await publish({ 'w.json': lectureOf([runOf('Other', '3')]) });
    expect(warning).toBe('the site no longer has #course=w--vote, #course=w--calm.');
  });

  it.each([
    [
      ['Same', 'Same'],
      ['Intro', 'Same'],
      ['w--intro', 'w--same-2'],
    ],
    [
      ['A', 'B'],
      ['B', 'A'],
      ['w--b-2', 'w--a-2'],
    ],
  ])('gives its address to no other part: %j becomes %j', async (before, after, expected) => {
    const publish = makeSite();
    const filesOf = (titles: readonly string[]) => ({ 'w.json': lectureOf(titles.map((title, i) => runOf(title, '', `p${i}`))) });
    const { course } = await publish(filesOf(before));
    const { open, warning } = await publish(filesOf(after));
    expect([course.lectures![0]!.parts.map(open), warning]).toEqual([expected, undefined]);
  });
});

describe('a renamed file', () => {
  it.each([
    ['a stamped run', 'json', (title: string) => runOf(title, title, 'a')],
    ['a scenario', 'txt', (title: string) => `title ${title}\n${START}`],
    ['an assignment', 'txt', (title: string) => CHALLENGE.replace('Elect', title)],
    ['a lesson', 'md', (title: string) => LESSON.replace('Majorities', title)],
    ['a stamped lecture', 'json', (title: string) => lectureOf([runOf('Part', title)], 'w')],
  ])('keeps its address: %s', async (_name, extension, write) => {
    const publish = makeSite();
    await publish({ [`old.${extension}`]: write('Old') });
    const { open, warning } = await publish({ [`new.${extension}`]: write('New') });
    expect([open('old'), warning]).toEqual(['new', undefined]);
  });

  it('of media loses only its direct link', async () => {
    const publish = makeSite();
    await publish({ 'old.pdf': '%PDF-1.7' });
    const { open, warning } = await publish({ 'new.pdf': '%PDF-1.7' });
    expect([open('old.pdf'), warning]).toEqual(['new.pdf', 'the site no longer has media/old.pdf.']);
  });

  it('leaves its address to a file that takes its name', async () => {
    const publish = makeSite();
    await publish({ 'a.json': runOf('First', '', 'a') });
    const { course, warning } = await publish({ 'b.json': runOf('First', '', 'a'), 'a.json': runOf('Second', '', 'b') });
    expect(course.items.map(({ aliases }) => aliases)).toEqual([undefined, undefined]);
    expect(warning).toBe('#course=a now opens the lecture “Second”.');
  });

  it.each([
    ['another stamp', () => ({ 'a.json': runOf('A', '', 'a') }), '#course=a'],
    ['two candidates', () => ({ 'a.json': runOf('A', ''), 'b.json': runOf('B', '') }), '#course=a, #course=b'],
  ])('is not recognized by its content with %s', async (_name, before, lost) => {
    const publish = makeSite();
    await publish(before());
    expect((await publish({ 'c.json': runOf('C', '', 'c') })).warning).toBe(`the site no longer has ${lost}.`);
  });
});

describe('a duplicate', () => {
  it('of a lecture gets its own IDs, even if it is listed before the published original', async () => {
    const publish = makeSite();
    const lecture = lectureOf([runOf('Part', '', 'p')], 'w');
    await publish({ 'a.json': lecture });
    const { documentIds } = await publish({ 'b.json': lecture, 'a.json': lecture });
    expect([documentIds['a'], documentIds['a--part'], new Set(Object.values(documentIds)).size]).toEqual(['w', 'p', 4]);
  });

  it('keeps its ID when it is renamed, and when the original is removed', async () => {
    const publish = makeSite();
    const { documentIds } = await publish({ 'a.json': runOf('A', '1', 'd'), 'b.json': runOf('B', '2', 'd') });
    expect(documentIds).toEqual({ a: 'd', b: expect.stringMatching(/^[\da-f]{28}$/) });
    const renamed = await publish({ 'c.json': runOf('C', '2', 'd') });
    expect([renamed.documentIds, renamed.warning]).toEqual([{ c: documentIds['b'] }, 'the site no longer has #course=a.']);
  });

  it('continues neither earlier file if it could be both', async () => {
    const publish = makeSite();
    const { documentIds } = await publish({ 'a.json': runOf('A', '1', 'd'), 'b.json': runOf('B', '2', 'd') });
    const next = await publish({ 'c.json': runOf('C', '3', 'd') });
    expect(Object.values(documentIds)).not.toContain(next.documentIds['c']);
    expect(next.warning).toBe('the site no longer has #course=a, #course=b.');
  });
});

it('keeps the stamp of a run that gets its title from its file', async () =>
  expect((await makeSite()({ 'a.json': runOf('', '', 'a') })).documentIds).toEqual({ a: 'a' }));

it('warns if the course’s ID or the kind at an address changes, or if the earlier course is unreadable or removed', async () => {
  const { course } = await makeSite()({ 'gap.md': LESSON });
  const { warning } = await makeSite(JSON.stringify({ ...course, id: 'ds-2027' }))({ 'gap.md': LESSON, 'gap.txt': START });
  expect(warning).toMatch(/restore the line “id ds-2027”; #course=gap now opens the lecture/);
  expect((await makeSite('{')({ 'gap.md': LESSON })).warning).toMatch(/course.json is not JSON. The earlier addresses/);
  mkdirSync(at('emptied'));
  writeFileSync(at('emptied/.synod-site'), 'course.json');
  writeFileSync(at('emptied/course.json'), JSON.stringify(course));
  expect((await runCli(['site', '--out', at('emptied')])).err).toContain('“Course material” was removed');
});

it('gives each address and document ID to one entry, and reports each lost address', { tags: ['soak'] }, async () => {
  const documentId = fc.constantFrom(undefined, 'd', 'e');
  const run = fc.tuple(fc.constantFrom('', 'A', 'A 2', 'B'), fc.constantFrom('1', '2'), documentId).map((each) => runOf(...each));
  const lecture = fc.tuple(fc.array(run, { minLength: 1, maxLength: 3 }), documentId).map((each) => lectureOf(...each));
  const files = fc.dictionary(fc.constantFrom('a.json', 'b.json', 'c-student-copy.json'), fc.oneof(run, lecture), { minKeys: 1 });
  const property = fc.asyncProperty(fc.array(files, { minLength: 3, maxLength: 3 }), async (versions) => {
    const publish = makeSite();
    let earlier: readonly string[] = [];
    for (const version of versions) {
      const { course, open, documentIds, warning } = await publish(version);
      const addresses = [...course.items, ...(course.lectures ?? [])].flatMap(({ id, aliases = [] }) => [id, ...aliases]);
      for (const ids of [addresses, Object.values(documentIds).filter(Boolean)]) expect(ids).toEqual([...new Set(ids)]);
      for (const lost of earlier.filter((address) => open(address) === undefined)) expect(warning).toMatch(new RegExp(`=${lost}[,;.]`));
      earlier = addresses;
    }
  });
  await fc.assert(property, { numRuns: 40 });
});
