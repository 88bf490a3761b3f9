// @vitest-environment happy-dom
// @module-tag slow
// The page shows every stop of a stored lecture, even if the stop's step no longer exists, and no answer to an open question.
import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { updateExportOptions } from '../features/export/state/export-state.ts';
import { propertySeeds } from '../base/seed-testing.ts';
import {
  expectNoSecret,
  expectOpenQuestion,
  makeRandomLecture,
  type AskedQuestion,
} from '../features/export/job/random-lecture-testing.ts';
import { eachByTier } from '../base/tier-testing.ts';
import { makeStaleLecture, RELEASED_LECTURES, type StoredLecture } from '../features/export/job/stored-lectures-testing.ts';
import { parseFragment } from '../base/url-fragment.ts';
import { endLecture, startLecture } from '../addons/classroom/lecture/state/lecture.ts';
import { useUserLessons } from '../ui/state/content/user-lessons.ts';
import { startBoardRequests } from '../ui/state/engine/board-request.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { openTraceFile } from '../ui/state/runs/open-file.ts';
import { getCurrentBookmark, HIDDEN_BY_QUESTION_MESSAGE } from '../ui/state/lecture/open-question.ts';
import { setEditorShowsAnswers } from '../ui/state/lecture/lecture-mode.ts';
import { startPlayback } from '../ui/state/playback/playback.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { buildTraceLink } from '../ui/state/sharing/share-link.ts';
import { closeShareDialog, DEFAULT_SHARE_CHOICES, openShareDialog } from '../ui/state/sharing/share.ts';
import { toSharedRun } from '../ui/state/sharing/shared-run.ts';
import { goToBookmark, showStep } from '../ui/state/playback/step-playback.ts';
import { closeDialog, openDialog, useUiState } from '../ui/state/ui-state.ts';
import { markRunSaved } from '../ui/state/runs/unsaved-changes.ts';
import { closePage, currentFrame, renderPage, settle } from './page-testing.tsx';
import { navigate } from './router.ts';
import { positionOf } from '../core/view/board/step.ts';
import { formatPageHash } from './url-sync.ts';
import { useGivenResponses } from '../ui/state/lecture/responses.ts';

type Stops = StoredLecture['bookmarks'];

async function perform(action: () => unknown): Promise<void> {
  await act(async () => void (await action()));
  await settle();
}

async function openFile(text: string, name = 'lecture.synod'): Promise<void> {
  markRunSaved();
  await perform(() => openTraceFile(new File([text], name), { continues: false }));
}

const caption = (): string => (document.querySelector('.hall-caption') ?? screen.getByRole('region', { name: 'Explanation' })).textContent;

async function expectStop(stop: Stops[number]): Promise<void> {
  await waitFor(
    () => {
      expect(currentFrame().event).toBe(stop.event);
      expect(getCurrentBookmark()?.bookmark).toMatchObject(stop);
      if (!stop.generatedTitle) expect(caption()).toContain(stop.title);
      if (stop.question !== undefined) expect(caption()).toContain(stop.question.ask);
    },
    { interval: 5 },
  );
}

/** Presses Next from the first stop to the last. */
async function expectStops(stops: Stops): Promise<void> {
  for (const [i, stop] of stops.entries()) {
    if (i > 0) await act(() => showStep('next'));
    await expectStop(stop);
    if (stop.question === undefined) continue;
    await act(() => showStep('next'));
    expect(caption()).toContain(stop.question.why);
  }
}

beforeAll(async () => {
  await renderPage('cluster 3');
  startBoardRequests();
});
afterAll(closePage);
beforeEach(() =>
  perform(() => {
    endLecture();
    useGivenResponses.setState({}, true);
    useUiState.setState({ view: 'guided', drawer: null, lesson: '' });
  }),
);

// CI shows a story and a run of rule code. `features/export/job/stored-lectures.test.ts` reads every lecture.
const CI_LECTURES = ['story of 0.3.0', 'code-log of 0.5.0'];

