// @vitest-environment happy-dom
// @module-tag slow
import 'fake-indexeddb/auto';
import { readFileSync } from 'node:fs';
import { EditorView } from '@codemirror/view';
import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { RULE_PROPERTIES } from '../core/rule-code/properties.ts';
import { REFERENCE_FUNCTIONS, REFERENCE_SOURCE } from '../core/rule-code/reference.ts';
import { withRuleCode } from '../core/scenario/rule-code.ts';
import { initContentStore, contentStore } from '../ui/state/content/content.ts';
import { findItem } from '../ui/state/content/item-access.ts';
import { replaceItems } from '../ui/state/content/content-testing.ts';
import { LEVELS, NAIVE_SOURCE, LADDER_ID } from '../addons/build-paxos/model/ladder/levels.ts';
import * as jobs from '../runtime/jobs/run-job.ts';
import { readDraft, saveDraftNow } from '../addons/build-paxos/state/drafts.ts';
import { closeEditor, useEditor } from '../addons/build-paxos/state/editor-store.ts';
import { markLevelPassed } from '../addons/build-paxos/state/level-progress.ts';
import { editRules, openAssignmentEditor, openLadder } from '../addons/build-paxos/state/open-editor.ts';
import { serveJobsInProcess } from '../runtime/jobs/testing.ts';
import { startBoardRequests } from '../ui/state/engine/board-request.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { openTraceFile } from '../ui/state/runs/open-file.ts';
import { openScenarioPaused, replaceRun } from '../ui/state/runs/open-run.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { showStep } from '../ui/state/playback/step-playback.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import { WORKER_JOB_LOADERS } from './jobs.ts';
import { closePage, currentFrame, renderPage, settle } from './page-testing.tsx';

const CLUSTER = 'cluster 3 exact';
const FORGETFUL = REFERENCE_FUNCTIONS.onAccept.replace('  fsync();\n', '');

const click = async (name: string | RegExp) => fireEvent.click(await screen.findByRole('button', { name }));
const findEditor = async () => EditorView.findFromDOM(await screen.findByRole('textbox', { name: 'Your code' }))!;
const shownCode = async () => (await findEditor()).state.doc.toString();
const resultText = () => document.querySelector('.check-result')?.textContent;
const captionText = () => document.querySelector('.explanation')?.textContent;
const primaryActions = () => [...document.querySelectorAll('.rule-editor [data-look=primary]')].map((button) => button.textContent);
const markedLines = (kind: string) => [...document.querySelectorAll(`[data-mark=${kind}]`)].map((line) => line.textContent.trim());

async function type(source: string) {
  const view = await findEditor();
  act(() => view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: source } }));
}

async function check(source: string) {
  await type(source);
  await click('Check');
  await screen.findByRole('button', { name: 'Check' });
}

async function showRuleOfVote(cluster: string) {
  await act(() => openScenarioPaused('The original', `${cluster} clients=0\ntimeout n1\nrun until leader n1\ncommand x=1 to n1`));
  await settle();
  await act(() => showStep(currentFrame().board!.later.find(({ kind }) => kind === 'vote')!));
  await click('Show the rule');
}

beforeAll(async () => {
  // Unlike a browser, happy-dom fires this event synchronously, in the middle of CodeMirror's update.
  document.addEventListener('selectionchange', (event) => event.stopImmediatePropagation());
  serveJobsInProcess(WORKER_JOB_LOADERS);
  await renderPage(CLUSTER);
  startBoardRequests();
  await initContentStore(Promise.resolve(false));
});
beforeEach(async () => {
  await act(() => openScenarioPaused('The original', CLUSTER));
  expect(document.querySelector('.rule-editor'), 'another run closes the editor').toBeNull();
  act(() => {
    replaceItems('code', {});
    replaceItems('progress', {});
    useUiState.setState({ view: 'guided', notation: '' });
  });
});
afterAll(closePage);

