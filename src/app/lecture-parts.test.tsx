// @vitest-environment happy-dom
// @module-tag slow
// Goes through a lecture with several parts, as a student and in front of a class, and through presented lessons.
import { act, fireEvent, screen } from '@testing-library/react';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { endLecture, startLecture, useLecture } from '../addons/classroom/lecture/state/lecture.ts';
import { getBuiltInLesson, listBuiltInLessons } from '../addons/classroom/lessons/model/index.ts';
import { openLessonStop } from '../addons/classroom/lessons/state/player.ts';
import { parseFragment } from '../base/index.ts';
import { eachByTier } from '../base/tier-testing.ts';
import { enqueueMove } from '../ui/state/lecture/continuation.ts';
import { inlineToPlainText } from '../core/markdown/markup.ts';
import { BUILT_IN_SCENARIOS } from '../core/scenario/built-in-scenarios.ts';
import type { LectureFile } from '../core/trace/lecture-file.ts';
import { displayedPositionOf, toStopPosition } from '../core/view/board/sequence.ts';
import { sendSimInput } from '../ui/state/controls/actions.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { currentBranchOf } from '../ui/state/lecture/bookmark-queries.ts';
import { getOpenPart } from '../ui/state/lecture/open-lecture.ts';
import { findCurrentBookmark, getCurrentBookmark } from '../ui/state/lecture/open-question.ts';
import { showPart } from '../ui/state/lecture/show-part.ts';
import { showStep } from '../ui/state/playback/step-playback.ts';
import { openBuiltInScenario } from '../ui/state/runs/open-run.ts';
import { buildLectureLink } from '../ui/state/sharing/lecture-link.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import { closePage, currentFrame, openScenario, renderPage, settle } from './page-testing.tsx';
import { navigate } from './router.ts';
import { useGivenResponses } from '../ui/state/lecture/responses.ts';

const QUESTION = { ask: 'Who leads next?', answers: [], why: 'Any node that a majority promises.' };

const run = () => useRunState.getState().run!;
const position = () => displayedPositionOf(currentFrame());
const press = (to: 'next' | 'previous', times = 1) => act(() => Promise.all(Array.from({ length: times }, () => showStep(to))));
const place = (): string => {
  const current = getCurrentBookmark();
  return `${getOpenPart()!.index + 1} ${current?.bookmark.title ?? ''}${current?.isOpen === true ? '?' : ''}`.trim();
};

/** Returns the trace of a built-in scenario in which every second step is selected, one for each title. A title that ends with ? asks. */
async function preparePart(id: string, titles: readonly string[] = []): Promise<string> {
  await act(() => openBuiltInScenario(BUILT_IN_SCENARIOS.find((scenario) => scenario.id === id)!));
  for (const title of titles) {
    await press('next', 2);
    const texts = { title: title.replace('?', ''), text: 'A private note', ...(title.endsWith('?') && { question: QUESTION }) };
    await act(() =>
      engine.request('put-bookmark', { bookmark: { branch: currentBranchOf(run()), ...toStopPosition(position()), ...texts } }),
    );
  }
  if (titles.length > 0) await act(() => engine.request('lecture', { lecture: 'bookmarks' }));
  return (await engine.request('shared-trace', { scope: 'lecture' })).text;
}

let lecture: LectureFile;

async function openLink(): Promise<void> {
  const { fragment } = await buildLectureLink(lecture);
  await act(() => navigate(parseFragment(fragment)));
}

async function openFirstPart(): Promise<void> {
  await openLink();
  await act(() => showPart(0));
  act(() => useGivenResponses.setState({}, true));
}

beforeAll(async () => {
  await renderPage('cluster 3');
  await openScenario('cluster 3', 'guided');
  const parts = [
    await preparePart('failover', ['A', 'B']),
    await preparePart('four-cases', ['C?', 'D']),
    await preparePart('busy'),
    await preparePart('phantom', ['E']),
  ];
  lecture = { title: 'Week 3', parts };
  act(() => useGivenResponses.setState({}, true));
});
afterEach(() => void act(endLecture));
afterAll(closePage);

describe('a linked lecture', () => {
  it('opens at its first step', async () => {
    await openLink();
    expect(place()).toBe('1 A');
  });

  it('is refused if the link is cut short, and the open run stays', async () => {
    const { id } = run();
    await act(async () => navigate(parseFragment((await buildLectureLink(lecture)).fragment.slice(0, 408))));
    expect(useRunState.getState().notices.at(-1)).toMatchObject({
      title: 'The linked lecture was not opened',
      text: expect.stringContaining('incomplete'),
    });
    expect(run().id).toBe(id);
  });

  it('names the open part, and jumps to another', async () => {
    await openFirstPart();
    await settle();
    fireEvent.click(screen.getByRole('button', { name: 'Part 1 of 4' }));
    fireEvent.click(await screen.findByText(/^2\. A new leader finds four cases/));
    await screen.findByRole('button', { name: 'Part 2 of 4' });
    await settle();
    expect(place()).toBe('2 C?');
  });

  it('stays in its part while the lecture is edited', async () => {
    await openFirstPart();
    act(() => useUiState.setState({ drawer: 'notes' }));
    await press('next', 5);
    expect(getOpenPart()!.index).toBe(0);
    act(() => useUiState.setState({ drawer: null }));
  });
});

