// Tests the package's public API. e2e/releases/package.spec.ts runs the manual's example against the installed package.
import { describe, expect, it } from 'vitest';
import { BUILT_IN_SCENARIOS } from '../core/scenario/built-in-scenarios.ts';
import { toFlattenedRun, replayFlattenedRun } from '../core/trace/exports/replay-events.ts';
import { readTrace } from '../core/trace/trace-file.ts';
import { makeWorld, type World } from './index.ts';
import { ENGINE_VERSION } from '../core/sim/engines.ts';

const CLUSTER = 'title Three\ncluster 3 exact seed=7\n';

function stepUntil(world: World, condition: string): void {
  while (!world.is(condition)) expect(world.step()).not.toBeNull();
}

describe('World API', () => {
  it('produces the same events and state on every run', () => {
    const runs = [0, 1].map(() => {
      const world = makeWorld(CLUSTER);
      const texts: string[] = [];
      while (!world.is('leader')) texts.push(world.step()!.text);
      return { texts, state: world.read(), events: world.events };
    });
    expect(runs[0]).toEqual(runs[1]);
    expect(runs[0]!.texts).toHaveLength(runs[0]!.events);
  });

  it('reports the state of nodes, logs and messages', () => {
    const world = makeWorld(`${CLUSTER}timeout n1\nrun until leader n1`);
    world.do('command x=4 to n1');
    stepUntil(world, 'in flight 2 Accept');
    expect(world.read()).toMatchObject({ leader: 'n1', chosen: [], nodes: [{ name: 'n1', role: 'leader', promised: '1.n1' }, {}, {}] });
    expect(world.read().messages).toContainEqual(
      expect.objectContaining({ from: 'n1', to: 'n2', type: 'Accept', text: 'Accept 1 1.n1 x=4' }),
    );
    stepUntil(world, 'applied 1 everywhere');
    const { nodes, chosen, at } = world.read();
    expect(chosen).toEqual([{ slot: 1, entry: 'x=4' }]);
    for (const node of nodes)
      expect(node).toMatchObject({
        appliedIndex: 1,
        values: { x: '4' },
        log: [{ slot: 1, state: 'applied', entry: 'x=4', ballot: '1.n1' }],
      });
    expect(at).toBe(world.at);
    world.do('crash n2');
    expect(world.read().nodes[1]).toMatchObject({ status: 'crashed', values: {}, log: [{ slot: 1, entry: 'x=4' }] });
  });

  it('gives events, messages and nodes the documented fields', () => {
    const world = makeWorld(`${CLUSTER}timeout n1\nrun until in flight 2 Prepare`);
    const { messages, nodes } = world.read();
    expect(messages[0]).toMatchObject({ sentAt: 1_000, arrivesAt: 11_000 });
    expect(nodes[0]).toMatchObject({ status: 'up', commitIndex: 0 });
    const event = world.events + 1;
    world.step();
    expect(world.step()).toMatchObject({ event, at: 11_000, actor: 'n2', rules: expect.any(Array), cause: expect.any(Number) });
  });

  it('reads logs of any length, starting after the truncated prefix', { tags: ['slow'] }, () => {
    const world = makeWorld('cluster 3 exact checkpoint=0\ntimeout n1\nrun until leader n1');
    for (const slots of [60, 120, 180, 240]) world.do(`command x=1 to n1 60 times\nrun until applied ${slots} everywhere`);
    const { chosen, nodes } = world.read();
    expect(chosen.map((c) => c.slot)).toEqual(Array.from({ length: 240 }, (_, i) => i + 1));
    expect(nodes.map((n) => n.log.length)).toEqual([240, 240, 240]);
    const cut = makeWorld('cluster 3 checkpoint=50\nrun until truncated 100 everywhere');
    expect(cut.read().chosen[0]!.slot).toBeGreaterThan(100);
  });

  it('collects warnings about lines without effect', () => {
    const world = makeWorld('cluster 3 exact protocol=raft quorum1=3\ntimeout n1\nrun until leader');
    world.do('timeout n1');
    expect(world.warnings).toEqual([
      'Line 1: “quorum1=3” has no effect: Raft does not use this setting.',
      'Line 1: n1 does not start an election, because it is already the leader.',
    ]);
  });

  it('returns only the output of show commands', () => {
    const world = makeWorld(`${CLUSTER}timeout n1`);
    expect(world.do('run until leader n1')).toBe('');
    expect(world.do('show nodes n1')).toMatch(/^n1 leader 1\.n1, promised 1\.n1/);
    const events = world.do('command x=4 to n1\nrun until chosen 1\nshow events').split('\n');
    expect(events.at(-1)).toMatch(/chosen/);
    expect(world.do('show events')).toBe('');
  });

  it('stops at a failed check and reports the invariant', () => {
    const world = makeWorld('world:own-value');
    for (let event = world.step(); event !== null; event = world.step()) expect(world.events).toBeLessThan(100_000);
    expect(world.check()).toMatchObject({
      invariant: expect.stringMatching(/^I\d+$/),
      event: world.events - 1,
      facts: [expect.any(String), expect.any(String)],
    });
    expect(makeWorld(CLUSTER).check()).toBeNull();
  });

  it('writes a trace that replays to the same state', () => {
    const world = makeWorld(CLUSTER);
    world.do('run until leader\ncrash n1\nrun 300ms');
    const read = readTrace(world.trace());
    if (!read.ok) throw new Error(read.error);
    const { run, digests } = read.value;
    const replayed = [...replayFlattenedRun(toFlattenedRun(run))].at(-1)!.world;
    expect([run.title, digests.get(0)]).toEqual(['Three', [{ event: replayed.events, digest: replayed.digest() }]]);
    expect(replayed.events).toBe(world.events);
    expect(readTrace(makeWorld().trace())).toMatchObject({ ok: true });
  });

  it('opens every built-in scenario', { tags: ['slow'] }, () => {
    const withoutEvents = BUILT_IN_SCENARIOS.map(({ id }) => id).filter((id) => makeWorld(`world:${id}`).events === 0);
    expect(withoutEvents, 'only the page plays a story’s chapters').toEqual([
      'five-chapters',
      'raft-five-chapters',
      'story',
      'raft-story',
      'two-proposers',
    ]);
  });

  it('throws descriptive errors for invalid or impossible input', () => {
    expect(() => makeWorld('cluster 3\nfly n1')).toThrow(/^Line 2: found “fly”/);
    expect(() => makeWorld('world:none')).toThrow(/not a built-in scenario; expected one of .*world:calm/);
    const world = makeWorld(CLUSTER);
    expect(() => world.do('cluster 5')).toThrow(/^Line 1: found a repeated or late cluster line/);
    expect(() => world.do('crash n7')).toThrow(/n7/);
    expect(() => world.do('crash n1\ncrash n1')).toThrow(/^Line 2: /);
    expect(world.read().nodes[0]!.status).toBe('crashed');
    expect(() => world.is('unicorn')).toThrow(/unicorn/);
  });
});

