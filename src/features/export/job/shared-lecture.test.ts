// Touches a run at random, shares it, and finds the lecture's steps in the reopened file, link and web page, and in the slides.
// @module-tag slow
import { toStopPosition } from '../../../core/history/step-position.ts';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { makeRandomStream, pickRandom, randomBelow, type RandomStream } from '../../../base/index.ts';
import { propertySeeds } from '../../../base/seed-testing.ts';
import { eachByTier } from '../../../base/tier-testing.ts';
import { collectBranchInputs } from '../../../core/history/run.ts';
import { drainGenerator } from '../../../core/history/searching.ts';
import { printAssignment } from '../../../core/scenario/assignment.ts';
import { listPrivateContent, toStudentTrace } from '../../../core/documents/student-copy.ts';
import { deflateText, inflateText } from '../../../core/trace/compression.ts';
import { buildStandalonePage, findEmbeddedTrace } from '../../../core/trace/standalone-page.ts';
import type { StepMarker } from '../../../core/view/board/board-frame.ts';
import { listLectureSteps } from '../../../core/view/board/sequence.ts';
import { unwrapOrReject } from '../../../runtime/host/rejected-error.ts';
import { openStory, pressNextUntil } from '../../../runtime/host/actions/story-testing.ts';
import { HostTestPage } from '../../../runtime/host/testing.ts';
import { readTraceOrThrow } from '../../../runtime/traces/open-source.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';
import { listPauses } from './lecture-pauses.ts';

const LECTURE = { scope: 'lecture' } as const;
const TEMPLATE = readFileSync('tools/build/standalone/template.html', 'utf8');

async function openCluster(settings = 'clients=0'): Promise<HostTestPage> {
  const scenario = `cluster 5 ${settings}\ntimeout n1\nrun until leader n1`;
  const page = await HostTestPage.open(undefined, { fallback: { title: 'Lecture', scenario } });
  await page.request('board', { view: 'both' });
  return page;
}

const readRun = (text: string) => readTraceOrThrow({ name: 'copy', text }).run;
const describeStep = ({ event, index, headline }: StepMarker) => `${event}.${index} ${headline}`;
const listSteps = async (page: HostTestPage) => (await page.request('shared-steps', LECTURE)).steps;
const show = (page: HostTestPage, { event, index }: StepMarker) => page.request('show-step', { to: { event, index } });

async function select(page: HostTestPage, step: StepMarker): Promise<void> {
  await show(page, step);
  const branch = page.run.branches.find(({ current }) => current)!.id;
  await page.request('put-bookmark', {
    bookmark: { branch, ...toStopPosition(step), title: 'Step', generatedTitle: true, text: '' },
  });
  await page.request('lecture', { lecture: 'bookmarks' });
}

async function touch(page: HostTestPage, stream: RandomStream): Promise<void> {
  const { id: node, status } = pickRandom(stream, page.frame.frame.nodes);
  const script = pickRandom(stream, ['send', 'crash-leader', 'gap', 'partition', 'checkpoint'] as const);
  const press = () =>
    page.request('run-script', { script }).catch((error: Error) => expect(error.message).toMatch(/leader|cut off|under way/));
  const touches = [
    press,
    press,
    () => page.request('input', { input: { kind: status === 'crashed' ? 'restart' : 'crash', node } }),
    () => page.request('undo'),
    async () => show(page, pickRandom(stream, (await page.request('shared-steps', { scope: 'branch' })).steps)),
  ];
  await pickRandom(stream, touches)();
  for (let presses = randomBelow(stream, 4); presses > 0; presses--) await page.request('show-step', { to: 'next' });
}

/** Returns the student copy as it comes out of a file, a link and a web page. */
async function shareWithStudents(page: HostTestPage): Promise<string[]> {
  const file = toStudentTrace((await page.request('shared-trace', LECTURE)).text, 'lecture');
  const linked = toStudentTrace((await page.request('shared-trace', { ...LECTURE, isForLink: true })).text, 'lecture');
  const link = unwrapOrReject(drainGenerator(inflateText(drainGenerator(deflateText(linked)), 'The link')));
  return [file, link, findEmbeddedTrace(unwrapOrReject(buildStandalonePage(TEMPLATE, { title: 'Lecture', trace: file })))];
}

async function listRecordedSteps(text: string): Promise<string[]> {
  const student = await HostTestPage.open();
  expect(await student.request('open-trace', { name: 'copy', text })).toEqual({ note: null });
  return (await student.request('steps-between', { from: 0, to: student.run.tipEvent })).map(describeStep);
}

