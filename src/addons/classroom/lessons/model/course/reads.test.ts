// Checks every statement and figure in the lesson "Five ways to read" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { formatBallot } from '../../../../../consensus/ballot.ts';
import { leaderLeaseExpiry } from '../../../../../protocols/paxos/algorithm/extensions/leases.ts';
import type { ReadMode } from '../../../../../consensus/client-messages.ts';
import { holdsLease } from '../../../../../core/sim/protocol/reader.ts';
import type { SimulatorNote } from '../../../../../core/sim/events.ts';
import { localTime } from '../../../../../core/sim/cluster/clock.ts';
import type { World } from '../../../../../core/sim/world.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
import {
  appliedIndexes,
  chosenEntryText,
  metricsAtLessonStop,
  listInFlightMessages,
  nodeKnowsSlotChosen,
  isLeaderWithBallot,
  jsonEqual,
  hasEventText,
  nodeVoteText,
} from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonStopState, type LessonClaimCheck } from '../testing.ts';
import type { MultiPaxos } from '../../../../../protocols/paxos/simulation/multi-paxos.ts';

const reads = getBuiltInLesson('reads');

type Answered = Extract<SimulatorNote<MultiPaxos>, { kind: 'answered' }>;
const answersOf = ({ records }: LessonStopState): Answered[] =>
  records.flatMap((r) => r.worldNotes).filter((n): n is Answered => n.kind === 'answered');
/** Returns the reply to the most recent read that used the given read mode. */
const lastRead = (at: LessonStopState, mode: ReadMode): { readonly value: string; readonly millis: number; readonly behind: number } => {
  const { result, afterMicros, behind } = answersOf(at).findLast((n) => n.operation.op === 'get' && n.mode === mode)!;
  return { value: result.value ?? '', millis: afterMicros / 1000, behind };
};
const since = ({ records }: LessonStopState, input: string): LessonStopState['records'] =>
  records.slice(records.findIndex((r) => r.happening.kind === 'input' && r.happening.input.kind === input));
