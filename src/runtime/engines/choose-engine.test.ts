// @module-tag slow
import { describe, expect, it, vi } from 'vitest';
import { makeWorld } from '../../api/index.ts';
import { LESSONS } from '../../addons/classroom/lessons/model/index.ts';
import { lastLessonStopPerRun, scenarioUpToLessonStop } from '../../addons/classroom/lessons/model/stop-scenario.ts';
import { BUILT_IN_ASSIGNMENTS } from '../../addons/classroom/homework/model/assignments.ts';
import { parseChallenge } from '../../core/scenario/challenge.ts';
import { insertEngineDirective } from '../../core/scenario/engine-line.ts';
import { loadAndSetUpScenario } from '../../core/scenario/open-scenario.ts';
import { BUILT_IN_SCENARIOS } from '../../core/scenario/built-in-scenarios.ts';
import { DEFAULT_CONFIG } from '../../core/sim/config/config.ts';
import { chooseEngine } from './choose-engine.ts';
import { loadEngine } from './load.ts';
import { ENGINE_3_ONLY_SCENARIO, ENGINE_4_ONLY_SCENARIO, STALE_READ_SCENARIO, STALE_READ_SCENARIOS } from './testing.ts';
import { isUnexpectedViolation } from '../../core/trace/describe-engine-faults.ts';
import { ENGINE_VERSION } from '../../core/sim/engines.ts';

async function engineOrError(...texts: string[]): Promise<number | string> {
  const choice = await chooseEngine(texts);
  return choice.ok ? choice.value.engine : choice.error;
}

describe('a text that names its engine', () => {
  it.each([3, ENGINE_VERSION])('says that it exceeds the event limit on engine %i', { tags: ['soak'] }, async (engine) =>
    expect(await engineOrError(`engine ${engine}\ncluster 9 load=open rate=100000 clients=32\nrun 1000s`)).toMatch(
      /^Line 3: The run exceeds the limit of 1,000,000 events, at [\d.]+ ms\./,
    ),
  );

  it.each([3, 4, ENGINE_VERSION])('runs on engine %i without a notice', async (engine) =>
    expect(await chooseEngine([`engine ${engine}\nrun until leader`])).toMatchObject({ value: { engine, notice: null } }),
  );

  it('never falls back', async () =>
    expect(await engineOrError(insertEngineDirective(ENGINE_3_ONLY_SCENARIO))).toMatch(/^Line 7: .* did not come/));

  it('reports errors with the original line numbers', async () =>
    expect(await engineOrError('engine 3\n\ncluster 3 protocol=raft')).toMatch(/^Line 3: .* The text names engine 3\.$/));

  it('is rejected if the engine is unknown, before any newer syntax is reported', async () => {
    expect(await engineOrError('teleport n1\nengine 99')).toMatch(/^Engine 99 is unknown; expected 3, 4.* or \d+\. Update Synod/);
    expect(await engineOrError('engine 2')).toMatch(/^Engine 2 is unknown/);
  });

  it.each([
    'engine 3\nrun 1ms',
    'engine 3\r\ncluster 3 seed=8 clients=1\r\nrun 1ms',
    '{"format":"synod-scenario","version":1,"engine":3,"steps":[{"comment":"first"},{"runUntil":"leader"}]}',
  ])('accepts a seed override: %j', async (text) =>
    expect(await chooseEngine([text], { seed: 77 })).toMatchObject({
      value: { engine: 3, runs: [{ flattenedRun: { header: { config: { seed: 77 } } } }] },
    }),
  );

  it('is never run on another engine by the library', () => {
    expect(makeWorld(insertEngineDirective('run until leader')).is('leader')).toBe(true);
    expect(() => makeWorld().do('engine 99')).toThrow('found engine 99');
  });
});

describe('the lax parser of engine 3', () => {
  const start = 'cluster 3 exact\ntimeout n1\nrun until leader n1\ncommand x=1 to n1\nrun until proposal 1\n';

  it.each(['drop Accept 2 1', 'drop Accept please x=1'])('never receives the line %j, which it would misparse', async (line) => {
    expect((await loadEngine(3)).traces.walk({ name: '', text: start + line }).end).toBeGreaterThan(0);
    expect(await engineOrError(start + line)).toMatch(/^Line 6: found/);
    expect(await engineOrError(insertEngineDirective(start + line, 3))).toMatch(/^Line 7: found/);
  });

  it('gets newer spellings in the form that it understands', async () => {
    const choice = await chooseEngine([`engine 3\n${start}drop Accept 1 n1 -> n3`]);
    expect(choice.ok).toBe(true);
    expect(await chooseEngine([`engine 3\n${start}drop Accept 1 from n1 to n3`])).toEqual(choice);
  });

  it.each(['drop Accept 1..2', 'run until sent Accept del x or applied 1'])('is not given %j, which has no such form', async (line) =>
    expect(await engineOrError(`engine 3\n${start}${line}`)).toMatch(/^Line 7: .* engine 3 supports neither/),
  );
});

