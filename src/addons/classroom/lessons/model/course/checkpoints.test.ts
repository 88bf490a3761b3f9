// Checks every statement in the lesson "Checkpoints and log truncation" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import type { Checkpoint } from '../../../../../protocols/paxos/algorithm/checkpoint.ts';
import { findChosenOnDisks } from '../../../../../protocols/paxos/simulation/disk-votes-testing.ts';
import type { World } from '../../../../../core/sim/world.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
import {
  appliedIndexes,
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
import type { MultiPaxos } from '../../../../../protocols/paxos/simulation/multi-paxos.ts';

const checkpoints = getBuiltInLesson('checkpoints');

/**
 * Lists a node's disk records in order, such as `identity`, `promise`, `vote 6` or `checkpoint 5`, with the suffix `unsynced` where it
 * applies.
 */
function disk(w: World<MultiPaxos>, node: number): string[] {
  const { rows, durable } = w.node(node).disk;
  return Array.from({ length: rows.length }, (_, i) => {
    const { record: r } = rows.get(i)!;
    const what = r.type === 'vote' ? ` ${r.slot}` : r.type === 'checkpoint' ? ` ${r.checkpoint.index}` : '';
    return `${r.type}${what}${i < durable ? '' : ' unsynced'}`;
  });
}
const pendingCheckpointIndex = (w: World<MultiPaxos>, node: number): number => w.node(node).node.taking?.index ?? 0;
const floor = (w: World<MultiPaxos>, node: number): number => w.node(node).node.log.floor;
const checkpoint = (w: World<MultiPaxos>, node: number): Checkpoint => w.node(node).node.checkpoint!;
const timeOf = (at: LessonStopState, pattern: RegExp): number => at.records[at.eventTexts.findLastIndex((t) => pattern.test(t))]!.at;

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  open: {
    'n1, n2 and n3 have applied slots 1 to 4.': ({ world: w }) =>
      jsonEqual(appliedIndexes(w, 1, 2, 3), [4, 4, 4]) &&
      [1, 2, 3].every((n) => jsonEqual(disk(w, n), ['identity', 'promise', 'vote 1', 'vote 2', 'vote 3', 'vote 4'])),
    'What must a checkpoint of slot 5 contain so that slots 1 to 5 can be deleted?': 'reasoning',
  },
  content: {
    'n1 has applied slot 5 and starts a checkpoint.': (at) =>
      jsonEqual(appliedIndexes(at.world, 1), [5]) &&
      pendingCheckpointIndex(at.world, 1) === 5 &&
      at.eventTexts.at(-1)!.includes('It starts a checkpoint at slot 5, its last applied slot (434 bytes)'),
    'n1’s promise is saved with it.': 'reasoning',
    'The checkpoint covers exactly the slots that n1 has applied.': ({ world: w }) =>
      w.node(1).node.taking!.digest === w.node(1).node.machine.digest() && w.node(1).node.taking!.state.items.length === 5,
    'n1 did not consult the other nodes.': ({ world: w, records }) =>
      records.flatMap((r) => r.sent).every((f) => f.message.type !== 'CheckpointAt') && [2, 3].every((n) => !nodeKnowsSlotChosen(w, n, 5)),
    'Writing the checkpoint takes n1 some time.': ({ world: w }) =>
      Math.round((w.node(1).timers.get('checkpoint')!.dueAt - w.now) / 1000) === 85,
    'When may n1 truncate slots 1 to 5 from its log?': 'reasoning',
  },
  alone: {
    'n1’s checkpoint is fsynced, and n1 has truncated its log up to slot 5.': ({ world: w }) =>
      floor(w, 1) === 5 && jsonEqual(disk(w, 1), ['identity', 'vote 6', 'checkpoint 5']),
    'Its vote in slot 6 comes after the checkpoint and stays.': ({ world: w }) => nodeVoteText(w, 1, 6) === '1.n1 f=6',
    'n2 has taken its own checkpoint of slot 5, while n3 has not even applied that slot.': ({ world: w, records }) =>
      records.flatMap((r) => r.sent).every((f) => f.message.type !== 'CheckpointAt') &&
      disk(w, 2).at(-1) === 'checkpoint 5 unsynced' &&
      w.isCut(1, 3) &&
      jsonEqual(appliedIndexes(w, 3), [4]),
    'The checkpoints on n1 and n2 are identical.': ({ world: w }) => checkpoint(w, 1).digest === w.node(2).node.taking!.digest,
    'n2’s checkpoint is written but not yet fsynced.': ({ world: w }) => disk(w, 2).at(-1) === 'checkpoint 5 unsynced',
    'If n2 crashes now, what is certain to be on its disk?': 'reasoning',
  },
  whole: {
    'n2 has crashed and restarted.': ({ world: w }) => isNodeUp(w, 2),
    'Its log was intact, so it replayed slots 1 to 5.': (at) =>
      hasEventText(at, /^n2 crashes .* One record without an fsync is left torn on its disk\.$/) &&
      hasEventText(at, /^n2 discards a torn record.* It restarts and replays/) &&
      hasEventText(at, /^n2 .* restarts and replays .* It applies slots 1–5\./) &&
      ['vote 1', 'vote 5', 'vote 6'].every((r) => disk(at.world, 2).includes(r)) &&
      jsonEqual(appliedIndexes(at.world, 2), [7]),
    'n3 lags, because it missed slot 6 while a link was down.': ({ world: w }) =>
      nodeVoteText(w, 3, 6) === '' && nodeKnowsSlotChosen(w, 1, 6) && nodeKnowsSlotChosen(w, 2, 6),
    'It has slot 7, so its log has a gap at slot 6.': ({ world: w }) =>
      nodeVoteText(w, 3, 7) === '1.n1 g=7' && nodeKnowsSlotChosen(w, 3, 7) && !nodeKnowsSlotChosen(w, 3, 6),
    'n3 is taking a checkpoint.': ({ world: w }) => pendingCheckpointIndex(w, 3) === 5,
    'The checkpoint ends at slot 5, although n3 knows that slot 7 is chosen.': ({ world: w }) =>
      pendingCheckpointIndex(w, 3) === 5 && jsonEqual(appliedIndexes(w, 3), [5]),
  },
  answer: {
    'n1 has applied h=8 in slot 8, and its reply to you is in flight.': ({ world: w }) =>
      jsonEqual(appliedIndexes(w, 1), [8]) && w.flights().some((f) => f.message.type === 'Reply' && f.from === 1),
    'n1 has already fsynced a checkpoint of slot 8 and truncated its log.': ({ world: w }) =>
      checkpoint(w, 1).index === 8 && floor(w, 1) === 8,
    'You will retry h=8 with the same sequence number.': ({ world: w }) =>
      jsonEqual(disk(w, 1), ['identity', 'checkpoint 8']) && checkpoint(w, 1).state.sessions.some(([, sequence]) => sequence === 5),
  },
  once: {
    'n1 recovered from its checkpoint alone and is the leader with ballot 2.n1.': (at) =>
      isLeaderWithBallot(at.world, 1, '2.n1') &&
      hasEventText(at, /^n1 starts an election with ballot 2\.n1, .* Phase 1 covers slot 9 and later/),
    'n2 and n3 did not know that slot 8 was chosen, so n1 sent them the checkpoint.': (at) =>
      [2, 3].every(
        (n) =>
          hasEventText(at, new RegExp(`^n${n} is behind, so it asks n1 for the chosen entr(y|ies) in slots? 8`)) &&
          hasEventText(at, new RegExp(`^n1 sends n${n} its checkpoint of slots 1–8 \\(512 bytes\\)`)) &&
          checkpoint(at.world, n).index === 8,
      ),
    'Your retry of h=8 went to n2.': (at) =>
      at.world.config.clientTimeoutMicros === 400_000 &&
      hasEventText(at, /^You time out without knowing .* The request \(you#5\) is retried at n2\.$/),
    'n2 never applied slot 8 itself, but it found your sequence number in the checkpoint’s session table.': (at) =>
      at.records.every((r) => r.notes.every((n, i) => n.kind !== 'apply' || n.slot !== 8 || (r.noteActors?.[i] ?? r.actor) === 1)) &&
      hasEventText(at, /^n2 has already applied you#5, so it resends the stored reply\.$/),
    'A blocking checkpoint stops n1 for 110 ms.': 'reasoning',
  },
  blocking: {
    'i=9 and j=10 took 41 ms and 42 ms, but k=11 took 152 ms because its votes waited 110 ms for n1’s checkpoint.': (at) => {
      const begun = timeOf(at, /It starts a checkpoint at slot 10, .* It handles no other events while it serializes the state\.$/);
      return (
        hasEventText(at, /after 41 ms: i=9 is done/) &&
        hasEventText(at, /after 42 ms: j=10 is done/) &&
        hasEventText(at, /after 152\.352 ms: k=11 is done/) &&
        Math.round((timeOf(at, /^n1 now knows that k=11 is chosen in slot 11/) - begun) / 1000) === 110 &&
        at.records.some((r, i) => r.at === begun && /^n1 is busy, so n2’s Accepted is queued\.$/.test(at.eventTexts[i]!))
      );
    },
  },
  idle: {
    'Your command l=12 was acknowledged with the usual latency.': (at) => hasEventText(at, /after 41 ms: l=12 is done/),
    'After 50 ms without applying anything, n1 has started a background checkpoint of slot 12.': (at) =>
      pendingCheckpointIndex(at.world, 1) === 12 &&
      at.world.now - timeOf(at, /^n1 now knows that l=12 is chosen/) === 50_000 &&
      at.world.node(1).busyUntil <= at.world.now,
    'If n3 crashes, when do n1 and n2 truncate?': 'reasoning',
  },
  coordinated: {
    'n1 requested a checkpoint of slot 13.': (at) => hasEventText(at, /^n1.* asks every node to take a checkpoint at slot 13\./),
    'n1 and n2 soon had one, but n3 is down.': (at) =>
      hasEventText(at, /^n1’s checkpoint at slot 13 is now durable\./) &&
      hasEventText(at, /^n1 learns that n2 has a checkpoint at slot 13\.$/) &&
      !isNodeUp(at.world, 3),
    'After 400 ms, n1 settled for that quorum and truncated its log.': (at) =>
      at.world.now - timeOf(at, /^n1.* asks every node to take a checkpoint at slot 13\b/) === 400_000 &&
      at.eventTexts.at(-1)!.startsWith('n1 truncates its log up to slot 13') &&
      at.eventTexts.at(-1)!.includes('a quorum has the checkpoint') &&
      jsonEqual(listInFlightMessages(at.world, 'Truncate'), ['n1>n2', 'n1>n3']),
    'Safety does not depend on it, because n3 can be sent the checkpoint.': 'reasoning',
  },
};

describe('Checkpoints and log truncation', () => {
  checkpoints.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(checkpoints, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('the checkpoint of slot 5 holds five versioned keys, two sessions and three members, and is written with the promise', () => {
    const { world } = simulateToLessonStop(checkpoints, 2);
    const { index, bytes, state, configurations } = checkpoint(world, 1);
    expect([index, bytes]).toEqual([5, 434]);
    expect(state.items).toEqual([
      ['a', '1', 1],
      ['b', '2', 1],
      ['c', '3', 1],
      ['d', '4', 1],
      ['e', '5', 1],
    ]);
    expect(state.sessions.map(([, sequence, result]) => [sequence, result.version])).toEqual([
      [3, 1],
      [2, 1],
    ]);
    expect(configurations.at(-1)!.members).toEqual([1, 2, 3]);
    const { record } = world.node(1).disk.rows.get(2)!;
    expect(record.type === 'checkpoint' && record.ballot).toEqual({ round: 1, node: 1 });
  });

  it('all nodes have the same state at every slot, although they checkpoint independently', () => {
    const { records } = simulateToLessonStop(checkpoints, checkpoints.stops.length - 1);
    const digests = new Map<number, Set<number>>();
    for (const note of records.flatMap((r) => r.notes))
      if (note.kind === 'apply' || note.kind === 'checkpoint') {
        const slot = note.kind === 'apply' ? note.slot : note.index;
        digests.set(slot, (digests.get(slot) ?? new Set()).add(note.digest));
      }
    expect([...digests.keys()].sort((a, b) => a - b)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13]);
    for (const found of digests.values()) expect(found.size).toBe(1);
  });

  it('every command takes effect once and is acknowledged', () => {
    const { world } = simulateToLessonStop(checkpoints, checkpoints.stops.length - 1);
    const { machine } = world.node(1).node;
    expect(machine.contents().map(([, value, version]) => [Number(value), version])).toEqual(
      Array.from({ length: 13 }, (_, i) => [i + 1, 1]),
    );
    expect(world.sessions.reduce((sum, s) => sum + s.acknowledged, 0)).toBe(13);
    expect(syncedVoteTexts(world, 1, 13).length + (findChosenOnDisks(world, 13) === null ? 0 : 1)).toBe(0); // The slot is truncated because the checkpoint covers it.
  });
});
