// Checks every statement in the lesson "Agreeing on one value" against the simulation.
import { describe, expect, it } from 'vitest';
import { formatBallot } from '../../../../consensus/ballot.ts';
import { getCourseLesson } from '../course-testing.ts';
import {
  countVotesReceived,
  chosenEntryText,
  listInFlightMessages,
  nodeKnowsSlotChosen,
  isLeaderWithBallot,
  jsonEqual,
  hasEventText,
  isNodeUp,
  nodeVoteText,
} from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonClaimCheck } from '../testing.ts';

const oneValue = getCourseLesson('one-value');

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  roles: {
    'Three nodes must agree on one value for slot 1.': ({ world: w }) =>
      w.nodes.length === 3 && w.nodes.every((n) => nodeVoteText(w, n.id, 1) === ''),
    'n1 starts as the proposer.': ({ world: w }) => w.node(1).node.role === 'candidate',
    'The message carries a number for this attempt, the ballot 1.n1.': ({ world: w }) =>
      jsonEqual(listInFlightMessages(w, 'Prepare'), ['n1>n2', 'n1>n3']) && formatBallot(w.node(1).node.ballot) === '1.n1',
    'How will n2 reply?': 'reasoning',
  },
  promised: {
    'All three acceptors have promised ballot 1.n1.': ({ world: w }) => w.nodes.every(({ node }) => formatBallot(node.promised) === '1.n1'),
    'So far the proposer has counted two of the promises, its own and n2’s.': (at) =>
      hasEventText(at, /^n1 becomes the leader of ballot 1\.n1, with promises from a quorum \(n1 and n2\)/),
    'Two are a majority, so n1 may now propose a value.': ({ world: w }) => isLeaderWithBallot(w, 1, '1.n1'),
    'You send t=2 to n1.': 'reasoning',
    'What will n1 do with it?': 'reasoning',
  },
  proposal: {
    'n1 now proposes your value.': (at) => hasEventText(at, /^n1 proposes t=2 in slot 1 \(ballot 1\.n1/),
    'Its Accept message asks the acceptors to vote for t=2 in slot 1 with ballot 1.n1.': ({ world: w }) =>
      w.flights().some(({ message: m }) => m.type === 'Accept' && m.slot === 1 && formatBallot(m.ballot) === '1.n1'),
    'The message to n3 has just been lost.': (at) => hasEventText(at, /^n1’s Accept \(1, 1\.n1, t=2\) to n3 is dropped/),
    'The message to n2 is in flight.': ({ world: w }) => jsonEqual(listInFlightMessages(w, 'Accept'), ['n1>n2 1']),
    'n1 is an acceptor too, and votes for its own proposal.': ({ world: w }) => nodeVoteText(w, 1, 1) === '1.n1 t=2',
    'When will t=2 be chosen?': 'reasoning',
  },
  chosen: {
    'n1 and n2 have both voted for t=2.': ({ world: w }) => nodeVoteText(w, 1, 1) === '1.n1 t=2' && nodeVoteText(w, 2, 1) === '1.n1 t=2',
    'n1 does not know that n2 has voted.': ({ world: w }) =>
      countVotesReceived(w, 1, 1) === 1 && w.nodes.every((n) => !nodeKnowsSlotChosen(w, n.id, 1)),
    'n2’s reply, an Accepted message, is still in flight.': ({ world: w }) => jsonEqual(listInFlightMessages(w, 'Accepted'), ['n2>n1 1']),
  },
  learned: {
    'n1 has counted two votes, so it knows that t=2 is chosen.': (at) =>
      chosenEntryText(at.world, 1, 1) === 't=2' &&
      hasEventText(at, /^n1 now knows that t=2 is chosen in slot 1, because n2’s vote completes a quorum of 2 in ballot 1\.n1/),
    'n2 and n3 do not know yet.': ({ world: w }) => !nodeKnowsSlotChosen(w, 2, 1) && !nodeKnowsSlotChosen(w, 3, 1),
    'n1 would tell them next, but it is about to crash.': 'reasoning',
    'Suppose n1 counts both votes and crashes before it tells the others.': ({ world: w }) =>
      jsonEqual(listInFlightMessages(w, 'Heartbeat'), []),
    'What is the status of t=2?': 'reasoning',
  },
  other: {
    'Now n3 is the proposer.': ({ world: w }) => !isNodeUp(w, 1) && w.node(3).node.role === 'candidate',
    'You have sent it a different price, t=3.': (at) => hasEventText(at, /^You send t=3 to n3/),
    'n3 has not voted and has never seen t=2.': ({ world: w }) => nodeVoteText(w, 3, 1) === '' && !nodeKnowsSlotChosen(w, 3, 1),
    'It sends Prepare with ballot 2.n3, which is higher than 1.n1.': ({ world: w }) => formatBallot(w.node(3).node.ballot) === '2.n3',
    'n2 promises the new ballot and reports its vote for t=2 in ballot 1.n1.': (at) =>
      hasEventText(at, /^n2 promises ballot 2\.n3, .*It reports its vote in slot 1/) && nodeVoteText(at.world, 2, 1) === '1.n1 t=2',
    'What will n3 propose for slot 1?': 'reasoning',
  },
  again: {
    'n3 proposed t=2 with its own ballot, and a majority voted for it again.': (at) =>
      hasEventText(at, /^n3 becomes the leader of ballot 2\.n3, .*It adopts t=2 in slot 1/) &&
      chosenEntryText(at.world, 3, 1) === 't=2' &&
      nodeVoteText(at.world, 2, 1) === '2.n3 t=2',
    'n3 proposes t=3 in slot 2 instead.': ({ world: w }) => nodeVoteText(w, 3, 2) === '2.n3 t=3',
    'n3 saw only one vote for t=2, from n2.': (at) => hasEventText(at, /the highest reported ballot \(1\.n1, from n2\)\./),
  },
};

describe('Agreeing on one value', () => {
  oneValue.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(oneValue, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });
});
