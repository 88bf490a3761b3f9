// Exports random failovers as Mermaid and reads them back, unedited and with one illegal change.
import { describe, expect, it } from 'vitest';
import { majorityOf, makeRandomStream, notationOf, pickRandom, randomBetween, withNotation } from '../../../../base/index.ts';
import { propertySeeds } from '../../../../base/seed-testing.ts';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { formatBallot } from '../../../../consensus/index.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import { entryValue } from '../../../../core/sim/messages/content.ts';
import { exportFlattenedRun } from '../../../../core/trace/exports/exports.ts';
import { replayFlattenedRun, type FlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import { judgeDiagram } from './testing.ts';

/** n1 and then n2 lead, write and fail. A write whose Accepts are all lost leaves a gap. */
function writeFailover(seed: number, nodes: number): string {
  const lines = [`cluster ${nodes} seed=${seed} clients=0 loss=${(seed % 3) * 4}% sync=4ms`, 'timeout n1', 'run 60ms'];
  const random = makeRandomStream(seed, 'failover');
  for (const leader of [1, 2]) {
    // In another diagram, the last three keys would name a ballot or a slot.
    for (const key of ['x', 'n', 'b', 'i'].slice(0, randomBetween(random, 2, 4))) {
      const write = [`command ${key}=${leader} to n${leader}`, `run ${randomBetween(random, 12, 30)}ms`];
      lines.push(...pickRandom(random, [write, ['drop every Accept', ...write, 'run 12ms', 'heal']]));
    }
    const fault = pickRandom(random, ['crash', 'crash', 'isolate']);
    lines.push(`${fault} n${leader}`, `timeout n${leader + 1}`, `run ${randomBetween(random, 1, 120)}ms`);
    lines.push(fault === 'crash' ? `restart n${leader}` : 'heal', 'run 50ms');
  }
  return [...lines, 'run 500ms'].join('\n');
}

function runScenario(scenario: string): FlattenedRun {
  const opened = loadAndSetUpScenario(scenario);
  if (!opened.ok) throw new Error(opened.error);
  return { ...opened.value, events: opened.value.startEvent };
}

const exportDiagram = (run: FlattenedRun): string => [...exportFlattenedRun(run, 'mermaid')].map(({ text }) => text).join('');

/** Finds the chosen entries from the records that the nodes write and that no crash erases. */
function listChosenEntries(run: FlattenedRun): string[] {
  let votes: { node: number; lsn: number; ballot: string; entry: string }[] = [];
  for (const { record } of replayFlattenedRun(run)) {
    for (const { lsn, record: row } of record.written)
      if (row.type === 'vote' && 'entry' in row)
        votes.push({ node: record.actor, lsn, ballot: formatBallot(row.ballot), entry: `slot ${row.slot} (${entryValue(row.entry)})` });
    for (const note of record.worldNotes)
      if (note.kind === 'crashed') votes = votes.filter(({ node, lsn }) => node !== note.node || !note.lost.includes(lsn));
  }
  const chosen = votes.filter((vote) => {
    const voters = votes.filter(({ ballot, entry }) => ballot === vote.ballot && entry === vote.entry).map(({ node }) => node);
    return new Set(voters).size >= majorityOf(run.header.config.nodes);
  });
  return [...new Set(chosen.map(({ entry }) => entry))].sort();
}

interface Mutation {
  readonly rule: string;
  /** Returns the illegal version of a line, or the line itself if the mutation does not apply. */
  readonly mutate: (line: string, before: string) => string;
}

const MUTATIONS: readonly Mutation[] = [
  { rule: 'L5', mutate: (line) => line.replace(/(n(\d)->>n(?!\2)\d: Accept .*: ).*/, '$1z=9') },
  { rule: 'A2', mutate: (line) => line.replace(/(Promise \S+ slot \d+: )\S+/, '$1z=9') },
  { rule: 'R1', mutate: (line) => line.replace(/chosen: (?!no-op).*/, 'chosen: no-op') },
  {
    rule: 'L3',
    mutate(line, before) {
      const [, start, slot] = /(n(?:1->>n1|2->>n2|3->>n3): Accept \S+ (slot \d+): )/.exec(line) ?? [];
      return start !== undefined && before.includes(`${slot!} chosen`) ? `${start}z=9` : line;
    },
  },
  {
    // The old leader's first Accept arrives only after a newer promise, and is confirmed.
    rule: 'A3',
    mutate(line, before) {
      const node = /(n[3-5])->>n2: Promise/.exec(line)?.[1];
      const accept = /Accept 1\.n1, slot 1: \S+/.exec(before)?.[0];
      if (node === undefined || accept === undefined || before.includes(`->>${node}: ${accept}`)) return line;
      return `${line}\nn1->>${node}: ${accept}\n${node}->>n1: Accepted 1.n1, slot 1`;
    },
  },
];

eachByTier(
  describe,
  { slow: 1 },
  [3, 5],
)('failovers of %i nodes', (nodes) => {
  const expectRoundTrip = (seed: number): { readonly diagram: string; readonly isPlayed: boolean } => {
    const run = runScenario(writeFailover(seed, nodes));
    const diagram = exportDiagram(run);
    const { verdict, reason, chosen, scenario } = judgeDiagram(diagram);
    expect(verdict, `${reason}\n${diagram}`).toBe('yes');
    expect(chosen.toSorted(), diagram).toEqual(listChosenEntries(run));
    if (scenario) expect(listChosenEntries(runScenario(scenario)), diagram).toEqual(listChosenEntries(run));
    return { diagram, isPlayed: scenario !== null };
  };

  it('reads back the same chosen entries', { tags: ['slow'] }, () => {
    const results = propertySeeds(10).map(expectRoundTrip);
    expect(results.filter(({ isPlayed }) => isPlayed).length).toBeGreaterThan(7);
    const diagrams = results.map(({ diagram }) => diagram).join();
    for (const feature of ['chosen: no-op', '-x', 'restarts']) expect(diagrams).toContain(feature);
  });

  it('reads back many more', { tags: ['soak'] }, () => {
    propertySeeds(200).forEach(expectRoundTrip);
  });

  it.each(MUTATIONS)('finds the line that breaks $rule', { tags: ['slow'] }, ({ rule, mutate }) => {
    let count = 0;
    for (const seed of propertySeeds(20)) {
      const lines = exportDiagram(runScenario(writeFailover(seed, nodes))).split('\n');
      const mutants = lines.map((line, i) => mutate(line, lines.slice(0, i).join('\n')));
      const changed = [...lines.keys()].filter((i) => mutants[i] !== lines[i]);
      const index = changed[seed % changed.length];
      if (index === undefined) continue;
      const text = lines.with(index, mutants[index]!).join('\n');
      const finding = judgeDiagram(text);
      expect(finding, finding.reason).toMatchObject({ verdict: 'no', rule, line: index + mutants[index]!.split('\n').length });
      if (++count === 4) break;
    }
    expect(count).toBeGreaterThan(0);
  });
});

eachByTier(it, { slow: 1 }, ['names=S1 ballots=2.5', 'names=A ballots=25 values=plain', 'names=Server1 words=proposal'])(
  'reads back %s',
  (line) => {
    for (const seed of propertySeeds(3)) {
      const run = runScenario(writeFailover(seed, 3));
      const diagram = withNotation(notationOf(line), () => exportDiagram(run));
      expect(judgeDiagram(diagram).chosen.toSorted(), diagram).toEqual(listChosenEntries(run));
    }
  },
);
