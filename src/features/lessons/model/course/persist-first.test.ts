// Checks every statement in the lesson "Persist before you speak" against the simulation.
import { describe, expect, it } from 'vitest';
import { formatBallot } from '../../../../protocols/common/ballot.ts';
import { findChosenByQuorum } from '../../../../core/scenario/ground-truth.ts';
import type { World } from '../../../../core/sim/world.ts';
import { getCourseLesson } from '../index.ts';
import {
  countVotesReceived,
  chosenEntryText,
  listInFlightMessages,
  isLeaderWithBallot,
  jsonEqual,
  syncedVoteTexts,
  hasEventText,
  isNodeUp,
  nodeVoteText,
} from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonClaimCheck } from '../testing.ts';
import type { MultiPaxos } from '../../../../protocols/paxos/simulation/multi-paxos.ts';

const persistFirst = getCourseLesson('persist-first');

const promised = (w: World<MultiPaxos>, node: number): string => formatBallot(w.node(node).node.promised);
/** The types of the messages that are waiting for the node's disk sync. */
const heldAt = (w: World<MultiPaxos>, node: number): string[] => w.node(node).disk.held.flatMap((h) => h.sends.map((o) => o.message.type));
const unsynced = (w: World<MultiPaxos>, node: number): number => w.node(node).disk.rows.length - w.node(node).disk.durable;

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  open: {
    'Only a sync, which takes 8 ms here, makes it safe.': ({ world: w }) =>
      w.config.syncMicros === 8_000 && w.config.syncJitterPercent === 0,
    'n3 leads 1.n3.': ({ world: w }) => isLeaderWithBallot(w, 3, '1.n3') && w.node(2).node.leader === 3,
    'Now n1 starts an election with the higher ballot 2.n1.': ({ world: w }) =>
      w.node(1).node.role === 'candidate' && promised(w, 1) === '2.n1',
    'Three messages wait at its disk until it is: two Prepare, and n1’s Promise to itself.': ({ world: w }) =>
      jsonEqual(heldAt(w, 1).sort(), ['Prepare', 'Prepare', 'Promise']),
  },
  held: {
    'n1’s record is synced, and its Prepare has reached n2 and n3.': ({ world: w }) =>
      unsynced(w, 1) === 0 && listInFlightMessages(w, 'Prepare').length === 0,
    'Both promise 2.n1, and n3 stops leading.': ({ world: w }) =>
      [2, 3].every((n) => promised(w, n) === '2.n1') && w.node(3).node.role === 'follower',
    'n2 crashes now, and the crash takes the record that is not synced.': ({ world: w }) => unsynced(w, 2) === 1,
    'When n2 is back, may it vote as before?': 'reasoning',
  },
  forgotten: {
    'n2 is back.': ({ world: w }) => isNodeUp(w, 2),
    'It knows of its promise of 1.n3, which was synced, and of no later one.': ({ world: w }) => promised(w, 2) === '1.n3',
    'No Promise of 2.n1 has left it.': ({ world: w, records }) =>
      heldAt(w, 2).length === 0 &&
      !records
        .flatMap((r) => r.sent)
        .some((f) => f.from === 2 && f.message.type === 'Promise' && formatBallot(f.message.ballot) === '2.n1'),
    'n3’s promise is still being synced.': ({ world: w }) => unsynced(w, 3) === 1 && jsonEqual(heldAt(w, 3), ['Promise']),
    'With n1’s own, it will be enough: two of three are a quorum.': ({ world: w }) =>
      jsonEqual([...w.node(1).node.candidacy!.promises.keys()], [1]),
    'Suppose n2’s Promise had left before the sync, and n1 had counted it.': 'reasoning',
  },
  proposes: {
    'n1 leads 2.n1: n1 and n3 have promised it.': (at) =>
      isLeaderWithBallot(at.world, 1, '2.n1') &&
      hasEventText(at, /^n1 becomes the leader of ballot 2\.n1, with promises from a quorum \(n1 and n3\)/),
    'You have sent it x=1, and it proposes it in slot 1.': ({ world: w }) => nodeVoteText(w, 1, 1) === '2.n1 x=1',
    'The link from n1 to n2 is cut, so n3’s vote is needed.': ({ world: w }) => w.isCut(1, 2) && !w.isCut(2, 1),
    'n1’s Accept has left already, while its own vote in slot 1 is not yet synced.': ({ world: w }) =>
      listInFlightMessages(w, 'Accept').includes('n1>n3 1') && syncedVoteTexts(w, 1, 1).length === 0 && unsynced(w, 1) === 1,
    'Is it safe that n1’s Accept has left before its own vote is synced?': ({ world: w }) => unsynced(w, 1) === 1,
  },
  vote: {
    'n3 has voted for x=1 in slot 1.': ({ world: w }) =>
      nodeVoteText(w, 3, 1) === '2.n1 x=1' && unsynced(w, 3) === 1 && jsonEqual(heldAt(w, 3), ['Accepted']),
    'n1’s own vote has been synced meanwhile, and counts: one of the two that it needs.': ({ world: w }) =>
      jsonEqual(syncedVoteTexts(w, 1, 1), ['2.n1 x=1']) && countVotesReceived(w, 1, 1) === 1,
    'n2 has heard nothing of slot 1.': ({ world: w }) => nodeVoteText(w, 2, 1) === '',
    'n3 crashes now, and the crash takes its vote, which is not synced.': ({ world: w }) => unsynced(w, 3) === 1,
    'n3 restarts.': 'reasoning',
    'What becomes of x=1?': 'reasoning',
  },
  gone: {
    'n3 is back.': ({ world: w }) => isNodeUp(w, 3),
    'It has kept its promise of 2.n1, which was synced.': ({ world: w }) => promised(w, 3) === '2.n1',
    'Its vote in slot 1 was not synced, and is gone.': ({ world: w }) =>
      nodeVoteText(w, 3, 1) === '' && syncedVoteTexts(w, 3, 1).length === 0,
    'No Accepted had left, so n1 has counted one vote, its own, and has told you nothing.': ({ world: w }) =>
      countVotesReceived(w, 1, 1) === 1 && findChosenByQuorum(w, 1) === null && w.sessions.every((s) => s.state === 'waiting'),
    'Suppose n3’s Accepted had left before the sync: n1 counts two votes and answers “done”.': 'reasoning',
    'Then n3 forgets its vote, and n1 cannot be reached.': 'reasoning',
    'What do n2 and n3 find?': ({ world: w }) => nodeVoteText(w, 2, 1) === '' && nodeVoteText(w, 3, 1) === '',
  },
  done: {
    'n3 got the Accept again, voted, synced its vote, and only then sent its Accepted.': (at) =>
      hasEventText(at, /^n3 completes an fsync of 1 record\. It now sends Accepted for slot 1 to n1\./),
    'n1 counted the second vote, applied x=1 and answered you.': ({ world: w }) =>
      chosenEntryText(w, 1, 1) === 'x=1' &&
      findChosenByQuorum(w, 1) !== null &&
      w.node(1).node.appliedIndex === 1 &&
      w.sessions.every((s) => s.acknowledged === 1),
    'So your answer has two synced votes behind it, on n1 and n3.': ({ world: w }) =>
      jsonEqual(
        [1, 2, 3].filter((n) => syncedVoteTexts(w, n, 1).length > 0),
        [1, 3],
      ),
  },
};

describe('Persist before you speak', () => {
  persistFirst.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(persistFirst, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('each crash loses exactly the unsynced record, without tearing it', () => {
    const { records } = simulateToLessonStop(persistFirst, persistFirst.stops.length - 1);
    const crashes = records.flatMap((r) => r.worldNotes).filter((n) => n.kind === 'crashed');
    expect(crashes.map((c) => [c.node, c.lost.length, c.torn])).toEqual([
      [2, 1, false],
      [3, 1, false],
    ]);
  });

  it('both Prepares wait for the sync at the first stop', () => {
    const { world } = simulateToLessonStop(persistFirst, 0);
    expect([heldAt(world, 1).filter((t) => t === 'Prepare').length, unsynced(world, 1), listInFlightMessages(world, 'Prepare')]).toEqual([
      2,
      1,
      [],
    ]);
  });
});
