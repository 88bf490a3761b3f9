// Checks every statement in the lesson "Why a majority is needed" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { getBuiltInLesson } from '../built-in-lessons.ts';
import {
  appliedIndexes,
  chosenEntryText,
  nodeKnowsSlotChosen,
  isLeaderWithBallot,
  jsonEqual,
  hasEventText,
  isNodeUp,
  nodeVoteText,
} from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonClaimCheck } from '../testing.ts';

const majority = getBuiltInLesson('majority');

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  'one-down': {
    'The shop still has three nodes, but n3 has crashed.': ({ world: w }) =>
      w.nodes.length === 3 && !isNodeUp(w, 3) && isNodeUp(w, 1) && isNodeUp(w, 2),
    'You have sent t=2 to n1, and n1 has saved it to disk.': ({ world: w }) =>
      nodeVoteText(w, 1, 1) === '1.n1 t=2' && nodeVoteText(w, 2, 1) === '',
    'At some point n1 will acknowledge the command by replying “done”.': 'reasoning',
    'When may n1 reply “done”?': 'reasoning',
  },
  two: {
    'n2 has saved t=2 too, and n1 has acknowledged your command.': (at) =>
      nodeVoteText(at.world, 2, 1) === '1.n1 t=2' && hasEventText(at, /^You receive the reply to you#1 .*t=2 is done/),
    'It did not wait for n3.': ({ world: w }) => !isNodeUp(w, 3) && nodeVoteText(w, 3, 1) === '',
    'Here, n1 collected both votes in one attempt.': ({ world: w }) => [1, 2].every((n) => nodeVoteText(w, n, 1) === '1.n1 t=2'),
    'Now n1 crashes and n3 restarts.': 'reasoning',
    'n3 has never seen the new price.': ({ world: w }) => !nodeKnowsSlotChosen(w, 3, 1) && nodeVoteText(w, 3, 1) === '',
  },
  share: {
    'The node that coordinates the others is the leader, and n3 has now taken over that role.': ({ world: w }) =>
      isLeaderWithBallot(w, 3, '2.n3'),
    'n1 is down, so n3 asked n2, which reported t=2.': (at) =>
      !isNodeUp(at.world, 1) &&
      hasEventText(at, /^n2 promises ballot 2\.n3.*reports its vote in slot 1/) &&
      hasEventText(at, /^n3 learns from n2 that t=2 is chosen/),
    'n2 crashes too, and you send t=5 to n3, the only node left.': 'reasoning',
    'What does n3 do?': 'reasoning',
  },
  alone: {
    'n3 has voted for t=5 and keeps asking the other nodes for their votes.': (at) =>
      nodeVoteText(at.world, 3, 2) === '2.n3 t=5' &&
      !nodeKnowsSlotChosen(at.world, 3, 2) &&
      hasEventText(at, /^n3 resends its Accept for slot 2 to n1 and n2/),
    'This may look too cautious, but n3 cannot tell why the others are silent.': 'reasoning',
    'Suppose n3 decided alone while n1 and n2 kept working on the other side of a partition.': 'reasoning',
  },
  cut: {
    'A partition separates n1 from n2 and n3.': (at) => hasEventText(at, /^The network is partitioned: n1 \| n2 n3/),
    'Slot 1 holds t=4 on n1 and t=5 on n2.': ({ world: w }) => chosenEntryText(w, 1, 1) === 't=4' && chosenEntryText(w, 2, 1) === 't=5',
  },
  right: {
    'n2 and n3 have chosen t=5.': ({ world: w }) => chosenEntryText(w, 2, 1) === 't=5' && nodeVoteText(w, 3, 1) === '2.n2 t=5',
    't=4 has only n1’s vote, so it is not acknowledged.': (at) =>
      nodeVoteText(at.world, 1, 1) === '1.n1 t=4' && jsonEqual(appliedIndexes(at.world, 1), [0]) && !hasEventText(at, /t=4 is done/),
    'When the partition heals, n1 will learn that slot 1 holds t=5.': 'reasoning',
  },
};

describe('Why a majority is needed', () => {
  majority.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(majority, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('acknowledges conflicting prices to two clients when one vote is a quorum', () => {
    const at = simulateToLessonStop(
      majority,
      majority.stops.findIndex((s) => s.id === 'cut'),
    );
    expect([hasEventText(at, /t=4 is done/), hasEventText(at, /t=5 is done/)]).toEqual([true, true]);
  });

  it('the minority side learns the price after the partition heals', () => {
    const { runner, world } = simulateToLessonStop(majority, majority.stops.length - 1);
    expect(runner.input({ kind: 'heal' })).toBeNull();
    while (!nodeKnowsSlotChosen(world, 1, 1) && world.events < 1_000) runner.step();
    expect(chosenEntryText(world, 1, 1)).toBe('t=5');
  });
});
