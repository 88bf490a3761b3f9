import { describe, expect, it } from 'vitest';
import { findBuiltInScenario } from '../../core/scenario/built-in-scenarios.ts';
import { findStory } from '../../core/steps/story.ts';
import type { Step } from '../../core/view/board/step.ts';
import { HostTestPage } from './testing.ts';

async function openStory(id: string): Promise<HostTestPage> {
  const { title, text } = findBuiltInScenario(id)!;
  const page = await HostTestPage.open(undefined, { fallback: { title, scenario: text } });
  await page.request('board', { view: 'both' });
  return page;
}

const stepOf = (page: HostTestPage): Step => page.frame.frame.board!.step!;

async function readToTheEnd(page: HostTestPage): Promise<Step[]> {
  const steps = [stepOf(page)];
  while ((await page.request('show-step', { to: 'next' })).moved) steps.push(stepOf(page));
  return steps;
}

/** Each term, and the words that define it. */
const DEFINITIONS = {
  node: 'A node is',
  log: 'one log, a numbered list',
  leader: /Press Next|The leader puts/,
  ballot: 'A ballot, such as',
  term: 'A term is',
  client: 'You are the client',
  slot: 'A slot is',
  index: 'An index is',
  'no-op': 'a no-op, an empty entry',
  Accept: 'The Accept message asks',
  AppendEntries: 'The AppendEntries message asks',
  fsync: 'fsync is',
  chosen: 'chosen, which means',
  committed: 'committed, which means',
  quorum: 'a quorum is',
  applied: 'has applied the command: ',
  heartbeats: 'called heartbeats',
  Prepare: 'Prepare asks',
  RequestVote: 'RequestVote asks',
};

describe.each(['intro', 'raft-intro'])('the opening story %s', (id) => {
  it('goes from the start to the summary in at most 16 presses, and the engine writes every headline', async () => {
    const steps = await readToTheEnd(await openStory(id));
    expect(steps.map((step) => step.headline)).toEqual(findStory(findBuiltInScenario(id)!.title)!.steps.map((step) => step.headline));
    expect(steps.filter((step) => step.endsStory)).toEqual([steps.at(-1)]);
    expect(steps.length - 1).toBeLessThanOrEqual(16);
    expect([...new Set(steps.map((step) => step.episode))]).toEqual(['Start', 'Election', 'Write', 'Failover', 'Summary']);
  });

  it('defines each term in the step that first uses it', async () => {
    const texts = (await readToTheEnd(await openStory(id))).map((step) => [step.headline, ...step.sentences].join(' '));
    for (const [term, definition] of Object.entries(DEFINITIONS)) {
      const firstUse = texts.find((text) => new RegExp(`\\b${term}\\b`).test(text));
      if (firstUse !== undefined) expect(firstUse, term).toMatch(definition);
    }
    expect(texts.join(' ')).not.toMatch(/Phase|commit index|write cache/);
  });

  it('ends at the user’s first action, and continues after Undo', async () => {
    const page = await openStory(id);
    for (let i = 0; i < 3; i++) await page.request('show-step', { to: 'next' });
    await page.request('input', { input: { kind: 'crash', node: 3 } });
    const steps = await readToTheEnd(page);
    expect(steps[0]!.headline).toBe('n3 crashes.');
    expect(steps.filter((step) => step.endsStory)).toEqual([]);
    await page.request('undo');
    expect((await readToTheEnd(page)).at(-1)).toMatchObject({ kind: 'summary', endsStory: true });
  });

  it('offers its experiments again after one of them and Back', async () => {
    const page = await openStory(id);
    await readToTheEnd(page);
    await page.request('input', { input: { kind: 'restart', node: 1 } });
    expect(stepOf(page).endsStory).toBeUndefined();
    await page.request('show-step', { to: 'previous' });
    expect(stepOf(page).endsStory).toBe(true);
  });
});
