// Tests the engine host through the page's request interface.
import { describe, expect, it, vi } from 'vitest';
import { assertNever } from '../../base/assert.ts';
import { World } from '../../core/sim/world.ts';
import { testConfig, FakeBrowserStorage, HostTestPage, TEST_SCENARIO, PAINT_WAIT_MS } from './testing.ts';
import type { StepGranularity } from './protocol.ts';
import type { MultiPaxos } from '../../protocols/paxos/simulation/multi-paxos.ts';

const { step } = World.prototype;
const crash = (node: number) => ({ input: { kind: 'crash', node } }) as const;

describe('playing', () => {
  it('opens the fallback scenario, paused, when nothing is stored', async () => {
    const page = await HostTestPage.open();
    expect(page.run.title).toBe('A cluster');
    expect(page.run.storage.kind).toBe('indexeddb');
    expect(page.run.session).not.toBe('');
    expect([page.frame.playing, page.frame.live]).toEqual([false, true]);
    await page.advance(500);
    expect(page.frame.frame.event).toBe(page.run.tipEvent);
  });

  it('advances virtual time at the requested speed', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open();
    const begun = page.frame.shownAt;
    await page.request('play', { speed: 0.5 });
    await page.advance(1000);
    expect(page.frame.frame.at).toBeLessThanOrEqual(begun + 500_000);
    expect(page.frame.frame.nextAt!).toBeGreaterThan(begun + 490_000); // Allow for the UI update that the page is still rendering.
    await page.request('speed', { speed: 2 });
    await page.advance(1000);
    expect(page.frame.frame.nextAt!).toBeGreaterThan(begun + 2_440_000);
    await page.request('pause');
    await page.advance(PAINT_WAIT_MS);
    const { event } = page.frame.frame;
    await page.advance(1000);
    expect([page.frame.frame.event, page.frame.playing]).toEqual([event, false]);
  });

  it('keeps at most one frame in flight, then sends the latest', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open();
    await page.advance(PAINT_WAIT_MS);
    page.paints = false;
    await page.request('play', { speed: 1 });
    await page.advance(PAINT_WAIT_MS);
    const frames = () => page.messages.filter((m) => m.type === 'frame').length;
    const before = frames();
    await page.advance(2000);
    expect(frames()).toBeLessThanOrEqual(before + 1);
    await page.request('painted');
    await page.advance(1); // The worker sends a UI update only after its state is saved.
    expect(frames()).toBeLessThanOrEqual(before + 2);
    expect(page.frame.shownAt).toBeGreaterThan(1_900_000);
  });

  it('throttles run updates during fast playback and sends the final state on pause', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open();
    await page.request('play', { speed: 4 });
    const before = page.messages.length;
    await page.advance(1000);
    const count = (type: string) => page.messages.slice(before).filter((m) => m.type === type).length;
    expect(count('frame')).toBeGreaterThan(30);
    expect(count('run')).toBeLessThanOrEqual(7);
    await page.request('pause');
    await page.advance(PAINT_WAIT_MS);
    expect(page.run.tipEvent).toBe(page.frame.frame.event);
  });

  it('replays recorded events without storing anything, then continues live', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open();
    await page.request('play', { speed: 1 });
    await page.advance(600);
    await page.request('pause');
    const { tipEvent } = page.run;
    const stored = page.run.storage;
    await page.request('seek', { event: 5 });
    await page.advance(PAINT_WAIT_MS);
    expect([page.frame.live, page.frame.frame.event]).toEqual([false, 5]);
    await page.request('play', { speed: 1 });
    await page.advance(300);
    await page.request('pause');
    expect(page.run.tipEvent).toBe(tipEvent);
    expect(page.run.storage).toEqual(stored);
    await page.request('play', { speed: 1 });
    await page.advance(1000);
    expect([page.frame.live, page.run.tipEvent > tipEvent]).toEqual([true, true]);
  });
});

