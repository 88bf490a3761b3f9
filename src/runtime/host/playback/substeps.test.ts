import { describe, expect, it } from 'vitest';
import type { Bookmark } from '../../../core/history/run-annotations.ts';
import { displayedPositionOf, toStopPosition } from '../../../core/view/board/sequence.ts';
import { positionKeyOf, type StepPosition } from '../../../core/view/board/step.ts';
import { HostTestPage } from '../testing.ts';

const CRASHED = `cluster 3 clients=0
timeout n1
run until leader n1
command x=1 to n1
run 100ms
crash n2`;
const AUTOMATIC = { speed: 0.05, tempo: 8 };
const QUESTION = { ask: 'What does n2 know?', answers: [], why: 'Its synced records.' };

const displayed = (page: HostTestPage): StepPosition => displayedPositionOf(page.frame.frame);

/** Restarts n2, and returns the positions of that step, of which the last is the whole step. */
async function openAtRestart(): Promise<{ page: HostTestPage; before: StepPosition; positions: StepPosition[] }> {
  const page = await HostTestPage.open(undefined, { fallback: { title: 'A restart', scenario: CRASHED } });
  await page.request('board', { view: 'both' });
  const before = displayed(page);
  await page.request('input', { input: { kind: 'restart', node: 2 } });
  const { event, board } = page.frame.frame;
  const substeps = [board!.step!, ...board!.later]
    .filter((step) => step.event === event && step.substep !== undefined)
    .map((_, i) => ({ event, index: 0, substep: i + 1 }));
  return { page, before, positions: [...substeps, { event, index: 0 }] };
}

async function press(page: HostTestPage, to: 'next' | 'previous' | StepPosition): Promise<StepPosition> {
  await page.request('show-step', { to });
  return displayed(page);
}

/** Returns the positions that Play shows after `from`, until it pauses at `until`. */
async function play(page: HostTestPage, from: StepPosition, until: StepPosition): Promise<string[]> {
  await press(page, from);
  const sent = page.messages.length;
  await page.request('play', { ...AUTOMATIC, until });
  await page.advance(10_000);
  const frames = page.messages.slice(sent).flatMap((message) => (message.type === 'frame' ? message.frame : []));
  return [...new Set(frames.map(displayedPositionOf).map(positionKeyOf))].filter((key) => key !== positionKeyOf(from));
}

const ask = (page: HostTestPage, position: StepPosition): Promise<unknown> => {
  const bookmark: Bookmark = { branch: page.run.branches[0]!.id, ...toStopPosition(position), title: 'Ask', text: '', question: QUESTION };
  return page.request('put-bookmark', { bookmark });
};

describe('the substeps of a restart', () => {
  it('follow the action one by one, and end with the whole step', async () => {
    const { page, positions } = await openAtRestart();
    expect(positions.length).toBeGreaterThan(2);
    const shown = [displayed(page)];
    while (shown.length < positions.length) shown.push(await press(page, 'next'));
    expect(shown).toEqual(positions);
  });

  it('are left out by a seek', async () => {
    const { page, positions } = await openAtRestart();
    await page.request('seek', { event: positions[0]!.event });
    expect(displayed(page)).toEqual(positions.at(-1));
  });

  it('are folded by Play, which can still pause at one', async () => {
    const { page, before, positions } = await openAtRestart();
    for (const until of [positions.at(-1)!, positions[1]!]) expect(await play(page, before, until)).toEqual([positionKeyOf(until)]);
  });

  it('are skipped before a question at the whole step, but not before one at a substep', async () => {
    const { page, before, positions } = await openAtRestart();
    await ask(page, positions[1]!);
    await press(page, before);
    expect(await press(page, 'next')).toEqual(positions[0]);
    await ask(page, positions.at(-1)!);
    await press(page, before);
    expect([await press(page, 'next'), await press(page, 'previous')]).toEqual([positions.at(-1), before]);
    expect(page.frame.frame.board!.later.filter(({ substep }) => substep !== undefined)).toEqual([]);
    expect(await press(page, positions[1]!)).toEqual(positions[1]);
  });

  it('can each have a bookmark', async () => {
    const { page, positions } = await openAtRestart();
    for (const position of positions.toReversed()) await ask(page, position);
    await page.request('remove-bookmark', { branch: page.run.branches[0]!.id, ...toStopPosition(positions[0]!) });
    expect(page.run.bookmarks.map(({ substep }) => substep)).toEqual(positions.slice(1).map(({ substep }) => substep));
  });

  it.each([0, 1])('are where the run reopens, after %i presses of Next', async (presses) => {
    const { page, positions } = await openAtRestart();
    if (presses > 0) await press(page, 'next');
    const { position } = page.frame.resumeAt!;
    page.kill();
    const reopened = await HostTestPage.open(page.device, { shown: position });
    await reopened.request('board', { view: 'both' });
    expect(displayed(reopened)).toEqual(positions[presses]);
  });
});
