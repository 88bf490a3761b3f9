// @module-tag slow
import { describe, expect, it } from 'vitest';
import { seedRangesByTier } from '../../base/tier-testing.ts';
import { makeRunCursor } from '../../runtime/traces/run-walker.ts';
import { LAST_STEP_INDEX, type StepPosition } from '../view/board/step.ts';
import type { VectorImage } from '../view/drawing/shapes.ts';
import type { Frame } from '../view/frame.ts';
import { MAX_DIAGRAM_ROWS, type DiagramExtent } from '../view/row-diagram/model.ts';
import { PAGE_HEIGHT } from './figure-style.ts';
import { findPrintFaults, textsOf } from './figure-testing.ts';
import { drawRunFigure, drawRunFigurePages } from './run-figure.ts';
import { toTikz } from './to-tikz.ts';

const OPTIONS = { view: 'space-time', answers: 'all' } as const;
const ELECTION = 'timeout n1\nrun until leader n1';

function frameOf(text: string, extent: DiagramExtent = { from: 0 }, end?: StepPosition): Frame {
  const cursor = makeRunCursor({ name: 'test', text });
  cursor.to(end?.event ?? cursor.end, () => undefined);
  return {
    ...cursor.frame(),
    board: { ...cursor.board('space-time', end ?? { index: LAST_STEP_INDEX }), history: cursor.diagram(extent) },
  };
}

const rowsOf = ({ description }: VectorImage): string[] => /Events: (.*?)\. (Page|Time)/.exec(description)![1]!.split('; ');
const listRows = (text: string, extent?: DiagramExtent): string[] => rowsOf(drawRunFigure(frameOf(text, extent), OPTIONS));

const failover = (seed: number): string => `cluster 5 clients=0 pre-vote=no seed=${seed} client-timeout=5s
${ELECTION}
command x=1 to n1
run 250ms
command y=2 to n1
run until in flight 4 Accept 2
drop all Accept 2
command z=3 to n1
run until chosen 3 on n1
crash n1
run 50ms
timeout n5
run until applied 3 on n5`;

describe('a disk fault', () => {
  const rowsAfter = (...lines: string[]): string[] =>
    listRows(['cluster 3 exact battery=yes', ELECTION, 'run 50ms', ...lines, 'run 10ms'].join('\n')).filter(
      (row) => !/ from .* to |chosen|is leader/.test(row),
    );

  it.each([
    [['stall n2 300ms'], ['Stall n2’s fsync for 300 ms']],
    [['battery-failure n2'], ['Fail n2’s cache battery']],
    [
      ['fail-sync n2', 'command x=1', 'run 50ms'],
      ['Fail n2’s next fsync', 'n2 crashes'],
    ],
    [
      ['fill-disk n2', 'command x=1', 'run 50ms', 'free-disk n2'],
      ['Fill n2’s disk', 'n2 stops', 'Free space on n2’s disk', 'n2 restarts'],
    ],
    [
      ['command x=1', 'run 50ms', 'crash n2', 'damage n2 2', 'restart n2'],
      ['n2 crashes', 'Corrupt record 2 of n2’s log', 'n2 cannot restart'],
    ],
  ])('has its rows: %j', (lines, rows) => {
    expect(rowsAfter(...lines)).toEqual(rows);
  });
});

