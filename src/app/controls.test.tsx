// @vitest-environment happy-dom
// @module-tag slow
// Uses the header's menus and the drawers' forms, and checks their effect on the open run.
import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { BUILT_IN_SCENARIOS } from '../core/scenario/built-in-scenarios.ts';
import { runCommand } from '../ui/state/controls/commands.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import {
  chooseMenuEntry,
  closePage,
  currentFrame,
  menuButton,
  openDrawer,
  openExperimentTab,
  openScenario,
  renderPage,
  runUntil,
  settle,
  waitForFrame,
} from './page-testing.tsx';

const HEALTHY = 'cluster 3 seed=3 clients=2\ntimeout n1\nrun until leader n1\nrun until acknowledged 2';
const RULE_OFF = 'A rule is off.';

const node = (id: number) => currentFrame().nodes.find((n) => n.id === id)!;
const card = (id: number) => document.querySelector<HTMLElement>(`[data-card="${id}"]`)!;
const cell = (row: number, slot: number) => document.querySelector<HTMLElement>(`.log-cell[data-row="${row}"][data-slot="${slot}"]`)!;
const type = (field: HTMLElement, value: string) => fireEvent.change(field, { target: { value } });

function press(element: Element, key: string, times = 1): void {
  for (let n = 0; n < times; n++) {
    fireEvent.keyDown(element, { key });
    fireEvent.keyUp(element, { key });
  }
}

/** Pauses a new run, which the page plays as soon as it has opened. */
async function pause(): Promise<void> {
  await waitFor(() => expect(useRunState.getState().playing).toBe(true));
  await act(() => engine.request('pause'));
  await waitForFrame();
}

beforeAll(() => renderPage(HEALTHY));
beforeEach(() => openScenario(HEALTHY));
afterAll(closePage);

describe('the Disks drawer', () => {
  /** Mean virtual time from request to acknowledgement over c1's next three commands, in microseconds. */
  async function commitLatency(): Promise<number> {
    const acknowledged = () => currentFrame().clients.find((c) => c.name === 'c1')!.acknowledged;
    let sum = 0;
    for (let n = 0; n < 3; n++) {
      await runUntil('sent Request c1 -> any');
      const [before, from] = [acknowledged(), currentFrame().at];
      await runUntil('arrival Reply any -> c1');
      expect(acknowledged()).toBe(before + 1);
      sum += currentFrame().at - from;
    }
    return sum / 3;
  }

  it('slows down commits when the disks get slower', { tags: ['soak'] }, async () => {
    await openScenario(HEALTHY.replace('clients=2', 'clients=1 jitter=0ms reads=0%'));
    const fast = await commitLatency();
    const drawer = await openExperimentTab('Disks');
    const event = await waitForFrame();
    fireEvent.click(drawer.getByRole('radio', { name: /^Spinning/ }));
    await waitFor(() => expect(currentFrame().config.syncMicros).toBeGreaterThan(5_000));
    await settle();
    // One event sets the latency, and another sets the throughput.
    expect(await waitForFrame()).toBe(event + 2);
    await runUntil('sent Request c1 -> any');
    await runUntil('arrival Reply any -> c1');
    expect((await commitLatency()) - fast).toBeGreaterThan(currentFrame().config.syncMicros * 0.7);
  });

  it('changes one node’s latency by keyboard, and resets it', { tags: ['soak'] }, async () => {
    const drawer = await openExperimentTab('Disks');
    fireEvent.click(drawer.getByRole('radio', { name: 'Each node' }));
    press(drawer.getByRole('slider', { name: 'n2' }), 'PageUp', 10);
    await waitFor(() => expect(node(2).disk.syncMicros).toBeGreaterThan(2_000));
    await settle();
    expect(node(3).disk.syncMicros).toBe(1_000);
    fireEvent.click(drawer.getByRole('radio', { name: 'All nodes' }));
    await waitFor(() => expect(node(2).disk.syncMicros).toBe(1_000));
  });
});

