// @module-tag slow
// A stored stop keeps its event, caption and question in every export, even if its step has changed. `src/app/stored-lectures.test.tsx`
// checks the page.
import { strFromU8, unzipSync } from 'fflate';
import { beforeAll, describe, expect, it } from 'vitest';
import { listPauses, seekToPause } from './lecture-pauses.ts';
import { traceToLessonText } from './lesson.ts';
import { exportLectureSlides } from './slides-job.ts';
import { lessonToBookmarks } from '../../../addons/classroom/lessons/model/lesson-to-bookmarks.ts';
import { drainGenerator } from '../../../core/history/searching.ts';
import { parseLesson } from '../../../addons/classroom/lessons/model/parse-lesson.ts';
import { loadRuleSandbox } from '../../../runtime/sandbox/load-sandbox.ts';
import { readTraceOrThrow } from '../../../runtime/traces/open-source.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';
import { makeStaleLecture, RELEASED_LECTURES, type RecordedStep } from './stored-lectures-testing.ts';
import { positionOf, type StepPosition } from '../../../core/view/board/step.ts';
import type { Bookmark } from '../../../core/history/run-annotations.ts';

const STALE_LECTURE = makeStaleLecture();
const ignoreProgress = (): void => undefined;

/** CI reads every lecture, and exports one of each mode. */
const EXPORTED_IN_CI = ['one-phase of 0.5.0', 'story of 0.3.0', 'raft-failover of 0.5.0', 'code-log of 0.5.0'];

beforeAll(loadRuleSandbox);

describe.each([...RELEASED_LECTURES, STALE_LECTURE])('$name', ({ name, trace, lesson, lessonEvents, bookmarks: stored }) => {
  const file = { name, text: trace };
  const exportTags = [...EXPORTED_IN_CI, STALE_LECTURE.name].includes(name) ? [] : ['soak'];

  it('has a slide for each stop and each answer', { tags: exportTags }, async () => {
    const { bookmarks } = readTraceOrThrow(file).run;
    const job = { kind: 'slides', as: 'svg', theme: 'light', source: { bookmarks }, audience: 'teacher' } as const;
    const { file: zip } = await exportLectureSlides(job, '', makeRunCursor(file), ignoreProgress);
    const slides = Object.values(unzipSync(new Uint8Array(await zip.arrayBuffer()))).map((bytes) => strFromU8(bytes));
    const expected = stored.flatMap(({ generatedTitle, title, explanation, question }) =>
      question === undefined ? [generatedTitle ? [] : [title, explanation!]] : [question.ask, question.why].map((text) => [title, text]),
    );
    expect(slides.map((slide, i) => expected[i]?.filter((text) => slide.includes(text)))).toEqual(expected);
  });

  it('pauses at each stop in slides or a video of all steps', () => {
    const cursor = makeRunCursor(file);
    const pauses = listPauses(
      { first: { event: 0, index: 0 }, last: { event: cursor.end, index: Infinity }, stops: readTraceOrThrow(file).run.bookmarks },
      cursor,
      'teacher',
    );
    expect(pauses.flatMap(({ event, stop }) => (stop === null ? [] : { ...stop, event }))).toMatchObject(stored);
  });

  it('keeps its stops in the stored lesson and in a new one, also when they are presented', () => {
    const expected = stored.map(({ event, step, title, generatedTitle, question }) => ({
      event,
      step,
      ...(!generatedTitle && { title }),
      ...(question && { question: { ask: question.ask } }),
    }));
    const present = (text: string): unknown => drainGenerator(lessonToBookmarks(parseLesson(text).lesson!, 0)).bookmarks;
    expect(present(lesson)).toMatchObject(expected.map((stop, i) => ({ ...stop, event: lessonEvents[i] })));
    expect(present(traceToLessonText(file))).toMatchObject(expected);
  });
});