describe('a five-node failover with a gap', () => {
  it.each([1, 2, 3, 42])('is legible on one page from its first event, with seed %i', (seed) => {
    const pages = drawRunFigurePages(frameOf(failover(seed)), OPTIONS, 'pdf');
    expect(pages).toHaveLength(1);
    expect(pages[0]!.height).toBeLessThanOrEqual(PAGE_HEIGHT.sheet);
    expect(findPrintFaults(pages[0]!)).toEqual([]);
    const rows = rowsOf(pages[0]!).join('\n');
    expect(rows).toMatch(/(slot 2: y=2 .* lost[^]*){4}z=3 is chosen in slot 3[^]*n1 crashes[^]*n5 is leader[^]*no-op is chosen in slot 2/);
    expect(rows).not.toMatch(/Heartbeat|itself/);
  });

  for (const { seeds, label, tags } of seedRangesByTier({ slow: 3, soak: 100 }))
    it(`labels each of the new leader’s broadcasts once, with ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const texts = textsOf(drawRunFigure(frameOf(failover(seed)), OPTIONS));
        const requests = texts.filter((text) => /^(?:Prepare|Accept) \d\.n5/.test(text));
        expect(requests, `seed ${seed}`).toEqual([...new Set(requests)]);
        expect(requests.join()).toContain('slot 2: no-op');
      }
    });

  const text = failover(1);
  const steps = [...makeRunCursor({ name: 'test', text }).steps(0, Infinity)];

  it('starts with all messages of its first step', () => {
    const from = steps.find(({ messages }) => messages?.some(({ fate }) => fate === 'lost'))!.event;
    expect(listRows(text, { from }).slice(0, 4)).toEqual([2, 3, 4, 5].map((n) => `Accept 1.n1, slot 2: y=2 from n1 to n${n} was lost`));
  });

  it('shows the no-op neither before its step nor in a question', () => {
    const elected = steps.findLast(({ kind }) => kind === 'elected')!;
    const proposing = frameOf(text, {}, { ...elected, index: LAST_STEP_INDEX });
    expect(drawRunFigure(proposing, OPTIONS).description).toContain('no-op');
    for (const index of [0, 1]) expect(drawRunFigure(frameOf(text, {}, { ...elected, index }), OPTIONS).description).not.toContain('no-op');
    expect(JSON.stringify(drawRunFigure(proposing, { ...OPTIONS, answers: 'none' }))).not.toMatch(/no-op|chosen|Reply/);
  });
});

describe.each(['multi-paxos', 'raft'])('a diagram of %s', (protocol) => {
  const start = (options: string): string => `cluster 3 ${options} protocol=${protocol}\n${ELECTION}\nrun 100ms\n`;
  const writes = (count: number): string => start('clients=0') + 'command x=1 to n1\nrun 60ms\n'.repeat(count);

  it('continues over pages that repeat the names and have each row once', () => {
    const frame = frameOf(writes(20));
    const pages = drawRunFigurePages(frame, { ...OPTIONS, title: 'Writes', caption: 'The end.' }, 'tikz');
    expect(pages.length).toBeGreaterThan(2);
    expect(pages.flatMap(rowsOf)).toEqual(rowsOf(drawRunFigure(frame, OPTIONS)));
    for (const page of pages) {
      expect(textsOf(page).slice(0, 5)).toEqual(['Writes', 'client', 'n1', 'n2', 'n3']);
      expect(page.height).toBeLessThanOrEqual(PAGE_HEIGHT.article);
      expect(findPrintFaults(page)).toEqual([]);
    }
    expect(toTikz(...pages).match(/begin\{tikzpicture/g)).toHaveLength(pages.length);
  });

  it('keeps the latest rows on one page without a first step', () => {
    const pages = drawRunFigurePages(frameOf(writes(20), {}), OPTIONS, 'pdf');
    expect(pages.map(textsOf)).toEqual([expect.arrayContaining(['earlier events not shown'])]);
    expect(rowsOf(pages[0]!).slice(-20)).toEqual(listRows(writes(20)).slice(-20));
  });

  it('states its limit when a range exceeds it', () => {
    const image = drawRunFigure(frameOf(writes(80)), OPTIONS);
    expect(rowsOf(image)).toHaveLength(MAX_DIAGRAM_ROWS);
    expect(textsOf(image).join(' ')).toContain('at most 500 rows');
  });

  it('gets no rows from heartbeats', () => {
    expect(listRows(`${writes(1)}run 2s`)).toEqual(listRows(writes(1)));
  });

  it('follows the user’s write through background traffic', () => {
    const text = `${start('exact clients=3')}run 500ms\ncommand mine=7 to n1\nrun 200ms`;
    const from = makeRunCursor({ name: 'test', text }).course.journal.at(-1)!.event;
    const rows = listRows(text, { from });
    expect(rows).toHaveLength(7);
    expect(rows.join('\n')).toMatch(/^Request mine=7[^]*mine=7 is (chosen in slot|committed at index)[^]*Reply .* to you/);
    expect(listRows(text, { from, includesBackground: true }).length).toBeGreaterThan(40);
  });

  it('names the faults, and the messages that a power failure loses', () => {
    const faults = 'isolate n3\nheal\ncrash n2\nrestart n2\ncommand x=1 to n1\npower failure';
    expect(listRows(start('clients=0') + faults).slice(-6)).toEqual(
      [/n3/, /heal/i, /^n2 crashes$/, /^n2 restarts$/, /power/i, /^Request x=1 .* lost$/].map((row): unknown => expect.stringMatching(row)),
    );
  });
});

it('draws the lanes of a run without messages', () => {
  expect(textsOf(drawRunFigure(frameOf('cluster 2 clients=0'), OPTIONS)).slice(0, 3)).toEqual(['n1', 'n2', 'no messages to show']);
});
