// Engine 7 lacks a rule of engine 5, and cannot read every disk that engine 5 wrote.
import { describe, expect, it } from 'vitest';
import { findRunHeaderError } from '../core/sim/validate-input.ts';
import { defaultConfigOf, parseWorldConfig } from '../core/sim/config/config.ts';
import type { RunHeader } from '../core/sim/inputs.ts';
import { ruleSwitchesOf } from '../core/sim/config/switches.ts';
import { runCli } from './testing.ts';

describe('a switch whose rule is gone', () => {
  const SCENARIO = 'cluster 3 break=adopt-stale-stop\nrun until leader\n';
  const NOTE = 'Running on engine 5, an earlier version of the simulator, because engine 7 does not have the rule';
  const ERROR = 'needs engine 5 or earlier, because engine 7 does not have its rule';

  it('runs on engine 5 with a note, and the run cannot be moved', async () => {
    const run = await runCli(['run', '-'], SCENARIO);
    expect(run).toMatchObject({ code: 0, out: expect.stringContaining('"version":5,"engine":5'), err: expect.stringContaining(NOTE) });
    expect((await runCli(['move', '-'], run.out)).err).toContain(ERROR);
    expect((await runCli(['scenario', '-'], SCENARIO)).out).toContain('engine 5');
  });

  it('selects engine 5 in a configuration that names no engine', () => {
    expect(parseWorldConfig({ switches: ['adopt-stale-stop'] })).toMatchObject({ value: { engine: 5 } });
  });

  it('is an error on engine 7, and is not offered there', async () => {
    expect((await runCli(['run', '-'], `engine 7\n${SCENARIO}`)).err).toContain(ERROR);
    expect([5, 6].map((engine) => ruleSwitchesOf('multi-paxos').includes('adopt-stale-stop'))).toEqual([true, false]);
  });
});

describe('the disks of engine 5', () => {
  const { alpha } = defaultConfigOf(6);
  const vote = { type: 'vote', slot: 1, ballot: { round: 1, node: 1 }, entry: { type: 'noop' }, commitIndex: 0 };
  const change = (after: number): object => ({ ...vote, entry: { type: 'configuration', members: [1, 2], after } });
  const checkpoint = (from: number): object => ({ type: 'checkpoint', checkpoint: { configurations: [{ slot: 3, from }] } });
  const errorOn = (engine: number, record: object): string | null =>
    findRunHeaderError({ config: defaultConfigOf(engine), disks: [[{ lsn: 1, record }]] } as unknown as RunHeader);

  it.each([
    [change(1), 'take effect 1 slot after their entry'],
    [checkpoint(4), 'take effect 1 slot after their entry'],
    [{ ...vote, configuration: 1 }, 'a vote that names a configuration'],
  ])('cannot start a run of engine 7 if they depend on a rule that it lacks (%#)', (record, error) => {
    expect([errorOn(5, record), errorOn(6, record)]).toEqual([null, expect.stringContaining(error)]);
  });

  it.each([vote, change(alpha), checkpoint(3 + alpha)])('can start one otherwise (%#)', (record) => expect(errorOn(6, record)).toBeNull());
});
