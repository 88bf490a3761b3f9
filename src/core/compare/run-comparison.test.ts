import { describe, expect, it } from 'vitest';
import { drainGenerator } from '../history/searching.ts';
import type { FlattenedRun } from '../trace/exports/replay-events.ts';
import { firstBoardSlot } from '../view/board/board-frame.ts';
import { listShownHarms } from '../view/board/shown-harms.ts';
import type { ComparisonFrame, Pair } from './comparison.ts';
import { MAX_COMPARED_EVENTS } from './replay-runs.ts';
import { RunComparison } from './run-comparison.ts';
import { listFrames, openComparisonOf, replayTo, runScenario } from './testing.ts';

const elect = (options = ''): string => `cluster 3 seed=5 clients=0 pre-vote=no ${options}\ntimeout n1\nrun until leader n1\nrun 40ms\n`;
const write = (options = ''): string => `${elect(options)}command x=1 to n1\n`;
const dropAccept = (to: string): FlattenedRun => runScenario(`${write()}run until sent Accept\ndrop Accept to ${to}`);

const compare = (left: string, right: string): ComparisonFrame[] => listFrames(openComparisonOf([runScenario(left), runScenario(right)]));
const headlinesOf = (frames: readonly ComparisonFrame[]): string[] => frames.map(({ captions }) => captions.beside.headline);

describe('two branches that end right after their actions', () => {
  const open = (): RunComparison => openComparisonOf([dropAccept('n3'), dropAccept('n2')]);

  it('opens at one stop with both actions, and outlines the lost messages', () => {
    const { captions, outlines, frames } = open().frameAt(0);
    expect(captions.beside.headline).toBe('Left: n1’s Accept for x=1 to n3 is lost. Right: n1’s Accept for x=1 to n2 is lost.');
    expect(captions.stacked.headline).toBe('Top: n1’s Accept for x=1 to n3 is lost. Bottom: n1’s Accept for x=1 to n2 is lost.');
    expect(captions.beside.detail).toBe('This is the first difference.');
    expect(outlines).toEqual(frames.map(({ board }) => [{ kind: 'message', id: board!.step!.messages![0]!.id }]));
  });

  it('goes on until both have settled', () => {
    const frames = listFrames(open());
    expect(headlinesOf(frames)).toContain('Left: n2 has x=1 in slot 1. Right: n3 has x=1 in slot 1.');
    const last = frames.at(-1)!;
    expect(last.captions.beside.headline).toBe('The same values are chosen on both sides.');
    expect(last.captions.beside.detail).toContain('Left: n3 has not synced x=1 yet. Right: n2 has not synced x=1 yet. Neither');
    expect(last.frames.map(({ nodes }) => nodes.map(({ appliedIndex }) => appliedIndex))).toEqual([
      [1, 1, 1],
      [1, 1, 1],
    ]);
  });

  it('outlines a difference at every stop that has it, or at none', () => {
    const comparison = open();
    const seen = new Set<string>();
    for (const { stop, outlines } of listFrames(comparison)) {
      const kinds = comparison.differencesAt(stop).map(({ kind }) => kind);
      for (const kind of kinds) seen.add(kind);
      expect(outlines[0].some(({ kind }) => kind === 'memory')).toBe(kinds.includes('value'));
      expect(outlines[0].some(({ kind }) => kind === 'command')).toBe(kinds.includes('progress'));
    }
    expect([...seen]).toEqual(expect.arrayContaining(['value', 'progress', 'latency']));
  });

  it('goes back through the shared past to the start', () => {
    const past = listFrames(open(), -Infinity).filter(({ stop }) => stop < 0);
    expect(past.map(({ isFirst }) => isFirst)).toEqual(past.map((_, i) => i === 0));
    expect(past[0]!.frames[0].event).toBe(0);
    expect(past.at(-1)!.captions.beside).toEqual({
      headline: 'Both sides: n1 proposes x=1 in slot 1, and sends Accept.',
      detail: 'The two runs are the same up to here.',
    });
    expect(past.flatMap(({ outlines }) => outlines.flat())).toEqual([]);
  });
});

