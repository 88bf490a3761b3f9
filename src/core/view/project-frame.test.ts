// Tests view data from real simulations: chosen slots against an independent oracle, crashed nodes, and size bounds.
import { describe, expect, it } from 'vitest';
import { seedRangesByTier } from '../../base/tier-testing.ts';
import type { DiskRecord } from '../../protocols/paxos/algorithm/records.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../sim/config/config.ts';
import type { EventRecord } from '../sim/events.ts';
import type { SimulationInput } from '../sim/inputs.ts';
import { makePaxosWorld } from '../../protocols/paxos/simulation/paxos-world.ts';
import type { World } from '../sim/world.ts';
import type { Frame } from './frame.ts';
import { MAX_MESSAGES_PER_FRAME, toMessageFrame } from './project-flight.ts';
import { PaxosChecks } from '../../protocols/paxos/checks/paxos-checks.ts';
import { buildViewFrame } from './project-frame.ts';
import type { MultiPaxos } from '../../protocols/paxos/simulation/multi-paxos.ts';

const checksByWorld = new WeakMap<World<MultiPaxos>, PaxosChecks>();
const checksOf = (w: World<MultiPaxos>): PaxosChecks => checksByWorld.get(w)!;

function world(change: Partial<WorldConfig> = {}): World<MultiPaxos> {
  const w = makePaxosWorld({ config: { ...DEFAULT_CONFIG, ...change } });
  checksByWorld.set(w, new PaxosChecks(w));
  return w;
}

function observed(w: World<MultiPaxos>, record: EventRecord<MultiPaxos>): EventRecord<MultiPaxos> {
  checksOf(w).observe(record, w);
  return record;
}

const step = (w: World<MultiPaxos>): EventRecord<MultiPaxos> => observed(w, w.step()!);
const project = (w: World<MultiPaxos>, firstSlot: number | null = null, slots = 24): Frame =>
  buildViewFrame(w, { firstSlot, slots }, checksOf(w), 'A sentence.');
const applyInput = (w: World<MultiPaxos>, input: SimulationInput): EventRecord<MultiPaxos> => observed(w, w.apply(input, w.now));

function stepUntil(w: World<MultiPaxos>, predicate: (r: EventRecord<MultiPaxos>) => boolean, bound = 20_000): EventRecord<MultiPaxos> {
  for (let i = 0; i < bound; i++) {
    const r = step(w);
    if (predicate(r)) return r;
  }
  throw new Error('it did not come to that');
}

/** Independent oracle for chosen slots: counts every vote that ever became durable. */
class ChosenOracle {
  private seen: number[] = [];
  private votes = new Map<string, Set<number>>();
  readonly chosen = new Map<number, string>();

  observe(w: World<MultiPaxos>): void {
    for (const n of w.nodes) {
      const from = Math.min(this.seen[n.id] ?? 0, n.disk.durable);
      for (let i = from; i < n.disk.durable; i++) {
        const row = n.disk.rows.get(i)!;
        if (row.flaw === undefined) this.recordVote(w, n.id, row.record);
      }
      this.seen[n.id] = n.disk.durable;
    }
  }

  private recordVote(w: World<MultiPaxos>, node: number, r: DiskRecord): void {
    if (r.type !== 'vote') return;
    const key = `${r.slot} ${r.ballot.round}.${r.ballot.node}`;
    const voters = this.votes.get(key) ?? new Set<number>();
    this.votes.set(key, voters.add(node));
    if (voters.size * 2 > w.nodes.length) this.chosen.set(r.slot, JSON.stringify(r.entry));
  }
}

const FAULTS: readonly SimulationInput[] = [
  { kind: 'crash', node: 1 },
  { kind: 'crash', node: 3 },
  { kind: 'restart', node: 1 },
  { kind: 'restart', node: 3 },
  { kind: 'isolate', node: 2 },
  { kind: 'heal' },
  { kind: 'campaign', node: 4 },
  { kind: 'campaign', node: 5 },
  { kind: 'power-failure' },
];

