// Checks every statement in the lesson "Who may lead" against the simulation.
import { describe, expect, it } from 'vitest';
import { formatBallot } from '../../../../protocols/common/ballot.ts';
import type { MessageType } from '../../../../protocols/paxos/algorithm/messages.ts';
import { stepPaxosNode } from '../../../../protocols/paxos/algorithm/step.ts';
import { findChosenByQuorum } from '../../../../core/scenario/ground-truth.ts';
import type { World } from '../../../../core/sim/world.ts';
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
  isNodeUp,
  nodeVoteText,
} from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonStopState, type LessonClaimCheck } from '../testing.ts';

const elections = getCourseLesson('elections');
import { getCourseLesson } from '../index.ts';
import type { MultiPaxos } from '../../../../protocols/paxos/simulation/multi-paxos.ts';

const promised = (w: World<MultiPaxos>, node: number): string => formatBallot(w.node(node).node.promised);
const timeOf = (at: LessonStopState, pattern: RegExp): number => at.records[at.eventTexts.findIndex((t) => pattern.test(t))]!.at;
const countSent = (at: LessonStopState, type: MessageType, from: number, since = 0): number =>
  at.records.flatMap((r) => r.sent).filter((f) => f.message.type === type && f.from === from && f.to !== from && f.sentAt >= since).length;
