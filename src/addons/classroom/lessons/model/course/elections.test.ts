// Checks every statement in the lesson "Leader election" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { formatBallot } from '../../../../../consensus/ballot.ts';
import type { MessageType } from '../../../../../protocols/paxos/algorithm/messages.ts';
import { stepPaxosNode } from '../../../../../protocols/paxos/algorithm/step.ts';
import { findChosenOnDisks } from '../../../../../protocols/paxos/simulation/disk-votes-testing.ts';
import type { World } from '../../../../../core/sim/world.ts';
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

const elections = getBuiltInLesson('elections');
import { getBuiltInLesson } from '../built-in-lessons.ts';
import type { MultiPaxos } from '../../../../../protocols/paxos/simulation/multi-paxos.ts';

const promised = (w: World<MultiPaxos>, node: number): string => formatBallot(w.node(node).node.promised);
const timeOf = (at: LessonStopState, pattern: RegExp): number => at.records[at.eventTexts.findIndex((t) => pattern.test(t))]!.at;
const countSent = (at: LessonStopState, type: MessageType, from: number, since = 0): number =>
  at.records.flatMap((r) => r.sent).filter((f) => f.message.type === type && f.from === from && f.to !== from && f.sentAt >= since).length;
/** The nodes that have synced the given vote in the slot. */
const votersIn = (w: World<MultiPaxos>, slot: number, text: string): number[] =>
  w.nodes.map((n) => n.id).filter((n) => syncedVoteTexts(w, n, slot).includes(text));

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  open: {
    'n1 was the leader with ballot 1.n1 and has crashed.': (at) =>
      !isNodeUp(at.world, 1) && hasEventText(at, /^n1 becomes the leader of ballot 1\.n1,/),
    'Before that, x=2 was chosen in slot 2 by n1, n4 and n5, and acknowledged to you.': (at) =>
      jsonEqual(votersIn(at.world, 2, '1.n1 x=2'), [1, 4, 5]) &&
      findChosenOnDisks(at.world, 2) !== null &&
      hasEventText(at, /: x=2 is done/),
    'n2 and n3 know nothing about slot 2.': ({ world: w }) =>
      [2, 3].every((n) => nodeVoteText(w, n, 2) === '' && !nodeKnowsSlotChosen(w, n, 2)),
    'Each node picks a random election timeout between 200 and 400 ms.': ({ world: w }) =>
      w.config.electionTimeoutMicros === 200_000 && [2, 3, 4, 5].every((n) => isNodeUp(w, n) && w.node(n).node.role === 'follower'),
    'Suppose every node had a timeout of exactly 200 ms.': 'reasoning',
  },
  two: {
    'n2 and n5 timed out only 3.6 ms apart, and started elections with 2.n2 and 2.n5.': (at) =>
      timeOf(at, /^n5 starts an election with ballot 2\.n5, because it has not heard from a leader/) -
        timeOf(at, /^n2 starts an election with ballot 2\.n2, because it has not heard from a leader/) ===
      3_585,
    'The ballots will duel as in “Competing proposers”, but this time x=2 is already chosen, and n2 does not have it.': ({ world: w }) =>
      findChosenOnDisks(w, 2) !== null && nodeVoteText(w, 2, 2) === '',
    'n3 and n4 will receive the Prepare for 2.n2 first and then the one for 2.n5.': ({ world: w }) =>
      [3, 4].every((to) => {
        const [first, second] = w.flights().filter((f) => f.message.type === 'Prepare' && f.to === to);
        return first!.from === 2 && second!.from === 5 && first!.endsAt < second!.endsAt;
      }),
  },
  higher: {
    'Every running node has promised 2.n5, and three of those promises are in flight to n5.': ({ world: w }) =>
      [2, 3, 4, 5].every((n) => promised(w, n) === '2.n5') &&
      jsonEqual(listInFlightMessages(w, 'Promise').sort(), ['n2>n5', 'n3>n2', 'n3>n5', 'n4>n2', 'n4>n5']),
    'The promises for 2.n2 come too late.': ({ world: w }) => w.node(2).node.candidacy === null,
    'n2 has lost and now backs off: it waits for a random time, and the range grows after each consecutive failure.': ({ world: w }) =>
      w.node(2).node.attempts === 1 && w.config.electionTimeoutMicros === 200_000,
    'To show why backoff matters, n2 now skips it and immediately starts an election with 3.n2.': 'reasoning',
    'What happens to n5?': 'reasoning',
  },
  'for-nothing': {
    'n5 became the leader and proposed the reported x=2 again.': (at) =>
      hasEventText(at, /^n5 becomes the leader of ballot 2\.n5, .*It adopts x=2 in slot 2/),
    'One millisecond later it stepped down for 3.n2, and the other nodes rejected its Accept.': (at) =>
      timeOf(at, /^n5 .*steps down as the leader of ballot 2\.n5, because it has seen a higher ballot \(3\.n2/) -
        timeOf(at, /^n5 becomes the leader of ballot 2\.n5/) ===
        1_000 &&
      [2, 3, 4].every(
        (n) =>
          promised(at.world, n) === '3.n2' &&
          hasEventText(at, new RegExp(`^n${n} rejects n5’s Accept for slot 2, .*last promise \\(3\\.n2`)),
      ),
    'n5 and n2 could keep preempting each other forever.': 'reasoning',
  },
  duelling: {
    'n2 also learned x=2 from a promise and proposed it, and then lost to 4.n5.': (at) =>
      hasEventText(
        at,
        /^n2 becomes the leader of ballot 3\.n2, .*It adopts x=2 in slot 2, because that vote has the highest reported ballot \(1\.n1, from n4\)\./,
      ) &&
      jsonEqual(syncedVoteTexts(at.world, 2, 2), ['3.n2 x=2']) &&
      timeOf(at, /^n5 completes an fsync.*Prepare to n1, n2, n3 and n4/) < timeOf(at, /^n2 becomes the leader of ballot 3\.n2/) &&
      hasEventText(at, /^n2 .*steps down as the leader of ballot 3\.n2, because it has seen a higher ballot \(4\.n5/) &&
      [3, 4, 5].every((n) => hasEventText(at, new RegExp(`^n${n} rejects n2’s Accept for slot 2`))),
    'In this livelock, the chosen entry is safe, but no new entry is chosen.': (at) => {
      const crash = at.eventTexts.findIndex((t) => t.startsWith('n1 crashes'));
      const notes = at.records.slice(crash).flatMap((r) => r.notes);
      const count = (kind: string): number => notes.filter((n) => n.kind === kind).length;
      return jsonEqual([count('candidate'), count('lead'), count('chosen')], [4, 2, 0]);
    },
  },
  quiet: {
    'n5 is the leader with ballot 4.n5, and n2 follows it.': ({ world: w }) =>
      isLeaderWithBallot(w, 5, '4.n5') && w.node(2).node.leader === 5,
    'Slot 2 still holds x=2, because every leader since 1.n1 had to propose that entry.': (at) =>
      at.eventTexts
        .at(-1)!
        .startsWith('n5 now knows that x=2 is chosen in slot 2, because n3’s vote completes a quorum of 3 in ballot 4.n5.') &&
      [2, 3, 5].every((n) => syncedVoteTexts(at.world, n, 2).includes('4.n5 x=2')) &&
      at.eventTexts.filter((t) => /becomes the leader of ballot \d\.n\d, .*It adopts x=2 in slot 2/.test(t)).length === 3 &&
      chosenEntryText(at.world, 5, 2) === 'x=2',
  },
  lazy: {
    'n1 has crashed.': ({ world: w }) => !isNodeUp(w, 1),
    'n2, n3, n4 and n5 have timed out and have no leader, but they wait for a request before starting Phase 1.': (at) =>
      at.world.config.election === 'lazy' &&
      [2, 3, 4, 5].every(
        (n) =>
          at.world.node(n).node.leader === 0 &&
          hasEventText(at, new RegExp(`^n${n} has not heard from n1 within its election timeout, and no longer considers it the leader`)),
      ),
    'As before, x=2 is chosen in slot 2 and acknowledged, and n2 and n3 know nothing about it.': (at) =>
      jsonEqual(votersIn(at.world, 2, '1.n1 x=2'), [1, 4, 5]) &&
      hasEventText(at, /: x=2 is done/) &&
      [2, 3].every((n) => nodeVoteText(at.world, n, 2) === ''),
    'You send y=3 to n3, whose log ends at slot 1.': ({ world: w }) => w.node(3).node.log.last() === 1,
    'What will n3 do?': 'reasoning',
  },
  learned: {
    'Your request made n3 start an election with ballot 2.n3.': (at) =>
      hasEventText(at, /^n3 starts an election with ballot 2\.n3, because it has a pending request and knows no leader/),
    'Its quorum consists of n2, n3 and n4.': (at) =>
      hasEventText(at, /^n3 becomes the leader of ballot 2\.n3, with promises from a quorum \(n2, n3 and n4\)/),
    'Of those, only n4 had a vote in slot 2, and its promise reported it.': (at) =>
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
    'y=3 took 64 ms compared with 41 ms for x=2, because it had to wait for Phase 1.': (at) =>
      hasEventText(at, /^You receive the reply to you#3 after 64 ms: y=3/) &&
      hasEventText(at, /^You receive the reply to you#2 after 41 ms: x=2/),
    'A candidate’s log ends at slot 2, and the other nodes have voted in slots 3 to 40.': 'reasoning',
    'What happens to those 38 commands?': 'reasoning',
  },
  'pre-vote': {
    'The link from the leader n1 to n3 is down, so n3 has timed out and sent PreVote messages.': (at) =>
      at.world.flights().some((f) => f.from === 3 && f.message.type === 'PreVote'),
    'The other nodes still receive n1’s heartbeats.': ({ world: w }) => [2, 4, 5].every((n) => w.node(n).node.leader === 1),
    'What will happen to the leader n1?': 'reasoning',
  },
  'pre-vote-declined': {
    'The other nodes declined, so n3 did not start an election and every node’s promise is still 1.n1.': ({ world: w }) =>
      w.nodes.every(({ node }) => node.promised.round === 1),
    'n1 remains the leader.': ({ world: w }) => w.node(1).node.role === 'leader',
    'Without pre-vote, n3 would have sent Prepare with a higher ballot and deposed a working leader.': 'reasoning',
  },
};

describe('Leader election', () => {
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
