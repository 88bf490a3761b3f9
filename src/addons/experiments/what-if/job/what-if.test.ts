import { expect, it } from 'vitest';
import { assert, formatTime } from '../../../../base/index.ts';
import { RunComparison } from '../../../../core/compare/run-comparison.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { makeRunAnnotations } from '../../../../core/history/run-annotations.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import type { InputJournalEntry, RunHeader } from '../../../../core/sim/types.ts';
import { writeTrace, readTrace } from '../../../../core/trace/trace-file.ts';
import { makeTestJobContext } from '../../../../runtime/jobs/testing.ts';
import { makeInterruptedStory } from '../model/testing.ts';
import { compareWhatIfRuns, loadWhatIfActions, writeWhatIfScenario } from './what-if.ts';

const opened = loadAndSetUpScenario(
  'cluster 3 clients=2 seed=3\ntimeout n1\nrun until acknowledged 2\nrun until in flight 1 Accept\ncrash n1\nrun 400ms',
);
if (!opened.ok) throw new Error(opened.error);

function toTrace(header: RunHeader, journal: readonly InputJournalEntry[], tip: number): string {
  const branches = [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip }];
  return writeTrace({ ...makeRunAnnotations('A crash'), header, branches, journal: new Map([[0, journal]]), current: 0 }, new Map());
}

const trace = toTrace(opened.value.header, opened.value.journal, opened.value.startEvent);

const { context } = makeTestJobContext();

const compare = (spec: string) => compareWhatIfRuns({ spec, names: ['This run', 'What if'] }, context);

// This test must come first, because the jobs share the loaded run.
it('rejects a comparison before a run is loaded', async () => {
  await expect(compare('window=1')).rejects.toThrow(/No run is loaded/);
});

it('lists the actions, and returns both runs with the verdict and the trace of the other run', { tags: ['slow'] }, async () => {
  const actions = await loadWhatIfActions({ trace, branch: 0 }, context);
  expect(actions.map((s) => s.description)).toEqual(['Start an election on n1', 'Crash n1, the leader']);
  const { runs, verdict, warnings, sections, otherRunFile } = await compare('sync=20ms');
  expect(runs.map(({ run }) => run.header.config.syncMicros)).toEqual([1_000, 20_000]);
  expect(verdict![0]).toMatch(/with the change, and .* without it\./);
  expect(warnings).toEqual([]);
  expect(sections.map(({ title }) => title)).toEqual(['Mean and range over 10 seeds', 'Actions and their times in each run']);
  expect(readTrace(otherRunFile.text)).toMatchObject({ ok: true, value: { run: { header: { config: { syncMicros: 20_000 } } } } });
});

it('ends the side-by-side view where the verdict ends, although the clients go on', { tags: ['slow'] }, async () => {
  await loadWhatIfActions({ trace, branch: 0 }, context);
  const { runs, verdict } = await compare('protocol=raft');
  const until = runs[0].until!;
  expect(verdict).toContain(`These results cover both runs up to ${formatTime(until)} ms.`);
  const opened = drainGenerator(RunComparison.open(runs));
  assert(opened.ok, 'the runs can be compared');
  expect(opened.value.frameAt(drainGenerator(opened.value.reach(Infinity))).at).toBe(until);
});

it('says that a crash is repeated on another node, because that node leads', { tags: ['slow'] }, async () => {
  const story = makeInterruptedStory();
  await loadWhatIfActions({ trace: toTrace(story.header, story.journal, story.events), branch: 0 }, context);
  const { warnings, sections } = await compare('sync=55ms');
  expect(warnings).toEqual([
    'With the change, “Crash n1, the leader” becomes “Crash n2, the leader”: an action is repeated on the node that has the same role.',
  ]);
  const [drop, crash] = sections.at(-1)!.table!.rows.slice(-2);
  expect(drop![2]).toMatch(/ ms, as “Drop the Accept.* from n2 to n1”$/);
  expect(crash![2]).toMatch(/ ms, as “Crash n2, the leader”$/);
  expect((await compare('sync=2ms')).warnings).toEqual([]);
});

it('names an action whose trigger never holds', { tags: ['slow'] }, async () => {
  await loadWhatIfActions({ trace, branch: 0 }, context);
  const { warnings } = await compare('clients=0');
  expect(warnings).toEqual([
    expect.stringMatching(
      /^With the change, “Crash n1, the leader” cannot be repeated, so the actions differ too\. “.+” does not hold within/,
    ),
  ]);
});

it('exports the actions as a scenario', async () => {
  await loadWhatIfActions({ trace, branch: 0 }, context);
  expect(loadAndSetUpScenario(writeWhatIfScenario(null).text)).toMatchObject({ ok: true, value: { title: 'A crash' } });
});

it('rejects invalid requests', async () => {
  await loadWhatIfActions({ trace, branch: 0 }, context);
  await expect(compare('window=8')).rejects.toThrow(/Change at least one setting/);
  await expect(compare('widow=8')).rejects.toThrow(/expected an option/);
});
