import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertySeeds } from '../../base/seed-testing.ts';
import { isClient, USER_CLIENT_ID } from '../../base/units.ts';
import { clientOfSession, sessionIndexOf, formatSession, makeSessionId, type Entry } from '../../consensus/entry.ts';
import { DEFAULT_CONFIG, type WorldConfig } from './config/config.ts';
import type { EventRecord } from './events.ts';
import type { DiskRow, SimulationInput } from './inputs.ts';
import { makePaxosWorld } from '../../protocols/paxos/simulation/paxos-world.ts';
import type { World } from './world.ts';
import type { MultiPaxos } from '../../protocols/paxos/simulation/multi-paxos.ts';

const world = (change: Partial<WorldConfig> = {}): World<MultiPaxos> => makePaxosWorld({ config: { ...DEFAULT_CONFIG, ...change } });

function run(w: World<MultiPaxos>, events: number): EventRecord<MultiPaxos>[] {
  return Array.from({ length: events }, () => w.step()!);
}

/** Steps the simulation until an event satisfies the predicate. Throws after `bound` events. */
function until(w: World<MultiPaxos>, holds: (r: EventRecord<MultiPaxos>) => boolean, bound = 5000): EventRecord<MultiPaxos> {
  for (let i = 0; i < bound; i++) {
    const r = w.step()!;
    if (holds(r)) return r;
  }
  throw new Error('it did not come to that');
}

const applyInput = (w: World<MultiPaxos>, input: SimulationInput): EventRecord<MultiPaxos> => w.apply(input, w.now);
const leads = (w: World<MultiPaxos>): number => w.nodes.find((n) => n.node.role === 'leader')?.id ?? 0;
const untilLeader = (w: World<MultiPaxos>): number => {
  until(w, (r) => r.notes.some((n) => n.kind === 'lead'));
  return leads(w);
};

describe('determinism', () => {
  it('the same seed gives the same digest, and a different seed a different digest', { tags: ['slow'] }, () => {
    const digest = (seed: number): number => {
      const w = world({ seed, lossPpm: 50_000, duplicatePpm: 50_000 });
      run(w, 3000);
      return w.digest();
    };
    expect(digest(1)).toBe(digest(1));
    expect(digest(1)).not.toBe(digest(2));
  });

  it('a clone continues like the original, and the two are independent', { tags: ['slow'] }, async () => {
    await fc.assert(
      fc.property(fc.nat(1000), fc.nat(1500), (seed, at) => {
        const straight = world({ seed, lossPpm: 30_000 });
        run(straight, at + 500);
        const w = world({ seed, lossPpm: 30_000 });
        run(w, at);
        const copy = w.clone();
        applyInput(w, { kind: 'crash', node: 1 });
        run(w, 300);
        run(copy, 500);
        expect(copy.digest()).toBe(straight.digest());
      }),
      { numRuns: 25 },
    );
  });

  it('inspecting the event queue does not change the run', { tags: ['slow'] }, () => {
    const a = world();
    const b = world();
    for (let i = 0; i < 2000; i++) {
      a.step();
      b.nextAt();
      b.syncsDue();
      b.flights();
      b.step();
    }
    expect(a.digest()).toBe(b.digest());
  });

  it('events are totally ordered, and syncs come first within an instant', { tags: ['slow'] }, () => {
    const w = world({ clients: 8, thinkMicros: 0, jitterMicros: 0, syncJitterPercent: 0, delayMicros: 1000, syncMicros: 1000 });
    let last = { at: -1, sync: true };
    for (const r of run(w, 5000)) {
      const sync = r.happening.kind === 'sync';
      expect(r.at).toBeGreaterThanOrEqual(last.at);
      if (r.at === last.at && sync) expect(last.sync).toBe(true);
      last = { at: r.at, sync };
    }
  });
});

