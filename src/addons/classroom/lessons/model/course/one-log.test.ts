// Checks every statement in the lesson "Why replicas need one log" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import type { World } from '../../../../../core/sim/world.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
import {
  everyNode,
  chosenEntryText,
  listInFlightMessages,
  nodeKnowsSlotChosen,
  jsonEqual,
  hasEventText,
} from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonClaimCheck } from '../testing.ts';
import type { MultiPaxos } from '../../../../../protocols/paxos/simulation/multi-paxos.ts';

const oneLog = getBuiltInLesson('one-log');

/** Returns the value of `key` in each node's state machine. */
const prices = (w: World<MultiPaxos>, key: string): unknown[] => w.nodes.map(({ node }) => node.machine.get(key)?.value);

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  copies: {
    'So the shop runs three servers, called nodes: n1, n2 and n3.': ({ world: w }) => w.nodes.length === 3,
    'You have just sent n1 the command t=2, which sets the price of tea to 2.': ({ world: w }) =>
      jsonEqual(listInFlightMessages(w, 'Request').length, 1) && jsonEqual(prices(w, 't'), [undefined, undefined, undefined]),
    'Which nodes will end up with the command t=2?': 'reasoning',
  },
  same: {
    'n1 sent your command to the other nodes, and all three have applied it, which means that they executed it.': (at) =>
      hasEventText(at, /^n1 proposes t=2 in slot 1/) && jsonEqual(prices(at.world, 't'), ['2', '2', '2']),
    'Each node now shows t=2 in its row of the log, so each knows that tea costs 2.': ({ world: w }) =>
      everyNode(w, (n) => chosenEntryText(w, n, 1) === 't=2'),
    'Suppose t=3 and t=4 are sent at the same time, and each node applies commands in the order in which they arrive.': 'reasoning',
  },
  wrong: {
    'You have sent two commands: t=3 for tea, then m=1 for milk.': (at) =>
      hasEventText(at, /^You send t=3 to n1 \(you#1\)/) && hasEventText(at, /^You send m=1 to n1 \(you\/2#1\)/),
    'The network lost the message that carried t=3 to n3.': (at) => hasEventText(at, /^n1’s Accept \(1, 1\.n1, t=3\) to n3 is dropped/),
    'n3 applied m=1 anyway and skipped t=3.': ({ world: w }) =>
      jsonEqual(prices(w, 'm'), ['1', '1', '1']) && jsonEqual(prices(w, 't'), ['3', '3', undefined]),
    'How could n3 detect that it has missed a command?': 'reasoning',
  },
  log: {
    'n1 has put t=3 in slot 1 and is sending it to the other nodes.': (at) =>
      hasEventText(at, /^n1 proposes t=3 in slot 1/) && jsonEqual(listInFlightMessages(at.world, 'Accept'), ['n1>n2 1', 'n1>n3 1']),
    'This time you will drop the message to n3 yourself.': 'reasoning',
    'Then m=1 will go into slot 2 and reach every node.': () => {
      const { world: w } = simulateToLessonStop(oneLog, oneLog.stops.length - 1);
      return everyNode(w, (n) => chosenEntryText(w, n, 2) === 'm=1' && w.node(n).node.log.vote(2) !== undefined);
    },
    'What will n3 do when it has slot 2 but not slot 1?': 'reasoning',
  },
  equal: {
    'n3 fetched slot 1 from n1 and applied slots 1 and 2 in order.': (at) =>
      hasEventText(at, /^n3 is behind, so it asks n1 for the chosen entr(y|ies) in slots? 1/) &&
      hasEventText(at, /^n3 learns .* It applies slots 1 and 2\.$/),
  },
};

describe('Why replicas need one log', () => {
  oneLog.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(oneLog, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('ends with equal replicas', () => {
    const { world } = simulateToLessonStop(oneLog, oneLog.stops.length - 1);
    expect([prices(world, 't'), prices(world, 'm')]).toEqual([
      ['3', '3', '3'],
      ['1', '1', '1'],
    ]);
    expect(everyNode(world, (n) => nodeKnowsSlotChosen(world, n, 2))).toBe(true);
  });
});