describe('stepping and seeking', () => {
  const units: readonly StepGranularity[] = ['event', 'message', 'commit', 'phase', 'landmark'];

  it.each(units)('steps by %s: forward creates events, and stepping back and forward repeats them', async (unit) => {
    const page = await HostTestPage.open();
    const seen: string[] = [];
    const here = async (): Promise<string> => JSON.stringify(await page.request('digest'));
    for (let i = 0; i < 4; i++) {
      await page.request('step', { unit, direction: 1 });
      seen.push(await here());
      // A fault-free run has no second election, so trigger one. Stepping by `landmark` does not stop at the user's input.
      if (unit === 'phase' || unit === 'landmark') await page.request('input', { input: { kind: 'campaign', node: 1 + (i % 3) } });
    }
    expect(new Set(seen).size).toBe(4);
    if (unit === 'phase' || unit === 'landmark') return;
    for (const expected of [2, 1, 0]) {
      await page.request('step', { unit, direction: -1 });
      expect(await here()).toBe(seen[expected]);
    }
    await page.request('step', { unit, direction: 1 });
    expect(await here()).toBe(seen[1]);
    await page.advance(PAINT_WAIT_MS);
    expect(page.frame.playing).toBe(false);
  });

  it('leaves the run unchanged if the step target is not found within the limit', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open(undefined, {
      fallback: { title: 'Calm', scenario: `${TEST_SCENARIO.replace('clients=2', 'clients=0')}run until leader\n` },
    });
    const { tipEvent } = page.run;
    await expect(page.request('step', { unit: 'commit', direction: 1 })).rejects.toThrow(/^No new commit within the next 20,000 events/);
    expect(page.run.tipEvent).toBe(tipEvent);
  });

  it('seeks to a time between two events', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open();
    await page.request('play', { speed: 1 });
    await page.advance(800);
    await page.request('seek-time', { at: 400_123 });
    await page.advance(PAINT_WAIT_MS);
    const { frame, shownAt, playing } = page.frame;
    expect([shownAt, playing]).toEqual([400_123, false]);
    expect(frame.at <= 400_123 && frame.nextAt! > 400_123).toBe(true);
  });

  it('skips a queued seek that a newer one supersedes', async () => {
    const page = await HostTestPage.open();
    await page.request('play', { speed: 1 });
    await page.advance(500);
    await Promise.all([page.request('seek', { event: 100 }), page.request('seek', { event: 50 }), page.request('seek', { event: 7 })]);
    await page.advance(PAINT_WAIT_MS);
    expect(page.frame.frame.event).toBe(7);
  });

  it('runs until a condition holds, immediately or at a given speed, and stops on pause', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open();
    const led = await page.request('run-until', { condition: 'leader', speed: null });
    expect(led.reached).toBe(true);
    expect(await page.request('holds', { condition: 'leader' })).toEqual({ holds: true, warnings: [] });
    expect((await page.request('holds', { condition: 'sent AppendEntries' })).warnings).toEqual([
      '“AppendEntries” can never match: Multi-Paxos has no AppendEntries messages.',
    ]);
    const chosen = page.request('run-until', { condition: 'applied 3 everywhere', speed: 1 });
    await page.advance(5000);
    expect((await chosen).reached).toBe(true);
    await page.advance(PAINT_WAIT_MS);
    expect(page.frame.playing).toBe(false);
    const never = page.request('run-until', { condition: 'applied 3000 everywhere', speed: 1 });
    await page.advance(100);
    await page.request('pause');
    expect((await never).reached).toBe(false);
    await expect(page.request('run-until', { condition: 'nonsense', speed: 1 })).rejects.toThrow(/nonsense/);
  });

  it('evaluates a condition from a given event, even if the match is already in the past', async () => {
    const page = await HostTestPage.open();
    await page.request('run-until', { condition: 'leader', speed: null });
    const { event: from } = await page.request('digest');
    const first = await page.request('run-until', { condition: 'choice', speed: null, from });
    const { digest } = await page.request('digest');
    // Repeat the `run-until` request from the same event, from a later event at playback speed, and from an earlier event.
    expect(await page.request('run-until', { condition: 'choice', speed: null, from })).toEqual(first);
    await page.request('run-until', { condition: 'applied 9 everywhere', speed: null });
    expect(await page.request('run-until', { condition: 'choice', speed: 1, from })).toEqual(first);
    await page.request('seek', { event: 1 });
    expect(await page.request('run-until', { condition: 'choice', speed: null, from })).toEqual(first);
    expect(await page.request('digest')).toMatchObject({ event: first.event, digest });
    // If the condition is not met by the displayed event, the run continues from there.
    await page.request('seek', { event: first.event - 1 });
    const playing = page.request('run-until', { condition: 'choice', speed: 0.01, from });
    const immediate = page.request('run-until', { condition: 'choice', speed: null, from });
    expect((await playing).reached).toBe(false);
    expect(await immediate).toEqual(first);
  });
});

