// Renders the whole page in happy-dom, with a real engine in the test's own thread. Tests of forms and menus use it instead of a browser.
import {
  act,
  cleanup,
  configure,
  fireEvent,
  render,
  screen,
  waitFor,
  within,
  type BoundFunctions,
  type queries,
} from '@testing-library/react';
import { expect, vi } from 'vitest';
import { watchNotation } from '../ui/state/page/notation.ts';
import { insertEngineDirective } from '../core/scenario/engine-line.ts';
import type { Frame } from '../core/view/frame.ts';
import { makeHost } from '../runtime/host/host.ts';
import { FakeBrowserStorage } from '../runtime/host/testing.ts';
import { connectEngine } from '../ui/state/engine/connect.ts';
import { engine, type WorkerLike } from '../ui/state/engine/engine-client.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import './features.ts';
import { installShortcuts } from './keyboard.ts';
import { Shell } from './shell/Shell.tsx';

// The timeout only ends a test that hangs. Checking whether an element is hidden is slow, and happy-dom has no style sheets anyway.
configure({ asyncUtilTimeout: 60_000, defaultHidden: true });

function makeWorker(): WorkerLike {
  const { library } = new FakeBrowserStorage();
  const host = makeHost({
    openLibrary: () => library,
    post: (data) => worker.onmessage?.(new MessageEvent('message', { data })),
    now: () => performance.now(),
    sleep: (millis) => new Promise((resolve) => setTimeout(resolve, millis)),
    failed: (error) => expect.unreachable(String(error)),
  });
  const worker: WorkerLike = {
    postMessage: (message) => void setImmediate(() => host.receive(message)),
    terminate: () => undefined,
    onmessage: null,
    onerror: null,
  };
  return worker;
}

/** happy-dom has no layout, and the cluster diagram and the log grid draw nothing without a size. */
function stubLayout(): void {
  window.innerWidth = 1920;
  window.innerHeight = 1080;
  vi.spyOn(HTMLElement.prototype, 'clientWidth', 'get').mockReturnValue(900);
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(600);
  vi.spyOn(Element.prototype, 'getBoundingClientRect').mockReturnValue(new DOMRect(0, 0, 900, 600));
  vi.stubGlobal(
    'ResizeObserver',
    class {
      readonly observe: () => void;
      constructor(onResize: (entries: []) => void) {
        this.observe = () => queueMicrotask(() => onResize([]));
      }
      unobserve(): void {}
      disconnect(): void {}
    },
  );
}

/** Waits until lazily loaded modules and engine replies no longer change the page. */
export async function settle(): Promise<void> {
  for (let before = ''; before !== document.body.innerHTML;) {
    expect(useRunState.getState().playing, 'a playing page never settles').toBe(false);
    before = document.body.innerHTML;
    await act(async () => {
      await vi.dynamicImportSettled();
      await engine.request('digest');
      await new Promise((resolve) => setTimeout(resolve, 20));
    });
  }
}

export const currentFrame = (): Frame => useRunState.getState().frame!;

/** Starts the engine with a scenario and renders the page. Call it once in a test file, and `closePage` at the end. */
export async function renderPage(scenario: string): Promise<void> {
  stubLayout();
  // The page under test has no server.
  vi.stubGlobal('fetch', async () => new Response(null, { status: 404 }));
  installShortcuts();
  watchNotation();
  void connectEngine(makeWorker, { title: 'A test run', scenario });
  await waitFor(() => expect(useRunState.getState().engine).not.toBe('starting'));
  expect(useRunState.getState()).toMatchObject({ engine: 'ready', engineError: '' });
  await waitFor(() => expect(currentFrame()).not.toBeNull());
  render(<Shell />);
  // A timer copies captions into the ARIA live region. Remove that region, so that text queries do not depend on the timer.
  screen.getByTestId('spoken').remove();
}

export function closePage(): void {
  cleanup();
  engine.end();
}

/** Shows a view without a drawer or dialog, and opens a scenario paused at its end. The panels take much longer to render than the board. */
export async function openScenario(scenario: string, view: 'panels' | 'guided' = 'panels'): Promise<void> {
  act(() => useUiState.setState({ view, drawer: null, dialog: null, selection: null }));
  await act(() => engine.request('open-scenario', { title: 'A test run', scenario: insertEngineDirective(scenario.trim()) }));
  await waitFor(() => expect(useRunState.getState().playing).toBe(false));
  await settle();
}

export async function runUntil(condition: string): Promise<void> {
  const { reached } = await act(() => engine.request('run-until', { condition, speed: null }));
  expect(reached, condition).toBe(true);
  await waitForFrame();
}

/** Waits until the page shows the engine's current event, and returns that event's number. */
export async function waitForFrame(): Promise<number> {
  await waitFor(async () => expect((await engine.request('digest')).event).toBe(currentFrame().event), { interval: 1 });
  return currentFrame().event;
}

export const menuButton = (menu: string): HTMLElement =>
  within(document.querySelector<HTMLElement>('.shell-header')!).getByRole('button', { name: new RegExp(`^${menu}`) });

/** Opens a header menu and clicks the entry that starts with `entry`. */
export async function chooseMenuEntry(menu: string, entry: string): Promise<void> {
  fireEvent.click(menuButton(menu));
  fireEvent.click(await within(await screen.findByRole('menu')).findByRole('menuitem', { name: new RegExp(`^${entry}`) }));
}

/** Opens a drawer from its menu, and returns queries for its content. */
export async function openDrawer(menu: string, name: string): Promise<BoundFunctions<typeof queries>> {
  await chooseMenuEntry(menu, name);
  await settle();
  return within(screen.getByRole('complementary', { name }));
}

/** Opens a tab of Tools > Experiment, and returns queries for its content. */
export async function openExperimentTab(tab: string): Promise<BoundFunctions<typeof queries>> {
  await chooseMenuEntry('Tools', 'Experiment');
  fireEvent.click(await within(await screen.findByRole('radiogroup', { name: 'Section' })).findByRole('radio', { name: tab }));
  await settle();
  return within(document.getElementById('drawer')!);
}
