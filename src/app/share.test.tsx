// @vitest-environment happy-dom
// @module-tag slow
import { act, fireEvent, screen, within } from '@testing-library/react';
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { parseFragment } from '../base/index.ts';
import { useNotation } from '../ui/state/page/notation.ts';
import { navigate } from './router.ts';
import { runCommand } from '../ui/state/controls/commands.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { copyRunLink, copyShareLink, useLinkDialog } from '../ui/state/sharing/share.ts';
import { openTraceFile } from '../ui/state/runs/open-file.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import { closePage, renderPage, settle } from './page-testing.tsx';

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
    useLinkDialog.setState({ link: null });
    useRunState.setState({ notices: [] });
  }),
);
afterAll(closePage);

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
  screen.getByRole('button', { name: 'Save as a web page' });
  expect(screen.queryByRole('button', { name: 'Set the course address…' }) === null).toBe(title === 'Link copied');
});

it('uses the course address on a local page only', async () => {
  setPageUrl('http://localhost:5173/');
  await act(() => copyRunLink());
  click('Set the course address…');
  const dialog = within(await screen.findByRole('dialog', { name: 'Link to this run' }));
  fireEvent.change(dialog.getByLabelText('Course address'), { target: { value: 'ftp://example.edu' } });
  dialog.getByText(/^Enter a web address/);
  dialog.getByText(/works only on this computer/);
  fireEvent.change(dialog.getByLabelText('Course address'), { target: { value: 'example.edu/ds' } });
  expect(dialog.queryByText(/works only/)).toBeNull();
  click('Copy: Embed code');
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
  await act(() => copyRunLink());
  expect(screen.queryByRole('button', { name: 'Embed…' })).toBeNull();
  click('Set the course address…');
  await screen.findByLabelText('Link');
  expect(screen.queryByLabelText('Embed code')).toBeNull();
});

it('adds the page’s notation to a link that has no trace', async () => {
  const chosen = 'names=S1 ballots=2.5 values=commands words=ballot';
  act(() => useUiState.setState({ notation: chosen }));
  await act(() => copyShareLink({ subject: 'exercise', description: '', build: () => ({ title: '', fragment: 'unknown' }) }));
  await act(() => navigate(parseFragment(copied())));
  expect(useNotation.getState().course).toMatchObject({ names: 'S1', ballots: '2.5' });
});
