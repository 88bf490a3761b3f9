// @vitest-environment happy-dom
// @module-tag soak
import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { searchBrokenLine } from '../addons/verification/search/state/break-line.ts';
import { serveJobsInProcess } from '../runtime/jobs/testing.ts';
import { startBoardRequests } from '../ui/state/engine/board-request.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import { WORKER_JOB_LOADERS } from './jobs.ts';
import { closePage, currentFrame, openExperimentTab, openScenario, renderPage } from './page-testing.tsx';

const TAKEOVER = `cluster 3 exact
holds n1 promised 1.n1, voted 1 1.n1 x=1
holds n2 promised 1.n1, voted 1 1.n1 x=1
timeout n2
command y=2 to n2
run until leader n2`;
const SEARCH_TIME = { timeout: 20_000 };

beforeAll(async () => {
  serveJobsInProcess(WORKER_JOB_LOADERS);
  await renderPage(TAKEOVER);
  startBoardRequests();
});
afterAll(closePage);

it('breaks a line, opens the result at the break, and returns to the original run', async () => {
  act(() => useUiState.setState({ view: 'guided' }));
  const { event } = currentFrame();
  const { title } = useRunState.getState().run!;
  await waitFor(() => expect(currentFrame().board?.step).toBeTruthy());
  for (const next of ['adopt', 'propose']) {
    fireEvent.click(await screen.findByRole('button', { name: 'Next' }));
    await waitFor(() => expect(currentFrame().board!.step!.kind).toBe(next));
  }
  fireEvent.click(await screen.findByRole('button', { name: 'Show the rule' }));
  fireEvent.click(await screen.findByRole('button', { name: /^Break this line.*hold the client’s reply/ }));
  fireEvent.click(await screen.findByRole('button', { name: 'Show me how' }, SEARCH_TIME));
  await screen.findByRole('button', { name: 'Back to the original run' });
  expect(currentFrame()).toMatchObject({ event, config: { switches: ['reply-early'] } });
  const harmEvent = useRunState.getState().run!.tipEvent;
  expect(screen.queryByRole('group', { name: 'Rule' })).toBeNull();
  fireEvent.click(await screen.findByRole('button', { name: 'Show the rule' }));
  within(await screen.findByRole('group', { name: 'Rule' })).getByText('removed in this run');
  const banners = within(screen.getByRole('region', { name: 'Run status' }));
  while (currentFrame().board!.step!.kind !== 'violation') {
    const { step } = currentFrame().board!;
    expect(screen.queryByText(/^Violated at/)).toBeNull();
    expect(banners.queryByRole('button', { name: 'Compare with the rule on' })).toBeNull();
    fireEvent.click(screen.getByRole('button', { name: 'Next' }));
    await waitFor(() => expect(currentFrame().board!.step).not.toEqual(step));
  }
  await within(screen.getByRole('group', { name: 'Rule' })).findByText(new RegExp(`^Violated at event ${currentFrame().event}:`));
  expect(banners.queryByText(/Violated|D5/)).toBeNull();
  while (currentFrame().event < harmEvent) {
    const { step } = currentFrame().board!;
    fireEvent.click(screen.getByRole('button', { name: 'Next' }));
    await waitFor(() => expect(currentFrame().board!.step).not.toEqual(step));
  }
  expect(currentFrame().board!.step!.headline).toContain('is absent');
  fireEvent.click(screen.getByRole('button', { name: 'Next' }));
  await waitFor(() => expect(currentFrame().board!.step!.kind).toBe('harm'));
  await banners.findByRole('button', { name: 'Compare with the rule on' });
  fireEvent.click(screen.getByRole('button', { name: 'Back to the original run' }));
  await waitFor(() => expect(useRunState.getState().run!.title).toBe(title));
  await waitFor(() => expect(currentFrame()).toMatchObject({ event, config: { switches: [] } }));
});

it('offers the stored example if the run does not use the line', async () => {
  await openScenario(TAKEOVER);
  const drawer = await openExperimentTab('Rules');
  fireEvent.click(drawer.getByRole('switch', { name: 'Overwrite lease' }));
  fireEvent.click(drawer.getByRole('button', { name: /^Find what/ }));
  await drawer.findByText('The line does not matter in this run: leases are off (lease=0).', {}, SEARCH_TIME);
  fireEvent.click(drawer.getByRole('button', { name: 'Show the example' }));
  await screen.findByRole('button', { name: 'Back to the original run' });
  expect(currentFrame().event).toBe(0);
  expect((await engine.request('save')).text).toContain('overwrite-lease');
});

it('counts as a solver during an assignment', async () => {
  const assign = (rules: string) =>
    act(() =>
      engine.request('put-bookmark', { bookmark: { branch: 1, event: 0, title: 'Task', text: `Elect n3.\n\ngoal leader n3${rules}` } }),
    );
  const search = () =>
    act(() => searchBrokenLine('overwrite-lease', { signal: new AbortController().signal, onProgress: () => undefined }));
  await openScenario(TAKEOVER);
  await assign('\nsolvers off');
  expect(await search()).toBeNull();
  await openScenario(TAKEOVER);
  await assign('');
  expect(await search()).not.toBeNull();
  expect(useRunState.getState().run!.bookmarks.map(({ text }) => text)).toEqual([expect.stringContaining('used break-line')]);
});
