// @module-tag slow
// Checks every statement and figure in the lesson "The fsync bottleneck" against the simulation.
import { describe, expect, it } from 'vitest';

import { formatAddress } from '../../../../../base/index.ts';
import { predictCapacity } from '../../../../../core/metrics/performance-model.ts';
import type { World } from '../../../../../core/sim/world.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
import {
  metricsBeforeConfigChange,
  metricsAtLessonStop,
  listInFlightMessages,
  isLeaderWithBallot,
  jsonEqual,
  syncedVoteTexts,
  roundTo3Digits,
  hasEventText,
  isNodeUp,
  nodeVoteText,
} from '../world-queries-testing.ts';
import {
  simulateLastTask,
  simulateToLessonStop,
  findLessonClaimFailures,
  type LessonStopState,
  type LessonClaimCheck,
} from '../testing.ts';
import type { MultiPaxos } from '../../../../../protocols/paxos/simulation/multi-paxos.ts';

const syncBottleneck = getBuiltInLesson('sync-bottleneck');

const NODES = [1, 2, 3];

const runs = new Map<string, LessonStopState>();
/** Returns the run's state at a lesson stop, memoized. */
function runAt(id: string): LessonStopState {
  const stop = syncBottleneck.stops.findIndex((s) => s.id === id);
  const run = runs.get(id) ?? simulateToLessonStop(syncBottleneck, stop);
  runs.set(id, run);
  return run;
}

const millis = (micros: number): number => roundTo3Digits(micros / 1000);
const perSecond = (at: LessonStopState): number => roundTo3Digits(metricsAtLessonStop(at).perSecond);
const medianMs = (at: LessonStopState): number => millis(metricsAtLessonStop(at).p50Micros);

const unsyncedCounts = (w: World<MultiPaxos>): number[] => w.nodes.map((n) => n.disk.rows.length - n.disk.durable);
const held = (w: World<MultiPaxos>): number => w.nodes.flatMap((n) => n.disk.held.flatMap((h) => h.sends)).length;

/** Maps each acknowledged command (`session#sequence`) to the slot in which it was chosen. */
function answered({ records }: LessonStopState): Map<string, number> {
  const slots = new Map<string, number>();
  const acknowledged = new Map<string, number>();
  for (const r of records) {
    for (const n of r.notes)
      if (n.kind === 'chosen' && n.how === 'quorum' && n.entry.type === 'commands')
        for (const c of n.entry.commands) slots.set(`${c.session}#${c.sequence}`, n.slot);
    for (const n of r.worldNotes)
      if (n.kind === 'answered') acknowledged.set(`${n.session}#${n.sequence}`, slots.get(`${n.session}#${n.sequence}`)!);
  }
  return acknowledged;
}
/** Number of disks that have a synced vote for the slot. */
const disksWith = (w: World<MultiPaxos>, slot: number): number => NODES.filter((n) => syncedVoteTexts(w, n, slot).length > 0).length;
const lostAcknowledgedSlots = (at: LessonStopState): number[] =>
  [...answered(at).values()].filter((slot) => disksWith(at.world, slot) === 0);
