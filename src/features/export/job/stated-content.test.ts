// Compares what Share and the export dialog say about a lecture with the link, the slides and the lesson that are made from it.
// @module-tag slow
import { strFromU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { listWorksheetQuestions } from '../../../addons/classroom/handouts/model/worksheet.ts';
import { blocksToPlainText } from '../../../core/markdown/markup.ts';
import { parseLesson } from '../../../addons/classroom/lessons/model/parse-lesson.ts';
import { scenarioUpToLessonStop } from '../../../addons/classroom/lessons/model/stop-scenario.ts';
import { eachByTier } from '../../../base/tier-testing.ts';
import { findLecture } from '../../../core/history/lecture.ts';
import { loadAndSetUpScenario } from '../../../core/scenario/open-scenario.ts';
import { toStudentTrace, type Audience } from '../../../core/documents/student-copy.ts';
import { SCRIPT_IDS, type ScriptId } from '../../../core/sim/script-mark.ts';
import { FOUR_PHASES } from '../../../core/steps/load/load-testing.ts';
import { describeLectureCounts, type StepRange } from '../../../core/view/board/shared-steps.ts';
import type { StepPosition } from '../../../core/view/board/step.ts';
import { pressNextUntil } from '../../../runtime/host/actions/story-testing.ts';
import { unwrapOrReject } from '../../../runtime/host/rejected-error.ts';
import { HostTestPage } from '../../../runtime/host/testing.ts';
import { readTraceOrThrow } from '../../../runtime/traces/open-source.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';
import { makeStepBookmark } from '../../bookmarks/model/edit-bookmark.ts';
import { describeSlides, planExport } from '../model/export-plan.ts';
import { findDefaultRange, findRangeWithoutAnswers, listRangeBounds, type RangeSource } from '../model/step-range.ts';
import { listPauses } from './lecture-pauses.ts';
import { traceToLessonText } from './lesson.ts';
import { exportLectureSlides } from './slides-job.ts';

const LEADER = 'cluster 3 clients=0\ntimeout n1\nrun until leader n1';
const WRITES = [1, 2, 3].map((n) => `command x=${n} to n1\nrun until acknowledged ${n}`).join('\n');
const RUNS = {
  'routine writes': `${LEADER}\n${WRITES}`,
  'heavy load': FOUR_PHASES,
  'one value': 'cluster 3 one-value=yes proposers=2\npropose n4 tea\nrun 15ms\npropose n5 milk\nrun 100ms',
  Raft: `cluster 3 clients=0 protocol=raft\ntimeout n1\nrun until leader n1\n${WRITES}\ncrash n1\nrun until leader`,
};
const answers = ['This', 'That'].map((text, i) => ({ text, right: i === 0 }));
const QUESTION = { ask: 'Which?', answers, why: 'THE REASON' };
const QUESTION_INDEX = 4;

type Lecture = RangeSource & { readonly name: string; readonly text: string; readonly page: HostTestPage };

const positionOf = ({ event, index }: StepPosition): string => `${event}.${index}`;

async function readLecture(page: HostTestPage): Promise<Lecture> {
  const { name, text, extent } = await page.request('shared-trace', { scope: 'lecture' });
  const { stops } = findLecture(readTraceOrThrow({ name, text }).run);
  return { ...(await page.request('shared-steps', { scope: 'lecture' })), name, text, extent, stops, page, shownEvent: 0 };
}

async function openWithQuestion(scenario: string, script?: ScriptId): Promise<Lecture> {
  const page = await HostTestPage.open(undefined, { fallback: { title: 'Lecture', scenario } });
  await page.request('board', { view: 'both' });
  if (script !== undefined) await page.request('run-script', { script });
  const { event, index } = listRangeBounds(await readLecture(page), 'steps')[QUESTION_INDEX]!;
  const bookmark = {
    branch: 1,
    event,
    step: index,
    title: 'Asked',
    generatedTitle: true as const,
    text: 'PRIVATE NOTE',
    question: QUESTION,
  };
  await page.request('put-bookmark', { bookmark });
  return readLecture(page);
}

async function exportSlides(lecture: Lecture, range: StepRange, audience: Audience): Promise<string[]> {
  const job = { kind: 'slides', as: 'svg', theme: 'light', source: { ...range, stops: lecture.stops }, audience } as const;
  const { file } = await exportLectureSlides(job, '', makeRunCursor(lecture), () => undefined);
  return Object.values(unzipSync(new Uint8Array(await file.arrayBuffer()))).map((bytes) => strFromU8(bytes));
}

eachByTier(
  it,
  { slow: 1 },
  Object.keys(RUNS) as (keyof typeof RUNS)[],
)('lists, counts and exports the same steps of %s', async (name) => {
  const lecture = await openWithQuestion(RUNS[name]);
  const bounds = listRangeBounds(lecture, 'steps');
  expect(lecture.extent).toMatchObject({ stepCount: bounds.length, questionCount: 1 });
  expect(bounds.at(-1)).toMatchObject({ ...lecture.extent.last, number: bounds.length });

  for (const range of [findDefaultRange(lecture, 'steps'), { first: bounds[2]!, last: bounds.at(-3)! }]) {
    for (const audience of ['teacher', 'students'] as const) {
      const pauses = listPauses({ ...range, stops: lecture.stops }, makeRunCursor(lecture), audience);
      expect(pauses.map(positionOf)).toEqual(planExport(lecture, range).items.map(positionOf));
    }
    const lesson = parseLesson(traceToLessonText(lecture, range)).lesson!;
    expect(lesson.stops).toHaveLength(planExport(lecture, range).items.length);
    const end = unwrapOrReject(loadAndSetUpScenario(scenarioUpToLessonStop(lesson, lesson.stops.length - 1)));
    expect(end.startEvent).toBe(range.last.event);
  }
  expect(planExport(lecture, lecture.extent).items.map(positionOf)).toEqual(bounds.map(positionOf));
});

async function expectSameStepsInCopies(lecture: Lecture): Promise<void> {
  const listed = listRangeBounds(lecture, 'steps').map(positionOf);
  for (const text of [lecture.text, toStudentTrace(lecture.text, 'lecture')]) {
    const copy = { name: 'copy', text };
    expect(listPauses({ ...lecture.extent, stops: lecture.stops }, makeRunCursor(copy), 'teacher').map(positionOf)).toEqual(listed);
    const student = await HostTestPage.open();
    await student.request('open-trace', copy);
    expect(listRangeBounds(await readLecture(student), 'steps').map(positionOf)).toEqual(listed);
  }
}

// A write has more steps if the user has sent it by hand, so a copy must tell it from those of an action and of the scenario.
eachByTier(
  it,
  { slow: (script) => script === 'gap' },
  SCRIPT_IDS,
)('a copy of the action %s has the steps of the open run', async (script) => {
  await expectSameStepsInCopies(await openWithQuestion(LEADER.replace('cluster 3', 'cluster 5'), script));
});

it('a copy of a branch that forks within the scenario has the steps of the open run', async () => {
  const { page, steps } = await openWithQuestion(RUNS['routine writes']);
  const { event, index } = steps.find(({ kind }) => kind === 'answered')!;
  await page.request('show-step', { to: { event, index } });
  await page.request('run-script', { script: 'send' });
  await expectSameStepsInCopies(await readLecture(page));
});

it('states the slides and the answers that a deck has, and the steps that Next shows in a link', async () => {
  const lecture = await openWithQuestion(RUNS['routine writes']);
  const { extent } = lecture;
  const student = await HostTestPage.open();
  await student.request('open-trace', { name: 'copy', text: toStudentTrace(lecture.text) });
  await student.request('board', { view: 'both' });
  await student.request('show-step', { to: { event: 0, index: 0 } });
  const stepCount = 1 + (await pressNextUntil(student)).length;
  expect(describeLectureCounts(extent)).toBe(`${stepCount} steps. Includes the answer to 1 question.`);

  const withAnswers = await exportSlides(lecture, extent, 'teacher');
  expect(describeSlides(planExport(lecture, extent), 'teacher')).toBe(
    `${withAnswers.length} slides from ${stepCount} steps. Includes the answer to 1 question.`,
  );
  expect(withAnswers.findIndex((slide) => slide.includes(QUESTION.why))).toBe(QUESTION_INDEX + 1);

  const range = findRangeWithoutAnswers(lecture, 'steps');
  const withoutAnswers = await exportSlides(lecture, range, 'students');
  expect(withoutAnswers).toHaveLength(QUESTION_INDEX + 1);
  expect(describeSlides(planExport(lecture, range), 'students')).toBe('5 slides from 5 steps. Leaves out the answer to 1 question.');
  expect(withoutAnswers.join('')).not.toContain(QUESTION.why);
  expect([...withAnswers, ...withoutAnswers].join('')).not.toContain('PRIVATE NOTE');
});

it('ends an export by events before the first question, whose answer the board would show', async () => {
  const lecture = await openWithQuestion(RUNS['routine writes']);
  const { first, last } = findRangeWithoutAnswers(lecture, 'events');
  expect([first.event, last.event < lecture.stops[0]!.event, last.event > 0]).toEqual([lecture.extent.first.event, true, true]);
});

it('counts only the selected steps if the lecture skips the others', async () => {
  const { page } = await openWithQuestion(RUNS['routine writes']);
  await page.request('lecture', { lecture: 'bookmarks' });
  const lecture = await readLecture(page);
  expect(lecture.extent).toMatchObject({ stepCount: 1, last: { caption: expect.stringMatching(/^Question: \w/) as string } });
  expect(describeSlides(planExport(lecture, null), 'teacher')).toBe('2 slides from 1 step. Includes the answer to 1 question.');
  expect(parseLesson(traceToLessonText(lecture)).lesson!.stops).toHaveLength(1);
});

it('prints only the teacher’s captions, the faults and the elections before a handout’s first question', async () => {
  const scenario = `${LEADER}\ncommand x=1\nrun 50ms\ncrash n1\ntimeout n2\nrun 50ms`;
  const page = await HostTestPage.open(undefined, { fallback: { title: 'Lecture', scenario } });
  const { steps } = await readLecture(page);
  const [proposal, election] = [steps.find(({ kind }) => kind === 'propose')!, steps.findLast(({ kind }) => kind === 'elected')!];
  await page.request('show-step', { to: { event: election.event, index: election.index } });
  await page.request('put-bookmark', { bookmark: { ...makeStepBookmark(1, election), question: QUESTION } });
  await page.request('put-bookmark', {
    bookmark: { branch: 1, event: proposal.event, step: proposal.index, title: '# My *caption*', text: '' },
  });
  const lecture = await readLecture(page);
  const [printed] = listWorksheetQuestions(parseLesson(traceToLessonText(lecture, lecture.extent)).lesson!);
  const captionOf = (kind: string): string => steps.find((step) => step.kind === kind)!.headline;
  expect(printed!.text.map(blocksToPlainText)).toEqual([`${captionOf('elected')} # My *caption* ${captionOf('crash')}`]);
});

it('states no number for a range beyond the listed steps of a long run', async () => {
  const lecture = await openWithQuestion(RUNS['routine writes']);
  const partial = { ...lecture, steps: lecture.steps.slice(2, -2), isPartial: true };
  expect(describeSlides(planExport(partial, lecture.extent), 'teacher')).toBe('Includes the answer to 1 question.');
  expect(planExport(partial, findDefaultRange(partial, 'steps')).isComplete).toBe(true);
});
