// @vitest-environment happy-dom
// @module-tag soak
import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import { afterAll, expect, it } from 'vitest';
import { setConfigField } from '../ui/state/controls/actions.ts';
import { runCommand } from '../ui/state/controls/commands.ts';
import { pausePlayback } from '../ui/state/playback/playback.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import { closePage, currentFrame, renderPage } from './page-testing.tsx';

afterAll(closePage);

it('raises the load, switches group commit, and starts the cluster again with a larger window', async () => {
  await renderPage('cluster 3 clients=0');
  act(() => useUiState.setState({ view: 'guided' }));
  const slider = await screen.findByRole('slider', { name: 'load' });
  expect(screen.queryByRole('switch')).toBeNull();
  fireEvent.keyDown(slider, { key: 'End' });
  fireEvent.keyUp(slider, { key: 'End' });
  await waitFor(() => expect(useRunState.getState().playing).toBe(true));
  expect(slider.getAttribute('aria-valuetext')).toBe('600 writes per second');

  await act(() => setConfigField('syncPolicy', 'early'));
  const groupCommit = await screen.findByRole('switch', { name: /Group commit.*unsafe: early/, checked: false });
  fireEvent.click(groupCommit);
  await screen.findByRole('switch', { name: 'Group commit', checked: true });
  fireEvent.click(groupCommit);
  await waitFor(() => expect(currentFrame().config.syncPolicy).toBe('each'));

  const previous = useRunState.getState().run!.id;
  await act(async () => runCommand('enlargeWindow'));
  await waitFor(() => expect(currentFrame().config.alpha).toBe(64));
  expect(currentFrame().config).toMatchObject({ window: 64, clients: 3, openPerSecond: 200, syncPolicy: 'each' });
  expect(useRunState.getState().run!.id).not.toBe(previous);
  await act(pausePlayback);
});