const STARTS = [openCluster, () => openStory('story'), () => openCluster('clients=0 protocol=raft')];

eachByTier(
  it,
  { slow: STARTS.length },
  propertySeeds(90),
)('shares the listed steps, and then exactly the selection, with seed %i', async (seed) => {
  const stream = makeRandomStream(seed, 'touches');
  const page = await STARTS[seed % STARTS.length]!();
  for (let i = 0; i < 4; i++) await touch(page, stream);

  const listed = await listSteps(page);
  const { later } = page.frame.frame.board!;
  if (later.at(-1)?.kind === 'summary') expect(listed.at(-1)).toEqual(later.at(-1));
  await show(page, pickRandom(stream, listed));
  expect(await listSteps(page)).toEqual(listed);
  for (const copy of await shareWithStudents(page)) expect(await listRecordedSteps(copy)).toEqual(listed.map(describeStep));
  const whole = await page.request('shared-trace', LECTURE);
  const slides = listPauses(whole.extent, makeRunCursor(whole), 'teacher').map(({ step }) => describeStep(step!));
  expect(slides).toEqual(listLectureSteps(listed, []).map(({ step }) => describeStep(step!)));

  const picked = Array.from({ length: 3 }, () => pickRandom(stream, listed));
  for (const step of picked) await select(page, step);
  const selected = listed.filter((step) => picked.includes(step));
  const { event: end } = selected.at(-1)!;
  const before = readRun(whole.text);
  const inputs = collectBranchInputs(before, before.current).filter(({ event }) => event < end);
  for (let i = 0; i < 4; i++) await touch(page, stream);

  for (const copy of await shareWithStudents(page)) {
    const run = readRun(copy);
    expect(run.branches).toMatchObject([{ tip: end }]);
    expect(run.journal.get(run.current)!.map(({ input }) => input)).toEqual(inputs.map(({ input }) => input));
    expect(await listRecordedSteps(copy)).toEqual(expect.arrayContaining(selected.map(describeStep)));
  }
  const teacherCopy = await page.request('shared-trace', LECTURE);
  const { branches, bookmarks } = readRun(teacherCopy.text);
  expect(branches).toHaveLength(page.run.branches.length);
  const pauses = listPauses({ bookmarks }, makeRunCursor({ name: 'copy', text: toStudentTrace(teacherCopy.text) }), 'teacher');
  expect(pauses.map(({ step }) => step && describeStep(step))).toEqual(selected.map(describeStep));
});

it('shares all of Make a gap before it has been played, and leaves the open run as it is', async () => {
  const page = await openCluster();
  await page.request('run-script', { script: 'gap' });
  const saved = await page.request('save');
  const [file] = await shareWithStudents(page);
  expect(await page.request('save')).toEqual(saved);
  const steps = await listRecordedSteps(file!);
  expect(steps.join('\n')).toMatch(/loses.*crashes.*no-op/s);
  expect(steps).toEqual(expect.arrayContaining((await pressNextUntil(page)).map(describeStep)));
});

it('ends a run under load where it has been played', async () => {
  const page = await openStory('past-capacity');
  await page.request('show-step', { to: 'next' });
  expect((await page.request('shared-trace', LECTURE)).text).toBe((await page.request('save')).text);
});

it('adds no planned input to an assignment', async () => {
  const page = await openCluster();
  await page.request('run-script', { script: 'gap' });
  const text = printAssignment({ question: 'Elect n2.', goals: ['leader n2'], by: null });
  await page.request('put-bookmark', { bookmark: { branch: 1, event: 1, title: 'Task', text } });
  expect((await page.request('shared-trace', LECTURE)).text).toBe((await page.request('save')).text);
});

it('cuts a published copy only if its file stores the end, and keeps the rest on request', async () => {
  const page = await openCluster();
  await select(
    page,
    (await listSteps(page)).find(({ kind }) => kind === 'elected')!,
  );
  await page.request('run-script', { script: 'crash-leader' });
  const { text } = await page.request('save');
  expect(listPrivateContent(text)).toEqual(['later']);
  expect(toStudentTrace(text)).not.toContain('"crash"');
  expect(toStudentTrace(text)).toContain('"digest"');
  const withRest = toStudentTrace(text, 'run');
  expect(readRun(withRest).lectureEnd).toBeUndefined();
  expect(toStudentTrace(withRest)).toContain('"crash"');
});
