// Checks every statement in the lesson "Persist before replying" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { formatBallot } from '../../../../../consensus/ballot.ts';
import { findChosenOnDisks } from '../../../../../protocols/paxos/simulation/disk-votes-testing.ts';
import type { World } from '../../../../../core/sim/world.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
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
import type { MultiPaxos } from '../../../../../protocols/paxos/simulation/multi-paxos.ts';

const persistFirst = getBuiltInLesson('persist-first');

const promised = (w: World<MultiPaxos>, node: number): string => formatBallot(w.node(node).node.promised);
/** The types of the messages that are waiting for the node's disk sync. */
const heldAt = (w: World<MultiPaxos>, node: number): string[] => w.node(node).disk.held.flatMap((h) => h.sends.map((o) => o.message.type));
const unsynced = (w: World<MultiPaxos>, node: number): number => w.node(node).disk.rows.length - w.node(node).disk.durable;

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  open: {
    'It is durable only after an fsync, which flushes the cache and takes 8 ms here.': ({ world: w }) =>
      w.config.syncMicros === 8_000 && w.config.syncJitterPercent === 0,
    'n3 is the leader with ballot 1.n3.': ({ world: w }) => isLeaderWithBallot(w, 3, '1.n3') && w.node(2).node.leader === 3,
    'Now n1 starts an election with the higher ballot 2.n1.': ({ world: w }) =>
      w.node(1).node.role === 'candidate' && promised(w, 1) === '2.n1',
    'Three messages are waiting for that fsync: two Prepare messages and n1’s Promise to itself.': ({ world: w }) =>
      jsonEqual(heldAt(w, 1).sort(), ['Prepare', 'Prepare', 'Promise']),
  },
  held: {
    'n1’s record is now durable, and its Prepare has reached n2 and n3.': ({ world: w }) =>
      unsynced(w, 1) === 0 && listInFlightMessages(w, 'Prepare').length === 0,
    'Both promise 2.n1, and n3 steps down.': ({ world: w }) =>
      [2, 3].every((n) => promised(w, n) === '2.n1') && w.node(3).node.role === 'follower',
    'n2 crashes now and loses the record that was not yet fsynced.': ({ world: w }) => unsynced(w, 2) === 1,
    'May n2 vote after it restarts?': 'reasoning',
  },
  forgotten: {
    'n2 has restarted.': ({ world: w }) => isNodeUp(w, 2),
    'It remembers only its fsynced promise for 1.n3.': ({ world: w }) => promised(w, 2) === '1.n3',
    'It never sent a Promise for 2.n1.': ({ world: w, records }) =>
      heldAt(w, 2).length === 0 &&
      !records
        .flatMap((r) => r.sent)
        .some((f) => f.from === 2 && f.message.type === 'Promise' && formatBallot(f.message.ballot) === '2.n1'),
    'n3’s fsync is still in progress.': ({ world: w }) => unsynced(w, 3) === 1 && jsonEqual(heldAt(w, 3), ['Promise']),
    'Its promise and n1’s own will form a quorum of two.': ({ world: w }) => jsonEqual([...w.node(1).node.candidacy!.promises.keys()], [1]),
    'Suppose n2 had sent its Promise before the fsync, and n1 had counted it.': 'reasoning',
  },
  proposes: {
    'n1 is the leader with ballot 2.n1, promised by n1 and n3.': (at) =>
      isLeaderWithBallot(at.world, 1, '2.n1') &&
      hasEventText(at, /^n1 becomes the leader of ballot 2\.n1, with promises from a quorum \(n1 and n3\)/),
    'It proposes your command x=1 in slot 1.': ({ world: w }) => nodeVoteText(w, 1, 1) === '2.n1 x=1',
    'The link from n1 to n2 is down, so n3’s vote is needed.': ({ world: w }) => w.isCut(1, 2) && !w.isCut(2, 1),
    'n1 has already sent its Accept, although its own vote in slot 1 is not yet fsynced.': ({ world: w }) =>
      listInFlightMessages(w, 'Accept').includes('n1>n3 1') && syncedVoteTexts(w, 1, 1).length === 0 && unsynced(w, 1) === 1,
    'Is it safe that n1 sent Accept before its own vote was fsynced?': ({ world: w }) => unsynced(w, 1) === 1,
  },
  vote: {
    'n3 has voted for x=1 in slot 1.': ({ world: w }) =>
      nodeVoteText(w, 3, 1) === '2.n1 x=1' && unsynced(w, 3) === 1 && jsonEqual(heldAt(w, 3), ['Accepted']),
    'n1’s own vote is now durable and counts as one of the two that it needs.': ({ world: w }) =>
      jsonEqual(syncedVoteTexts(w, 1, 1), ['2.n1 x=1']) && countVotesReceived(w, 1, 1) === 1,
    'n2 has received no message about slot 1.': ({ world: w }) => nodeVoteText(w, 2, 1) === '',
    'n3 crashes now and loses the vote that was not yet fsynced.': ({ world: w }) => unsynced(w, 3) === 1,
    'Then n3 restarts.': 'reasoning',
    'What happens to x=1?': 'reasoning',
  },
  gone: {
    'n3 has restarted.': ({ world: w }) => isNodeUp(w, 3),
    'It still has its fsynced promise for 2.n1.': ({ world: w }) => promised(w, 3) === '2.n1',
    'Its vote in slot 1 was not fsynced and is gone.': ({ world: w }) =>
      nodeVoteText(w, 3, 1) === '' && syncedVoteTexts(w, 3, 1).length === 0,
    'n3 never sent Accepted, so n1 has counted only its own vote and has not replied to you.': ({ world: w }) =>
      countVotesReceived(w, 1, 1) === 1 && findChosenOnDisks(w, 1) === null && w.sessions.every((s) => s.state === 'waiting'),
    'Suppose n3 had sent Accepted before the fsync, and n1 had acknowledged x=1.': 'reasoning',
    'Then n3 loses its vote, and n1 becomes unreachable.': 'reasoning',
    'What do n2 and n3 find?': ({ world: w }) => nodeVoteText(w, 2, 1) === '' && nodeVoteText(w, 3, 1) === '',
  },
  done: {
    'n3 received the Accept again, voted, fsynced the vote and only then sent Accepted.': (at) =>
      hasEventText(at, /^n3 completes an fsync of 1 record\. It now sends Accepted for slot 1 to n1\./),
    'n1 counted the second vote, applied x=1 and replied to you.': ({ world: w }) =>
      chosenEntryText(w, 1, 1) === 'x=1' &&
      findChosenOnDisks(w, 1) !== null &&
      w.node(1).node.appliedIndex === 1 &&
      w.sessions.every((s) => s.acknowledged === 1),
    'Your reply is backed by fsynced votes on n1 and n3.': ({ world: w }) =>
      jsonEqual(
        [1, 2, 3].filter((n) => syncedVoteTexts(w, n, 1).length > 0),
        [1, 3],
      ),
  },
};

describe('Persist before replying', () => {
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
