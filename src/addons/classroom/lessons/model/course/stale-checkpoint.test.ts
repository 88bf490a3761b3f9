// Checks every statement in the lesson "The stale checkpoint" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import type { Checkpoint } from '../../../../../protocols/paxos/algorithm/checkpoint.ts';
import { findChosenOnDisks } from '../../../../../protocols/paxos/simulation/disk-votes-testing.ts';
import type { World } from '../../../../../core/sim/world.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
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
import type { MultiPaxos } from '../../../../../protocols/paxos/simulation/multi-paxos.ts';

const staleCheckpoint = getBuiltInLesson('stale-checkpoint');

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
    'n1 is the leader with ballot 1.n1.': ({ world: w }) =>
      isLeaderWithBallot(w, 1, '1.n1') && nodeVoteText(w, 1, 1) === '1.n1 x=1' && nodeVoteText(w, 1, 2) === '1.n1 y=2',
    'Slot 1 has three fsynced votes for x=1, which n1 is about to count.': ({ world: w }) =>
      [1, 2, 3].every((n) => syncedVoteTexts(w, n, 1).length === 1) &&
      jsonEqual(listInFlightMessages(w, 'Accepted').sort(), ['n2>n1 1', 'n3>n1 1']),
    'In slot 2, both Accept messages were lost, so only n1 has voted for y=2.': (at) =>
      at.eventTexts.filter((t) => /^n1’s Accept \(2, 1\.n1, y=2\) to n[23] is dropped/.test(t)).length === 2 &&
      jsonEqual(
        [1, 2, 3].map((n) => nodeVoteText(at.world, n, 2)),
        ['1.n1 y=2', '', ''],
      ),
    'Now n1 is paused.': 'reasoning',
    'n2 becomes the leader, and you send it z=3.': 'reasoning',
    'Where will z=3 be chosen?': 'reasoning',
  },
  chosen: {
    'n2 is the leader with ballot 2.n2.': ({ world: w }) => isLeaderWithBallot(w, 2, '2.n2'),
    'It adopted x=1 in slot 1 and proposed z=3 in slot 2.': (at) =>
      hasEventText(
        at,
        /^n2 becomes the leader of ballot 2\.n2, with promises from a quorum \(n2 and n3\)\. It adopts x=1 in slot 1, .* It proposes z=3 in slot 2/,
      ),
    'Both are chosen, and n2 and n3 have applied them.': ({ world: w }) =>
      chosenEntryText(w, 2, 1) === 'x=1' &&
      chosenEntryText(w, 2, 2) === 'z=3' &&
      jsonEqual(appliedIndexes(w, 2, 3), [2, 2]) &&
      findChosenOnDisks(w, 2) !== null,
    'n1 is still paused.': ({ world: w }) => w.node(1).status === 'paused',
    'Its queue holds two Accepted messages for slot 1, followed by n2’s messages.': ({ world: w }) => {
      const waiting = w.node(1).deferred.flatMap(({ what }) => (what.kind === 'deliver' ? [what.flight.message.type] : []));
      return jsonEqual(
        waiting.filter((t) => t !== 'HeartbeatAck'),
        ['Accepted', 'Accepted', 'Prepare', 'Heartbeat', 'Accept', 'Accept', 'Heartbeat'],
      );
    },
    'It still has its vote for y=2 in slot 2, which is harmless by itself.': ({ world: w }) =>
      jsonEqual(syncedVoteTexts(w, 1, 2), ['1.n1 y=2']),
    'n1 resumes, learns that slot 1 is chosen, applies it and immediately takes a checkpoint.': 'reasoning',
  },
  stopped: {
    'n1 applied slot 1 and has just written a checkpoint that claims to cover slot 2.': (at) =>
      hasEventText(at, /It applies x=1 \(slot 1\) and replies to you\. It starts a checkpoint at slot 2/) &&
      at.eventTexts.at(-1)!.startsWith('n1 writes its checkpoint at slot 2'),
    'The checkpoint contains x=1 and y=2, although y=2 was never chosen.': ({ world: w }) =>
      jsonEqual(checkpointsOf(w, 1).map(keysIn), ['x=1 y=2']),
    'The digest of n1’s checkpoint differs from the digests of n2 and n3 after slot 2.': ({ world: w, runner }) =>
      runner.violation?.invariant === 'I7' &&
      digest(w, 2) === digest(w, 3) &&
      jsonEqual(appliedIndexes(w, 2, 3), [2, 2]) &&
      checkpointsOf(w, 1)[0]!.digest !== digest(w, 2) &&
      runner.violation.facts.every((f) => /slot 2/.test(f)),
    'Suppose n1’s checkpoint covered slot 1, and its digest differed from n2’s state at slot 2.': 'reasoning',
  },
  asleep: {
    'n1 has fsynced the checkpoint and truncated its log up to slot 2, including its votes.': ({ world: w }) =>
      w.node(1).node.log.floor === 2 && w.node(1).disk.durable === 2 && w.node(1).disk.rows.length === 2 && nodeVoteText(w, 1, 2) === '',
    'n1’s in-memory state is correct.': ({ world: w }) => digest(w, 1) === digest(w, 2),
    'It has since processed n2’s messages, learned that z=3 is chosen in slot 2, and applied it.': (at) =>
      state(at.world, 1) === 'x=1 z=3' && hasEventText(at, /^n1 learns from the leader’s commit index that z=3 is chosen in slot 2/),
    'n1 crashes and restarts.': 'reasoning',
  },
  diverged: {
    'n1 has restarted at slot 2 with x=1 and y=2.': ({ world: w }) => state(w, 1) === 'x=1 y=2' && jsonEqual(appliedIndexes(w, 1), [2]),
    'n2 and n3 are also at slot 2, but they have x=1 and z=3.': ({ world: w }) =>
      jsonEqual(appliedIndexes(w, 2, 3), [2, 2]) && [2, 3].every((n) => state(w, n) === 'x=1 z=3'),
    'n1 has diverged.': ({ world: w }) => digest(w, 1) !== digest(w, 2),
    'n2’s heartbeat says that all slots up to 2 are chosen.': (at) =>
      hasEventText(at, /^n2 sends heartbeats \(ballot 2\.n2, commit index 2\)\.$/),
    'n1 appears to have those slots, so it requests nothing.': (at) =>
      at.world.node(1).node.commitIndex === 2 && at.world.node(1).node.behind === null && !hasEventText(at, /^n1 .*asks/),
    'n1 is elected leader, and you read y through the log.': 'reasoning',
  },
  answered: {
    'Your read was chosen in slot 3, and n1 replied that y is 2.': (at) =>
      isLeaderWithBallot(at.world, 1, '3.n1') &&
      hasEventText(at, /^n1 now knows that y\? is chosen in slot 3/) &&
      hasEventText(at, /^You receive the reply to you#2 after \d+ ms: y=2, version 1\.$/),
    'No quorum ever voted for y=2.': ({ records }) =>
      records.every((r) => r.actor === 1 || !r.notes.some((n) => n.kind === 'vote' && n.slot === 2 && n.ballot.node === 1)),
    'In n2’s state, y does not exist.': ({ world: w }) => !state(w, 2).includes('y='),
    'What will n1’s checkpoint contain when n1 resumes?': 'reasoning',
  },
  right: {
    'The run was identical until n1 resumed.': ({ eventTexts: now }) => {
      const before = simulateToLessonStop(staleCheckpoint, 1).eventTexts;
      return jsonEqual(now.slice(0, before.length), before);
    },
    'This time n1 applied slot 1 and took a checkpoint that contains only x=1.': ({ world: w }) =>
      jsonEqual(
        checkpointsOf(w, 1).map((c) => [c.index, keysIn(c)]),
        [[1, 'x=1']],
      ),
    'Then it truncated its log up to slot 1.': ({ world: w }) =>
      w.node(1).node.log.floor === 1 && w.node(1).disk.durable === w.node(1).disk.rows.length,
    'It kept both of its votes in slot 2, the old one for y=2 and a later one for z=3 in n2’s ballot.': ({ world: w }) =>
      jsonEqual(syncedVoteTexts(w, 1, 2), ['1.n1 y=2', '2.n2 z=3']),
    'n1 has since learned that z=3 is chosen and has applied it.': ({ world: w }) =>
      nodeKnowsSlotChosen(w, 1, 2) && state(w, 1) === 'x=1 z=3' && jsonEqual(appliedIndexes(w, 1), [2]),
    'n1 crashes, restarts and is elected, and you read y.': 'reasoning',
  },
  end: {
    'n1 loaded its checkpoint of slot 1, replayed slot 2 from its log, and replied that y does not exist.': (at) => {
      const found = at.records.flatMap((r) => r.notes.flatMap((n) => (n.kind === 'apply' && n.slot === 2 ? [n.digest] : [])));
      return (
        hasEventText(at, /^n1 restarts and replays .* It applies z=3 \(slot 2\)\./) &&
        isLeaderWithBallot(at.world, 1, '3.n1') &&
        hasEventText(at, /^You receive the reply .*: y is absent\./) &&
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
