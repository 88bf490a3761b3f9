// @vitest-environment happy-dom
// @module-tag slow
import { act, cleanup, configure, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { openDialog, useUiState } from '../../ui/state/ui-state.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import { Shell } from './Shell.tsx';

const { broken, part } = vi.hoisted(() => {
  const broken = new Set<string>();
  const part = (name: string) => ({
    [name]: () => {
      if (broken.has(name)) throw new Error(`${name} is broken`);
      return `${name} works`;
    },
  });
  return { broken, part };
});
vi.mock('../../ui/panels/cluster/ClusterPanel.tsx', () => part('ClusterPanel'));
vi.mock('../../ui/panels/log/LogPanel.tsx', () => part('LogPanel'));
vi.mock('../../ui/panels/events/EventList.tsx', () => part('EventList'));
vi.mock('../../addons/classroom/lessons/ui/LessonPlayer.tsx', () => ({ loadLessonPlayer: async () => part('LessonPlayer').LessonPlayer }));
vi.mock('../../ui/panels/timeline/Timeline.tsx', () => part('Timeline'));
vi.mock('./HelpDrawer.tsx', () => part('HelpDrawer'));
vi.mock('./KeysDialog.tsx', () => part('KeysDialog'));
vi.mock('../../addons/classroom/learn/ui/PathDrawer.tsx', () => {
  throw new Error('The module failed to load');
});

configure({ asyncUtilTimeout: 60_000 });
const renderShell = () => render(<Shell />);
const working = (name: string) => screen.findByText(new RegExp(`${name} works`));

beforeEach(() => {
  broken.clear();
  vi.spyOn(console, 'error').mockImplementation(() => undefined);
  useUiState.setState({ ...useUiState.getInitialState(), view: 'panels' });
  useRunState.setState({ notices: [], engine: 'ready' });
});
afterEach(async () => {
  cleanup();
  await vi.dynamicImportSettled();
});

describe('an error in one part of the page', () => {
  const panels = ['ClusterPanel', 'LogPanel', 'EventList', 'LessonPlayer', 'HelpDrawer'];

  it.each(panels)('is contained in %s, which offers a retry', async (name) => {
    broken.add(name);
    useUiState.setState({ drawer: 'help', lesson: 'gaps', closed: [] });
    renderShell();
    const alert = await screen.findByRole('alert');
    expect(alert.textContent).toContain(`${name} is broken`);
    for (const other of panels.filter((panel) => panel !== name)) await working(other);
    broken.clear();
    fireEvent.click(within(alert).getByText('Try again'));
    await working(name);
  });

  it('leaves other drawers usable when the remembered drawer cannot load', async () => {
    useUiState.setState({ drawer: 'lessons' });
    renderShell();
    expect((await screen.findByRole('alert')).closest('aside')?.dataset['drawer']).toBe('lessons');
    act(() => useUiState.setState({ drawer: 'help' }));
    await working('HelpDrawer');
  });

  it('lets the user leave a lesson that cannot be shown', async () => {
    broken.add('LessonPlayer');
    useUiState.setState({ lesson: 'gaps' });
    renderShell();
    fireEvent.click(within(await screen.findByRole('alert')).getByText('Close'));
    expect([useUiState.getState().lesson, screen.queryByRole('alert')]).toEqual(['', null]);
  });

  it('closes a dialog, reports the error, and lets the dialog open again', async () => {
    broken.add('KeysDialog');
    openDialog('keys');
    renderShell();
    await screen.findAllByText(/KeysDialog is broken/);
    expect(useUiState.getState().dialog).toBeNull();
    broken.clear();
    act(() => openDialog('keys'));
    await working('KeysDialog');
  });
});
