// @vitest-environment happy-dom
// @module-tag slow
// Prepares a lecture on the page, and checks what the run stores and what its readers get.
import { act, fireEvent, screen, within } from '@testing-library/react';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { traceToLessonText } from '../features/export/job/lesson.ts';
import { migrateSlideEdits } from '../features/export/state/migrate-slide-edits.ts';
import { useSlideDraft } from '../features/export/state/slide-draft.ts';
import { deliverInFlightMessage, sendSimInput, stepForward } from '../ui/state/controls/actions.ts';
import { continueStory, runScript } from '../ui/state/controls/scripts.ts';
import { crashAtNextWrite } from '../ui/state/playback/run-until.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { chooseNotation } from '../ui/state/page/notation.ts';
import { openTraceFile } from '../ui/state/runs/open-file.ts';
import { lectureOf } from '../ui/state/lecture/bookmark-queries.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { showStep } from '../ui/state/playback/step-playback.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import { markRunSaved } from '../ui/state/runs/unsaved-changes.ts';
import { closePage, currentFrame, openScenario, renderPage, settle } from './page-testing.tsx';
import { shareRunAsFile } from '../ui/state/runs/save-run.ts';
import { copyRunLink } from '../ui/state/sharing/share.ts';
import { frameSource } from '../ui/state/engine/frame-source.ts';
import { parseLesson } from '../addons/classroom/lessons/model/parse-lesson.ts';
import { moveInLesson, openLessonStop, useLesson } from '../addons/classroom/lessons/state/player.ts';
import { useUserLessons } from '../ui/state/content/user-lessons.ts';

const SCENARIO = `cluster 5 clients=0 seed=1
timeout n1
run until leader n1
command x=1 to n1
run until voted 1 on n2
crash n1
run until leader
run 50ms`;

const run = () => useRunState.getState().run!;
const position = () => [currentFrame().event, currentFrame().board!.step?.index];
const selection = () => run().bookmarks.map(({ event, step }) => [event, step]);
const caption = () => screen.getByRole('region', { name: 'Explanation' }).textContent;
const checkboxes = () => within(screen.getByRole('list', { name: 'Steps of the lecture' })).getAllByRole('checkbox');
const listSteps = () => engine.request('steps-between', { from: 0, to: run().tipEvent });

async function perform(action: () => unknown): Promise<void> {
  await act(async () => void (await action()));
  await settle();
}
const click = (name: string) => perform(() => fireEvent.click(screen.getByRole('button', { name })));
async function toggle(...rows: number[]): Promise<void> {
  for (const row of rows) await perform(() => fireEvent.click(checkboxes()[row]!));
}
async function type(name: string, value: string): Promise<void> {
  const field = screen.getByRole('textbox', { name });
  fireEvent.change(field, { target: { value } });
  await perform(() => fireEvent.blur(field));
}
async function reopenFromFile(): Promise<void> {
  const file = await engine.request('save');
  markRunSaved();
  await perform(() => openTraceFile(file, { offersPlayback: true }));
}

beforeAll(() => renderPage(SCENARIO));
afterAll(closePage);
beforeEach(async () => {
  await perform(() => chooseNotation(''));
  await openScenario(SCENARIO, 'guided');
  await perform(() => useUiState.setState({ drawer: 'notes', lesson: '' }));
});

it('opens at the first selected step, and Next and Back visit exactly the selection, even within one event', async () => {
  const second = (await listSteps()).findIndex(({ index }) => index > 0);
  await toggle(second, 1, second - 1, second + 2);
  const selected = selection();
  expect(selected).toHaveLength(4);
  expect(selected[1]![0]).toBe(selected[2]![0]);
  await click('Done');
  await reopenFromFile();
  for (const [to, expected] of [
    ['next', selected],
    ['previous', selected.toReversed()],
  ] as const) {
    for (const step of expected) {
      expect(position()).toEqual(step);
      await perform(() => showStep(to));
    }
    expect(position()).toEqual(expected.at(-1));
  }
});

