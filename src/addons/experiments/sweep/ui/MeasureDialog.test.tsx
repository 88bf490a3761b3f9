// @vitest-environment happy-dom
// @module-tag slow
import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { DEFAULT_CONFIG, type WorldConfig } from '../../../../core/sim/index.ts';
import { FakeJobWorker } from '../../../../runtime/jobs/testing.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { stopSweep, useSweepStore } from '../state/sweep-store.ts';
import { MeasureDialog } from './MeasureDialog.tsx';

afterEach(cleanup);

const openRun = (config: WorldConfig): void => act(() => useRunState.setState({ frame: { config } as never }));
const dialogText = (): string => screen.getByRole('dialog').textContent;

it('measures a run with its bug, and says so in the form, the results and the comparison with the previous sweep', () => {
  FakeJobWorker.install<'sweep'>();
  openRun(DEFAULT_CONFIG);
  render(<MeasureDialog />);
  expect(dialogText()).not.toMatch(/\bbug\b/i);

  openRun({ ...DEFAULT_CONFIG, switches: ['reply-early'] });
  expect(dialogText()).toContain('The measured clusters have the bug “Reply early”, so they are not Paxos.');
  fireEvent.click(screen.getByRole('button', { name: 'Measure' }));
  const { sweep } = useSweepStore.getState().currentResult!;
  expect(sweep.base.switches).toEqual(['reply-early']);
  expect(dialogText()).toContain('· Bug “Reply early”.');

  act(() => useSweepStore.setState({ previousResult: { sweep: { ...sweep, base: { ...sweep.base, switches: [] } }, points: [] } }));
  expect(dialogText()).toContain('the previous sweep, with every rule on.');
  act(stopSweep);
});