describe('commands', () => {
  it('are chosen and applied on every node, with equal state digests', () => {
    const w = world({ clients: 3 });
    run(w, 4000);
    applyInput(w, { kind: 'set', field: 'clients', value: 0 });
    until(
      w,
      () => w.sessions.every((s) => s.state === 'idle') && w.nodes.every((n) => n.node.appliedIndex === w.nodes[0]!.node.appliedIndex),
    );
    expect(w.nodes[0]!.node.appliedIndex).toBeGreaterThan(50);
    expect(new Set(w.nodes.map((n) => n.node.machine.digest())).size).toBe(1);
  });

  it('each user command gets its own session, and several may be outstanding', () => {
    const w = world({ clients: 0 });
    untilLeader(w);
    for (const value of ['1', '2', '3']) applyInput(w, { kind: 'command', operation: { op: 'put', key: 'x', value } });
    until(w, () => w.sessions.filter((s) => s.acknowledged === 1).length === 3);
    expect(w.nodes[leads(w) - 1]!.node.machine.get('x')!.version).toBe(3);
  });
});

describe('clients', () => {
  it('a client whose leader is in a minority eventually reaches the majority despite redirects', () => {
    const w = world({ clients: 1, clientTimeoutMicros: 100_000, checkQuorum: false });
    const old = untilLeader(w);
    until(w, () => w.sessions[0]!.acknowledged === 2);
    const others = w.nodes.map((n) => n.id).filter((n) => n !== old);
    applyInput(w, { kind: 'partition', groups: [[old, others[0]!], others.slice(1)] });
    until(w, () => w.sessions[0]!.acknowledged === 6);
    expect(w.node(old).node.role).toBe('leader');
  });
});