describe('user actions', () => {
  it('extends the run at the tip and forks in the past; undo returns to the previous branch', async () => {
    const page = await HostTestPage.open();
    await page.request('play', { speed: 1 });
    await page.advance(500);
    await page.request('pause');
    expect(await page.request('input', crash(2))).toEqual({ forked: null });
    expect(page.run.canUndo).toBe(true);
    await page.request('play', { speed: 1 });
    await page.advance(500);
    await page.request('pause');
    const old = await page.request('digest');
    await page.request('seek', { event: 100 });
    const { forked } = await page.request('input', crash(1));
    expect(forked).not.toBeNull();
    expect(page.run.branches.map((b) => [b.name, b.current])).toEqual([
      ['First run', false],
      ['Crash n1', true],
    ]);
    expect((await page.request('digest')).disksMatchStore).toBe(true);
    expect(await page.request('undo')).toEqual({ undone: 'Crash n1' });
    await page.advance(PAINT_WAIT_MS);
    expect([page.frame.live, page.frame.frame.event]).toEqual([false, 100]);
    expect((await page.request('digest')).disksMatchStore).toBe(true);
    await page.request('switch-branch', { branch: forked! });
    await page.request('switch-branch', { branch: page.run.branches[0]!.id });
    expect(await page.request('digest')).toEqual(old);
  });

  it('does not count scripted inputs as user actions, even after a reload', async () => {
    const scripted = `${TEST_SCENARIO}crash n2\nrun 5ms\n`;
    const page = await HostTestPage.open(new FakeBrowserStorage(), { fallback: { title: 'A cluster', scenario: scripted } });
    expect([page.run.canUndo, page.run.acts]).toEqual([false, 0]);
    page.kill();
    const again = await HostTestPage.open(page.device);
    expect([again.run.canUndo, again.run.acts]).toEqual([false, 0]);
    expect(await again.request('undo')).toEqual({ undone: null });
    await again.request('input', crash(3));
    expect([again.run.canUndo, again.run.acts]).toEqual([true, 1]);
    again.kill();
    const third = await HostTestPage.open(page.device);
    expect([third.run.canUndo, third.run.acts]).toEqual([true, 1]);
    expect(await third.request('undo')).toEqual({ undone: 'Crash n3' });
    expect([third.run.canUndo, third.run.acts]).toEqual([false, 1]); // The undone action remains on its branch.
    const { text } = await third.request('save');
    const other = await HostTestPage.open();
    await other.request('open-trace', { name: 'x', text });
    expect([other.run.canUndo, other.run.acts]).toEqual([false, 1]);
    const forged = text.replace('"seed"', '"scripted":3,"seed"').replace('"scripted":1,', '');
    await expect(other.request('open-trace', { name: 'x', text: forged })).rejects.toThrow('found 3 scripted inputs; expected at most 2');
  });

  it('rejects an impossible input with a reason and does not record it', async () => {
    const page = await HostTestPage.open();
    const { tipEvent } = page.run;
    await expect(page.request('input', { input: { kind: 'restart', node: 1 } })).rejects.toThrow('n1 is up; expected it to be crashed.');
    await expect(page.request('input', crash(8))).rejects.toThrow('There is no n8');
    expect([page.run.tipEvent, page.run.canUndo]).toEqual([tipEvent, false]);
  });

  it('renames and removes branches, and rejects removing the first branch', async () => {
    const page = await HostTestPage.open();
    await page.request('step', { unit: 'commit', direction: 1 });
    await page.request('seek', { event: 10 });
    await page.request('input', crash(1));
    const [first, second] = page.run.branches;
    await page.request('rename-branch', { branch: first!.id, name: 'As it was' });
    expect(page.run.branches[0]!.name).toBe('As it was');
    await expect(page.request('remove-branch', { branch: first!.id })).rejects.toThrow(/is the first branch/);
    expect(await page.request('remove-branch', { branch: second!.id })).toEqual({ removed: 1 });
    expect(page.run.branches).toMatchObject([{ id: first!.id, current: true }]);
    expect((await page.request('digest')).disksMatchStore).toBe(true);
  });
});