describe('the outcome', () => {
  it('names a harm, and what became of the same commands on the other side', () => {
    const actions = 'go on\ncommand x=7 to n1\nrun until sent Accept\ndrop all Accept\nrun 20ms\ncrash n1\nrun 1s\ncommand x? to n2';
    const unsafe = runScenario(elect('break=reply-early') + actions);
    const safe = runScenario(elect() + actions.replace('go on\n', ''));
    const { captions, outlines } = listFrames(openComparisonOf([unsafe, safe])).at(-1)!;
    expect(captions.beside.headline).toBe('Left: You read x and got nothing, although the write x=7 was acknowledged.');
    expect(captions.beside.detail).toContain('Right: x=7 is done after 1 retry, and your read of x got 7.');
    expect(outlines[0].flatMap((part) => (part.kind === 'command' ? part.operation : []))).toEqual(['x?', 'x=7']);
  });

  it('words a harm as the board does, at every stop', () => {
    const run = runScenario('diverged-replica');
    const frames = listFrames(openComparisonOf([run, { ...run, journal: run.journal.slice(0, 1), events: 1 }]));
    const captioned = frames.filter(({ captions }) => captions.beside.headline.startsWith('Left: The replicas'));
    expect(captioned).toContain(frames.at(-1));
    for (const { captions, frames: sides } of captioned)
      expect(captions.beside.headline).toBe(`Left: ${listShownHarms({ frame: sides[0] }).at(-1)!.wordings[0]}`);
  });

  it('states and outlines a retry, although a node is down too', () => {
    const { captions, outlines } = compare(write(), `${write()}run until sent Accept\nrun 10ms\ncrash n1`).at(-1)!;
    expect(captions.beside.headline).toBe('The same values are chosen on both sides.');
    expect(captions.beside.detail).toMatch(/^Left: x=1 took 39.6 ms. Right: x=1 took .* and 1 retry. Right only: n1 is down./);
    for (const parts of outlines) expect(parts).toContainEqual(expect.objectContaining({ kind: 'command', operation: 'x=1' }));
  });

  it('is reached although a violation would end the run', () => {
    const last = compare(write('break=reply-early'), write()).at(-1)!;
    expect(last.frames[0].violation).not.toBeNull();
    expect(last.frames[0].nodes.map(({ appliedIndex }) => appliedIndex)).toEqual([1, 1, 1]);
  });

  it('says that the sides are the same again, and how long a command took', () => {
    const frames = compare(write(), write('sync=20ms'));
    expect(headlinesOf(frames)).toContain('Both sides are in the same state again.');
    expect(frames.at(-1)!.captions.beside).toEqual({
      headline: 'The same values are chosen on both sides.',
      detail: 'Left: x=1 took 39.6 ms. Right: x=1 took 57.9 ms. Neither run has a further step.',
    });
  });

  it('is the only stop after the past if the runs never differ', () => {
    const frames = compare(write(), write());
    expect(frames).toMatchObject([{ stop: 0, lastStop: 0, everDiffers: false, isFirst: false, outlines: [[], []] }]);
    expect(headlinesOf(frames)).toEqual(['The two runs never differ in anything that the board shows.']);
  });

  it('does not take Raft’s first no-op for another outcome, and words each side in its own terms', () => {
    const frames = compare(write(), write('protocol=raft'));
    expect(headlinesOf(frames)).toContain('Left only: x=1 is chosen in slot 1.');
    expect(frames.at(-1)!.captions.beside.headline).toBe('The same values are chosen or committed on both sides.');
    expect(frames.at(-1)!.outlines[1]).toContainEqual({ kind: 'cell', node: null, slot: 1 });
    expect(headlinesOf(compare(elect(), write('protocol=raft')))).toContain('Right only: x=1 is committed at index 2.');
  });

  it('names the chosen values of Paxos for one value', () => {
    const propose = (value: string): string => `cluster 3 one-value=yes proposers=2\npropose n4 ${value}`;
    expect(headlinesOf(compare(propose('tea'), propose('milk'))).at(-1)).toBe('Left: v=tea is chosen. Right: v=milk is chosen.');
  });

  it('says so if the runs never settle', { tags: ['slow'] }, () => {
    const run = 'cluster 3 seed=5 clients=1\nrun 500ms\n';
    expect(compare(run, `${run}crash n1`).at(-1)!.captions.beside.detail).toContain('The comparison ends here, although the runs go on.');
  });
});

