// @vitest-environment happy-dom
// @module-tag slow
// Chooses a notation on the page, and checks what is displayed, stored and accepted as input.
import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { editDisplayedStep } from '../features/bookmarks/state/bookmarks.ts';
import { featureRegistry, type DialogName, type DrawerName } from '../ui/state/feature-registry.ts';
import { COURSE_NOTATION, findDefaultNotation, KEPT_ELEMENTS } from '../base/notation/testing.ts';
import { setCurrentNotation, printNotation, USER_CLIENT_ID } from '../base/index.ts';
import { startBoardRequests } from '../ui/state/engine/board-request.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { chooseNotation, setCourseNotation } from '../ui/state/page/notation.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { useUiState, PANELS, type UiState, type SelectedItem } from '../ui/state/ui-state.ts';
import { closePage, currentFrame, openScenario, renderPage, settle, waitForFrame } from './page-testing.tsx';
import { BOARD_VIEWS } from '../core/history/run-annotations.ts';
import { findBuiltInScenario } from '../core/scenario/built-in-scenarios.ts';
import { renameBranch, sendSimInput } from '../ui/state/controls/actions.ts';
import { openTraceFile } from '../ui/state/runs/open-file.ts';
import { runUntilCondition } from '../ui/state/playback/run-until.ts';

const SCENARIO = 'cluster 5 clients=0\ntimeout n5\nrun until leader n5\ncommand v=add to n5\nrun until acknowledged 1';

async function show(state: Partial<UiState>): Promise<void> {
  act(() => useUiState.setState({ dialog: null, drawer: null, ...state }));
  await settle();
}
async function choose(name: string): Promise<void> {
  fireEvent.click(screen.getByRole('radio', { name }));
  await settle();
}
const mainText = (): string => document.querySelector('main')!.textContent;
const savedHeader = async (): Promise<{ notation?: string }> => JSON.parse((await engine.request('save')).text.split('\n')[0]!) as object;

beforeAll(async () => {
  await renderPage(SCENARIO);
  startBoardRequests();
});
afterAll(() => {
  closePage();
  setCurrentNotation({});
});

it('applies the choices at once, saves them with the run, and keeps the digest', async () => {
  const { digest } = await engine.request('digest');
  await show({ view: 'panels', dialog: 'appearance' });
  for (const name of ['S1', '2.5', 'add']) await choose(name);
  expect(mainText()).toMatch(/S5 leader.*1\.5/s);
  expect(mainText()).not.toMatch(/n5|v=add/);
  expect(screen.getByRole('radio', { name: 'n1' })).toBeDefined();
  expect(await savedHeader()).toMatchObject({ notation: 'names=S1 ballots=2.5 values=plain words=ballot' });
  expect((await engine.request('digest')).digest).toBe(digest);
});

it('rejects a name that is too long, and applies a valid list', async () => {
  await show({ view: 'panels', dialog: 'appearance' });
  await choose('Other');
  const type = async (value: string): Promise<void> => {
    const field = screen.getByLabelText(/^Names, in order/);
    fireEvent.change(field, { target: { value } });
    fireEvent.keyDown(field, { key: 'Enter' });
    await settle();
  };
  await type('Oslo Constantinople');
  expect(screen.getByRole('alert').textContent).toContain('at most 10 characters');
  await type('Oslo, Rome, Lima, Kyiv, Bern');
  expect(mainText()).toContain('Bern leader');
});

it('accepts the names in a condition and in the event filter', async () => {
  await openScenario(`notation names=Oslo,Rome,Lima,Kyiv,Bern\n${SCENARIO}`);
  await show({ dialog: 'until' });
  fireEvent.click(screen.getByRole('radio', { name: /^Custom condition/ }));
  fireEvent.change(screen.getByLabelText('Condition'), { target: { value: 'applied 1 on Rome' } });
  fireEvent.click(screen.getByText('Jump to there'));
  await settle();
  await waitForFrame();
  expect(useUiState.getState().dialog).toBeNull();
  const filter = { text: 'bern becomes', topics: [], actor: 0, notableOnly: false };
  expect(JSON.stringify(await engine.request('find-events', { filter, before: currentFrame().event, limit: 5 }))).toContain('Bern becomes');
});

it('does not convert the user’s own text', async () => {
  await openScenario(`notation names=S1 ballots=2.5 values=plain\n${SCENARIO}\nrun until applied 1 on n2`);
  const { branches } = useRunState.getState().run!;
  const bookmark = { branch: branches[0]!.id, event: currentFrame().event, title: 'Ballot 1.n5 of n5', text: 'n1 votes for v=add' };
  await act(() => engine.request('put-bookmark', { bookmark }));
  await show({ view: 'guided' });
  expect(screen.getByRole('region', { name: 'Lecture step' }).textContent).toContain('Ballot 1.n5 of n5n1 votes for v=add');
});

