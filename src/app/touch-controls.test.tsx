// @vitest-environment happy-dom
// @module-tag slow
import './features.ts';
import { act, cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { DEFAULT_CONFIG, makeAnyWorld, type SimulationInput, type WorldConfig } from '../core/sim/index.ts';
import { drawBoardCluster, type BoardCluster } from '../core/view/board/draw-cluster.ts';
import { CSS_THEME_COLORS } from '../core/view/drawing/colors.ts';
import { buildViewFrame } from '../core/view/project-frame.ts';
import type { RunViewModel, WriteTimeReport } from '../runtime/host/protocol.ts';
import { closeMenu } from '../ui/kit/Menu.tsx';
import { MenuPopup } from '../ui/kit/MenuPopup.tsx';
import { engine } from '../ui/state/engine/engine-client.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { BoardTargets } from '../ui/panels/guided/BoardTargets.tsx';
import { FsyncControl } from '../ui/panels/guided/FsyncControl.tsx';

vi.mock('../ui/state/engine/frame-source.ts', async (original) => ({
  ...(await original<object>()),
  latestSimFrame: () => useRunState.getState().frame,
}));

const REPORT: WriteTimeReport = { outcome: 'timed', micros: 137_200, needsElection: false };

let inputs: SimulationInput[] = [];

beforeEach(() => {
  inputs = [];
  useRunState.setState({ run: null, playing: false, locks: {}, notices: [] });
  const reply = (type: string, fields: { input: SimulationInput }): Promise<unknown> => {
    if (type === 'input') inputs.push(fields.input);
    return Promise.resolve(type === 'input' ? { forked: 2, keptBranch: 1 } : REPORT);
  };
  vi.spyOn(engine, 'request').mockImplementation(reply as typeof engine.request);
});

afterEach(() => {
  cleanup();
  closeMenu();
  vi.useRealTimers();
});

function show(config: Partial<WorldConfig> = {}, ...earlier: readonly SimulationInput[]): BoardCluster {
  const world = makeAnyWorld({ config: { ...DEFAULT_CONFIG, nodes: 3, clients: 0, syncMicros: 1_000, ...config } });
  for (const input of earlier) world.apply(input, 0);
  const frame = buildViewFrame(world, { firstSlot: null, slots: 10 }, null, '');
  useRunState.setState({ frame });
  const cluster = drawBoardCluster(
    { frame, step: null, timeMicros: 0, colors: CSS_THEME_COLORS },
    { width: 600, height: 400, fontSize: 14 },
  );
  render(
    <>
      <BoardTargets frame={frame} cluster={cluster} canAsk />
      <FsyncControl />
      <MenuPopup />
    </>,
  );
  return cluster;
}

async function clickNode(node: number): Promise<void> {
  fireEvent.click(document.querySelector(`[data-card="${node}"]`)!);
  await screen.findByRole('menu');
}

const choose = (name: RegExp): boolean => fireEvent.click(screen.getByRole('menuitem', { name }));

it('slows down one disk in two clicks from a short menu, and names the branch that is kept', async () => {
  show();
  const branches = [
    { id: 1, name: 'First run', current: false },
    { id: 2, name: 'Slow disk', current: true },
  ];
  useRunState.setState({ run: { branches, bookmarks: [], storage: {} } as unknown as RunViewModel });
  await clickNode(2);
  expect(screen.getAllByRole('menuitem')).toHaveLength(9);
  choose(/^Slow down its disk/);
  expect(inputs).toEqual([{ kind: 'set-node-sync', node: 2, micros: 40_000 }]);
  await waitFor(() => expect(useRunState.getState().notices[0]?.title).toContain('“First run” is kept'));
});

it.each([
  [{}, /Take a checkpoint.*not applied an entry/],
  [{ protocol: 'raft' }, /Take a snapshot/],
] as const)('says why a node cannot take a checkpoint with %o', async (config, name) => {
  show(config);
  await clickNode(1);
  expect(screen.getByRole('menuitem', { name }).getAttribute('aria-disabled')).toBe('true');
});

it('describes a node’s actions without terms that the story never introduces', async () => {
  show({}, { kind: 'isolate', node: 1 });
  await clickNode(2);
  expect(screen.getByRole('menu').textContent).not.toMatch(/pre-vote|standing loss|lease|learner/i);
});

it('moves a node across a partition from its menu', async () => {
  show({ nodes: 5 }, { kind: 'partition', groups: [[1], [2, 3, 4, 5]] });
  await clickNode(4);
  choose(/^More/);
  choose(/^Move it to the other side/);
  expect(inputs).toEqual([
    {
      kind: 'partition',
      groups: [
        [1, 4],
        [2, 3, 5],
      ],
    },
  ]);
});

it('catches a moving message when the pointer goes down', async () => {
  useRunState.setState({ playing: true });
  show({}, { kind: 'command', operation: { op: 'put', key: 'x', value: '1' } });
  fireEvent.pointerDown(document.querySelector('[data-flight]')!);
  await screen.findByRole('menu');
  choose(/^Duplicate/);
  expect(inputs).toEqual([{ kind: 'duplicate', flight: 1 }]);
});

it('partitions along a drawn line, unless it crosses no link, is canceled or is locked', async () => {
  const { cards } = show();
  const surface = (await screen.findByTitle(/Drag a line/)).firstElementChild!;
  const clientY = (cards.get(1)!.y + cards.get(2)!.y) / 2;
  const drag = (clientX: number, beforeRelease?: () => unknown): void => {
    fireEvent.pointerDown(surface, { clientX: 0, clientY, isPrimary: true });
    fireEvent.pointerMove(surface, { clientX, clientY });
    beforeRelease?.();
    fireEvent.pointerUp(surface, { clientX, clientY });
  };
  drag(40);
  drag(600, () => fireEvent.keyDown(window, { key: 'Escape' }));
  drag(600, () => screen.getByText('Release to cut off n1'));
  act(() => useRunState.setState({ locks: { partitions: 'Not allowed.' } }));
  drag(600);
  expect(inputs).toEqual([{ kind: 'partition', groups: [[1], [2, 3]] }]);
});

it('shows the slider’s own value beside a slow disk, and the time of a write', async () => {
  show({ nodeSyncMicros: [null, 40_000] });
  expect(screen.getByRole('slider').getAttribute('aria-valuetext')).toBe('1 ms');
  await screen.findByText('137 ms');
  expect(document.querySelector('.fsync-effect')!.textContent).toBe('a write takes 137 ms');
});

it('applies a burst of arrow keys as one input', async () => {
  vi.useFakeTimers();
  show();
  for (let i = 0; i < 3; i++) {
    fireEvent.keyDown(screen.getByRole('slider'), { key: 'ArrowRight' });
    fireEvent.keyUp(screen.getByRole('slider'), { key: 'ArrowRight' });
    await act(() => vi.advanceTimersByTimeAsync(300));
  }
  await act(() => vi.advanceTimersByTimeAsync(1_000));
  expect(inputs).toEqual([{ kind: 'set', field: 'syncMicros', value: 1_300 }]);
});

it('measures the trial write again after a cut, but not after a heartbeat or a write', async () => {
  const countReports = () => vi.mocked(engine).request.mock.calls.filter(([type]) => type === 'write-time').length;
  const changeFrame = async (...changes: object[]) => {
    for (const change of changes) act(() => useRunState.setState(({ frame }) => ({ frame: { ...frame!, ...change } })));
    await act(() => new Promise((resolve) => setTimeout(resolve)));
  };
  show();
  await screen.findByText('137 ms');
  const initial = countReports();
  await changeFrame({ event: 2, cuts: [[1, 2]] });
  await changeFrame({ event: 3, userCommandCount: 1 });
  expect(countReports()).toBe(initial + 1);
  await changeFrame({ cuts: [[1, 3]] }, { cuts: [] });
  expect(countReports(), 'changes in one task share a request').toBe(initial + 2);
});
