// Checks every statement in "Why copies need one log" against the simulated run at that stop.
import { describe, expect, it } from 'vitest';
import type { World } from '../../../../core/sim/world.ts';
import { courseLesson } from '../index.ts';
import { all, applied, entry, flying, knows, same, told } from '../reading-testing.ts';
import { runTo, unproved, type Proof } from '../testing.ts';

const oneLog = courseLesson('one-log');

/** The key's value on each node. */
const prices = (w: World, key: string): unknown[] => w.nodes.map(({ node }) => node.machine.get(key)?.value);

const PROOFS: Readonly<Record<string, Readonly<Record<string, Proof>>>> = {
  copies: {
    'We call them nodes: n1, n2 and n3.': ({ world: w }) => w.nodes.length === 3,
    'You have just sent n1 a command: t=2, tea costs 2 from now on.': ({ world: w }) =>
      same(flying(w, 'Request').length, 1) && same(prices(w, 't'), [undefined, undefined, undefined]),
  },
  same: {
    'Two clients change the price at the same moment: one sends t=3, the other t=4.': 'reasoning',
    'n1 has passed your command on, and all three nodes have carried it out.': (at) =>
      told(at, /^n1 proposes t=2 in slot 1/) && same(prices(at.world, 't'), ['2', '2', '2']),
  },
  wrong: {
    'One client has sent t=3, for tea, and another m=1, for milk.': (at) =>
      told(at, /^You send t=3 to n1 \(you#1\)/) && told(at, /^You send m=1 to n1 \(you\/2#1\)/),
    'The message that should bring t=3 to n3 was lost on the way: networks do that.': (at) =>
      told(at, /^n1’s Accept \(1, 1\.n1, t=3\) to n3 is dropped/),
    'n3 has carried out m=1 and does not know that a command is missing.': ({ world: w }) =>
      same(prices(w, 'm'), ['1', '1', '1']) && same(prices(w, 't'), ['3', '3', undefined]),
    'How could n3 have noticed that something is missing?': 'reasoning',
  },
  log: {
    't=3 is in slot 1, and m=1 is in slot 2.': ({ world: w }) => entry(w, 1, 1) === 't=3' && entry(w, 1, 2) === 'm=1',
    'Again the message for slot 1 did not reach n3.': (at) => told(at, /^n1’s Accept \(1, 1\.n1, t=3\) to n3 is dropped/),
    'So n3 has slot 2, and slot 1 is empty there.': ({ world: w }) =>
      knows(w, 3, 2) && !knows(w, 3, 1) && w.node(3).node.log.vote(1) === undefined && same(applied(w, 3), [0]),
    'What will n3 do now?': 'reasoning',
  },
  equal: {
    'n3 has asked n1 for slot 1, and has carried out slots 1 and 2 in order.': (at) =>
      told(at, /^n3 asks n1 for the chosen entries from slot 1 on/) && told(at, /^n3 learns .* It applies slots 1 and 2\.$/),
  },
};

describe('Why copies need one log', () => {
  oneLog.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(unproved(stop, runTo(oneLog, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('ends with equal replicas', () => {
    const { world } = runTo(oneLog, oneLog.stops.length - 1);
    expect([prices(world, 't'), prices(world, 'm')]).toEqual([
      ['3', '3', '3'],
      ['1', '1', '1'],
    ]);
    expect(all(world, (n) => knows(world, n, 2))).toBe(true);
  });
});
