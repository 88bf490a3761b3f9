// Checks every statement in the lesson "Competing proposers" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { compareBallots, formatBallot } from '../../../../../consensus/ballot.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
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

const ballots = getBuiltInLesson('ballots');

/** Time in milliseconds of the first event whose description starts with `promise`. */
const promisedAt = (at: LessonStopState, promise: string): number =>
  at.records[at.eventTexts.findIndex((t) => t.startsWith(promise))]!.at / 1_000;

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  two: {
    'You have sent t=2 to n1 and t=3 to n3.': (at) =>
      hasEventText(at, /^You send t=2 to n1 \(you#1\)/) && hasEventText(at, /^You send t=3 to n3 \(you\/2#1\)/),
    'Both nodes want to fill slot 1, and both have just sent Prepare.': ({ world: w }) =>
      w.nodes.every((n) => nodeVoteText(w, n.id, 1) === '') &&
      jsonEqual(listInFlightMessages(w, 'Prepare'), ['n1>n2', 'n1>n3', 'n3>n1', 'n3>n2']),
    'A ballot consists of a round and a node: 1.n1 is n1’s ballot in round 1, and 1.n3 is n3’s.': ({ world: w }) =>
      formatBallot(w.node(1).node.ballot) === '1.n1' && formatBallot(w.node(3).node.ballot) === '1.n3',
    'For example, 1.n3 is higher than 1.n1, and 2.n1 is higher than both.': () =>
      compareBallots({ round: 1, node: 3 }, { round: 1, node: 1 }) > 0 && compareBallots({ round: 2, node: 1 }, { round: 1, node: 3 }) > 0,
    'n2 receives the Prepare for 1.n1 first and the Prepare for 1.n3 a little later.': 'reasoning',
  },
  taken: {
    'n2 promised 1.n1, and 3 ms later it promised 1.n3.': (at) =>
      promisedAt(at, 'n2 promises ballot 1.n3') - promisedAt(at, 'n2 promises ballot 1.n1') === 3,
    'n1 has also seen the higher ballot and has abandoned its own attempt.': (at) =>
      hasEventText(at, /^n1 .*abandons its election with ballot 1\.n1, because it has seen a higher/),
    'n2’s first promise is still in flight to n1.': ({ world: w }) => jsonEqual(listInFlightMessages(w, 'Promise'), ['n2>n1']),
    'It only says that n2 will reject ballots lower than 1.n1.': 'reasoning',
    'Suppose n1 had not seen 1.n3, and proposed t=2 with ballot 1.n1 after receiving n2’s promise.': 'reasoning',
    'What would n2 do?': 'reasoning',
  },
  early: {
    'n3 has promises from a majority and proposes t=3.': (at) =>
      isLeaderWithBallot(at.world, 3, '1.n3') &&
      hasEventText(at, /^n3 becomes the leader of ballot 1\.n3, with promises from a quorum \(n1 and n3\)\. It proposes t=3 in slot 1/),
    'After a failed attempt, n1 would normally wait for a random time, which is called backoff.': (at) =>
      hasEventText(at, /^n1 .*abandons its election with ballot 1\.n1, .*It backs off for a random time/),
    'To see why, you will make n1 retry immediately with ballot 2.n1, while the network delays n3’s message to n2 slightly.': 'reasoning',
    'The Prepare for 2.n1 reaches n2 just before n3’s proposal.': 'reasoning',
  },
  refused: {
    'First n3 preempted n1, and now n1 has preempted n3.': (at) =>
      hasEventText(at, /^n1 .*abandons its election with ballot 1\.n1/) &&
      hasEventText(at, /^n3 .*steps down as the leader of ballot 1\.n3, because it has seen a higher ballot \(2\.n1/),
    't=3 has only n3’s own vote, so no value is chosen.': ({ world: w }) =>
      jsonEqual(
        [1, 2, 3].map((n) => nodeVoteText(w, n, 1)),
        ['', '', '1.n3 t=3'],
      ),
    'n3 could retry with 3.n3, then n1 with 4.n1, and so on forever.': 'reasoning',
  },
  chosen: {
    'n3 backed off and did not retry.': (at) => !hasEventText(at, /^n3 starts an election with ballot [2-9]/),
    'n1 collected its promises and votes, and t=2 is chosen in slot 1.': ({ world: w }) => chosenEntryText(w, 1, 1) === 't=2',
    'n1 was free to propose its own value.': (at) =>
      hasEventText(at, /^n1 becomes the leader of ballot 2\.n1, with promises from a quorum \(n1 and n2\)\. It proposes t=2 in slot 1/),
    'Its promises came from itself and n2, and neither had voted before.': (at) =>
      hasEventText(at, /^n2 promises ballot 2\.n1, .*It has no votes to report/) &&
      hasEventText(at, /^n1 becomes the leader of ballot 2\.n1, with promises from a quorum \(n1 and n2\)/),
    'With two of the three nodes never having voted for it, t=3 could not have been chosen.': 'reasoning',
    'What happens to t=3?': 'reasoning',
  },
  both: {
    'Every node has t=2 in slot 1 and t=3 in slot 2, so tea now costs 3.': ({ world: w }) =>
      w.nodes.every(
        (n) => nodeKnowsSlotChosen(w, n.id, 2) && chosenEntryText(w, n.id, 1) === 't=2' && chosenEntryText(w, n.id, 2) === 't=3',
      ),
    'n1 did not need another Prepare for slot 2, because no higher ballot had appeared.': (at) =>
      at.eventTexts.filter((t) => t.startsWith('n1 starts an election')).length === 2 &&
      hasEventText(at, /^n1 proposes t=3 in slot 2 \(ballot 2\.n1/),
    'Which of the ballots 2.n3, 3.n1 and 1.n5 is the highest?': () =>
      compareBallots({ round: 3, node: 1 }, { round: 2, node: 3 }) > 0 && compareBallots({ round: 2, node: 3 }, { round: 1, node: 5 }) > 0,
  },
  reports: {
    'n1 voted for t=2 in ballot 1.n1 and crashed before any other node received the proposal.': ({ world: w }) =>
      nodeVoteText(w, 1, 1) === '1.n1 t=2',
    'Then n3 proposed t=3 in ballot 2.n3 and crashed too.': ({ world: w }) =>
      nodeVoteText(w, 3, 1) === '2.n3 t=3' && w.node(3).status === 'crashed',
    'n1 has restarted and is collecting promises for ballot 3.n1.': ({ world: w }) =>
      w.node(1).node.role === 'candidate' && formatBallot(w.node(1).node.ballot) === '3.n1',
    'It will have two different reports for slot 1: its own vote for t=2 in 1.n1, and n2’s vote for t=3 in 2.n3.': ({ world: w }) =>
      nodeVoteText(w, 2, 1) === '2.n3 t=3' && jsonEqual(listInFlightMessages(w, 'Promise'), ['n2>n1']),
    'Which value will n1 propose for slot 1?': 'reasoning',
  },
  highest: {
    'n1 adopted t=3 and proposed it with ballot 3.n1, replacing its own vote.': ({ world: w }) =>
      nodeVoteText(w, 1, 1) === '3.n1 t=3' && chosenEntryText(w, 1, 1) === 't=3',
    'That was essential: n2 and n3 had both voted for t=3 in 2.n3, so it was already chosen, although no node knew.': ({ world: w }) =>
      nodeVoteText(w, 3, 1) === '2.n3 t=3' && !nodeKnowsSlotChosen(w, 3, 1),
    'How could n1 be sure that t=2 was not chosen?': 'reasoning',
  },
};

describe('Competing proposers', () => {
  ballots.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(ballots, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });
});
