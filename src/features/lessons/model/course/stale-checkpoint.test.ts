// Checks every statement in the lesson "The stale checkpoint" against the simulation.
import { describe, expect, it } from 'vitest';
import type { Checkpoint } from '../../../../protocols/paxos/algorithm/checkpoint.ts';
import { findChosenByQuorum } from '../../../../core/scenario/ground-truth.ts';
import type { World } from '../../../../core/sim/world.ts';
import { getCourseLesson } from '../index.ts';
import {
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
import { simulateToLessonStop, findLessonClaimFailures, type LessonClaimCheck } from '../testing.ts';
import type { MultiPaxos } from '../../../../protocols/paxos/simulation/multi-paxos.ts';

const staleCheckpoint = getCourseLesson('stale-checkpoint');

/** The checkpoints on a node’s disk, synced or not. */
function checkpointsOf(w: World<MultiPaxos>, node: number): Checkpoint[] {
  const { rows } = w.node(node).disk;
  return Array.from({ length: rows.length }, (_, i) => rows.get(i)!.record).flatMap((r) => (r.type === 'checkpoint' ? [r.checkpoint] : []));
}
/** Formats a node's state machine contents, such as `x=1 z=3`. */
const state = (w: World<MultiPaxos>, node: number): string =>
  w
    .node(node)
    .node.machine.contents()
    .map(([k, v]) => `${k}=${v}`)
    .join(' ');
const keysIn = (c: Checkpoint): string => c.state.items.map(([k, v]) => `${k}=${v}`).join(' ');
const digest = (w: World<MultiPaxos>, node: number): number => w.node(node).node.machine.digest();

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  open: {
    'n1 leads 1.n1.': ({ world: w }) =>
      isLeaderWithBallot(w, 1, '1.n1') && nodeVoteText(w, 1, 1) === '1.n1 x=1' && nodeVoteText(w, 1, 2) === '1.n1 y=2',
    'Slot 1 has three synced votes for x=1, and n1 is about to hear of them.': ({ world: w }) =>
      [1, 2, 3].every((n) => syncedVoteTexts(w, n, 1).length === 1) &&
      jsonEqual(listInFlightMessages(w, 'Accepted').sort(), ['n2>n1 1', 'n3>n1 1']),
    'In slot 2 only n1 has voted, for y=2: both Accept were lost.': (at) =>
      at.eventTexts.filter((t) => /^n1’s Accept \(2, 1\.n1, y=2\) to n[23] is dropped/.test(t)).length === 2 &&
      jsonEqual(
        [1, 2, 3].map((n) => nodeVoteText(at.world, n, 2)),
        ['1.n1 y=2', '', ''],
      ),
    'Now n1 is paused.': 'reasoning',
    'n2 becomes the leader and is sent z=3.': 'reasoning',
  },
  chosen: {
    'n2 leads 2.n2.': ({ world: w }) => isLeaderWithBallot(w, 2, '2.n2'),
    'It adopted x=1 in slot 1 and proposed z=3 in slot 2.': (at) =>
      hasEventText(
        at,
        /^n2 becomes the leader of ballot 2\.n2, with promises from a quorum \(n2 and n3\)\. It adopts x=1 in slot 1, .* It proposes z=3 in slot 2/,
      ),
    'Both are chosen, and n2 and n3 have applied them.': ({ world: w }) =>
      chosenEntryText(w, 2, 1) === 'x=1' &&
      chosenEntryText(w, 2, 2) === 'z=3' &&
      jsonEqual(appliedIndexes(w, 2, 3), [2, 2]) &&
      findChosenByQuorum(w, 2) !== null,
    'n1 is still paused.': ({ world: w }) => w.node(1).status === 'paused',
    'Two Accepted for slot 1 wait for it, and behind them n2’s messages.': ({ world: w }) => {
      const waiting = w.node(1).deferred.flatMap(({ what }) => (what.kind === 'deliver' ? [what.flight.message.type] : []));
      return jsonEqual(
        waiting.filter((t) => t !== 'HeartbeatAck'),
        ['Accepted', 'Accepted', 'Prepare', 'Heartbeat', 'Accept', 'Accept', 'Heartbeat'],
      );
    },
    'In slot 2 it still has its vote for y=2.': ({ world: w }) => jsonEqual(syncedVoteTexts(w, 1, 2), ['1.n1 y=2']),
    'n1 goes on.': 'reasoning',
    'It first learns that slot 1 is chosen, applies it, and takes a checkpoint at once.': 'reasoning',
  },
  stopped: {
    'n1 applied slot 1, took a checkpoint that claims to be of slot 2, and has just written it.': (at) =>
      hasEventText(at, /It applies x=1 \(slot 1\) and replies to you\. It starts a checkpoint at slot 2/) &&
      at.eventTexts.at(-1)!.startsWith('n1 writes its checkpoint at slot 2'),
    'In it are x=1 and y=2, which was never chosen.': ({ world: w }) => jsonEqual(checkpointsOf(w, 1).map(keysIn), ['x=1 y=2']),
    'n1’s checkpoint of slot 2 has another digest than n2 and n3 have after slot 2.': ({ world: w, runner }) =>
      runner.violation?.invariant === 'I7' &&
      digest(w, 2) === digest(w, 3) &&
      jsonEqual(appliedIndexes(w, 2, 3), [2, 2]) &&
      checkpointsOf(w, 1)[0]!.digest !== digest(w, 2) &&
      runner.violation.facts.every((f) => /slot 2/.test(f)),
    'Suppose n1’s checkpoint were of slot 1, and its digest not that of n2’s state, which is at slot 2.': 'reasoning',
  },
  asleep: {
    'n1’s checkpoint is synced, and n1 has cut its log up to slot 2; its votes went with it.': ({ world: w }) =>
      w.node(1).node.log.floor === 2 && w.node(1).disk.durable === 2 && w.node(1).disk.rows.length === 2 && nodeVoteText(w, 1, 2) === '',
    'n1’s memory is in order.': ({ world: w }) => digest(w, 1) === digest(w, 2),
    'It has meanwhile read n2’s messages, learned that z=3 is chosen in slot 2, and applied it to its state.': (at) =>
      state(at.world, 1) === 'x=1 z=3' && hasEventText(at, /^n1 learns from the leader’s commit index that z=3 is chosen in slot 2/),
    'n1 crashes and restarts.': 'reasoning',
  },
  diverged: {
    'n1 is back, applied up to slot 2, with x=1 and y=2.': ({ world: w }) =>
      state(w, 1) === 'x=1 y=2' && jsonEqual(appliedIndexes(w, 1), [2]),
    'n2 and n3 have applied up to slot 2 as well, and have x=1 and z=3.': ({ world: w }) =>
      jsonEqual(appliedIndexes(w, 2, 3), [2, 2]) && [2, 3].every((n) => state(w, n) === 'x=1 z=3'),
    'n1 has diverged.': ({ world: w }) => digest(w, 1) !== digest(w, 2),
    'n2’s heartbeat says that everything up to slot 2 is chosen.': (at) =>
      hasEventText(at, /^n2 sends heartbeats \(ballot 2\.n2, commit index 2\)\.$/),
    'n1 believes that it has that, and asks for nothing.': (at) =>
      at.world.node(1).node.commitIndex === 2 && at.world.node(1).node.behind === null && !hasEventText(at, /^n1 .*asks/),
    'n1 is elected, and you read y through the log.': 'reasoning',
  },
  answered: {
    'Your read was chosen in slot 3 like any command, and n1 answered that y is 2.': (at) =>
      isLeaderWithBallot(at.world, 1, '3.n1') &&
      hasEventText(at, /^n1 now knows that y\? is chosen in slot 3/) &&
      hasEventText(at, /^You receive the reply to you#2 after \d+ ms: y=2, version 1\.$/),
    'No quorum ever voted for y=2.': ({ records }) =>
      records.every((r) => r.actor === 1 || !r.notes.some((n) => n.kind === 'vote' && n.slot === 2 && n.ballot.node === 1)),
    'By n2’s state there is no y.': ({ world: w }) => !state(w, 2).includes('y='),
    'What will be in the checkpoint that n1 takes when it goes on?': 'reasoning',
  },
  right: {
    'Everything came as before, until n1 went on.': ({ eventTexts: now }) => {
      const before = simulateToLessonStop(staleCheckpoint, 1).eventTexts;
      return jsonEqual(now.slice(0, before.length), before);
    },
    'It applied slot 1 and took its checkpoint: x=1, up to slot 1.': ({ world: w }) =>
      jsonEqual(
        checkpointsOf(w, 1).map((c) => [c.index, keysIn(c)]),
        [[1, 'x=1']],
      ),
    'Then it cut its log up to slot 1.': ({ world: w }) =>
      w.node(1).node.log.floor === 1 && w.node(1).disk.durable === w.node(1).disk.rows.length,
    'Its votes in slot 2 stayed: that for y=2, and a later one for z=3 in n2’s ballot.': ({ world: w }) =>
      jsonEqual(syncedVoteTexts(w, 1, 2), ['1.n1 y=2', '2.n2 z=3']),
    'By now n1 knows that z=3 is chosen there, and has applied it.': ({ world: w }) =>
      nodeKnowsSlotChosen(w, 1, 2) && state(w, 1) === 'x=1 z=3' && jsonEqual(appliedIndexes(w, 1), [2]),
    'n1 crashes, restarts and is elected, and you read y.': 'reasoning',
  },
  end: {
    'n1 came back from its checkpoint of slot 1, applied slot 2 again from its log, and told you that there is no y.': (at) => {
      const found = at.records.flatMap((r) => r.notes.flatMap((n) => (n.kind === 'apply' && n.slot === 2 ? [n.digest] : [])));
      return (
        hasEventText(at, /^n1 restarts and replays .* It applies z=3 \(slot 2\)\./) &&
        isLeaderWithBallot(at.world, 1, '3.n1') &&
        hasEventText(at, /^You receive the reply .*: y is absent\.$/) &&
        found.length === 4 && // n1 applies the slot twice: before and after its crash.
        new Set(found).size === 1
      );
    },
  },
};

describe('The stale checkpoint', () => {
  staleCheckpoint.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(staleCheckpoint, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('disables only rule C1, and only in the first run', () => {
    const switches = staleCheckpoint.stops.map((_, i) => simulateToLessonStop(staleCheckpoint, i).world.config.switches);
    expect(switches.map((s) => s.join())).toEqual([...Array.from({ length: 6 }, () => 'checkpoint-past-chosen'), '', '']);
  });
});
