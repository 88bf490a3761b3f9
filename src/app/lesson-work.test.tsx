// @vitest-environment happy-dom
// @module-tag soak
// A student's work on a lesson has an identity and a place, and survives new versions. e2e/classroom/lesson-work.spec.ts adds restarts.
import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { findItemOfCopy } from '../addons/classroom/learn/model/course.ts';
import { openCourseLesson } from '../addons/classroom/learn/state/course-lessons.ts';
import { splitLessonStamp } from '../addons/classroom/lessons/model/lesson-stamp.ts';
import { withLessonStamp } from '../addons/classroom/lessons/model/stamp-lesson.ts';
import { toStudentLesson } from '../addons/classroom/lessons/model/student-lesson.ts';
import { downloadLesson, toSharedLesson } from '../addons/classroom/lessons/state/authoring.ts';
import { importLesson } from '../addons/classroom/lessons/state/import-lesson.ts';
import { addUserLesson, deleteUserLesson } from '../addons/classroom/lessons/state/lesson-edits.ts';
import { toPortableText, toSharedText } from '../addons/classroom/lessons/state/portable-text.ts';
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
import { editCopy, findCopy } from '../ui/state/documents/copies.ts';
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

type OpenOptions = Partial<Pick<Parameters<typeof importLesson>[0], 'stop' | 'route'>>;

/** Leaves the open lesson, and opens a file. `choice` is given if and only if the page must ask. */
async function open(text: string, choice?: UpdateChoice, { stop, route = 'file' }: OpenOptions = {}): Promise<string> {
  const ask = vi.fn(() => choice ?? 'cancel');
  const unsubscribe = useUpdatePrompt.subscribe(({ question }) => question?.answer(ask()));
  act(leaveLesson);
  await act(() => importLesson({ name: 'a.md', text, route, stop }));
  unsubscribe();
  expect(ask).toHaveBeenCalledTimes(choice === undefined ? 0 : 1);
  return openId();
}

const stamped = (text: string, revision: number, id = 'mine'): string => withLessonStamp(text, { id, editor: 'teacher', revision });
const itemOf = (text: string) => ({ id: 'mine', kind: 'Lesson', title: 'My lesson', description: '', text }) as const;
const lastNotice = () => useRunState.getState().notices.at(-1);
const edit = (id: string, text: string): void => act(() => editUserLesson(findUserLesson(id)!, 'my-lesson', text));

async function openFromCourse(text: string): Promise<string> {
  await act(() => openCourseLesson(itemOf(text)));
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
  await open(TEXT, undefined, { stop: 0 });
  expect(work()).toMatchObject({ at: 0, answers: { 0: 1 } });
});

