// @vitest-environment happy-dom
// @module-tag slow
// Plants a marker in every private field, and searches for it in everything that the page shares. cli/student-copies.test.ts covers the CLI.
import { readFileSync } from 'node:fs';
import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { useExportState, updateExportOptions, type ExportFormatId } from '../features/export/state/export-state.ts';
import { copyExplorationLink, useExploration } from '../addons/verification/explore/state/exploration.ts';
import { downloadAssignment, downloadSubmission, toSharedAssignment } from '../addons/classroom/homework/state/assignment-actions.ts';
import { useAssignmentDraft } from '../addons/classroom/homework/state/assignment-draft.ts';
import { downloadLesson, toSharedLesson } from '../addons/classroom/lessons/state/authoring.ts';
import { addUserLesson } from '../addons/classroom/lessons/state/lesson-edits.ts';
import { downloadRunFromList } from '../features/runs/state/stored-runs.ts';
import { serveJobsInProcess } from '../runtime/jobs/testing.ts';
import { findMarkers, LESSON_MARKERS, MARKED_LESSON, makeMarkedLecture, RUN_MARKERS } from '../runtime/traces/marker-testing.ts';
import { runCommand } from '../ui/state/controls/commands.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { readLectureFile } from '../core/trace/lecture-file.ts';
import { openPart } from '../ui/state/lecture/lecture-parts.ts';
import { loadLectureFile } from '../ui/state/lecture/open-lecture-file.ts';
import { useOpenLecture } from '../ui/state/lecture/open-lecture.ts';
import { saveRunAsFile } from '../ui/state/runs/save-run.ts';
import { saveAsWebPage } from '../ui/state/sharing/share-actions.ts';
import { closeShareDialog, copyShareLink } from '../ui/state/sharing/share.ts';
import { closeDialog, useUiState } from '../ui/state/ui-state.ts';
import { hasUnsavedWork, useReplaceRunPrompt } from '../ui/state/runs/unsaved-changes.ts';
import { OPENED_FILES_MESSAGE } from '../runtime/files/opened-files.ts';
import { importDroppedFiles } from './drop-and-paste.ts';
import { makeMarkedSubmission, WORK_MARKERS } from '../addons/classroom/homework/job/marked-submission-testing.ts';
import { installConsoleApi } from './console.ts';
import { WORKER_JOB_LOADERS } from './jobs.ts';
import { closePage, renderPage, settle } from './page-testing.tsx';

/** Downloads and copied links. */
const outputs = vi.hoisted((): File[] => []);
vi.mock('../ui/state/sharing/download.ts', () => {
  const download = (name: string, content: string | Blob): number => outputs.push(new File([content], name));
  return { downloadText: download, downloadFile: download };
});
vi.mock('../features/export/state/page-fonts.ts', () => ({ listPageFonts: () => [] }));
// Node has no canvas, so a video is the list of the shapes that were painted.
const painted = vi.hoisted(() => new Set<string>());
vi.mock('../runtime/paint-shapes.ts', () => ({
  makeCanvas: () => ({}),
  paintImage: (_context: unknown, image: unknown) => painted.add(JSON.stringify(image)),
}));
vi.mock('../features/export/job/gif.ts', () => ({
  makeGifEncoder: () => ({ add: () => undefined, end: () => new Blob(['GIF89a', ...painted]) }),
}));

const LECTURE = makeMarkedLecture();

const click = async (name: string | RegExp, role = 'button'): Promise<boolean> => fireEvent.click(await screen.findByRole(role, { name }));
const markersOf = async (file: File): Promise<string[]> => findMarkers(new Uint8Array(await file.arrayBuffer()));
const isSaved = (): boolean => !hasUnsavedWork();
const lastNotice = (): string | undefined => useRunState.getState().notices.at(-1)?.text;

async function takeOutput(): Promise<File> {
  await waitFor(() => expect(outputs, JSON.stringify(useExportState.getState().status)).toHaveLength(1));
  await settle();
  return outputs.pop()!;
}

/** Starts an action that asks for a copy, and accepts the default unless `copy` is given. */
async function share(start: () => unknown, copy?: 'Teacher copy' | 'With answers' | 'Without answers'): Promise<File> {
  act(() => void start());
  await settle();
  expect(outputs).toEqual([]);
  if (copy !== undefined) await click(copy, 'radio');
  fireEvent.click((await screen.findByRole('dialog')).querySelector('[data-first]') ?? screen.getByRole('button', { name: 'Export' }));
  return takeOutput();
}

function openExport(format: ExportFormatId): void {
  updateExportOptions({ format });
  runCommand('export');
}

