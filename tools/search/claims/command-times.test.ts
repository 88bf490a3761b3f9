// @module-tag slow
// Checks what the commands' bars show for every reply, including those that no step shows, in runs with queues and slow disks.
import { describe, expect, it } from 'vitest';
import { seedRangesByTier } from '../../../src/base/tier-testing.ts';
import { Moment } from '../../../src/core/history/moment.ts';
import type { WorldConfig } from '../../../src/core/sim/config/config.ts';
import { PROTOCOL_NAMES } from '../../../src/core/sim/protocol/protocol-registry.ts';
import { checkPlantedErrors, checkRun, scenarioToRun } from './check-run.ts';
import { Rejection } from './ensure.ts';
import { ensureStaleRead } from './missed-writes.ts';
import { makeRandomRun, type RunToCheck } from './random-runs.ts';
import { RunRecord } from './run-record.ts';
import { Scene } from './scene.ts';
import { ensureSegments } from './segment-checks.ts';

const SETTINGS: readonly Partial<WorldConfig>[] = [
  {},
  { syncMicros: 30_000, window: 1, clients: 2 },
  { groupSize: 4, groupMicros: 5_000, batchSize: 4 },
  { receiveMicros: 900, sendMicros: 400, blockingSync: true, syncMicros: 8_000 },
  { duplicatePpm: 100_000, syncPolicy: 'each', cardKibPerSecond: 64 },
];

/** Returns the number of breakdowns, and a line for each false one and for each false mark. */
function checkReplies({ header, journal, events }: RunToCheck): { count: number; faults: string[] } {
  const run = new RunRecord(header, journal, events);
  const moment = Moment.first(header);
  const result = { count: 0, faults: [] as string[] };
  while (moment.event < run.events.length)
    for (const note of moment.step(journal)!.worldNotes.filter((each) => each.kind === 'answered')) {
      const segments = moment.commandTimes.segmentsOf(note);
      if (segments !== null) result.count++;
      try {
        if (segments !== null) ensureSegments(segments, run.command(note)!, run);
        if (moment.staleReads.has(note)) ensureStaleRead(run.command(note)!, new Scene(run, moment.event, []));
      } catch (error) {
        if (!(error instanceof Rejection)) throw error;
        result.faults.push(`event ${moment.event}: ${error.reason}`);
      }
    }
  return result;
}

describe.each(PROTOCOL_NAMES)('the bars in %s', (protocol) => {
  for (const { seeds, label, tags } of seedRangesByTier({ slow: 5, soak: 100 }))
    it(`match the events of the random runs of ${label}`, { tags }, () => {
      // Only the runs of even seeds have commands of the user.
      const results = seeds.map((seed) => checkReplies(makeRandomRun(2 * seed, protocol, SETTINGS[seed % SETTINGS.length])));
      expect(results.flatMap(({ faults }, i) => faults.map((fault) => `seed ${seeds[i]}, ${fault}`))).toEqual([]);
      expect(results.some(({ count }) => count > 0)).toBe(true);
    });
});

it('rejects a segment of a wrong length or kind', () => {
  const run = scenarioToRun('cluster 3 clients=0\ntimeout n1\ncommand x=1 to n1\nrun until acknowledged 1');
  const planted = checkPlantedErrors(checkRun({ ...run, events: 60 })).filter(({ field }) => field.startsWith('segments.'));
  expect(new Set(planted.map(({ field, isRejected }) => `${field} ${isRejected}`))).toEqual(
    new Set(['segments.kind true', 'segments.micros true']),
  );
});
