// Runs that people have made with released versions open whole for ever: released/engine-N/ has runs that engine N saved, and each is verified here by
// the engine that the command line takes for it.
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Source, Traces } from '../src/engines/engine.ts';
import { engineFor, FROZEN_VERSIONS, loadEngine } from '../src/engines/load.ts';
import { DEFAULT_CONFIG, isBroken } from '../src/sim/config.ts';
import { EXPORTS } from '../src/trace/exports/exports.ts';
import { ENGINE_VERSION } from '../src/trace/version.ts';
import { inLaterSynod } from '../src/worker/later-testing.ts';
import { tracesOf } from '../src/worker/traces/traces-of.ts';

const FOLDER = new URL('released/', import.meta.url);

const RELEASED = readdirSync(FOLDER).map((name) => Number(name.replace('engine-', '')));
const runsOf = (engine: number): Source[] =>
  readdirSync(new URL(`engine-${engine}/`, FOLDER))
    .filter((name) => name.endsWith('.synod'))
    .map((name) => ({
      name,
      text: readFileSync(new URL(`engine-${engine}/${name}`, FOLDER), 'utf8'),
    }));

function verdict(traces: Traces, source: Source): string {
  const work = traces.verify(source);
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value.equal ? 'equal' : next.value.says;
  }
}

async function unequal(runs: readonly Source[], of: typeof tracesOf): Promise<string[]> {
  const found: string[] = [];
  for (const run of runs) {
    const said = verdict(await of(run), run);
    if (said !== 'equal') found.push(`${run.name}: ${said}`);
  }
  return found;
}

describe('released runs', () => {
  it.each(RELEASED)('of engine %i open whole, with equal digests', async (engine) => {
    const runs = runsOf(engine);
    expect(runs.length).toBeGreaterThan(100);
    const help =
      engineFor(engine) === ENGINE_VERSION
        ? `This change makes runs of engine ${engine} go another way. If that is meant: at the commit before it, npm run freeze and commit the file; then raise ENGINE_VERSION (src/trace/version.ts) together with the change.`
        : `The frozen engine ${engine} does not run as engine ${engine} did: its file, or what it is given, has changed.`;
    expect(await unequal(runs, tracesOf), help).toEqual([]);
  });

  it('of an earlier engine are exported in the forms of today', async () => {
    const run = runsOf(3).find((r) => r.name === 'world-leader-dies.synod')!;
    const { write } = await tracesOf(run);
    const textOf = (format: string): string => [...write(run, { format, to: 200 })].map((part) => part.text).join('');
    expect(textOf('shiviz')).toMatch(/^\(\?<event>.*\n\n\S/);
    expect(textOf('edn')).toMatch(/^\{:process 0, :type :invoke, :f :txn, :value \[\[:write "/);
    expect(textOf('chrome')).toContain('"name":"requests of ');
    for (const { id } of EXPORTS) expect([id, textOf(id).length > 300]).toEqual([id, true]);
  });

  it('of an earlier engine are drawn with every setting of today', async () => {
    const run = runsOf(3).find((r) => r.name === 'world-calm.synod')!;
    const { config, unknownSettings } = (await tracesOf(run)).walk(run).fork().frame();
    expect(Object.keys(config).sort()).toEqual(Object.keys(DEFAULT_CONFIG).sort());
    expect([isBroken(config), config.preVote, unknownSettings?.includes('preVote')]).toEqual([false, false, true]);
  });

  it('each have their engine, today’s or a frozen one', async () => {
    for (const engine of RELEASED.filter((e) => e < ENGINE_VERSION))
      expect(
        FROZEN_VERSIONS,
        `Engine ${engine} is released and not frozen: its runs cannot be opened any more. At its last commit, npm run freeze; then name the file in src/engines/load.ts.`,
      ).toContain(engine);
    for (const engine of FROZEN_VERSIONS) expect((await loadEngine(engine)).engine).toBe(engine);
  });

  it('open whole after a deliberate change of the engine', async () => {
    const later = await inLaterSynod(async () => ({
      tracesOf: (await import('../src/worker/traces/traces-of.ts')).tracesOf,
      today: (await import('../src/worker/traces/today.ts')).traces,
    }));
    const runs = FROZEN_VERSIONS.flatMap(runsOf);
    expect(verdict(later.today, runs[0]!)).toMatch(/differs at event|The run stops/);
    expect(await unequal(runs, later.tracesOf)).toEqual([]);
  });
});
