// Checks every statement in the lesson "Agreeing on one value" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { formatBallot, countMembersInMask, valueOfEntry } from '../../../../../consensus/index.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
import {
  chosenEntryText,
  listInFlightMessages,
  nodeKnowsSlotChosen,
  jsonEqual,
  hasEventText,
  isNodeUp,
  nodeVoteText,
} from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonClaimCheck, type LessonStopState } from '../testing.ts';

const oneValue = getBuiltInLesson('one-value');

const wantedValue = ({ world }: LessonStopState, node: number): string | null => valueOfEntry(world.node(node).node.oneValue!.wanted!);
const countedPromises = ({ world }: LessonStopState): number[] => [...world.node(1).node.candidacy!.promises.keys()];
const countedVotes = ({ world }: LessonStopState): number =>
  countMembersInMask([1, 2, 3], world.node(1).node.oneValue!.votesSeen.get('1.n1')!);

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  roles: {
    'Three nodes must agree on one value, v.': ({ world: w }) =>
      w.nodes.length === 3 && w.nodes.every((n) => nodeVoteText(w, n.id, 1) === ''),
    'n1 starts as the proposer, and wants v=tea.': (at) => at.world.node(1).node.role === 'candidate' && wantedValue(at, 1) === 'tea',
    'The message carries a number for this attempt, the ballot 1.n1.': ({ world: w }) =>
      jsonEqual(listInFlightMessages(w, 'Prepare'), ['n1>n2', 'n1>n3']) && formatBallot(w.node(1).node.ballot) === '1.n1',
    'How will n2 reply?': 'reasoning',
  },
  promised: {
    'All three acceptors have promised ballot 1.n1.': ({ world: w }) => w.nodes.every(({ node }) => formatBallot(node.promised) === '1.n1'),
    'So far the proposer has counted two of the promises, its own and n2’s.': (at) => jsonEqual(countedPromises(at), [1, 2]),
    'Two are a majority, so n1 may now propose a value.': (at) => 2 * countedPromises(at).length > at.world.nodes.length,
    'n1 wants v=tea.': (at) => wantedValue(at, 1) === 'tea',
    'What will n1 do with it?': 'reasoning',
  },
  proposal: {
    'n1 now proposes its value.': ({ world: w }) =>
      w.flights().some(({ message: m }) => m.type === 'Accept' && valueOfEntry(m.entry) === 'tea'),
    'Its Accept message asks the acceptors to vote for v=tea with ballot 1.n1.': ({ world: w }) =>
      w.flights().some(({ message: m }) => m.type === 'Accept' && m.slot === 1 && formatBallot(m.ballot) === '1.n1'),
    'The message to n3 has just been lost.': (at) => hasEventText(at, /^n1’s Accept .* to n3 is dropped/),
    'The message to n2 is in flight.': ({ world: w }) => jsonEqual(listInFlightMessages(w, 'Accept'), ['n1>n2 1']),
    'n1 is an acceptor too, and votes for its own proposal.': ({ world: w }) => nodeVoteText(w, 1, 1) === '1.n1 v=tea',
    'When will v=tea be chosen?': 'reasoning',
  },
  chosen: {
    'n1 and n2 have both voted for v=tea in the same ballot.': ({ world: w }) =>
      nodeVoteText(w, 1, 1) === '1.n1 v=tea' && nodeVoteText(w, 2, 1) === '1.n1 v=tea',
    'n1 does not know that n2 has voted.': (at) =>
      countedVotes(at) === 1 && at.world.nodes.every((n) => !nodeKnowsSlotChosen(at.world, n.id, 1)),
    'n2’s reply, an Accepted message, is still in flight.': ({ world: w }) => jsonEqual(listInFlightMessages(w, 'Accepted'), ['n2>n1 1']),
  },
  learned: {
    'n1 has counted two votes, so it knows that v=tea is chosen.': (at) =>
      chosenEntryText(at.world, 1, 1) === 'v=tea' && countedVotes(at) === 2,
    'n2 and n3 do not know yet.': ({ world: w }) => !nodeKnowsSlotChosen(w, 2, 1) && !nodeKnowsSlotChosen(w, 3, 1),
    'n1 would tell them next, but it is about to crash.': 'reasoning',
    'Suppose n1 counts both votes and crashes before it tells the others.': ({ world: w }) =>
      jsonEqual(listInFlightMessages(w, 'Decided'), []),
    'What is the status of v=tea?': 'reasoning',
  },
  other: {
    'Now n3 is the proposer.': ({ world: w }) => !isNodeUp(w, 1) && w.node(3).node.role === 'candidate',
    'It wants a different value, v=milk.': (at) => wantedValue(at, 3) === 'milk',
    'n3 has not voted and has never seen v=tea.': ({ world: w }) => nodeVoteText(w, 3, 1) === '' && !nodeKnowsSlotChosen(w, 3, 1),
    'It sends Prepare with ballot 2.n3, which is higher than 1.n1.': ({ world: w }) => formatBallot(w.node(3).node.ballot) === '2.n3',
    'n2 promises the new ballot and reports its vote for v=tea in ballot 1.n1.': ({ world: w }) =>
      w.flights().some(({ from, message: m }) => from === 2 && m.type === 'Promise' && m.votes.length === 1) &&
      nodeVoteText(w, 2, 1) === '1.n1 v=tea',
    'What will n3 propose?': 'reasoning',
  },
  again: {
    'n3 proposed v=tea with its own ballot, and a majority voted for it again.': (at) =>
      chosenEntryText(at.world, 3, 1) === 'v=tea' && nodeVoteText(at.world, 2, 1) === '2.n3 v=tea',
    'v=milk is never chosen.': ({ world: w }) => w.nodes.every((n) => nodeVoteText(w, n.id, 1).endsWith('v=tea') || !isNodeUp(w, n.id)),
    'n3 saw only one vote for v=tea, from n2.': ({ records }) =>
      jsonEqual(
        records.flatMap(({ sent }) => sent.filter(({ message: m }) => m.type === 'Promise' && m.votes.length > 0).map(({ from }) => from)),
        [2],
      ),
  },
};

describe('Agreeing on one value', () => {
  oneValue.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(oneValue, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });
});
