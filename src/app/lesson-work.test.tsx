// @vitest-environment happy-dom
// @module-tag soak
// A student's work on a lesson has an identity and a place, and survives new versions. e2e/classroom/lesson-work.spec.ts adds restarts.
import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { openCourseLesson } from '../addons/classroom/learn/state/course-lessons.ts';
import { toStudentLesson } from '../addons/classroom/lessons/model/student-lesson.ts';
import { downloadLesson, toSharedLesson } from '../addons/classroom/lessons/state/authoring.ts';
import { importLesson } from '../addons/classroom/lessons/state/import-lesson.ts';
import { addUserLesson, deleteUserLesson } from '../addons/classroom/lessons/state/lesson-edits.ts';
import { toPortableText } from '../addons/classroom/lessons/state/portable-text.ts';
import {
  answerLessonQuestion,
  findLessonById,
  moveInLesson,
  openLessonStop,
  resumeLesson,
  tryOpenLessonStop,
  useLesson,
} from '../addons/classroom/lessons/state/player.ts';
import { scoreLesson } from '../addons/classroom/lessons/state/progress.ts';
import { lessonProgressOf } from '../addons/classroom/lessons/state/stored-progress.ts';
import { editUserLesson } from '../addons/classroom/lessons/state/update-lesson.ts';
import { serveJobsInProcess } from '../runtime/jobs/testing.ts';
import { initContentStore } from '../ui/state/content/content.ts';
import { findUserLesson, useUserLessons } from '../ui/state/content/user-lessons.ts';
import { useUpdatePrompt, type UpdateChoice } from '../ui/state/documents/update-prompt.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { resetBrowserProfile } from '../ui/state/persistence/storage-testing.ts';
import { downloadText } from '../ui/state/sharing/download.ts';
import { leaveLesson, useUiState } from '../ui/state/ui-state.ts';
import { WORKER_JOB_LOADERS } from './jobs.ts';
import { closePage, renderPage } from './page-testing.tsx';

vi.mock('../ui/state/sharing/download.ts');

const step = (name: string): string =>
  `## ${name}\n\nAbout ${name}.\n\n### Question: Is ${name} chosen?\n\n- [x] Yes\n  > Right. It is.\n- [ ] No\n\n`;
const lessonOf = (...names: string[]): string =>
  `# My lesson\n\nAbout.\n\n${names.map(step).join('').replace('\n\n', '\n\n```scenario\ncluster 3\n```\n\n')}`;
const TEXT = lessonOf('a', 'b', 'c');

const openId = (): string => useUiState.getState().lesson;
const openLesson = () => findLessonById(openId())!;
const work = () => ({ ...lessonProgressOf(openId()), at: useLesson.getState().stop });
const storedTexts = (): string[] => useUserLessons.getState().lessons.map(({ text }) => text);
const next = () => act(() => moveInLesson(openLesson(), 'next'));

/** Leaves the open lesson, and opens a file. `choice` is given if and only if the page must ask. */
async function open(text: string, choice?: UpdateChoice, stop?: number): Promise<string> {
  const ask = vi.fn(() => choice ?? 'cancel');
  const unsubscribe = useUpdatePrompt.subscribe(({ question }) => question?.answer(ask()));
  act(leaveLesson);
  await act(() => importLesson({ kind: 'text', name: 'a.md', text, stop }));
  unsubscribe();
  expect(ask).toHaveBeenCalledTimes(choice === undefined ? 0 : 1);
  return openId();
}

const runNoticeAction = (label: string): void =>
  act(() =>
    useRunState
      .getState()
      .notices.findLast(({ action }) => action?.label === label)!
      .action!.run(),
  );

async function answer(...options: number[]): Promise<void> {
  for (const option of options) {
    act(() => answerLessonQuestion(openLesson(), option));
    await next();
  }
}

beforeAll(async () => {
  resetBrowserProfile();
  serveJobsInProcess(WORKER_JOB_LOADERS);
  await initContentStore(Promise.resolve(false));
  useUiState.setState({ view: 'guided' });
  await renderPage('cluster 3 clients=0');
});
beforeEach(() => {
  for (const { id } of useUserLessons.getState().lessons) act(() => deleteUserLesson(id, ''));
});
afterAll(closePage);

it('continues the same content in any form, unless the link names a step', async () => {
  const id = await open(TEXT);
  await answer(1);
  for (const text of [TEXT.replaceAll('\n', '\r\n'), toPortableText(TEXT), `${TEXT}<!-- mine -->\n`, TEXT]) {
    expect(await open(text)).toBe(id);
    expect(work()).toEqual({ stop: 1, at: 1, answers: { 0: 1 }, done: false });
  }
  expect(storedTexts()).toEqual([expect.stringContaining('mine')]);
  await open(TEXT, undefined, 0);
  expect(work()).toMatchObject({ at: 0, answers: { 0: 1 } });
});

