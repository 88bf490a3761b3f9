import { describe, expect, it } from 'vitest';
import { ONE_VALUE_SLOT, valueEntry } from '../../consensus/index.ts';
import { parseScenario } from '../../core/scenario/parse-scenario.ts';
import {
  DEFAULT_CONFIG,
  makeAnyWorld,
  nodeStateReaderOf,
  type AnyWorld,
  type SimulationInput,
  type WorldConfig,
} from '../../core/sim/index.ts';
import { validateInput } from '../../core/sim/validate-input.ts';

function start(config: Partial<WorldConfig>, ...inputs: SimulationInput[]) {
  const world = makeAnyWorld({ config: { ...DEFAULT_CONFIG, nodes: 3, oneValue: true, proposers: 2, learners: 1, ...config } });
  for (const input of inputs) world.apply(input, world.now);
  return world;
}

const run = (world: AnyWorld, events = 1_000) => Array.from({ length: events }, () => world.step() ?? []).flat();
const decisions = (world: AnyWorld) => world.nodes.map(({ node }) => nodeStateReaderOf(world).chosen(node, ONE_VALUE_SLOT));
const TEA: SimulationInput = { kind: 'propose', node: 4, value: 'tea' };

describe('Paxos for one value', () => {
  it('does nothing until a node proposes, and nothing after every node knows the decision [V1] [V3]', () => {
    expect(start({}).nextAt()).toBeNull();
    const world = start({}, TEA, { kind: 'propose', node: 5, value: 'milk' });
    run(world);
    expect(decisions(world)).toEqual(Array.from({ length: 6 }, () => valueEntry('milk')));
    expect(world.nextAt()).toBeNull();
    expect(world.nodes.map(({ node }) => node.log.last())).toEqual([1, 1, 1, 1, 1, 1]);
  });

  it.each([true, false])('retries as the same node until a quorum answers, with backoff=%s [V4]', (backoff) => {
    const world = start({ backoff }, { kind: 'isolate', node: 4 }, TEA);
    const notes = run(world, 30).flatMap((record) => record.notes);
    expect(notes.filter(({ kind }) => kind === 'candidate').slice(0, 2)).toMatchObject(
      [2, 3].map((round) => ({ ballot: { round, node: 4 } })),
    );
    expect(notes.some(({ kind }) => kind === 'back-off')).toBe(backoff);
    world.apply({ kind: 'heal' }, world.now);
    run(world);
    expect(decisions(world)[3]).toEqual(valueEntry('tea'));
  });

  it('makes a late proposer adopt the reported value [V2]', () => {
    const world = start({}, { kind: 'drop-every', type: 'Decided' }, TEA);
    run(world);
    world.apply({ kind: 'propose', node: 5, value: 'milk' }, world.now);
    run(world);
    expect(decisions(world)[4]).toEqual(valueEntry('tea'));
  });

  it('never times out while messages are delivered by hand [V4]', () => {
    const world = start({ byHand: true }, TEA);
    expect(run(world)).toHaveLength(1);
    expect(world.flights()).toHaveLength(3);
  });

  it.each<[SimulationInput, string]>([
    [{ kind: 'propose', node: 6, value: 'tea' }, 'it is a learner'],
    [{ kind: 'propose', node: 4, value: 'tea', round: 1 }, 'must be higher than 1.n4'],
    [{ kind: 'propose', node: 4, value: 'green tea' }, 'one word'],
    [{ kind: 'propose', node: 4, value: 'tea', to: [5] }, 'n5 is not an acceptor'],
    [{ kind: 'send', node: 4, message: 'Accept', to: [1] }, 'no quorum of promises'],
    [{ kind: 'send', node: 4, message: 'Decided', to: [1] }, 'does not know the decision'],
    [{ kind: 'send', node: 5, message: 'Prepare', to: [1] }, 'no attempt'],
    [{ kind: 'campaign', node: 1 }, 'does not have this action'],
  ])('refuses %j [V1] [V5]', (input, reason) => {
    expect(validateInput(start({}, TEA), input)).toContain(reason);
  });

  it.each<Partial<WorldConfig>>([{}, { engine: 5 }, { protocol: 'raft' }])('is the only mode with proposals: %j', (config) => {
    expect(validateInput(start({ ...config, oneValue: false, nodes: 5 }), TEA)).toMatch(/not Paxos for one value|no proposers/);
  });

  it.each([
    ['protocol=raft', 'the default protocol'],
    ['witnesses=1', 'witnesses=0'],
    ['proposers=13', 'at most 15'],
    ['break=no-dedup', 'a switch of Paxos for one value'],
    ['\nholds n1 promised 1.n1', '“propose” lines'],
  ])('rejects a cluster with %s', (option, expected) => {
    expect(parseScenario(`cluster 3 one-value=yes ${option}`)).toMatchObject({ error: expect.stringContaining(expected) as unknown });
  });
});
