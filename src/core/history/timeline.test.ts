import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { eachByTier, samplesByTier } from '../../base/tier-testing.ts';
import type { SimulationInput, InputJournalEntry } from '../sim/inputs.ts';
import { makeRunAnnotations } from './run-annotations.ts';
import { cloneCounters } from '../metrics/counters.ts';
import { restoreTimeline } from './restore.ts';
import type { Timeline } from './timeline.ts';
import type { AnyEventRecord } from '../sim/events.ts';
import { drainGenerator, findPreviousEvent, replayEventRange, findStepBackTarget } from './searching.ts';
import { applyUserInput, makeNodeCrashInput, makeTestTimeline, advanceTimeline, referenceDigest } from './testing.ts';
import { isSlotNewlyChosen, isDelivery, isAnyEvent, isPhaseStart } from '../steps/step-units.ts';

function collectEventRecords(t: Timeline, from: number, count: number): AnyEventRecord[] {
  const records: AnyEventRecord[] = [];
  drainGenerator(replayEventRange(t, from, count, (record) => records.push(record)));
  return records;
}

describe('seeking', () => {
  for (const { size, tags } of samplesByTier({ slow: 5, soak: 25 }))
    it(`matches uninterrupted execution for any sequence of targets (${size} sequences)`, { tags }, async () => {
      const t = makeTestTimeline({ lossPpm: 20_000, seed: 7 });
      advanceTimeline(t, 3000);
      applyUserInput(t, makeNodeCrashInput(1));
      advanceTimeline(t, 3000);
      applyUserInput(t, { kind: 'restart', node: 1 });
      advanceTimeline(t, 1000);
      await fc.assert(
        fc.property(fc.array(fc.nat(7002), { minLength: 1, maxLength: 4 }), (events) => {
          for (const e of events) {
            t.seek(e);
            expect(t.shown.event).toBe(e);
            expect(t.shown.world.digest()).toBe(referenceDigest(t, e));
          }
        }),
        { numRuns: size },
      );
    });

  it('by time stops after the last event at or before that time', { tags: ['slow'] }, () => {
    const t = makeTestTimeline({ jitterMicros: 0, syncJitterPercent: 0, clients: 6 });
    advanceTimeline(t, 2500);
    const times = collectEventRecords(t, 0, 2500).map((r) => r.at);
    for (const at of [0, 1, times[700]!, times[700]! + 1, times[256]!, times[1900]! - 1, times[2498]!]) {
      t.seekTime(at);
      expect(t.shown.event).toBe(times.filter((x) => x <= at).length);
      expect(t.shown.world.digest()).toBe(referenceDigest(t, t.shown.event));
    }
    t.seekTime(times[2499]!);
    expect(t.atTip).toBe(true);
  });

  it('does not change the tip', () => {
    const t = makeTestTimeline();
    advanceTimeline(t, 2000);
    const digest = t.live.world.digest();
    t.seek(17);
    advanceTimeline(t, 300);
    t.seek(2000);
    expect(t.atTip).toBe(true);
    expect(t.live.world.digest()).toBe(digest);
  });

  it('replays recorded events, then continues live', { tags: ['slow'] }, () => {
    const a = makeTestTimeline();
    advanceTimeline(a, 1500);
    a.seek(400);
    advanceTimeline(a, 1600);
    const b = makeTestTimeline();
    advanceTimeline(b, 2000);
    expect(a.atTip).toBe(true);
    expect(a.live.world.digest()).toBe(b.live.world.digest());
  });

  it('keeps a bounded number of keyframes, however long the run', { tags: ['slow'] }, () => {
    const t = makeTestTimeline({ clients: 1 }, { maxKeyframes: 20 });
    advanceTimeline(t, 30_000);
    expect(t.current.keyframes.length).toBeLessThanOrEqual(20);
    for (const e of [0, 1, 255, 256, 12_345, 29_999]) {
      t.seek(e);
      expect(t.shown.world.digest()).toBe(referenceDigest(t, e));
    }
  });

  it('keeps the state before an action under load, within the limit on keyframes', { tags: ['slow'] }, () => {
    const t = makeTestTimeline({ clients: 6 }, { maxKeyframes: 8 });
    advanceTimeline(t, 1500);
    applyUserInput(t, { kind: 'set', field: 'clients', value: 7 });
    expect(t.keyframeBefore(1501)).toBe(1500);
    expect(t.momentAt(1501).world.digest()).toBe(referenceDigest(t, 1501));
    for (let clients = 8; clients < 20; clients++) applyUserInput(t, { kind: 'set', field: 'clients', value: clients });
    expect(t.current.keyframes.length).toBeLessThanOrEqual(8);
    for (let event = 1499; event < t.tipEvent; event++) expect(t.momentAt(event).world.digest()).toBe(referenceDigest(t, event));
  });

  it('reaches any point in a run of 100,000 events', { tags: ['slow'] }, () => {
    const t = makeTestTimeline({ seed: 3 });
    advanceTimeline(t, 100_000);
    const digests = new Map(t.current.digests.map((d) => [d.event, d.digest]));
    for (const e of [1000, 64_000, 99_000, 3000, 50_000]) {
      t.seek(e);
      expect(t.shown.world.digest()).toBe(digests.get(e));
    }
  });

  it('restores the checks and counters of the target point', () => {
    const t = makeTestTimeline();
    advanceTimeline(t, 700);
    const tried = { ...t.live.checks.tried };
    const counters = cloneCounters(t.live.counters);
    advanceTimeline(t, 1300);
    t.seek(700);
    expect(t.shown.checks.tried).toEqual(tried);
    expect(t.shown.counters).toEqual(counters);
    expect(t.shown.record).toEqual(collectEventRecords(t, 699, 1)[0]);
  });
});