it('continues a copy from release 0.6.0, which has hidden text, in a new student copy and in a course', async () => {
  const received = `${TEXT.replace('Yes', '[Yes](https://a.org "A title")')}[//]: # (A note)\n`;
  const expected = { stop: 1, at: 1, answers: { 0: 1 }, done: false };
  const id = await open(received);
  await answer(1);
  for (const text of [received, toStudentLesson(received)]) expect(await open(text)).toBe(id);
  const item = { id: 'mine', kind: 'Lesson', title: 'My lesson', description: '' } as const;
  for (const text of [received, toStudentLesson(received)]) {
    await act(() => openCourseLesson({ ...item, text }));
    expect(work()).toEqual(expected);
    expect(storedTexts()).toEqual([received, text]);
  }
  expect(useRunState.getState().notices.map(({ id }) => id)).not.toContain('correction');
  act(() => deleteUserLesson(id, ''));
  await open(received);
  expect(work()).toEqual(expected);
});

it('plays a received lesson that has an unclosed comment', async () => {
  await open(TEXT.replace('## c', '<!-- note ->\n\n## c'));
  expect(openLesson().stops).toHaveLength(2);
  expect(useUiState.getState().drawer).toBeNull();
});

it.each(['cancel', 'keep-both', 'update'] as const)('loses no answer to another lesson with the same title: %s', async (choice) => {
  await open(TEXT);
  await answer(0, 1, 0);
  const finished = work();
  await open(lessonOf('x', 'y'), choice);
  expect(storedTexts()).toHaveLength(choice === 'cancel' ? 1 : 2);
  expect(lessonProgressOf(openId()).answers).toEqual({});
  await open(TEXT);
  if (choice === 'update') runNoticeAction('Open the earlier version');
  await waitFor(() => expect(work()).toEqual({ ...finished, done: true, at: 2 }));
});

it('updates the namesake that was used last, and undoes that', async () => {
  const id = await open(TEXT);
  await answer(1);
  await open(lessonOf('x', 'y'), 'keep-both');
  await open(TEXT);
  expect(await open(TEXT.replace('Is a', 'Was a'), 'update')).toBe(id);
  runNoticeAction('Undo');
  await waitFor(() => expect(work()).toEqual({ stop: 1, at: 1, answers: { 0: 1 }, done: false }));
  expect(storedTexts()).toEqual([TEXT, lessonOf('x', 'y')]);
});

it('takes the student to a changed question, and finishes only after its answer', async () => {
  await open(TEXT);
  await answer(0, 0, 1);
  await open(TEXT.replace('Yes', 'Yes.'), 'update');
  expect(work()).toEqual({ stop: 2, at: 0, answers: { 1: 0, 2: 1 }, done: false });
  expect(scoreLesson(openLesson(), work())).toMatchObject({ right: 1, of: 3 });
  await act(() => openLessonStop(openLesson(), 2));
  await next();
  expect(work()).toMatchObject({ at: 0, done: false });
  await answer(0);
  await next();
  await next();
  await screen.findByText('You answered 2 of 3 correctly.');
});

it('keeps the work while the author renames the lesson, previews it, and cuts and pastes a step', async () => {
  const id = await open(TEXT);
  await answer(1, 0);
  await act(() => tryOpenLessonStop(openLesson(), 0, { isPreview: true }));
  for (const text of [TEXT.replace('My lesson', 'Votes'), '', lessonOf('b', 'c'), lessonOf('new', 'b', 'a', 'c').replace(/### Q[^#]*/, '')])
    act(() => editUserLesson(findUserLesson(id)!, 'votes', text));
  await act(() => resumeLesson(findLessonById(id)!));
  expect(work()).toEqual({ stop: 3, at: 3, answers: { 1: 0, 2: 1 }, done: false });
});

it.each([
  ['no right option', TEXT.replace('[x]', '[ ]'), 'has an error in line'],
  ['an unclosed comment', TEXT.replace('## c', '<!-- note ->\n\n## c'), 'is not closed'],
  ['a note that students would see', TEXT.replace('About a.', 'About a. %% It is. %%'), 'would see the note'],
  [
    'a later step that is never reached',
    `${TEXT}## d\n\n\`\`\`scenario\nrun until acknowledged z=9 within 1s\n\`\`\`\n`,
    'has an error in line',
  ],
])('shares no lesson with %s, but saves it as a draft', async (_, text, reason) => {
  const id = addUserLesson({ name: 'mine', text });
  await expect(toSharedLesson(id, text).build({ audience: 'students', privateContent: [] })).rejects.toThrow(reason);
  await act(() => downloadLesson(id));
  expect(downloadText).toHaveBeenLastCalledWith('mine-draft.md', toPortableText(text), 'text/markdown');
});

it('disables the editor’s link for a lesson with errors', async () => {
  await open(TEXT);
  act(() => useUiState.setState({ writing: openId(), drawer: 'writing' }));
  fireEvent.change(await screen.findByLabelText('Lesson source'), { target: { value: TEXT.replace('[x]', '[ ]') } });
  await waitFor(() => expect(screen.getByRole('button', { name: 'Copy a link' }).matches(':disabled, [aria-disabled=true]')).toBe(true));
});