/** Counts the node-to-node messages of these types sent since the lesson issued its five read requests. */
const countSent = (at: LessonStopState, ...types: string[]): number => {
  const first = at.records.findIndex(
    (r) => r.happening.kind === 'input' && r.happening.input.kind === 'command' && r.happening.input.mode === 'quorum',
  );
  return at.records
    .slice(first)
    .flatMap((r) => r.sent)
    .filter((f) => f.from !== f.to && types.includes(f.message.type)).length;
};
const valueOfX = (w: World<MultiPaxos>, node: number): string | undefined => w.node(node).node.machine.peek({ op: 'get', key: 'x' }).value;
/** The node's local time. Like `leaseEnd` and `boundUntil`, it is rounded to milliseconds. */
const clock = (w: World<MultiPaxos>, node: number): number => Math.round(localTime(w.node(node).clock, w.now) / 1000);
const leaseEnd = (w: World<MultiPaxos>, node: number): number => {
  const n = w.node(node);
  return Math.round(leaderLeaseExpiry(n.node, n.node.leadership!, localTime(n.clock, w.now)) / 1000);
};
const boundUntil = (w: World<MultiPaxos>, node: number): number => Math.round(w.node(node).node.bound.until / 1000);
const waiting = (w: World<MultiPaxos>, mode: ReadMode): number => w.sessions.filter((s) => s.state !== 'idle' && s.mode === mode).length;
const eventTimeMs = (at: LessonStopState, pattern: RegExp): number =>
  at.records[at.eventTexts.findIndex((t) => pattern.test(t))]!.at / 1000;

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  five: {
    'The leader n1 has ballot 1.n1 and holds a lease, a period in which no other node can become the leader.': ({ world: w }) =>
      isLeaderWithBallot(w, 1, '1.n1') && holdsLease(w, w.node(1)) && [2, 3, 4].every((n) => boundUntil(w, n) >= leaseEnd(w, 1)),
    'It has also granted a read lease to n2.': ({ world: w }) =>
      jsonEqual(
        [2, 3, 4, 5].filter((n) => holdsLease(w, w.node(n))),
        [2],
      ),
    'While that lease lasts, n1 treats no slot as chosen until n2 has voted in it.': 'reasoning',
    'Your write x=2 has just been acknowledged.': (at) => /^You receive the reply to .*: x=2 is done/.test(at.eventTexts.at(-1)!),
    'n1 has applied it in slot 4.': ({ world: w }) =>
      chosenEntryText(w, 1, 4) === 'x=2' &&
      jsonEqual(appliedIndexes(w, 1), [4]) &&
      [2, 3, 4, 5].every(
        (n) =>
          nodeVoteText(w, n, 4) === '1.n1 x=2' &&
          !nodeKnowsSlotChosen(w, n, 4) &&
          w.node(n).node.appliedIndex === 3 &&
          valueOfX(w, n) === '1',
      ),
    'You now read x in five ways: through the log, with a quorum round, under n1’s lease, under n2’s lease, and as a stale read from n3.':
      'reasoning',
    'Under its lease, n2 first waits to apply every slot that it has voted in.': 'reasoning',
  },
  answers: {
    'The log read took 41 ms, 8 messages, a slot and its fsyncs.': (at) =>
      lastRead(at, 'log').millis === 41 &&
      countSent(at, 'Accept', 'Accepted') === 8 &&
      chosenEntryText(at.world, 1, 5) === 'x?' &&
      [1, 2, 3, 4, 5].every((n) => nodeVoteText(at.world, n, 5) === '1.n1 x?'),
    'The quorum read took 40 ms and 8 messages, with no slot or fsync.': (at) =>
      lastRead(at, 'quorum').millis === 40 &&
      hasEventText(at, /^n1 records its commit index \(4\) for your read of x, and asks a quorum/) &&
      at.world.config.nodes === 5,
    'The leader lease read took 20 ms and no messages between nodes.': (at) => lastRead(at, 'leader-lease').millis === 20,
    'The follower lease read took 29 ms, because n2 waited to learn that slot 4 is chosen.': (at) =>
      lastRead(at, 'follower-lease').millis === 29 &&
      countSent(at, 'LeaseRequest', 'LeaseGrant') === 0 &&
      eventTimeMs(at, /^n2 learns from the leader’s commit index that x=2 is chosen in slot 4, .* It answers your read of x/) -
        eventTimeMs(at, /^n2 holds a lease until .* once slot 4 is applied/) ===
        9,
    'The stale read took 20 ms and returned 1, marked as at least one slot behind.': (at) =>
      jsonEqual(lastRead(at, 'stale'), { value: '1', millis: 20, behind: 1 }),
    'n2 held a lease.': (at) => hasEventText(at, /^n2 holds a lease until .*, so it will answer your read of x once slot 4 is applied/),
    'Why did it wait for slot 4 before replying?': 'reasoning',
  },
  cut: {
    'n1 is partitioned from the other four nodes, but you can reach both sides.': ({ world: w }) =>
      [2, 3, 4, 5].every((n) => w.isCut(1, n) && w.isCut(n, 1) && !w.isCut(100, n)) && !w.isCut(100, 1),
    'It answered your lease read locally with the value 2.': (at) =>
      since(at, 'partition').filter((r) => r.happening.kind === 'input' && r.happening.input.kind === 'command').length === 2 &&
      jsonEqual([lastRead(at, 'leader-lease').millis, lastRead(at, 'leader-lease').value], [20, '2']) &&
      waiting(at.world, 'quorum') === 1,
    'Your quorum read gets no reply, because n1’s heartbeats are lost.': 'reasoning',
    'A node that acknowledges a heartbeat is bound by the lease, so it rejects other candidates and starts no election until n1’s lease has expired.':
      ({ world: w }) => [2, 3, 4, 5].every((n) => w.node(n).node.bound.to === 1 && boundUntil(w, n) > leaseEnd(w, 1)),
    'n2’s election timeout fires now, and it could form a quorum with n3, n4 and n5.': 'reasoning',
  },
  leads: {
    'n1’s lease expired at 523 ms, counted from when it sent the last heartbeat that a quorum acknowledged.': (at) =>
      leaseEnd(at.world, 1) === 523 && at.world.config.leaseMicros === 300_000 && at.world.config.driftPpm === 0,
    'n2 was bound until 533 ms, counted from when it received that heartbeat.': (at) =>
      hasEventText(at, /^n2 does not start an election, because it granted n1 a lease.* until 533\.000/),
    'It then started an election and is now the leader with ballot 2.n2.': (at) =>
      eventTimeMs(at, /^n2 starts an election with ballot 2\.n2/) === 533 &&
      at.world.now === 555_000 &&
      isLeaderWithBallot(at.world, 2, '2.n2'),
    'n1 has not heard about the election and still acts as the leader.': ({ world: w }) => isLeaderWithBallot(w, 1, '1.n1'),
  },
  three: {
    'x=3 is chosen in slot 6 with ballot 2.n2 and has been acknowledged.': (at) =>
      chosenEntryText(at.world, 2, 6) === 'x=3' &&
      nodeVoteText(at.world, 2, 6) === '2.n2 x=3' &&
      /: x=3 is done/.test(at.eventTexts.at(-1)!),
    'In n1’s state x is still 2, and n1 still acts as the leader.': ({ world: w }) =>
      valueOfX(w, 1) === '2' && isLeaderWithBallot(w, 1, '1.n1'),
    'You send n1 a lease read, a quorum read and a stale read of x.': 'reasoning',
  },
  silent: {
    'n1 could not even flag it as behind, because a node can count only the slots that it knows it is missing.': 'reasoning',
    'n1’s lease has expired, so both need a quorum that it cannot reach.': ({ world: w }) =>
      !holdsLease(w, w.node(1)) &&
      waiting(w, 'leader-lease') === 1 &&
      waiting(w, 'quorum') === 2 &&
      listInFlightMessages(w, 'HeartbeatAck').every((f) => !f.endsWith('n1')),
    'n1’s clock decides when its lease expires, and n2’s clock decides how long n2 is bound.': 'reasoning',
    'What if n1’s clock runs slow?': 'reasoning',
  },
  'no-bound': {
    'n3 was the leader and is now partitioned.': ({ world: w }) => isLeaderWithBallot(w, 3, '1.n3') && [1, 2].every((n) => w.isCut(3, n)),
    'n2 has taken over and acknowledged x=2.': (at) => isLeaderWithBallot(at.world, 2, '2.n2') && hasEventText(at, /: x=2 is done/),
    'n2 was bound for one second.': (at) => hasEventText(at, /^n2 does not start an election, .* until 1,100\.355 on its clock/),
    'Its clock runs fast, so for n2 that second is over.': (at) =>
      clock(at.world, 2) > at.world.now / 1000 &&
      localTime(at.world.node(2).clock, eventTimeMs(at, /^n2 starts an election with ballot 2\.n2/) * 1000) > 1_100_355,
    'n3’s clock runs slow, so its lease still appears valid.': ({ world: w }) => clock(w, 3) < leaseEnd(w, 3) && holdsLease(w, w.node(3)),
    'Your read of x is in flight to n3.': ({ world: w }) => w.flights().some((f) => f.message.type === 'Request' && f.to === 3),
    'What will n3 do with the read?': 'reasoning',
  },
  violated: {
    'n3 replied that x is 1 after x=2 had been acknowledged.': (at) =>
      at.runner.violation!.invariant === 'I11' &&
      at.world.flights().some((f) => f.message.type === 'Reply' && f.from === 3 && f.message.result.value === '1') &&
      hasEventText(at, /: x=2 is done/),
  },
  bounded: {
    'By n3’s clock the lease has expired, so it asks a quorum and gets no reply.': (at) =>
      leaseEnd(at.world, 3) < clock(at.world, 3) &&
      hasEventText(at, /^n3 records its commit index \(1\) for your read of x, and asks a quorum/),
    'n2 was told to start an election but did not, because by its clock it is still bound.': (at) =>
      boundUntil(at.world, 2) > clock(at.world, 2) && hasEventText(at, /^n2 does not start an election/),
  },
};

