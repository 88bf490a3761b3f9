import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { eachByTier } from '../../base/tier-testing.ts';
import { readTrace, writeTrace } from '../../core/trace/trace-file.ts';
import { writeLectureFile } from '../../core/trace/lecture-file.ts';
import type { Run } from '../../core/history/run.ts';
import { findAssignmentInTrace } from '../../addons/classroom/homework/job/load-assignment.ts';
import {
  findByCourseId,
  listCopiedItems,
  listCourseEntries,
  listLectureParts,
  type Course,
} from '../../addons/classroom/learn/model/course.ts';
import { readTraceOrThrow } from '../../runtime/traces/open-source.ts';
import { withProgress } from '../progress-reporter.ts';
import { runCli, setUpTempFolder } from '../testing.ts';
import { selectCourseFiles } from './course-files.ts';
import { readCourse } from './read-course.ts';
import { writeSite } from './write-site.ts';
import { parseLesson } from '../../addons/classroom/lessons/model/parse-lesson.ts';
import { buildStandalonePage } from '../../core/trace/standalone-page.ts';
import { deflateText, toBase64url } from '../../core/trace/compression.ts';
import { ANSWERS_KEYWORD, EXAM_KEYWORD } from '../../runtime/pdf/pdf-info.ts';
import { PdfFile } from '../../runtime/pdf/pdf-file.ts';
import { isOldEngine, KNOWN_ENGINES } from '../../core/sim/engines.ts';
import { drainGenerator } from '../../core/history/searching.ts';
import { loadOldRuns } from '../../runtime/engines/load-old-runs.ts';

const START = 'cluster 3 exact election=lazy\ntimeout n1\nrun until leader n1\n';
const CHALLENGE = `# SECRET\ntitle Elect n3\nquestion Make n3 the leader.\ngoal leader n3\nfrom below\n${START}# SECRET\n`;
const SOLUTION = `title Week 2\n${START}timeout n3\nrun until leader n3\n`;
const LESSON = `# Majorities\n\n<!-- SECRET -->\nTwo of three. <!-- SECRET -->\n\n## One leader\n\n\`\`\`scenario\n${START}\`\`\`\n\nn1 leads.\n`;

const { at } = setUpTempFolder();

