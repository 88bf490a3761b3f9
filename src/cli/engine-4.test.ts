// Engine 4 runs on the current source, so every command supports it, and reports its known faults.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { declaredEngineVersion } from '../core/scenario/engine-line.ts';
import { ENGINE_4_ONLY_SCENARIO, STALE_READ_SCENARIO } from '../runtime/engines/testing.ts';
import { runCli } from './testing.ts';
import { EXPORT_FORMATS } from '../core/trace/exports/exports.ts';
import { ENGINE_VERSION } from '../core/sim/engines.ts';

const headerOf = (trace: string): Record<string, unknown> => JSON.parse(trace.slice(0, trace.indexOf('\n'))) as Record<string, unknown>;
const count = (text: string, part: string): number => text.split(part).length - 1;

describe('a trace of engine 4', () => {
  it('has the header that its release wrote', async () => {
    const released = headerOf(readFileSync('compat/released/engine-4/world-calm.synod', 'utf8'));
    const { out } = await runCli(['run', '-'], `engine 4\n${readFileSync('compat/released/engine-4/world-calm.txt', 'utf8')}`);
    expect(headerOf(out)).toEqual({ ...released, title: expect.any(String), author: '', notes: '' });
  });

  it('gets a later file version if it uses newer syntax', async () => {
    const { out } = await runCli(['run', '-'], 'engine 4\ncluster 3 break=overwrite-lease\nrun 1ms');
    expect(headerOf(out)).toMatchObject({ version: 5, engine: 4 });
    expect((await runCli(['verify', '-'], out.replace('"version":5', '"version":4'))).out).toContain('which version 4 does not have');
  });

  it('is rejected if its configuration also names an engine', async () => {
    const { out } = await runCli(['run', '-'], 'engine 4\nrun 1ms');
    expect(await runCli(['verify', '-'], out.replace('"config":{', '"config":{"engine":5,'))).toMatchObject({ code: 3 });
  });

  it('moves to the current engine, which does not have its fault', { tags: ['slow'] }, async () => {
    const { out: trace } = await runCli(['run', '-'], `engine 4\n${STALE_READ_SCENARIO}`);
    const { out: moved } = await runCli(['move', '-'], trace);
    expect(headerOf(moved)).toMatchObject({ engine: ENGINE_VERSION });
    expect(await runCli(['show', '-'], moved)).toMatchObject({ code: 0, err: '' });
  });
});

describe('a scenario of engine 4', () => {
  it('is exported in every format although it meets a known fault', { tags: ['slow'] }, async () => {
    for (const { id } of EXPORT_FORMATS)
      expect(await runCli(['export', '-', '--format', id], `engine 4\n${STALE_READ_SCENARIO}`), id).toMatchObject({ code: 0 });
  });

  it('keeps its engine when its trace becomes a lesson', { tags: ['slow'] }, async () => {
    const trace = readFileSync('compat/released/engine-4/world-calm.synod', 'utf8');
    const { out: lesson } = await runCli(['export', '-', '--format', 'lesson'], trace);
    expect([lesson.includes('- Engine: 4\n'), (await runCli(['lesson', '-'], lesson)).code]).toEqual([true, 0]);
  });

  it.each([[[]], [['--json']]])('names the fallback engine once when converted with %j', async (form) => {
    const { out } = await runCli(['scenario', '-', ...form], ENGINE_4_ONLY_SCENARIO);
    expect([declaredEngineVersion(out), count(out, 'engine')]).toEqual([4, 1]);
  });
});

describe('a known fault', () => {
  it('is named as the cause of a violation', async () => {
    const cause = /I10.*\nThis is a known fault of engine 4, “keep-read-confirmed”.*`synod move`/;
    const run = await runCli(['run', '-'], `engine 4\n${STALE_READ_SCENARIO}`);
    expect([run.code, run.err, count(run.err, 'keep-read-confirmed')]).toEqual([1, expect.stringMatching(cause), 1]);
    expect(await runCli(['show', '-'], run.out)).toEqual({ code: 1, out: expect.stringMatching(cause), err: '' });
  });

  it('is reported once on standard error if it violates no invariant', async () => {
    const { out: trace, ...run } = await runCli(['run', '-'], `engine 4\n${ENGINE_4_ONLY_SCENARIO}`);
    for (const { code, err } of [run, await runCli(['show', '-'], trace), await runCli(['verify', '-'], trace)])
      expect([code, count(err, 'known fault of engine 4, “transfer-without-quorum”')]).toEqual([0, 1]);
  });

  it('is named if the scenario cannot finish', async () =>
    expect(await runCli(['run', '-'], `engine 4\n${ENGINE_4_ONLY_SCENARIO}run until leader within 1s`)).toMatchObject({
      code: 3,
      err: expect.stringMatching(/did not come.* known fault of engine 4, “transfer-without-quorum”/),
    }));

  it('is suspected, but not named, on engine 3', async () => {
    const cause: unknown = expect.stringMatching(/I10.*\nAll rules are on, but the run uses engine 3\. Earlier engines have known faults/);
    const run = await runCli(['run', '-'], `engine 3\n${STALE_READ_SCENARIO}`);
    expect([run.err, (await runCli(['show', '-'], run.out)).out]).toEqual([cause, cause]);
  });

  it.each([3, 4])('is not blamed on engine %i for a violation that a rule switch causes', async (engine) => {
    const run = await runCli(['run', '-'], `engine ${engine}\n${readFileSync('compat/released/engine-3/broken-small-quorum.txt', 'utf8')}`);
    expect([run.code, run.err]).toEqual([1, expect.not.stringContaining('known fault')]);
  });
});