describe('disks', () => {
  it('a message that waits for a sync is sent only when the sync completes', () => {
    const w = world({ syncMicros: 30_000, syncJitterPercent: 0, clients: 1 });
    const vote = until(w, (r) => r.written.some((row) => row.record.type === 'vote') && r.actor !== leads(w));
    expect(vote.sent.filter((f) => f.message.type === 'Accepted')).toEqual([]);
    const sync = until(w, (r) => r.actor === vote.actor && r.happening.kind === 'sync');
    expect(sync.at - vote.at).toBe(30_000);
    expect(sync.sent.map((f) => f.message.type)).toContain('Accepted');
  });

  it('a crash keeps the synced rows and a prefix of the unsynced rows; a restart truncates a torn tail', { tags: ['slow'] }, () => {
    let torn = 0;
    for (const seed of propertySeeds(40)) {
      const w = world({ seed, syncMicros: 100_000, clients: 6, thinkMicros: 0, window: 16 });
      const leader = untilLeader(w);
      until(w, () => w.node(leader).disk.rows.length >= w.node(leader).disk.durable + 3);
      const { durable } = w.node(leader).disk;
      const synced = w.node(leader).disk.rows.get(durable - 1)!;
      applyInput(w, { kind: 'crash', node: leader });
      expect(w.node(leader).disk.rows.get(durable - 1)).toBe(synced);
      const flawed = w.node(leader).disk.rows.get(w.node(leader).disk.rows.length - 1)!.flaw === 'torn';
      const back = applyInput(w, { kind: 'restart', node: leader });
      expect(back.worldNotes.some((n) => n.kind === 'cut-tail')).toBe(flawed);
      if (flawed) torn++;
      expect(w.node(leader).status).toBe('up');
    }
    expect(torn).toBeGreaterThan(3);
  });

  it('a sync covers every write made before it started', { tags: ['slow'] }, () => {
    const w = world({ syncMicros: 40_000, clients: 8, thinkMicros: 0 });
    const rows = run(w, 6000).map((r) => (r.happening.kind === 'sync' ? r.happening.rows : 0));
    expect(Math.max(...rows)).toBeGreaterThan(3);
  });

  it('group commit waits for a record count or a timeout', () => {
    const w = world({ groupSize: 64, groupMicros: 5_000, clients: 4, thinkMicros: 0 });
    const begins = run(w, 3000).filter((r) => r.happening.kind === 'group');
    expect(begins.length).toBeGreaterThan(10);
  });

  it('a node with a lost or damaged disk does not participate', { tags: ['slow'] }, () => {
    for (const diskFault of [
      { kind: 'lose-disk', node: 3 },
      { kind: 'damage', node: 3, lsn: 2 },
    ] as const) {
      const w = world();
      until(w, (r) => r.actor === 3 && r.written.length > 0);
      run(w, 300);
      applyInput(w, { kind: 'crash', node: 3 });
      applyInput(w, diskFault);
      applyInput(w, { kind: 'restart', node: 3 });
      expect(w.node(3).status).toBe('damaged');
      expect(run(w, 1500).filter((r) => r.actor === 3 && r.sent.length > 0)).toEqual([]);
    }
  });

  it('[S1] a run that starts from existing disks does not reuse their session IDs', () => {
    const first = world({ nodes: 3 });
    until(first, () => first.sessions.every((s) => s.acknowledged > 5));
    const disks = first.nodes.map((n) => Array.from({ length: n.disk.durable }, (_, i) => n.disk.rows.get(i)!));
    const second = makePaxosWorld({ config: first.config, disks });
    const used = new Set(first.sessions.map((s) => s.id));
    expect(second.sessions.filter((s) => used.has(s.id))).toEqual([]);
    until(second, () => second.sessions.every((s) => s.acknowledged > 5));
    expect(second.nodes[0]!.node.appliedIndex).toBeGreaterThan(first.nodes[0]!.node.appliedIndex);
  });

  it('[S1] session IDs of different clients never collide, regardless of the number of earlier runs', () => {
    const seen = new Set<number>();
    for (const client of [USER_CLIENT_ID, USER_CLIENT_ID + 1, USER_CLIENT_ID + 2, USER_CLIENT_ID + 32])
      for (const nth of [0, 1, 63, 999, 1000, 1001, 1999, 2000, 999_999, 1_000_000]) {
        const session = makeSessionId(client, nth);
        expect([clientOfSession(session), sessionIndexOf(session)]).toEqual([client, nth]);
        seen.add(session);
      }
    expect(seen.size).toBe(4 * 10);
    expect(formatSession(makeSessionId(USER_CLIENT_ID + 1, 1500))).toBe('c1/1501');
    expect(() => makeSessionId(1000, 0)).toThrow('a session has a number of its own');

    // The disk records session 1,700 of client c1, so every client must start its new sessions at 1,701.
    const entry: Entry = {
      type: 'commands',
      commands: [{ session: makeSessionId(USER_CLIENT_ID + 1, 1699), sequence: 1, operation: { op: 'get', key: 'x' } }],
    };
    const vote: DiskRow = { lsn: 2, record: { type: 'vote', ballot: { round: 1, node: 1 }, slot: 1, entry, commitIndex: 0 } };
    const disks = [1, 2, 3].map((node): DiskRow[] => [{ lsn: 1, record: { type: 'identity', node, incarnation: 1 } }, vote]);
    const world = makePaxosWorld({ config: { ...DEFAULT_CONFIG, nodes: 3, clients: 3 }, disks });
    expect(world.sessions.map((s) => [s.client, sessionIndexOf(s.id), clientOfSession(s.id)])).toEqual(
      [1, 2, 3].map((c) => [USER_CLIENT_ID + c, 1700, USER_CLIENT_ID + c]),
    );
  });

  it('a power failure crashes paused nodes too, but no node that is already down', () => {
    const w = world({ nodes: 3 });
    applyInput(w, { kind: 'pause', node: 2 });
    applyInput(w, { kind: 'crash', node: 3 });
    const { worldNotes } = applyInput(w, { kind: 'power-failure' });
    expect(worldNotes.filter((n) => n.kind === 'crashed').map((n) => n.node)).toEqual([1, 2]);
  });

  it('a power failure tears the first record of each running fsync, if it is asked to', () => {
    for (const input of [{ kind: 'power-failure' }, { kind: 'power-failure', tears: true }] as const) {
      const w = world({ nodes: 3, clients: 4 });
      until(w, () => w.nodes.filter(({ disk }) => disk.sync !== null).length === 2);
      const syncing = w.nodes.flatMap(({ id, disk }) => (disk.sync === null ? [] : { node: id, lsns: [disk.rows.get(disk.durable)!.lsn] }));
      const durable = w.nodes.map(({ disk }) => disk.durable);
      expect(applyInput(w, input).worldNotes.filter(({ kind }) => kind === 'cut-tail')).toMatchObject('tears' in input ? syncing : []);
      expect(w.nodes.map(({ disk }) => disk.rows.length)).toEqual(durable);
    }
  });

  it('a crash that tears needs an unsynced record, and always tears it', () => {
    const w = world({ nodes: 3, clients: 4 });
    const crash = { kind: 'crash', node: 2, tears: true } as const;
    expect(applyInput(w, crash).worldNotes).toEqual([{ kind: 'refused', why: 'n2 has no unsynced record to tear.' }]);
    const { disk } = w.node(2);
    until(w, () => disk.rows.length > disk.durable);
    const { lsn } = disk.rows.get(disk.durable)!;
    expect(applyInput(w, { ...crash, keeps: disk.rows.length - disk.durable }).worldNotes).toMatchObject([{ kind: 'refused' }]);
    applyInput(w, crash);
    expect(disk.rows.get(disk.rows.length - 1)).toMatchObject({ lsn, flaw: 'torn' });
  });

  it('a power failure restarts every node from its synced rows', () => {
    const w = world({ clients: 4 });
    run(w, 3000);
    const durable = w.nodes.map((n) => n.disk.durable);
    const r = applyInput(w, { kind: 'power-failure' });
    expect(w.flights().filter((f) => !isClient(f.from))).toEqual([]);
    expect(w.nodes.map((n) => n.disk.rows.length)).toEqual(durable);
    expect(r.noteActors).toHaveLength(r.notes.length);
    untilLeader(w);
    const before = w.sessions.map((s) => s.acknowledged);
    until(w, () => w.sessions.every((s, i) => s.acknowledged > before[i]!), 20_000);
  });
});