describe('Five ways to read', () => {
  it.each(reads.stops.map((s, i) => [s.title, i] as const))('the statements at "%s" are true', (_title, i) => {
    const stop = reads.stops[i]!;
    expect(findLessonClaimFailures(stop, simulateToLessonStop(reads, i), PROOFS[stop.id] ?? {})).toEqual([]);
  });

  it('the measured latency of each read mode matches the lesson text', () => {
    const at = simulateToLessonStop(reads, 1);
    const shown = metricsAtLessonStop(at).reads.map((r) => [r.mode, r.p50Micros / 1000, r.mode === 'stale' ? r.behind : 0]);
    expect(shown.sort()).toEqual([
      ['follower-lease', 29, 0],
      ['leader-lease', 20, 0],
      ['log', 41, 0],
      ['quorum', 40, 0],
      ['stale', 20, 1],
    ]);
    expect(
      answersOf(at)
        .slice(-5)
        .map((n) => [n.mode, n.result.value])
        .sort(),
    ).toEqual([
      ['follower-lease', '2'],
      ['leader-lease', '2'],
      ['log', '2'],
      ['quorum', '2'],
      ['stale', '1'],
    ]);
  });

  it("without clock drift, n1's lease has expired by the time n2 leads", () => {
    const { world } = simulateToLessonStop(
      reads,
      reads.stops.findIndex((s) => s.id === 'leads'),
    );
    expect([holdsLease(world, world.node(1)), world.config.driftPpm]).toEqual([false, 0]);
  });

  it('the unsafe and the safe run use the same clocks', () => {
    const [broken, correct] = ['no-bound', 'bounded'].map(
      (id) =>
        simulateToLessonStop(
          reads,
          reads.stops.findIndex((s) => s.id === id),
        ).world,
    );
    expect(broken!.nodes.map((n) => n.clock)).toEqual(correct!.nodes.map((n) => n.clock));
    expect([broken!.config.driftPpm, broken!.config.leaseMicros]).toEqual([200_000, 1_000_000]);
    expect([broken!.config.switches, correct!.config.switches]).toEqual([['no-drift-bound'], []]);
    expect(formatBallot(correct!.node(3).node.ballot)).toBe('1.n3');
  });
});