it('compares the runs of an old engine', () => {
  const lose = (to: string): string => `engine 6\n${write()}run until sent Accept\ndrop Accept to ${to}`;
  const frames = compare(lose('n3'), lose('n2'));
  expect(frames[0]!.frames.map(({ config }) => config.engine)).toEqual([6, 6]);
  expect(headlinesOf(frames)).toContain('Left: n2 has x=1 in slot 1. Right: n3 has x=1 in slot 1.');
  expect(headlinesOf(frames).at(-1)).toBe('The same values are chosen on both sides.');
});

it('opens at the start for clusters of different sizes, and outlines the further nodes', () => {
  const { captions, outlines, isFirst } = compare(write(), write().replace('cluster 3', 'cluster 5'))[0]!;
  expect(captions.beside.headline).toBe('Left: The cluster has 3 nodes. Right: The cluster has 5 nodes.');
  expect(outlines).toEqual([[], [5, 4].map((node) => ({ kind: 'node', node }))]);
  expect(isFirst).toBe(true);
});

it('keeps a differing slot in view long after the logs have passed it', { tags: ['slow'] }, () => {
  const later = Array.from({ length: 50 }, (_, i) => `command y=${i} to n1\nrun 50ms`).join('\n');
  const withFirst = (value: number): string => `${elect('checkpoint=0')}command x=${value} to n1\nrun 50ms\n${later}`;
  const comparison = openComparisonOf([runScenario(withFirst(1)), runScenario(withFirst(2))]);
  const { captions, frames } = comparison.frameAt(drainGenerator(comparison.reach(Infinity)));
  expect(captions.beside.headline).toBe('Left: x=1 is chosen in slot 1. Right: x=2 is chosen in slot 1.');
  expect(frames.map(({ board }) => firstBoardSlot(board!.columns!, 4))).toEqual([1, 1]);
});

it('finds no steps in a long shared past, until Back needs them', { tags: ['slow'] }, () => {
  const { header } = runScenario('cluster 3 seed=5 clients=2');
  const run: FlattenedRun = { header, journal: [], events: 30_000 };
  const { event, at } = replayTo(run, run.events);
  const runs: Pair<FlattenedRun> = [run, { header, journal: [{ event, at, input: { kind: 'crash', node: 1 } }], events: event + 1 }];
  const comparison = openComparisonOf(runs);
  expect(comparison.frameAt(0).captions.beside.headline).toBe('Right only: n1 is down.');
  // The search yields once for each stop that it finds.
  expect([...comparison.reach(0)]).toHaveLength(0);
  expect([...comparison.reach(-2)]).toHaveLength(2);
  expect(comparison.frameAt(-2).frames[0].event).toBeLessThan(event);
});

it('reports rising progress, and refuses a run that is too long without executing it', () => {
  const run = dropAccept('n2');
  const side = { name: 'Short', run };
  const progress = [...RunComparison.open([side, { name: 'Other', run: dropAccept('n3') }])];
  expect(progress).toEqual(progress.toSorted((a, b) => a - b));
  expect(progress.at(-1)).toBe(1);
  expect(RunComparison.open([side, { name: 'Long', run: { ...run, events: MAX_COMPARED_EVENTS + 1 } }]).next().value).toEqual({
    ok: false,
    error: '“Long” has 1,000,001 events. Runs of at most 1,000,000 events can be compared.',
  });
});
