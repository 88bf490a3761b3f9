import { afterEach, expect, it, vi } from 'vitest';
import { DEFAULT_NOTATION, setCurrentNotation } from '../../../base/index.ts';
import { findBuiltInScenario } from '../../../core/scenario/built-in-scenarios.ts';
import { pressNextUntil } from '../actions/story-testing.ts';
import { FakeBrowserStorage, HostTestPage } from '../testing.ts';

const SCENARIO = `title A crash
about n1 is about to crash.
try Restart n1.
try Crash n2.
cluster 3 clients=0
timeout n1
run until leader n1
open here
crash n1
run until election`;
const CAPTION = { title: 'A crash', description: 'n1 is about to crash.' };
const SUGGESTIONS = ['Restart n1.', 'Crash n2.'];

async function openFile(text: string, device?: FakeBrowserStorage): Promise<HostTestPage> {
  const page = await HostTestPage.open(device);
  await page.request('board', { view: 'both' });
  await page.request('open-trace', { name: 'mine.txt', text });
  return page;
}

afterEach(() => setCurrentNotation(DEFAULT_NOTATION));

it.each(['', 'engine 6\n'])('shows the description only at the opening, and keeps the suggestions (%j)', async (engineLine) => {
  const page = await openFile(engineLine + SCENARIO);
  expect(page.frame.frame.openingCaption).toEqual(CAPTION);
  await page.request('show-step', { to: 'next' });
  expect(page.frame.frame.openingCaption).toBeUndefined();
  expect(page.run.suggestions).toEqual(SUGGESTIONS);
  await page.request('show-step', { to: 'previous' });
  expect([page.frame.frame.openingCaption, page.frame.frame.board?.step?.kind]).toEqual([undefined, 'elected']);
});

it.each([
  ['lost-accept', ['gap', 'resend']],
  ['disk-full', ['crash', 'propose']],
  ['flexible-quorums', ['propose', 'learned']],
])('Next shows the step at the opening of %s, unless an input has caused it', async (id, kinds) => {
  const page = await openFile(findBuiltInScenario(id)!.text);
  for (const kind of kinds) {
    await page.request('show-step', { to: 'next' });
    expect([page.frame.frame.openingCaption, page.frame.frame.board?.step?.kind]).toEqual([undefined, kind]);
  }
});

it('keeps the description on the zoomed-out board until the first step about the load', async () => {
  const page = await openFile(findBuiltInScenario('busy')!.text);
  await page.request('run-until', { condition: 'acknowledged 30', speed: null });
  expect(page.frame.frame.openingCaption?.title).toBe('A full pipeline window');
  await page.request('run-until', { condition: 'acknowledged 160', speed: null });
  expect([page.frame.frame.openingCaption, page.frame.frame.board?.recentStep?.kind]).toEqual([undefined, 'load']);
});

it('keeps the introduction in the store and in a link', async () => {
  const device = new FakeBrowserStorage();
  const page = await openFile(SCENARIO, device);
  const { text, event } = await page.request('link');
  page.kill();
  for (const reopened of [await HostTestPage.open(device), await openFile(text)]) {
    expect(reopened.run.suggestions).toEqual(SUGGESTIONS);
    await reopened.request('seek', { event });
    expect(reopened.frame.frame.openingCaption).toEqual(CAPTION);
  }
});

it('does not describe the same event of a branch that forks earlier', async () => {
  const page = await openFile(SCENARIO);
  const { event } = page.frame.frame;
  await page.request('seek', { event: 1 });
  await page.request('input', { input: { kind: 'crash', node: 3 } });
  await pressNextUntil(page, (step) => step.event >= event);
  await page.request('seek', { event });
  expect([page.frame.frame.event, page.frame.frame.openingCaption]).toEqual([event, undefined]);
});

it.each([
  ['a challenge', `goal leader n1\nfrom below\n${SCENARIO}`],
  ['a story', findBuiltInScenario('late-proposer')!.text],
])('gives %s no introduction', async (_name, text) => {
  const page = await openFile(text);
  expect([page.frame.frame.openingCaption, page.run.suggestions]).toEqual([undefined, undefined]);
});

it('saves a readable trace if the prose is too long or has a tab', async () => {
  const page = await openFile(`about a\tb ${'c'.repeat(3_000)}\n${'try d\n'.repeat(60)}cluster 3`);
  const reopened = await openFile((await page.request('save')).text);
  expect(reopened.run.suggestions).toHaveLength(50);
});

it('words the prose of a built-in scenario in the current vocabulary', async () => {
  const page = await openFile(findBuiltInScenario('ballot-takeover')!.text);
  expect(page.frame.frame.openingCaption?.description).toContain('the highest ballot');
  await page.request('display-notation', { notation: 'words=proposal' });
  await vi.waitFor(async () => {
    await page.request('seek', { event: page.frame.frame.event });
    expect(page.frame.frame.openingCaption?.description).toContain('the highest proposal number');
  });
});

it('hides the suggestions on a branch that omits an action of the scenario', async () => {
  const page = await openFile(SCENARIO);
  const suggestionsAfterCrashAt = async (event: number): Promise<unknown> => {
    await page.request('seek', { event });
    await page.request('input', { input: { kind: 'crash', node: 3 } });
    await page.advance(300);
    return page.run.suggestions;
  };
  const opening = page.run.introduction!.event;
  await page.request('run-until', { condition: 'election', speed: null });
  expect(await suggestionsAfterCrashAt(page.run.tipEvent - 1)).toEqual(SUGGESTIONS);
  expect(await suggestionsAfterCrashAt(opening)).toBeUndefined();
  await page.request('switch-branch', { branch: page.run.branches[0]!.id });
  await page.advance(300);
  expect(page.run.suggestions).toEqual(SUGGESTIONS);
});
