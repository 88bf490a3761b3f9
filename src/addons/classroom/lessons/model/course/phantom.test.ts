// Checks every statement in the lesson "The phantom write" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { findChosenOnDisks } from '../../../../../protocols/paxos/simulation/disk-votes-testing.ts';
import type { World } from '../../../../../core/sim/world.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
import {
  everyNode,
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
import type { MultiPaxos } from '../../../../../protocols/paxos/simulation/multi-paxos.ts';

const phantom = getBuiltInLesson('phantom');

const timeOf = (at: LessonStopState, pattern: RegExp): number => at.records[at.eventTexts.findIndex((t) => pattern.test(t))]!.at;
const isN1Isolated = (w: World<MultiPaxos>): boolean => [2, 3, 4, 5].every((n) => w.isCut(1, n) && w.isCut(n, 1));
const isFullyConnected = (w: World<MultiPaxos>): boolean => everyNode(w, (a) => everyNode(w, (b) => !w.isCut(a, b)));
const noVotes = (w: World<MultiPaxos>, ...nodes: number[]): boolean =>
  nodes.every((n) => nodeVoteText(w, n, 1) === '' && syncedVoteTexts(w, n, 1).length === 0);
const n2Leads = (at: LessonStopState): boolean =>
  isLeaderWithBallot(at.world, 2, '2.n2') &&
  at.eventTexts.includes('n2 becomes the leader of ballot 2.n2, with promises from a quorum (n2, n3 and n4).');

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  open: {
    'n1 is the leader with ballot 1.n1.': ({ world: w }) =>
      isLeaderWithBallot(w, 1, '1.n1') && [2, 3, 4, 5].every((n) => w.node(n).node.leader === 1),
    'Your command x=7 is in flight to n1.': ({ world: w }) => jsonEqual(listInFlightMessages(w, 'Request').length, 1) && isN1Isolated(w),
    'When n1 replies “done”, on how many of the five disks will x=7 be durable?': 'reasoning',
  },
  stopped: {
    'n1 proposed x=7 in slot 1 and replied immediately.': ({ world: w, records, runner }) =>
      nodeVoteText(w, 1, 1) === '1.n1 x=7' &&
      records.at(-1)!.sent.some((f) => f.message.type === 'Reply') &&
      everyNode(w, (n) => syncedVoteTexts(w, n, 1).length === 0) &&
      listInFlightMessages(w, 'Accept').length === 4 &&
      isN1Isolated(w) &&
      runner.violation?.invariant === 'I9' &&
      findChosenOnDisks(w, 1) === null,
  },
  told: {
    'After 20 ms you have a reply, which says that x=7 was written as version 1.': (at) =>
      at.eventTexts.at(-1) === 'You receive the reply to you#1 after 20 ms: x=7 is done, version 1.',
    'n1 has fsynced its own vote in the meantime.': (at) =>
      jsonEqual(syncedVoteTexts(at.world, 1, 1), ['1.n1 x=7']) &&
      at.eventTexts.filter((t) => /^n1’s Accept \(1, 1\.n1, x=7\) to n[2-5] is lost/.test(t)).length === 4,
    'Its four Accept messages were lost, so only one of the five disks has a vote for x=7.': ({ world: w }) =>
      noVotes(w, 2, 3, 4, 5) && findChosenOnDisks(w, 1) === null,
    'Now n1 crashes and the partition heals.': 'reasoning',
    'What will the next leader learn about x=7?': ({ world: w }) => noVotes(w, 2, 3, 4, 5),
  },
  elected: {
    'n1 has crashed.': ({ world: w }) => !isNodeUp(w, 1) && isFullyConnected(w),
    'n2 timed out, started an election, and is now the leader with ballot 2.n2, promised by n2, n3 and n4.': (at) =>
      n2Leads(at) && hasEventText(at, /^n2 starts an election with ballot 2\.n2, because it has not heard from a leader/),
    'No promise reported a vote, so n2 has no entry to propose again and slot 1 is free.': ({ world: w }) =>
      w.node(2).node.leadership!.reported.size === 0 && noVotes(w, 2, 3, 4, 5),
  },
  read: {
    'You asked n2 for x.': (at) => hasEventText(at, /^n2 records its commit index \(0\) for your read of x, and asks a quorum/),
    'x=7 is a phantom write: it was acknowledged, but no client can read it.': (at) =>
      at.eventTexts.at(-1) === 'You receive the reply to you#2 after 40 ms: x is absent.',
    'n1’s disk still holds its vote for x=7 in slot 1.': ({ world: w }) =>
      jsonEqual(syncedVoteTexts(w, 1, 1), ['1.n1 x=7']) && noVotes(w, 2, 3, 4, 5),
    'Now you send y=1 to n2, and n1 restarts with its vote for x=7 in slot 1.': 'reasoning',
    'What will slot 1 hold?': 'reasoning',
  },
  back: {
    'n1 has restarted and applied y=1, the entry chosen in slot 1.': ({ world: w }) =>
      isNodeUp(w, 1) &&
      jsonEqual(appliedIndexes(w, 1, 2, 3, 4, 5), [1, 1, 1, 1, 1]) &&
      everyNode(w, (n) => chosenEntryText(w, n, 1) === 'y=1'),
    'Its old vote for x=7 no longer matters.': ({ world: w }) => nodeVoteText(w, 1, 1) === '2.n2 y=1',
    'If n1’s promise had been part of n2’s quorum, n2 would have had to propose x=7.': 'reasoning',
    'Now the same failure is replayed with the correct protocol, so n1 is partitioned and has proposed x=7.': 'reasoning',
    'What will n1 tell you?': 'reasoning',
  },
  right: {
    'n1 has proposed x=7 in slot 1.': ({ world: w, runner }) =>
      nodeVoteText(w, 1, 1) === '1.n1 x=7' && isN1Isolated(w) && jsonEqual(runner.header.config.switches, []),
    'Suppose n1 crashes before you get any reply.': ({ world: w }) =>
      jsonEqual(syncedVoteTexts(w, 1, 1), ['1.n1 x=7']) &&
      jsonEqual(
        w.sessions.map((s) => [s.state, s.acknowledged]),
        [['waiting', 0]],
      ),
  },
  retry: {
    'n1 has crashed, and n2 is the leader with ballot 2.n2.': (at) => !isNodeUp(at.world, 1) && n2Leads(at),
    'You have had no reply for 400 ms, so the outcome of x=7 is unknown.': ({ world: w }) =>
      w.config.clientTimeoutMicros === 400_000 &&
      jsonEqual(
        w.sessions.map((s) => [s.state, s.sequence]),
        [['unknown', 1]],
      ),
    'You resend the request to n2 with the same ID, you#1, which stands for your session and sequence number 1.': (at) =>
      at.eventTexts.at(-1) === 'You time out without knowing whether x=7 took effect. The request (you#1) is retried at n2.',
    'Meanwhile n1 restarts with its old vote for x=7.': ({ world: w }) => jsonEqual(syncedVoteTexts(w, 1, 1), ['1.n1 x=7']),
    'How many times will x=7 take effect?': 'reasoning',
  },
  done: {
    'n2 proposed x=7 in slot 1 with ballot 2.n2, and replied after a quorum had fsynced its votes.': (at) =>
      hasEventText(at, /^n2 proposes x=7 in slot 1 \(ballot 2\.n2/) &&
      hasEventText(at, /^n2 now knows that x=7 is chosen in slot 1, .* It applies x=7 \(slot 1\) and replies to you\.$/) &&
      findChosenOnDisks(at.world, 1) !== null,
    'Without failures, waiting for the quorum costs 21 ms here, which is one round trip between nodes plus one fsync.': (at) =>
      hasEventText(at, /^You receive the reply to you#1 after 441 ms: x=7 is done, version 1\.$/) &&
      timeOf(at, /^n2 now knows that x=7 is chosen/) - timeOf(at, /^n2 proposes x=7/) === 21_000 &&
      at.world.config.delayMicros === 10_000 &&
      at.world.config.syncMicros === 1_000 &&
      jsonEqual(appliedIndexes(at.world, 1, 2, 3, 4, 5), [1, 1, 1, 1, 1]) &&
      everyNode(at.world, (n) => chosenEntryText(at.world, n, 1) === 'x=7'),
  },
};

describe('The phantom write', () => {
  phantom.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(phantom, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('the two runs have the same events up to the proposal', () => {
    const [broken, correct] = [phantom.stops.findIndex((s) => s.id === 'open'), phantom.stops.findIndex((s) => s.id === 'right')].map((i) =>
      simulateToLessonStop(phantom, i),
    );
    expect(correct!.eventTexts.slice(0, broken!.eventTexts.length)).toEqual(broken!.eventTexts);
  });
});