describe('stepping', () => {
  const units = { event: isAnyEvent, message: isDelivery, commit: isSlotNewlyChosen, phase: isPhaseStart };

  eachByTier(
    it,
    { quick: 1, slow: 'all' },
    Object.entries(units),
  )('a backward step by %s reverses a forward step', (_, matches) => {
    const t = makeTestTimeline();
    advanceTimeline(t, 4000);
    t.seek(0);
    const stops: number[] = [];
    for (let r = t.forward(); r !== null && !t.atTip; r = t.forward()) if (matches(r, t.shown.world)) stops.push(t.shown.event);
    t.seek(stops.at(-1)!);
    for (const stop of stops.slice(-6, -1).reverse()) {
      t.seek(drainGenerator(findStepBackTarget(t, matches)));
      expect(t.shown.event).toBe(stop);
    }
    t.seek(stops[0]!);
    expect(drainGenerator(findStepBackTarget(t, matches))).toBe(0);
  });

  it('detects each chosen slot once, and phases at candidacy, election and first Accept', () => {
    const t = makeTestTimeline();
    advanceTimeline(t, 3000);
    const slots = new Set<number>();
    let phases = 0;
    t.seek(0);
    for (let r = t.forward(); !t.atTip; r = t.forward()) {
      if (isSlotNewlyChosen(r!, t.shown.world)) for (const n of r!.notes) if (n.kind === 'chosen' && n.how === 'quorum') slots.add(n.slot);
      if (isPhaseStart(r!, t.shown.world)) phases++;
    }
    expect(slots.size).toBe(t.live.world.nodes.reduce((max, n) => Math.max(max, n.node.commitIndex), 0));
    expect(phases).toBeGreaterThanOrEqual(3);
    expect(phases).toBeLessThan(10);
  });

  it('finds the last matching event across many keyframes, or returns null', () => {
    const t = makeTestTimeline();
    advanceTimeline(t, 3000);
    expect(drainGenerator(findPreviousEvent(t, 3000, (r) => r.number === 5))).toBe(5);
    expect(drainGenerator(findPreviousEvent(t, 3000, () => false))).toBeNull();
    expect(drainGenerator(findPreviousEvent(t, 3000, (r) => r.number === 5, 6))).toBeNull();
  });
});