describe('the other drawers', () => {
  it('partition the leader from the others, and heal the partition', async () => {
    const drawer = await openExperimentTab('Network');
    fireEvent.click(drawer.getByRole('button', { name: 'Leader alone' }));
    fireEvent.click(drawer.getByRole('button', { name: 'Partition the network' }));
    await waitFor(() => expect(currentFrame().cuts).toHaveLength(4));
    await waitFor(() => expect(document.querySelectorAll('[data-link][data-cuts="2"]')).toHaveLength(2));
    await runUntil('leader n2 or leader n3');
    fireEvent.click(drawer.getByRole('button', { name: 'Heal all' }));
    await waitFor(() => expect(currentFrame().cuts).toEqual([]));
    await runUntil('step-down n1 or follow n1');
  });

  it('change and reset the loss rate during a run', async () => {
    const drawer = await openExperimentTab('Network');
    press(drawer.getByRole('slider', { name: 'Loss' }), 'PageUp', 3);
    await waitFor(() => expect(currentFrame().config.lossPpm).toBeGreaterThan(0));
    await settle();
    fireEvent.click(drawer.getByRole('button', { name: /^Reset Loss/ }));
    await waitFor(() => expect(currentFrame().config.lossPpm).toBe(0));
  });

  it('offer a new run for seven nodes', async () => {
    const drawer = await openExperimentTab('Cluster');
    press(drawer.getByRole('slider', { name: 'Nodes' }), 'ArrowRight', 4);
    const offer = await drawer.findByRole('region', { name: 'New run' });
    expect(offer.textContent).toContain('7');
    fireEvent.click(within(offer).getByRole('button', { name: 'Start the new run' }));
    await waitFor(() => expect(currentFrame().nodes).toHaveLength(7));
    await waitFor(() => expect(document.querySelectorAll('[data-card]')).toHaveLength(7));
    await pause();
    expect((await engine.request('save')).text).toContain('{"kind":"campaign","node":1}');
  });

  it('ask before a rule is disabled, and then show a warning', async () => {
    const drawer = await openExperimentTab('Rules');
    fireEvent.click(drawer.getByRole('switch', { name: 'Own value' }));
    fireEvent.click(drawer.getByRole('button', { name: 'Start the unsafe run' }));
    fireEvent.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Start anyway' }));
    await screen.findByText(RULE_OFF);
    await pause();
  });

  it('list every invariant, and a broken run stops at the one that fails', async () => {
    const drawer = await openDrawer('Tools', 'Invariants');
    for (const id of ['I1', 'I2', 'I3', 'I4', 'I5', 'I6', 'I7', 'I8', 'I9']) drawer.getByText(id);
    await openScenario(BUILT_IN_SCENARIOS.find(({ id }) => id === 'own-value')!.text);
    fireEvent.click(screen.getByLabelText('Play'));
    await screen.findByText(/^Violated at event .*\(I5\)/);
    screen.getByText(RULE_OFF);
    await screen.findByLabelText('Play');
  });

  it('show the glossary, and link to the keyboard shortcuts', async () => {
    fireEvent.click(menuButton('Help'));
    await settle();
    const drawer = within(screen.getByRole('complementary', { name: 'Help' }));
    for (const word of ['ballot', 'promise', 'chosen', 'no-op']) drawer.getAllByText(word);
    fireEvent.click(drawer.getByRole('button', { name: 'Keyboard shortcuts' }));
    await screen.findByRole('dialog', { name: 'Keyboard shortcuts' });
  });
});

describe('the command form', () => {
  const acknowledgedOwn = () => currentFrame().clients.reduce((sum, c) => sum + (c.name.startsWith('you') ? c.acknowledged : 0), 0);

  it('sends a command that is chosen, applied on every node, and answered', async () => {
    const drawer = await openExperimentTab('Clients');
    type(drawer.getByRole('textbox', { name: 'Key' }), 'key');
    type(drawer.getByRole('textbox', { name: 'Value' }), '42');
    fireEvent.click(drawer.getByRole('button', { name: 'Send' }));
    const commands = await drawer.findByRole('list', { name: 'Your latest commands' });
    expect(commands.textContent).toContain('key=42');
    await runUntil('answer you');
    expect(acknowledgedOwn()).toBe(1);
    await waitFor(() => expect(commands.querySelectorAll('[data-state="answered"]')).toHaveLength(1));
    const { truth, first } = currentFrame().log;
    const slot = truth.findIndex(({ text }) => text === 'key=42') + first;
    await runUntil(`applied ${slot} everywhere`);
    await settle();
    for (const id of [1, 2, 3])
      expect(cell(id, slot).getAttribute('aria-label')).toBe(`n${id}, slot ${slot}: has applied key=42, chosen in ballot 1.n1.`);
    expect(cell(0, slot).dataset['state']).toBe('applied');
    expect([...document.querySelectorAll('.event-text')].map((event) => event.textContent).join()).toContain('key=42');
  });

  it('also sends get, delete and compare-and-set through the log', { tags: ['soak'] }, async () => {
    const drawer = await openExperimentTab('Clients');
    type(drawer.getByRole('textbox', { name: 'Key' }), 'mine');
    for (const [operation, text] of Object.entries({ put: 'mine=5', get: '5', 'compare-and-set': 'mine', delete: 'mine' })) {
      fireEvent.click(drawer.getByRole('radio', { name: operation }));
      if (operation === 'put') type(drawer.getByRole('textbox', { name: 'Value' }), '5');
      const before = acknowledgedOwn();
      fireEvent.click(drawer.getByRole('button', { name: 'Send' }));
      await runUntil('answer you');
      expect(acknowledgedOwn()).toBe(before + 1);
      await waitFor(() =>
        expect(drawer.getByRole('list', { name: 'Your latest commands' }).firstElementChild!.textContent).toContain(text),
      );
    }
  });

  it('shows an error next to an invalid field, and sends nothing', async () => {
    const event = await waitForFrame();
    const drawer = await openExperimentTab('Clients');
    type(drawer.getByRole('textbox', { name: 'Key' }), 'two words');
    fireEvent.click(drawer.getByRole('button', { name: 'Send' }));
    expect((await drawer.findByRole('alert')).textContent).toContain('Enter a key without spaces.');
    expect(await waitForFrame()).toBe(event);
  });
});

