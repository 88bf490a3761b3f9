// Checks every statement in the lesson "Raft and Paxos, side by side" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { formatEntry } from '../../../../../consensus/entry.ts';
import { findCurrentLeader } from '../../../../../core/sim/protocol/reader.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
import { chosenEntryText, isLeaderWithBallot, hasEventText } from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonStopState, type LessonClaimCheck } from '../testing.ts';

const lesson = getBuiltInLesson('side-by-side');
const answered = (at: LessonStopState): boolean => hasEventText(at, /^You receive the reply to you#1 after 41 ms: x=1 is done/);

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  'paxos-command': {
    'n1 is the leader, and your command x=1 took 41 ms.': (at) => isLeaderWithBallot(at.world, 1, '1.n1') && answered(at),
  },
  'raft-command': {
    'This cluster runs Raft, and x=1 also took 41 ms.': (at) => at.world.rules.name === 'raft' && answered(at),
    'Next, n5 misses a command, the leader crashes, and n5 starts an election.': 'reasoning',
  },
  'raft-refuses': {
    'y=2 is committed, but n5 does not have it.': ({ runner }) =>
      formatEntry(runner.checks.chosen(3)!.entry) === 'y=2' && runner.world.node(5).node.log.last() === 2,
    'So n2, n3 and n4 have refused to vote for n5.': (at) =>
      findCurrentLeader(at.runner.world) === null &&
      [2, 3, 4].every((n) => hasEventText(at, new RegExp(`^n${n} denies n5 a vote in term 2, because n5’s log is behind`))),
    'What happens to n5?': 'reasoning',
  },
  'paxos-elects': {
    'In Multi-Paxos, n5 is the leader and has recovered y=2 from the other nodes.': ({ world: w }) =>
      isLeaderWithBallot(w, 5, '2.n5') && chosenEntryText(w, 5, 2) === 'y=2',
  },
};

describe('Raft and Paxos, side by side', () => {
  lesson.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(lesson, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });
});