eachByTier(
  it,
  { slow: ({ name }) => CI_LECTURES.includes(name) },
  RELEASED_LECTURES,
)('shows each stop of $name', async ({ trace, bookmarks }) => {
  await openFile(trace);
  await expectStops(bookmarks);
});

/** Returns the element's text, the values of its form fields, and its `aria-label` and `title` attributes. */
function displayedTextOf(element: Element): string {
  const fields = Array.from(element.querySelectorAll('textarea, input'), (field) => (field as HTMLInputElement).value);
  const names = Array.from(element.querySelectorAll('[aria-label], [title]'), (part) => [part.ariaLabel, part.getAttribute('title')]);
  return [element.textContent, ...fields, ...names.flat()].join(' ');
}

function expectPageWithOpenQuestion(question: AskedQuestion, output: string): void {
  expectOpenQuestion(question, displayedTextOf(document.body), output);
  expect(document.querySelector('[data-verdict], .caption-editor :checked'), output).toBeNull();
}

/** Checks that neither the Share dialog nor the export dialog's lists and previews give the answer away. */
async function expectSharingWithOpenQuestion(asked: AskedQuestion): Promise<void> {
  // The dialog's own text mentions the global view.
  const question = { ...asked, secrets: asked.secrets.filter((secret) => secret !== 'global view') };
  await perform(() => openShareDialog());
  await screen.findByText('Content');
  expectPageWithOpenQuestion(question, 'The Share dialog');
  await perform(closeShareDialog);
  await perform(() => openDialog('export'));
  for (const options of [
    { format: 'picture' },
    { format: 'messages' },
    { format: 'figure', figureView: 'space-time' },
    { format: 'slides', answers: 'with' },
  ] as const) {
    await perform(() => updateExportOptions(options));
    expectPageWithOpenQuestion(question, `The export of ${options.format}`);
  }
  const next = screen.getByLabelText<HTMLButtonElement>('Next preview');
  // The preview must pass the question, and the two slides after it.
  for (let slidesLeft = Infinity; slidesLeft > 0 && !next.disabled; slidesLeft--) {
    if (screen.getByRole('dialog').textContent.includes(question.stop.question!.ask)) slidesLeft = Math.min(slidesLeft, 2);
    await perform(() => fireEvent.click(next));
    expectPageWithOpenQuestion(question, 'The preview of a slide');
  }
  await perform(() => fireEvent.click(screen.getByText('Show the answers and all steps')));
  expect(screen.getByRole('dialog').textContent).not.toContain(HIDDEN_BY_QUESTION_MESSAGE);
  await perform(() => (closeDialog(), setEditorShowsAnswers(false)));
}

eachByTier(
  it,
  { slow: 1 },
  propertySeeds(30),
)('keeps the answer of an open question with seed %i', async (seed) => {
  const { trace, questions } = makeRandomLecture(seed);
  markRunSaved();
  await perform(async () => navigate(parseFragment(`#${(await buildTraceLink('', trace, 0)).fragment}`)));
  for (const question of questions) {
    await perform(() => goToBookmark(question.stop));
    expectPageWithOpenQuestion(question, 'The page');
    if (question === questions[0]) {
      await expectSharingWithOpenQuestion(question);
      await perform(() => useUiState.setState({ view: 'panels' }));
      expectNoSecret(question, displayedTextOf(screen.getByRole('region', { name: 'Timeline' })), 'The timeline');
    }
    await perform(() => useUiState.setState({ view: 'guided', drawer: 'notes' }));
    expectPageWithOpenQuestion(question, 'The editor');
    await perform(() => startLecture('one', null));
    await perform(() => goToBookmark(question.stop));
    expectPageWithOpenQuestion(question, 'The projector');
    await perform(() => showStep('next'));
    expect(caption()).toContain(question.stop.question!.why);
    await perform(() => (endLecture(), useUiState.setState({ drawer: null })));
  }
});