it('edits a built-in rule, shows the finding on the board, and stores only the latest run', async () => {
  await showRuleOfVote(CLUSTER);
  const storedRuns = (await engine.request('runs')).length;
  fireEvent.click((await screen.findAllByRole('button', { name: 'Edit onAccept' }))[0]!);
  expect(await shownCode()).toBe(`${REFERENCE_FUNCTIONS.onAccept}\n`);
  await check(`${FORGETFUL}\n`);
  await check(FORGETFUL);
  expect(resultText()).toMatch(/^Unsafe.*onAccept\(/);
  expect(await engine.request('runs')).toHaveLength(storedRuns + 1);
  await click('Wrong call');
  await waitFor(() => expect(markedLines('wrong')).toContain('if (m.ballot < node.promised) return reject();'));

  await type(REFERENCE_FUNCTIONS.onAccept);
  expect(markedLines('wrong')).toEqual([]);
  expect(resultText()).toContain('Outdated');
  expect(primaryActions()).toEqual(['Check']);
  await click('Close the editor');
  await waitFor(() => expect(useRunState.getState().run!.title).toBe('The original'));
});

it.each([CLUSTER, `${CLUSTER} one-value=yes proposers=2`])(
  'runs code in which nothing is found, from %s',
  { tags: ['soak'] },
  async (scenario) => {
    await act(() => openScenarioPaused('The original', scenario));
    const { oneValue } = currentFrame().config;
    await act(editRules);
    await check(REFERENCE_SOURCE);
    expect(resultText()).toMatch(/^Nothing found/);
    await click('Run in a cluster');
    await waitFor(() => expect(useRunState.getState().playing).toBe(true));
    expect(currentFrame().config.rules?.source).toBe(REFERENCE_SOURCE);
    expect(currentFrame().config.oneValue).toBe(oneValue);
  },
);

it('offers no Edit in Raft', { tags: ['soak'] }, async () => {
  await showRuleOfVote('cluster 3 protocol=raft');
  await screen.findAllByRole('button', { name: /^Break this line/ });
  await settle();
  expect(screen.queryByRole('button', { name: /^Edit / })).toBeNull();
});

it.each(['while (true) {}', 'return 1 +;', 'return missing;'])('marks the line of %j, and keeps the draft', async (line) => {
  const source = `function isDuplicate() {\n${line}\n}`;
  await act(editRules);
  await check(source);
  expect(markedLines('error')).toEqual([line]);
  expect(primaryActions()).toEqual(['Go to line 2']);
  expect(contentStore.items.get('code/free')).toBe(source);
});

it('says after an error that the board shows earlier code', async () => {
  await act(editRules);
  await check('function isDuplicate() { return false; }');
  expect(resultText()).not.toContain('earlier code');
  await check('function isDuplicate() {}');
  expect(resultText()).toContain('The board still shows a run of your earlier code.');
});

it('keeps names in code and in its errors under another notation', { tags: ['soak'] }, async () => {
  act(() => useUiState.setState({ notation: 'names=S1' }));
  await act(editRules);
  await check('function isDuplicate() { return n1; }');
  expect(resultText()).toContain('n1');
  expect((await findEditor()).dom.closest('[translate=no]')?.textContent).toContain('return n1;');
});

it('returns to the level and its latest draft after a restart', async () => {
  await act(() => openLadder(LEVELS[1]!.id));
  const draft = `${await shownCode()}// typed after the check`;
  await type(draft);
  act(closeEditor);
  act(() => useEditor.setState({ lastDocument: null, ownRun: null }));
  await act(editRules);
  expect([await shownCode(), useEditor.getState().lastDocument]).toMatchObject([draft, { kind: 'ladder', levelId: LEVELS[1]!.id }]);
});

it('opens a file and the code of a run without changing the draft', async () => {
  await act(editRules);
  await type('// mine');
  await act(() => openTraceFile(new File(['// a file\r\n'], 'rules.js')));
  expect(await shownCode()).toBe('// a file\n');
  await type('// an edited file');
  await act(() => openScenarioPaused('Shared', withRuleCode(CLUSTER, FORGETFUL)));
  await act(editRules);
  expect(await shownCode()).toBe(FORGETFUL);
  expect(readDraft('free')).toBe('// mine');
});

it.each([
  ['a reset', () => click('Reset the code'), '// mine'],
  ['a concurrent edit', () => act(async () => contentStore.edit('code/free', null, '// other')), '// mine'],
  ['a backup', () => act(() => contentStore.import([['code/free', '// other']])), '// other'],
])('can restore the version that %s displaces', async (_, displace, displaced) => {
  await act(editRules);
  await type('// mine');
  act(saveDraftNow);
  await displace();
  expect(await shownCode()).not.toBe(displaced);
  await click('Restore it');
  expect(await shownCode()).toBe(displaced);
});

it('leads through a level with one primary action at a time, and on to the ending', { tags: ['soak'] }, async () => {
  await act(() => openLadder());
  expect(await shownCode()).toBe(NAIVE_SOURCE);
  await waitFor(() => expect(primaryActions()).toEqual(['Watch it fail']));
  await click('Harm');
  await click('Hint');
  await click('Next hint');
  expect(screen.getAllByText(/^Hint \d/).map((hint) => hint.textContent)).toEqual(['Hint 2 of 3.']);
  expect(primaryActions()).toEqual(['Repair isChosen']);
  await check(NAIVE_SOURCE.replace('>= size', '>= 2'));
  expect(resultText()).toContain('another case fails');
  await check(REFERENCE_SOURCE);
  expect(primaryActions()).toEqual(['Next level']);

  act(() => LEVELS.slice(1, -1).forEach(({ id }) => markLevelPassed(LADDER_ID, id)));
  await act(() => openLadder());
  await click('Finish');
  await screen.findByRole('button', { name: 'Run in a cluster' });
  expect(primaryActions()).toEqual(['Try to break it']);
  expect(findItem('progress', LADDER_ID)?.done).toBe(true);
  await click('Show your code');
  expect(await shownCode()).toBe(REFERENCE_SOURCE);
  await click('Why it is safe');
  await click('Try to break it');
  await waitFor(() => expect(useUiState.getState().drawer).toBe('search'));
  expect(currentFrame().config.rules?.source).toBe(REFERENCE_SOURCE);
});

it('names the unfinished level after the last one', { tags: ['soak'] }, async () => {
  act(() => markLevelPassed(LADDER_ID, LEVELS[0]!.id));
  await act(() => openLadder(LEVELS.at(-1)!.id));
  await check(REFERENCE_SOURCE);
  await click('Go to unfinished level 2');
  await waitFor(() => expect(useRunState.getState().run!.title).toContain(LEVELS[1]!.title));
});

it.each([
  ['a hint', () => click('Hint')],
  ['a failed attempt', () => check(NAIVE_SOURCE.replace('>= size', '=== size'))],
])('states the rule of a level only after %s', { tags: ['soak'] }, async (_, reveal) => {
  const rule = RULE_PROPERTIES['chosen-when-enough'].description;
  await act(() => openLadder());
  await check(`${NAIVE_SOURCE}\n`);
  await waitFor(() => expect(captionText()).toContain('Your isChosen goes wrong'));
  expect(resultText()).toContain('ballot 101 is 1.n1');
  expect(`${captionText()} ${resultText()}`).not.toContain(rule);
  await reveal();
  expect(resultText()).toContain(rule);
});

it('leads to the line of a slip in JavaScript, and does not blame the student’s Paxos', { tags: ['soak'] }, async () => {
  await act(() => openLadder('duplicate'));
  await check(REFERENCE_FUNCTIONS.isChosen.replace(').size', ').length'));
  expect(resultText()).toMatch(/Did you mean size\?.*may be why/);
  expect(resultText()).not.toMatch(/earlier level|Rule:/);
  await waitFor(() => expect(primaryActions()).toEqual(['Go to line 3']));
});

it('links no definition that gives away the rule of a level', async () => {
  await act(() => openLadder('late-accept'));
  await click('Wrong call');
  await waitFor(() => expect(captionText()).toContain('while n2 has a promise'));
  expect(document.querySelector('[data-term=ballot]')).not.toBeNull();
  expect(document.querySelector('[data-term=promise]')).toBeNull();
});

const OTHER_SCENARIO = `${CLUSTER}\ntimeout n1\nrun until leader n1\ncommand x=1 to n1\nrun 300ms`;

async function expectOtherRunAtItsEnd() {
  await settle();
  const { run } = useRunState.getState();
  expect(run!.title).toBe('The other run');
  expect(currentFrame().event).toBe(run!.tipEvent);
  expect(document.querySelector('.rule-editor')).toBeNull();
}

it('shows the run that the user is opening when a check ends', async () => {
  const runJob = vi.spyOn(jobs, 'runJob');
  onTestFinished(() => runJob.mockRestore());
  await act(async () => {
    const level = openLadder();
    const other = replaceRun('The other run', async () => {
      await runJob.mock.results[0]!.value;
      await engine.request('open-scenario', { title: 'The other run', scenario: OTHER_SCENARIO });
    });
    await Promise.all([level, other]);
  });
  await expectOtherRunAtItsEnd();
});

it('shows the run that the user opens while the run of a check is opening', async () => {
  await act(async () => {
    const isOpening = new Promise((resolve) =>
      onTestFinished(useRunState.subscribe(({ pendingOpens }) => pendingOpens > 0 && resolve(null))),
    );
    await Promise.all([openLadder(), isOpening.then(() => openScenarioPaused('The other run', OTHER_SCENARIO))]);
  });
  await expectOtherRunAtItsEnd();
});

it('gives an assignment its own draft, and returns to its run', async () => {
  await act(() => openAssignmentEditor({ draftKey: 'homework', title: 'Homework', levelIds: ['gap'] }));
  await check(REFERENCE_SOURCE);
  await click('Go to your submission');
  await waitFor(() => expect(useRunState.getState().run!.title).toBe('The original'));
  expect([readDraft('homework'), readDraft(LADDER_ID)]).toEqual([REFERENCE_SOURCE, null]);
});

it('gives each example of the guide the result that the guide quotes', { tags: ['soak'] }, async () => {
  const examples = readFileSync('docs/guide/build-paxos.md', 'utf8')
    .split('```js\n')
    .slice(1)
    .map((section) => section.split('```'));
  await act(() => openLadder('late-accept'));
  const [starter, original] = [await shownCode(), examples[0]![0]!];
  expect(starter).toContain(original);
  for (const [source, text] of examples) {
    await check(starter.replace(original, source!));
    for (const quote of text!.match(/(?<=^> ).+/gm)!) expect(resultText()).toContain(quote.replace(/[*`]/g, ''));
  }
});
