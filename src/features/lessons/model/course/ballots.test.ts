// Checks every statement in the lesson "Ballots and ties" against the simulation.
import { describe, expect, it } from 'vitest';
import { compareBallots, formatBallot } from '../../../../protocols/common/ballot.ts';
import { getCourseLesson } from '../index.ts';
import {
  chosenEntryText,
  listInFlightMessages,
  nodeKnowsSlotChosen,
  isLeaderWithBallot,
  jsonEqual,
  hasEventText,
  nodeVoteText,
} from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonStopState, type LessonClaimCheck } from '../testing.ts';

const ballots = getCourseLesson('ballots');

/** Time in milliseconds of the first event whose description starts with `promise`. */
const promisedAt = (at: LessonStopState, promise: string): number =>
  at.records[at.eventTexts.findIndex((t) => t.startsWith(promise))]!.at / 1_000;

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  two: {
    'One client has sent t=2 to n1, another t=3 to n3.': (at) =>
      hasEventText(at, /^You send t=2 to n1 \(you#1\)/) && hasEventText(at, /^You send t=3 to n3 \(you\/2#1\)/),
    'Both nodes want to fill slot 1, and both have just sent a Prepare.': ({ world: w }) =>
      w.nodes.every((n) => nodeVoteText(w, n.id, 1) === '') &&
      jsonEqual(listInFlightMessages(w, 'Prepare'), ['n1>n2', 'n1>n3', 'n3>n1', 'n3>n2']),
    'Each has a ballot of its own: 1.n1 is round 1 of n1, and 1.n3 is round 1 of n3.': ({ world: w }) =>
      formatBallot(w.node(1).node.ballot) === '1.n1' && formatBallot(w.node(3).node.ballot) === '1.n3',
    'So 1.n3 is higher than 1.n1, and 2.n1 is higher than both.': () =>
      compareBallots({ round: 1, node: 3 }, { round: 1, node: 1 }) > 0 && compareBallots({ round: 2, node: 1 }, { round: 1, node: 3 }) > 0,
    'n2 gets the Prepare of 1.n1 first, and that of 1.n3 a little later.': 'reasoning',
  },
  taken: {
    'n2 promised 1.n1, and 3 ms later it promised 1.n3.': (at) =>
      promisedAt(at, 'n2 promises ballot 1.n3') - promisedAt(at, 'n2 promises ballot 1.n1') === 3,
    'n1 has met the higher ballot too, and has given up its own attempt.': (at) =>
      hasEventText(at, /^n1 .*abandons its election with ballot 1\.n1, because it has seen a higher/),
    'The first promise of n2 is still on its way to n1.': ({ world: w }) => jsonEqual(listInFlightMessages(w, 'Promise'), ['n2>n1']),
    'It says: “I will refuse lower ballots than 1.n1.”': 'reasoning',
    'Suppose n1 had not met 1.n3 yet.': 'reasoning',
    'It gets the promise of n2, and proposes t=2 in 1.n1.': 'reasoning',
    'What does n2 do?': 'reasoning',
  },
  early: {
    'n3 has promises from a majority, and proposes t=3.': (at) =>
      isLeaderWithBallot(at.world, 3, '1.n3') &&
      hasEventText(at, /^n3 becomes the leader of ballot 1\.n3, with promises from a quorum \(n1 and n3\)\. It proposes t=3 in slot 1/),
    'n1 should wait now, and it would: after a failed attempt a node waits for a random time.': (at) =>
      hasEventText(at, /^n1 .*abandons its election with ballot 1\.n1, .*It backs off for a random time/),
    'n1 will ask again at once, with the ballot 2.n1.': 'reasoning',
    'And the message from n3 to n2 will be a little slow.': 'reasoning',
    '2.n1 reaches n2 just before the proposal of n3 does.': 'reasoning',
    'What becomes of t=3?': 'reasoning',
  },
  refused: {
    'First n3 stopped n1, and now n1 has stopped n3.': (at) =>
      hasEventText(at, /^n1 .*abandons its election with ballot 1\.n1/) &&
      hasEventText(at, /^n3 .*steps down as the leader of ballot 1\.n3, because it has seen a higher ballot \(2\.n1/),
    't=3 has one vote, that of n3 itself.': ({ world: w }) =>
      jsonEqual(
        [1, 2, 3].map((n) => nodeVoteText(w, n, 1)),
        ['', '', '1.n3 t=3'],
      ),
    'n3 could ask again with 3.n3, then n1 with 4.n1, and so on.': 'reasoning',
  },
  chosen: {
    'n3 kept quiet.': (at) => !hasEventText(at, /^n3 starts an election with ballot [2-9]/),
    'So n1 got its promises and its votes, and t=2 is chosen in slot 1.': ({ world: w }) => chosenEntryText(w, 1, 1) === 't=2',
    'Two of three had no vote for t=3, so t=3 could not have been chosen.': 'reasoning',
    'What becomes of t=3?': 'reasoning',
    'n1 was free to take its own value.': (at) =>
      hasEventText(at, /^n1 becomes the leader of ballot 2\.n1, with promises from a quorum \(n1 and n2\)\. It proposes t=2 in slot 1/),
    'It had promises from itself and n2, and neither had voted before.': (at) =>
      hasEventText(at, /^n2 promises ballot 2\.n1, .*It has no votes to report/) &&
      hasEventText(at, /^n1 becomes the leader of ballot 2\.n1, with promises from a quorum \(n1 and n2\)/),
  },
  both: {
    'Slot 1 holds t=2, and slot 2 holds t=3, on every node.': ({ world: w }) =>
      w.nodes.every(
        (n) => nodeKnowsSlotChosen(w, n.id, 2) && chosenEntryText(w, n.id, 1) === 't=2' && chosenEntryText(w, n.id, 2) === 't=3',
      ),
    'n1 did not have to ask again before it proposed in slot 2: nobody had disturbed it.': (at) =>
      at.eventTexts.filter((t) => t.startsWith('n1 starts an election')).length === 2 &&
      hasEventText(at, /^n1 proposes t=3 in slot 2 \(ballot 2\.n1/),
    'Which of these ballots is the highest: 2.n3, 3.n1 or 1.n5?': () =>
      compareBallots({ round: 3, node: 1 }, { round: 2, node: 3 }) > 0 && compareBallots({ round: 2, node: 3 }, { round: 1, node: 5 }) > 0,
  },
};

describe('Ballots and ties', () => {
  ballots.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(ballots, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });
});