describe('queries', () => {
  it('checks the client history at the displayed event', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open();
    await page.request('play', { speed: 100 });
    await page.advance(50);
    await page.request('pause');
    await page.advance(PAINT_WAIT_MS);
    const now = await page.request('check-history');
    expect(now).toMatchObject({ window: null, undecided: [], forgotten: 0, stale: 0, event: page.run.tipEvent });
    expect(now.operations - now.unknown).toBe(page.frame.frame.counters.acknowledged);
    await page.request('seek', { event: 300 });
    const then = await page.request('check-history');
    expect(then.event).toBe(300);
    expect(then.operations).toBeLessThan(now.operations);
    page.kill();
    const again = await HostTestPage.open(page.device);
    expect(await again.request('check-history')).toEqual(now);
  });

  it('lists events by number, and by filter with the newest first', async () => {
    const page = await HostTestPage.open();
    await page.request('step', { unit: 'commit', direction: 1 });
    const all = await page.request('events', { from: 3, count: 20 });
    expect(all.map((e) => e.event)).toEqual(Array.from({ length: 20 }, (_, i) => i + 3));
    const filter = { text: '', topics: ['election' as const], actor: 0, notableOnly: true };
    const found = await page.request('find-events', { filter, before: null, limit: 5 });
    expect(found.events.length).toBeGreaterThan(0);
    expect(found.events.every((e, i, list) => e.topics.includes('election') && (i === 0 || e.event < list[i - 1]!.event))).toBe(true);
    const none = await page.request('find-events', { filter: { ...filter, text: 'no such words' }, before: 50, limit: 5 });
    expect(none).toEqual({ events: [], searchedBackTo: 0, done: true });
  });

  it('lists stored rows and rows that are only in the write cache', async () => {
    const page = await HostTestPage.open();
    await page.request('step', { unit: 'commit', direction: 1 });
    await page.advance(PAINT_WAIT_MS);
    const { total, rows, kind } = await page.request('stored-rows', { node: 1, from: 0, count: 50 });
    expect([kind, rows.length]).toEqual(['indexeddb', total]);
    expect(rows[0]!.text).toContain('identity');
    expect(rows.filter((r) => r.synced).length).toBe(page.frame.frame.nodes[0]!.disk.synced);
  });

  it('lists the rows of an earlier moment exactly as they were stored then', async () => {
    const page = await HostTestPage.open();
    const query = { node: 1, from: 0, count: 50 };
    await page.request('step', { unit: 'commit', direction: 1 });
    const [{ event }, earlier] = [page.frame.frame, await page.request('stored-rows', query)];
    for (let i = 0; i < 5; i++) await page.request('step', { unit: 'commit', direction: 1 });
    expect((await page.request('stored-rows', query)).total).toBeGreaterThan(earlier.total);
    await page.request('seek', { event });
    expect(await page.request('stored-rows', query)).toEqual(earlier);
  });

  it('reads a record from IndexedDB only at the latest event', async () => {
    const page = await HostTestPage.open();
    await page.request('step', { unit: 'commit', direction: 1 });
    const { text, sum } = (await page.request('stored-rows', { node: 1, from: 0, count: 1 })).rows[0]!;
    expect(await page.request('stored-record', { node: 1, lsn: 1 })).toEqual({ row: { text, sum, isInIndexedDb: true } });
    await page.request('step', { unit: 'event', direction: -1 });
    expect(await page.request('stored-record', { node: 1, lsn: 1 })).toEqual({ row: { text, sum, isInIndexedDb: false } });
    expect(await page.request('stored-record', { node: 1, lsn: 999 })).toEqual({ row: null });
  });

  it('describes a slot and shows the requested log window', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open();
    await page.request('step', { unit: 'commit', direction: 1 });
    await page.request('view', { firstSlot: 3, slots: 5 });
    await page.advance(PAINT_WAIT_MS);
    expect([page.frame.frame.log.first, page.frame.frame.log.count]).toEqual([3, 5]);
  });
});