it('shows every step while editing, on request, and after an action of the user', async () => {
  const steps = await listSteps();
  const expectNextStep = async () => {
    await perform(() => showStep({ event: steps[1]!.event, index: 0 }));
    await perform(() => showStep('next'));
    expect(position()).toEqual([steps[2]!.event, steps[2]!.index]);
  };
  await toggle(1, 6);
  await expectNextStep();
  await perform(() => fireEvent.click(screen.getByRole('switch', { name: 'Skip the other steps' })));
  await click('Done');
  await expectNextStep();
  await perform(() => engine.request('lecture', { lecture: 'bookmarks' }));
  await perform(() => sendSimInput({ kind: 'crash', node: 5 }));
  await perform(() => engine.request('pause'));
  const [before] = position();
  await perform(() => showStep('next'));
  expect(position()[0]).toBeGreaterThan(before!);
  expect(run().branches.at(-1)!.current).toBe(true);
});

it('keeps the texts of a deselected step, but neither shows nor exports them', async () => {
  await toggle(1, 2, 3);
  await type('Caption', 'My caption');
  await type('Private note', 'My note');
  await toggle(2, 3);
  expect(run().bookmarks).toMatchObject([{ generatedTitle: true }, { title: 'My caption', text: 'My note', skipped: true }]);
  expect(traceToLessonText(await engine.request('save'))).not.toContain('My ');
  await click('Done');
  expect(caption()).not.toContain('My ');
  await perform(() => useUiState.setState({ drawer: 'notes' }));
  await toggle(3);
  await click('Done');
  expect(caption()).toContain('My caption');
});

it('saves an edit at its own step if the user moves on at once, and selects no step that was only viewed', async () => {
  await perform(() => showStep('previous'));
  const edited = position();
  fireEvent.change(screen.getByRole('textbox', { name: 'Explanation for the class' }), { target: { value: 'Look.' } });
  for (let i = 0; i < 2; i++) await perform(() => showStep('previous'));
  expect(selection()).toEqual([edited]);
  expect(run().bookmarks[0]!.explanation).toBe('Look.');
});

it('converts an unedited caption to a later notation, and hides it during its question', { tags: ['soak'] }, async () => {
  await toggle(1);
  await click('Ask a question');
  await type('Question text', 'Who starts?');
  await click('Done');
  await perform(() => chooseNotation('names=S1'));
  expect(caption()).not.toMatch(/[nS]1/);
  await click('Show the answer');
  expect(caption()).toContain('S1');
  expect(caption()).not.toContain('n1');
});

it('previews a question with the teacher’s caption, and shows a reopened run’s answers only on request', async () => {
  await toggle(1);
  const stepCount = checkboxes().length;
  await type('Caption', 'My caption');
  await type('Explanation for the class', 'My answer');
  await click('Ask a question');
  await type('Question text', 'Who starts?');
  for (const conceal of [() => click('Preview'), reopenFromFile]) {
    await conceal();
    expect(caption()).toMatch(/My caption.*Who starts\?/);
    expect([screen.queryByText(/My answer/), checkboxes().length]).toEqual([null, 2]);
    await click('Show the answers and edit');
    expect([screen.queryAllByDisplayValue('My answer').length, checkboxes().length]).toEqual([1, stepCount]);
  }
});