const answeredTo = (at: LessonStopState, slot: number): string => {
  const [id] = [...answered(at)].find(([, s]) => s === slot)!;
  const note = at.records.flatMap((r) => r.worldNotes).find((n) => n.kind === 'answered' && `${n.session}#${n.sequence}` === id)!;
  return note.kind === 'answered' ? formatAddress(note.client) : '';
};
/** For each node, the largest number of records covered by one sync within `withinMicros` of the last setting change. */
function largestSyncs({ records, eventTexts: sentences }: LessonStopState, withinMicros: number): number[] {
  const change = records.findLast((r) => r.happening.kind === 'input')!;
  const soon = sentences.filter((_, i) => records[i]!.number > change.number && records[i]!.at - change.at <= withinMicros);
  return NODES.map((n) => {
    const sync = new RegExp(`^n${n} completes an fsync of (\\d+) record`);
    return Math.max(...soon.map((t) => Number(sync.exec(t)?.[1] ?? 0)));
  });
}

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  one: {
    'A message takes 5 ms in each direction.': ({ world: w }) => w.config.delayMicros === 5_000 && w.config.jitterMicros === 0,
    'An fsync, which makes a written record durable, takes 8 ms and covers one record at a time.': ({ world: w }) =>
      w.config.syncMicros === 8_000 && w.config.syncJitterPercent === 0 && w.config.syncPolicy === 'each',
    'The leader n1 has a window of 1, so it may have only one slot open.': ({ world: w }) =>
      isLeaderWithBallot(w, 1, '1.n1') && w.config.window === 1,
    'n1 has just proposed x=1 in slot 1.': ({ world: w, records }) =>
      nodeVoteText(w, 1, 1) === '1.n1 x=1' &&
      records.at(-1)!.notes.some((n) => n.kind === 'propose') &&
      jsonEqual(listInFlightMessages(w, 'Accept'), ['n1>n2 1', 'n1>n3 1']) &&
      w.node(1).disk.sync !== null,
  },
  'one-by-one': {
    'Throughput is 55.6 commands per second, or 1000 / 18, because each slot takes a round trip plus a follower’s fsync.': (at) =>
      perSecond(at) === 55.6 &&
      roundTo3Digits(predictCapacity(at.world.config).serialCommandsPerSecond) === 55.6 &&
      predictCapacity(at.world.config).commitMicros === 18_000,
    'Median latency is 144 ms, or 8 × 18 ms, because each client waits behind seven others.': (at) =>
      medianMs(at) === 144 && medianMs(at) === 8 * 18,
    'The disks are mostly idle, working for only 8 ms out of every 18 ms.': (at) => {
      const syncs = at.eventTexts.filter((t) => t.startsWith('n2 completes an fsync')).length;
      return Math.abs((syncs * 8) / (metricsAtLessonStop(at).spanMicros / 1000) - 8 / 18) < 0.05;
    },
    'Now n1 may have 64 slots open at once, which is called pipelining.': 'reasoning',
  },
  pipelined: {
    'Throughput has risen from 55.6 to 125 commands per second.': (at) =>
      perSecond(at) === 125 &&
      roundTo3Digits(metricsBeforeConfigChange(at).perSecond) === 55.6 &&
      predictCapacity(at.world.config).pipelinedCommandsPerSecond === 125,
    'A command takes 64 ms, but eight are in flight at once, and 8 / 0.064 = 125.': (at) =>
      medianMs(at) === 64 && at.world.config.clients === 8 && 8 / 0.064 === 125,
    'Now new clients send 200 commands per second regardless of replies.': 'reasoning',
  },
  queue: {
    'Throughput is still 124 commands per second.': (at) => perSecond(at) === 124,
    'The excess is queued, with at least 53 records on each disk, which is over 400 ms of work.': ({ world: w }) =>
      jsonEqual(unsyncedCounts(w), [54, 53, 53]) &&
      Math.min(...w.nodes.map((n) => n.disk.sync!.dueAt - w.now + (n.disk.rows.length - n.disk.durable - 1) * 8_000)) > 400_000,
    'Client c4 timed out after 250 ms and resent its request.': (at) =>
      at.world.config.clientTimeoutMicros === 250_000 &&
      jsonEqual(
        at.world.sessions.filter((s) => s.state === 'unknown').map((s) => formatAddress(s.client)),
        ['c4'],
      ) &&
      /^c4 times out without knowing .* is retried at n2\.$/.test(at.eventTexts.at(-1)!),
  },
  group: {
    'A single fsync on each disk cleared its whole queue of at least 52 records.': (at) =>
      jsonEqual(largestSyncs(at, 15_000), [55, 52, 52]) && perSecond(at) > 200,
    'Median latency is 31.2 ms.': (at) => medianMs(at) === 31.2,
    'So far 500 commands have been acknowledged.': (at) => answered(at).size === 500,
    'n2 and n3 each have 4 records that are not yet fsynced when the power fails on all three nodes.': ({ world: w }) =>
      jsonEqual(unsyncedCounts(w), [0, 4, 4]),
  },
  plug: {
    'n2 and n3 lost 4 records each, and n1 lost none.': ({ records }) =>
      jsonEqual(
        records.at(-1)!.worldNotes.flatMap((n) => (n.kind === 'crashed' ? [[n.node, n.lost.length]] : [])),
        [
          [1, 0],
          [2, 4],
          [3, 4],
        ],
      ),
    'The last group, slots 502 to 505, had not been acknowledged, so its outcome is unknown.': ({ world: w }) =>
      jsonEqual(
        [501, 502, 503, 504, 505, 506].map((s) => disksWith(w, s)),
        [3, 1, 1, 1, 1, 0],
      ),
    'A node can also delay its fsync until 12 records are queued or 4 ms have passed.': 'reasoning',
  },
  early: {
    'Median latency is 20 ms, compared with 31.2 ms for group commit.': (at) =>
      answered(at).size === 95 && medianMs(at) === 20 && medianMs(runAt('group')) === 31.2,
    'But x=65 in slot 94 and x=87 in slot 95 have been acknowledged while they exist only in write caches.': (at) =>
      held(at.world) === 0 &&
      jsonEqual(lostAcknowledgedSlots(at), [94, 95]) &&
      jsonEqual(
        [94, 95].map((s) => NODES.map((n) => nodeVoteText(at.world, n, s))),
        ['x=65', 'x=87'].map((e) => NODES.map(() => `1.n1 ${e}`)),
      ) &&
      hasEventText(at, /^c3 receives the reply to .*: x=65 is done/) &&
      hasEventText(at, /^c4 receives the reply to .*: x=87 is done/),
  },
  gone: {
    'x=65 and x=87 were acknowledged to c3 and c4, but no disk has them.': (at) =>
      jsonEqual(lostAcknowledgedSlots(at), [94, 95]) &&
      jsonEqual(
        [94, 95].map((s) => answeredTo(at, s)),
        ['c3', 'c4'],
      ) &&
      NODES.every((n) => isNodeUp(at.world, n)),
    'The next leader will find slots 94 and 95 empty and use them for other commands.': (at) =>
      at.runner.violation!.invariant === 'I4' && at.runner.violation!.slot === 94 && disksWith(at.world, 94) === 0,
  },
  hardware: {
    'On SSDs with a 1 ms fsync, median latency was 21 ms.': (at) =>
      at.world.config.syncPolicy === 'each' && millis(metricsBeforeConfigChange(at).p50Micros) === 21,
    'On 8 ms disks with a battery-backed cache, median latency is 20.1 ms, and a crash loses no records.': (at) =>
      at.world.config.battery && at.world.config.syncMicros === 8_000 && medianMs(at) === 20.1,
    'If you make n2’s battery fail and then crash n2, an invariant is violated.': 'reasoning',
    'Each record needs its own 10 ms fsync, a message takes 1 ms, and the window is large.': 'reasoning',
    'Clients send 150 commands per second.': 'reasoning',
  },
  background: {
    'A node replies as soon as it has written a record, and a timer fsyncs its write cache up to 200 ms later.': ({ world: w }) =>
      w.config.syncPolicy === 'background' && w.config.groupMicros === 200_000 && held(w) === 0,
    'You have sent a=1, b=2 and c=3, and all three are acknowledged.': (at) => jsonEqual([...answered(at).values()], [1, 2, 3]),
    'Each node’s timer last fired between a=1 and b=2.': ({ world: w }) =>
      NODES.every((n) => nodeVoteText(w, n, 2) === '1.n1 b=2') && jsonEqual(unsyncedCounts(w), [2, 2, 2]),
  },
};