describe.each(['a student', 'a class'])('for %s', (audience) => {
  async function begin(): Promise<void> {
    await openFirstPart();
    if (audience === 'a student') return;
    await act(() => showPart(1));
    await act(() => startLecture('one', null));
  }

  it('Next and Back cross between parts, and show no other step', async () => {
    await begin();
    const seen = [run().bookmarks[0]!.title];
    const stop = useRunState.subscribe((state) => seen.push(findCurrentBookmark(state)?.title ?? 'another step'));
    await press('next', 4);
    expect(place()).toBe('2 D');
    await press('previous', audience === 'a class' ? 4 : 3);
    stop();
    expect(place()).toBe('1 A');
    expect(seen.filter((title, i) => title !== seen[i - 1]).join('')).toBe('ABCDCBA');
  });

  it('a part without a selection starts where its scenario opens, and ends although its clients go on', async () => {
    await begin();
    await press('next', 5);
    expect([place(), position()]).toEqual(['3', { event: run().introduction!.event, index: 0 }]);
    expect(currentFrame().openingCaption).toBeDefined();
    expect(currentFrame().config.clients).toBeGreaterThan(0);
    let last = position();
    for (let presses = 0; place() === '3' && presses < 100; presses++) {
      last = position();
      await press('next');
    }
    expect(place()).toBe('4 E');
    await press('previous');
    expect([place(), position()]).toEqual(['3', last]);
  });
});

it('shows the consequences of an action at a part’s last step, and leaves the part after the way back', async () => {
  await openFirstPart();
  await act(() => startLecture('two', null));
  await press('next');
  await settle();
  expect(screen.getByRole('region', { name: 'Next' }).textContent).toContain('Part 2 of 4A new leader finds four cases');
  await act(() => sendSimInput({ kind: 'crash', node: 4 }));
  await press('next');
  expect(place()).toBe('1');
  fireEvent.click(screen.getAllByRole('button', { name: 'Back to the lecture' })[0]!);
  await settle();
  expect(place()).toBe('1 B');
  await press('next');
  expect(place()).toBe('2 C?');
});

it('tells the class that a run is broken on purpose', async () => {
  await openFirstPart();
  await act(() => startLecture('one', null));
  await settle();
  expect(screen.queryByText('A rule is off')).toBeNull();
  await act(() => showPart(3));
  expect(screen.getByText('A rule is off')).toBeDefined();
});

describe('a presented lesson', () => {
  it('shows progress while it starts, and Cancel returns to the lesson and its run', async () => {
    await act(() => openLessonStop(getBuiltInLesson('majority'), 0));
    const { session } = run();
    // An unfinished move delays the start until the audience view has loaded.
    let finishMove!: (hasMoved: boolean) => void;
    const move = new Promise<boolean>((resolve) => (finishMove = resolve));
    void enqueueMove(() => move);
    const started = startLecture('one', null);
    await screen.findByRole('progressbar', { name: 'Preparing the first step' });
    const cancel = screen.getByRole('button', { name: 'Cancel' });
    // `held` is set when the preparation of the lesson's run begins.
    const unsubscribe = useRunState.subscribe(({ held }) => held !== undefined && (unsubscribe(), fireEvent.click(cancel)));
    finishMove(false);
    await started;
    expect(useUiState.getState()).toMatchObject({ lecture: 'off', lesson: 'majority' });
    expect(run().session).toBe(session);
  });

  it('keeps a second start independent of a canceled one', async () => {
    await act(() => openLessonStop(getBuiltInLesson('majority'), 0));
    const { session } = run();
    const canceled = startLecture('one', null);
    endLecture();
    const second = startLecture('one', null);
    await canceled;
    expect([useLecture.getState().isStarting, run().session]).toEqual([true, session]);
    await act(() => second);
    expect([useLecture.getState().isStarting, useUiState.getState().lesson]).toEqual([false, '']);
  });

  eachByTier(
    it,
    { slow: ([id]) => id === 'side-by-side' },
    listBuiltInLessons().map((lesson) => [lesson.id, lesson] as const),
  )('shows every question of %s to the class', async (_, lesson) => {
    await act(() => openLessonStop(lesson, 0));
    await act(() => startLecture('one', null));
    await settle();
    for (const { title, question } of lesson.stops) {
      if (question === null) continue;
      const shown = await screen.findByText(inlineToPlainText(title), { selector: '.asked .hall-sentence' });
      expect(inlineToPlainText(question.ask)).toContain(shown.nextElementSibling!.textContent);
      expect(document.querySelector('.asked [data-verdict]')).toBeNull();
      fireEvent.click(screen.getByRole('button', { name: 'Skip to the next lecture step' }));
      await settle();
    }
  });
});