it('names a write by its plain value in the phone’s step bar', async () => {
  await openScenario('notation values=plain\ncluster 3\nrun until election\ncommand blue\nrun until acknowledged 1');
  await show({ view: 'guided' });
  expect(document.querySelector('[data-title]')!.getAttribute('data-title')).toBe('You send blue');
});

describe('nothing is in the default notation', { tags: ['soak'] }, () => {
  // The descriptions of other scenarios have the user's notation, in which those scenarios open.
  beforeAll(() => show({ notation: printNotation(COURSE_NOTATION) }));
  /** The user guide, the lessons and the specification keep their wording, the dialog shows the choices, and the comparison has a column about Raft. */
  const EXEMPT: readonly (DialogName | DrawerName)[] = ['user-guide', 'lessons', 'appearance', 'raft'];
  const ATTRIBUTES = ['title', 'aria-label', 'aria-valuetext', 'placeholder', 'data-ballot', 'data-names', 'value'];

  async function expectConverted(state: Partial<UiState>): Promise<void> {
    await show({ view: 'panels', selection: null, ...state });
    const texts = [...document.body.querySelectorAll('*')]
      .filter((element) => element.closest(KEPT_ELEMENTS) === null)
      .flatMap((element) => [
        ...[...element.childNodes].flatMap((child) => (child.nodeType === Node.TEXT_NODE ? child.textContent! : [])),
        ...ATTRIBUTES.map((name) =>
          element.matches('button, option, [type=radio]') && name === 'value' ? '' : (element.getAttribute(name) ?? ''),
        ),
      ]);
    expect(findDefaultNotation(texts)).toEqual([]);
  }

  beforeAll(async () => {
    await openScenario(
      `notation ${printNotation(COURSE_NOTATION)}\n${SCENARIO}\ncrash n5\nrun until election\nrestart n5\ncommand sub\nrun until in flight 1 Accept`,
    );
    await act(() => editDisplayedStep());
  });

  it.each([...featureRegistry.drawers.keys()].filter((name) => !EXEMPT.includes(name)))('in the %s drawer', (drawer) =>
    expectConverted({ drawer, closed: [...PANELS] }),
  );
  it.each([...featureRegistry.dialogs.keys()].filter((name) => !EXEMPT.includes(name)))('in the %s dialog', (dialog) =>
    expectConverted({ dialog, closed: [...PANELS], rules: ['A1', 'A2', 'L3'] }),
  );
  it.each(BOARD_VIEWS.filter((view) => view !== 'chart'))('in the guided view, with the board’s view %s', async (boardView) => {
    await show({ view: 'guided', boardView });
    await waitFor(() => expect(currentFrame().board?.view).toBe(boardView));
    await expectConverted({ view: 'guided' });
  });
  it('except for Raft’s words in the table of corresponding terms', async () => {
    await show({ dialog: 'raft' });
    await choose('Terms and rules');
    const rows = [...document.querySelectorAll('.protocols-report tr')].map((row) => [...row.children].map((cell) => cell.textContent));
    expect(rows).toContainEqual(['promise', 'vote', expect.stringContaining('A Raft vote carries no entries.')]);
    expect(rows).toContainEqual(['proposal number', 'term', expect.any(String)]);
  });
  it('in the inspectors', async () => {
    const { event } = useRunState.getState().run!.marks.find((mark) => mark.kind === 'restart')!;
    const selections: SelectedItem[] = [
      ...[1, 2, 3, 4].map((node) => ({ kind: 'node', node }) as const),
      { kind: 'flight', flight: currentFrame().flights.find(({ type }) => type === 'Accept')!.id },
      { kind: 'slot', slot: 1, node: 2 },
      { kind: 'client', client: USER_CLIENT_ID },
      { kind: 'event', event },
    ];
    for (const selection of selections) await expectConverted({ selection, closed: [] });
  });
});

it('words a stored violation and its step again when the notation changes', { tags: ['soak'] }, async () => {
  act(() => chooseNotation(''));
  await openScenario(`${findBuiltInScenario('own-value')!.text}\nrun until violation`);
  await show({ view: 'guided' });
  const describeViolation = (): string =>
    JSON.stringify([currentFrame().violation!.facts, currentFrame().sentence, currentFrame().board!.recentStep!.sentences]);
  const original = describeViolation();
  expect(original).toContain('ballot');
  act(() => chooseNotation('words=proposal'));
  await settle();
  expect(describeViolation()).toContain('proposal number');
  expect(describeViolation()).not.toMatch(/ballot|vote/);
  act(() => chooseNotation(''));
  await settle();
  expect(describeViolation()).toBe(original);
});

