// @module-tag slow
// Checks every statement in the lesson "Catching up after truncation" against the simulation.
import { describe, expect, it } from 'vitest';
import { checkpointIndexOnDisk } from '../../../../../protocols/paxos/checks/checkpoint-checker.ts';
import { MULTI_PAXOS, type MultiPaxos } from '../../../../../protocols/paxos/simulation/multi-paxos.ts';
import type { World } from '../../../../../core/sim/world.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
import {
  appliedIndexes,
  listInFlightMessages,
  nodeKnowsSlotChosen,
  jsonEqual,
  syncedVoteTexts,
  hasEventText,
  isNodeUp,
  nodeVoteText,
} from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonStopState, type LessonClaimCheck } from '../testing.ts';

const slowFollower = getBuiltInLesson('slow-follower');

const floor = (w: World<MultiPaxos>, node: number): number => w.node(node).node.log.floor;
const durableCheckpoint = (w: World<MultiPaxos>, node: number): number => checkpointIndexOnDisk(w.node(node), w.node(node).disk.durable);
const timeOf = (at: LessonStopState, pattern: RegExp): number => at.records[at.eventTexts.findLastIndex((t) => pattern.test(t))]!.at;
const digest = (w: World<MultiPaxos>, node: number): number => w.node(node).node.machine.digest();
const millis = (micros: number): number => Math.round(micros / 1000);
const OTHER_NODES = [1, 2, 3, 4];
const sinceRestart = (at: LessonStopState): number => millis(at.world.now - timeOf(at, /^n5 restarts/));

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  open: {
    'n5 has been down since slot 100.': ({ world: w }) => !isNodeUp(w, 5) && durableCheckpoint(w, 5) === 100,
    'The other nodes have continued to slot 154.': ({ world: w }) => jsonEqual(appliedIndexes(w, ...OTHER_NODES), [154, 154, 154, 154]),
    'Each of them took a checkpoint of slot 150 and truncated its log up to there.': ({ world: w, records }) =>
      OTHER_NODES.every((n) => durableCheckpoint(w, n) === 150 && floor(w, n) === 150) &&
      records.flatMap((r) => r.sent).every((f) => f.message.type !== 'CheckpointAt'),
    'No log contains slots 101 to 150 any more.': ({ world: w }) =>
      w.nodes.every((n) => [101, 125, 150].every((s) => !nodeKnowsSlotChosen(w, n.id, s) && syncedVoteTexts(w, n.id, s).length === 0)),
    'n5 restarts, and you send a command that gets slot 155.': ({ world: w }) => w.node(1).node.leadership!.nextSlot === 155,
    'When may n5 vote in that slot?': 'reasoning',
  },
  votes: {
    'n5 recovered from its checkpoint of slot 100 and has voted in slot 155.': ({ world: w }) =>
      jsonEqual(appliedIndexes(w, 5), [100]) && nodeVoteText(w, 5, 155) === '1.n1 x=1',
    'The vote is fsynced, and its Accepted is in flight to n1.': ({ world: w }) =>
      jsonEqual(syncedVoteTexts(w, 5, 155), ['1.n1 x=1']) && listInFlightMessages(w, 'Accepted').includes('n5>n1 155'),
    'n5 cannot apply slot 155, because it lacks slots 101 to 154.': ({ world: w }) =>
      [101, 130, 154].every((s) => nodeVoteText(w, 5, s) === '' && !nodeKnowsSlotChosen(w, 5, s)),
    'n5 will ask n1 for the entries from slot 101 on.': 'reasoning',
    'n1’s log starts at slot 151.': ({ world: w }) => floor(w, 1) === 150 && nodeKnowsSlotChosen(w, 1, 151),
    'What will n1 send first?': 'reasoning',
  },
  offer: {
    'n1 no longer has slot 101, so it sends its checkpoint of slot 150, which is 1,002 bytes.': (at) =>
      hasEventText(at, /^n5 is behind, so it asks n1 for the chosen entries in slots 101–155\.$/) &&
      at.eventTexts.at(-1) ===
        'n1 sends n5 its checkpoint of slots 1–150 (1002 bytes), because the entries that n5 needs are not in its log.',
    'The checkpoint takes 43 ms to reach n5, of which 10 ms is network delay and 33 ms is transfer time.': ({ world: w }) => {
      const { sentAt, arrivesAt } = w.flights().find((f) => f.message.type === 'InstallCheckpoint')!;
      return millis(arrivesAt - sentAt) === 43 && millis(arrivesAt - sentAt - w.config.delayMicros) === 33;
    },
  },
  installed: {
    'n5 has received the checkpoint.': (at) =>
      at.eventTexts.at(-1)!.startsWith('n5 replaces its state with n1’s checkpoint of slots 1–150'),
    'A single disk record, not yet fsynced, replaces n5’s state, session table, membership and log below slot 151.': ({ world: w }) => {
      const { record } = w.node(5).disk.rows.get(w.node(5).disk.rows.length - 1)!;
      return (
        jsonEqual(appliedIndexes(w, 5), [150]) &&
        record.type === 'checkpoint' &&
        record.checkpoint.index === 150 &&
        listInFlightMessages(w, 'Installed').length === 0 &&
        w.node(5).disk.sync !== null
      );
    },
    'n5 keeps its promise and its vote in slot 155, which comes after the checkpoint.': ({ world: w }) =>
      nodeVoteText(w, 5, 155) === '1.n1 x=1' && w.node(5).node.promised.node === 1,
    'Suppose n5 crashed now and lost this record.': ({ world: w }) =>
      durableCheckpoint(w, 5) === 100 && jsonEqual(syncedVoteTexts(w, 5, 155), ['1.n1 x=1']),
  },
  after: {
    'n1 still had slots 151 to 155 and sent them as entries.': (at) => hasEventText(at, /^n1 sends n5 the chosen entries in slots 151–155/),
    'n5 applied them on top of the checkpoint.': ({ world: w }) => jsonEqual(appliedIndexes(w, 5), [155]),
    'Its state now matches the other nodes, although it never saw slots 101 to 150.': (at) =>
      OTHER_NODES.every((n) => digest(at.world, n) === digest(at.world, 5) && jsonEqual(appliedIndexes(at.world, n), [155])) &&
      at.records.every((r) =>
        r.notes.every((n, i) => n.kind !== 'apply' || (r.noteActors?.[i] ?? r.actor) !== 5 || n.slot <= 100 || n.slot > 150),
      ),
    'Catching up took 149 ms from the restart.': (at) => sinceRestart(at) === 149,
    'Next, the same run uses coordinated checkpoints, so n1 waits up to 1 s for all five nodes to checkpoint slot 150.': 'reasoning',
    'What will n5 find if it restarts within that time?': 'reasoning',
  },
  waits: {
    'n2, n3 and n4 have told n1 that they have a checkpoint of slot 150.': (at) =>
      hasEventText(at, /It asks every node to take a checkpoint at slot 150\b/) &&
      [2, 3, 4].every((n) => hasEventText(at, new RegExp(`^n1 learns that n${n} has a checkpoint at slot 150\\.$`))),
    'n5 is down, and n1 is waiting for it.': (at) =>
      !isNodeUp(at.world, 5) &&
      durableCheckpoint(at.world, 5) === 100 &&
      at.runner.clock - timeOf(at, /It asks every node to take a checkpoint at slot 150\b/) < at.world.config.checkpointWaitMicros &&
      at.world.config.checkpointWaitMicros === 1_000_000,
    'Meanwhile the log on four disks still starts at slot 101, although a checkpoint covers most of it.': ({ world: w }) =>
      OTHER_NODES.every(
        (n) =>
          floor(w, n) === 100 && nodeKnowsSlotChosen(w, n, 101) && syncedVoteTexts(w, n, 101).length > 0 && durableCheckpoint(w, n) === 150,
      ),
    'Suppose n5 restarts now, and n1 sends it 55 entries of 64 bytes each instead of a checkpoint of 1,002 bytes.': ({ world: w }) =>
      w.node(1).node.checkpoint!.bytes === 1002 && w.node(1).node.leadership!.nextSlot === 155,
  },
  entries: {
    'n5 caught up 186 ms after its restart, compared with 149 ms in the first run.': (at) =>
      at.eventTexts.filter((t) => /^n1 sends n5 the chosen entries in slots 101–155/.test(t)).length === 1 && sinceRestart(at) === 186,
  },
};

