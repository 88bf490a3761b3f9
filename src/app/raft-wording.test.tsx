// @vitest-environment happy-dom
// @module-tag soak
// Renders the page on a real Raft run, and checks that it neither uses Paxos terms nor offers Paxos rules.
import { act, fireEvent, screen, within } from '@testing-library/react';
import type { ComponentProps } from 'react';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { ruleSwitchesOf } from '../core/sim/config/switches.ts';
import { editDisplayedStep } from '../features/bookmarks/state/bookmarks.ts';
import type * as ChoiceControls from '../ui/kit/ChoiceControls.tsx';
import type { TooltipProps } from '../ui/kit/Tooltip.tsx';
import { formatRuleName } from '../ui/panels/controls/field-values.ts';
import { seekToEvent } from '../ui/state/controls/actions.ts';
import { featureRegistry, type DialogName, type DrawerName } from '../ui/state/feature-registry.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { PANELS, useUiState, type SelectedItem, type UiState } from '../ui/state/ui-state.ts';
import { closePage, currentFrame, renderPage, settle } from './page-testing.tsx';

// Tooltips and the options of a select are in the document only while open, so these wrappers always render their texts.
vi.mock('../ui/kit/Tooltip.tsx', async (importOriginal) => ({
  ...(await importOriginal()),
  Tooltip: ({ text, children }: TooltipProps) => (
    <>
      {children}
      <span hidden title={text} />
    </>
  ),
}));
vi.mock('../ui/kit/ChoiceControls.tsx', async (importOriginal) => {
  const controls = await importOriginal<typeof ChoiceControls>();
  const Select = (props: ComponentProps<typeof controls.Select>) => (
    <>
      <controls.Select {...props} />
      {controls.listOptions(props.options).map(({ value, label, sentence }) => (
        <span key={value} hidden title={sentence}>
          {label}
        </span>
      ))}
    </>
  );
  return { ...controls, Select };
});

const PAXOS_TERMS = /\b(ballots?|slots?|promise[sd]?|Prepare|Accept(ed)?|chosen|checkpoints?|acceptors?|phase [12]|Paxos)\b/i;

/** Views that mention Paxos regardless of the open run's protocol. */
const EXEMPT_VIEWS: readonly (DrawerName | DialogName)[] = [
  'propose', // Opens only in Paxos for one value.
  // The course views teach Paxos, and each built-in scenario sets its own protocol.
  'lessons',
  'practice',
  'exercise',
  'question',
  'handouts',
  'worlds',
  'votes',
  // The palette and the user guide cover both protocols.
  'palette',
  'user-guide',
  // Views that compare Multi-Paxos with Raft.
  'compare',
  'raft',
  // This view shows a log imported from another program, independent of the open run.
  'other-log',
];

const ALLOWED_TEXTS: readonly RegExp[] = [
  // The option label in the protocol picker.
  /^Multi-Paxos$/,
  // Links to the comparison of Multi-Paxos and Raft.
  /Paxos (or|and) Raft/,
  /in the way chosen below/,
  // An assignment of levels does not use the open run.
  /^Write code for levels of Build Paxos$/,
  // The notation is one setting for the runs of both protocols.
  /^(Ballots|Words for Paxos|Ballot, vote|Proposal number, accepted value|n2 votes for v=add in ballot 2\.n5\.)$/,
];

const SCENARIO = `cluster 3 protocol=raft seed=5 clients=2 checkpoint=8 lease=100ms
timeout n1
run until acknowledged 12
crash n1
run until election
run until acknowledged 30
restart n1
run until installed
run until acknowledged 44
run until in flight 1 AppendEntries
`;

/** Returns the text nodes and the attributes that users see or hear. */
function pageTexts(): string[] {
  return [...document.body.querySelectorAll('*')].flatMap((element) => [
    [...element.childNodes].flatMap((child) => (child.nodeType === Node.TEXT_NODE ? [child.textContent] : [])).join(''),
    ...['title', 'aria-label', 'aria-valuetext', 'placeholder'].map((name) => element.getAttribute(name) ?? ''),
  ]);
}

async function show(state: Partial<UiState>): Promise<void> {
  act(() => useUiState.setState({ view: 'panels', drawer: null, dialog: null, selection: null, beside: 'log', closed: [], ...state }));
  await settle();
  for (const section of document.querySelectorAll('details')) {
    section.open = true;
    fireEvent(section, new Event('toggle'));
  }
  await settle();
}

function expectRaftWording(): void {
  expect(document.querySelector('.kit-panel-error')?.textContent).toBeUndefined();
  expect(useRunState.getState().notices.filter((notice) => notice.tone === 'error')).toEqual([]);
  const leaks = pageTexts().filter((text) => PAXOS_TERMS.test(ALLOWED_TEXTS.reduce((rest, allowed) => rest.replace(allowed, ''), text)));
  expect([...new Set(leaks)]).toEqual([]);
}

beforeAll(async () => {
  await renderPage(SCENARIO);
  expect(currentFrame().config.protocol).toBe('raft');
  await editDisplayedStep();
});
afterAll(closePage);