it('keeps a key and a value that look like a node and a ballot, in all panels and in the saved file', async () => {
  await openScenario(`notation names=Ann,Bob ballots=25\n${SCENARIO}\ncommand n2=7.n1 to n5\nrun 50ms\ncommand n2? to n5\nrun 50ms`);
  const selections: SelectedItem[] = [
    { kind: 'node', node: 5 },
    { kind: 'slot', slot: 2, node: 5 },
    { kind: 'client', client: USER_CLIENT_ID },
  ];
  for (const selection of selections) {
    await show({ view: 'panels', drawer: 'clients', closed: [], selection });
    expect(mainText()).toContain('n2=7.n1');
    expect(document.body.innerHTML.match(/.{0,60}(7\.Ann|=71|(is|got|to) 71\b|Bob[?=]|(read|read of|key) Bob)/g)).toBeNull();
  }
  expect((await engine.request('save')).text).toContain('"key":"n2","value":"7.n1"');
  await show({ selection: null });
});

it('keeps a key and the user’s words in the name of a branch', async () => {
  await openScenario(`notation names=S1\n${SCENARIO}`);
  await act(() => engine.request('seek', { event: 5 }));
  await act(() => sendSimInput({ kind: 'command', operation: { op: 'get', key: 'n2' }, to: 5 }));
  await show({ view: 'panels', dialog: 'branches' });
  expect(screen.getByRole('treeitem', { name: /^Send n2\? to S5/ }).textContent).toContain('Send n2? to S5');
  await act(() => renameBranch(useRunState.getState().run!.branches.at(-1)!.id, 'Plan n3'));
  await settle();
  expect(screen.getByRole('treeitem', { name: /^Plan n3/ }).textContent).toContain('Plan n3');
  expect(document.body.innerHTML.match(/.{0,60}(Plan S3|S2\?)/g)).toBeNull();
  await show({});
});

it.each([
  ['crash n2.txt', 'cluster 3\nexplode n1'],
  ['crash n2.txt', ''],
  ['crash n2.txt', 'cluster 3\n\0'],
  ['crash n2.synod.json', '{"format":"synod-trace"}'],
  ['crash n2.csv', 'a,b\n\0'],
  ['crash n2.xlsx', 'PK\x03\x04'],
])('keeps the file name %s in the error for %j', async (name, text) => {
  await openScenario(`notation names=S1\n${SCENARIO}`);
  await act(() => openTraceFile(new File([text], name)));
  await settle();
  expect(document.body.textContent).toContain(name);
  expect(document.body.textContent).not.toContain('crash S2');
});

it('keeps the title of an assignment everywhere, and converts its question and its hint', async () => {
  const text = 'title Homework n1\nnotation names=S1\nquestion Elect n2.\nhint Start n2.\ngoal leader n2\nfrom below\ncluster 3 exact';
  await act(() => openTraceFile(new File([text], 'homework.txt')));
  await show({ view: 'guided' });
  await screen.findAllByText('Elect S2.');
  fireEvent.click(await screen.findByRole('button', { name: /hint/i }));
  expect(document.body.textContent).toContain('Start S2.');
  expect(document.querySelector('.shell-run-title')!.textContent).toContain('Homework n1');
  expect(document.title + document.body.innerHTML).not.toMatch(/Homework S1|Elect n2/);
});

it('keeps a key in a condition that was not reached', async () => {
  await openScenario(`notation names=S1\n${findBuiltInScenario('own-value')!.text}`);
  await act(() => runUntilCondition('chosen 1 del n2 on n3', false));
  await settle();
  expect(document.body.textContent).toContain('“chosen 1 del n2 on S3” was not reached');
});

it('prefers the run’s notation to the user’s, and the user’s to the course’s', async () => {
  act(() => setCourseNotation({ names: 'P1', ballots: '25' }));
  act(() => chooseNotation('names=A'));
  await openScenario(SCENARIO);
  expect(mainText()).toMatch(/E leader.*15/s);
  await openScenario(`notation names=S1\n${SCENARIO}`);
  expect(mainText()).toContain('S4S5');
  act(() => chooseNotation(''));
  await settle();
  expect(mainText()).toContain('P4P5');
  act(() => setCourseNotation({}));
  act(() => chooseNotation(''));
  await settle();
  expect(mainText()).toContain('n4n5');
  expect(await savedHeader()).not.toHaveProperty('notation');
});