describe('ground truth row', () => {
  for (const { seeds, label, tags } of seedRangesByTier({ slow: 1, soak: 6 }))
    it(`matches the durable votes through crashes, elections and message loss, ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const w = world({ seed, lossPpm: 60_000, syncMicros: 6_000, clients: 4, electionTimeoutMicros: 60_000, keys: 3 });
        const oracle = new ChosenOracle();
        for (let i = 0; i < 4000; i++) {
          step(w);
          if (i % 97 === 96) applyInput(w, FAULTS[((i / 97 + seed * 5) % FAULTS.length) | 0]!);
          oracle.observe(w);
          if (i % 50 !== 0) continue;
          const { log } = project(w);
          log.truth.forEach((cell, k) =>
            expect([seed, i, log.first + k, cell.state !== 'empty']).toEqual([seed, i, log.first + k, oracle.chosen.has(log.first + k)]),
          );
        }
        expect(oracle.chosen.size).toBeGreaterThan(20);
      }
    });

  it('shows a slot as chosen when a quorum synced its votes but no running node knows', () => {
    const w = world({ seed: 7 });
    stepUntil(w, (r) => r.notes.some((n) => n.kind === 'lead'));
    const leader = w.nodes.find((n) => n.node.role === 'leader')!.id;
    // Run until a quorum's votes are durable but no node has counted them yet.
    stepUntil(w, () => {
      const f = project(w);
      return f.log.truth.some(
        (c, i) => c.state === 'chosen' && f.log.rows.every((r) => ['voted', 'written', 'empty', 'gap'].includes(r.cells[i]!.state)),
      );
    });
    applyInput(w, { kind: 'crash', node: leader });
    const f = project(w);
    const slot = f.log.truth.findIndex((c) => c.state === 'chosen');
    expect(slot).toBeGreaterThanOrEqual(0);
  });

  it("does not trust a node's state when rules are switched off", () => {
    const w = world({ nodes: 4, switches: ['small-quorum'], seed: 3, nodeSyncMicros: [null, null, 900_000, 900_000] });
    stepUntil(w, () => {
      const f = project(w);
      return f.log.truth.some((c, i) => c.state === 'empty' && f.log.rows.some((r) => r.cells[i]!.state === 'applied'));
    });
  });
});

describe('nodes', () => {
  it('shows only the disk state of a crashed node', () => {
    const w = world({ syncMicros: 20_000 });
    stepUntil(w, (r) => r.notes.some((n) => n.kind === 'lead'));
    for (let i = 0; i < 400; i++) step(w);
    const leader = project(w).leader!.node;
    stepUntil(w, () => w.node(leader).disk.rows.length > w.node(leader).disk.durable);
    applyInput(w, { kind: 'crash', node: leader });
    const n = project(w).nodes[leader - 1]!;
    expect(n).toMatchObject({ status: 'crashed', role: 'follower', leader: 0, appliedIndex: 0, timeout: null, promises: null, queued: 0 });
    expect(n.waitsFor).toBe(`n${leader} is down until it is restarted.`);
    expect(n.promised).not.toBeNull();
    expect(project(w).log.rows[leader - 1]!.cells.every((c) => ['empty', 'voted', 'chosen'].includes(c.state))).toBe(true);
    expect(project(w).leader).toBeNull();
  });

  it('describes in one sentence why each node is waiting', { tags: ['soak'] }, () => {
    const w = world({ syncMicros: 30_000, lossPpm: 100_000, clients: 4 });
    const reasons = new Set<string>();
    for (let i = 0; i < 6000; i++) {
      step(w);
      if (i % 900 === 700) applyInput(w, { kind: 'campaign', node: 1 + (i % 5) });
      if (i % 3 === 0) for (const n of project(w, null, 1).nodes) reasons.add(n.waitsFor.replace(/\d+(\.n\d)?/g, '#'));
    }
    for (const s of [
      'n# waits for fsync before it sends Accepted for slot #.',
      'n# waits for # more promises.',
      'n# waits for a quorum to acknowledge slot #.',
      'n# waits for fsync before it sends Promise.',
      'n# waits for the chosen entries up to slot #.',
      '',
    ])
      expect([...reasons]).toContain(s);
    for (const s of reasons) expect(s).toMatch(/^$|^n# .*\.$/);
  });

  it('distinguishes written from synced rows and lists messages awaiting a sync', () => {
    const w = world({ syncMicros: 30_000 });
    stepUntil(w, () => project(w).nodes.some((n) => n.disk.held.some((h) => h.type === 'Accepted') && n.role === 'follower'));
    const f = project(w);
    const n = f.nodes.find((x) => x.role === 'follower' && x.disk.held.some((h) => h.type === 'Accepted'))!;
    expect(n.disk.written).toBeGreaterThan(n.disk.synced);
    expect(n.disk.sync).not.toBeNull();
    expect(f.log.rows[n.id - 1]!.cells.some((c) => c.state === 'written')).toBe(true);
  });
});

describe('messages', () => {
  it('have a shape, direction, label and fields for every message type', { tags: ['slow'] }, () => {
    const w = world({ lossPpm: 150_000, clients: 4, electionTimeoutMicros: 60_000 });
    const kinds = new Map<string, string>();
    for (let i = 0; i < 8000; i++) {
      step(w);
      if (i % 400 === 300) applyInput(w, { kind: 'campaign', node: 1 + (i % 5) });
      if (i % 4 > 0) continue;
      for (const f of w.flights().map((x) => toMessageFrame(w, x))) {
        kinds.set(f.type, `${f.shape} ${f.answer ? 'answer' : 'question'}`);
        expect(f.label).not.toBe('');
        expect(f.fields.length).toBeGreaterThan(0);
        expect(f.fields.flat().join()).not.toMatch(/undefined|\[object|NaN/);
        if (f.lostAt !== undefined) expect(f.lostAt).toBeLessThan(f.arrivesAt);
      }
    }
    expect(Object.fromEntries(kinds)).toMatchObject({
      Prepare: 'phase1 question',
      Promise: 'phase1 answer',
      Accept: 'phase2 question',
      Accepted: 'phase2 answer',
      Heartbeat: 'heartbeat question',
      HeartbeatAck: 'heartbeat answer',
      CatchUpRequest: 'catch-up question',
      CatchUpReply: 'catch-up answer',
      Request: 'client question',
      Reply: 'client answer',
      Redirect: 'client answer',
    });
    expect(kinds.get('Reject')).toMatch(/answer/);
  });

  it('are capped in the list but all counted', () => {
    const w = world({
      nodes: 9,
      clients: 32,
      thinkMicros: 0,
      window: 64,
      delayMicros: 200_000,
      jitterMicros: 0,
      electionTimeoutMicros: 5_000_000,
      heartbeatMicros: 1_000_000,
    });
    applyInput(w, { kind: 'campaign', node: 1 });
    stepUntil(w, () => w.flights().length > MAX_MESSAGES_PER_FRAME, 100_000);
    const f = project(w);
    expect(f.flights).toHaveLength(MAX_MESSAGES_PER_FRAME);
    expect(f.flightCount).toBeGreaterThan(MAX_MESSAGES_PER_FRAME);
  });
});

describe('bounds', () => {
  it('reads a number of disk rows that does not grow with the log', { tags: ['slow'] }, () => {
    const w = world({ checkpointEvery: 0, nodes: 3, clients: 8, thinkMicros: 0, keys: 2 });
    const reads = (): number => {
      let count = 0;
      const originals = w.nodes.map((n) => n.disk.rows.get);
      w.nodes.forEach((n) => (n.disk.rows.get = (i) => (count++, originals[n.id - 1]!.call(n.disk.rows, i))));
      project(w);
      w.nodes.forEach((n) => (n.disk.rows.get = originals[n.id - 1]!));
      return count;
    };
    for (let i = 0; i < 40_000; i++) step(w);
    const early = reads();
    for (let i = 0; i < 120_000; i++) step(w);
    expect(w.nodes[0]!.disk.rows.length).toBeGreaterThan(8000);
    expect(reads()).toBeLessThan(early * 1.3 + 500);
  });

  it('scrolls the visible slots in steps and keeps two empty slots visible', { tags: ['slow'] }, () => {
    const w = world();
    const firsts = new Set<number>();
    let events = 0;
    for (let last = 0; last < 60;) {
      step(w);
      events++;
      const { log } = project(w, null, 12);
      const { first, count } = log;
      last = log.last;
      firsts.add(first);
      expect(first + count - 1).toBeGreaterThanOrEqual(last + 2);
    }
    expect(firsts.size).toBeLessThan(25);
    expect(events).toBeGreaterThan(500);
  });

  it('shows the requested slots', () => {
    const w = world({ checkpointEvery: 0 });
    for (let i = 0; i < 1500; i++) step(w);
    expect(project(w, 1, 5).log).toMatchObject({ first: 1, count: 5 });
  });
});