describe('the menus', () => {
  it('crash, restart, isolate and heal', async () => {
    const drawer = await openExperimentTab('Cluster');
    expect(document.activeElement?.className).toContain('drawer-body');
    fireEvent.click(drawer.getByRole('button', { name: 'Crash n2' }));
    await waitFor(() => expect(card(2).dataset['status']).toBe('crashed'));
    const board = within(card(2).parentElement!);
    fireEvent.click(await board.findByRole('button', { name: 'Restart n2' }));
    await waitFor(() => expect(card(2).dataset['status']).toBe('up'));
    act(() => runCommand('isolateLeader'));
    await waitFor(() => expect(currentFrame().cuts).toContainEqual([1, 2]));
    fireEvent.click(await board.findByRole('button', { name: 'Heal' }));
    await waitFor(() => expect(currentFrame().cuts).toEqual([]));
  });

  it('keep an open drawer open, which the drawer’s key closes', async () => {
    await openDrawer('Scenarios', 'My runs');
    await openDrawer('Scenarios', 'My runs');
    expect(screen.queryByRole('menu')).toBeNull();
    fireEvent.keyDown(document.activeElement!, { key: 'O', code: 'KeyO', shiftKey: true });
    await waitFor(() => expect(screen.queryByRole('complementary', { name: 'My runs' })).toBeNull());
  });

  it('start the same setup under Raft', async () => {
    const { config } = currentFrame();
    await chooseMenuEntry('Protocol', 'Raft');
    await waitFor(() => expect(currentFrame().config).toEqual({ ...config, protocol: 'raft' }));
    await waitFor(() => expect(useRunState.getState().pendingOpens).toBe(0));
    expect(useRunState.getState().playing, 'reduced motion starts paused').toBe(false);
    expect(menuButton('Protocol').textContent).toBe('Raft');
  });
});

describe('a row of the log', () => {
  const writes = Array.from({ length: 30 }, (_, i) => `command k=${i} to n1\nrun 100ms`).join('\n');
  const scenario = `cluster 3 clients=0\ntimeout n1\nrun until leader n1\n${writes}`;
  const diskButton = () => screen.findByRole('button', { name: 'Records of n2' });

  it('highlights its node and the reverse, and leads to the records', { tags: ['soak'] }, async () => {
    await openScenario(scenario);
    fireEvent.pointerMove(await diskButton());
    expect(document.querySelector<HTMLElement>('[data-card][data-pointed]')?.dataset['card']).toBe('2');
    fireEvent.pointerMove(document.querySelector('[data-card="3"]')!);
    expect(document.querySelector<HTMLElement>('[data-row][data-pointed]')?.dataset['row']).toBe('3');
    fireEvent.click(await diskButton());
    expect(useUiState.getState().boardView).toBe('records');
    act(() => useUiState.setState({ boardView: 'both' }));
  });

  it('scrolls to slots that the frame lacks, and follows the end again', { tags: ['soak'] }, async () => {
    await openScenario(scenario);
    await waitFor(() => expect(cell(2, 30).textContent).toBe('k=29'));
    press(await diskButton(), 'Home');
    await waitFor(() => expect(cell(2, 1).textContent).toBe('k=0'));
    press(await diskButton(), 'End');
    await waitFor(() => expect(cell(2, 30).textContent).toBe('k=29'));
    expect(useUiState.getState().logFirst).toBeNull();
  });
});

