// Checks every statement in the lesson "Why clients retry" against the simulation.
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
  nodeKnowsSlotChosen,
  isLeaderWithBallot,
  jsonEqual,
  syncedVoteTexts,
  hasEventText,
  nodeVoteText,
} from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonStopState, type LessonClaimCheck } from '../testing.ts';
import type { MultiPaxos } from '../../../../../protocols/paxos/simulation/multi-paxos.ts';

const retries = getBuiltInLesson('retries');

const userSession = (w: World<MultiPaxos>) => w.sessions[0]!;
const versions = (w: World<MultiPaxos>): unknown[] => w.nodes.map((n) => n.node.machine.get('x')?.version);
const isN1Partitioned = (w: World<MultiPaxos>): boolean =>
  [2, 3].every((n) => w.isCut(1, n) && w.isCut(n, 1)) && !w.isCut(2, 3) && !w.isCut(3, 2);
const countSent = (at: LessonStopState, type: string): number =>
  at.records.flatMap((r) => r.sent).filter((f) => f.message.type === type && f.from !== f.to).length;
const switches = (at: LessonStopState): readonly string[] => at.runner.header.config.switches;

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  open: {
    'You sent x=1 to n2.': (at) => hasEventText(at, /^You send x=1 to n2 \(you#1\)\.$/),
    'n2 is not the leader.': ({ world: w }) => w.node(2).node.role === 'follower',
    'It redirected you to n1, the leader with ballot 1.n1.': (at) =>
      isLeaderWithBallot(at.world, 1, '1.n1') &&
      countSent(at, 'Accept') === 0 &&
      hasEventText(at, /^n2 is not the leader and has redirected you to n1/),
    'The same request is now in flight to n1, still with the ID you#1.': ({ world: w }) =>
      jsonEqual(listInFlightMessages(w, 'Request').length, 1) && userSession(w).sequence === 1 && userSession(w).to === 1,
    'Why did n2 not propose x=1 itself?': 'reasoning',
  },
  unknown: {
    'n1 has proposed x=1 in slot 1.': ({ world: w }) => nodeVoteText(w, 1, 1) === '1.n1 x=1',
    'n1 and n2 have fsynced their votes, so x=1 is chosen.': (at) =>
      hasEventText(at, /^n1’s Accept \(1, 1\.n1, x=1\) to n3 is lost, because the link is down/) &&
      [1, 2].every((n) => jsonEqual(syncedVoteTexts(at.world, n, 1), ['1.n1 x=1'])) &&
      findChosenOnDisks(at.world, 1) !== null,
    'No node knows this yet, because n2’s Accepted is still in flight to n1.': ({ world: w }) =>
      jsonEqual(listInFlightMessages(w, 'Accepted'), ['n2>n1 1']) && !everyNode(w, (n) => nodeKnowsSlotChosen(w, n, 1)),
    'Next, that message will be lost, and a partition will separate n1 from n2 and n3.': 'reasoning',
    'You wait for 250 ms and get no reply.': ({ world: w }) => w.config.clientTimeoutMicros === 250_000,
    'What can you conclude about x=1?': 'reasoning',
  },
  two: {
    'n3 is the leader with ballot 2.n3, promised by n2 and n3.': (at) =>
      isLeaderWithBallot(at.world, 3, '2.n3') &&
      hasEventText(at, /^n3 becomes the leader of ballot 2\.n3, with promises from a quorum \(n2 and n3\)/),
    'n2 reported its vote, so n3 proposes x=1 again in slot 1.': (at) =>
      nodeVoteText(at.world, 3, 1) === '2.n3 x=1' &&
      at.eventTexts.at(-1)!.endsWith('It adopts x=1 in slot 1, because that vote has the highest reported ballot (1.n1, from n2).'),
    'n1 is unaware of this and keeps resending its Accept for slot 1 into the partition.': (at) =>
      isN1Partitioned(at.world) &&
      isLeaderWithBallot(at.world, 1, '1.n1') &&
      at.eventTexts.filter((t) => /^n1 resends its Accept for slot 1 /.test(t)).length > 1,
  },
  again: {
    'After 250 ms without a reply, you resent you#1 to n3.': (at) =>
      hasEventText(at, /^You time out without knowing whether x=1 took effect\. The request \(you#1\) is retried at n3\.$/),
    'n3 has not applied slot 1 yet, so it did not detect the duplicate and proposed x=1 in slot 2.': ({ world: w }) =>
      everyNode(w, (n) => !nodeKnowsSlotChosen(w, n, 1)) && nodeVoteText(w, 3, 2) === '2.n3 x=1',
    'The same request is now in slots 1 and 2, both with ballot 2.n3.': ({ world: w }) => nodeVoteText(w, 3, 1) === '2.n3 x=1',
    'How many times will x=1 take effect?': 'reasoning',
  },
  once: {
    'Applying slot 1 stored your sequence number and the result in the session table.': (at) =>
      hasEventText(at, /^n3 now knows that x=1 is chosen in slot 1, .* It applies x=1 \(slot 1\) and replies to you\.$/) &&
      hasEventText(at, /^You receive the reply to you#1 after .* x=1 is done, version 1\.$/),
    'Slot 2 was detected as a duplicate and skipped, so x is at version 1 on every node.': (at) =>
      everyNode(at.world, (n) => chosenEntryText(at.world, n, 1) === 'x=1' && chosenEntryText(at.world, n, 2) === 'x=1') &&
      jsonEqual(appliedIndexes(at.world, 1, 2, 3), [2, 2, 2]) &&
      jsonEqual(versions(at.world), [1, 1, 1]) &&
      hasEventText(
        at,
        /^n3 now knows that x=1 is chosen in slot 2, .* the session table supplies the result and nothing is executed again\.$/,
      ),
    'n1’s Accept was rejected, and n1 stepped down.': (at) =>
      at.eventTexts.filter((t) => /^n[23] rejects n1’s Accept for slot 1, because ballot 1\.n1 is lower than .* \(2\.n3\)\.$/.test(t))
        .length === 2 &&
      hasEventText(at, /^n1 steps down as the leader of ballot 1\.n1, because it has seen a higher ballot \(2\.n3/) &&
      hasEventText(at, /^n1 learns from n3 that slots 1 and 2 are chosen\. It applies slots 1 and 2 and replies to you\./),
  },
  broken: {
    'n3 is the leader with ballot 2.n3 and has proposed x=1 in slot 1.': (at) =>
      isLeaderWithBallot(at.world, 3, '2.n3') && nodeVoteText(at.world, 3, 1) === '2.n3 x=1' && jsonEqual(switches(at), ['no-dedup']),
    'Your retry of you#1 is in flight to n3 and will get slot 2.': ({ world: w }) =>
      userSession(w).attempt === 2 && userSession(w).to === 3 && listInFlightMessages(w, 'Request').length === 1,
    'What will happen when n3 applies slot 2?': 'reasoning',
  },
  twice: {
    'Slot 1 applied you#1, and you received the reply.': ({ world: w, runner }) =>
      userSession(w).acknowledged === 1 && runner.violation?.facts[0] === 'you#1 was executed in slot 1 (version 1).',
    'Then n3 applied the same request again in slot 2, which raised x to version 2.': ({ world: w, runner }) =>
      jsonEqual(versions(w)[2], 2) && runner.violation?.facts[1] === 'n3 executes you#1 in slot 2 (version 2).',
    'Writing x=1 twice still leaves x at 1.': 'reasoning',
  },
  forgetful: {
    'x=1 took effect in slot 1, and the reply was lost.': (at) =>
      jsonEqual(switches(at), ['forget-sessions']) &&
      jsonEqual(appliedIndexes(at.world, 1, 2, 3), [1, 1, 1]) &&
      jsonEqual(versions(at.world), [1, 1, 1]) &&
      userSession(at.world).acknowledged === 0 &&
      hasEventText(at, /^n1’s Reply \(you#1\) to you is dropped manually/) &&
      at.eventTexts.filter((t) => /^n[123] truncates its log up to slot 1 .*, because its checkpoint is durable/.test(t)).length === 3,
    'You have now resent you#1 to n2.': ({ world: w }) =>
      w.config.clientTimeoutMicros === 300_000 && userSession(w).attempt === 2 && userSession(w).to === 2,
  },
  forgotten: {
    'n2 has applied x=1 in slot 2, so you#1 took effect twice and x is at version 2.': ({ world: w, runner }) =>
      isLeaderWithBallot(w, 2, '2.n2') &&
      chosenEntryText(w, 2, 2) === 'x=1' &&
      jsonEqual(versions(w)[1], 2) &&
      runner.violation?.invariant === 'I8',
  },
};

describe('Why clients retry', () => {
  retries.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(retries, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('the run without the session table has the same events up to the retry', () => {
    const [correct, broken] = ['again', 'broken'].map((id) =>
      simulateToLessonStop(
        retries,
        retries.stops.findIndex((s) => s.id === id),
      ),
    );
    expect(broken!.eventTexts).toEqual(correct!.eventTexts.slice(0, broken!.eventTexts.length));
  });
});