// The runs have about 2,800 events, so they are memoized.
const runCache: LessonStopState[] = [];
const at = (stop: number): LessonStopState => (runCache[stop] ??= simulateToLessonStop(slowFollower, stop));

describe('Catching up after truncation', () => {
  slowFollower.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, at(i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('the checkpoint holds 25 keys, one deleted key, two sessions and five members', () => {
    const { state, configurations } = at(2).world.node(1).node.checkpoint!;
    expect([state.items.length, state.sessions.length, configurations.at(-1)!.members.length]).toEqual([26, 2, 5]);
    expect(state.items.filter(([, value]) => value === null)).toHaveLength(1);
  });

  it('both runs reach the same state after 155 slots, and only the first sends a checkpoint', () => {
    const [first, second] = [at(4), at(6)];
    expect(digest(second.world, 5)).toBe(digest(first.world, 5));
    const sent = (at: LessonStopState): number =>
      at.records.flatMap((r) => r.sent).filter((f) => f.message.type === 'InstallCheckpoint').length;
    expect([sent(first), sent(second)]).toEqual([1, 0]);
    for (const { world } of [first, second]) expect(world.nodes.map((n) => n.node.appliedIndex)).toEqual([155, 155, 155, 155, 155]);
  });

  it('the size of the entries matches the quiz feedback', () => {
    const { records } = at(6);
    const reply = records.flatMap((r) => r.sent).find((f) => f.message.type === 'CatchUpReply')!;
    expect(Math.round((MULTI_PAXOS.messageBytes(reply.message) / 1024) * 10)).toBe(35); // 3.5 KiB
  });
});
