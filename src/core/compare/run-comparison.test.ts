import { describe, expect, it } from 'vitest';
import { drainGenerator } from '../history/searching.ts';
import type { FlattenedRun } from '../trace/exports/replay-events.ts';
import { firstBoardSlot } from '../view/board/board-frame.ts';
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
    expect(captions.beside.headline).toBe(
      'On the left, n1’s Accept for x=1 to n3 is lost. On the right, n1’s Accept for x=1 to n2 is lost.',
    );
    expect(captions.stacked.headline).toBe(
      'At the top, n1’s Accept for x=1 to n3 is lost. At the bottom, n1’s Accept for x=1 to n2 is lost.',
    );
    expect(outlines).toEqual(frames.map(({ board }) => [{ kind: 'message', id: board!.step!.messages![0]!.id }]));
  });

  it('goes on until both have settled', () => {
    const frames = listFrames(open());
    expect(headlinesOf(frames)).toContain('On the left, n2 has x=1 in slot 1. On the right, n3 has x=1 in slot 1.');
    const last = frames.at(-1)!;
    expect(last.captions.beside.headline).toBe('Both runs have the same outcome, and differ only in details.');
    expect(last.frames.map(({ nodes }) => nodes.map(({ appliedIndex }) => appliedIndex))).toEqual([
      [1, 1, 1],
      [1, 1, 1],
    ]);
  });

  it('goes back through the shared past to the start', () => {
    const past = listFrames(open(), -Infinity).filter(({ stop }) => stop < 0);
    expect(past.map(({ isFirst }) => isFirst)).toEqual(past.map((_, i) => i === 0));
    expect(past[0]!.frames[0].event).toBe(0);
    expect(past.at(-1)!.captions.beside).toEqual({
      headline: 'On both sides: n1 proposes x=1 in slot 1, and sends Accept.',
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
    expect(captions.beside.headline).toBe('On the left: You read x and got nothing, although the write x=7 was acknowledged.');
    expect(captions.beside.detail).toContain('On the right, x=7 is done after 1 retry, and your read of x got 7.');
    expect(outlines[0].flatMap((part) => (part.kind === 'command' ? part.operation : []))).toEqual(['x?', 'x=7']);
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
      headline: 'Both runs end in the same state.',
      detail: 'On the left, x=1 took 39.6 ms. On the right, x=1 took 57.9 ms. Neither run has a further step.',
    });
  });

  it('is the only stop after the past if the runs never differ', () => {
    const frames = compare(write(), write());
    expect(frames).toMatchObject([{ stop: 0, lastStop: 0, everDiffers: false, isFirst: false, outlines: [[], []] }]);
    expect(headlinesOf(frames)).toEqual(['The two runs never differ in anything that the board shows.']);
  });

  it('does not take Raft’s first no-op for another outcome, and words each side in its own terms', () => {
    const frames = compare(write(), write('protocol=raft'));
    expect(headlinesOf(frames)).toContain('On the left only, x=1 is chosen in slot 1.');
    expect(frames.at(-1)!.captions.beside.headline).toBe('Both runs have the same outcome, and differ only in details.');
    expect(frames.at(-1)!.captions.beside.detail).toContain('On the right only, the log has 1 no-op.');
    expect(headlinesOf(compare(elect(), write('protocol=raft')))).toContain('On the right only, x=1 is committed at index 2.');
  });

  it('names the chosen values of Paxos for one value', () => {
    const propose = (value: string): string => `cluster 3 one-value=yes proposers=2\npropose n4 ${value}`;
    expect(headlinesOf(compare(propose('tea'), propose('milk'))).at(-1)).toBe(
      'On the left, v=tea is chosen. On the right, v=milk is chosen.',
    );
  });

  it('says so if the runs never settle', { tags: ['slow'] }, () => {
    const run = 'cluster 3 seed=5 clients=1\nrun 500ms\n';
    expect(compare(run, `${run}crash n1`).at(-1)!.captions.beside.detail).toContain('The comparison ends here, although the runs go on.');
  });
});

it('opens at the start for clusters of different sizes, and outlines the further nodes', () => {
  const { captions, outlines, isFirst } = compare(write(), write().replace('cluster 3', 'cluster 5'))[0]!;
  expect(captions.beside.headline).toBe('On the left, the cluster has 3 nodes. On the right, the cluster has 5 nodes.');
  expect(outlines).toEqual([[], [5, 4].map((node) => ({ kind: 'node', node }))]);
  expect(isFirst).toBe(true);
});

it('keeps a differing slot in view long after the logs have passed it', { tags: ['slow'] }, () => {
  const later = Array.from({ length: 50 }, (_, i) => `command y=${i} to n1\nrun 50ms`).join('\n');
  const withFirst = (value: number): string => `${elect('checkpoint=0')}command x=${value} to n1\nrun 50ms\n${later}`;
  const comparison = openComparisonOf([runScenario(withFirst(1)), runScenario(withFirst(2))]);
  const { captions, frames } = comparison.frameAt(drainGenerator(comparison.reach(Infinity)));
  expect(captions.beside.headline).toBe('On the left, x=1 is chosen in slot 1. On the right, x=2 is chosen in slot 1.');
  expect(frames.map(({ board }) => firstBoardSlot(board!.columns!, 4))).toEqual([1, 1]);
});

it('finds no steps in a long shared past, until Back needs them', { tags: ['slow'] }, () => {
  const { header } = runScenario('cluster 3 seed=5 clients=2');
  const run: FlattenedRun = { header, journal: [], events: 30_000 };
  const { event, at } = replayTo(run, run.events);
  const runs: Pair<FlattenedRun> = [run, { header, journal: [{ event, at, input: { kind: 'crash', node: 1 } }], events: event + 1 }];
  const comparison = openComparisonOf(runs);
  expect(comparison.frameAt(0).captions.beside.headline).toBe('On the right only, n1 is down.');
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
