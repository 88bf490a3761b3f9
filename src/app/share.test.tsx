// @vitest-environment happy-dom
// @module-tag slow
import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { parseFragment, type FragmentParams } from '../base/index.ts';
import { useNotation } from '../ui/state/page/notation.ts';
import { navigate } from './router.ts';
import { runCommand } from '../ui/state/controls/commands.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { closeShareDialog, copyRunLink, copyShareLink } from '../ui/state/sharing/share.ts';
import { openTraceFile } from '../ui/state/runs/open-file.ts';
import { findLessonById, openLessonStop } from '../addons/classroom/lessons/state/player.ts';
import { makeMarkedLecture } from '../runtime/traces/marker-testing.ts';
import { leaveLesson, useUiState } from '../ui/state/ui-state.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { markRunSaved } from '../ui/state/runs/unsaved-changes.ts';
import { showStep } from '../ui/state/playback/step-playback.ts';
import { displayedPositionOf } from '../core/view/board/sequence.ts';
import { closePage, currentFrame, renderPage, settle } from './page-testing.tsx';

/** Changes only the page's URL, without a request. */
const setPageUrl = (url: string): void => (window as unknown as { happyDOM: { setURL(url: string): void } }).happyDOM.setURL(url);
const writeText = vi.fn((_text: string) => Promise.resolve());
const copied = (): string => writeText.mock.lastCall![0];
const click = (name: string): boolean => fireEvent.click(screen.getByRole('button', { name }));

beforeAll(async () => {
  vi.stubGlobal('ClipboardItem', undefined);
  vi.spyOn(navigator.clipboard, 'writeText').mockImplementation(writeText);
  await renderPage('cluster 3');
});
beforeEach(() =>
  act(() => {
    useUiState.setState({ courseAddress: '', dialog: null });
    closeShareDialog();
    useRunState.setState({ notices: [] });
  }),
);
afterAll(closePage);

async function openShare(subject = 'run'): Promise<HTMLElement> {
  click('Share');
  const dialog = await screen.findByRole('dialog', { name: `Share this ${subject}` });
  await settle();
  return dialog;
}

async function choose(list: string, option: string | RegExp): Promise<void> {
  fireEvent.keyDown(await screen.findByRole('combobox', { name: list }), { key: 'Enter' });
  fireEvent.click(await screen.findByRole('option', { name: option }));
}

async function copyFromDialog(): Promise<FragmentParams> {
  click('Copy a link');
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  return parseFragment(new URL(copied()).hash);
}

async function openLink(link: FragmentParams): Promise<void> {
  markRunSaved();
  await act(() => navigate(link));
  await settle();
}

it.each([
  ['http://localhost:5173/', 'Link copied, but it works only on this computer'],
  ['file:///home/ada/run.html', 'Link copied, but it works only on this computer'],
  ['http://192.168.1.7:5173/', 'Link copied, but it works only in this network'],
  ['https://example.edu/ds/', 'Link copied'],
])('at %s, says “%s”', async (url, title) => {
  setPageUrl(url);
  await act(() => copyRunLink());
  expect(copied().split('#trace=')[0]).toBe(url);
  screen.getByRole('heading', { name: title });
  click('Other ways to share…');
  const footer = (await screen.findByRole('dialog', { name: 'Share this run' })).querySelector('footer')!;
  expect(within(footer).getAllByRole('button')[0]!.textContent).toBe(title === 'Link copied' ? 'Copy a link' : 'Save as a web page');
});

