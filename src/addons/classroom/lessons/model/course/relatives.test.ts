// Checks every statement in the lesson "Raft and other relatives" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { formatEntry } from '../../../../../consensus/entry.ts';
import { findChosenOnDisks } from '../../../../../protocols/paxos/simulation/disk-votes-testing.ts';
import type { World } from '../../../../../core/sim/world.ts';
import {
  appliedIndexes,
  chosenEntryText,
  listInFlightMessages,
  isLeaderWithBallot,
  jsonEqual,
  syncedVoteTexts,
  hasEventText,
  isNodeUp,
  nodeVoteText,
} from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonStopState, type LessonClaimCheck } from '../testing.ts';

const relatives = getBuiltInLesson('relatives');
import { getBuiltInLesson } from '../built-in-lessons.ts';
import type { MultiPaxos } from '../../../../../protocols/paxos/simulation/multi-paxos.ts';

const timeOf = (at: LessonStopState, pattern: RegExp): number => at.records[at.eventTexts.findIndex((t) => pattern.test(t))]!.at;
const votersIn = (w: World<MultiPaxos>, slot: number, text: string): number[] =>
  w.nodes.map((n) => n.id).filter((n) => syncedVoteTexts(w, n, slot).includes(text));

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  open: {
    'The leader n1 has just proposed x=1 in slot 1 with ballot 1.n1, and an Accept is in flight to each of the four followers.': ({
      world: w,
    }) => isLeaderWithBallot(w, 1, '1.n1') && listInFlightMessages(w, 'Accept').length === 4 && nodeVoteText(w, 1, 1) === '1.n1 x=1',
  },
  gaps: {
    'z=3 is chosen in slot 3 with votes from n1, n2 and n3.': ({ world: w }) =>
      jsonEqual(votersIn(w, 3, '1.n1 z=3'), [1, 2, 3]) && formatEntry(findChosenOnDisks(w, 3)!.entry) === 'z=3',
    'In slot 2, only n1 and n4 have voted for y=2.': ({ world: w }) =>
      jsonEqual(votersIn(w, 2, '1.n1 y=2'), [1, 4]) && findChosenOnDisks(w, 2) === null,
    'Then n1 crashed.': ({ world: w }) => !isNodeUp(w, 1),
    'n5, whose log ends at slot 1, has started an election with ballot 2.n5.': (at) =>
      at.eventTexts.at(-1)!.startsWith('n5 starts an election with ballot 2.n5, because it has not heard from a leader') &&
      at.world.node(5).node.log.last() === 1,
    'The other nodes have votes after slot 1, and n5 has none.': ({ world: w }) =>
      [nodeVoteText(w, 2, 3), nodeVoteText(w, 3, 3), nodeVoteText(w, 4, 2)].every((v) => v !== '') &&
      nodeVoteText(w, 5, 2) === '' &&
      nodeVoteText(w, 5, 3) === '',
    'In which protocols can n5 win this election?': 'reasoning',
  },
  elected: {
    'n5 became the leader with ballot 2.n5 after one round trip.': (at) =>
      isLeaderWithBallot(at.world, 5, '2.n5') &&
      at.eventTexts.at(-1)!.startsWith('n5 becomes the leader of ballot 2.n5, with promises from a quorum (n2, n3 and n5).') &&
      at.world.now - timeOf(at, /^n5 starts an election/) === 22_000,
    'But Paxos promises carry votes, here those of n2 and n3 for z=3 in slot 3.': (at) =>
      at.eventTexts.at(-1)!.includes('It adopts z=3 in slot 3, because that vote has the highest reported ballot (1.n1, from n2 and n3).'),
    'So n5 proposes that entry again, and a no-op in slot 2.': (at) =>
      at.eventTexts.at(-1)!.includes('proposes a no-op in slot 2 (ballot 2.n5), because no promise reported a vote there.'),
    'n4’s promise, which reports y=2, will arrive too late.': ({ world: w }) =>
      isLeaderWithBallot(w, 5, '2.n5') && listInFlightMessages(w, 'Promise').includes('n4>n5') && nodeVoteText(w, 4, 2) === '1.n1 y=2',
    'z=3 was first proposed in 1.n1.': ({ world: w }) => nodeVoteText(w, 2, 3) === '1.n1 z=3',
  },
  rewritten: {
    'n2, n3 and n5 have voted for z=3 in 2.n5, which makes a quorum in one ballot.': ({ world: w }) =>
      [2, 3, 5].every((n) => syncedVoteTexts(w, n, 3).includes('2.n5 z=3')) &&
      chosenEntryText(w, 5, 3) === 'z=3' &&
      chosenEntryText(w, 5, 2) === '∅',
  },
  kin: {
    'n1 has restarted and copied the chosen entries from n5.': (at) =>
      isNodeUp(at.world, 1) &&
      jsonEqual(appliedIndexes(at.world, 1), [3]) &&
      chosenEntryText(at.world, 1, 2) === '∅' &&
      at.eventTexts.at(-1)! === 'n1 learns from n5 that slots 2 and 3 are chosen. It applies slots 2 and 3.',
  },
  beside: {
    'Here n5 was elected in one round trip by two nodes with later entries than its own.': (at) =>
      hasEventText(at, /^n5 starts an election with ballot 2\.n5/) &&
      hasEventText(at, /^n2 promises ballot 2\.n5, .*It reports its vote in slot 3/) &&
      hasEventText(at, /^n3 promises ballot 2\.n5, .*It reports its vote in slot 3/),
  },
};

describe('Raft and other relatives', () => {
  relatives.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(relatives, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });
});
