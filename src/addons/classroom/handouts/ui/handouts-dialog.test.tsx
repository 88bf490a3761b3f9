// @vitest-environment happy-dom
// @module-tag slow
import { act, cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { downloadFile } from '../../../../ui/state/sharing/download.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { useUserLessons } from '../../../../ui/state/content/user-lessons.ts';
import { FakeJobWorker, serveJobsInProcess } from '../../../../runtime/jobs/testing.ts';
import { createHandout } from '../job/create-handout.ts';
import { HandoutsDialog } from './HandoutsDialog.tsx';

vi.mock('../../../../ui/state/sharing/download.ts');
afterEach(cleanup);
beforeEach(() => serveJobsInProcess({ createHandout: () => Promise.resolve(createHandout) }));

const ownLesson = (condition: string): string => `# My election

## Start

\`\`\`scenario
cluster 3
timeout n1
run until leader n1
expect ${condition}
\`\`\`

### Question: Who leads?

- [x] n1
  > Right. It had the first timeout.
- [ ] n2
`;

function saveHandout(text: string, ...choices: string[]): void {
  useUserLessons.setState({ lessons: [{ id: 'own-1', name: 'my-election', text }] });
  useUiState.setState({ lesson: 'own-1' });
  vi.mocked(downloadFile).mockClear();
  render(<HandoutsDialog />);
  for (const choice of choices) fireEvent.click(screen.getByRole('radio', { name: choice }));
  fireEvent.click(screen.getByText('Save as a file'));
}

it.each([
  ['LaTeX', 'worksheet.tex', false],
  ['HTML', 'worksheet.html', false],
  ['Questions for Moodle', 'moodle.xml', true],
  ['Notes for the teacher', 'notes.html', true],
])('saves the user’s open lesson as %s', async (choice, suffix, hasAnswer) => {
  saveHandout(ownLesson('leader n1'), choice);
  await waitFor(() => expect(downloadFile).toHaveBeenCalled(), { timeout: 60_000 });
  const [name, file] = vi.mocked(downloadFile).mock.lastCall!;
  const text = await file.text();
  expect([name, text.includes('Who leads?'), text.includes('first timeout')]).toEqual([`synod-my-election-${suffix}`, true, hasAnswer]);
});

it('explains why a lesson that does not run has no handout', async () => {
  saveHandout(ownLesson('leader n2'), 'HTML');
  expect((await screen.findByRole('alert', {}, { timeout: 60_000 })).textContent).toContain('does not reach all of its steps');
});

it('shows the progress, and ends the job on Cancel without an error', async () => {
  const worker = FakeJobWorker.install<'createHandout'>();
  saveHandout(ownLesson('leader n1'));
  act(() => worker.progress({ stage: 'lessons', completedSteps: 1 }));
  expect(screen.getByRole<HTMLProgressElement>('progressbar').value).toBe(1);
  await act(async () => fireEvent.click(screen.getByText('Cancel')));
  expect([worker.terminated, screen.queryByRole('progressbar'), screen.queryByRole('alert')]).toEqual([true, null, null]);
  expect(screen.getByText('Save as a file')).toBeDefined();
  expect(downloadFile).not.toHaveBeenCalled();
});

it('names the steps whose questions need a worksheet text', () => {
  const lesson = ownLesson('leader n1');
  saveHandout(`${lesson}\n## Later\n\n${lesson.slice(lesson.indexOf('### Question'))}`, 'HTML');
  expect(screen.getByText(/leaves out the text of these steps/).textContent).toContain(': “Later”.');
});
