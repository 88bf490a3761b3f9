// @vitest-environment happy-dom
// @module-tag soak
import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import { afterAll, expect, it } from 'vitest';
import { sendSimInputs } from '../ui/state/controls/actions.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import { closePage, currentFrame, renderPage } from './page-testing.tsx';

afterAll(closePage);

it('offers to apply the latency to all disks if each has its own', async () => {
  await renderPage('cluster 3');
  act(() => useUiState.setState({ view: 'guided' }));
  await act(() => sendSimInputs([1, 2, 3].map((node) => ({ kind: 'set-node-sync', node, micros: 30_000 }))));
  const slider = await screen.findByRole('slider', { name: 'fsync' });
  fireEvent.keyDown(slider, { key: 'End' });
  fireEvent.keyUp(slider, { key: 'End' });
  const apply = await screen.findByRole('button', { name: 'Apply to all disks' });
  expect(slider.getAttribute('aria-valuetext')).toBe('100 ms');
  expect(currentFrame().config.nodeSyncMicros.slice(0, 3)).toEqual([30_000, 30_000, 30_000]);
  fireEvent.click(apply);
  await waitFor(() => expect(currentFrame().config.nodeSyncMicros.filter((micros) => micros !== null)).toEqual([]));
  expect(currentFrame().config.syncMicros).toBe(100_000);
});
