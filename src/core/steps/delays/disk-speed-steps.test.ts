import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { samplesByTier } from '../../../base/tier-testing.ts';
import { compareDisks } from '../../metrics/write-trial.ts';
import { openSteppedScenario } from '../testing.ts';

describe.each(['multi-paxos', 'raft'])('a change of disk speed in %s', (protocol) => {
  const open = (cluster: string, lines: string) =>
    openSteppedScenario(`cluster ${cluster} protocol=${protocol}; timeout n1; run 200ms; ${lines}`.replaceAll('; ', '\n'));

  // A write needs four messages of 10 ms, and the fsync of a quorum.
  it.each([
    ['set sync=98ms', /^An fsync now takes 98 ms, so a new write takes about 138 ms instead of 41 ms\./],
    ['set sync=5s', /takes about 5\.04 s instead of 41 ms/],
    ['set sync.n2=40ms', /^n2’s fsync now takes 40 ms, but a write still takes about 41 ms\. .*fastest majority.*n1 and n3 sync/],
    ['set sync.n1=40ms', /still takes about 41 ms/],
    ['set sync.n2=40ms; set sync.n3=40ms', /takes about 80 ms instead of 41 ms/],
    [
      'set sync.n2=40ms; set sync.n3=40ms; set sync=5ms',
      /still takes about 80 ms\. n2 and n3 keep their own fsync setting\..*that wait is unchanged/,
    ],
    ['crash n3; set sync.n2=100ms', /takes about 140 ms instead of 41 ms/],
    ['isolate n3; set sync.n2=100ms', /takes about 140 ms instead of 41 ms\. The leader n1 can exchange messages with n2,/],
    ['crash n1; set sync=10ms', /takes about 50 ms instead of 41 ms\. The estimate leaves out the wait for a leader\./],
    [
      'set loss=20%; set clients=3; run 50ms; set sync=10ms',
      /takes about 50 ms instead of 41 ms\. .*other clients and random message loss/,
    ],
    ['crash n2; pause n3; set sync=10ms', /^An fsync now takes 10 ms, but a write gets no reply\. Too few nodes/],
    ['set sync=50ms; command x=1 to n1; run 35ms; set sync=98ms', /n1, n2 and n3 finish their current fsync at the old speed/],
    ['drop every Reply; set sync=10ms', /gets no reply/],
    ['set by-hand=yes; set sync=10ms', /delivered by hand/],
  ])('has its result as the headline after “%s”', (lines, expected) => {
    const { index, source } = open('3 clients=0', lines);
    const { headline, sentences } = [...index.between(0, source.journal.at(-1)!.event + 1)].at(-1)!;
    expect([headline, ...sentences].join(' ')).toMatch(expected);
  });

  const latency = fc.oneof(fc.integer({ min: 100, max: 3_000 }), fc.integer({ min: 100, max: 100_000 }));
  const cases = fc.record({
    nodes: fc.integer({ min: 3, max: 5 }),
    seed: fc.nat(1000),
    options: fc.subarray(['loss=5%', 'pre-vote=no', 'thrifty=yes', 'checkpoint=3', 'sync.n3=40ms', 'group=4', 'election=basic'], {
      maxLength: 3,
    }),
    fault: fc.constantFrom(
      'crash n1',
      'crash n2',
      'isolate n1',
      'pause n1',
      'cut n1 -> n2',
      'timeout n2',
      'crash n2; run 300ms; restart n2',
    ),
    event: fc.nat(400),
    node: fc.option(fc.integer({ min: 1, max: 3 }), { freq: 2 }),
    latencies: fc.tuple(latency, latency),
  });

  for (const { size, tags, expectsVariety } of samplesByTier({ slow: 15, soak: 1000 }))
    it(`never makes a slower disk look faster, at ${size} random positions`, { tags }, async () => {
      let timed = 0;
      const property = fc.property(cases, ({ nodes, seed, options, fault, event, node, latencies: [from, to] }) => {
        const { world } = open(`${nodes} seed=${seed} clients=2 ${options.join(' ')}`, fault).source.momentAt(event);
        const { config } = world;
        const disksAt = (micros: number) =>
          node === null
            ? { ...config, syncMicros: micros }
            : { ...config, nodeSyncMicros: world.nodes.map(({ id }) => (id === node ? micros : (config.nodeSyncMicros[id - 1] ?? null))) };
        const trials = compareDisks(world, disksAt(from), disksAt(to));
        if (trials.outcome !== 'timed') return;
        timed++;
        expect(Math.sign(trials.after - trials.before)).toBeOneOf([0, Math.sign(to - from)]);
      });
      await fc.assert(property, { numRuns: size });
      if (expectsVariety) expect(timed).toBeGreaterThan(0.9 * size);
    });
});