describe('stopping', () => {
  it('a violation stops only its own branch, at the violating event', () => {
    const t = makeTestTimeline({
      seed: 5,
      switches: ['small-quorum', 'vote-before-sync', 'ignore-promise'],
      lossPpm: 200_000,
      clients: 6,
      syncMicros: 20_000,
    });
    for (let i = 0; i < 60_000 && t.violation === null; i++) {
      if (i % 400 === 399) applyUserInput(t, { kind: 'campaign', node: 1 + (((i / 400) % 5) | 0) });
      t.forward();
    }
    const found = t.violation!;
    expect(found.event).toBe(t.tipEvent - 1);
    expect(t.forward()).toBeNull();
    expect(t.act(makeNodeCrashInput(1), t.shown.at)).toMatchObject({ ok: false });
    t.seek(found.event);
    expect(t.shown.violation).toBeNull();
    t.forward();
    expect(t.shown.violation).toEqual(found);
    t.seek(found.event - 50);
    applyUserInput(t, { kind: 'heal' });
    expect(t.violation).toBeNull();
    t.switchTo(1);
    expect(t.violation).toEqual(found);
  });

  it('continuing past a violation keeps it recorded, does not stop again, and replays from the journal', { tags: ['slow'] }, () => {
    const t = makeTestTimeline({ seed: 5, switches: ['reply-early'] });
    const goOn: SimulationInput = { kind: 'go-on' };
    advanceTimeline(t, 40);
    expect(t.act(goOn, t.shown.at)).toMatchObject({ ok: false });
    while (t.forward() !== null);
    const found = t.violation!;
    applyUserInput(t, goOn);
    advanceTimeline(t, 2_000);
    applyUserInput(t, makeNodeCrashInput(1));
    advanceTimeline(t, 500);
    expect(t.violation).toEqual(found);
    expect(t.shown.wentOn).toBe(true);
    expect(t.act(goOn, t.shown.at)).toMatchObject({ ok: false });
    const { tipEvent } = t;
    t.seek(found.event + 1);
    expect([t.shown.violation, t.shown.wentOn]).toEqual([found, false]);
    t.seek(tipEvent - 1);
    expect(t.shown.world.digest()).toBe(referenceDigest(t, tipEvent - 1));
    const again = drainGenerator(restoreTimeline(t.run()));
    expect(again.ok && [again.value.tipEvent, again.value.live.world.digest()]).toEqual([tipEvent, t.live.world.digest()]);
  });

  it('an engine bug halts the run before the event, and earlier states remain accessible', () => {
    const t = makeTestTimeline();
    advanceTimeline(t, 400);
    const digest = t.live.world.digest();
    const bad: InputJournalEntry = { event: 401, at: -1, input: { kind: 'heal' } }; // The input's time is in the past.
    advanceTimeline(t, 1);
    t.current.journal.push(bad);
    expect(t.forward()).toBeNull();
    expect(t.stopped()).toMatch(/^The engine stopped before event 402 because .*an input takes effect between two events/);
    expect(t.tipEvent).toBe(401);
    t.seek(400);
    expect(t.shown.world.digest()).toBe(digest);
  });
});

describe('restoring', () => {
  it('reproduces every branch exactly, including pending inputs', { tags: ['slow'] }, () => {
    const t = makeTestTimeline({ lossPpm: 10_000 });
    advanceTimeline(t, 900);
    applyUserInput(t, makeNodeCrashInput(4));
    advanceTimeline(t, 900);
    t.seek(500);
    applyUserInput(t, {
      kind: 'partition',
      groups: [
        [1, 2],
        [3, 4, 5],
      ],
    });
    advanceTimeline(t, 2000);
    t.seek(900);
    applyUserInput(t, { kind: 'heal' });
    advanceTimeline(t, 10);
    t.switchTo(2);
    t.act(makeNodeCrashInput(5), t.shown.at);
    const again = drainGenerator(restoreTimeline(t.run()));
    if (!again.ok) throw new Error(again.error);
    const r = again.value;
    expect(r.run()).toEqual(t.run());
    for (const id of [1, 2, 3]) {
      t.switchTo(id);
      r.switchTo(id);
      expect([id, r.live.world.digest(), r.tipEvent]).toEqual([id, t.live.world.digest(), t.tipEvent]);
    }
    r.switchTo(2);
    expect(r.forward()!.happening).toEqual({ kind: 'input', input: makeNodeCrashInput(5) });
  });

  it('rejects branches that do not form a tree', () => {
    const { header } = makeTestTimeline();
    const branch = (id: number, parent: number | null) => ({ id, name: `b${id}`, parent, forkEvent: 0, tip: 0 });
    const run = (branches: ReturnType<typeof branch>[]) =>
      drainGenerator(restoreTimeline({ ...makeRunAnnotations(''), header, branches, journal: new Map(), current: 1 }));
    expect(run([])).toMatchObject({ ok: false });
    expect(run([branch(1, null), branch(2, 7)])).toMatchObject({ ok: false });
    expect(run([branch(1, null), branch(2, null)])).toMatchObject({ ok: false });
    expect(run([branch(1, null), branch(2, 1)])).toMatchObject({ ok: true });
  });
});