function makeFolder(files: Readonly<Record<string, string | Uint8Array>>): string {
  const folder = at(crypto.randomUUID());
  mkdirSync(folder);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** Lists all visible files, unless `course.txt` has a list. */
function makeCourse(files: Readonly<Record<string, string | Uint8Array>>): string {
  const settings = String(files['course.txt'] ?? '');
  const names = Object.keys(files).filter((name) => name !== 'course.txt' && !name.startsWith('.') && !name.includes('/'));
  const list = /publish/i.test(settings) ? [] : names.map((name) => `publish ${name}`);
  return makeFolder({ ...files, 'course.txt': [settings, ...list].join('\n') });
}

/** Discards the warnings, which the tests check through `runCli`. */
function readFolder(folder: string): ReturnType<typeof readCourse> {
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  return withProgress('test', false, (reporter) => readCourse(selectCourseFiles(folder), reporter)).finally(() => stderr.mockRestore());
}

const read = (files: Readonly<Record<string, string>>): ReturnType<typeof readCourse> => readFolder(makeCourse(files));

const record = async (scenario: string): Promise<string> => (await runCli(['run', '-'], scenario)).out;

function editTrace(text: string, edit: (run: Run) => Partial<Run>): string {
  const { run, digests } = readTraceOrThrow({ name: 'test', text });
  return writeTrace({ ...run, ...edit(run) }, digests);
}

describe('a course folder', () => {
  it('is published in order, without comments and private notes', { tags: ['slow'] }, async () => {
    const lecture = editTrace(await record(`title Lecture\n${START}`), ({ current }) => ({
      bookmarks: [{ branch: current, event: 3, title: 'Prepare', text: 'SECRET' }],
    }));
    const { course, errors } = await read({
      'course.txt': '# Spring\r\nTitle: Distributed Systems\r\nnotation ballots=2.5 names=S1\r\n',
      '01-majorities.md': LESSON,
      '02 Übung 1.txt': CHALLENGE,
      'Week 9.scenario': `# SECRET\ntitle Start\n${START}`,
      'Week 10.synod.json': lecture,
      '.DS_Store': '\0',
    });
    expect(errors).toEqual([]);
    expect(course).toMatchObject({ title: 'Distributed Systems', notation: 'names=S1 ballots=2.5' });
    expect(course.items.map(({ id, kind, title }) => `${id} ${kind} ${title}`)).toEqual([
      'majorities Lesson Majorities',
      'ubung-1 Assignment Elect n3',
      'week-9 Run Start',
      'week-10 Run Lecture',
    ]);
    expect(JSON.stringify(course)).not.toContain('SECRET');
    expect(listCopiedItems(course)[0]!.text).toMatch(/^- Engine: \d+$/m);
  });

  it('without a list is not published, and gets a list without what students must not see', { tags: ['slow'] }, async () => {
    const assignment = listCopiedItems((await read({ 'a.txt': CHALLENGE })).course)[0]!.text;
    const folder = makeFolder({
      'homework.synod.json': assignment,
      'ada.synod.json': editTrace(assignment, () => ({ author: 'Ada', notes: 'My answer' })),
      'week-2.scenario': SOLUTION,
      'week-10.txt': START,
      'week-9.md': LESSON,
      'README.md': 'Notes',
      'grades.txt': 'Name,Email,Grade\nAda,ada@example.edu,1\n',
      'backup.json': '{"format":"synod-backup"}',
      'slides.pdf': '%PDF-1.7',
      'old/lecture.scenario': START,
    });
    const { code, out, err } = await runCli(['site', folder, '--out', at('unlisted')]);
    expect([code, existsSync(at('unlisted'))]).toEqual([1, false]);
    expect(out).toBe('publish homework.synod.json\n# publish slides.pdf\npublish week-9.md\npublish week-10.txt\n');
    expect(err.match(/(?<=^Not suggested: .*[/\\])[\w.-]+: \w+ \w+ \w+/gm)).toEqual([
      'README.md: it is Markdown',
      'ada.synod.json: it contains work',
      'backup.json: it is a',
      'grades.txt: it looks like',
      'old: it is a',
      'week-2.scenario: it solves the',
    ]);
    writeFileSync(join(folder, 'course.txt'), out);
    expect(idsOf(await readFolder(folder))).toEqual(['homework', 'week-9', 'week-10']);
  });

  it.each([
    ['a file in a subfolder', 'from starts/a.scenario'],
    ['a built-in scenario', 'from world:calm'],
    ['a cluster without events', 'from below\ncluster 3'],
    ['engine 4', `engine 4\nfrom below\n${START}`],
    ['engine 3', `engine 3\nfrom below\ncluster 3\nrun until leader\n`],
  ])('publishes a challenge from %s as a run that the challenge can grade', { tags: ['slow'] }, async (_, from) => {
    const folder = makeCourse({ 'task.txt': `title Task\ngoal crashed n2\n${from}\n`, 'starts/a.scenario': START });
    const { course, errors } = await readFolder(folder);
    expect(errors).toEqual([]);
    const { text } = listCopiedItems(course)[0]!;
    const file = readTrace(text);
    expect(file.ok && findAssignmentInTrace(file.value)).toMatchObject({ title: 'Task', goals: ['crashed n2'] });
    writeFileSync(join(folder, 'ada.synod.json'), text);
    expect((await runCli(['grade', join(folder, 'task.txt'), join(folder, 'ada.synod.json')])).out).toContain('Not reached: crashed n2');
  });

  it('keeps the notation of each file, and warns if it conflicts with the course’s', async () => {
    const files = { 'course.txt': 'notation names=S1', 'a.txt': `notation names=A\n${CHALLENGE}`, 'b.scenario': 'cluster 5\nrun 1ms' };
    const { course } = await read(files);
    expect(listCopiedItems(course).map(({ text }) => readTraceOrThrow({ name: '', text }).run.notation)).toEqual(['names=A', undefined]);
    expect((await runCli(['site', makeCourse(files)])).err).toMatch(/^\S+a\.txt: warning: its own notation, names=A, .*\nThe course has/);
  });

  it('reports every invalid file, and writes nothing', async () => {
    const folder = makeCourse({
      'course.txt': 'title A\nnotation ballots=2:5\n',
      'a.md': LESSON.replace('timeout n1', 'timeout n7'),
      'b.txt': CHALLENGE.replace('goal leader', 'goal leder'),
      'c.synod.json': (await record(START)).replace(/(?<="digest":")[\da-f]{4}/, '0000'),
      'd.md': LESSON,
      'd.scenario': START,
      'd.txt': START,
      'e.md': LESSON,
    });
    const { code, err } = await runCli(['site', folder, '--out', at('none')]);
    expect([code, existsSync(at('none'))]).toEqual([1, false]);
    for (const part of [
      'course.txt, line 2: found “ballots=2:5”',
      'a.md:10: ',
      'b.txt, line 4: ',
      'c.synod.json: ',
      'same address',
      'same title',
    ])
      expect(err).toContain(part);
  });
});

const idsOf = ({ course }: { readonly course: Course }): string[] => course.items.map(({ id }) => id);
const lessonWith = (scenario: string): string => `# Week 2\n\n## Step\n\n\`\`\`scenario\n${scenario}\`\`\`\n\nText.\n`;
const NOTES = '# Marks\n\nFor the staff.\n\n## Results\n\nAda has 2 points.\n';

describe('a lecture with several parts', () => {
  const lectureOf = (...parts: string[]): string => writeLectureFile({ title: 'Failover', parts });

  it('has one address, and a student copy of each part', async () => {
    const noted = editTrace(await record(`title Election\n${START}`), ({ current }) => ({
      bookmarks: [{ branch: current, event: 3, title: 'Prepare', text: 'SECRET' }],
    }));
    const { course, errors } = await read({
      'intro.md': LESSON,
      '02-week-3-student-copy.synod-lecture.json': lectureOf(noted, await record(SOLUTION), noted),
      'slides.pdf': '%PDF-1.7',
    });
    expect(errors).toEqual([]);
    expect(listCourseEntries(course).map(({ id, title }) => `${id} ${title}`)).toEqual([
      'intro Majorities',
      'week-3 Failover',
      'slides.pdf Slides',
    ]);
    expect(listLectureParts(course, course.lectures![0]!).map(({ id, title }) => `${id} ${title}`)).toEqual([
      'week-3--election Election',
      'week-3--week-2 Week 2',
      'week-3--election-2 Election',
    ]);
    expect(JSON.stringify(course)).not.toContain('SECRET');
  });

  it('is refused if a part is damaged, is an assignment, or solves one', { tags: ['slow'] }, async () => {
    const [start, assignment] = [await record(START), listCopiedItems((await read({ 'a.txt': CHALLENGE })).course)[0]!.text];
    const { errors } = await read({
      'homework.txt': CHALLENGE,
      'damaged.synod-lecture.json': lectureOf(start, start.slice(0, 200)),
      'task.synod-lecture.json': lectureOf(start, assignment),
      'solution.synod-lecture.json': lectureOf(start, await record(SOLUTION)),
    });
    expect(errors.toSorted()).toEqual([
      expect.stringMatching(/damaged\.synod-lecture\.json, part 2/),
      expect.stringContaining('it solves the assignment “Elect n3”'),
      expect.stringContaining('its part 2 is an assignment'),
    ]);
  });
});

describe('the list in course.txt', () => {
  it('selects the files and their order, and the others are named but not read', { tags: ['slow'] }, async () => {
    const folder = makeCourse({
      'course.txt': `publish z #1.txt\r\nPublish: "Übung 1.txt"\npublish .\\week 1\\01-a.md\npublish ${'é'.normalize('NFD')}.txt`,
      'z #1.txt': START,
      ['Übung 1.txt'.normalize('NFD')]: CHALLENGE,
      'é.txt': START,
      'week 1/01-a.md': LESSON,
      'week 1/b.md': LESSON,
      'broken.synod': '\0',
    });
    const reading = await readFolder(folder);
    expect([reading.errors, idsOf(reading)]).toEqual([[], ['z-1', 'ubung-1', 'a', 'e']]);
    expect((await runCli(['site', folder])).err.match(/[\w.]+(?=: course.txt does not list)/g)).toEqual(['broken.synod', 'b.md']);
  });

  it.each([
    ['publish lectrue.txt', 'perhaps you mean “lecture.txt”'],
    ['publish Lecture.txt', 'perhaps you mean “lecture.txt”'],
    ['publish lecture', 'perhaps you mean “lecture.txt”'],
    ['publish *.md', 'has no “*.md”'],
    ['id my course', 'expected an ID such as'],
    ['publsh lecture.txt', 'expected id, title, notation or publish'],
    ['publish', 'followed by its value'],
    ['publish lecture.txt\npublish ./lecture.txt', 'already listed on line 1'],
    ['publish old/../../lecture.txt', 'inside the course folder'],
    ['publish /lecture.txt', 'inside the course folder'],
    ['publish C:\\lecture.txt', 'inside the course folder'],
    ['publish old', 'is a folder'],
    ['publish course.txt', 'cannot list itself'],
    ['publish old/exam.pdf', 'does not have the format that its extension .pdf names'],
    ['publish slides.zip', 'Other files must be one of .pdf, '],
  ])('rejects %j', async (list, message) => {
    const { errors } = await readFolder(makeFolder({ 'course.txt': list, 'lecture.txt': START, 'old/exam.pdf': 'Text', 'slides.zip': '' }));
    expect(errors).toEqual([expect.stringContaining(message)]);
  });

  it('is empty when its last entry is commented out, and missing if a comment only starts with “publish”', async () => {
    const check = (comment: string): ReturnType<typeof runCli> => runCli(['site', makeFolder({ 'course.txt': comment, 'a.txt': START })]);
    expect(await check('# publish a.txt')).toMatchObject({ code: 0, out: '' });
    expect(await check('# publish on Monday')).toMatchObject({ code: 1, out: 'publish a.txt\n' });
  });

  it('is trusted, whatever the name or title of a file', async () => {
    const folder = makeCourse({ 'answers-key.md': LESSON.replace('Majorities', 'Solution to Homework 1') });
    expect(await runCli(['site', folder])).toEqual({
      code: 0,
      out: expect.stringContaining('#course=answers-key'),
      err: expect.not.stringContaining('warning'),
    });
  });

  it('publishes a solution only with publish-solution, and never a student’s work', async () => {
    const assignment = listCopiedItems((await read({ 'a.txt': CHALLENGE })).course)[0]!.text;
    const files = { 'a.txt': CHALLENGE, 'b.txt': SOLUTION, 'c.synod': editTrace(assignment, () => ({ author: 'Ada' })) };
    const readWith = (line: string): ReturnType<typeof read> => read({ ...files, 'course.txt': `${line}\npublish a.txt` });
    expect((await readWith('publish b.txt')).errors).toEqual([expect.stringContaining('it solves the assignment')]);
    expect(idsOf(await readWith('publish-solution b.txt'))).toEqual(['b', 'a']);
    expect((await readWith('publish-solution c.synod')).errors).toEqual([expect.stringContaining('contains work on an assignment')]);
  });
});

describe('a solution', () => {
  const ACTIONS = 'crash n1\nrun 500ms\ntimeout n3\nrun until leader n3\n';
  /** Undoes the upgrade of a run whose events are the same on the current engine. */
  const asSavedBy = (engine: number, trace: string): string =>
    editTrace(trace, ({ header }) => ({ header: { ...header, config: { ...header.config, engine } } }));

  eachByTier(
    it,
    { quick: 1, slow: 'all' },
    KNOWN_ENGINES,
  )('is recognized on engine %i, as a scenario, a saved run and a lesson', async (engine) => {
    const start = `engine ${engine}\n${START}`;
    const reading = await read({
      'a.txt': start + ACTIONS,
      'b.synod': asSavedBy(engine, await record(start + ACTIONS)),
      'c.md': `${lessonWith(start)}\n## Act\n\n~~~scenario\n${ACTIONS}~~~\n\n## Another run\n\n~~~scenario\n${start}~~~\n`,
      'lecture.md': lessonWith(start),
      'task.txt': CHALLENGE,
    });
    expect(idsOf(reading)).toEqual(['lecture', 'task']);
    expect(reading.errors).toEqual(Array(3).fill(expect.stringContaining('it solves the assignment')));
  });

  eachByTier(
    it,
    { quick: 1, slow: 'all' },
    KNOWN_ENGINES.filter(isOldEngine),
  )('is recognized after it has moved from engine %i to the current one', async (engine) => {
    const { moveRun } = await loadOldRuns();
    const text = asSavedBy(engine, await record(`engine ${engine}\n${START}${ACTIONS}`));
    const { run, digests } = drainGenerator(moveRun(readTraceOrThrow({ name: '', text }).run)).file;
    const { errors } = await read({ 'a.synod': writeTrace(run, digests), 'task.txt': CHALLENGE });
    expect(errors).toEqual([expect.stringMatching(/a.synod is listed .* it solves the assignment/)]);
  });

  it.each([
    ['engine 3', 3],
    ['engine 5', 5],
    ['variants on', 7],
    ['allow nothing', 7],
  ])('is recognized for a saved assignment with “%s”', async (line, engine) => {
    const assignment = listCopiedItems((await read({ 'a.txt': CHALLENGE.replace('from below', `${line}\nfrom below`) })).course)[0]!.text;
    const { errors } = await read({ 'a.synod': asSavedBy(engine, assignment), 'b.md': lessonWith(START + ACTIONS) });
    expect(errors).toEqual([expect.stringMatching(/b.md is listed .* it solves the assignment/)]);
  });

  it('is recognized if the start has other events on the current engine', { tags: ['slow'] }, async () => {
    const cluster = 'cluster 5 quorum1=4 quorum2=2\ntimeout n1\nrun 1s\ncrash n4\ncrash n5\nrun 1s\ntransfer to n2\nrun 1s\n';
    const start = `${cluster}restart n4\nrestart n5\nrun until leader\ncommand p=1\nrun 500ms\n`;
    const solution = `${start}crash n3\nrun 10ms\n`;
    const old = await record(`engine 4\n${solution}`);
    const continued = (await runCli(['move', '-'], old)).out;
    const publishedOf = async (files: Record<string, string>): Promise<unknown> => idsOf(await read(files));
    const challenge = `goal crashed n3\nfrom below\n${start}`;
    expect(await publishedOf({ 'task.txt': challenge, 'a.synod': old })).toEqual(['task']);
    const files = { 'task.txt': `engine 4\n${challenge}`, 'a.synod': old, 'b.synod': continued, 'c.txt': solution, 'start.txt': start };
    expect(await publishedOf(files)).toEqual(['task', 'start']);
  });
});

describe('Markdown in a folder without a list', () => {
  it.each([
    ['notes', NOTES, 'without a scenario'],
    ['notes without headings', 'Remember the exam.', 'without a scenario'],
    ['notes with a checklist', `---\nlang: en\n---\n${NOTES}\n- [x] Ada\n- Done: marking\n- Goal: finish soon\n`, 'without a scenario'],
    ['an exam', `${NOTES}\n### Question: How many?\n\nTwo.\n\n~~~\n~~~\n`, 'without a scenario'],
    ['a draft', `---\ndraft: true\n---\n${LESSON}`, 'a draft'],
    ['a draft with errors', `---\ntitle: a: b\nDraft: "yes" # for now\n---\n${lessonWith('crash n77\n')}`, 'a draft'],
    ['a draft in TOML', `+++\ndraft = true\n+++\n${LESSON}`, 'a draft'],
    ['an unpublished page', `---\npublished: false\n---\n${LESSON}`, 'a draft'],
  ])('is not suggested if it is %s', async (_, text, reason) => {
    expect(await runCli(['site', makeFolder({ 'a.md': text })])).toEqual({ code: 1, out: '', err: expect.stringContaining(reason) });
  });

  it.each([
    ['a question', `${NOTES}\n### Question: How many?\n\n- [ ] One\n- [x] Two\n  > Right.\n`],
    ['a field', NOTES.replace('## ', '- Engine: 6\n\n## ')],
    ['a scenario without a language', LESSON.replace('```scenario', '```')],
  ])('is suggested if it has %s', async (_, text) => {
    expect((await runCli(['site', makeFolder({ 'a.md': text })])).out).toBe('publish a.md\n');
  });
});

describe('a listed lesson', () => {
  it.each([
    ['%% Bob copied this %%', true],
    ['%%\n\nBob copied this\n\n%%', true],
    ['- An item %%Bob%%', true],
    ['<!– Bob copied this –>', true],
    ['<!-- %% Bob copied this %% -->', false],
    ['Write `%%` or `<!-- -->`, and n1 --> n2.', false],
    ['~~~mermaid\n%% Code\n~~~', false],
  ])('with %j stops the site, its web page and its handout: %s', async (note, stops) => {
    const text = `${LESSON}\n${note}\n`;
    expect((await read({ 'a.md': text })).errors).toEqual(stops ? [expect.stringContaining('students would see the note')] : []);
    expect(idsOf(await read({ 'course.txt': 'publish-solution a.md', 'a.md': text }))).toEqual(['a']);
    for (const command of stops ? ['export - --format html', 'handout worksheet -'] : [])
      expect(await runCli(command.split(' '), text)).toMatchObject({ code: 3, out: '' });
  });

  it('stops the site if its front matter marks it as a draft', async () => {
    expect((await read({ 'a.md': `---\ndraft: true\n---\n${LESSON}` })).errors).toEqual([expect.stringContaining('a draft')]);
  });

  it.each(['\n', '\r\n'])('loses its scenario comments and unused front matter, and nothing else (%j)', async (newline) => {
    const fields = 'title: \'One: "two"\'\nengine: 5\nbuilds_on: [gaps, race]';
    const body = (scenario: string): string => `${lessonWith(scenario).replace('# Week 2', '')}\n~~~text\n# Shown\nls\n~~~\n`;
    const source = `---\n# SECRET\ndraft: false\nnotes: |\n  SECRET\n${fields} # SECRET\n---\n${body(`\n# SECRET\n${START}  # SECRET\n`)}`;
    const { text } = listCopiedItems((await read({ 'a.md': source.replaceAll('\n', newline) })).course)[0]!;
    expect(text).not.toContain('SECRET');
    expect(parseLesson(text).lesson).toEqual(parseLesson(`---\n${fields}\n---\n${body(START)}`).lesson);
  });
});

describe('names', () => {
  it('give a title to an item that has none, and keep their numbers if they collide', async () => {
    const untitled = CHALLENGE.replace('title Elect n3\n', '');
    const { course, errors } = await read({ '01-lecture.txt': START, '02-lecture.txt': START, 'hw_1.txt': untitled });
    expect(errors).toEqual([]);
    expect(course.items.map(({ id, title }) => `${id}: ${title}`)).toEqual(['lecture: 01 lecture', '02-lecture: 02 lecture', 'hw-1: Hw 1']);
  });

  it.each(KNOWN_ENGINES)('become the title in a trace of engine %i, which still verifies', async (engine) => {
    const { text } = listCopiedItems((await read({ 'week-1.txt': `engine ${engine}\ncluster 3\nrun until leader\n` })).course)[0]!;
    expect(await read({ 'other.json': text })).toMatchObject({ errors: [], course: { items: [{ title: 'Week 1' }] } });
  });

  it.each(['강의', 'Übung', 'ガイド'])('open as typed: %s', async (name) => {
    const { items } = (await read({ [`${name}.txt`]: START })).course;
    expect(findByCourseId(items, name)?.title).toBe(name);
  });
});

describe('media files', () => {
  const TEMPLATE = '<html><title></title><script type="application/x-ndjson" id="synod-run"></script>';
  const toPage = (trace: string, fragment = ''): string => {
    const page = buildStandalonePage(TEMPLATE, { title: 'A', trace, fragment });
    return page.ok ? page.value : page.error;
  };
  /** Returns the reason why the site stops, or null. Also checks that `publish-solution` publishes the file. */
  async function findRefusal(name: string, content: string | Uint8Array): Promise<string | null> {
    const readWith = (keyword: string): ReturnType<typeof readCourse> =>
      readFolder(makeFolder({ 'course.txt': `publish hw.txt\n${keyword} ${name}`, 'hw.txt': CHALLENGE, [name]: content }));
    expect([...(await readWith('publish-solution')).mediaFiles.keys()]).toEqual([`media/${name}`]);
    return (await readWith('publish')).errors[0] ?? null;
  }

  it('are published only if listed, in their place, and with the extension in their address', async () => {
    const list = 'publish a.SVG\npublish a.txt\npublish a.gif';
    const { course, mediaFiles } = await read({
      'course.txt': list,
      'a.SVG': '<svg/>',
      'a.txt': START,
      'a.gif': 'GIF89a',
      'b.svg': '<svg/>',
    });
    expect(listCourseEntries(course).map(({ id }) => id)).toEqual(['a.svg', 'a', 'a.gif']);
    expect([...mediaFiles.keys()]).toEqual(['media/a.svg', 'media/a.gif']);
  });

  it.each([
    ['Failover', ANSWERS_KEYWORD, expect.stringContaining('slides with answers')],
    ['Prüfung (1): answer key', null, expect.stringContaining('answer key')],
    ['Prüfung (1)', EXAM_KEYWORD, null],
    ['Failover', null, null],
  ])('checks a PDF titled %s, with the keyword %s', async (title, keyword, refusal) => {
    const font = readFileSync('node_modules/dejavu-fonts-ttf/ttf/DejaVuSansMono.ttf');
    const pdf = await new PdfFile(title, { regular: font, bold: font, mono: font }, keyword).finish();
    expect(await findRefusal('a.pdf', new Uint8Array(await pdf.arrayBuffer()))).toEqual(refusal);
  });

  it('tells the teacher’s handout from the students’', { tags: ['slow'] }, async () => {
    const handout = async (kind: string): Promise<string> => (await runCli(['handout', kind, 'leader-dies'])).out;
    expect(await findRefusal('a.html', await handout('notes'))).toContain('a handout for the teacher');
    expect(await findRefusal('a.html', await handout('worksheet'))).toBeNull();
  });

  it('checks each run in a web page for notes and solutions', async () => {
    const trace = await record(START);
    const withNote = (text: string): string =>
      editTrace(trace, ({ current }) => ({ bookmarks: [{ branch: current, event: 3, title: '1 < 2', text }] }));
    expect(await findRefusal('a.html', toPage(withNote('')))).toBeNull();
    expect(await findRefusal('a.html', toPage(withNote('SECRET')))).toContain('it contains private notes');
    expect(await findRefusal('a.html', toPage(await record(SOLUTION)))).toContain('it solves the assignment');
    const withPart = (part: string): string => toPage(writeLectureFile({ title: 'A', parts: [trace, part] }));
    expect(await findRefusal('a.html', withPart(withNote('')))).toBeNull();
    expect(await findRefusal('a.html', withPart(withNote('SECRET')))).toContain('it contains private notes');
    expect(await findRefusal('a.html', withPart(await record(SOLUTION)))).toContain('it solves the assignment');
  });

  it('checks the lesson in a web page for comments and solutions', async () => {
    const check = (lesson: string): Promise<string | null> =>
      findRefusal('a.html', toPage('', `#notation=names%3DS1&lesson-text=${toBase64url(drainGenerator(deflateText(lesson)))}`));
    expect(await check(lessonWith(START))).toBeNull();
    expect(await check(LESSON)).toContain('hidden text of its lesson');
    expect(await check(`${lessonWith(START)}\n%% Bob %%\n`)).toContain('students would see the note');
    expect(await check(lessonWith(SOLUTION))).toContain('it solves the assignment');
  });
});

describe('the site', () => {
  const APP = { 'index.html': '<html><head></head>', 'offline.js': 'const PAGE = "<html><head></head>";', 'assets/a.js': 'a' };
  const COURSE: Course = { title: '"A" <b> $& \\', notation: 'names=S1', items: [] };

  it('announces the course in the page and in its offline copy', () => {
    const out = at('announced');
    writeSite(makeFolder(APP), COURSE, out);
    const page = readFileSync(join(out, 'index.html'), 'utf8');
    expect(page).toBe('<html><head><meta name="synod-course" content="&quot;A&quot; &lt;b&gt; $&amp; \\" data-notation="names=S1"></head>');
    expect(readFileSync(join(out, 'offline.js'), 'utf8')).toBe(`const PAGE = ${JSON.stringify(page)};`);
  });

  it('replaces and deletes only its own files', () => {
    const out = makeFolder({ '.git/HEAD': 'main' });
    const outside = join(makeFolder({ 'mine.txt': '' }), 'mine.txt');
    writeSite(makeFolder(APP), COURSE, out);
    writeFileSync(join(out, 'CNAME'), 'example.edu');
    writeFileSync(join(out, '.synod-site'), `\n${outside}`, { flag: 'a' });
    writeSite(makeFolder({ 'index.html': '', 'assets/b.js': 'b' }), null, out);
    const names = readdirSync(out, { recursive: true, encoding: 'utf8' }).sort();
    expect(names).toEqual(['.git', '.git/HEAD', '.synod-site', 'CNAME', 'assets', 'assets/b.js', 'index.html']);
    expect(existsSync(outside)).toBe(true);
    writeFileSync(join(out, 'course.json'), 'mine');
    expect(() => writeSite(makeFolder(APP), COURSE, out)).toThrow('course.json would be replaced');
  });

  it('refuses an unrelated folder, a file, and a folder that contains the course', async () => {
    const folder = makeFolder({ 'index.html': 'My home page', 'course/a.scenario': START });
    const site = (...args: string[]): Promise<unknown> => runCli(['site', ...args]).then(({ code, err }) => `${code} ${err}`);
    expect(await site('--out', folder)).toMatch(/^3 .* has files that Synod did not write/);
    expect(await site('--out', join(folder, 'index.html'))).toMatch(/^3 .* is a file/);
    expect(await site(join(folder, 'course'), '--out', folder)).toMatch(/^2 The course .* is inside/);
    expect(await site(join(folder, 'missing'))).toMatch(/^3 .* is not a folder/);
    expect(await site()).toMatch(/^2 site needs --out/);
    expect(readFileSync(join(folder, 'index.html'), 'utf8')).toBe('My home page');
  });
});

it.each([
  ['notation names=S1', LESSON, true],
  ['notation ballots=2.5', LESSON, false],
  ['notation names=S1', LESSON.replace('n1 leads', 'S1 leads'), false],
])('warns of a text whose node names differ from the board’s: %s (%#)', async (notation, lesson, warns) => {
  const folder = makeFolder({ 'course.txt': `${notation}\npublish a.md\n`, 'a.md': lesson });
  const { err } = await runCli(['site', folder]);
  expect(err.includes('its text says n1, but the board shows S1')).toBe(warns);
});
