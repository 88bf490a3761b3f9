// @module-tag slow
import '../../../../protocols/register/all.ts';
import { expect, it } from 'vitest';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { replayJournal } from '../../../../core/history/replay-journal.ts';
import type { ClientReplyNote } from '../../../../core/metrics/totals.ts';
import { changedConfigFields } from '../../../../core/scenario/config-change.ts';
import type { LoadedScenario } from '../../../../core/scenario/open-scenario.ts';
import { findCurrentLeader, makeAnyWorld, nodeStateReaderOf } from '../../../../core/sim/index.ts';
import { makeSteppedRun } from '../../../../core/steps/testing.ts';
import { DURABILITY_RUNS, type DurabilityRunId } from './durability-runs.ts';
import { loadDurabilityRun, measureDurability, type DurabilityMeasurement } from './measure-durability.ts';

const LOSING_RUNS: readonly DurabilityRunId[] = ['background', 'lying-disk'];

/** Counts without the log: each session of the recovered state machine has the number of its last executed command. */
function countWritesMissingFromState({ header, journal, opening, startEvent }: LoadedScenario): number {
  const world = makeAnyWorld(header);
  const replies: ClientReplyNote[] = [];
  // Stops when the new leader has completed the old log, because the clients' later commands would advance their sessions.
  for (const { number, worldNotes } of replayJournal(world, journal, startEvent)) {
    const leader = findCurrentLeader(world)?.node;
    if (number <= opening.event) replies.push(...worldNotes.filter((note) => note.kind === 'answered'));
    else if (leader !== undefined && leader.commitIndex >= nodeStateReaderOf(world).lastRecoveredSlot!(leader)!) break;
  }
  const { sessions } = findCurrentLeader(world)!.node.machine.dump();
  const lastExecuted = new Map(sessions.map(([session, sequence]) => [session, sequence]));
  const writes = replies.filter(({ operation, result }) => operation.op !== 'cas' || result.ok === true);
  return writes.filter(({ session, sequence }) => sequence > lastExecuted.get(session)!).length;
}

it('the runs differ only in their disks, and open just before the same power failure', () => {
  const [first, ...others] = DURABILITY_RUNS.map((run) => loadDurabilityRun(run));
  for (const { header, journal, opening } of others) {
    // With a battery, the cache decides the fsync latency.
    expect(header.config.battery ? ['battery', 'syncMicros'] : ['syncPolicy', 'groupMicros']).toEqual(
      expect.arrayContaining([...changedConfigFields(first!.header.config, header.config)]),
    );
    expect(opening.at).toBe(first!.opening.at);
    expect(journal.find(({ event }) => event === opening.event)).toMatchObject({ at: opening.at, input: { kind: 'power-failure' } });
  }
});

eachByTier(
  it,
  { slow: 'all' },
  DURABILITY_RUNS,
)('%s: the lost writes are those that the recovered state lacks, and that the steps name', (id) => {
  const run = loadDurabilityRun(id);
  const { lostWrites } = measureDurability(run);
  expect(lostWrites > 0).toBe(LOSING_RUNS.includes(id));
  expect(lostWrites).toBe(countWritesMissingFromState(run));
  const steps = makeSteppedRun(run.header, run.journal, run.opening.event).index.between(run.opening.event + 1, run.startEvent + 1);
  const named = [...steps].flatMap(({ claims }) => claims.flatMap((claim) => (claim.kind === 'write-lost' ? [claim.writes.length] : [])));
  expect(named).toEqual(lostWrites === 0 ? [] : [lostWrites]);
});

eachByTier(
  it,
  { slow: 1 },
  [2, 3, 4, 5, 6, 7, 8, 9, 10, 11],
)('the order of the rows is the same with seed %i', (seed) => {
  const measure = (run: DurabilityRunId): DurabilityMeasurement => measureDurability(loadDurabilityRun(run, seed));
  const [each, group, background, battery] = [measure('each'), measure('group'), measure('background'), measure('battery')];
  expect(group.writesPerSecond).toBeGreaterThan(3 * each.writesPerSecond);
  expect(battery.writesPerSecond).toBeGreaterThan(3 * group.writesPerSecond);
  expect(background.writesPerSecond / battery.writesPerSecond).toBeCloseTo(1, 1);
  expect([each, group, battery].map(({ lostWrites }) => lostWrites)).toEqual([0, 0, 0]);
  expect(background.lostWrites).toBeGreaterThan(100);
});