describe('the engine', () => {
  it('stays the same when a call fails', () => {
    const world = makeWorld('cluster 5 quorum1=4 quorum2=2');
    world.do('timeout n1\nrun 1s\ncrash n4\ncrash n5\nrun 1s');
    expect(() => world.do('transfer to n2\nrun 1s\nexpect no leader')).toThrow(/^Line 3: .*does not hold/);
    expect([world.engine, world.read().leader]).toEqual([ENGINE_VERSION, 'n1']);
  });

  it('may be named in the scenario', () => {
    expect(makeWorld(`engine ${ENGINE_VERSION}\n${CLUSTER}run 1s`).trace()).toBe(makeWorld(`${CLUSTER}run 1s`).trace());
  });

  it.each([3, 6])('cannot be engine %i', (engine) => {
    const message = `The scenario names engine ${engine}, but the library runs only engine ${ENGINE_VERSION}. Remove the engine line.`;
    expect(() => makeWorld(`engine ${engine}\n${CLUSTER}`)).toThrow(message);
  });

  it('cannot be unknown, or be selected by a rule switch', () => {
    expect(() => makeWorld('cluster 3 break=adopt-stale-stop')).toThrow('engine 5');
    expect(() => makeWorld('engine 99')).toThrow('engine 99');
  });
});