describe('runs', () => {
  it('restores the same run and branches from a saved trace', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open();
    await page.request('play', { speed: 1 });
    await page.advance(900);
    await page.request('seek', { event: 300 });
    await page.request('input', crash(1));
    await page.request('step', { unit: 'message', direction: 1 });
    const digest = await page.request('digest');
    const { branches } = page.run;
    const { name, text } = await page.request('save');
    expect(name).toBe('a-cluster.synod.json');
    await page.request('open-config', { title: 'Other', config: testConfig({ seed: 9 }) });
    expect(page.run.title).toBe('Other');
    expect(await page.request('open-trace', { name, text })).toEqual({ note: null });
    expect(await page.request('digest')).toEqual(digest);
    expect(page.run.branches).toEqual(branches);
  });

  it('opens a diverging trace up to the last matching digest, with a note', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open();
    await page.request('play', { speed: 1 });
    await page.advance(4500);
    await page.request('pause');
    const { name, text } = await page.request('save');
    const tampered = text.replace(/("event":2000,"digest":")./, '$1f');
    expect(tampered).not.toBe(text);
    const { note } = await page.request('open-trace', { name, text: tampered });
    expect(note).toMatch(/matches the file only up to event 1000/);
    expect(page.run.tipEvent).toBe(1000);
  });

  it('rejects a trace whose input has an impossible time', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open();
    await page.request('play', { speed: 1 });
    await page.advance(600);
    await page.request('input', crash(1));
    await page.request('pause');
    const { name, text } = await page.request('save');
    const tampered = text.replace(/("type":"input".*"at":)(\d+)/, '$11');
    expect(tampered).not.toBe(text);
    await expect(page.request('open-trace', { name, text: tampered })).rejects.toThrow(/an input at time 1; expected one from \d+ to \d+/);
  });

  it('reports the location of an error and keeps the current run when opening fails', async () => {
    const page = await HostTestPage.open();
    const { session } = page.run;
    await expect(page.request('open-scenario', { title: 'x', scenario: `${TEST_SCENARIO}\nrun until moonlight` })).rejects.toThrow(
      /moonlight/,
    );
    await expect(page.request('open-trace', { name: 'x', text: '{}' })).rejects.toThrow(/Line 1/);
    await expect(page.request('open-config', { title: 'x', config: { nodes: 70 } as never })).rejects.toThrow(/nodes is 70/);
    expect(page.run.session).toBe(session);
  });
});

describe('requests', () => {
  it('replies exactly once to each request, with an error if it is invalid', async () => {
    const page = await HostTestPage.open();
    await expect(page.request('no such thing' as never)).rejects.toThrow('The request');
    await expect(page.request('play', { speed: Number.NaN })).rejects.toThrow('speed');
    await expect(page.request('input', { input: { kind: 'crash' } as never })).rejects.toThrow('node');
    page.send(null);
    page.send({ type: 'play' });
    expect(await page.request('painted')).toBeNull();
  });

  it('rejects requests before a run is open', async () => {
    await expect(new HostTestPage().request('play', { speed: 1 })).rejects.toThrow('No run is open yet.');
  });
});

describe('halting', () => {
  it(
    'halts before the event that hits an engine bug, keeps the run intact, and reproduces the bug from its trace',
    { tags: ['slow'] },
    async () => {
      const page = await HostTestPage.open();
      await page.request('play', { speed: 1 });
      await page.advance(500);
      await page.request('pause');
      const { tipEvent } = page.run;
      const halting = vi.spyOn(World.prototype, 'step').mockImplementation(function (this: World<MultiPaxos>) {
        return this.events >= tipEvent + 40 ? assertNever('a state that is not foreseen' as never) : step.call(this);
      });
      await page.request('play', { speed: 1 });
      await page.advance(500);
      expect(page.run.halted).toMatch(/^The engine stopped before event \d+ because .*not foreseen/);
      expect([page.run.tipEvent, page.frame.playing]).toEqual([tipEvent + 40, false]);
      await expect(page.request('play', { speed: 1 })).rejects.toThrow(/The engine stopped/);
      expect(await page.request('play', { speed: 1, mayStand: true })).toBeNull();
      await expect(page.request('input', crash(1))).rejects.toThrow(/The engine stopped/);
      expect((await page.request('digest')).disksMatchStore).toBe(true);
      const { name, text } = await page.request('save');
      await page.request('open-trace', { name, text });
      expect(page.run.halted).toMatch(/not foreseen/);
      halting.mockRestore();
      page.kill();
      const again = await HostTestPage.open(page.device);
      expect([again.run.tipEvent, again.run.halted]).toEqual([tipEvent + 40, null]);
    },
  );
});
