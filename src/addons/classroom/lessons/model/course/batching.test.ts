// Checks every statement and figure in the lesson "Batching commands" against the simulation.
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../../../base/tier-testing.ts';
import { findChosenOnDisks } from '../../../../../protocols/paxos/simulation/disk-votes-testing.ts';
import { predictCapacity } from '../../../../../core/metrics/performance-model.ts';
import type { World } from '../../../../../core/sim/world.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
import {
  appliedIndexes,
  metricsBeforeConfigChange,
  chosenEntryText,
  metricsAtLessonStop,
  listInFlightMessages,
  nodeKnowsSlotChosen,
  isLeaderWithBallot,
  jsonEqual,
  syncedVoteTexts,
  roundTo3Digits,
  hasEventText,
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

const batching = getBuiltInLesson('batching');

const NODES = [1, 2, 3, 4, 5];
const runs = new Map<string, LessonStopState>();
/** Returns the simulation state at a lesson stop, memoized. */
function runAt(id: string): LessonStopState {
  const run =
    runs.get(id) ??
    simulateToLessonStop(
      batching,
      batching.stops.findIndex((s) => s.id === id),
    );
  runs.set(id, run);
  return run;
}

type Measured = ReturnType<typeof metricsAtLessonStop>;
const messagesPerCommand = (f: Measured): number => roundTo3Digits(f.phase2 / f.commands);
const medianMs = (f: Measured): number => f.p50Micros / 1000;
const perSecond = (f: Measured): number => roundTo3Digits(f.perSecond);
/** Number of commands in the slot's chosen entry. */
const batchSizeAt = (w: World<MultiPaxos>, slot: number): number => {
  const e = w.node(1).node.log.chosen(slot)!;
  return e.type === 'commands' ? e.commands.length : 0;
};
const BATCH_ENTRY = 'x=1 +2';
const eventTimeMs = (at: LessonStopState, pattern: RegExp): number =>
  at.records[at.eventTexts.findIndex((t) => pattern.test(t))]!.at / 1000;

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  each: {
    'The leader n1 proposes each command immediately in its own slot.': ({ world: w }) =>
      isLeaderWithBallot(w, 1, '1.n1') &&
      w.config.batchSize === 1 &&
      Array.from({ length: 12 }, (_, i) => batchSizeAt(w, i + 1)).every((n) => n === 1),
    'Each command takes 24 ms and costs 8 messages, four Accept and four Accepted.': (at) =>
      messagesPerCommand(metricsAtLessonStop(at)) === 8 &&
      jsonEqual(
        [
          metricsAtLessonStop(at).answers,
          medianMs(metricsAtLessonStop(at)),
          metricsAtLessonStop(at).p99Micros,
          predictCapacity(at.world.config).commitMicros,
        ],
        [12, 24, 24_000, 14_000],
      ),
    'Now n1 collects commands into a batch until it has 16 of them or 10 ms have passed.': () =>
      jsonEqual([runAt('alone').world.config.batchSize, runAt('alone').world.config.batchMicros], [16, 10_000]),
  },
  alone: {
    'Latency has risen from 24 ms to 34 ms, and each command still costs 8 messages because every batch holds one command.': (at) =>
      jsonEqual(
        [
          medianMs(metricsAtLessonStop(at)),
          metricsAtLessonStop(at).p99Micros,
          medianMs(metricsBeforeConfigChange(at)),
          messagesPerCommand(metricsAtLessonStop(at)),
        ],
        [34, 34_000, 24, 8],
      ),
  },
  shared: {
    'Throughput is 469 commands per second, and median latency is still 34 ms.': (at) =>
      jsonEqual(
        [perSecond(metricsAtLessonStop(at)), medianMs(metricsAtLessonStop(at)), medianMs(metricsBeforeConfigChange(at))],
        [469, 34, 34],
      ),
    'A command now costs 1 message.': (at) =>
      jsonEqual(
        [messagesPerCommand(metricsAtLessonStop(at)), metricsAtLessonStop(at).commands, metricsAtLessonStop(at).phase2Rounds],
        [1, 256, 32],
      ),
    'An fsync takes 4 ms per record.': ({ world: w }) => w.config.syncMicros === 4_000,
  },
  off: {
    'Throughput has fallen from 469 to about 250 commands per second, and median latency has risen from 34 ms to 64 ms.': (at) =>
      jsonEqual(
        [metricsAtLessonStop(at), metricsBeforeConfigChange(at)].map((f) => [perSecond(f), medianMs(f)]),
        [
          [252, 64],
          [469, 34],
        ],
      ),
  },
  collecting: {
    'You have sent x=1, y=2 and z=3 to n1, which has held them in memory for 2 ms and will propose them together in slot 1.': (at) =>
      at.world.config.batchSize === 16 &&
      at.world.node(1).node.queue.length === 3 &&
      at.runner.clock / 1000 - eventTimeMs(at, /^n1 queues you#1, because it is collecting a batch/) === 2,
    'n1 crashes now.': 'reasoning',
  },
  again: {
    'n3 is the leader with ballot 2.n3.': ({ world: w }) => isLeaderWithBallot(w, 3, '2.n3'),
    'No promise reported a vote, so slot 1 was free.': (at) =>
      // All three commands were resent and chosen in slot 1 as one entry.
      hasEventText(at, /^n3 queues you\/3#1, because it is collecting a batch/) &&
      chosenEntryText(at.world, 3, 1) === BATCH_ENTRY &&
      jsonEqual(
        at.world.sessions.map((s) => s.acknowledged),
        [1, 1, 1],
      ) &&
      at.eventTexts.filter((t) => /promises ballot 2\.n3, .* It has no votes to report/.test(t)).length >= 2,
    'Suppose n1 proposes the batch, gets two of five votes and then crashes.': 'reasoning',
  },
  'one-vote': {
    'n1 has proposed the three commands as one entry in slot 1.': (at) =>
      nodeVoteText(at.world, 1, 1) === `1.n1 ${BATCH_ENTRY}` &&
      at.records.flatMap((r) => r.worldNotes).filter((n) => n.kind === 'dropped').length === 3,
    'Only n1 and n4 have fsynced a vote, so the entry is not chosen.': ({ world: w }) =>
      jsonEqual(
        NODES.filter((n) => syncedVoteTexts(w, n, 1).length > 0),
        [1, 4],
      ) &&
      findChosenOnDisks(w, 1) === null &&
      jsonEqual(listInFlightMessages(w, 'Accepted'), ['n4>n1 1']),
    'n1 crashes now.': 'reasoning',
    'n3 will become the leader with promises from n2 and n4.': () =>
      hasEventText(runAt('fate'), /^n3 becomes the leader of ballot 2\.n3, with promises from a quorum \(n2, n3 and n4\)/),
    'What will slot 1 hold?': 'reasoning',
  },
  fate: {
    'n3 adopted the whole entry from n4’s report, and it is chosen in slot 1.': (at) =>
      // Each retried command got its stored reply.
      at.eventTexts.filter((t) => /^n2 has already applied you.*#1, so it resends the stored reply/.test(t)).length === 3 &&
      jsonEqual(appliedIndexes(at.world, 2, 3), [1, 1]) &&
      hasEventText(at, /adopts x=1 \+2 in slot 1, because that vote has the highest reported ballot \(1\.n1, from n4\)/) &&
      chosenEntryText(at.world, 3, 1) === BATCH_ENTRY &&
      nodeVoteText(at.world, 3, 1) === `2.n3 ${BATCH_ENTRY}`,
    'With promises from n2 and n5 instead, n3 would have found none of the three commands.': ({ world: w }) =>
      // In slot 1, n2 and n5 have voted only in the new ballot.
      [2, 5].every((n) => jsonEqual(syncedVoteTexts(w, n, 1), [`2.n3 ${BATCH_ENTRY}`])),
  },
  epochs: {
    'In this new run, an epoch is limited to 4 commands and to 100 ms.': ({ world: w }) =>
      jsonEqual([w.config.batchSize, w.config.batchMicros], [4, 100_000]),
    'n1 opened one 20 ms ago, and has collected x=1, y=2 and z=3.': (at) =>
      at.world.node(1).node.queue.length === 3 && at.runner.clock / 1000 - eventTimeMs(at, /^n1 queues you#1/) === 20,
    'You send a fourth command, which reaches n1 in 10 ms.': ({ world: w }) => w.config.delayMicros === 10_000,
    'When will n1 propose it?': 'reasoning',
  },
};

describe('Batching commands', () => {
  eachByTier(
    it,
    { quick: 1, slow: 'all' },
    batching.stops.map((s) => [s.title, s] as const),
  )('the statements at "%s" are true', (_title, stop) => {
    expect(findLessonClaimFailures(stop, runAt(stop.id), PROOFS[stop.id] ?? {})).toEqual([]);
  });

  it('a slot shown as +11 holds twelve commands', { tags: ['slow'] }, () => {
    const { world } = runAt('shared');
    const slots = Array.from({ length: world.node(1).node.commitIndex }, (_, i) => i + 1);
    expect(
      slots
        .filter((slot) => nodeKnowsSlotChosen(world, 1, slot) && chosenEntryText(world, 1, slot).endsWith(' +11'))
        .map((slot) => batchSizeAt(world, slot)),
    ).toContain(12);
  });

  it('ends an epoch when the fourth command arrives, or 70 ms later without it', () => {
    const proposalAfter = (lines: string): readonly number[] => {
      const { records, world } = simulateLastTask(batching, lines);
      const proposal = records.find((r) => r.notes.some((n) => n.kind === 'propose'))!;
      return [(proposal.at - runAt('epochs').runner.clock) / 1000, batchSizeAt(world, 1)];
    };
    const fourthCommand = 'command w=4 to n1\nrun until acknowledged 4';
    expect(proposalAfter(fourthCommand)).toEqual([10, 4]);
    expect(proposalAfter(`run until acknowledged 3\n${fourthCommand}`)).toEqual([10 + 70, 3]);
  });

  it('no disk holds the three commands while n1 is batching them', () => {
    const { world } = runAt('collecting');
    expect(NODES.filter((n) => nodeVoteText(world, n, 1) !== '' || syncedVoteTexts(world, n, 1).length > 0)).toEqual([]);
  });
});