describe('a stop whose step is missing', () => {
  const file = { name: STALE_LECTURE.name, text: STALE_LECTURE.trace };
  const { bookmarks } = readTraceOrThrow(file).run;

  it('shows the state of its event, and no other step', () => {
    const cursor = makeRunCursor(file);
    const frames = listPauses({ bookmarks }, cursor, 'teacher').map((pause) => seekToPause(cursor, pause, ignoreProgress));
    expect(frames.map(({ event, board }) => [event, board!.step !== null])).toEqual(bookmarks.map(({ event }, i) => [event, i === 2]));
  });

  it('is exported from a range that has no step', () => {
    const { event } = bookmarks[0]!;
    const pauses = listPauses(
      { first: { event: event, index: 0 }, last: { event: event, index: Infinity }, stops: bookmarks },
      makeRunCursor(file),
      'teacher',
    );
    expect(pauses.map(({ stop }) => stop)).toEqual(bookmarks.slice(0, 2));
  });
});

describe('a lecture from before substeps', () => {
  const { name, trace, steps, lesson } = RELEASED_LECTURES.find((lecture) => lecture.name === 'power-failure of 0.5.0')!;
  const file = { name, text: trace };
  const { bookmarks } = readTraceOrThrow(file).run;
  const listSubstepEvents = (positions: readonly StepPosition[]): number[] => [
    ...new Set(positions.flatMap(({ event, substep }) => (substep === undefined ? [] : event))),
  ];

  it('shows the whole step at each bookmark and at each stop of its lesson', () => {
    for (const stops of [
      bookmarks,
      drainGenerator(lessonToBookmarks(parseLesson(lesson).lesson!, 0)).bookmarks.map((stop) => ({ ...stop, branch: 0 })),
    ]) {
      const cursor = makeRunCursor(file);
      const shown = listPauses({ bookmarks: stops }, cursor, 'teacher').map(
        (pause) => seekToPause(cursor, pause, ignoreProgress).board!.step!,
      );
      expect(shown.map((step) => ({ ...positionOf(step), claim: step.kind }))).toEqual(steps);
    }
  });

  it('skips the substeps before its questions at a takeover, a restart and a power failure', () => {
    const range = { first: steps[0]!, last: steps.at(-1)! };
    const questions = bookmarks.filter(({ question }) => question !== undefined);
    const listExported = (stops: readonly Bookmark[]) => listPauses({ ...range, stops }, makeRunCursor(file), 'teacher');
    expect(listSubstepEvents(listExported([]))).toEqual([...new Set(questions.map(({ event }) => event))]);
    expect(listSubstepEvents(listExported(questions))).toEqual([]);
    expect(traceToLessonText(file, range)).not.toContain('substep');
  });

  it('shows the state of the event for a substep that does not exist', () => {
    const cursor = makeRunCursor(file);
    const stop = { ...bookmarks.at(-1)!, substep: 99 };
    const [pause] = listPauses({ bookmarks: [stop] }, cursor, 'teacher');
    expect(seekToPause(cursor, pause!, ignoreProgress)).toMatchObject({
      event: stop.event,
      board: { step: null, missingStep: { substep: 99 } },
    });
  });
});

/** Lists the released positions that now have another step. A position may lose its step, because its stop then stands by itself. */
function listDisplacedSteps(released: readonly RecordedStep[], current: readonly RecordedStep[]): string[] {
  return released.flatMap(({ event, index, claim }) => {
    const now = current.find((step) => step.event === event && step.index === index);
    return now === undefined || now.claim === claim ? [] : [`step ${index} of event ${event} was ${claim}, and is ${now.claim}`];
  });
}

describe('the step under a stored stop', () => {
  it.each(RELEASED_LECTURES)('is the released one in $name', ({ name, trace, steps }) => {
    const current = [...makeRunCursor({ name, text: trace }).steps(0, Infinity)]
      .filter(({ substep }) => substep === undefined)
      .map((step) => ({ ...step, claim: step.claims[0]!.kind }));
    expect(listDisplacedSteps(steps, current), 'Bookmarks store step indexes, so add a step after the other steps of its event.').toEqual(
      [],
    );
  });

  it.each([
    ['a b', true],
    ['a b c new', true],
    ['a c', false],
    ['a b new c', false],
    ['a c b', false],
  ])('“a b c” may become “%s”: %s', (changed, isAllowed) => {
    const stepsOf = (claims: string): RecordedStep[] => claims.split(' ').map((claim, index) => ({ event: 1, index, claim }));
    expect(listDisplacedSteps(stepsOf('a b c'), stepsOf(changed)).length === 0).toBe(isAllowed);
  });
});
