// @vitest-environment happy-dom
// @module-tag soak
// Builds a run and edits a lesson in a course's notation.
import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { setCurrentNotation } from '../base/index.ts';
import { openLessonEditor } from '../addons/classroom/lessons/state/authoring.ts';
import { addUserLesson } from '../addons/classroom/lessons/state/lesson-edits.ts';
import { useUserLessons } from '../ui/state/content/user-lessons.ts';
import { downloadText } from '../ui/state/sharing/download.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { chooseNotation } from '../ui/state/page/notation.ts';
import { openTraceFile } from '../ui/state/runs/open-file.ts';
import { chooseMenuEntry, closePage, currentFrame, openScenario, renderPage, runUntil, settle } from './page-testing.tsx';
import { listBuiltInLessons } from '../addons/classroom/lessons/model/index.ts';
import { lastLessonStopInRun } from '../addons/classroom/lessons/model/stop-scenario.ts';
import { findPresentedRun, openPresentedStop } from '../addons/classroom/lecture/state/lesson-lecture.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';

vi.mock('../ui/state/sharing/download.ts');

const NOTATION = 'names=S1 values=plain';

beforeAll(async () => {
  await renderPage('cluster 3');
  act(() => chooseNotation(NOTATION));
});
afterAll(() => {
  closePage();
  setCurrentNotation({});
});

eachByTier(it, { slow: 1 }, ['', 'protocol=raft'])(
  'New run has five nodes and a leader, and Send sends plain values (%s)',
  async (setting) => {
    await openScenario(`cluster 3 ${setting}`);
    const { protocol } = currentFrame().config;
    await chooseMenuEntry('Scenarios', 'New run');
    await waitFor(() => expect(currentFrame().nodes).toHaveLength(5));
    await settle();
    expect(currentFrame()).toMatchObject({ config: { protocol }, leader: { node: 1 } });
    expect(currentFrame().nodes.filter(({ role }) => role === 'follower')).toHaveLength(4);
    for (const count of [1, 2]) {
      await act(() => engine.request('run-script', { script: 'send', asChapter: false }));
      await runUntil(`acknowledged ${count}`);
    }
    expect((await engine.request('save')).text).toMatch(/"key":"v","value":"add".*"key":"v","value":"cmp"/s);
  },
);

it('a branch that forks before the assignment reaches no goal', async () => {
  await act(() =>
    openTraceFile(new File(['title T\ngoal crashed n2\nfrom below\ncluster 3\ntimeout n1\nrun until leader n1'], 'task.txt')),
  );
  await screen.findByText('Not reached yet');
  await act(() => engine.request('seek-time', { at: 0 }));
  await act(() => engine.request('input', { input: { kind: 'crash', node: 2 } }));
  await runUntil('leader');
  await screen.findByText('Does not count on this branch');
  expect(screen.getByText('0 of 1 goal reached')).toBeDefined();
});

it('the lesson editor saves the notation, and declares it when the author types one of its names', async () => {
  const text = '# T\n\nAbout.\n\n## One\n\n```scenario\ncluster 3\ntimeout n1\n```\n\nText.\n';
  useUserLessons.setState({ loaded: true });
  act(() => openLessonEditor(addUserLesson({ name: 't', text })));
  const field = await screen.findByLabelText<HTMLTextAreaElement>('Lesson source');
  fireEvent.click(screen.getByRole('button', { name: 'Save as a file' }));
  await waitFor(() =>
    expect(downloadText).toHaveBeenCalledWith('t.md', expect.stringContaining(`notation ${NOTATION}\n`), 'text/markdown'),
  );
  fireEvent.change(field, { target: { value: text.replace('n1', 'S1') } });
  field.setSelectionRange(text.indexOf('n1') + 2, text.indexOf('n1') + 2);
  await waitFor(() => expect(field.value).toContain(`notation ${NOTATION}\ncluster 3`));
  expect(field.value.slice(0, field.selectionStart)).toMatch(/timeout S1$/);
  expect(field.getAttribute('aria-invalid')).toBe('false');
});

it('a presented lesson continues in the same lesson after its run is renamed', async () => {
  const lesson = listBuiltInLessons().find((each) => lastLessonStopInRun(each, 0) < each.stops.length - 1)!;
  await openScenario('cluster 3');
  await act(() => openPresentedStop({ lesson, stop: 0 }, []));
  const run = useRunState.getState().run!;
  const expected = { lesson, first: 0, last: lastLessonStopInRun(lesson, 0) };
  expect(await findPresentedRun({ ...run, title: 'Week 3' })).toMatchObject(expected);
  expect(await findPresentedRun({ ...run, session: 'from a file' })).toMatchObject(expected);
});
