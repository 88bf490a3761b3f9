// Files saved with a released version must keep working. released/engine-N/ is the corpus of engine N (docs/development/releasing.md).
// CI executes every file at least once. Further checks of the same files take a sample in CI, and the other files in `npm run test:all`.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { chooseEngine } from '../src/runtime/engines/choose-engine.ts';
import { detectTraceEngine } from '../src/runtime/engines/trace-engine.ts';
import type { TraceOperationInput, TraceOperations } from '../src/runtime/engines/engine.ts';
import { AVAILABLE_ENGINES, FROZEN_ENGINE_VERSIONS, loadEngine } from '../src/runtime/engines/load.ts';
import { BUILT_IN_ASSIGNMENTS } from '../src/addons/classroom/homework/model/assignments.ts';
import { insertEngineDirective } from '../src/core/scenario/engine-line.ts';
import { DEFAULT_CONFIG, isUnsafeConfig } from '../src/core/sim/config/config.ts';
import { EXPORT_FORMATS } from '../src/core/trace/exports/exports.ts';
import { importWithMockNextEngine } from '../src/runtime/host/future-engine-testing.ts';
import { loadTraceOperations } from '../src/runtime/traces/load-trace-ops.ts';
import { generateCorpusFiles } from './corpus.ts';
import { runCliWithLegacyFallback } from '../src/cli/testing.ts';
import { isUnexpectedViolation } from '../src/core/trace/describe-engine-faults.ts';
import { loadAndSetUpScenario, type LoadedScenario } from '../src/core/scenario/open-scenario.ts';
import { readTraceOrThrow } from '../src/runtime/traces/open-source.ts';
import { BUILT_IN_ENGINES, ENGINE_VERSION } from '../src/core/sim/engines.ts';
import { unwrapOrReject } from '../src/runtime/host/rejected-error.ts';

const FOLDER = new URL('released/', import.meta.url);

const RELEASED = readdirSync(FOLDER).flatMap((name) => /^engine-(\d+)$/.exec(name)?.slice(1).map(Number) ?? []);

function filesOf(engine: number, extension: string, subfolder = ''): (TraceOperationInput & { readonly path: string })[] {
  const folder = fileURLToPath(new URL(`engine-${engine}/${subfolder}`, FOLDER));
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith(extension)) : [];
  return names.map((name) => ({ name, path: folder + name, text: readFileSync(folder + name, 'utf8') }));
}

/** The quick tier checks only the files of the current engine. */
const tierOf = (engine: number): string[] => (engine === ENGINE_VERSION ? [] : ['slow']);

const runsOf = (engine: number): TraceOperationInput[] => filesOf(engine, '.synod');

/** These scenarios cannot finish on the current engine, and fall back to engine 3 or 5. Other fallbacks take seconds each. */
const FALLBACK_SAMPLE = ['lesson-membership-7.txt', 'lesson-reads-7.txt', 'broken-two-memberships.txt', 'lesson-who-counts.txt'];
const SAMPLE_STRIDE = 20;

function divideIntoSampleAndRest(all: TraceOperationInput[]): { label: string; files: TraceOperationInput[]; tags: string[] }[] {
  const sample = all.filter(({ name }, i) => i % SAMPLE_STRIDE === 0 || FALLBACK_SAMPLE.includes(name));
  return [
    { label: 'a sample', files: sample, tags: ['slow'] },
    { label: 'the rest', files: all.filter((file) => !sample.includes(file)), tags: ['soak'] },
  ];
}

function verifyTrace(traces: TraceOperations, source: TraceOperationInput): string {
  const work = traces.verify(source);
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value.equal ? 'equal' : next.value.says;
  }
}

async function findMismatches(runs: readonly TraceOperationInput[], loadTraces: typeof loadTraceOperations): Promise<string[]> {
  const found: string[] = [];
  for (const run of runs) {
    const result = verifyTrace(await loadTraces(run), run);
    if (result !== 'equal') found.push(`${run.name}: ${result}`);
  }
  return found;
}

