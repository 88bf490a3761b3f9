// Round-trip and backward compatibility tests for trace files. Invalid files are tested separately.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../base/tier-testing.ts';
import { makeRunAnnotations } from '../history/run-annotations.ts';
import type { Run } from '../history/run.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../sim/config/config.ts';
import type { DiskRow, SimulationInput, InputJournalEntry } from '../sim/inputs.ts';
import { computeReplayDigests, SCRIPTED_TEST_RUNS, runTestScript, makePutCommandInput, makeTwoBranchRun, SAMPLE_TRACE } from './testing.ts';
import { TRACE_FILE_VERSION, readTrace, writeTrace, type TraceFile } from './trace-file.ts';

const parseOrThrow = (text: string): TraceFile => {
  const read = readTrace(text);
  if (!read.ok) throw new Error(read.error);
  return read.value;
};
const disks: DiskRow[][] = [
  [
    { lsn: 1, record: { type: 'identity', node: 1, incarnation: 1 } },
    { lsn: 2, record: { type: 'vote', ballot: { round: 1, node: 1 }, slot: 1, entry: { type: 'noop' }, commitIndex: 0 } },
    {
      lsn: 3,
      record: {
        type: 'learned',
        slot: 2,
        entry: { type: 'commands', commands: [{ session: 101_000, sequence: 1, operation: { op: 'get', key: 'x' } }] },
        commitIndex: 0,
      },
      flaw: 'torn',
    },
  ],
  [],
  [{ lsn: 1, record: { type: 'identity', node: 3, incarnation: 1 } }],
];
const small = makeTwoBranchRun(
  { config: { ...DEFAULT_CONFIG, seed: 11, nodes: 3 }, disks },
  [{ event: 40, at: 30_000_000, input: makePutCommandInput('x', '<b>&"é∅\u2028') }],
  0,
);
const TEXT = writeTrace(SAMPLE_TRACE.run, SAMPLE_TRACE.digests);

describe('a trace file', () => {
  eachByTier(
    it,
    { quick: 1, slow: 'all' },
    SCRIPTED_TEST_RUNS.map((p) => [p.name, p] as const),
  )('round-trips a run that replays identically: %s', (_name, script) => {
    const journal: InputJournalEntry[] = [];
    const config: WorldConfig = { ...DEFAULT_CONFIG, ...script.config };
    let tip = 0;
    let digest = 0;
    runTestScript(script, (record, world) => {
      if (record.happening.kind === 'input') journal.push({ event: record.number, at: record.at, input: record.happening.input });
      tip = world.events;
      digest = world.digest();
    });
    const { run, digests } = makeTwoBranchRun({ config }, journal, tip, script.name);
    const file = parseOrThrow(writeTrace(run, digests));
    expect(file.run).toEqual(run);
    expect(file.digests).toEqual(digests);
    const again = computeReplayDigests(file.run.header, file.run.journal.get(0)!, tip);
    expect(again).toEqual(digests.get(0));
    expect(again.at(-1)).toEqual({ event: tip, digest });
  });

  it('round-trips disks, including empty ones, and arbitrary text', () => {
    const journal = small.run.journal.get(0)!;
    const run: Run = {
      ...small.run,
      branches: [{ ...small.run.branches[0]!, tip: 41 }],
      journal: new Map([[0, journal]]),
      title: '<script>alert(1)</script>',
    };
    expect(parseOrThrow(writeTrace(run, new Map())).run).toEqual(run);
  });

  it('round-trips random journals', { tags: ['slow'] }, async () => {
    const micros = fc.nat(10_000_000);
    const n = fc.integer({ min: 1, max: 5 });
    const text = fc.string({ unit: 'grapheme', maxLength: 20 });
    const key = fc.string({ minLength: 1, maxLength: 8 });
    const input: fc.Arbitrary<SimulationInput> = fc.oneof(
      fc.record({ kind: fc.constantFrom('crash' as const, 'restart' as const, 'pause' as const, 'isolate' as const), node: n }),
      fc.record({ kind: fc.constant('delay' as const), flight: fc.nat(), byMicros: micros }),
      fc.record({ kind: fc.constant('partition' as const), groups: fc.array(fc.array(n, { maxLength: 5 }), { maxLength: 5 }) }),
      fc.record({ kind: fc.constant('set-node-sync' as const), node: n, micros: fc.option(micros) }),
      fc.record({
        kind: fc.constant('set' as const),
        field: fc.constantFrom('lossPpm' as const, 'fifo' as const),
        value: fc.oneof(fc.nat(900_000), fc.boolean()),
      }),
      fc.record({
        kind: fc.constant('command' as const),
        operation: fc.record({ op: fc.constant('put' as const), key, value: text }),
        to: n,
      }),
    );
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.integer({ min: 1, max: 50 }), micros, input), { maxLength: 40 }),
        fc.nat(4_294_967_295),
        text,
        (steps, seed, title) => {
          let event = 0;
          let at = 0;
          const journal = steps.map(([gap, span, i]) => ({ event: (event += gap), at: (at += span), input: i }));
          const run: Run = {
            ...makeRunAnnotations(title),
            header: { config: { ...DEFAULT_CONFIG, seed } },
            branches: [{ id: 3, name: title, parent: null, forkEvent: 0, tip: event + 1 }],
            journal: new Map([[3, journal]]),
            current: 3,
          };
          expect(parseOrThrow(writeTrace(run, new Map())).run).toEqual(run);
        },
      ),
      { numRuns: 150 },
    );
  });

  // `old-runs` has the files of version 3.
  it.each(Array.from({ length: TRACE_FILE_VERSION - 3 }, (_, i) => i + 4))(
    'of version %i still opens, and replays identically',
    (version) => {
      const path = new URL(`./testdata/version-${version}.synod`, import.meta.url);
      if (process.env['REWRITE'] === '1' && version === TRACE_FILE_VERSION && !existsSync(path)) writeFileSync(path, TEXT); // Existing fixtures are never overwritten.
      const text = readFileSync(path, 'utf8');
      expect(JSON.parse(text.slice(0, text.indexOf('\n')))).toMatchObject({ version });
      const { run, digests } = parseOrThrow(text);
      expect([run.title, run.branches.length, run.header.config.seed]).toEqual(['A run', 2, 11]);
      expect(computeReplayDigests(run.header, run.journal.get(0)!, run.branches[0]!.tip)).toEqual(digests.get(0));
    },
  );

  it('may begin with a byte order mark and have Windows line ends', () => {
    expect(parseOrThrow(`\ufeff${TEXT.replaceAll('\n', '\r\n')}`).run).toEqual(SAMPLE_TRACE.run);
  });
});
