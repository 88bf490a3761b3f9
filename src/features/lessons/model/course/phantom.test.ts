// Checks every statement in the lesson "The phantom write" against the simulation.
import { describe, expect, it } from 'vitest';
import { findChosenByQuorum } from '../../../../core/scenario/ground-truth.ts';
import type { World } from '../../../../core/sim/world.ts';
import { getCourseLesson } from '../index.ts';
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
import type { MultiPaxos } from '../../../../protocols/paxos/simulation/multi-paxos.ts';

const phantom = getCourseLesson('phantom');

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
    'n1 leads 1.n1.': ({ world: w }) => isLeaderWithBallot(w, 1, '1.n1') && [2, 3, 4, 5].every((n) => w.node(n).node.leader === 1),
    'Your command x=7 is on its way to n1.': ({ world: w }) => jsonEqual(listInFlightMessages(w, 'Request').length, 1) && isN1Isolated(w),
    'When n1 answers “done”, on how many of the five disks will x=7 be safe?': 'reasoning',
  },
  stopped: {
    'n1 proposed x=7 in slot 1 and answered at once.': ({ world: w, records, runner }) =>
      nodeVoteText(w, 1, 1) === '1.n1 x=7' &&
      records.at(-1)!.sent.some((f) => f.message.type === 'Reply') &&
      everyNode(w, (n) => syncedVoteTexts(w, n, 1).length === 0) &&
      listInFlightMessages(w, 'Accept').length === 4 &&
      isN1Isolated(w) &&
      runner.violation?.invariant === 'I9' &&
      findChosenByQuorum(w, 1) === null,
  },
  told: {
    'You have your answer, 20 ms after you asked: x=7 is done, version 1.': (at) =>
      at.eventTexts.at(-1) === 'You receive the reply to you#1 after 20 ms: x=7 is done, version 1.',
    'n1’s own vote has been synced meanwhile.': (at) =>
      jsonEqual(syncedVoteTexts(at.world, 1, 1), ['1.n1 x=7']) &&
      at.eventTexts.filter((t) => /^n1’s Accept \(1, 1\.n1, x=7\) to n[2-5] is lost/.test(t)).length === 4,
    'One disk of five holds a vote for x=7.': ({ world: w }) => noVotes(w, 2, 3, 4, 5) && findChosenByQuorum(w, 1) === null,
    'n1 crashes now, and the links work again.': 'reasoning',
    'What will the next leader find of x=7?': ({ world: w }) => noVotes(w, 2, 3, 4, 5),
  },
  elected: {
    'n1 is down.': ({ world: w }) => !isNodeUp(w, 1) && isFullyConnected(w),
    'n2 heard no leader for a whole time-out, started an election, and leads 2.n2: n2, n3 and n4 have promised it.': (at) =>
      n2Leads(at) && hasEventText(at, /^n2 starts an election with ballot 2\.n2, because it has not heard from a leader/),
    'So n2 has nothing to propose again, and slot 1 is free for whatever comes next.': ({ world: w }) =>
      w.node(2).node.leadership!.reported.size === 0 && noVotes(w, 2, 3, 4, 5),
  },
  read: {
    'You asked n2 for x.': (at) => hasEventText(at, /^n2 records its commit index \(0\) for your read of x, and asks a quorum/),
    'The first one was wrong: x=7 is a phantom write.': (at) =>
      at.eventTexts.at(-1) === 'You receive the reply to you#2 after 40 ms: x is absent.',
    'n1’s disk still holds its vote for x=7 in slot 1.': ({ world: w }) =>
      jsonEqual(syncedVoteTexts(w, 1, 1), ['1.n1 x=7']) && noVotes(w, 2, 3, 4, 5),
    'Now you send y=1 to n2, and n1 comes back with its vote for x=7 in slot 1.': 'reasoning',
    'What will slot 1 hold?': 'reasoning',
  },
  back: {
    'n1 is back, and has applied what is chosen in slot 1: y=1.': ({ world: w }) =>
      isNodeUp(w, 1) &&
      jsonEqual(appliedIndexes(w, 1, 2, 3, 4, 5), [1, 1, 1, 1, 1]) &&
      everyNode(w, (n) => chosenEntryText(w, n, 1) === 'y=1'),
    'Its old vote for x=7 counts for nothing any more.': ({ world: w }) => nodeVoteText(w, 1, 1) === '2.n2 y=1',
    'It could have gone otherwise: if n2 had counted a promise of n1, it would have had to propose x=7.': 'reasoning',
    'Now the same story with rule D5 on: n1 is cut off and has proposed x=7.': 'reasoning',
  },
  right: {
    'n1 has proposed x=7 in slot 1.': ({ world: w, runner }) =>
      nodeVoteText(w, 1, 1) === '1.n1 x=7' && isN1Isolated(w) && jsonEqual(runner.header.config.switches, []),
    'n1 crashes now, as before, and you never hear from it.': ({ world: w }) =>
      jsonEqual(syncedVoteTexts(w, 1, 1), ['1.n1 x=7']) &&
      jsonEqual(
        w.sessions.map((s) => [s.state, s.acknowledged]),
        [['waiting', 0]],
      ),
  },
  retry: {
    'n1 is down, and n2 leads 2.n2.': (at) => !isNodeUp(at.world, 1) && n2Leads(at),
    'For 400 ms you had no answer: the outcome of x=7 is unknown.': ({ world: w }) =>
      w.config.clientTimeoutMicros === 400_000 &&
      jsonEqual(
        w.sessions.map((s) => [s.state, s.sequence]),
        [['unknown', 1]],
      ),
    'So the same request goes out again, to n2: your session, and number 1 in it, printed you#1.': (at) =>
      at.eventTexts.at(-1) === 'You time out without knowing whether x=7 took effect. The request (you#1) is retried at n2.',
    'Meanwhile n1 comes back, with its vote for x=7 from your first attempt.': ({ world: w }) =>
      jsonEqual(syncedVoteTexts(w, 1, 1), ['1.n1 x=7']),
    'How often will x=7 take effect?': 'reasoning',
  },
  done: {
    'n2 proposed x=7 in slot 1 under 2.n2, and answered you when a quorum had synced its votes.': (at) =>
      hasEventText(at, /^n2 proposes x=7 in slot 1 \(ballot 2\.n2/) &&
      hasEventText(at, /^n2 now knows that x=7 is chosen in slot 1, .* It applies x=7 \(slot 1\) and replies to you\.$/) &&
      findChosenByQuorum(at.world, 1) !== null,
    'Without failures the rule costs 21 ms here, a round trip between the nodes and a sync.': (at) =>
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
