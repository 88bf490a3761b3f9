// A text runs on the engine that it names, or else on the current one.
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { declaredEngineVersion } from '../core/scenario/engine-line.ts';
import { ENGINE_VERSION } from '../core/sim/engines.ts';
import { EXPORT_FORMATS } from '../core/trace/exports/exports.ts';
import {
  ENGINE_3_ONLY_SCENARIO,
  ENGINE_4_ONLY_SCENARIO,
  readDivergingTrace,
  readOldTrace,
  STALE_READ_SCENARIO,
} from '../old-runs/testing.ts';
import { detectTraceEngine } from '../runtime/engines/trace-engine.ts';
import { runCli, setUpCliFixture } from './testing.ts';

const toLesson = (field: string): string =>
  `# A link\n\nA follower stops hearing the leader.\n\n${field}\n\n## A candidate\n\n~~~scenario\n${ENGINE_3_ONLY_SCENARIO}~~~\n\nn2 has timed out.\n`;

describe('a text that finishes only on an earlier engine', () => {
  it.each(['run', 'show', 'export --format events', 'table', 'explore'])('fails in %s', async (command) => {
    const [name, ...options] = command.split(' ');
    expect(await runCli([name!, '-', ...options], ENGINE_4_ONLY_SCENARIO)).toEqual({
      code: 3,
      out: '',
      err: expect.stringContaining('Line 9: “no leader” does not hold'),
    });
  });

  it('gets the current engine when it is converted', async () =>
    expect(declaredEngineVersion((await runCli(['scenario', '-'], ENGINE_4_ONLY_SCENARIO)).out)).toBe(ENGINE_VERSION));

  it('runs with an engine line, and gives a read-only trace', async () => {
    const { code, out, err } = await runCli(['run', '-'], `engine 4\n${ENGINE_4_ONLY_SCENARIO}`);
    expect([code, detectTraceEngine(out), err]).toEqual([0, 4, expect.stringContaining('read-only')]);
    expect((await runCli(['verify', '-'], out)).code).toBe(0);
  });

  it.each(['lesson', 'handout worksheet'])('is a valid lesson for %s only with an Engine field', { tags: ['slow'] }, async (command) => {
    const args = [...command.split(' '), '-'];
    expect(await runCli(args, toLesson('- Engine: 3'))).toMatchObject({ code: 0 });
    const { out, err } = await runCli(args, toLesson(''));
    expect(out + err).toContain('“candidacy n2” did not come');
  });
});

it('a text whose events are the same gives an ordinary trace', async () => {
  const { out, err } = await runCli(['run', '-'], 'engine 4\ncluster 3\nrun until leader');
  expect([detectTraceEngine(out), err]).toEqual([ENGINE_VERSION, expect.not.stringContaining('read-only')]);
});

it('reports a bug of an earlier engine as a violation, which a move removes', async () => {
  const run = await runCli(['run', '-'], `engine 4\n${STALE_READ_SCENARIO}`);
  expect([run.code, run.err]).toEqual([1, expect.stringContaining('I10')]);
  expect(await runCli(['show', '-'], run.out)).toMatchObject({ code: 1, out: expect.stringContaining('I10') });
  expect(await runCli(['show', '-'], (await runCli(['move', '-'], run.out)).out)).toMatchObject({ code: 0, err: '' });
});

eachByTier(it, { quick: 1, slow: 'all' }, [...EXPORT_FORMATS.map((e) => e.id), 'svg'])('exports a read-only run as %s', async (format) =>
  expect(await runCli(['export', '-', '--format', format], readDivergingTrace(3))).toMatchObject({
    code: 0,
    out: expect.stringMatching(/./),
  }),
);

it.each([
  [readDivergingTrace(4), 4],
  [readOldTrace(4, 'world-calm'), ENGINE_VERSION],
])('exports a lesson that names the engine of its run (%#)', { tags: ['slow'] }, async (trace, engine) => {
  const { out: lesson } = await runCli(['export', '-', '--format', 'lesson'], trace);
  expect([lesson.includes(`- Engine: ${engine}\n`), (await runCli(['lesson', '-'], lesson)).code]).toEqual([true, 0]);
});

it.each([
  ['', 'adopt-stale-stop', 'needs the line “engine 5”'],
  ['engine 6', 'adopt-stale-stop', 'needs engine 5'],
  ['engine 5', 'retry-fsync', 'needs engine 7 or later'],
])('“%s” refuses the switch %s', async (line, name, error) =>
  expect(await runCli(['run', '-'], `${line}\ncluster 3 break=${name}`)).toMatchObject({ code: 3, err: expect.stringContaining(error) }),
);

it.each(['run', 'show', 'explore', 'scenario'])('%s rejects an unknown engine', async (command) =>
  expect(await runCli([command, '-'], 'engine 99\n')).toEqual({
    code: 3,
    out: '',
    err: expect.stringContaining('found engine 99; expected 3 to 7'),
  }),
);

describe('a new process', { tags: ['slow'] }, () => {
  const { synod } = setUpCliFixture();

  eachByTier(it, { slow: 1 }, ['verify', 'show', 'move', 'table', 'export --format lesson'])(
    'loads the earlier engines for %s',
    (command) => {
      const [name, ...options] = command.split(' ');
      expect(synod([name!, '-', ...options], readOldTrace(3, 'world-minority')).code).toBe(0);
    },
  );
});