it('uses the course address on a local page only', async () => {
  setPageUrl('http://localhost:5173/');
  const dialog = within(await openShare());
  fireEvent.click(dialog.getByText('More options'));
  fireEvent.change(dialog.getByLabelText('Course address'), { target: { value: 'ftp://example.edu' } });
  dialog.getByText(/^Enter a web address/);
  dialog.getByText(/works only on this computer/);
  fireEvent.change(dialog.getByLabelText('Course address'), { target: { value: 'example.edu/ds' } });
  expect(dialog.queryByText(/works only/)).toBeNull();
  fireEvent.click(await dialog.findByRole('button', { name: 'Copy: Embed code' }));
  await dialog.findByText('Embed code copied.');
  expect(copied()).toMatch(/^<iframe src="https:\/\/example\.edu\/ds\/#trace=[\w-]+&amp;event=\d+&amp;embed" title="A test run" /);

  await act(() => copyRunLink());
  expect(copied()).toMatch(/^https:\/\/example\.edu\/ds\/#trace=/);
  setPageUrl('https://example.org/');
  await act(() => copyRunLink());
  expect(copied()).toMatch(/^https:\/\/example\.org\/#trace=/);
});

it('keeps the open dialog and shows the link above it if the clipboard is blocked, and escapes the embed code', async () => {
  setPageUrl('https://example.edu/');
  act(() => runCommand('keys'));
  await settle();
  writeText.mockRejectedValueOnce(new Error('Denied'));
  await act(() => copyShareLink({ subject: 'lesson', description: '', build: () => ({ title: '"><b>', fragment: 'lesson=gaps' }) }));
  await screen.findByText(/blocked access to the clipboard/);
  expect(screen.getByLabelText<HTMLInputElement>('Link').value).toBe('https://example.edu/#lesson=gaps');
  expect(screen.getByLabelText<HTMLInputElement>('Embed code').value).toContain('#lesson=gaps" title="&quot;&gt;&lt;b&gt;" ');
  expect(useUiState.getState().dialog).toBe('keys');
});

it('offers no embed code for an assignment', async () => {
  setPageUrl('http://localhost:5173/');
  await act(() => openTraceFile({ name: 'a.txt', text: 'title Homework\ngoal leader n1\nfrom below\ncluster 3\n' }));
  await openShare('assignment');
  await screen.findByLabelText('Course address');
  expect(screen.queryByLabelText('Embed code')).toBeNull();
});

it('starts a link at the displayed step, but not at the end, and uses the typed title', async () => {
  setPageUrl('https://example.edu/');
  const scenario = 'cluster 3 exact\ntimeout n1\nrun until leader n1\nopen here\ncrash n2\nrun 100ms';
  await act(() => engine.request('open-scenario', { title: 'A crash', scenario, hasIntroduction: true }));
  await settle();
  const opening = currentFrame().event;
  await act(() => showStep('next'));
  await settle();
  const displayed = displayedPositionOf(currentFrame());
  await openShare();
  expect((await copyFromDialog()).get('event')).toBe(String(displayed.event));

  const { last } = await engine.request('shared-extent', { scope: 'lecture' });
  await act(() => engine.request('show-step', { to: { event: last.event, index: last.index } }));
  await settle();
  await openShare();
  await choose('Starting point', 'The displayed step');
  expect((await copyFromDialog()).get('event')).toBe(String(last.event));

  await openShare();
  expect((await screen.findByRole('combobox', { name: 'Starting point' })).textContent).toBe('Where it first opened');
  fireEvent.change(screen.getByLabelText('Title'), { target: { value: 'Week 3 ' } });
  const link = await copyFromDialog();
  expect(useRunState.getState().notices.at(-1)!.text).not.toContain('“');
  await openLink(link);
  expect([useRunState.getState().run!.title, currentFrame().event]).toEqual(['Week 3', opening]);
  expect(opening).toBeGreaterThan(0);
});

it('shares the displayed branch instead of the lecture by choice', async () => {
  await act(() => engine.request('open-trace', { name: 'lecture', text: makeMarkedLecture() }));
  await act(() => engine.request('seek', { event: 1 }));
  await act(() => engine.request('input', { input: { kind: 'crash', node: 3 } }));
  await settle();
  const [{ digest }, { event }] = [await engine.request('digest'), currentFrame()];
  const { name } = useRunState.getState().run!.branches.find(({ current }) => current)!;
  await act(() => copyRunLink());
  await choose('Branch', `On screen: ${name}`);
  await settle();
  await openLink(await copyFromDialog());
  expect(useRunState.getState().run!.branches).toMatchObject([{ name }]);
  expect([currentFrame().event, (await engine.request('digest')).digest]).toEqual([event, digest]);
});

it('shares the open lesson, or its run by choice', async () => {
  markRunSaved();
  await act(() => openLessonStop(findLessonById('one-log')!, 0));
  await openShare('lesson');
  expect((await copyFromDialog()).get('lesson')).toBe('one-log');
  await act(() => copyRunLink());
  fireEvent.click(await screen.findByRole('radio', { name: 'This run' }));
  expect((await copyFromDialog()).has('trace')).toBe(true);
  act(leaveLesson);
});

it('adds the page’s notation to a link that has no trace', async () => {
  const chosen = 'names=S1 ballots=2.5 values=commands words=ballot';
  act(() => useUiState.setState({ notation: chosen }));
  await act(() => copyShareLink({ subject: 'exercise', description: '', build: () => ({ title: '', fragment: 'unknown' }) }));
  await act(() => navigate(parseFragment(copied())));
  expect(useNotation.getState().course).toMatchObject({ names: 'S1', ballots: '2.5' });
});

it('shares an unplayed run with clients up to its first command', async () => {
  markRunSaved();
  await act(() => navigate(parseFragment('world=calm')));
  expect((await engine.request('shared-extent', { scope: 'lecture' })).last.caption).toContain('applies slot 1');
});