describe('released runs', () => {
  for (const engine of RELEASED)
    it(`of engine ${engine} replay to the end with matching digests`, { tags: tierOf(engine) }, async () => {
      const runs = runsOf(engine);
      expect(runs.length).toBeGreaterThan(100);
      const help = BUILT_IN_ENGINES.includes(engine)
        ? `This change alters runs of engine ${engine}. Apply it only to a later engine (docs/development/releasing.md).`
        : `The frozen engine ${engine} does not run as engine ${engine} did: its file, or what it is given, has changed.`;
      expect(await findMismatches(runs, loadTraceOperations), help).toEqual([]);
    });

  it.each([3, 4])('of engine %i export in the current formats', { tags: ['slow'] }, async (engine) => {
    const run = runsOf(engine).find((r) => r.name === 'world-leader-dies.synod')!;
    const { write } = await loadTraceOperations(run);
    const textOf = (format: string): string => [...write(run, { format, to: 200 })].map((part) => part.text).join('');
    expect(textOf('shiviz')).toMatch(/^\(\?<event>.*\n\n\S/);
    expect(textOf('edn')).toMatch(/^\{:process 0, :type :invoke, :f :txn, :value \[\[:write "/);
    expect(textOf('chrome')).toContain('"name":"requests of ');
    for (const { id } of EXPORT_FORMATS) expect([id, textOf(id).length > 300]).toEqual([id, true]);
  });

  it('of a legacy engine produce frames with every current setting', { tags: ['slow'] }, async () => {
    const run = runsOf(3).find((r) => r.name === 'world-calm.synod')!;
    const { config, unknownSettings } = (await loadTraceOperations(run)).walk(run).fork().frame();
    expect(Object.keys(config).sort()).toEqual(Object.keys(DEFAULT_CONFIG).sort());
    expect([isUnsafeConfig(config), config.preVote, unknownSettings?.includes('preVote')]).toEqual([false, false, true]);
  });

  it('each have a matching engine, built in or frozen', async () => {
    expect(AVAILABLE_ENGINES, 'A released engine must stay in BUILT_IN_ENGINES.').toEqual(expect.arrayContaining(RELEASED));
    for (const engine of FROZEN_ENGINE_VERSIONS) expect((await loadEngine(engine)).engine).toBe(engine);
  });

  for (const { label, files: runs, tags } of divideIntoSampleAndRest(FROZEN_ENGINE_VERSIONS.flatMap(runsOf)))
    it(`replay to the end after a deliberate engine change: ${label}`, { tags }, async () => {
      const later = await importWithMockNextEngine(async () => ({
        tracesOf: (await import('../src/runtime/traces/load-trace-ops.ts')).loadTraceOperations,
        today: (await import('../src/runtime/traces/current-traces.ts')).currentTraceOperations,
      }));
      expect(verifyTrace(later.today, runsOf(3)[0]!)).toMatch(/differs at event|The run stops/);
      expect(await findMismatches(runs, later.tracesOf)).toEqual([]);
    });
});

// The texts of the current engine are the built-in ones, which have their own tests.
const EARLIER = RELEASED.filter((engine) => engine < ENGINE_VERSION);

describe.each(EARLIER)('released texts of engine %i', { tags: ['slow'] }, (engine) => {
  const scenarioGroups = divideIntoSampleAndRest(filesOf(engine, '.txt'));

  for (const { label, files, tags } of scenarioGroups)
    it(`scenarios run unchanged, and none violates an invariant with all rules on: ${label}`, { tags }, async () => {
      for (const { name, text } of files) {
        const choice = await chooseEngine([text]);
        expect(choice, name).toMatchObject({ ok: true });
        const source = { name, text: unwrapOrReject(choice).runs[0]!.text, engine: unwrapOrReject(choice).engine };
        expect(source.engine, name).toBeGreaterThanOrEqual(engine);
        const walker = (await loadTraceOperations(source)).walk(source);
        walker.to(walker.end, () => undefined);
        expect(isUnexpectedViolation(walker.course, walker.moment.violation), name).toBe(false);
      }
    });

  // For a frozen engine, this is CI's pass over every scenario. The next suite has that of a built-in engine.
  for (const { label, files, tags } of scenarioGroups)
    it(
      `scenarios give their original run when they name the engine: ${label}`,
      { tags: BUILT_IN_ENGINES.includes(engine) ? tags : [] },
      async () => {
        for (const source of files) {
          const text = BUILT_IN_ENGINES.includes(engine) ? insertEngineDirective(source.text, engine) : source.text;
          const { course } = (await loadTraceOperations({ ...source, engine })).walk({ ...source, text });
          expect(
            unwrapOrReject(await chooseEngine([insertEngineDirective(source.text, engine)])).runs[0]!.flattenedRun,
            source.name,
          ).toEqual(course);
        }
      },
    );

  it('submissions still pass their challenges', async () => {
    for (const { name, path } of filesOf(engine, '.synod', 'assignments/')) {
      const graded = await runCliWithLegacyFallback(['grade', path.replace(/synod$/, 'txt'), path]);
      expect(graded, name).toMatchObject({ code: 0, out: expect.stringContaining('passed') });
    }
  });
});

describe.each(BUILT_IN_ENGINES.filter((engine) => RELEASED.includes(engine)))('released scenarios of built-in engine %i', (engine) => {
  const startOf = (text: string): Pick<LoadedScenario, 'header' | 'journal' | 'startEvent'> => {
    const { header, journal, startEvent } = unwrapOrReject(loadAndSetUpScenario(insertEngineDirective(text, engine)));
    return { header, journal, startEvent };
  };

  it('give the configuration and inputs of their released traces when they name the engine', { tags: ['slow'] }, () => {
    for (const { name, path, text } of filesOf(engine, '.txt')) {
      const { header, journal, branches } = readTraceOrThrow({ name, text: readFileSync(path.replace(/txt$/, 'synod'), 'utf8') }).run;
      const start = startOf(text);
      const scripted = journal.get(branches[0]!.id)!.filter(({ event }) => event < start.startEvent);
      expect([start.header.config, start.journal], name).toEqual([header.config, scripted]);
    }
  });
});

it('released lessons run without errors', { tags: ['slow'] }, async () => {
  const paths = EARLIER.flatMap((engine) => filesOf(engine, '.md', 'lessons/').map((file) => file.path));
  const { code, out } = await runCliWithLegacyFallback(['lesson', ...paths]);
  expect(code, out).toBe(0);
});

describe('the corpus of the current engine', () => {
  it('has traces of both protocols, scenarios, lessons and a submission for each built-in assignment', () => {
    const help = `Engine ${ENGINE_VERSION} needs a complete corpus: npx tsx compat/save-corpus.ts (docs/development/releasing.md).`;
    const traces = runsOf(ENGINE_VERSION);
    const submissions = filesOf(ENGINE_VERSION, '.synod', 'assignments/');
    for (const protocol of ['multi-paxos', 'raft'])
      expect(traces.filter(({ text }) => text.includes(`"protocol":"${protocol}"`)).length, help).toBeGreaterThanOrEqual(30);
    expect(new Set([...traces, ...submissions].map(({ text }) => detectTraceEngine(text))), help).toEqual(new Set([ENGINE_VERSION]));
    expect(filesOf(ENGINE_VERSION, '.txt').length, help).toBeGreaterThan(100);
    expect(filesOf(ENGINE_VERSION, '.md', 'lessons/').length, help).toBeGreaterThan(20);
    const missing = BUILT_IN_ASSIGNMENTS.map(({ id }) => id).filter((id) => !submissions.some(({ name }) => name === `${id}.synod`));
    expect(missing, help).toEqual([]);
  });

  it('can be generated, and its traces verify', { tags: ['soak'] }, async () => {
    const traces = [...generateCorpusFiles()].filter(({ name }) => name.endsWith('.synod'));
    expect(traces.length).toBeGreaterThan(100);
    expect(await findMismatches(traces, loadTraceOperations)).toEqual([]);
  });
});