describe('The fsync bottleneck', () => {
  it.each(syncBottleneck.stops.map((s) => [s.title, s] as const))('the statements at "%s" are true', (_title, stop) => {
    expect(findLessonClaimFailures(stop, runAt(stop.id), PROOFS[stop.id] ?? {})).toEqual([]);
  });

  it('uses the same load in every part except the first', () => {
    for (const id of ['queue', 'group', 'early', 'hardware']) {
      const { config } = runAt(id).world;
      expect([id, config.load, config.clients * config.openPerSecond, config.delayMicros, config.window]).toEqual([
        id,
        'open',
        200,
        5_000,
        64,
      ]);
    }
  });

  it('has every acknowledged command on a quorum of disks after the power failure', () => {
    const { world } = runAt('plug');
    const slots = [...answered(runAt('plug')).values()];
    expect([slots.length, slots.filter((slot) => disksWith(world, slot) < 2)]).toEqual([500, []]);
  });

  it('loses the two most recent acknowledged commands to a power failure with background sync', () => {
    const at = simulateLastTask(syncBottleneck, 'power failure');
    expect([lostAcknowledgedSlots(at), disksWith(at.world, 1)]).toEqual([[2, 3], 3]);
  });

  it('loses no data with a working battery, and violates I4 after the battery fails', () => {
    const { runner, world } = runAt('hardware');
    expect([lostAcknowledgedSlots(runAt('hardware')), unsyncedCounts(world)]).toEqual([[], [0, 0, 0]]);
    expect([runner.input({ kind: 'battery-failure', node: 2 }), runner.input({ kind: 'crash', node: 2 })]).toEqual([null, null]);
    expect(runner.violation?.invariant).toBe('I4');
  });
});