describe('the fallback', () => {
  it('is used only if the current engine cannot finish, and gives the reason', async () => {
    expect(await chooseEngine(['run until leader'])).toMatchObject({ value: { engine: ENGINE_VERSION, notice: null } });
    expect(await chooseEngine([ENGINE_3_ONLY_SCENARIO])).toMatchObject({
      value: { engine: 3, notice: expect.stringMatching(/^Running on engine 3, .* Line 6: “candidacy n2” did not come/) },
    });
  });

  it('tries engine 4 first, and prints only the output of that run', async () => {
    const printed: string[] = [];
    const choice = await chooseEngine([`${ENGINE_4_ONLY_SCENARIO}show checks`], { print: (line) => printed.push(line) });
    expect(choice).toMatchObject({
      value: {
        engine: 4,
        notice: expect.stringMatching(/^Running on engine 4, /),
        runs: [{ flattenedRun: { header: { config: { engine: 4 } } } }],
      },
    });
    expect(printed).toEqual([expect.stringMatching(/^no violation/)]);
  });

  it('skips engines 4 and 3 if the scenario finishes there only by violating an invariant', async () =>
    expect(await engineOrError(`${STALE_READ_SCENARIO}expect violation`)).toMatch(
      /did not come.* finishes on engine 4, but .*“keep-read-confirmed”/,
    ));

  it('reports the error of the current engine if no engine finishes', async () => {
    const text = `${ENGINE_3_ONLY_SCENARIO}expect chosen 999`;
    expect(await chooseEngine([text])).toEqual(loadAndSetUpScenario(text));
  });

  it('uses one engine for all runs of a lesson', async () => {
    expect(await engineOrError('run until leader', ENGINE_3_ONLY_SCENARIO)).toBe(3);
    expect(await engineOrError('cluster 3 protocol=raft', ENGINE_3_ONLY_SCENARIO)).toMatch(/did not come/);
  });

  it('does not produce a violation with all rules on', async () => {
    const text = STALE_READ_SCENARIOS.onlyOnEngine3;
    expect(await engineOrError(insertEngineDirective(text, 3))).toBe(3);
    expect(await engineOrError(text.replace(/run 20ms\n$/, ''))).toBe(3);
    expect(await engineOrError(text)).toMatch(/did not come within 30ms, up to [\d.]+ ms\.$/);
  });

  it('does not hide a violation with all rules on', async () => {
    const text = STALE_READ_SCENARIOS.onlyOnEngine4;
    expect(await engineOrError(insertEngineDirective(text, 3))).toBe(3);
    // No known run violates an invariant on the current engine, so make engine 4 the current one.
    vi.resetModules();
    vi.doMock('../../core/sim/engines.ts', async (original) => ({
      ...(await original<object>()),
      ENGINE_VERSION: 4,
      BUILT_IN_ENGINES: [4],
      newestEngineWith: () => 4,
    }));
    await import('../../protocols/register/all.ts');
    const released = await import('./choose-engine.ts').finally(async () => {
      vi.doUnmock('../../core/sim/engines.ts');
      vi.resetModules();
      await import('../../protocols/register/all.ts'); // Later dynamic imports get new modules, with empty registries.
    });
    expect(await released.chooseEngine([text])).toEqual({
      ok: false,
      error: expect.stringMatching(/does not hold .* violates I10 with all rules on/),
    });
  });

  it('treats an unsafe setting as a disabled rule only after it is set', () => {
    const journal = [{ event: 10, at: 0, input: { kind: 'set', field: 'syncPolicy', value: 'early' } }] as const;
    const run = { header: { config: DEFAULT_CONFIG }, journal };
    expect([5, 15].map((event) => isUnexpectedViolation(run, { event }))).toEqual([true, false]);
  });

  it('is not needed by any built-in world, assignment or lesson', { tags: ['soak'] }, async () => {
    const starts = BUILT_IN_ASSIGNMENTS.flatMap(({ id, text }) => {
      const read = parseChallenge(text, id);
      if (!read.ok) throw new Error(read.error);
      return read.value.from.kind === 'below' ? [read.value.from.text] : [];
    });
    const runs = LESSONS.flatMap((lesson) => lastLessonStopPerRun(lesson).map((stop) => scenarioUpToLessonStop(lesson, stop)));
    for (const text of [...BUILT_IN_SCENARIOS.map((w) => w.text), ...starts, ...runs])
      expect(await engineOrError(text), text).toBe(ENGINE_VERSION);
  });
});