beforeAll(async () => {
  vi.stubGlobal('ClipboardItem', undefined);
  vi.spyOn(navigator.clipboard, 'writeText').mockImplementation((text) => Promise.resolve(void outputs.push(new File([text], 'link'))));
  serveJobsInProcess(WORKER_JOB_LOADERS);
  // PDF and PNG are drawn from the same shapes as SVG and TikZ.
  updateExportOptions({ slidesFormat: 'svg', figureFormat: 'tikz', videoFormat: 'gif', fps: { gif: 2, mp4: 2, webm: 2 } });
  await renderPage('cluster 3');
  vi.stubGlobal('fetch', () => Promise.resolve(new Response(readFileSync('tools/build/standalone/template.html', 'utf8'))));
  await act(() => engine.request('open-trace', { name: 'lecture', text: LECTURE }));
  await settle();
});
beforeEach(() =>
  act(() => {
    closeDialog();
    closeShareDialog();
    useRunState.setState({ notices: [] });
    useReplaceRunPrompt.setState({ savedFingerprint: '' });
  }),
);
afterAll(closePage);

interface ExpectedExport {
  /** The markers in the teacher copy, if the dialog offers one. */
  readonly teacher?: readonly string[];
  /** What Synod says if the file is dropped, or null if Synod opens it. */
  readonly notice: string | null;
}

const EXPORTS: Readonly<Record<ExportFormatId, ExpectedExport>> = {
  slides: { notice: OPENED_FILES_MESSAGE },
  video: { notice: OPENED_FILES_MESSAGE },
  picture: { notice: OPENED_FILES_MESSAGE },
  figure: { notice: 'No table of logs was read' },
  lesson: { teacher: ['note'], notice: null },
  messages: { notice: OPENED_FILES_MESSAGE },
  events: { notice: 'synod check' },
  shiviz: { notice: null },
  chrome: { notice: OPENED_FILES_MESSAGE },
  mermaid: { notice: '' },
  history: { notice: 'synod check' },
  edn: { notice: 'synod check' },
  itf: { notice: OPENED_FILES_MESSAGE },
  csv: { notice: 'No table of logs was read' },
};

const ANSWER_FORMATS: readonly ExportFormatId[] = ['slides', 'video', 'messages'];

it('covers every export format', async () => {
  const { EXPORT_ENTRIES } = await import('../features/export/ui/export-formats.ts');
  expect(EXPORT_ENTRIES.flatMap(({ formats }) => formats.map(({ id }) => id)).sort()).toEqual(Object.keys(EXPORTS).sort());
});

it.each(Object.keys(EXPORTS) as ExportFormatId[])('the %s export is a student copy by default, and is not misread', async (format) => {
  const { teacher, notice } = EXPORTS[format];
  const file = await share(() => openExport(format), ANSWER_FORMATS.includes(format) ? 'With answers' : undefined);
  expect(await markersOf(file)).toEqual([]);
  expect(file.name.split('-student-copy')).toHaveLength(teacher === undefined ? 1 : 2);
  expect(isSaved()).toBe(false);
  if (teacher === undefined) expect(screen.queryByRole('radio', { name: 'Teacher copy' })).toBeNull();
  else expect(await markersOf(await share(() => openExport(format), 'Teacher copy'))).toEqual(teacher);
  expect(isSaved()).toBe(false);
  act(closeDialog);
  expect(useExportState.getState().options.audience).toBe('students');
  if (notice === null) return;
  await act(() => importDroppedFiles({ files: [file], folders: [] }));
  if (format === 'mermaid') expect(useUiState.getState().dialog).toBe('votes');
  else expect(lastNotice()).toContain(notice);
  act(closeDialog);
});

it('says whether an export includes the answers, and keeps the private notes out of slides that do', async () => {
  act(() => runCommand('share'));
  await screen.findByText('2 steps. Includes the answer to 1 question.');
  act(() => (closeShareDialog(), openExport('lesson')));
  await screen.findByText(/^2 steps\. Includes the answer to 1 question\. .* It shows 1 question as text with its answer/);
  expect(await markersOf(await share(() => openExport('slides'), 'With answers'))).toEqual([]);
  expect(useExportState.getState().status).toMatchObject({ note: '3 slides from 2 steps. Includes the answer to 1 question.' });
});

it.each(ANSWER_FORMATS)('the %s export waits for a choice about the answers, each time', async (format) => {
  act(() => openExport(format));
  await screen.findByText('Choose “Without answers” or “With answers”.');
  expect(screen.queryByRole('radio', { name: /answers$/, checked: true })).toBeNull();
  expect(screen.getByRole('button', { name: 'Export' })).toHaveProperty('disabled', true);
  await click('With answers', 'radio');
  expect(screen.getByRole('button', { name: 'Export' })).toHaveProperty('disabled', false);
  act(closeDialog);
  expect(useExportState.getState().options.answers).toBeNull();
});

