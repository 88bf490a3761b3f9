import { describe, expect, it } from 'vitest';
import { DEFAULT_SCENARIO, findBuiltInScenario } from '../../../core/scenario/built-in-scenarios.ts';
import { HostTestPage, PAINT_WAIT_MS } from '../testing.ts';
import { isViolationAhead } from '../../../core/view/board/board-frame.ts';

async function openBoard({ title, text } = findBuiltInScenario('failover')!): Promise<HostTestPage> {
  const page = await HostTestPage.open(undefined, { fallback: { title, scenario: text } });
  await page.request('board', { view: 'both' });
  return page;
}

const labelOf = (page: HostTestPage): string | undefined => page.frame.frame.board?.step?.label;

async function press(page: HostTestPage, to: 'next' | 'previous', times: number): Promise<(string | undefined)[]> {
  const labels = [];
  for (let i = 0; i < times; i++) {
    await page.request('show-step', { to });
    labels.push(labelOf(page));
  }
  return labels;
}

describe('moving by steps', () => {
  it('goes forward and back, also between the steps of one event', { tags: ['slow'] }, async () => {
    const page = await openBoard();
    expect(labelOf(page)).toBe('Leader crashes');
    expect(await press(page, 'next', 7)).toEqual(['On disk', 'Timeout', 'Prepare', 'Promise', 'Adopt values', 'Fill the gap', 'Accept']);
    expect(await press(page, 'previous', 4)).toEqual(['Fill the gap', 'Adopt values', 'Promise', 'Prepare']);
  });

  it('does not execute the steps that it lists ahead', async () => {
    const page = await openBoard();
    expect(page.frame.frame.board!.later.length).toBeGreaterThan(8);
    expect(page.run.tipEvent).toBe(page.frame.frame.event);
  });

  it('explains an action at once, and recomputes the steps after it', { tags: ['slow'] }, async () => {
    const page = await openBoard();
    await press(page, 'next', 3);
    await page.request('input', { input: { kind: 'crash', node: 1 } });
    expect(page.frame.frame.board!.step!.headline).toBe('n1 crashes.');
    await page.request('input', { input: { kind: 'crash', node: 2 } });
    expect(page.frame.frame.board!.step!.claims.map((c) => c.kind)).toContain('no-quorum');
    expect(page.frame.frame.board!.later.map((s) => s.label)).not.toContain('Promise');
  });

  it('shows the first step of an action under load at once, and lists the later steps after the paint', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open(undefined, { fallback: { title: 'Busy', scenario: 'cluster 5 clients=8' } });
    await page.request('board', { view: 'both' });
    await page.request('show-step', { to: { event: 2500, index: 0 } });
    await page.advance(200);
    await page.request('run-script', { script: 'crash-leader' });
    const { isPartial, later, ...first } = page.frame.frame.board!;
    expect(isPartial).toBe(true);
    // The log repeats its viewport whenever it appears.
    await page.request('view', { firstSlot: null, slots: 16 });
    expect(page.frame.frame.board!.isPartial).toBe(true);
    await page.advance(PAINT_WAIT_MS);
    const { later: allLater, ...second } = page.frame.frame.board!;
    expect(second).toEqual(first);
    expect(allLater.length).toBeGreaterThan(later.length);
    expect(allLater.slice(0, later.length)).toEqual(later);
    const sent = page.messages.length;
    await page.advance(200);
    expect(page.messages).toHaveLength(sent);
  });

  it('opens the position of an older bookmark at its event, even if that event now has fewer steps or none', async () => {
    const page = await openBoard();
    const start = page.frame.frame.event;
    const shown = [];
    for (const event of [start, start - 1, start + 1]) {
      await page.request('show-step', { to: { event, index: 5 } });
      shown.push([page.frame.frame.event - start, labelOf(page)]);
    }
    expect(shown).toEqual([
      [0, undefined],
      [-1, undefined],
      [1, undefined],
    ]);
  });

  it('shows the violation when playback stops there, with the event numbers of the page', async () => {
    const page = await openBoard(findBuiltInScenario('own-value')!);
    await page.request('play', { speed: 1 });
    while (page.frame.frame.violation === null) await page.advance(1000);
    const { event, violation, board } = page.frame.frame;
    expect(violation!.facts[1]).toMatch(`At event ${event},`);
    expect(board!.step).toMatchObject({ kind: 'violation', event });
    expect(isViolationAhead(page.frame.frame)).toBe(false);
    await press(page, 'previous', 1);
    expect([page.frame.frame.event, isViolationAhead(page.frame.frame)]).toEqual([event, true]);
  });

  it('shows the violation after a seek to its event', async () => {
    const text = 'cluster 3 exact break=reply-early\ntimeout n2\nrun until leader n2\ncommand k=7 to n2\nrun 100ms';
    const page = await openBoard({ ...findBuiltInScenario('failover')!, text });
    const { event } = page.frame.frame;
    for (const to of [0, event]) await page.request('seek', { event: to });
    expect([page.frame.frame.board!.step!.kind, isViolationAhead(page.frame.frame)]).toEqual(['violation', false]);
  });

  it('stops at the start', async () => {
    const page = await openBoard();
    await page.request('seek', { event: 0 });
    expect(await page.request('show-step', { to: 'previous' })).toEqual({ moved: false });
    expect(labelOf(page)).toBe('Start');
  });
});

describe('the experiments', () => {
  it('crashes the leader mid-write as one action that leads to a no-op', { tags: ['slow'] }, async () => {
    const page = await openBoard();
    await press(page, 'next', 8);
    const { event } = page.frame.frame;
    await page.request('run-script', { script: 'gap' });
    expect(await press(page, 'next', 40)).toEqual(expect.arrayContaining(['Lost', 'Leader crashes', 'Fill the gap']));
    await page.request('undo');
    expect(page.frame.frame.event).toBe(event);
  });
});

it('steps by phase through Prepare, Promise, Accept and the end of the repair', { tags: ['slow'] }, async () => {
  const page = await openBoard(DEFAULT_SCENARIO);
  const stops = [];
  for (let i = 0; i < 4; i++) {
    await page.request('step', { unit: 'phase', direction: 1 });
    const { flights, log } = page.frame.frame;
    stops.push(
      i < 3 ? flights.filter((f) => f.from !== f.to && f.type !== 'Heartbeat').toSorted((a, b) => b.id - a.id)[0]!.type : log.commitIndex,
    );
  }
  expect(stops).toEqual(['Prepare', 'Promise', 'Accept', 9]);
  await expect(page.request('step', { unit: 'phase', direction: 1 })).rejects.toThrow(/phase/);
});

it('keeps a bookmark’s view and step in the trace', async () => {
  const page = await openBoard();
  const bookmark = { branch: 1, event: 3, title: 'Here', text: '', view: 'log', step: 2 } as const;
  await page.request('put-bookmark', { bookmark });
  const saved = await page.request('save');
  await page.request('open-trace', saved);
  expect(page.run.bookmarks).toMatchObject([bookmark]);
});