describe('asking why', () => {
  const answer = () => screen.findByRole('region', { name: 'Why?' });
  const ask = async (name: string) => fireEvent.click(await screen.findByRole('button', { name }));
  const expectClosed = () => waitFor(() => expect(screen.queryByRole('region', { name: 'Why?' })).toBeNull());

  it('answers on the board, leads to a cause and back, and closes on Escape or a step', async () => {
    await openScenario('cluster 3 clients=0\ntimeout n1\nrun until leader n1\ncrash n3\ncommand x=1 to n1\nrun until acknowledged 1');
    act(() => useUiState.setState({ view: 'guided' }));
    await act(() => engine.request('board', { view: 'both' }));
    const asked = await waitForFrame();
    await screen.findByRole('gridcell', { name: 'n1, slot 1: x=1, ballot 1.n1, chosen' });
    expect(screen.getByRole('list', { name: 'The board in sentences' }).textContent).not.toContain('Log of n1');
    fireEvent.click(screen.getByRole('gridcell', { name: 'n3, slot 1: empty' }));
    expect((await answer()).textContent).toContain('n3 has no entry in slot 1.');
    fireEvent.click(within(await answer()).getByRole('button', { name: /n3 crashes/ }));
    await waitFor(() => expect(currentFrame().board?.step?.headline).toBe('n3 crashes.'));
    await ask('Back to the question');
    await answer();
    expect(currentFrame().event).toBe(asked);
    press(await answer(), 'Escape');
    await expectClosed();

    await ask('Why? The command of you');
    expect((await answer()).textContent).toContain('Your x=1 got its reply');
    fireEvent.click(card(1));
    fireEvent.click(await screen.findByRole('menuitem', { name: /^Why\?/ }));
    await waitFor(async () => expect((await answer()).textContent).toContain('n1 is the leader in ballot 1.n1.'));
    await act(() => engine.request('show-step', { to: 'previous' }));
    await expectClosed();
  });

  it('gives the same answer in the inspector', { tags: ['soak'] }, async () => {
    await openScenario('cluster 3 clients=0\ncrash n3');
    act(() => useUiState.setState({ selection: { kind: 'node', node: 3 } }));
    expect((await screen.findByRole('list', { name: 'What led to this' })).textContent).toContain('n3 crashes.');
  });
});

describe('an assignment’s allowed actions', () => {
  it('disable the other controls from its bookmark on, with the reason as their tooltip', async () => {
    const { event } = currentFrame();
    const branch = useRunState.getState().run!.branches[0]!.id;
    const text = 'Elect n2.\n\ngoal leader n2\nallow partitions sync';
    await act(() => engine.request('put-bookmark', { bookmark: { branch, event, title: 'A task', text } }));
    const cluster = await openExperimentTab('Cluster');
    const isLocked = (name: string) => cluster.getByRole('button', { name }).getAttribute('aria-disabled') === 'true';
    expect(['Crash n1', 'Power failure', 'Add a node', 'Isolate n1'].map(isLocked)).toEqual([true, true, true, false]);
    const crash = cluster.getByRole('button', { name: 'Crash n1' });
    fireEvent.click(crash);
    fireEvent.pointerEnter(crash);
    await screen.findAllByText('This assignment does not allow you to crash, pause or restart nodes.');
    expect([node(1).status, useRunState.getState().notices.filter(({ tone }) => tone === 'error')]).toEqual(['up', []]);

    expect(screen.getByRole('group', { name: 'Try it' }).textContent).toBe('Next event');

    const reasonFor = (setting: string) => document.querySelector(`[data-setting="${setting}"]`)!.getAttribute('title');
    act(() => runCommand('disks'));
    await waitFor(() => expect(reasonFor('syncMicros')).toBeNull());
    act(() => runCommand('network'));
    const loss = await screen.findByRole('slider', { name: 'Loss' });
    expect(loss.hasAttribute('data-disabled')).toBe(true);
    expect(reasonFor('lossPpm')).toBe('This assignment does not allow you to change the setting “Loss”.');

    await act(() => engine.request('seek', { event: event - 1 }));
    await waitFor(() => expect(reasonFor('lossPpm')).toBeNull());
  });
});
