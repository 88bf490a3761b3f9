import { describe, expect, it } from 'vitest';
import { samplesByTier } from '../base/tier-testing.ts';
import * as fc from 'fast-check';
import { Moment } from '../core/history/moment.ts';
import { listAllowedWords } from '../core/scenario/allowed-actions.ts';
import { parseScenario } from '../core/scenario/parse-scenario.ts';
import { findScenarioWarnings } from '../core/scenario/warnings.ts';
import { DEFAULT_CONFIG, type InputJournalEntry, type SimulationInput, type WorldConfig } from '../core/sim/index.ts';
import { isInputAllowed } from '../core/sim/input-kinds.ts';

class Cluster {
  readonly moment: Moment;
  private readonly journal: InputJournalEntry[] = [];

  constructor(config: Partial<WorldConfig>) {
    this.moment = Moment.first({ config: { ...DEFAULT_CONFIG, nodes: 3, clients: 0, checkpointEvery: 0, ...config } });
  }

  /** Applies the input and runs on. Returns the reason if the input is refused. */
  apply(input: SimulationInput, events = 100): string | undefined {
    this.journal.push({ event: this.moment.event, at: this.moment.at, input });
    const record = this.moment.step(this.journal)!;
    for (let i = 0; i < events; i++) this.moment.step(this.journal);
    return record.worldNotes.find((note) => note.kind === 'refused')?.why;
  }

  electAndWrite(): this {
    this.apply({ kind: 'campaign', node: 1 });
    this.apply({ kind: 'command', operation: { op: 'put', key: 'x', value: '1' } });
    return this;
  }

  truncatedNodes(): number[] {
    return this.moment.world.nodes.filter(({ node }) => node.log.floor > 0).map(({ id }) => id);
  }
}

const checkpoint = (node: number): SimulationInput => ({ kind: 'checkpoint', node });

describe.each(['multi-paxos', 'raft'] as const)('a checkpoint on request in %s [C7] [RS3]', (protocol) => {
  it('truncates the log, and reaches a node that was down', () => {
    const cluster = new Cluster({ protocol });
    cluster.apply({ kind: 'crash', node: 3 }, 0);
    cluster.electAndWrite().apply(checkpoint(1));
    expect(cluster.truncatedNodes()).toEqual([1]);
    cluster.apply({ kind: 'restart', node: 3 }, 200);
    expect(cluster.truncatedNodes()).toEqual([1, 3]);
  });

  it('is refused with a reason', () => {
    const cluster = new Cluster({ protocol });
    expect(cluster.apply(checkpoint(2), 0)).toContain('it has not applied an entry yet');
    expect(cluster.electAndWrite().apply(checkpoint(2), 0)).toBeUndefined();
    expect(cluster.apply(checkpoint(2))).toContain('it is still saving one');
    expect(cluster.apply(checkpoint(2))).toContain('it has applied nothing since its last one');
    expect(new Cluster({ protocol, engine: 5 }).electAndWrite().apply(checkpoint(1))).toContain('needs engine 6');
  });

  for (const { size, tags, expectsVariety } of samplesByTier({ slow: 5, soak: 25 }))
    it(`keeps every invariant among random faults, and the cluster goes on (${size} runs)`, { tags }, async () => {
      const settings = fc.record({
        seed: fc.integer({ min: 1, max: 1_000_000 }),
        checkpointEvery: fc.constantFrom(0, 4, 50),
        checkpointMode: fc.constantFrom('blocking', 'background', 'idle'),
        checkpointPolicy: fc.constantFrom('own', 'coordinated'),
        syncMicros: fc.constantFrom(1_000, 20_000),
        thrifty: fc.boolean(),
      });
      const input = fc.record({
        kind: fc.constantFrom('checkpoint', 'checkpoint', 'checkpoint', 'crash', 'restart', 'restart', 'restart', 'campaign'),
        node: fc.integer({ min: 1, max: 3 }),
      });
      const actions = fc.array(fc.tuple(input, fc.integer({ min: 0, max: 60 })), { minLength: 60, maxLength: 60 });
      let taken = 0;
      const isSafe = fc.property(settings, actions, (config, list) => {
        const cluster = new Cluster({ ...config, protocol, clients: 2, thinkMicros: 1_000, lossPpm: 20_000, duplicatePpm: 20_000 });
        for (const [action, events] of list) if (cluster.apply(action, events) === undefined && action.kind === 'checkpoint') taken++;
        const { acknowledged } = cluster.moment.counters;
        for (const node of [1, 2, 3]) cluster.apply({ kind: 'restart', node }, 300);
        expect(cluster.moment.violation).toBeNull();
        expect(cluster.moment.counters.acknowledged).toBeGreaterThan(acknowledged);
      });
      await fc.assert(isSafe, { numRuns: size });
      if (expectsVariety) expect(taken).toBeGreaterThan(0.4 * size);
    });
});

it('lets only the leader start a coordinated checkpoint, which all nodes then take [C7]', () => {
  const cluster = new Cluster({ checkpointPolicy: 'coordinated', checkpointEvery: 50 }).electAndWrite();
  expect(cluster.apply(checkpoint(2))).toContain('only the leader');
  cluster.apply(checkpoint(1));
  expect(cluster.truncatedNodes()).toEqual([1, 2, 3]);
});

it('is allowed only by an assignment that names it', () => {
  const lists = [undefined, ['disks', 'checkpoint'], ['checkpoints']];
  expect(lists.map((allowed) => isInputAllowed(listAllowedWords(allowed, false), checkpoint(1)))).toEqual([false, false, true]);
});

it('lets a scenario without an interval wait for a checkpoint', () => {
  const warningCounts = ['checkpoint n1', 'run 1s'].map((line) => {
    const scenario = parseScenario(`cluster 3 checkpoint=0\n${line}\nrun until checkpointed`);
    return scenario.ok ? findScenarioWarnings(scenario.value).length : scenario.error;
  });
  expect(warningCounts).toEqual([0, 1]);
});
