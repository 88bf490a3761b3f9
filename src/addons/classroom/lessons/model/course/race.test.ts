// Checks every statement in the lesson "Two clients, one key" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { checkLinearizability } from '../../../../../core/checks/linearizability/check.ts';
import { ClientHistory } from '../../../../../core/checks/linearizability/client-history.ts';
import type { World } from '../../../../../core/sim/world.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
import { everyNode, appliedIndexes, chosenEntryText, isLeaderWithBallot, jsonEqual, hasEventText } from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonStopState, type LessonClaimCheck } from '../testing.ts';
import type { MultiPaxos } from '../../../../../protocols/paxos/simulation/multi-paxos.ts';

const race = getBuiltInLesson('race');

const itemX = (w: World<MultiPaxos>, node: number) => w.node(node).node.machine.get('x');
const hasX = (w: World<MultiPaxos>, node: number, value: string, version: number): boolean => jsonEqual(itemX(w, node), { value, version });
const answered = (at: LessonStopState, request: string, resultText: string): boolean =>
  at.eventTexts.some((t) => t.startsWith(`You receive the reply to ${request} after`) && t.includes(`: ${resultText}.`));

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  open: {
    'n1 leads a cluster of three nodes with ballot 1.n1.': ({ world: w }) => isLeaderWithBallot(w, 1, '1.n1') && w.nodes.length === 3,
    'The key x has the value 10 at version 1, written in slot 1.': ({ world: w }) =>
      everyNode(w, (n) => hasX(w, n, '10', 1) && chosenEntryText(w, n, 1) === 'x=10'),
  },
  read: {
    'A’s read was chosen in slot 2 and B’s in slot 3, and both returned 10 at version 1.': (at) =>
      chosenEntryText(at.world, 1, 2) === 'x?' &&
      chosenEntryText(at.world, 1, 3) === 'x?' &&
      answered(at, 'you#2', 'x=10, version 1') &&
      answered(at, 'you/2#1', 'x=10, version 1'),
    'Each client adds 1 and now sends the unconditional write x=11 to n1.': 'reasoning',
  },
  lost: {
    'A’s x=11 was chosen in slot 4 and created version 2.': (at) =>
      chosenEntryText(at.world, 1, 4) === 'x=11' && answered(at, 'you#3', 'x=11 is done, version 2'),
    'B’s was chosen in slot 5 and created version 3.': (at) =>
      chosenEntryText(at.world, 1, 5) === 'x=11' && answered(at, 'you/2#2', 'x=11 is done, version 3') && hasX(at.world, 1, '11', 3),
  },
  anew: {
    'This time each sends x=11 if v1, which writes 11 only if x is still at version 1.': ({ world: w }) => hasX(w, 1, '10', 1),
    'A’s request goes to n2, which redirects it to n1, and B’s goes directly to n1.': 'reasoning',
  },
  one: {
    'B’s command came first, in slot 4, and set x to 11 at version 2.': (at) =>
      chosenEntryText(at.world, 1, 4) === 'x=11 if v1' && answered(at, 'you/2#2', 'x=11 is done, version 2') && hasX(at.world, 1, '11', 2),
    'A’s command in slot 5 failed, because x was at version 2 instead of 1.': (at) =>
      chosenEntryText(at.world, 1, 5) === 'x=11 if v1' &&
      answered(at, 'you#3', 'the compare-and-set failed, because x is at version 2, not 1') &&
      hasEventText(at, /^n2 is not the leader and has redirected you to n1\. You send x=11 if v1 to n1 \(you#3\)/),
  },
  again: {
    'A’s read in slot 6 returned 11 at version 2.': (at) =>
      chosenEntryText(at.world, 1, 6) === 'x?' && answered(at, 'you#4', 'x=11, version 2'),
  },
  both: {
    'B’s increment is in slot 4, and A’s is in slot 7.': ({ world: w }) =>
      chosenEntryText(w, 1, 7) === 'x=12 if v2' &&
      jsonEqual(appliedIndexes(w, 1, 2, 3), [7, 7, 7]) &&
      everyNode(w, (n) => hasX(w, n, '12', 3)),
    'Two doctors are on call (a=1, b=1), and one must stay.': 'reasoning',
  },
};

describe('Two clients, one key', () => {
  race.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(race, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it.each(['lost', 'both'])('has a linearizable history at "%s"', (id) => {
    const at = simulateToLessonStop(
      race,
      race.stops.findIndex((s) => s.id === id),
    );
    const history = new ClientHistory();
    for (const record of at.records) history.observe(record);
    expect(checkLinearizability(history)).toMatchObject({ window: null, undecided: [] });
  });
});
