import { describe, expect, it } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { makeLinearRun, type Run } from '../core/history/run.ts';
import { drainGenerator } from '../core/history/searching.ts';
import { defaultConfigOf, ENGINE_VERSION } from '../core/sim/index.ts';
import { writeTrace, type TraceFile } from '../core/trace/trace-file.ts';
import { verifyTraceDigests } from '../runtime/traces/replay-trace.ts';
import { readTraceOrThrow } from '../runtime/traces/open-source.ts';
import { makeRunAnnotations } from '../core/history/run-annotations.ts';
import { moveRun, upgradeRun } from './move-run.ts';
import { listOldTraces, OLD_ENGINE_VERSIONS, readDivergingTrace, readOldTrace, UPGRADABLE_TRACES } from './testing.ts';

const read = (text: string): TraceFile => readTraceOrThrow({ name: 'The trace', text });
const verify = (text: string): string => drainGenerator(verifyTraceDigests({ name: 'The trace', text })).says;
const verifyFile = ({ run, digests }: TraceFile): string => verify(writeTrace(run, digests));

describe.each(OLD_ENGINE_VERSIONS)('a released trace of engine %i', (engine) => {
  const diverging = listOldTraces(engine).filter((name) => !UPGRADABLE_TRACES.includes(name));

  eachByTier(
    it,
    { quick: 1, slow: 'all' },
    diverging,
  )('replays with its digests: %s', (name) => expect(verify(readOldTrace(engine, name))).toMatch(/^equal/));

  eachByTier(
    it,
    { quick: 1, slow: 3 },
    diverging,
  )('is not upgraded, and moves to a valid run with its annotations: %s', (name) => {
    const { run } = read(readOldTrace(engine, name));
    expect(drainGenerator(upgradeRun(run))).toBeNull();
    const { file, says } = drainGenerator(moveRun(run));
    expect([says, verifyFile(file)]).toEqual([expect.stringContaining('diverges at event'), expect.stringMatching(/^equal/)]);
    expect(file.run).toMatchObject({ title: run.title, author: run.author, notes: run.notes, branches: { length: run.branches.length } });
    const kept = [...file.run.bookmarks.map(({ title }) => title), file.run.privateNotes].join('\n');
    for (const { title } of run.bookmarks) expect(kept).toContain(title);
  });

  eachByTier(
    it,
    { quick: 1, slow: 'all' },
    UPGRADABLE_TRACES,
  )('is upgraded with its digests if its events are the same: %s', (name) => {
    const { run, digests } = read(readOldTrace(engine, name));
    const upgraded = drainGenerator(upgradeRun(run))!;
    expect(upgraded).toEqual({ ...run, header: { ...run.header, config: { ...run.header.config, engine: ENGINE_VERSION } } });
    expect(verifyFile({ run: upgraded, digests })).toMatch(/^equal/);
    expect(drainGenerator(moveRun(run))).toMatchObject({ file: { run: upgraded }, says: 'On engine 7 every event is the same.' });
  });
});

it('says that a violation is gone, and that bookmarks show other steps', () => {
  const { says } = drainGenerator(moveRun(read(readOldTrace(3, 'lesson-who-counts-run-2')).run));
  expect(says).toMatchInlineSnapshot(
    `"On engine 7 “First run” diverges at event 21. “First run” no longer violates Stable choice (I5). Later bookmarks may show other steps."`,
  );
});

it('moves the end of a lecture with its bookmark', () => {
  const { run } = read(readDivergingTrace(4));
  const { id: branch, tip: event } = run.branches[0]!;
  const lecture: Run = { ...run, bookmarks: [{ branch, event, title: 'The end', text: '' }], lectureEnd: { branch, event } };
  const moved = drainGenerator(moveRun(lecture)).file.run;
  expect(moved.lectureEnd).toEqual({ branch, event: moved.bookmarks[0]!.event });
  expect(moved.lectureEnd!.event).not.toBe(event);
});

it('does not upgrade a run whose planned inputs have other effects', () => {
  const { run } = read(readDivergingTrace(4));
  const root = run.branches[0]!;
  const start: Run = { ...run, bookmarks: [], branches: [{ ...root, tip: 0 }], current: root.id, journal: new Map() };
  const last = { event: root.tip, at: Number.MAX_SAFE_INTEGER, input: { kind: 'heal' } } as const;
  expect(drainGenerator(upgradeRun(start))).not.toBeNull();
  expect(drainGenerator(upgradeRun({ ...start, journal: new Map([[root.id, [...run.journal.get(root.id)!, last]]]) }))).toBeNull();
});

it('moves a run without the switch of a rule that no longer exists', () => {
  const config = { ...defaultConfigOf(5), switches: ['adopt-stale-stop' as const] };
  const run = makeLinearRun(makeRunAnnotations(''), { config }, [], 10);
  expect(drainGenerator(upgradeRun(run))).toBeNull();
  const { file, says } = drainGenerator(moveRun(run));
  expect([file.run.header.config.switches, says]).toEqual([[], expect.stringContaining('“adopt-stale-stop” is left out')]);
});

describe('the disks of engine 5', () => {
  const { alpha } = defaultConfigOf(ENGINE_VERSION);
  const vote = { type: 'vote', slot: 1, ballot: { round: 1, node: 1 }, entry: { type: 'noop' }, commitIndex: 0 };
  const change = (after: number): object => ({ ...vote, entry: { type: 'configuration', members: [1, 2], after } });
  const runFrom = (record: object): Run =>
    makeLinearRun(makeRunAnnotations(''), { config: defaultConfigOf(5), disks: [[{ lsn: 1, record }]] } as never, [], 0);

  it.each([
    [change(1), 'take effect 1 slot after their entry'],
    [{ type: 'checkpoint', checkpoint: { configurations: [{ slot: 3, from: 4 }] } }, 'take effect 1 slot after their entry'],
    [{ ...vote, configuration: 1 }, 'a vote that names a configuration'],
  ])('cannot start a run of the current engine if they depend on a rule that it lacks (%#)', (record, error) => {
    expect(drainGenerator(upgradeRun(runFrom(record)))).toBeNull();
    expect(() => drainGenerator(moveRun(runFrom(record)))).toThrow(error);
  });

  it.each([vote, change(alpha)])('can start one otherwise (%#)', (record) =>
    expect(drainGenerator(upgradeRun(runFrom(record)))).not.toBeNull(),
  );
});