it.each([
  [
    'slides',
    '1 slide from 1 step. Leaves out the answer to 1 question. Stops at the first question, because the later steps can show its answer.',
  ],
  ['video', 'from 1 step.'],
] as const)('the %s export without answers stops at the first question', async (format, note) => {
  const file = await share(() => openExport(format), 'Without answers');
  expect(file.name).toContain('-student-copy');
  expect(useExportState.getState().status).toMatchObject({ note: expect.stringContaining(note) as string });
  expect(await markersOf(file)).toEqual([]);
});

it('offers no step after the first question for slides without answers', async () => {
  act(() => openExport('slides'));
  fireEvent.click(await screen.findByRole('radio', { name: 'Without answers' }));
  expect(screen.queryByRole('button', { name: 'All steps' })).toBeNull();
  fireEvent.keyDown(screen.getByRole('combobox', { name: 'Last step' }), { key: 'Enter' });
  expect(await screen.findAllByRole('option')).toHaveLength(1);
  act(closeDialog);
});

it('marks the run as saved only when the file has the notes', async () => {
  expect((await share(() => runCommand('save'))).name).toBe('lecture-student-copy.synod.json');
  expect([isSaved(), lastNotice()]).toEqual([false, expect.stringMatching(/leaves out your private notes.*also save a teacher copy/)]);
  expect((await share(() => runCommand('save'), 'Teacher copy')).name).toBe('lecture.synod.json');
  expect([isSaved(), lastNotice()]).toEqual([true, expect.stringContaining('includes your private notes')]);
});

it('the console makes a student copy unless it is asked for the teacher’s', async () => {
  installConsoleApi();
  expect(await markersOf(new File([await window.synod.standAlone()], 'page'))).toEqual([]);
  expect(await markersOf(new File([await window.synod.standAlone({ teacherCopy: true })], 'page'))).toEqual(RUN_MARKERS);
});

it('saves everything without asking when the run is about to be lost', async () => {
  await act(saveRunAsFile);
  expect(await markersOf(await takeOutput())).toEqual(RUN_MARKERS);
  expect(lastNotice()).toContain('private notes');
});

describe('only the teacher copy has the markers', () => {
  const addLesson = (): string => addUserLesson({ name: 'quorums', text: MARKED_LESSON });
  const saveFromList = async (): Promise<boolean> =>
    downloadRunFromList(
      (await engine.request('runs')).find(({ title }) => title === 'Lecture')!,
      { offersStudentCopy: true },
    );
  const exploration = { trace: LECTURE, branch: 2, event: 1, at: 0, options: useExploration.getState().options };

  it.each<[string, readonly string[], () => unknown]>([
    ['a run’s file', RUN_MARKERS, () => runCommand('save')],
    ['a run’s web page', RUN_MARKERS, () => runCommand('exportPage')],
    ['a file from My runs', RUN_MARKERS, saveFromList],
    ['an exploration’s link', RUN_MARKERS, () => copyExplorationLink(exploration)],
    ['a lesson’s file', LESSON_MARKERS, () => downloadLesson(addLesson())],
    ['a lesson’s link', LESSON_MARKERS, () => copyShareLink(toSharedLesson(addLesson(), MARKED_LESSON))],
    ['a lesson’s web page', LESSON_MARKERS, () => saveAsWebPage(toSharedLesson(addLesson(), MARKED_LESSON))],
  ])('%s', async (_name, markers, start) => {
    expect(await markersOf(await share(start))).toEqual([]);
    expect(await markersOf(await share(start, 'Teacher copy'))).toEqual(markers);
  });

  it.each([undefined, 'Teacher copy'] as const)('a run’s link, with its embed code: %s', async (copy) => {
    const markers = copy === undefined ? [] : RUN_MARKERS;
    expect(await markersOf(await share(() => runCommand('link'), copy))).toEqual(markers);
    expect(lastNotice()).toContain('2 steps. Includes the answer to 1 question.');
    await click('Other ways to share…');
    if (copy !== undefined) await click(copy, 'radio');
    await settle();
    fireEvent.click(await screen.findByText('More options'));
    await click('Copy: Embed code');
    expect(await markersOf(await takeOutput())).toEqual(markers);
  });
});

it('an assignment has nothing private of the run that it was made from', async () => {
  const draft = { ...useAssignmentDraft.getState(), goals: [{ condition: 'leader n3', points: 1 }], hasVariants: false };
  const item = toSharedAssignment(draft);
  for (const start of [() => downloadAssignment(draft), () => copyShareLink(item), () => saveAsWebPage(item)]) {
    await act(async () => void (await start()));
    expect(await markersOf(await takeOutput())).toEqual([]);
  }
});