describe('network', () => {
  it('a cut link drops messages in one direction only', () => {
    const w = world();
    const leader = untilLeader(w);
    const other = (leader % 5) + 1;
    applyInput(w, { kind: 'cut', from: leader, to: other });
    const events = run(w, 1500);
    const cut = events.filter((r) => r.happening.kind === 'lose' && r.happening.why === 'cut');
    expect(cut.length).toBeGreaterThan(0);
    expect(cut.every((r) => r.happening.kind === 'lose' && r.happening.flight.from === leader && r.happening.flight.to === other)).toBe(
      true,
    );
    applyInput(w, { kind: 'heal' });
    expect(w.network.cuts()).toEqual([]);
  });

  it('drop, delay and duplicate act on one message', () => {
    const w = world();
    until(w, () => w.flights().length >= 4);
    const [a, b, c] = w.flights();
    applyInput(w, { kind: 'drop', flight: a!.id });
    applyInput(w, { kind: 'delay', flight: b!.id, byMicros: 5_000 });
    applyInput(w, { kind: 'duplicate', flight: c!.id });
    const after = w.flights();
    expect(after.some((f) => f.id === a!.id)).toBe(false);
    expect(after.find((f) => f.id === b!.id)!.arrivesAt).toBe(b!.arrivesAt + 5_000);
    expect(after.filter((f) => f.id === c!.id || f.copyOf === c!.id)).toHaveLength(2);
    expect(applyInput(w, { kind: 'drop', flight: a!.id }).worldNotes[0]).toMatchObject({ kind: 'refused' });
  });

  it('a held message waits until it is delivered, and is then the next event', () => {
    const w = world();
    until(w, () => w.flights().length >= 4);
    const [held, other] = w.flights();
    applyInput(w, { kind: 'hold', flight: held!.id });
    until(w, () => w.now > held!.endsAt + 100_000);
    expect(w.flights().find((f) => f.id === held!.id)).toMatchObject({ waits: true });
    expect(w.clone().flights()).toEqual(w.flights());
    expect(w.flights().some((f) => f.id === other!.id)).toBe(false);
    applyInput(w, { kind: 'deliver', flight: held!.id });
    const { happening, at } = w.step()!;
    expect(happening).toMatchObject({ kind: 'deliver', flight: { id: held!.id, arrivesAt: at } });
  });

  it('manual delivery holds all messages between nodes, and releases them when turned off', () => {
    const w = world({ byHand: true });
    const delivered = run(w, 150).flatMap((r) => (r.happening.kind === 'deliver' ? [r.happening.flight] : []));
    expect(delivered.filter((f) => f.from !== f.to && !isClient(f.from) && !isClient(f.to))).toEqual([]);
    const waiting = w.flights().filter((f) => f.waits === true);
    expect(waiting.length).toBeGreaterThan(3);
    applyInput(w, { kind: 'set', field: 'byHand', value: false });
    const arrived = new Set(run(w, 300).flatMap((r) => (r.happening.kind === 'deliver' ? [r.happening.flight.id] : [])));
    expect(waiting.every((f) => arrived.has(f.id))).toBe(true);
  });

  it('delaying a message that waited at a paused node counts from the current time', () => {
    const w = world({ clients: 3, thinkMicros: 0 });
    const leader = untilLeader(w);
    applyInput(w, { kind: 'pause', node: leader });
    const waiting = until(w, (r) => r.actor === leader && r.happening.kind === 'deliver').happening;
    run(w, 400);
    applyInput(w, { kind: 'resume', node: leader });
    if (waiting.kind !== 'deliver') throw new Error('it was a delivery');
    applyInput(w, { kind: 'delay', flight: waiting.flight.id, byMicros: 7_000 });
    expect(w.flights().find((f) => f.id === waiting.flight.id)!.arrivesAt).toBe(w.now + 7_000);
    expect(w.nextAt()).toBeGreaterThanOrEqual(w.now);
    expect(applyInput(w, { kind: 'delay', flight: waiting.flight.id, byMicros: 0 }).worldNotes[0]).toMatchObject({ kind: 'refused' });
  });

  it('an isolated node is also cut off from clients that join later, until the network is healed', () => {
    const w = world({ clients: 1 });
    applyInput(w, { kind: 'isolate', node: 2 });
    applyInput(w, { kind: 'set', field: 'clients', value: 3 });
    applyInput(w, { kind: 'command', operation: { op: 'get', key: 'x' }, to: 2 });
    for (const client of [100, 101, 102, 103]) expect([w.isCut(client, 2), w.isCut(2, client)]).toEqual([true, true]);
    applyInput(w, { kind: 'heal' });
    applyInput(w, { kind: 'set', field: 'clients', value: 5 });
    expect(w.network.cuts()).toEqual([]);
  });

  it('FIFO links deliver messages in send order', { tags: ['slow'] }, () => {
    const w = world({ fifo: true, jitterMicros: 9_000, clients: 6, thinkMicros: 0 });
    const latest = new Map<string, number>();
    for (const r of run(w, 5000)) {
      if (r.happening.kind !== 'deliver') continue;
      const { from, to, id } = r.happening.flight;
      expect(id).toBeGreaterThan(latest.get(`${from}>${to}`) ?? 0);
      latest.set(`${from}>${to}`, id);
    }
  });
});

