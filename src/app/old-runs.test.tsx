// @vitest-environment happy-dom
// @module-tag slow
// Read-only old runs in the whole page: the offer to continue, an assignment, and a lesson's tasks.
import 'fake-indexeddb/auto';
import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { convertAssignment } from '../addons/classroom/homework/job/convert-assignment.ts';
import { loadAssignment } from '../addons/classroom/homework/job/load-assignment.ts';
import { SubmissionGrader } from '../addons/classroom/homework/job/submission-grader.ts';
import { addUserLesson } from '../addons/classroom/lessons/state/lesson-edits.ts';
import { findLessonById, openLessonStop, useLesson } from '../addons/classroom/lessons/state/player.ts';
import { drainGenerator } from '../core/history/searching.ts';
import type { RunViewModel } from '../runtime/host/protocol.ts';
import { initContentStore } from '../ui/state/content/content.ts';
import { findCopy, setCopy } from '../ui/state/documents/copies.ts';
import { findItem } from '../ui/state/content/item-access.ts';
import { useUserLessons } from '../ui/state/content/user-lessons.ts';
import { crashNode } from '../ui/state/controls/actions.ts';
import { executeCommand, isCommandOffered } from '../ui/state/controls/commands.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { featureRegistry } from '../ui/state/feature-registry.ts';
import { showStep } from '../ui/state/playback/step-playback.ts';
import { openTraceFile } from '../ui/state/runs/open-file.ts';
import { closePage, openScenario, renderPage, settle } from './page-testing.tsx';
import { requestSharedRun } from '../ui/state/sharing/shared-run.ts';

const START = 'cluster 3 exact election=lazy\ntimeout n1\nrun until leader n1\ncommand x=1\nrun 50ms\n';
/** Engine 5 changes the members with other messages than the current engine. */
const CHANGE = 'add-node\nreconfigure n1 n2 n3 n4\nrun 200ms\n';

const openRun = (): RunViewModel => useRunState.getState().run!;
const listOffers = (): unknown[] => useRunState.getState().notices.map(({ action }) => action?.label);

async function continueFromBanner(): Promise<void> {
  fireEvent.click(within(screen.getByRole('region', { name: 'Run status' })).getByRole('button', { name: 'Continue on engine 7' }));
  await waitFor(() => expect(useRunState.getState().notices.at(-1)?.title).toBe('You are now in an editable copy'));
  await settle();
}

beforeAll(async () => {
  await initContentStore(Promise.resolve(false));
  await renderPage('cluster 3 clients=0');
});
afterAll(closePage);

it('answers every action, and a move past the end, with the offer to continue', async () => {
  await openScenario(`engine 5\n${START}${CHANGE}`, 'guided');
  const before = await engine.request('digest');
  const actions = [...featureRegistry.commands].filter(
    ([id, { needs, shortcut }]) => isCommandOffered(id) && (needs !== undefined || shortcut?.causesFault === true),
  );
  for (const id of [...actions.map(([name]) => name), 'undo', 'play', 'singleEvent'] as const) {
    act(() => useRunState.setState({ notices: [] }));
    await act(async () => executeCommand(id, 2));
    expect(listOffers(), id).toEqual(['Continue on engine 7']);
  }
  expect(await engine.request('digest')).toEqual(before);

  await act(() => engine.request('seek', { event: 0 }));
  while (await act(() => showStep('next')));
  expect(openRun().tipEvent).toBe(before.event);
  expect((await requestSharedRun()).extent.endEvent).toBe(before.event);
  await settle();
  expect(screen.getByRole('button', { name: 'Next' }).getAttribute('aria-disabled')).toBe('true');
});

it('continues an assignment with its answer and its course item, and the result passes', async () => {
  const challenge = `title Stop n2\nengine 5\nquestion Who is left?\ngoal crashed n2\nfrom below\n${START}${CHANGE}`;
  await act(() => openTraceFile({ name: 'task.txt', text: challenge }));
  const original = openRun();
  const item = { id: 'task', checksum: '1' };
  setCopy(original.id, { purpose: 'received', item });
  for (const [label, value] of Object.entries({ 'Your name': 'Ada', 'Your answer': 'n1 and n3' })) {
    fireEvent.change(await screen.findByLabelText(label), { target: { value } });
    fireEvent.blur(screen.getByLabelText(label));
    await settle();
  }
  await continueFromBanner();
  expect(openRun()).toMatchObject({ title: 'Stop n2 (continued)', author: 'Ada', notes: 'n1 and n3' });
  expect([findCopy(original.id)?.item, findCopy(openRun().id)?.item]).toEqual([undefined, item]);
  expect(screen.getByText('Who is left?')).toBeDefined();

  await act(() => crashNode(2));
  await screen.findByText('1 of 1 goal reached');
  const grader = new SubmissionGrader(await convertAssignment(await loadAssignment('task.txt', challenge, () => '')));
  const grade = await grader.grade(await engine.request('save'), async (work) => drainGenerator(work));
  expect(grade).toMatchObject({ verdict: 'passed', author: 'Ada' });
});

const LESSON = `# An old lesson

About.

- Engine: 5
- Other steps: skipped

## A leader

~~~scenario
${START}~~~

n1 leads.

## A turn

~~~scenario
${CHANGE}~~~

n4 has joined.

- Try: Crash n2.
- Goal: crashed n2

## A task

~~~scenario
crash n2
run 10ms
~~~

n2 is down.

- Try: Crash n3.
- Goal: crashed n3
- Done: n3 is down too.
`;

it('plays a lesson through ordinary and read-only stops, and lets the student do its tasks', async () => {
  useUserLessons.setState({ loaded: true });
  const lesson = findLessonById(addUserLesson({ name: 'old', text: LESSON }))!;
  const expectStop = async (stop: number, oldEngine?: number): Promise<void> => {
    await waitFor(() => expect(useLesson.getState()).toMatchObject({ stop, phase: 'there' }));
    await settle();
    expect(openRun().oldEngine).toBe(oldEngine);
  };
  await act(() => openLessonStop(lesson, 0));
  await expectStop(0);
  await act(() => showStep('next'));
  await expectStop(1, 5);

  await continueFromBanner();
  await expectStop(1);
  await act(() => crashNode(2));
  await expectStop(2, 5);
  expect((await engine.request('runs')).filter(({ title }) => title === lesson.title)).toHaveLength(1);

  await continueFromBanner();
  await act(() => crashNode(3));
  await screen.findByText('Done.');
  await act(() => showStep('next'));
  expect(findItem('progress', lesson.id)).toMatchObject({ done: true });
});
