// @module-tag slow
// Tests that Raft runs are described, drawn, stored, saved and exported correctly, and can be compared with Multi-Paxos.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { propertySeed, propertySeeds, USES_DEFAULT_SEEDS } from '../../base/seed-testing.ts';
import { eachByTier, seedRangesByTier } from '../../base/tier-testing.ts';
import type { Result } from '../../base/result.ts';
import { deserializeSimState, serializeSimState } from '../../core/history/snapshot.ts';
import { Timeline } from '../../core/history/timeline.ts';
import { findCurrentLeader } from '../../core/sim/protocol/reader.ts';
import { runFuzzSeed, DEFAULT_FUZZ_OPTIONS } from '../../addons/verification/model/search/run-seed.ts';
import { decodeStoredRow, encodeStoredRow } from '../storage/row-codec.ts';
import type { FlattenedRun } from '../../core/trace/exports/replay-events.ts';
import { exportFlattenedRun } from '../../core/trace/exports/exports.ts';
import { EXPORT_FORMATS } from '../../core/trace/exports/formats.ts';
import { timelineMarkersOf } from '../../core/narration/timeline-markers.ts';
import { readTrace, writeTrace } from '../../core/trace/trace-file.ts';
import { describeClusterDiagram } from '../../core/view/describe-cluster.ts';
import { deriveWhatIfActions } from '../../addons/experiments/what-if/model/derive-actions.ts';
import { runWhatIf } from '../../addons/experiments/what-if/model/what-if.ts';
import { durableDiskRows } from './persistence/disk-mirror.ts';
import { prepareTraceExport } from './runs/export-trace.ts';
import { loadAndSetUpScenario } from '../../core/scenario/open-scenario.ts';
import { buildDisplayedFrame } from './update-sender.ts';
import { describeEventWithViolation } from './queries/describe-checked-event.ts';
import type { ProtocolName } from '../../core/sim/protocol/protocol-registry.ts';

const PAXOS_WORDS = /\b(ballots?|slots?|chosen|promise[sd]?|checkpoints?|acceptors?|Phase|Copy at|undefined|NaN)\b/i;
const SPEC = readFileSync(new URL('../../protocols/raft/SPEC.md', import.meta.url), 'utf8');
const VIEW = { firstSlot: null, slots: 12 };

function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

function finish<T>(work: Generator<unknown, T>): T {
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
  }
}

function courseFrom(text: string): FlattenedRun {
  const { header, journal, startEvent } = unwrap(loadAndSetUpScenario(text));
  return { header, journal, events: startEvent };
}

function playCourse({ header, journal, events }: FlattenedRun, onEvent: (t: Timeline) => void = () => undefined): Timeline {
  const t = new Timeline(header, journal);
  while (t.tipEvent < events && t.forward() !== null) onEvent(t);
  return t;
}

const makeRandomRun = (seed: number): ReturnType<typeof runFuzzSeed> => runFuzzSeed(seed, { ...DEFAULT_FUZZ_OPTIONS, protocol: 'raft' });

describe('random runs of Raft', () => {
  for (const { seeds, label, tags } of seedRangesByTier({ slow: 6, soak: 25 }))
    it(`are described and drawn with Raft terms and rule tags: ${label}`, { tags }, () => {
      const foreign = new Set<string>();
      const rules = new Set<string>();
      for (const run of seeds.map(makeRandomRun))
        playCourse(run, (t) => {
          const record = t.live.record!;
          const described = describeEventWithViolation(record, t.live);
          for (const rule of described.rules) rules.add(rule);
          const marks = timelineMarkersOf(record, t.live.world).filter((m) => m.kind !== 'input');
          const shown = record.number % 40 === 0 ? describeClusterDiagram(buildDisplayedFrame(t, VIEW)) : [];
          for (const text of [described.text, described.causeText, ...marks.map((m) => m.text), ...shown])
            if (PAXOS_WORDS.test(text)) foreign.add(text);
        });
      expect([...foreign].slice(0, 8)).toEqual([]);
      expect([...rules].filter((rule) => !SPEC.includes(`**${rule}**`))).toEqual([]);
      if (USES_DEFAULT_SEEDS || tags.includes('soak')) expect(rules.size).toBeGreaterThan(20);
    });

  for (const { seeds, label, tags } of seedRangesByTier({ slow: 3, soak: 25 }))
    it(`round-trip their disk rows, states and traces: ${label}`, { tags }, () => {
      for (const run of seeds.map(makeRandomRun)) {
        const t = playCourse(run);
        expect(t.live.world.digest()).toBe(run.digest);
        const disks = durableDiskRows(t.live.world);
        for (const row of disks.flat()) expect(decodeStoredRow(encodeStoredRow(0, 0, row))).toEqual({ row, why: null });
        const both = [t.live.clone(), deserializeSimState(serializeSimState(t.live))];
        for (const moment of both) for (let i = 0; i < 100; i++) moment.step(run.journal);
        expect(both[1]!.world.digest()).toBe(both[0]!.world.digest());
        // Start a run from the node disks alone, as recovery does when the input journal is lost.
        const next = playCourse({ header: { config: run.header.config, disks }, journal: [], events: 300 });
        expect(next.violation).toBeNull();
        const { run: saved, digests } = prepareTraceExport(next);
        expect(unwrap(readTrace(writeTrace(saved, digests))).run.header).toEqual(saved.header);
      }
    });

  it('are exported in every format', () => {
    const run = makeRandomRun(propertySeed(1));
    for (const { id } of EXPORT_FORMATS) {
      const text = [...exportFlattenedRun(run, id)].map((part) => part.text).join('');
      expect(text.length).toBeGreaterThan(100);
      expect(text).not.toMatch(/undefined|NaN/);
    }
  });
});