it('keeps the run at an open question, whatever the action, until the answer is shown', async () => {
  const { event, index } = (await listSteps()).find(({ kind }) => kind === 'propose')!;
  const question = { ask: 'Is x=1 chosen?', answers: [], why: 'Not yet.' };
  await perform(() => engine.request('put-bookmark', { bookmark: { branch: 1, event, step: index, title: 'Asked', text: '', question } }));
  await reopenFromFile();
  await perform(() => showStep({ event, index }));
  const actions = [
    () => runScript('send'),
    () => sendSimInput({ kind: 'crash', node: 2 }),
    () => deliverInFlightMessage(currentFrame().flights[0]!.id),
    () => crashAtNextWrite(2),
    () => stepForward('message'),
    continueStory,
    () => sendSimInput({ kind: 'power-failure' }),
  ];
  for (const action of actions) {
    await perform(action);
    expect([position(), run().branches.length, useRunState.getState().playing]).toEqual([[event, index], 1, false]);
  }
  await click('Reveal the answer');
  await perform(actions[1]!);
  expect(run().branches).toHaveLength(2);
});

it('opens a run with questions but no selection at its start', async () => {
  const question = { ask: 'Why?', answers: [], why: 'Because.' };
  await perform(() => engine.request('put-bookmark', { bookmark: { branch: 1, event: 20, title: 'Asked', text: '', question } }));
  await reopenFromFile();
  expect(currentFrame().event).toBe(0);
});

it('moves the slide edits of 0.2.0 into the run', async () => {
  const steps = await listSteps();
  const keys = steps.map(({ event, index, kind }) => `${event} ${index} ${kind}`);
  await perform(() => engine.request('put-bookmark', { bookmark: { branch: 1, event: steps[2]!.event, title: 'Old', text: 'Note' } }));
  const slots = { firstSlot: 1, slots: 3 };
  useSlideDraft.setState({
    run: run().id,
    skipped: [keys[0]!, ...keys.slice(3)],
    captions: { [keys[2]!]: 'New', [keys[4]!]: 'Unused' },
    slots,
  });
  await perform(() => migrateSlideEdits(run()));
  expect(run()).toMatchObject({
    lecture: 'bookmarks',
    bookmarks: [
      { event: steps[1]!.event, generatedTitle: true },
      { title: 'New', text: 'Note\nEarlier caption: Old' },
      { title: 'Unused', skipped: true },
    ],
  });
  expect(useSlideDraft.getState()).toEqual({ run: run().id, skipped: [], captions: {}, slots });
  const notice = useRunState.getState().notices.find(({ id }) => id === 'slide-edits');
  expect(notice?.text).toMatch(/student copy now show only the 2 steps .* leave out .?“Unused”/);
});

it('never shows the end of a lecture while opening it', async () => {
  await toggle(3, 1);
  const shown = new Set<number>();
  const stop = frameSource.onFrame(({ frame }) => shown.add(frame.event));
  await reopenFromFile();
  stop();
  expect([...shown]).toEqual([selection()[0]![0]]);
});

/** Selects three steps, and crashes a node at the first. */
async function takeDetour(): Promise<void> {
  await toggle(5, 6, 1);
  await perform(() => sendSimInput({ kind: 'crash', node: 5 }).then(() => engine.request('pause')));
}

it.each([
  ['its button', () => click('Back to the lecture')],
  ['Back', () => perform(() => showStep('previous'))],
])('continues the lecture after a detour that ends with %s', async (_name, goBack) => {
  await takeDetour();
  await click('Done');
  await goBack();
  for (const step of selection()) {
    expect(position()).toEqual(step);
    await perform(() => showStep('next'));
  }
  expect(screen.queryByRole('button', { name: 'Back to the lecture' })).toBeNull();
});

it('returns to a recorded run that has no selection', { tags: ['soak'] }, async () => {
  await click('Done');
  await reopenFromFile();
  const { event, index } = (await listSteps())[1]!;
  await perform(() => showStep({ event, index }));
  await perform(() => sendSimInput({ kind: 'crash', node: 5 }).then(() => engine.request('pause')));
  await click('Back to the recorded run');
  expect([position(), run().branches[0]!.current]).toEqual([[event, index], true]);
});

