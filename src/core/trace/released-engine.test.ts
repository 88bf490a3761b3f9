// Random runs that a release saved detect any accidental change of the engine. `REWRITE=1` records them for a new engine.
import '../../protocols/register/all.ts';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { DEFAULT_FUZZ_OPTIONS, runFuzzSeed } from '../../addons/verification/model/search/run-seed.ts';
import { eachByTier } from '../../base/tier-testing.ts';
import { unwrapOrReject } from '../../runtime/host/rejected-error.ts';
import { makeRunAnnotations } from '../history/run-annotations.ts';
import { ENGINE_VERSION } from '../sim/engines.ts';
import { replayFlattenedRun, type FlattenedRun } from './exports/replay-events.ts';
import { readTrace, writeTrace, type TraceDigest } from './trace-file.ts';

const FOLDER = `src/core/trace/testdata/engine-${ENGINE_VERSION}`;
const DIGEST_INTERVAL = 250;

const RUNS = Array.from({ length: 30 }, (_, i) => i + 1).flatMap((seed) =>
  (['multi-paxos', 'raft'] as const).map((protocol) => ({ protocol, seed, name: `${protocol}-seed-${seed}` })),
);

function computeDigests(run: FlattenedRun, isWanted: (event: number) => boolean): TraceDigest[] {
  const digests: TraceDigest[] = [];
  for (const { world } of replayFlattenedRun(run))
    if (isWanted(world.events)) digests.push({ event: world.events, digest: world.digest() });
  return digests;
}

function toTrace(name: string, run: FlattenedRun): string {
  const branches = [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip: run.events }];
  const journal = new Map([[0, run.journal.filter(({ event }) => event < run.events)]]);
  const digests = computeDigests(run, (event) => event === run.events || event % DIGEST_INTERVAL === 0);
  return writeTrace({ ...makeRunAnnotations(name), header: run.header, branches, journal, current: 0 }, new Map([[0, digests]]));
}

eachByTier(
  it,
  { quick: 10, slow: 'all' },
  RUNS,
)('$name replays with its digests', ({ protocol, seed, name }) => {
  const path = `${FOLDER}/${name}.synod`;
  if (process.env['REWRITE'] === '1' && !existsSync(path)) {
    mkdirSync(FOLDER, { recursive: true });
    writeFileSync(path, toTrace(name, runFuzzSeed(seed, { ...DEFAULT_FUZZ_OPTIONS, protocol })));
  }
  const { run, digests } = unwrapOrReject(readTrace(readFileSync(path, 'utf8')));
  const saved = digests.get(0)!;
  const events = new Set(saved.map(({ event }) => event));
  const replayed = computeDigests({ header: run.header, journal: run.journal.get(0)!, events: run.branches[0]!.tip }, (event) =>
    events.has(event),
  );
  expect(replayed, 'A change that alters released runs needs a new engine (docs/development/releasing.md).').toEqual(saved);
});
