// @vitest-environment happy-dom
// @module-tag slow
// Presents lectures, acts on the cluster in class, and finds every export as it was prepared.
import { act, fireEvent, screen } from '@testing-library/react';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { endLecture, startLecture } from '../addons/classroom/lecture/state/lecture.ts';
import { makeRandomStream, pickRandom, randomBelow, type RandomStream } from '../base/index.ts';
import { seedRangesByTier } from '../base/tier-testing.ts';
import { findBuiltInScenario } from '../core/scenario/built-in-scenarios.ts';
import { displayedPositionOf, toStopPosition } from '../core/view/board/sequence.ts';
import { positionOf } from '../core/view/board/step.ts';
import { moveLectureWithUndo } from '../features/bookmarks/state/bookmarks.ts';
import { traceToLessonText } from '../features/export/job/lesson.ts';
import { planLectureDeck, planRunDeck } from '../features/export/job/plan-deck.ts';
import type { Deck } from '../features/export/job/slide-deck.ts';
import { readTraceOrThrow } from '../runtime/traces/open-source.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { currentBranchOf, lectureOf } from '../ui/state/lecture/bookmark-queries.ts';
import { addOpenRun } from '../ui/state/lecture/edit-lecture.ts';
import { collectLecture } from '../ui/state/lecture/lecture-parts.ts';
import { useOpenLecture } from '../ui/state/lecture/open-lecture.ts';
import { showPart } from '../ui/state/lecture/show-part.ts';
import { showStep } from '../ui/state/playback/step-playback.ts';
import { traceForAudience } from '../ui/state/sharing/shared-copy.ts';
import { closePage, currentFrame, openScenario, renderPage, settle } from './page-testing.tsx';
import { withStamp } from '../core/trace/document-stamp.ts';

const SCENARIOS = ['torn-write', 'slow-minority', 'four-cases', 'calm', 'busy', 'phantom', 'late-proposer', 'raft-five-chapters'];
const PREPARATIONS = ['nothing', 'edited', 'selected', 'range'] as const;
type Preparation = (typeof PREPARATIONS)[number];

const run = () => useRunState.getState().run!;
const readRun = (text: string) => readTraceOrThrow({ name: 'The copy', text }).run;
const findBackButton = () => screen.queryAllByRole('button', { name: 'Back to the lecture' })[0];

async function press(to: 'next' | 'previous', times = 1): Promise<void> {
  for (let i = 0; i < times; i++) await act(() => showStep(to));
}

async function editDisplayedStep(title: string): Promise<void> {
  const bookmark = { branch: currentBranchOf(run()), ...toStopPosition(displayedPositionOf(currentFrame())), title, text: 'A note' };
  await act(() => engine.request('put-bookmark', { bookmark }));
}

async function prepareRun(id: string, preparation: Preparation, presses: () => number = () => 1): Promise<void> {
  const { title, text: scenario } = findBuiltInScenario(id)!;
  await act(() => engine.request('open-scenario', { title, scenario, hasIntroduction: true }));
  await settle();
  if (preparation === 'nothing') return;
  for (const title of ['First', 'Second']) {
    await press('next', presses());
    await editDisplayedStep(title);
  }
  if (preparation !== 'edited') await act(() => engine.request('lecture', { lecture: preparation === 'range' ? 'steps' : 'bookmarks' }));
}

async function addPart(isFirst: boolean): Promise<void> {
  act(() => addOpenRun(isFirst ? null : useOpenLecture.getState().lecture!.storedId!));
  await settle();
}

const listSlides = ({ parts }: Deck) =>
  parts.map(({ pauses }) => pauses.flatMap(({ event, stills }) => stills.map(({ shown }) => `${event} ${shown.sentence} ${shown.reason}`)));

