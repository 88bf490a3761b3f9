// @vitest-environment happy-dom
// @module-tag slow
import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { registerFeatures } from '../../../../ui/state/feature-registry.ts';
import { getItems } from '../../../../ui/state/content/item-access.ts';
import { replaceItems } from '../../../../ui/state/content/content-testing.ts';
import { openTraceFile } from '../../../../ui/state/runs/open-file.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { restartLesson, resumeLesson } from '../../lessons/state/player.ts';
import { learnManifest } from '../feature.ts';
import { CORE_ITEMS, PATH_ITEMS } from '../model/learning-path.ts';
import { setCopy } from '../../../../ui/state/documents/copies.ts';
import { useCourse } from '../state/course.ts';
import { continuePath, markPathItemDone } from '../state/path-progress.ts';
import { CourseSection, PathDrawer } from './PathDrawer.tsx';
import { PathItemEnd } from './PathItemEnd.tsx';
import { useOpenCourseItem } from '../state/open-item.ts';

vi.mock('../../../../ui/state/runs/open-file.ts', () => ({ openTraceFile: vi.fn() }));
vi.mock('../../lessons/state/player.ts', () => ({ restartLesson: vi.fn(), resumeLesson: vi.fn() }));
vi.mock('../state/built-in-attempt.ts', () => ({ isAttemptAtBuiltIn: async (_: string, { id }: { id: string }) => id === 'first-leader' }));
registerFeatures([learnManifest]);
beforeEach(() => {
  useUiState.setState({ drawer: 'lessons' });
  replaceItems('progress', {});
  replaceItems('position', {});
});
afterEach(cleanup);

it('counts the finished items, and continues with the first unfinished one without clearing its answers', async () => {
  markPathItemDone(PATH_ITEMS[0]!);
  render(<PathDrawer />);
  expect(screen.getByLabelText<HTMLProgressElement>(`1 of ${CORE_ITEMS.length} done`).value).toBe(1);
  fireEvent.click(screen.getByText('Continue: Why a majority is needed'));
  await waitFor(() => expect(resumeLesson).toHaveBeenCalledWith(expect.objectContaining({ id: 'majority' })));
  expect(restartLesson).not.toHaveBeenCalled();
});

it.each([
  [{ ok: true } as const, null],
  [{ ok: false, error: 'The engine stopped.' } as const, 'lessons'],
])('closes the drawer only if the assignment opens: %o', async (result, drawer) => {
  CORE_ITEMS.forEach(markPathItemDone);
  vi.mocked(openTraceFile).mockResolvedValue(result);
  await continuePath();
  expect(openTraceFile).toHaveBeenLastCalledWith(expect.objectContaining({ name: 'Elect a new leader' }), {
    continues: true,
    isBuiltIn: true,
  });
  expect(useUiState.getState().drawer).toBe(drawer);
});

it('collapses the items outside the core path, unless the student has worked on one', () => {
  expect(render(<PathDrawer />).container.querySelector('details')!.open).toBe(false);
  cleanup();
  markPathItemDone({ id: 'phantom' });
  expect(render(<PathDrawer />).container.querySelector('details')!.open).toBe(true);
});

it('shows progress in the required and in the optional steps, and resumes a finished lesson that has optional steps left', async () => {
  const at = (stop: number, done = false) => ({ stop, answers: {}, done });
  replaceItems('progress', { ballots: at(2), 'leader-dies': at(7), retries: at(4, true) });
  render(<PathDrawer />);
  expect(screen.getAllByText(/^step /).map((status) => status.textContent)).toEqual(['step 3 of 6', 'step 8 of 10']);
  fireEvent.click(screen.getByLabelText('Continue Why clients retry'));
  await waitFor(() => expect(resumeLesson).toHaveBeenCalledWith(expect.objectContaining({ id: 'retries' })));
});

it('opens a finished lesson without restarting it, and shows the step at which a lesson continues', async () => {
  const lessons = { 'one-log': { stop: 4, answers: { 0: 1, 4: 1 }, done: true }, ballots: { stop: 3, answers: {}, done: false } };
  replaceItems('progress', lessons);
  replaceItems('position', { ballots: { run: 'a', at: { stop: 1, place: null, left: null } } });
  render(<PathDrawer />);
  expect(screen.getByText(/^step /).textContent).toBe('step 2 of 6');
  fireEvent.click(screen.getByLabelText('Open Why replicas need one log'));
  await waitFor(() => expect(resumeLesson).toHaveBeenCalledWith(expect.objectContaining({ id: 'one-log' })));
  expect(restartLesson).not.toHaveBeenCalled();
});

it('shows the path when nothing is left', async () => {
  PATH_ITEMS.forEach(markPathItemDone);
  useUiState.setState({ drawer: null });
  await continuePath();
  expect(useUiState.getState().drawer).toBe('lessons');
});

it('records a solved assignment and offers the next item, but ignores work that is not on the path', async () => {
  const { container } = render(
    <>
      <PathItemEnd kind="Assignment" name="Elect a new leader" />
      <PathItemEnd kind="Assignment" name="Deliver every message yourself" />
      <PathItemEnd kind="Assignment" name="majority" />
      <PathItemEnd kind="Lesson" name="own-1" />
    </>,
  );
  await screen.findByRole('button');
  expect(getItems('progress')).toEqual({ 'assignment:first-leader': { stop: 0, answers: {}, done: true } });
  expect(container.textContent).toBe('Next: Deliver every message yourself');
});

it('marks a solved assignment of the site’s course as done', async () => {
  const items = ['First', 'Second'].map(
    (title) => ({ id: title.toLowerCase(), kind: 'Assignment', title, description: '', text: '' }) as const,
  );
  useCourse.setState({ course: { title: 'Distributed systems', notation: '', items } });
  render(<CourseSection />);
  useOpenCourseItem.setState({ id: 'second' });
  render(<PathItemEnd kind="Assignment" name="A variant’s title" />);
  expect((await screen.findByLabelText('Done')).closest('li')!.textContent).toBe('Second');
  expect(Object.keys(getItems('progress'))).toEqual(['course:/second']);
});

it.each([
  ['the title', '# Votes', '# Voting', 1],
  ['an option', 'Yes', 'Yes.', 0],
])('marks a finished lesson of the course by its published version, in which %s has changed', (_, from, to, marks) => {
  const text = '# Votes\n\n## One\n\n### Question: Chosen?\n\n- [x] Yes\n- [ ] No\n';
  const item = { id: 'votes', kind: 'Lesson', title: 'Votes', description: '', text } as const;
  replaceItems('lesson', { 'own-1': { name: 'votes', text } });
  setCopy('own-1', { purpose: 'received', item: { id: item.id, checksum: '' } });
  replaceItems('progress', { 'own-1': { stop: 0, answers: { 0: 0 }, done: true } });
  useCourse.setState({ course: { title: 'Distributed systems', notation: '', items: [{ ...item, text: text.replace(from, to) }] } });
  render(<CourseSection />);
  expect(screen.queryAllByLabelText('Done')).toHaveLength(marks);
});

it('lists a lecture and the lesson with its title in one row', () => {
  const items = (['Lesson', 'Run'] as const).map((kind) => ({ id: kind, kind, title: 'A gap', description: '', text: '' }));
  useCourse.setState({ course: { title: 'Distributed systems', notation: '', items } });
  render(<CourseSection />);
  expect(screen.getAllByRole('listitem').map((row) => row.textContent)).toEqual(['A gapLectureAs a lesson']);
});