describe('a link to a step with substeps', () => {
  const { trace, steps } = RELEASED_LECTURES.find(({ name }) => name === 'power-failure of 0.5.0')!;
  const displayed = () => ({ ...positionOf(currentFrame().board!.step!), claim: currentFrame().board!.step!.kind });

  it.each(['adopt', 'restart', 'input'])('shows the whole step “%s”, unless it names a substep', async (claim) => {
    const step = steps.find((each) => each.claim === claim)!;
    const { fragment } = await buildTraceLink('', trace, step.event, step.index === 0 ? '' : `step-index=${step.index}`);
    const follow = (link: string): Promise<void> => perform(() => (markRunSaved(), navigate(parseFragment(`#${link}`))));
    await follow(fragment);
    expect(displayed()).toEqual(step);
    await follow(`${fragment}&substep=1`);
    expect(displayed()).toMatchObject({ event: step.event, index: step.index, substep: 1 });
    expect(formatPageHash()).toContain('&substep=1');
    await follow(fragment);
    expect(displayed()).toEqual(step);
  });
});

describe('a lecture whose steps are missing', () => {
  const { trace, lesson, bookmarks } = makeStaleLecture();
  const adjacent = bookmarks.slice(0, -1);
  beforeEach(() => openFile(trace));

  it.each([
    ['bookmarks', bookmarks],
    ['steps', adjacent],
  ] as const)('shows each stop when Next and Back move by %s', async (lecture, stops) => {
    await perform(() => engine.request('lecture', { lecture }));
    await expectStops(stops);
    for (const stop of stops.toReversed()) {
      await expectStop(stop);
      expect(currentFrame().board!.step !== null).toBe(stop === bookmarks[2]);
      await act(() => showStep('previous'));
    }
  });

  it('shows each stop to the audience', async () => {
    await perform(() => startLecture('one', null));
    await expectStops(bookmarks);
  });

  it.each([4, null])('pauses at each stop during playback at the tempo %s', async (tempo) => {
    for (const stop of adjacent.slice(1)) {
      act(() => useRunState.setState({ speed: 1, tempo }));
      await act(startPlayback);
      await expectStop(stop);
      await waitFor(() => expect(useRunState.getState().playing).toBe(false));
    }
  });

  it('opens a link at its start, or at the linked stop', async () => {
    const { event, step } = bookmarks[4]!;
    for (const [{ fragment }, stop] of [
      [await toSharedRun(DEFAULT_SHARE_CHOICES).build({ audience: 'students', privateContent: [] }), bookmarks[0]!],
      [await buildTraceLink('', trace, event, `step-index=${step}`), bookmarks[4]!],
    ] as const) {
      markRunSaved();
      await perform(() => navigate(parseFragment(`#${fragment}`)));
      await expectStop(stop);
    }
  });

  it('saves the edit of each stop without changing another', { tags: ['soak'] }, async () => {
    await perform(() => useUiState.setState({ drawer: 'notes' }));
    await perform(() => fireEvent.click(screen.getByText('Show the answers and all steps')));
    const list = within(screen.getByRole('list', { name: 'Steps of the lecture' }));
    for (const { title } of bookmarks) {
      await perform(() => fireEvent.click(list.getByText(title)));
      expect(list.getByText(title).getAttribute('aria-current')).toBe('true');
      const field = screen.getByLabelText<HTMLTextAreaElement>('Caption');
      fireEvent.change(field, { target: { value: `${field.value}, edited` } });
      await perform(() => fireEvent.blur(field));
    }
    await openFile((await engine.request('save')).text);
    expect(useRunState.getState().run!.bookmarks).toMatchObject(bookmarks.map((stop) => ({ ...stop, title: `${stop.title}, edited` })));
  });

  it('shows each stop as a lesson', { tags: ['soak'] }, async () => {
    useUserLessons.setState({ loaded: true });
    await openFile(lesson, 'lesson.md');
    for (const [i, { event, title, question }] of bookmarks.entries()) {
      await screen.findByText(new RegExp(`step ${i + 1} of 6`), {}, { timeout: 60_000 }); // The player loads on demand.
      await settle();
      expect([currentFrame().event, useUiState.getState().hasPlainBoard]).toEqual([event, i !== 2]);
      expect(caption()).toContain(question?.ask ?? title);
      if (question !== undefined) await perform(() => fireEvent.click(screen.getByText('Yes')));
      await perform(() => showStep('next'));
    }
  });
});
