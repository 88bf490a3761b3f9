// Tests every command that takes a scenario with one that needs a legacy engine.
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { detectTraceEngine } from '../runtime/engines/trace-engine.ts';
import { lessonForEngine3, ENGINE_3_ONLY_SCENARIO, STALE_READ_SCENARIOS } from '../runtime/engines/testing.ts';
import { declaredEngineVersion, insertEngineDirective } from '../core/scenario/engine-line.ts';
import { EXPORT_FORMATS } from '../core/trace/exports/exports.ts';
import { runCli } from './testing.ts';
import { ENGINE_VERSION } from '../core/sim/engines.ts';

const NAMED = insertEngineDirective(ENGINE_3_ONLY_SCENARIO, 3);
const NOTICE: unknown = expect.stringContaining('Running on engine 3');

describe('run', () => {
  it.each([[[]], [['--seed', '9', '--until', '2s']]])(
    'writes a trace of the fallback engine, with options %j',
    { tags: ['slow'] },
    async (options) => {
      const { out } = await runCli(['run', '-', ...options], NAMED);
      expect(await runCli(['run', '-', ...options], ENGINE_3_ONLY_SCENARIO)).toEqual({ code: 0, out, err: NOTICE });
      expect(detectTraceEngine(out)).toBe(3);
      expect(await runCli(['verify', '-'], out)).toMatchObject({ code: 0, out: expect.stringContaining('equal') });
    },
  );

  it('rejects a fallback that violates an invariant before --until, but reports the violation on a named engine', async () => {
    const text = STALE_READ_SCENARIOS.onlyOnEngine3.replace(/run 20ms\n$/, '');
    const args = ['run', '-', '--until', '1s'];
    expect(await runCli(args, text)).toEqual({
      code: 3,
      out: '',
      err: expect.stringContaining('cannot be the fallback'),
    });
    expect(await runCli(args, insertEngineDirective(text, 3))).toMatchObject({ code: 1, err: expect.stringContaining('I10') });
  });
});

eachByTier(it, { quick: 1, slow: 'all' }, [...EXPORT_FORMATS.map((e) => e.id), 'svg'])(
  'export as %s gives the same output as for the trace',
  async (format) => {
    const args = ['export', '-', '--format', format];
    const { out } = await runCli(args, (await runCli(['run', '-'], NAMED)).out);
    expect(await runCli(args, ENGINE_3_ONLY_SCENARIO)).toEqual({ code: 0, out, err: NOTICE });
  },
);

it('show describes the run of the fallback engine', { tags: ['slow'] }, async () =>
  expect(await runCli(['show', '-'], ENGINE_3_ONLY_SCENARIO)).toEqual({
    code: 0,
    out: expect.stringMatching(/n2 .*candidate/),
    err: NOTICE,
  }),
);

describe('scenario', () => {
  it.each(['run until leader', 'expect chosen 999'])('writes the current engine into %j', async (text) => {
    for (const form of [[], ['--json']])
      expect(declaredEngineVersion((await runCli(['scenario', '-', ...form], text)).out)).toBe(ENGINE_VERSION);
  });

  it.each([[[]], [['--json']]])(
    'writes the fallback engine, and the output gives the same run, with options %j',
    { tags: ['slow'] },
    async (form) => {
      const text = ENGINE_3_ONLY_SCENARIO.replace('cluster 3', 'cluster 3 exact');
      const converted = await runCli(['scenario', '-', ...form], text);
      expect([declaredEngineVersion(converted.out), converted.err]).toEqual([3, NOTICE]);
      expect(await runCli(['run', '-'], converted.out)).toEqual(await runCli(['run', '-'], insertEngineDirective(text, 3)));
    },
  );
});

describe('a lesson', () => {
  it.each([
    ['lesson', 'no errors'],
    ['handout worksheet', 'image/svg+xml'],
    ['handout moodle', 'Which node is a candidate?'],
  ])('runs on its named engine or on the fallback in %s', { tags: ['slow'] }, async (command, expected) => {
    const args = [...command.split(' '), '-'];
    const named = await runCli(args, lessonForEngine3('- Engine: 3'));
    expect(named).toEqual({ code: 0, out: expect.stringContaining(expected), err: '' });
    expect(await runCli(args, lessonForEngine3())).toEqual({ ...named, err: NOTICE });
  });

  it.each([
    [ENGINE_VERSION, ':22: “candidacy n2” did not come'],
    [99, 'Engine 99 is unknown'],
  ])('is invalid if it specifies engine %i', async (engine, mistake) =>
    expect(await runCli(['lesson', '-'], lessonForEngine3(`- Engine: ${engine}`))).toMatchObject({
      code: 1,
      out: expect.stringContaining(mistake),
    }),
  );
});

it.each(['run', 'show', 'explore', 'scenario'])('%s rejects an unknown engine', async (command) =>
  expect(await runCli([command, '-'], 'engine 99\n')).toEqual({ code: 3, out: '', err: expect.stringContaining('Engine 99 is unknown') }),
);

it('an unexpected engine fallback fails a test', () =>
  expect(runCli(['run', '-'], ENGINE_3_ONLY_SCENARIO)).rejects.toThrow('relies on the fallback'));