/** The nodes that have synced the given vote in the slot. */
const votersIn = (w: World<MultiPaxos>, slot: number, text: string): number[] =>
  w.nodes.map((n) => n.id).filter((n) => syncedVoteTexts(w, n, slot).includes(text));

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  open: {
    'n1 led 1.n1, and is down.': (at) => !isNodeUp(at.world, 1) && hasEventText(at, /^n1 becomes the leader of ballot 1\.n1,/),
    'Before, x=2 was chosen in slot 2 by the votes of n1, n4 and n5, and you were told “done”.': (at) =>
      jsonEqual(votersIn(at.world, 2, '1.n1 x=2'), [1, 4, 5]) &&
      findChosenByQuorum(at.world, 2) !== null &&
      hasEventText(at, /: x=2 is done/),
    'n2 and n3 know nothing of slot 2.': ({ world: w }) =>
      [2, 3].every((n) => nodeVoteText(w, n, 2) === '' && !nodeKnowsSlotChosen(w, n, 2)),
    'Each node draws its own time-out at random, from 200 to 400 ms.': ({ world: w }) =>
      w.config.electionTimeoutMicros === 200_000 && [2, 3, 4, 5].every((n) => isNodeUp(w, n) && w.node(n).node.role === 'follower'),
    'Suppose they all waited exactly 200 ms.': 'reasoning',
  },
  two: {
    'n2’s time was over first: it starts an election with 2.n2, one round above the highest ballot that it has met.': (at) =>
      hasEventText(at, /^n2 starts an election with ballot 2\.n2, because it has not heard from a leader/) &&
      at.world.node(2).node.role === 'candidate',
    'Only 3.6 ms later n5’s was over.': (at) =>
      timeOf(at, /^n5 starts an election with ballot 2\.n5, because it has not heard from a leader/) -
        timeOf(at, /^n2 starts an election/) ===
      3_585,
    'n2’s Prepare had not arrived yet, so n5 starts an election with 2.n5.': ({ world: w }) =>
      listInFlightMessages(w, 'Prepare').includes('n2>n5') && promised(w, 5) === '2.n5',
    'n1 is down.': ({ world: w }) =>
      !isNodeUp(w, 1) &&
      jsonEqual(listInFlightMessages(w, 'Prepare').sort(), ['n2>n1', 'n2>n3', 'n2>n4', 'n2>n5', 'n5>n1', 'n5>n2', 'n5>n3', 'n5>n4']),
    'n3 and n4 will get the Prepare of 2.n2 first, then that of 2.n5.': ({ world: w }) =>
      [3, 4].every((to) => {
        const [first, second] = w.flights().filter((f) => f.message.type === 'Prepare' && f.to === to);
        return first!.from === 2 && second!.from === 5 && first!.endsAt < second!.endsAt;
      }),
  },
  higher: {
    'n3 and n4 promised 2.n2, and then 2.n5.': (at) =>
      [3, 4].every(
        (n) =>
          hasEventText(at, new RegExp(`^n${n} promises ballot 2\\.n2`)) &&
          hasEventText(at, new RegExp(`^n${n} promises ballot 2\\.n5, .*last promise \\(2\\.n2`)),
      ),
    'n2 met 2.n5, and promised it too.': (at) =>
      hasEventText(
        at,
        /^n2 promises ballot 2\.n5.* It abandons its election with ballot 2\.n2, because it has seen a higher ballot \(2\.n5/,
      ),
    'Three promises of 2.n5 are on their way to n5.': ({ world: w }) =>
      jsonEqual(listInFlightMessages(w, 'Promise').sort(), ['n2>n5', 'n3>n2', 'n3>n5', 'n4>n2', 'n4>n5']) &&
      w.node(2).node.candidacy === null,

    'n2 now backs off: it waits for a random time, drawn from a longer range after each failure in a row.': ({ world: w }) =>
      w.node(2).node.attempts === 1 && w.config.electionTimeoutMicros === 200_000,
    'To see what the wait is for, take it away: n2 starts another election at once, with 3.n2.': 'reasoning',
    'What becomes of n5?': 'reasoning',
  },
  'for-nothing': {
    'n5 had its quorum and led 2.n5.': (at) =>
      hasEventText(at, /^n5 becomes the leader of ballot 2\.n5, with promises from a quorum \(n2, n3 and n5\)\./),
    'A vote for x=2 had been reported in slot 2, so it proposed x=2 there again.': (at) => hasEventText(at, /It adopts x=2 in slot 2/),
    'A millisecond later n2’s Prepare of 3.n2 arrived, and n5 stopped leading.': (at) =>
      timeOf(at, /^n5 .*steps down as the leader of ballot 2\.n5, because it has seen a higher ballot \(3\.n2/) -
        timeOf(at, /^n5 becomes the leader of ballot 2\.n5/) ===
      1_000,
    'n2, n3 and n4 have promised 3.n2 too, and refused n5’s Accept in slot 2.': (at) =>
      [2, 3, 4].every(
        (n) =>
          promised(at.world, n) === '3.n2' &&
          hasEventText(at, new RegExp(`^n${n} rejects n5’s Accept for slot 2, .*last promise \\(3\\.n2`)),
      ),
    'n5 can do the same to n2 now, then n2 to n5, and so on without end.': 'reasoning',
  },
  duelling: {
    'n2 led 3.n2 until n5’s Prepare of 4.n5 arrived.': (at) =>
      hasEventText(
        at,
        /^n2 becomes the leader of ballot 3\.n2, .*It adopts x=2 in slot 2, because that vote has the highest reported ballot \(1\.n1, from n4\)\./,
      ) &&
      jsonEqual(syncedVoteTexts(at.world, 2, 2), ['3.n2 x=2']) &&
      timeOf(at, /^n5 completes an fsync.*Prepare to n1, n2, n3 and n4/) < timeOf(at, /^n2 becomes the leader of ballot 3\.n2/) &&
      hasEventText(at, /^n2 .*steps down as the leader of ballot 3\.n2, because it has seen a higher ballot \(4\.n5/) &&
      [3, 4, 5].every((n) => hasEventText(at, new RegExp(`^n${n} rejects n2’s Accept for slot 2`))),
    'Two leaders, one for 1 ms and one for 9 ms, and nothing new is chosen: these are duelling candidates.': (at) => {
      const crash = at.eventTexts.findIndex((t) => t.startsWith('n1 crashes'));
      const notes = at.records.slice(crash).flatMap((r) => r.notes);
      const count = (kind: string): number => notes.filter((n) => n.kind === kind).length;
      return (
        jsonEqual([count('candidate'), count('lead'), count('chosen')], [4, 2, 0]) &&
        timeOf(at, /^n2 .*steps down/) - timeOf(at, /^n2 becomes the leader of ballot 3\.n2/) === 9_000
      );
    },
  },
  quiet: {
    'n5 leads 4.n5, and n2 follows it.': ({ world: w }) => isLeaderWithBallot(w, 5, '4.n5') && w.node(2).node.leader === 5,
    'A quorum has voted for x=2 in slot 2 again, as one had in 1.n1: every leader since had to propose it.': (at) =>
      at.eventTexts
        .at(-1)!
        .startsWith('n5 now knows that x=2 is chosen in slot 2, because n3’s vote completes a quorum of 3 in ballot 4.n5.') &&
      [2, 3, 5].every((n) => syncedVoteTexts(at.world, n, 2).includes('4.n5 x=2')) &&
      at.eventTexts.filter((t) => /becomes the leader of ballot \d\.n\d, .*It adopts x=2 in slot 2/.test(t)).length === 3 &&
      chosenEntryText(at.world, 5, 2) === 'x=2',
  },
  lazy: {
    'n1 has crashed.': ({ world: w }) => !isNodeUp(w, 1),
    'n2, n3, n4 and n5 have noticed, know no leader, and are silent: the next request starts Phase 1 wherever it arrives.': (at) =>
      at.world.config.election === 'lazy' &&
      [2, 3, 4, 5].every(
        (n) =>
          at.world.node(n).node.leader === 0 &&
          hasEventText(at, new RegExp(`^n${n} has not heard from n1 within its election timeout, and no longer considers it the leader`)),
      ),
    'As before, x=2 is chosen in slot 2, you were told “done”, and n2 and n3 know nothing of it.': (at) =>
      jsonEqual(votersIn(at.world, 2, '1.n1 x=2'), [1, 4, 5]) &&
      hasEventText(at, /: x=2 is done/) &&
      [2, 3].every((n) => nodeVoteText(at.world, n, 2) === ''),
    'You send y=3 to n3, whose log ends at slot 1.': ({ world: w }) => w.node(3).node.log.last() === 1,
    'What will become of it, and of x=2?': 'reasoning',
  },
  learned: {
    'Your request made n3 start an election with 2.n3.': (at) =>
      hasEventText(at, /^n3 starts an election with ballot 2\.n3, because it has a pending request and knows no leader/),
    'Its quorum is n2, n3 and n4.': (at) =>
      hasEventText(at, /^n3 becomes the leader of ballot 2\.n3, with promises from a quorum \(n2, n3 and n4\)/),
    'Only n4 had a vote in slot 2, and its promise reported it.': (at) =>
      hasEventText(
        at,
        /^n3 becomes the leader of ballot 2\.n3, with promises from a quorum \(n2, n3 and n4\)\. It adopts x=2 in slot 2, because that vote has the highest reported ballot \(1\.n1, from n4\)\./,
      ) && hasEventText(at, /^n2 promises ballot 2\.n3, .*It has no votes to report from slot 2 on/),
    'So n3 proposed x=2 in slot 2 and y=3 in slot 3.': (at) =>
      hasEventText(at, /^n3 becomes the leader of ballot 2\.n3, .*It proposes y=3 in slot 3/) &&
      jsonEqual(
        [2, 3].map((s) => chosenEntryText(at.world, 3, s)),
        ['x=2', 'y=3'],
      ) &&
      jsonEqual(appliedIndexes(at.world, 3), [3]),
    'A candidate’s log ends at slot 2, and the others have voted in slots 3 to 40.': 'reasoning',
    'y=3 took 64 ms where x=2 had taken 41 ms: the first command after a crash pays for Phase 1.': (at) =>
      hasEventText(at, /^You receive the reply to you#3 after 64 ms: y=3/) &&
      hasEventText(at, /^You receive the reply to you#2 after 41 ms: x=2/),
  },
};

describe('Who may lead', () => {
  elections.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(elections, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('sends no messages in lazy mode until a request arrives', () => {
    const at = simulateToLessonStop(
      elections,
      elections.stops.findIndex((s) => s.id === 'lazy'),
    );
    const answered = timeOf(at, /: x=2 is done/);
    expect(at.world.nextAt()).toBeNull();
    expect(at.records.filter((r) => r.at > answered).flatMap((r) => r.sent)).toEqual([]);
    expect([2, 3, 4, 5].map((n) => countSent(at, 'Prepare', n))).toEqual([0, 0, 0, 0]);
    expect(everyNode(at.world, (n) => n === 1 || at.world.node(n).node.role === 'follower')).toBe(true);
  });

  it('widens the backoff range after each consecutive failure: up to 600 ms after one, 1,000 ms after two', () => {
    const at = simulateToLessonStop(
      elections,
      elections.stops.findIndex((s) => s.id === 'higher'),
    );
    // The backoff range that the engine sets after this many consecutive failures.
    const backoffRange = (failures: number): readonly number[] => {
      const { node } = at.world.clone().node(2);
      node.attempts = failures - 1;
      stepPaxosNode(node, { kind: 'campaign' }, at.world.now);
      const timers = stepPaxosNode(node, { kind: 'timer', timer: 'candidacy' }, at.world.now).filter(
        (e) => e.kind === 'timer' && e.timer === 'election',
      );
      return timers.flatMap((e) => (e.kind === 'timer' ? [e.min, e.max + 1] : []));
    };
    expect([backoffRange(1), backoffRange(2)]).toEqual([
      [200_000, 600_000],
      [200_000, 1_000_000],
    ]);
  });
});