describe('a Raft run uses no Paxos terms', () => {
  it('in the main panels', async () => {
    await show({});
    expect(useRunState.getState().run!.marks.map((mark) => mark.kind)).toEqual(
      expect.arrayContaining(['election', 'crash', 'restart', 'installed']),
    );
    for (const selector of ['[data-card]', '.log-cell', '.track-leader']) expect(document.querySelector(selector), selector).not.toBeNull();
    fireEvent.click(screen.getByText('Topics'));
    expectRaftWording();
  });

  it('just before each election, crash, restart and snapshot transfer', async () => {
    const { marks, tipEvent } = useRunState.getState().run!;
    for (const { event, actor } of marks.filter((mark) => mark.actor !== 0)) {
      await act(() => seekToEvent(event));
      await show({ selection: { kind: 'node', node: actor } });
      expect(currentFrame().event).toBe(event);
      expectRaftWording();
    }
    await act(() => seekToEvent(tipEvent));
  });

  it('in the space-time diagram', async () => {
    await show({ beside: 'space-time' });
    expect(document.querySelector('.space-time-legend')).not.toBeNull();
    expectRaftWording();
  });

  const restartEvent = () => useRunState.getState().run!.marks.find((mark) => mark.kind === 'restart')!.event;
  const selections: Record<SelectedItem['kind'], () => SelectedItem> = {
    node: () => ({ kind: 'node', node: 1 }),
    flight: () => ({ kind: 'flight', flight: currentFrame().flights.find((flight) => flight.type === 'AppendEntries')!.id }),
    slot: () => ({ kind: 'slot', slot: currentFrame().log.commitIndex, node: 2 }),
    client: () => ({ kind: 'client', client: currentFrame().clients[0]!.id }),
    event: () => ({ kind: 'event', event: restartEvent() }),
  };
  it.each(Object.entries(selections))('in the %s inspector', async (_, select) => {
    await show({ selection: select() });
    expect(document.querySelector('.inspector-body')).not.toBeNull();
    expectRaftWording();
  });

  it.each([...featureRegistry.drawers.keys()].filter((name) => !EXEMPT_VIEWS.includes(name)))('in the %s drawer', async (drawer) => {
    await show({ drawer, closed: [...PANELS] });
    expect(document.querySelector(`[data-drawer="${drawer}"]`)).not.toBeNull();
    expectRaftWording();
  });

  it.each([...featureRegistry.dialogs.keys()].filter((name) => !EXEMPT_VIEWS.includes(name)))('in the %s dialog', async (dialog) => {
    await show({ dialog, closed: [...PANELS], rules: ['RE3', 'RC1'] });
    expect(document.querySelector('[role=dialog], dialog')).not.toBeNull();
    expectRaftWording();
  });
});

it('shows the term of each log entry, and the leader’s votedFor, nextIndex and matchIndex', async () => {
  const leader = currentFrame().nodes.find((n) => n.role === 'leader')!;
  await show({ selection: { kind: 'node', node: leader.id } });
  const entries = [...document.querySelectorAll('.log-cell[data-state="applied"]')];
  expect(entries.length).toBeGreaterThan(0);
  for (const cell of entries) expect(cell.getAttribute('aria-label')).toMatch(/term \d/);
  expect(screen.getByText('votedFor').closest('div')!.textContent).toBe(`votedForn${leader.id}`);
  const rows = within(screen.getByRole('table', { name: 'Replication state of each follower' })).getAllByRole('row');
  expect(rows.map((row) => [...row.children].map((cell) => cell.textContent).join(' '))).toEqual([
    'Server nextIndex matchIndex',
    ...leader.followers!.map((f) => `n${f.node} ${f.nextIndex} ${f.matchIndex}`),
  ]);
  expect(rows).toHaveLength(3);
});

it('offers no controls that only Multi-Paxos supports', async () => {
  for (const [state, control] of [
    [{ dialog: 'until' }, 'A gap in a log'],
    [{ drawer: 'clients' }, 'Follower lease'],
  ] as const) {
    await show({ ...state, closed: [...PANELS] });
    expect(pageTexts()).not.toContain(control);
  }
});

// This test replaces the run, so it comes last.
it('lists Raft’s rules under “Break a rule”, and begins a broken Raft run', async () => {
  await show({ drawer: 'break-rule', closed: [...PANELS] });
  const switches = within(document.querySelector<HTMLElement>('.controls-switches')!);
  expect(switches.getAllByRole('switch')).toEqual(ruleSwitchesOf('raft').map((name) => switches.getByLabelText(formatRuleName(name))));
  expect(screen.getByText(/turns off a rule of Raft/).textContent).toContain('is not Raft');

  fireEvent.click(switches.getByLabelText('Vote twice'));
  fireEvent.click(screen.getByText('Start the unsafe run'));
  fireEvent.click(await screen.findByText('Start anyway'));
  await screen.findByText('A rule is off.');
  expect(currentFrame().config).toMatchObject({ protocol: 'raft', switches: ['vote-twice'] });
});