it('moves the lecture to the branch of a newly selected step, and back on request', { tags: ['soak'] }, async () => {
  await takeDetour();
  await toggle(3);
  expect(run().lectureEnd!.branch).toBe(2);
  expect(screen.getByText(/leaves out 2 steps/)).toBeDefined();
  await click('Go there');
  await click('Move the lecture here');
  expect(lectureOf(run()).end).toEqual({ branch: 1, event: selection()[2]![0] });
});

eachByTier(it, { slow: 1 }, [copyRunLink, shareRunAsFile])('%o names both branches during a detour', async (share) => {
  await takeDetour();
  await click('Done');
  await perform(share);
  const dialog = await screen.findByRole('dialog');
  expect(within(dialog).getByRole('combobox', { name: 'Branch' }).textContent).toBe('The lecture: First run');
  await within(dialog).findByRole('radio', { name: 'Student copy', checked: true });
  expect(dialog.textContent).toContain(`The displayed branch is “${run().branches[1]!.name}”`);
  expect(dialog.textContent).toContain('leaves out the actions after the last step and the branches outside the lecture');
  await perform(() => fireEvent.click(screen.getByRole('switch', { name: 'Include the rest of the run' })));
  expect(dialog.textContent).toContain('The student copy includes');
  await perform(() => fireEvent.keyDown(dialog, { key: 'Escape' }));
});

it('edits both texts of an earlier release’s question as one explanation', async () => {
  await toggle(1);
  const question = { ask: 'Who?', answers: [], why: 'First.' };
  const bookmark = { branch: 1, event: currentFrame().event, title: 'Asked', text: '', explanation: 'Second.', question };
  await perform(() => engine.request('put-bookmark', { bookmark }));
  await click('Show the answers and edit');
  expect(screen.getByDisplayValue('First. Second.')).toBeDefined();
  await type('Explanation for the class', 'First. Second. Third.');
  expect(run().bookmarks).toMatchObject([{ explanation: 'First. Second. Third.', question: { why: '' } }]);
});

it('exports a lesson that draws the selected steps with their captions, even within one event', { tags: ['soak'] }, async () => {
  const second = (await listSteps()).findIndex(({ index }) => index > 0);
  await toggle(second, 1, second - 1);
  await type('Caption', 'My caption');
  await click('Done');
  const [selected, titles] = [selection(), run().bookmarks.map(({ title }) => title)];
  const text = traceToLessonText(await engine.request('save'));
  markRunSaved();
  useUserLessons.setState({ loaded: true });
  await perform(() => openTraceFile(new File([text], 'lesson.md')));
  await screen.findByText(/step 1 of 3/);
  for (const [to, stop] of [
    ['next', 1],
    ['next', 2],
    ['previous', 1],
    ['previous', 0],
  ] as const) {
    await perform(() => showStep(to));
    expect(position()).toEqual(selected[stop]);
    expect(caption()).toContain(titles[stop]);
    expect(useUiState.getState().hasPlainBoard).toBe(false);
  }
});

it('exports a lesson that goes straight to the next selected step, without the caption that answers its question', async () => {
  await toggle(1, 5);
  await click('Ask a question');
  for (const [name, text] of [
    ['Question text', 'What happens?'],
    ['Answer A', 'This'],
    ['Answer B', 'That'],
  ] as const)
    await type(name, text);
  fireEvent.click(screen.getByLabelText('Answer A is right'));
  await type('Explanation for the class', 'Because.');
  const { event, title } = run().bookmarks[1]!;
  const lesson = parseLesson(traceToLessonText(await engine.request('save'))).lesson!;
  expect(lesson.stops[1]).toMatchObject({ title: 'Question', prose: [] });
  expect(JSON.stringify(lesson.stops[1]!.question)).toContain(title);
  markRunSaved();
  await perform(() => openLessonStop(lesson, 0));
  await perform(() => moveInLesson(lesson, 'next'));
  expect([useLesson.getState().phase, currentFrame().event]).toEqual(['there', event]);
});