it('a student copy replays to the same state on one branch, and is shared again without a question', async () => {
  const { digest } = await engine.request('digest');
  const text = await (await share(() => runCommand('save'))).text();
  expect(await act(() => engine.request('open-trace', { name: 'copy', text }))).toMatchObject({ note: null });
  await settle();
  expect(await engine.request('digest')).toMatchObject({ digest });
  expect(useRunState.getState().run!.branches).toHaveLength(1);
  act(() => runCommand('save'));
  expect((await takeOutput()).name).toBe('lecture.synod.json');
});

describe('a lecture with several parts', () => {
  const parts = [LECTURE, LECTURE.replace('"title":"Lecture"', '"title":"Sequel"')];

  beforeAll(async () => {
    await act(() => loadLectureFile({ title: 'Week 3', parts }, 'week-3'));
    await act(() => openPart(0));
    await settle();
  });
  afterAll(() => act(() => useOpenLecture.setState({ lecture: null })));

  it.each(['Copy a link', 'Save as a web page', 'Save as a file'])('“%s” has the markers only in the teacher copy', async (button) => {
    for (const copy of ['Student copy', 'Teacher copy']) {
      act(() => runCommand('share'));
      await screen.findByRole('dialog', { name: 'Share this lecture' });
      await screen.findByText('2 parts. Includes the answers to 2 questions.', { selector: 'dd' });
      await click(copy, 'radio');
      await click(button);
      expect(await markersOf(await takeOutput())).toEqual(copy === 'Student copy' ? [] : RUN_MARKERS);
    }
  });

  it('uses the typed title for its file and its deck, and can share one part', async () => {
    act(() => runCommand('share'));
    fireEvent.change(await screen.findByLabelText('Title'), { target: { value: 'Week 4' } });
    await click('Save as a file');
    const file = await takeOutput();
    expect(file.name).toBe('week-4-student-copy.synod-lecture.json');
    expect(readLectureFile(await file.text(), '')).toMatchObject({ value: { title: 'Week 4', parts: { length: 2 } } });

    act(() => runCommand('share'));
    await click('Slides');
    await click('With answers', 'radio');
    await click('Export');
    const deck = await takeOutput();
    expect([deck.name, await markersOf(deck)]).toEqual(['week-4-lecture.zip', []]);
    expect(useExportState.getState().status).toMatchObject({ note: expect.stringContaining('from 2 parts') as string });

    await click('Video', 'radio');
    await screen.findByText(/^Only part \d of 2\.$/);
    await click('Slides', 'radio');

    await click('This part', 'radio');
    await click('Link or web page');
    await screen.findByRole('dialog', { name: 'Share this part' });
    await click('Save as a file');
    expect((await takeOutput()).name).toBe('lecture-student-copy.synod.json');
  });
});

describe('the work on an assignment', () => {
  const includeWork = (): Promise<boolean> => click('Include the work on the assignment', 'switch');

  beforeAll(async () => {
    await act(() => engine.request('open-trace', { name: 'work', text: makeMarkedSubmission() }));
    await settle();
  });

  it.each([
    ['a link', () => runCommand('link'), 'Copy a link'],
    ['a web page', () => runCommand('exportPage'), 'Save as a web page'],
  ])('is in %s only by choice', async (_name, start, button) => {
    expect(await markersOf(await share(start))).toEqual([]);
    act(start);
    await includeWork();
    await click(button);
    expect(await markersOf(await takeOutput())).toEqual(WORK_MARKERS);
  });

  it('is not in the file of the Share dialog, which names the assignment', async () => {
    act(() => runCommand('share'));
    await screen.findByRole('dialog', { name: 'Share this assignment' });
    await click('Save as a file');
    expect(await markersOf(await takeOutput())).toEqual([]);
  });

  it('is complete in a submission', async () => {
    await act(() => downloadSubmission(useRunState.getState().run!.bookmarks[0]!, 'Ada'));
    expect(await markersOf(await takeOutput())).toEqual(WORK_MARKERS);
  });

  it('is in no other export without that choice', async () => {
    for (const format of Object.keys(EXPORTS) as ExportFormatId[]) {
      act(() => openExport(format));
      await screen.findByText(/^This format shows the work/);
      expect(screen.getByRole('button', { name: 'Export' })).toHaveProperty('disabled', true);
    }
    act(() => openExport('events'));
    await includeWork();
    await click('Export');
    expect(await markersOf(await takeOutput())).toContain('input');
  });

  it('is left out of the console’s web page, and kept in the user’s own file', async () => {
    installConsoleApi();
    expect(await markersOf(new File([await window.synod.standAlone()], 'page'))).toEqual([]);
    act(() => runCommand('save'));
    expect(await markersOf(await takeOutput())).toEqual(WORK_MARKERS);
  });
});