/** Links, web pages and published courses contain the student copy. Video has the steps of the slides. */
async function exportOpenRun() {
  const { text, extent } = await engine.request('shared-trace', { scope: 'lecture' });
  const source = { name: 'The run', text };
  return {
    extent,
    steps: await engine.request('shared-steps', { scope: 'lecture' }),
    studentCopy: await traceForAudience({ audience: 'students' }, text),
    slides: listSlides(planRunDeck(source, { audience: 'teacher' })),
    lesson: extent.stepCount === 0 ? '' : traceToLessonText(source, extent),
  };
}

async function exportParts() {
  const sources = (await collectLecture('teacher')).parts.map((text) => ({ name: 'A part', text }));
  const deck = planLectureDeck('Week 3', sources, { audience: 'teacher', hasTitleSlides: true }, () => undefined);
  return { studentCopy: (await collectLecture('students')).parts.map((text) => withStamp(text, undefined)), slides: listSlides(deck) };
}

const crashLeader = () => act(() => engine.request('run-script', { script: 'crash-leader' }));

/** The engine refuses some actions in some states, which a teacher would see as a notice. */
async function actInClass(stream: RandomStream): Promise<void> {
  const { id: node, status } = pickRandom(stream, currentFrame().nodes);
  const actions: (() => Promise<unknown>)[] = [
    () => engine.request('run-script', { script: pickRandom(stream, ['send', 'crash-leader', 'partition'] as const) }),
    () => engine.request('input', { input: { kind: status === 'crashed' ? 'restart' : 'crash', node } }),
    () => engine.request('undo'),
    () => engine.request('seek', { event: run().tipEvent }),
    () => engine.request('step', { unit: 'message', direction: 1 }),
    () => showStep('previous'),
  ];
  await press('next', randomBelow(stream, 5));
  await act(() => pickRandom(stream, actions)().catch(() => undefined));
}

async function returnToLecture(): Promise<void> {
  await settle();
  const button = findBackButton();
  if (button !== undefined) fireEvent.click(button);
  await settle();
  expect(findBackButton()).toBeUndefined();
  expect(currentFrame().event).toBeLessThanOrEqual(lectureOf(run()).end!.event);
}

beforeAll(async () => {
  await renderPage('cluster 3');
  await openScenario('cluster 3', 'guided');
});
afterEach(() => void act(endLecture));
afterAll(closePage);

it('keeps a part without selected steps after a crash in class, and leads back to it', async () => {
  await prepareRun('torn-write', 'nothing');
  await addPart(true);
  const prepared = await exportParts();
  await act(() => startLecture('one', null));
  expect(prepared.slides[0]![0]).toBe(`${currentFrame().event} ${Object.values(currentFrame().openingCaption!).join(' ')}`);
  await press('next');
  const left = displayedPositionOf(currentFrame());
  await crashLeader();
  await press('next');
  expect(await exportParts()).toEqual(prepared);
  expect(readRun(prepared.studentCopy[0]!).branches).toHaveLength(1);
  await returnToLecture();
  expect([currentBranchOf(run()), displayedPositionOf(currentFrame())]).toEqual([1, left]);
});

it.each(['edited', 'selected'] as const)('forks a run with %s steps at its tip in class, but not while it is prepared', async (kind) => {
  await prepareRun('calm', kind);
  await act(() => engine.request('seek', { event: run().tipEvent }));
  await act(() => engine.request('run-script', { script: 'send' }));
  await editDisplayedStep('Third');
  expect([run().branches.length, lectureOf(run()).stops.length]).toEqual([1, 3]);
  const prepared = await exportOpenRun();
  await act(() => startLecture('one', null));
  await act(() => engine.request('seek', { event: run().tipEvent }));
  await crashLeader();
  expect(run().branches).toHaveLength(2);
  expect(await exportOpenRun()).toEqual(prepared);
  await returnToLecture();
});

