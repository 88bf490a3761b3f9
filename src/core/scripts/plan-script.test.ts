import { describe, expect, it } from 'vitest';
import { assert, makeRandomStream, ok, pickRandom, randomBelow } from '../../base/index.ts';
import { seedRangesByTier } from '../../base/tier-testing.ts';
import { nodeStateReaderOf, type InputJournalEntry, type NodeEvent, type SimulationInput } from '../sim/index.ts';
import { scriptEndOf, type ScriptId } from '../sim/script-mark.ts';
import { makeSteppedRun, openSteppedScenario } from '../steps/testing.ts';
import { planScript, type ScriptPlan } from './plan-script.ts';
import type { ScriptOrigin } from './rehearsal.ts';
import { findSingleAction } from './single-action.ts';

const DEMONSTRATIONS = ['send', 'crash-leader', 'gap', 'checkpoint'] as const;

/** A write and a failover are demonstrations only as chapters. */
const planDemonstration = (script: ScriptId, origin: ScriptOrigin) =>
  planScript(script, origin, script === 'send' || script === 'crash-leader');

function originOf(scenario: string): ScriptOrigin {
  const { source, start } = openSteppedScenario(scenario);
  return { world: source.momentAt(start).world, journal: source.journal, at: 0 };
}

function planOf(script: ScriptId, origin: ScriptOrigin): ScriptPlan {
  const plan = planDemonstration(script, origin);
  assert(plan.ok, `${script} can be planned`, plan);
  return plan.value;
}

const VARIANTS = [
  'clients=0',
  'clients=0 pre-vote=no',
  'clients=3',
  'clients=0 loss=5%',
  'clients=1 sync=40ms',
  'clients=2 batch=4',
  'clients=0 lease=150ms',
];

function makeRandomOrigin(seed: number, protocol: string): ScriptOrigin {
  const stream = makeRandomStream(seed, 'script origins');
  const { world } = originOf(`cluster ${3 + randomBelow(stream, 7)} seed=${seed} protocol=${protocol} ${pickRandom(stream, VARIANTS)}`);
  const ids = world.nodes.map(({ id }) => id);
  const journal: InputJournalEntry[] = [];
  for (let faults = randomBelow(stream, 8); faults > 0; faults--) {
    for (let events = randomBelow(stream, 80); events > 0; events--) world.step();
    const node = pickRandom(stream, ids);
    const input = pickRandom<SimulationInput>(stream, [
      ...(['crash', 'crash', 'pause', 'campaign', 'isolate', 'fill-disk'] as const).map((kind) => ({ kind, node })),
      { kind: 'partition', groups: [ids.slice(0, node), ids.slice(node)] },
      { kind: 'set-node-sync', node, micros: 150_000 },
      { kind: 'set', field: 'byHand', value: true },
      { kind: 'command', operation: { op: 'put', key: 'x', value: String(faults) } },
    ]);
    journal.push({ event: world.events, at: world.now, input });
    world.apply(input, world.now);
  }
  return { world, journal, at: 0 };
}

/** Replays the run with the plan, and returns what the nodes do after the setup. */
function replay({ world, journal: earlier }: ScriptOrigin, plan: ScriptPlan): (NodeEvent & { readonly actor: number })[] {
  const journal = [...earlier, ...plan];
  const mark = plan[0]!.script!;
  const moment = makeSteppedRun(world.header, journal).source.momentAt(mark.stageEnds[0]!);
  const events = [];
  while (moment.event < scriptEndOf(mark)) {
    const { notes, actor } = nodeStateReaderOf(world).common(moment.step(journal)!);
    events.push(...notes.map((note) => ({ ...note, actor })));
  }
  expect(moment.violation).toBeNull();
  return events;
}