it('continues a copy from release 0.6.0, which has hidden text, in a new student copy and in a course', async () => {
  const received = `${TEXT.replace('Yes', '[Yes](https://a.org "A title")')}[//]: # (A note)\n`;
  const expected = { stop: 1, at: 1, answers: { 0: 1 }, done: false };
  const id = await open(received);
  await answer(1);
  for (const text of [received, toStudentLesson(received)]) expect(await open(text)).toBe(id);
  for (const text of [received, toStudentLesson(received)]) {
    await openFromCourse(text);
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

it.each([
  ['stamps', stamped],
  ['no stamps', (text: string) => text],
])('continues the corrected lesson from an old link, and offers the earlier version, with %s', async (_, send) => {
  const id = await open(send(TEXT, 1));
  await answer(1, 0);
  await open(send(TEXT.replace('Is a', 'Was a'), 2), 'update');
  expect(await open(send(TEXT, 1), undefined, { route: 'link' })).toBe(id);
  expect(lastNotice()?.title).toBe('Your updated copy of this lesson is open');
  expect(work().answers).toEqual({ 1: 0 });
  runNoticeAction('Open the earlier version');
  await waitFor(() => expect(work()).toMatchObject({ at: 2, answers: { 0: 1, 1: 0 } }));
  expect(storedTexts()).toEqual([TEXT.replace('Is a', 'Was a'), TEXT]);
});

it('offers the later version to a student who has kept both, and reopens the earlier link', async () => {
  const earlier = await open(stamped(TEXT, 1));
  await answer(1);
  const later = await open(stamped(TEXT.replace('Is a', 'Was a'), 2), 'keep-both');
  expect(await open(stamped(TEXT, 1), undefined, { route: 'link' })).toBe(earlier);
  expect(
    useRunState
      .getState()
      .notices.map(({ title }) => title)
      .slice(-2),
  ).toEqual(['Your copy of this lesson is open', 'This is an earlier version of the lesson']);
  runNoticeAction('Open the later version');
  await waitFor(() => expect(openId()).toBe(later));
});

it('opens a new copy without the answers', async () => {
  const id = await open(TEXT);
  await answer(1);
  await open(TEXT);
  runNoticeAction('Open a new copy');
  await waitFor(() => expect(openId()).not.toBe(id));
  expect(work().answers).toEqual({});
});

it.each([
  ['edits', `${TEXT}## Mine\n`, edit],
  ['comments', `${TEXT}<!-- Ask Bob. -->\n`, (_: string, text: string) => open(text)],
])('keeps the earlier version with its %s', async (name, text, change) => {
  const id = await open(TEXT);
  await change(id, text);
  expect(await open(lessonOf('a', 'b'), 'update')).toBe(id);
  expect(lastNotice()?.text).toContain(`The earlier version, with all your ${name},`);
  expect(storedTexts()).toEqual([lessonOf('a', 'b'), text]);
  runNoticeAction('Undo');
  expect(storedTexts()).toEqual([text]);
  expect(await open(text)).toBe(id);
});

it('takes added comments silently, and asks before it replaces others', async () => {
  const id = await open(`${TEXT}<!-- Ask Bob. -->`);
  expect(await open(`${TEXT}<!-- Ask Bob twice. -->`)).toBe(id);
  expect(await open(`${TEXT}<!-- Ask Eve. -->`, 'update')).toBe(id);
  expect(storedTexts()).toEqual([`${TEXT}<!-- Ask Eve. -->`, `${TEXT}<!-- Ask Bob twice. -->`]);
});

describe('a stamp', () => {
  it('is stored in the record, and identifies the lesson whatever its title', async () => {
    const id = await open(stamped(TEXT, 1));
    await answer(1);
    expect([storedTexts(), findCopy(id)?.document?.stamp?.revision]).toEqual([[TEXT], 1]);
    expect(await open(stamped(lessonOf('x'), 2, 'other'))).not.toBe(id);
    expect(await open(stamped(TEXT.replace('My lesson', 'Votes'), 2), 'update')).toBe(id);
    expect(work()).toMatchObject({ at: 1, answers: { 0: 1 } });
    // A text editor leaves the revision as it is.
    expect(await open(stamped(TEXT.replace('My lesson', 'Ballots'), 2), 'update')).toBe(id);
  });

  it('opens the editor if it is malformed', async () => {
    await open(stamped(TEXT, 1).replace('-1\n', '-\n'));
    expect([useUiState.getState().drawer, lastNotice()?.text]).toEqual(['writing', expect.stringMatching(/^Line 2: .*synod-document/)]);
    act(() => useUiState.setState({ drawer: null }));
  });

  it('is passed on with an unchanged lesson, and gets another editor after an edit', async () => {
    const id = await open(stamped(TEXT, 1));
    const stampOf = (text: string) => splitLessonStamp(toSharedText(id, text, 'students')).stamp;
    expect(stampOf(TEXT)).toEqual({ id: 'mine', editor: 'teacher', revision: 1 });
    expect(stampOf(lessonOf('a'))).toMatchObject({ id: 'mine', editor: expect.not.stringMatching('teacher') });
  });

  it('leads the author’s link to a student copy, and their file to the original', async () => {
    const text = `${TEXT}<!-- Ask Bob. -->\n`;
    const id = addUserLesson({ name: 'my-lesson', text });
    const [link, file] = [toSharedText(id, text, 'students'), toSharedText(id, text, 'teacher')];
    expect(splitLessonStamp(link).stamp).toEqual(splitLessonStamp(file).stamp);
    expect(await open(file)).toBe(id);
    await answer(1);
    const copy = await open(link, undefined, { route: 'link' });
    expect([copy === id, work().answers]).toEqual([false, {}]);
    for (const saved of [file, link]) expect(await open(saved)).toBe(id);
    edit(id, lessonOf('a'));
    expect(await open(toSharedText(id, lessonOf('a'), 'students'), undefined, { route: 'link' })).toBe(copy);
    expect(storedTexts()).toEqual([lessonOf('a'), toPortableText(lessonOf('a'))]);
  });

  it('finds the renamed item of a course', () => {
    const renamed = { ...itemOf(stamped(TEXT, 2)), id: 'votes' };
    const course = { title: '', notation: '', items: [itemOf(stamped(TEXT, 1, 'other')), renamed] };
    expect(findItemOfCopy(course, 'lesson', { item: 'mine', version: '', documentId: 'mine' })).toBe(renamed);
  });
});

describe('a course', () => {
  it('takes over the copy of a link, corrects it without asking, and says so', async () => {
    const id = await open(stamped(TEXT, 1), undefined, { route: 'link' });
    await answer(1, 0);
    expect(await openFromCourse(stamped(TEXT.replace('About b', 'On b'), 2))).toBe(id);
    expect(lastNotice()).toMatchObject({ title: 'Your teacher updated this lesson', text: 'Your progress is kept.' });
    expect(await openFromCourse(stamped(TEXT.replace('Is a', 'Was a'), 3))).toBe(id);
    expect([lastNotice()?.title, work().answers]).toEqual(['Your teacher changed a question', { 1: 0 }]);
    expect(await open(stamped(TEXT, 1), undefined, { route: 'link' })).toBe(id);
  });

  it('leaves an edited lesson alone', async () => {
    const id = await openFromCourse(TEXT);
    edit(id, lessonOf('mine'));
    expect(await openFromCourse(lessonOf('a', 'b'))).not.toBe(id);
    expect(storedTexts()).toEqual([lessonOf('mine'), lessonOf('a', 'b')]);
  });

  it('leaves the lessons of another site alone, while a link continues one that no course has', async () => {
    const ids = [await openFromCourse(TEXT), await open(lessonOf('x'))];
    for (const id of ids) act(() => editCopy(id, (copy) => (copy.site = '/other/')));
    expect(ids).not.toContain(await openFromCourse(lessonOf('x')));
    act(() => deleteUserLesson(openId(), ''));
    expect(await open(lessonOf('x'))).toBe(ids[1]);
    expect(ids).not.toContain(await open(TEXT, 'keep-both'));
  });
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
  expect(downloadText).toHaveBeenLastCalledWith('mine-draft.md', toSharedText(id, text, 'teacher'), 'text/markdown');
});

it('disables the editor’s link for a lesson with errors', async () => {
  await open(TEXT);
  act(() => useUiState.setState({ writing: openId(), drawer: 'writing' }));
  fireEvent.change(await screen.findByLabelText('Lesson source'), { target: { value: TEXT.replace('[x]', '[ ]') } });
  await waitFor(() => expect(screen.getByRole('button', { name: 'Copy a link' }).matches(':disabled, [aria-disabled=true]')).toBe(true));
});
