// Checks every statement in the lesson "One value, agreed on" against the simulation.
import { describe, expect, it } from 'vitest';
import { formatBallot } from '../../../../protocols/common/ballot.ts';
import { getCourseLesson } from '../index.ts';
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
    'n1 begins as proposer.': ({ world: w }) => w.node(1).node.role === 'candidate',
    'Its attempt has a number: 1.n1, its ballot.': ({ world: w }) =>
      jsonEqual(listInFlightMessages(w, 'Prepare'), ['n1>n2', 'n1>n3']) && formatBallot(w.node(1).node.ballot) === '1.n1',
    'What will n2 answer?': 'reasoning',
  },
  promised: {
    'Two of three acceptors have promised ballot 1.n1: n1 itself and n2.': (at) =>
      hasEventText(at, /^n1 becomes the leader of ballot 1\.n1, with promises from a quorum \(n1 and n2\)/),
    'That is a majority, so n1 may propose now.': ({ world: w }) => isLeaderWithBallot(w, 1, '1.n1'),
    'You send t=2 to n1.': 'reasoning',
    'May n1 propose it?': 'reasoning',
  },
  proposal: {
    'Now n1 proposes.': (at) => hasEventText(at, /^n1 proposes t=2 in slot 1 \(ballot 1\.n1/),
    'It asks for votes with an Accept: “Vote for t=2 in slot 1, in ballot 1.n1.”': ({ world: w }) =>
      w.flights().some(({ message: m }) => m.type === 'Accept' && m.slot === 1 && formatBallot(m.ballot) === '1.n1'),
    'The message to n3 has just been lost.': (at) => hasEventText(at, /^n1’s Accept \(1, 1\.n1, t=2\) to n3 is dropped/),
    'The one to n2 is on its way.': ({ world: w }) => jsonEqual(listInFlightMessages(w, 'Accept'), ['n1>n2 1']),
    'When will t=2 be chosen?': 'reasoning',
    'n1 is an acceptor too, and votes itself.': ({ world: w }) => nodeVoteText(w, 1, 1) === '1.n1 t=2',
  },
  chosen: {
    'n1 and n2 have both voted for t=2.': ({ world: w }) => nodeVoteText(w, 1, 1) === '1.n1 t=2' && nodeVoteText(w, 2, 1) === '1.n1 t=2',
    'n1 does not know that n2 has voted.': ({ world: w }) =>
      countVotesReceived(w, 1, 1) === 1 && w.nodes.every((n) => !nodeKnowsSlotChosen(w, n.id, 1)),
    'The answer of n2, Accepted, is still on its way.': ({ world: w }) => jsonEqual(listInFlightMessages(w, 'Accepted'), ['n2>n1 1']),
  },
  learned: {
    'n1 has counted two votes, and knows that t=2 is chosen.': (at) =>
      chosenEntryText(at.world, 1, 1) === 't=2' &&
      hasEventText(at, /^n1 now knows that t=2 is chosen in slot 1, because n2’s vote completes a quorum of 2 in ballot 1\.n1/),
    'n2 and n3 do not know it.': ({ world: w }) => !nodeKnowsSlotChosen(w, 2, 1) && !nodeKnowsSlotChosen(w, 3, 1),
    'n1 would tell them next, but it is about to crash.': 'reasoning',
    'Is t=2 still chosen?': 'reasoning',
    'n1 crashes now, before it can tell anybody.': ({ world: w }) => jsonEqual(listInFlightMessages(w, 'Heartbeat'), []),
  },
  other: {
    'Now n3 is the proposer.': ({ world: w }) => !isNodeUp(w, 1) && w.node(3).node.role === 'candidate',
    'n3 has voted for nothing, and has never heard of t=2.': ({ world: w }) =>
      nodeVoteText(w, 3, 1) === '' && !nodeKnowsSlotChosen(w, 3, 1),
    'It asks with ballot 2.n3, which is higher than 1.n1.': ({ world: w }) => formatBallot(w.node(3).node.ballot) === '2.n3',
    'n2 promises, and reports its vote: t=2, in ballot 1.n1.': (at) =>
      hasEventText(at, /^n2 promises ballot 2\.n3, .*It reports its vote in slot 1/) && nodeVoteText(at.world, 2, 1) === '1.n1 t=2',
    'Its client wants t=3.': (at) => hasEventText(at, /^You send t=3 to n3/),
    'What will n3 propose for slot 1?': 'reasoning',
  },
  again: {
    'n3 proposed t=2 again, in its own ballot, and it was chosen once more.': (at) =>
      hasEventText(at, /^n3 becomes the leader of ballot 2\.n3, .*It adopts t=2 in slot 1/) &&
      chosenEntryText(at.world, 3, 1) === 't=2' &&
      nodeVoteText(at.world, 2, 1) === '2.n3 t=2',
    'And t=3?': 'reasoning',
    'Why must it propose t=2 all the same?': 'reasoning',
    'n3 proposes it in slot 2.': ({ world: w }) => nodeVoteText(w, 3, 2) === '2.n3 t=3',
    'n3 could not know whether t=2 had been chosen: it saw one vote.': (at) =>
      hasEventText(at, /the highest reported ballot \(1\.n1, from n2\)\./),
  },
};

describe('One value, agreed on', () => {
  oneValue.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(oneValue, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });
});