describe.each(['multi-paxos', 'raft'])('scripts in %s', (protocol) => {
  const cluster = (nodes: number, rest = ''): ScriptOrigin => originOf(`cluster ${nodes} clients=0 protocol=${protocol} ${rest}`);
  const LED = '\ntimeout n1\nrun 100ms\n';
  const inputKinds = (script: ScriptId, origin: ScriptOrigin): string[] => planOf(script, origin).map(({ input }) => input.kind);

  for (const { seeds, label, tags } of seedRangesByTier({ quick: 4, slow: 7, soak: 200 })) {
    it(`make their point from random states, with ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const origin = makeRandomOrigin(seed, protocol);
        for (const script of DEMONSTRATIONS) {
          const plan = planDemonstration(script, origin);
          expect.soft(plan.ok || plan.error, `${script} with seed ${seed}`).toBe(true);
          if (!plan.ok) continue;
          const { node, slot } = plan.value[0]!.script!;
          const point = {
            send: { kind: 'apply' },
            'crash-leader': { kind: 'elected' },
            gap: protocol === 'raft' ? { kind: 'vote', slot, actor: node } : { kind: 'propose', why: 'filled', slot },
            checkpoint: { kind: 'installed', actor: node },
          }[script];
          const events = replay(origin, plan.value);
          const afterElection = events.slice(script === 'gap' ? events.findIndex(({ kind }) => kind === 'elected') : 0);
          expect
            .soft(
              afterElection.filter(({ kind }) => kind === point.kind),
              `${script} with seed ${seed}`,
            )
            .toContainEqual(expect.objectContaining(point));
          const values = [...origin.journal, ...plan.value].flatMap(({ input }) =>
            input.kind === 'command' ? [JSON.stringify(input.operation)] : [],
          );
          expect(new Set(values).size).toBe(values.length);
        }
      }
    });
  }

  it('repair only what they need', () => {
    expect(inputKinds('send', cluster(3, `${LED}crash n3`))).toEqual(['command']);
    expect(inputKinds('send', cluster(3, `${LED}crash n2\ncrash n3`))).toEqual(['restart', 'command']);
    expect(inputKinds('crash-leader', cluster(3, `${LED}pause n3`))).toEqual(['resume', 'crash']);
    expect(inputKinds('crash-leader', cluster(5, `${LED}crash n3`))).toEqual(['crash']);
  });

  it('reconnect the user to a leader that only the nodes can reach', () => {
    const origin = cluster(3, `${LED}isolate n1`);
    origin.world.apply({ kind: 'partition', groups: [[1, 2, 3]] }, origin.world.now);
    for (const script of ['send', 'gap', 'checkpoint'] as const) expect(inputKinds(script, origin)[0], script).toBe('heal');
  });

  it('partition the leader together with its neighbor', () => {
    expect(findSingleAction('partition', cluster(5, '\ntimeout n3\nrun 100ms\n'))).toEqual(
      ok([
        {
          kind: 'partition',
          groups: [
            [3, 4],
            [1, 2, 5],
          ],
        },
      ]),
    );
  });

  it.each(['isolate n5', 'cut n4 -> n5', 'partition n1 n3 n4 | n2 n5'])('heal no link in a partition after “%s”', (fault) => {
    const origin = cluster(5, `${LED}${fault}`);
    const inputs = findSingleAction('partition', origin);
    assert(inputs.ok, 'the leader can be cut off');
    const world = origin.world.clone();
    for (const input of inputs.value) world.apply(input, world.now);
    for (const { id: a } of world.nodes)
      for (const { id: b } of world.nodes) expect(world.isCut(a, b)).toBe(origin.world.isCut(a, b) || a <= 2 !== b <= 2);
    expect(findSingleAction('partition', { ...origin, world })).toMatchObject({ error: expect.stringContaining('already cut off') });
  });

  it('show the lost proposal as a step, and let no unsynced record survive', () => {
    const origin = cluster(3, `sync=20ms${LED}`);
    const { index } = makeSteppedRun(origin.world.header, [...origin.journal, ...planOf('gap', origin)]);
    const kinds = index.after({ event: origin.world.events, index: Infinity }, 60).flatMap(({ claims }) => claims.map(({ kind }) => kind));
    expect(kinds.join()).toMatch(/request.*propose.*dropped.*crash.*elected.*(fill|replaced)/);
    expect(kinds).not.toContain('records-kept');
  });

  it.each([1, 2])('do what is possible with %i nodes, and otherwise say why', (nodes) => {
    expect(inputKinds('send', cluster(nodes))).toEqual(['command']);
    expect(planScript('crash-leader', cluster(nodes))).toMatchObject({ value: [{ input: { kind: 'crash' } }] });
    expect(inputKinds('checkpoint', cluster(nodes)).at(-1)).toBe('checkpoint');
    expect(planDemonstration('gap', cluster(nodes))).toMatchObject({ error: expect.stringContaining('too few nodes') });
    expect(findSingleAction('partition', cluster(nodes)).ok).toBe(nodes > 1);
  });
});

it.each([
  ['votes of a deposed leader', 'minority'],
  [
    'a command that is retried only much later',
    'cluster 3 clients=0 client-timeout=60s election=lazy\ncrash n1\ncommand x=1 to n1\nrun 50ms',
  ],
])('plans every script despite %s', (_name, scenario) => {
  expect(DEMONSTRATIONS.filter((script) => !planDemonstration(script, originOf(scenario)).ok)).toEqual([]);
});