it('changes a part only on request, and an edit on a detour does not replace its steps', async () => {
  await prepareRun('torn-write', 'nothing');
  await addPart(true);
  const prepared = await exportParts();
  await press('next');
  await crashLeader();
  await editDisplayedStep('An aside');
  expect(await exportParts()).toEqual(prepared);
  await act(() => moveLectureWithUndo('part'));
  expect((await exportParts()).slides[0]!.join()).toContain('An aside');
  await expect(engine.request('remove-branch', { branch: currentBranchOf(run()) })).rejects.toThrow('The lecture needs this branch');
  act(() =>
    useRunState
      .getState()
      .notices.find(({ id }) => id === 'lecture-moved')!
      .action!.run(),
  );
  await settle();
  expect(await exportParts()).toEqual(prepared);
});

it('shows each step of the slides once, ends with the last, and returns to it', async () => {
  await prepareRun('calm', 'nothing');
  await editDisplayedStep('The opening');
  await addPart(true);
  const { text } = await engine.request('shared-trace', { scope: 'lecture' });
  const { pauses } = planRunDeck({ name: 'The part', text }, { audience: 'teacher' }).parts[0]!;
  await act(() => startLecture('one', null));
  const shown = [displayedPositionOf(currentFrame())];
  while (shown.length <= pauses.length && (await act(() => showStep('next')))) shown.push(displayedPositionOf(currentFrame()));
  expect(shown).toEqual(pauses.map(positionOf));
  await crashLeader();
  await returnToLecture();
  expect(displayedPositionOf(currentFrame())).toEqual(shown.at(-1));
});

it('draws each part in the view in which it opens', async () => {
  for (const [i, id] of ['torn-write', 'calm'].entries()) await prepareRun(id, 'nothing').then(() => addPart(i === 0));
  const sources = (await collectLecture('teacher')).parts.map((text) => ({ name: 'A part', text }));
  const { parts } = planLectureDeck('Week 3', sources, { audience: 'teacher', hasTitleSlides: false }, () => undefined);
  expect(parts.map(({ pauses }) => pauses[0]!.view)).toEqual(['records', 'both']);
});

it('saves the steps of a part that have not been played', async () => {
  await prepareRun('failover', 'nothing');
  await addPart(true);
  const { branches, lectureEnd } = readRun((await engine.request('save')).text);
  expect(branches[0]!.tip).toBe(lectureEnd!.event);
  expect(run().tipEvent).toBeLessThan(lectureEnd!.event!);
});

it('stores nothing in a plain run that is only presented', async () => {
  await prepareRun('calm', 'nothing');
  await act(() => startLecture('one', null));
  await act(() => engine.request('run-script', { script: 'send' }));
  await settle();
  expect([run().branches.length, run().lectureEnd, findBackButton()]).toEqual([1, undefined, undefined]);
});

for (const { seeds, label, tags } of seedRangesByTier({ slow: 2, soak: 60 }))
  it(`changes no export by random actions in class, with ${label}`, { tags, timeout: 1_800_000 }, async () => {
    for (const seed of seeds) {
      const stream = makeRandomStream(seed, 'class');
      const partCount = randomBelow(stream, 3);
      const prepare = (kinds: readonly Preparation[]) =>
        prepareRun(pickRandom(stream, SCENARIOS), pickRandom(stream, kinds), () => 1 + randomBelow(stream, 3));
      if (partCount === 0) await prepare(PREPARATIONS.slice(1));
      for (let i = 0; i < partCount; i++) await prepare(PREPARATIONS).then(() => addPart(i === 0));
      const exportAll = async () => {
        if (partCount > 0) await act(() => showPart(0));
        return [await exportOpenRun(), partCount > 0 && (await exportParts())];
      };
      const prepared = await exportAll();
      await act(() => startLecture('one', null));
      for (let round = 0; round < 2; round++) {
        for (let i = 0; i < 3; i++) await actInClass(stream);
        if (round === 0) await returnToLecture();
      }
      act(endLecture);
      expect(await exportAll(), `seed ${seed}`).toEqual(prepared);
    }
  });