describe('the Raft log in a frame', () => {
  const BEGIN = 'cluster 3 exact protocol=raft\ntimeout n1\nrun until applied 1 everywhere\ncommand x=1 to n1\nrun until stored 2 on n2';
  const cells = (more: string) => {
    const { log } = buildDisplayedFrame(playCourse(courseFrom(`${BEGIN}\n${more}`)), VIEW);
    return [log.truth[1]!.state, log.rows[1]!.cells[1]!.state];
  };

  it('distinguishes written, synced and committed entries', () => {
    expect(cells('')).toEqual(['empty', 'written']);
    expect(cells('run until sync n2')).toEqual(['chosen', 'voted']);
    expect(cells('run until committed 2')).toEqual(['applied', 'voted']);
  });

  it('shows only the disk of a server that is down', () => {
    expect(cells('run until applied 2 everywhere\ncrash n2')).toEqual(['applied', 'voted']);
    expect(cells('run until applied 2 everywhere\ncrash n2\nlose-disk n2')).toEqual(['applied', 'empty']);
  });
});

describe('data from the other protocol', () => {
  it('is rejected in a scenario', () => {
    expect(loadAndSetUpScenario('cluster 3 protocol=raft break=own-value')).toMatchObject({
      error: expect.stringContaining('a switch of raft'),
    });
    expect(loadAndSetUpScenario('cluster 3 break=any-log')).toMatchObject({ error: expect.stringContaining('a switch of multi-paxos') });
  });

  it.each([
    [{ type: 'promise', ballot: { round: 1, node: 1 }, commitIndex: 0 }, 'expected one that Raft writes'],
    [{ type: 'append', index: 900_000_000, term: 1, entry: { type: 'noop' } }, 'gap'],
  ] as const)('is rejected on a disk: %j', (record, why) => {
    const { run, digests } = prepareTraceExport(playCourse(courseFrom('cluster 1 protocol=raft')));
    const header = { ...run.header, disks: [[{ lsn: 2, record }]] };
    expect(readTrace(writeTrace({ ...run, header }, digests))).toMatchObject({ error: expect.stringContaining(why) });
  });
});

describe('replaying a script on the other protocol', () => {
  const compared = (course: FlattenedRun, protocol: ProtocolName) =>
    unwrap(
      finish(runWhatIf({ run: course, actions: finish(deriveWhatIfActions(course)), change: { protocol }, from: 0, triggers: new Map() })),
    );

  it.each([
    ['multi-paxos', 'raft'],
    ['raft', 'multi-paxos'],
  ] as const)('from %s to %s: applies the same command, crash and cut at the same times', (sourceProtocol, targetProtocol) => {
    const text = `cluster 5 protocol=${sourceProtocol} clients=2\ntimeout n2\nrun 500ms\ncommand q=7\nrun 100ms\ncrash n2\nrun 1s\ncut n3 -> n4\nrun 300ms`;
    const course = courseFrom(text);
    const { replayed, sides } = compared(course, targetProtocol);
    const inputsOf = (journal: FlattenedRun['journal']) => journal.map((e) => [e.at, e.input.kind]);
    expect(inputsOf(replayed.journal)).toEqual(inputsOf(course.journal));
    const worlds = sides.map((side) => side.timeline.live.world);
    expect(worlds.map((w) => w.rules.name)).toEqual([sourceProtocol, targetProtocol]);
    for (const w of worlds) expect(findCurrentLeader(w)!.node.machine.contents()).toContainEqual(['q', '7', 1]);
    expect(sides.map(({ outcomes }) => outcomes.meter.totals.elections)).toEqual([2, 2]);
  });

  it('drops the equivalent message, and reports a skipped action if there is none', () => {
    const text =
      'cluster 3 exact\ntimeout n1\nrun 200ms\ncommand x=1\nrun until proposal 1\ndrop Accept n1 -> n2\nrun until sent HeartbeatAck\ndrop HeartbeatAck';
    const { replayed, sides } = compared(courseFrom(text), 'raft');
    const { event } = replayed.journal.find((e) => e.input.kind === 'drop')!;
    const dropped = { flight: { to: 2, message: { type: 'AppendEntries', prevIndex: 1, entries: [{ term: 1 }] } } };
    expect(sides[1].timeline.momentAt(event + 1).record!.worldNotes).toMatchObject([dropped]);
    expect(replayed.skipped).toHaveLength(1);
  });

  eachByTier(
    it,
    { slow: 1 },
    propertySeeds(6),
  )('replays a random Raft run on Multi-Paxos without violations: seed %i', (seed) => {
    const { replayed, sides } = compared(makeRandomRun(seed), 'multi-paxos');
    expect([replayed.ends, sides[1].timeline.violation]).toEqual([null, null]);
  });
});