describe('pauses and rejected inputs', () => {
  it('a paused node defers all events and handles them when resumed', () => {
    const w = world();
    const leader = untilLeader(w);
    applyInput(w, { kind: 'pause', node: leader });
    const events = run(w, 800);
    expect(events.filter((r) => r.actor === leader && r.sent.length > 0)).toEqual([]);
    expect(events.some((r) => r.worldNotes.some((n) => n.kind === 'deferred'))).toBe(true);
    applyInput(w, { kind: 'resume', node: leader });
    until(w, (r) => r.actor === leader && r.notes.some((n) => n.kind === 'step-down'));
  });

  it('a group commit that is pending when a node pauses is synced after the node resumes', () => {
    const w = world({ seed: 2234, nodes: 1, groupSize: 8, clients: 3, thinkMicros: 5_000 });
    until(w, (r) => r.worldNotes.length === 0 && w.node(1).disk.groupDueAt !== null);
    applyInput(w, { kind: 'pause', node: 1 });
    run(w, 60);
    applyInput(w, { kind: 'resume', node: 1 });
    until(w, (r) => r.happening.kind === 'sync');
  });

  it('an invalid input is rejected with a reason and changes nothing', () => {
    const w = world({ nodes: 3 });
    const why = (input: SimulationInput): unknown => applyInput(w, input).worldNotes;
    expect(why({ kind: 'crash', node: 7 })).toEqual([{ kind: 'refused', why: 'There is no n7; expected n1, n2, n3.' }]);
    expect(why({ kind: 'restart', node: 1 })).toEqual([{ kind: 'refused', why: 'n1 is up; expected it to be crashed.' }]);
    expect(why({ kind: 'set', field: 'nodes', value: 5 })).toMatchObject([{ kind: 'refused' }]);
    expect(why({ kind: 'set', field: 'delayMicros', value: -1 })).toMatchObject([{ kind: 'refused' }]);
  });
});
